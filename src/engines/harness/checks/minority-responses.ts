/**
 * Finds responses that were sent before the request could have reached a majority. A write on a minority can be lost,
 * and a local read can be stale, even if this history does not show it.
 */
import type { ClientOperation } from '../operation-log.ts';
import type { TestPlan } from '../test-plan.ts';
import { type Finding, namesOf } from './finding.ts';

export function findMinorityResponses(plan: TestPlan, operations: readonly ClientOperation[]): Finding[] {
  const { majorityFor } = plan;
  if (majorityFor === 'none' || !plan.workload.needsMajority) return [];
  const majority = Math.floor(plan.nodes.length / 2) + 1;
  const unsafe = operations.filter(
    ({ outcome, reachedNodes }) => outcome === 'ok' && reachedNodes !== undefined && reachedNodes.length < majority,
  );
  const writes = unsafe.filter(({ f }) => f !== 'read');
  const reads = majorityFor === 'writes' ? [] : unsafe.filter(({ f }) => f === 'read');
  return [
    ...minorityFinding(
      plan,
      'acknowledged-by-few',
      writes,
      'a write can be lost: NODE acknowledged it when it had reached REACHED',
    ),
    ...minorityFinding(
      plan,
      'answered-alone',
      reads,
      'a read can be stale: NODE answered it when it had reached REACHED',
    ),
  ];
}

function minorityFinding(
  plan: TestPlan,
  kind: Finding['kind'],
  [first, ...others]: readonly ClientOperation[],
  text: string,
): Finding[] {
  if (first === undefined) return [];
  const { reachedNodes = [] } = first;
  const total = plan.nodes.length;
  const reached = reachedNodes.length === 1 ? 'no other node' : `only ${reachedNodes.length} of ${total} nodes`;
  return [
    {
      kind,
      atMs: first.endMs ?? first.startMs,
      operation: first,
      nodes: reachedNodes,
      others: others.length,
      text: text.replace('NODE', namesOf({ plan }, [first.respondedBy ?? first.node])).replace('REACHED', reached),
    },
  ];
}
