/**
 * Answers that were given before a majority of the nodes can have known of the request. A change that only a minority
 * knows can be lost, and a read that a node answers alone can be stale, whether or not this history shows it.
 */
import type { TrialOperation } from '../clients.ts';
import type { TrialPlan } from '../test-plan.ts';
import { WORKLOADS } from '../workloads/catalogue.ts';
import { type Finding, namesOf } from './finding.ts';

export function findUnsafeAnswers(plan: TrialPlan, operations: readonly TrialOperation[]): Finding[] {
  const { majorityFor } = plan;
  if (majorityFor === 'none' || !WORKLOADS[plan.workload].needsMajority) return [];
  const majority = Math.floor(plan.nodes.length / 2) + 1;
  const unsafe = operations.filter(
    ({ outcome, knownBy }) => outcome === 'ok' && knownBy !== undefined && knownBy.length < majority,
  );
  const changes = unsafe.filter(({ f }) => f !== 'read');
  const reads = majorityFor === 'writes' ? [] : unsafe.filter(({ f }) => f === 'read');
  return [
    ...unsafeAnswer(plan, 'acknowledged-by-few', changes, 'a write can be lost: NODE acknowledged it when KNOWN of it'),
    ...unsafeAnswer(plan, 'answered-alone', reads, 'a read can be stale: NODE answered it when KNOWN of it'),
  ];
}

function unsafeAnswer(
  plan: TrialPlan,
  kind: Finding['kind'],
  [first, ...others]: readonly TrialOperation[],
  text: string,
): Finding[] {
  if (first === undefined) return [];
  const { knownBy = [] } = first;
  const total = plan.nodes.length;
  const known =
    knownBy.length === 1 ? 'no other node could know' : `only ${knownBy.length} of ${total} nodes could know`;
  return [
    {
      kind,
      atMs: first.endMs ?? first.startMs,
      operation: first,
      nodes: knownBy,
      others: others.length,
      text: text.replace('NODE', namesOf({ plan }, [first.answeredBy ?? first.node])).replace('KNOWN', known),
    },
  ];
}
