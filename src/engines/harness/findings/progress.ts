/**
 * Nodes that stop working: they end, print what is no message, or answer nobody any more.
 */
import { groupBy } from '../../../kernel/group-by.ts';
import type { TrialOperation } from '../clients.ts';
import { WORKLOADS } from '../workloads/catalogue.ts';
import { type Finding, namesOf, type Trial } from './finding.ts';

/** Once can be chance: the node was slow just then. */
const LATE_ANSWERS_MIN = 3;

export function findMissteps(trial: Trial): Finding[] {
  // Where a majority decides, a node waits for the others' messages anyway.
  const mayWait = WORKLOADS[trial.plan.workload].needsMajority;
  const hasSuccess = trial.record.operations.some(({ outcome }) => outcome === 'ok');
  return [...groupBy(trial.record.missteps, ({ kind }) => kind).values()].flatMap(([first, ...others]) => {
    if (first === undefined) return [];
    if (first.kind === 'answers-late' && (mayWait || others.length + 1 < LATE_ANSWERS_MIN)) return [];
    // A client may end when its connection does: another one goes on.
    if (first.kind === 'client-ended' && hasSuccess) return [];
    const { kind, atMs, node, text } = first;
    const name = kind === 'client-ended' ? 'the client' : namesOf(trial, [node]);
    const says = kind.endsWith('-ended') ? `${name} ended by itself: ${text}` : `${name}: ${text}`;
    return [{ kind, atMs, text: says, nodes: [node], others: others.length }];
  });
}

/** Votes may be split a few times before there is a leader. */
const QUIET_MIN_MS = 10_000;

/** Nobody got an answer at the end, although no fault was left. */
export function findStandstill({ plan, record }: Trial): Finding[] {
  const { operations, faults } = record;
  const lastStart = Math.max(0, ...operations.map(({ startMs }) => startMs));
  const healed = Math.max(record.startMs, ...faults.map(({ toMs }) => toMs));
  const lastSuccess = Math.max(0, ...operations.map(({ endMs = 0, outcome }) => (outcome === 'ok' ? endMs : 0)));
  const quietMs = lastStart - Math.max(healed, lastSuccess);
  if (lastSuccess === 0 || quietMs < QUIET_MIN_MS) return [];
  // At a low rate, the few requests may all have gone to nodes that never answer, such as followers.
  const askedLately = operations.filter(({ startMs }) => startMs > Math.max(healed, lastSuccess));
  if (nodesAsked(askedLately) < Math.min(plan.clients, plan.nodes.length)) return [];
  const since = faults.length === 0 ? 'without any fault' : 'although no fault was left';
  const text = `the nodes stopped answering: no request succeeded for the last ${Math.round(quietMs / 1_000)} s, ${since}`;
  return [{ kind: 'no-progress', atMs: Math.max(healed, lastSuccess), text, nodes: [], others: 0 }];
}

function nodesAsked(operations: readonly TrialOperation[]): number {
  return new Set(operations.map(({ node }) => node)).size;
}

/** Operations that were refused for a reason of their own, such as a compare-and-set, are no lack of availability. */
export function findUnavailability({ record }: Pick<Trial, 'record'>, atLeast: number): Finding[] {
  // Without an error, one was still under way when the trial ended.
  const operations = record.operations.filter(({ outcome, error }) => outcome !== 'open' || error !== undefined);
  const ok = operations.filter(({ outcome, isRefused }) => outcome === 'ok' || isRefused === true).length;
  const missed = operations.find(({ outcome, isRefused }) => outcome !== 'ok' && isRefused !== true);
  if (missed === undefined || ok >= atLeast * operations.length) return [];
  const text = `only ${ok} of ${operations.length} requests succeeded, first not ${missed.f}: ${missed.error ?? 'no answer'}`;
  return [{ kind: 'unavailable', atMs: missed.startMs, text, operation: missed, nodes: [missed.node], others: 0 }];
}
