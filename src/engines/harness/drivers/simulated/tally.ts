import { lacksMajority } from '../../checks/minority-responses.ts';
import { activeRoles, rolesOf } from '../../checks/unused-roles.ts';
import { deployedNode } from '../../deployment.ts';
import { faultKindOf, type SimulatedFaultKind } from './fault-kinds.ts';
import type { SimulatedRun } from './run-schedule.ts';
import type { StepRecord } from './step-runner.ts';
import type { HookCalls } from './user-invariants.ts';

export type Counter =
  | 'schedules'
  /** Schedules that reached the event limit, or whose history or logged steps could not be decided. */
  | 'undecided'
  /** Schedules in which every step that is not optional happened. */
  | 'complete'
  /** Schedules whose history exercised the guarantee, and satisfied it. */
  | 'held'
  | 'simulatedMs'
  | 'elections'
  | 'peerMessages'
  | 'ok'
  | 'failed'
  | 'open'
  | 'acknowledgedWrites'
  /** The successful requests of the schedule that had the most: a maximum, not a sum. */
  | 'longest'
  /** The longest time between two requests before recovery: also a maximum. */
  | 'longestQuietMs'
  /** Requests that succeeded before they had reached a majority. */
  | 'minorityReads'
  | 'minorityWrites'
  | 'casAttempts'
  | 'casSuccesses'
  /** Requests that succeeded after the first fault and before recovery. */
  | 'answersDuringFaults'
  | keyof HookCalls
  /** Schedules in which the step with this index affected a message. */
  | `step ${number}`
  /** Steps that the nodes logged, in schedules that matched the specification. */
  | 'matchedSteps'
  /** Schedules that matched the specification with this action. */
  | `action ${string}`
  /** Schedules in which this limit prevented a comparison with the specification. */
  | `limit ${string}`
  /** Schedules in which a logged step had this unknown field. */
  | `field ${string}`
  /** Schedules in which a line about this action or variable looked like a step, but was not read. */
  | `unread ${string}`
  /** Requests of this type from a workload of sessions that did not succeed, and that did. */
  | `unserved ${string}`
  | `served ${string}`
  /** Schedules in which this role got a request or exchanged a message. */
  | `role ${string}`
  /** Steps that upgraded a node of this role, or started a spare one. */
  | `${'upgrade' | 'start'} ${string}`
  | SimulatedFaultKind;

export type Tally = Partial<Record<Counter, number>>;

export function addTally(total: Tally, added: Tally): void {
  for (const [name, count] of Object.entries(added) as [Counter, number][])
    total[name] =
      name === 'longest' || name === 'longestQuietMs' ? Math.max(total[name] ?? 0, count) : (total[name] ?? 0) + count;
}

/** The names in the counters of one kind, in sorted order: `Vote` for `action Vote`. */
export function namesCounted(
  tally: Tally,
  kind: 'action' | 'export' | 'field' | 'unread' | 'unserved' | 'served',
): string[] {
  return Object.keys(tally)
    .flatMap((counter) => (counter.startsWith(`${kind} `) ? counter.slice(kind.length + 1) : []))
    .sort();
}

export function tookEffect({ effect, impossible, step }: StepRecord): boolean {
  if (effect !== undefined) return effect.affected > 0;
  // The clock jumps even if the node then loses the election.
  return impossible === undefined || step.do === 'elect';
}

export function firstMissedStep({ steps }: SimulatedRun): number {
  return steps.findIndex(({ step, impossible }) => impossible !== undefined && step.optional !== true);
}

export function tallyRun(run: SimulatedRun, isUndecided: boolean): Tally {
  const tally: Tally = {
    ...run.hookCalls,
    schedules: 1,
    undecided: isUndecided ? 1 : 0,
    complete: firstMissedStep(run) < 0 && !isUndecided ? 1 : 0,
    simulatedMs: Math.round(run.endUs / 1_000),
    longestQuietMs: longestQuietMs(run),
    elections: run.elections.length,
    peerMessages: run.record.peerTraffic,
  };
  const count = (name: Counter): void => {
    tally[name] = (tally[name] ?? 0) + 1;
  };
  const { steps = 0, actions = [], limit, departure, unknownFields = [], unreadLines = [] } = run.conformance ?? {};
  if (limit !== undefined) count(`limit ${limit}`);
  else if (steps > 0 && departure === undefined) tally.matchedSteps = steps;
  for (const action of actions) count(`action ${action}`);
  for (const field of unknownFields) count(`field ${field}`);
  for (const { name } of unreadLines) count(`unread ${name}`);
  let firstFaultUs = Infinity;
  for (const [index, record] of run.steps.entries()) {
    if ((record.effect?.affected ?? 0) > 0) count(`step ${index}`);
    const kind = faultKindOf(record.step);
    if (kind === undefined || !tookEffect(record)) continue;
    count(kind);
    if (kind === 'upgrade' || kind === 'start') {
      const nodes = record.nodes.filter((node) => kind === 'upgrade' || deployedNode(run.plan, node).isSpare);
      for (const role of rolesOf(run.plan, nodes)) count(`${kind} ${role}`);
    }
    if (kind !== 'clock-jump') firstFaultUs = Math.min(firstFaultUs, record.startUs);
  }
  for (const role of activeRoles(run.plan, run.record)) count(`role ${role}`);
  for (const { isTakeover } of run.elections) if (isTakeover) count('succession');
  const { isWrite } = run.plan.workload;
  for (const operation of run.record.operations) {
    count(operation.outcome);
    if (run.record.conclusion !== undefined)
      count(`${operation.outcome === 'ok' ? 'served' : 'unserved'} ${operation.f}`);
    if (operation.f === 'cas') count('casAttempts');
    if (operation.outcome !== 'ok') continue;
    if (operation.f === 'cas') count('casSuccesses');
    count('longest');
    if (lacksMajority(run.plan, operation)) count(operation.f === 'read' ? 'minorityReads' : 'minorityWrites');
    if (isWrite?.(operation) === true) count('acknowledgedWrites');
    const isDuringFaults = operation.startMs * 1_000 >= firstFaultUs && (operation.endMs ?? 0) * 1_000 <= run.healedUs;
    if (isDuringFaults) count('answersDuringFaults');
  }
  return tally;
}

function longestQuietMs({ record, healedUs }: SimulatedRun): number {
  const starts = record.operations.map(({ startMs }) => startMs).filter((ms) => 1_000 * ms <= healedUs);
  return Math.round(starts.reduce((longest, ms, index) => Math.max(longest, ms - (starts[index - 1] ?? ms)), 0));
}
