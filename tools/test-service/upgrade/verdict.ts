/** The verdict of an upgrade, with the safe order and the result of a rollback. */
import { workOf } from '../../../src/engines/services/model/schedule.ts';
import { escapeRequirements, findEscapeObstacle } from '../../../src/engines/services/oracles/escapes.ts';
import type { Direction } from '../../../src/engines/services/plans/rollouts.ts';
import {
  type Assessment,
  statusOf,
  type Trial,
  type UpgradeRecord,
} from '../../../src/engines/services/upgrade/upgrade-record.ts';
import {
  type CodedRequirement,
  type CodedVerdict,
  holdsOrUnknown,
  unknownBecause,
} from '../../../src/kernel/coded-verdict.ts';
import { plural } from '../../../src/kernel/format.ts';
import { invariant } from '../../../src/kernel/invariant.ts';
import type { Reason } from '../../../src/kernel/reason-codes.ts';
import type { Escape } from '../../../src/kernel/testbed.ts';
import { type VerdictStatus, violated, withNotes } from '../../../src/kernel/verdict.ts';
import { describeIncomplete } from '../report/describe-run.ts';
import { describeFailure } from './describe-upgrade.ts';
import { formatOrder } from './load-upgrade.ts';
import { upgradeNotes, upgradeRequirements } from './requirements.ts';

const ROLLBACKS: Readonly<Record<VerdictStatus, string>> = {
  holds: 'The code can be rolled back.',
  violated: 'The code cannot be rolled back after the upgrade.',
  unknown: '',
};

export interface UpgradeResult {
  readonly from: string;
  /** Absent if the test ended before both references had run. */
  record?: UpgradeRecord;
  /** The reason why the test could not continue. */
  obstacle?: Reason;
  notReplayed: readonly string[];
}

export interface ObservedResult extends UpgradeResult {
  readonly escapes: readonly Escape[];
  readonly isIsolated: boolean;
  readonly hasSeenChange: boolean;
}

export interface Failure {
  readonly direction: Direction;
  readonly trial: Trial;
  readonly text: string;
}

export interface Advice {
  /** Empty if every order has failed, and undefined if that is undecided. */
  readonly safeOrder: string[] | undefined;
  readonly rollback: VerdictStatus;
}

export function upgradeVerdict(result: ObservedResult): CodedVerdict {
  const { from, record, obstacle, escapes } = result;
  const { runs = [], resumed = 0 } = record ?? {};
  const evidence = {
    basis: 'observed',
    exercised: {
      schedules: resumed + runs.length,
      round_trips: runs.flatMap(workOf).length,
      compared_facts: record?.agreement.agreed.size ?? 0,
    },
  } as const;
  const escaped = findEscapeObstacle(escapes);
  if (escaped !== undefined) return unknownBecause(escaped, evidence);
  if (obstacle && (record === undefined || statusOf(record.deployment) === 'unknown'))
    return unknownBecause(obstacle, evidence);
  invariant(record !== undefined, 'only an obstacle ends an upgrade before its references');
  const { plan, deployment } = record;
  const { safeOrder, rollback } = adviceOf(result, record);
  const failures = failuresOf(deployment, record).map(({ text }) => text);
  const rollbackNotes = [
    ROLLBACKS[rollback],
    ...failuresOf(record.rollback, record).flatMap(({ text }) => (failures.includes(text) ? [] : text)),
    ...undecidedRollouts(record.rollback, record).map(({ missing }) => `${missing}, so the rollback is undecided.`),
    record.accepted.size > 0 ? `The verdict leaves out ${plural(record.accepted.size, 'accepted finding')}.` : '',
    obstacle?.message ?? '',
  ];
  if (failures.length > 0)
    return withNotes(violated({ ...evidence, summary: failures.join(' ') }), [
      describeSafeOrder(safeOrder),
      ...rollbackNotes,
    ]);
  const count = deployment.results.reduce((sum, each) => sum + each.rollouts, 0);
  const verdict = holdsOrUnknown({
    ...evidence,
    basis: 'exhaustive',
    summary: `The upgrade from ${from} in the order [${formatOrder(plan.order, plan).join(', ')}] kept everything that both versions agree on, in all ${plural(count, plan.depth === 'quick' ? 'quick rollout' : 'rollout')} of ${plural(plan.roundLength, 'request')}.`,
    requires: [...requirementsOf(result, record), ...undecidedRollouts(deployment, record)],
    unused: [],
  });
  return withNotes(verdict, [...rollbackNotes, ...upgradeNotes(record)]);
}

/** An order or a rollback counts as safe only under the requirements of `holds`. An accepted finding may break the rollback. */
export function adviceOf(result: ObservedResult, record: UpgradeRecord): Advice {
  const { safeOrder, plan } = record;
  const isExercised = requirementsOf(result, record).every(({ isMet }) => isMet);
  const rollback = statusOf(record.rollback);
  return {
    safeOrder: safeOrder === null ? [] : safeOrder && isExercised ? formatOrder(safeOrder, plan) : undefined,
    rollback: rollback === 'holds' && (!isExercised || record.accepted.size > 0) ? 'unknown' : rollback,
  };
}

export function failuresOf({ results }: Assessment, { plan }: UpgradeRecord): Failure[] {
  return results.flatMap(({ direction, problem: trial }) =>
    trial?.status === 'violated' ? { direction, trial, text: describeFailure(direction, trial, plan) } : [],
  );
}

function describeSafeOrder(order: Advice['safeOrder']): string {
  if (order === undefined) return 'The test could not establish a safe order.';
  if (order.length === 0) return 'No order of deployment is safe.';
  return order[0] === 'stop'
    ? `The safe order needs downtime: [${order.join(', ')}].`
    : `The order [${order.join(', ')}] is safe.`;
}

function requirementsOf(
  { isIsolated, hasSeenChange, escapes, notReplayed }: ObservedResult,
  record: UpgradeRecord,
): [CodedRequirement, ...CodedRequirement[]] {
  return [
    {
      code: 'upgrade/shared_code',
      isMet: isIsolated,
      missing: 'Without isolation, the test cannot see which code each version loads',
      remedy: 'unset QUORATE_ISOLATION',
    },
    {
      code: 'upgrade/identical',
      isMet: hasSeenChange || !isIsolated,
      missing: 'The two versions are identical in every file that the processes loaded',
      remedy: 'name the deployed version in upgrade.from, and build the new one',
    },
    ...escapeRequirements(escapes),
    {
      code: 'scan/not_replayed',
      isMet: notReplayed.length === 0,
      missing: `${plural(notReplayed.length, 'request')} could not be replayed (${notReplayed[0]})`,
      remedy: 'correct the recording',
    },
    ...upgradeRequirements(record),
  ];
}

function undecidedRollouts({ results }: Assessment, { plan }: UpgradeRecord): CodedRequirement[] {
  return results.flatMap(({ direction, problem }) => {
    if (problem?.status !== 'unknown') return [];
    const { run } = problem;
    return {
      code: 'search/diverged',
      isMet: false,
      missing:
        run.race && run.violation === undefined
          ? `In a race with the migration, ${describeIncomplete(run.race)}`
          : `A rollout failed only once (${describeFailure(direction, problem, plan)})`,
      remedy: 'make the service behave alike in every run, for example by seeding its randomness',
    };
  });
}
