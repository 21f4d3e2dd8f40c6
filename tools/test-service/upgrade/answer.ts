/** The verdict and the answer of an upgrade, with the safe order and the result of a rollback. */

import { workOf } from '../../../src/engines/services/model/schedule.ts';
import type { Order } from '../../../src/engines/services/model/upgrade-plan.ts';
import { escapeRequirements, findEscapeObstacle } from '../../../src/engines/services/oracles/escapes.ts';
import type { Direction } from '../../../src/engines/services/plans/rollouts.ts';
import {
  type Assessment,
  statusOf,
  type Trial,
  type UpgradeRecord,
} from '../../../src/engines/services/upgrade/upgrade-record.ts';
import { type Additions, addToAnswer, asFacts, mergeAdditions } from '../../../src/kernel/answer.ts';
import { plural } from '../../../src/kernel/format.ts';
import { summaryOf } from '../../../src/kernel/render-answer.ts';
import {
  type CodedRequirement,
  type CodedVerdict,
  holdsOrUnknown,
  unknownBecause,
} from '../../../src/kernel/services/coded-verdict.ts';
import type { Reason } from '../../../src/kernel/services/reason-codes.ts';
import type { Escape } from '../../../src/kernel/services/testbed.ts';
import type { VersionComparison } from '../../../src/kernel/services/versions.ts';
import { arg, joinText, text } from '../../../src/kernel/text.ts';
import { violated } from '../../../src/kernel/verdict.ts';
import { oneLine } from '../../../src/render/diagrams/describe-event.ts';
import { describeIncomplete } from '../report/describe-run.ts';
import {
  describeRisks,
  listOf,
  lockRequirement,
  migrationNotes,
  riskRequirements,
  rowRequirement,
  summarizeBlocking,
} from './describe-migration.ts';
import { describeFailure } from './describe-upgrade.ts';
import { formatOrder } from './load-upgrade.ts';
import { buildRequirement, upgradeNotes, upgradeRequirements } from './requirements.ts';
import { acceptedIds, type MigrationReview, openRisks } from './review-migration.ts';
import { type Advice, joinModes, type Outcome } from './transaction-modes.ts';

const ERROR_LENGTH_MAX = 160;
const SPLIT =
  'Split the change into releases that are each compatible with the previous one, or state your order in upgrade.order.';
const ASSUMPTIONS = [
  'requests arrive one at a time and without faults, except that one races with the migration',
  'the migration meets only the data of this test, so its duration is not measured',
  'a rollback restores the code, and keeps the new schema',
];
const NO_REVIEW: MigrationReview = { risks: [], locks: [], blocking: [] };
const UNTESTED_CODE = 'The code was not tested, because the test has no requests.';

export interface UpgradeResult {
  readonly from: string;
  readonly depth: 'quick' | 'full';
  /** A change since this revision passes if nothing loads it. */
  readonly since: string | undefined;
  /** Absent if the test ended before both references had run, or if the versions load the same files. */
  record?: UpgradeRecord | undefined;
  /** The reason why the test could not continue. */
  obstacle?: Reason;
  /** Absent after an early obstacle. */
  versions?: VersionComparison;
  review?: MigrationReview | undefined;
  /** The result with a transaction around each file, if a folder's tool is unknown. */
  transactional?: { readonly outcome: Outcome; readonly setting: string } | undefined;
  /** The number of requests that the new version has served alone. */
  requests: number;
  notReplayed: readonly string[];
}

export interface ObservedResult extends UpgradeResult {
  readonly escapes: readonly Escape[];
  readonly isIsolated: boolean;
}

export interface Failure {
  readonly direction: Direction;
  readonly trial: Trial;
  readonly text: string;
}

export function upgradeVerdict(result: ObservedResult): CodedVerdict {
  const { transactional, obstacle } = result;
  const verdict = verdictOfMode(result);
  const joined =
    transactional === undefined || (obstacle && verdict.verdict === 'unknown')
      ? verdict
      : joinModes(verdict, outcomeOf(result), transactional.outcome, transactional.setting);
  return addToAnswer(joined, { details: ASSUMPTIONS });
}

/** `findings` begins with one entry for each failure. */
export function upgradeNextSteps(failures: readonly Failure[], findings: readonly { readonly id: string }[]): string[] {
  return [
    failures.length === 0 ? '' : SPLIT,
    ...findings
      .filter((_, index) => !failures[index]?.trial.run.abort)
      .map(({ id }) => `If that is intended, list ${id} under upgrade.accepted.`),
  ];
}

export function outcomeOf(result: ObservedResult): Outcome {
  const { record, review = NO_REVIEW } = result;
  const { verdict, answer } = verdictOfMode(result);
  const risks = record ? openRisks(review, record, record.plan.order) : [];
  const failures = record ? failuresOf(record.deployment, record) : [];
  const error = failures[0]?.trial.run.abort?.output.match(/\berror\b.*/i)?.[0];
  const sentences = [
    ...failures.map((failure) => failure.text),
    ...(error ? [`It reports "${oneLine(error, ERROR_LENGTH_MAX)}".`] : []),
    ...summarizeBlocking(review.blocking.filter(({ isFailure }) => isFailure)),
    ...describeRisks(risks),
  ];
  return {
    verdict,
    problems: risks
      .map(({ id }) => id)
      .sort()
      .join(),
    text: verdict === 'holds' ? 'The upgrade holds.' : joinText(sentences) || summaryOf({ answer }),
    blocking: review.blocking.filter(({ isAccepted }) => !isAccepted),
    accepted: acceptedIds(record, review),
    advice: record && adviceOfMode(result, record),
  };
}

function verdictOfMode(result: ObservedResult): CodedVerdict {
  const { record, obstacle, escapes, review = NO_REVIEW } = result;
  const { runs = [], resumed = 0 } = record ?? {};
  const evidence = {
    basis: 'observed',
    exercised: {
      schedules: resumed + runs.length,
      round_trips: runs.flatMap(workOf).length,
      compared_facts: record?.agreement.agreed.size ?? 0,
    },
  } as const;
  const blocking = review.blocking.filter(({ isAccepted }) => !isAccepted);
  const warnings = summarizeBlocking(blocking.toSorted((a, b) => Number(b.isFailure) - Number(a.isFailure)));
  const escaped = findEscapeObstacle(escapes);
  if (escaped !== undefined) return unknownBecause(escaped, evidence);
  if (record === undefined) return obstacle ? unknownBecause(obstacle, evidence) : unchangedVerdict(result, evidence);
  const failures = failuresOf(record.deployment, record).map((failure) => failure.text);
  const hasTraffic = record.plan.roundLength > 0;
  const notes = mergeAdditions(
    rollbackNotes(result, record),
    migrationNotes(record, review),
    ...(hasTraffic
      ? [upgradeNotes(record), { conditions: [describeUnread(result.versions)] }]
      : [{ conditions: [UNTESTED_CODE] }]),
  );
  if (failures.length > 0 || blocking.some(({ isFailure }) => isFailure)) {
    const [outcome = '', ...others] = [...failures, ...warnings];
    const risks = describeRisks(review.risks.filter(({ isAccepted }) => !isAccepted));
    const remedy = hasTraffic ? describeSafeOrder(adviceOf(result, record).safeOrder) : undefined;
    // A loss of data matters more than a further lock.
    const facts = [...failures.slice(1), ...risks, ...others];
    return addToAnswer(violated({ ...evidence, outcome }), { facts, remedy }, asFacts(notes));
  }
  if (obstacle && statusOf(record.deployment) === 'unknown')
    return addToAnswer(unknownBecause(obstacle, evidence), { facts: warnings });
  const verdict = holdsOrUnknown({
    ...evidence,
    basis: hasTraffic ? 'exhaustive' : 'observed',
    outcome: describeCoverage(result, record),
    requires: [...requirementsOf(result, record, record.plan.order), ...undecidedRollouts(record.deployment, record)],
    unused: [],
  });
  const limits = mergeAdditions({ conditions: warnings }, notes);
  return addToAnswer(verdict, verdict.verdict === 'holds' ? limits : asFacts(limits));
}

function unchangedVerdict(result: ObservedResult, evidence: Parameters<typeof unknownBecause>[1]): CodedVerdict {
  const { since, versions, requests } = result;
  const verdict = holdsOrUnknown({
    ...evidence,
    exercised: { ...evidence.exercised, requests },
    outcome: `Nothing that runs has changed since ${since}: the migration, the startup and ${plural(requests, 'request')} load the same files.`,
    requires: environmentRequirements(result, true),
    unused: [],
  });
  return addToAnswer(verdict, { conditions: [describeUnread(versions)] });
}

function describeCoverage({ from }: ObservedResult, { plan, deployment, migration, rows }: UpgradeRecord): string {
  const filled =
    rows?.filled.flatMap(({ table, generated }) => (generated > 0 && rows.touched.includes(table) ? table : [])) ?? [];
  if (plan.roundLength === 0)
    return migration.size === 0
      ? `The migration from ${from} changed nothing.`
      : `The migration from ${from} succeeded${filled.length > 0 ? ` on generated rows of ${listOf(filled)}` : ''}, without an unaccepted removal or loss.`;
  const count = deployment.results.reduce((sum, each) => sum + each.rollouts, 0);
  return `The upgrade from ${from} in the order [${formatOrder(plan.order, plan).join(', ')}] kept everything that both versions agree on, in all ${plural(count, plan.depth === 'quick' ? 'quick rollout' : 'rollout')} of ${plural(plan.roundLength, 'request')}.`;
}

function describeUnread(versions: VersionComparison | undefined): string {
  const { unread = [], runsBuild } = versions ?? {};
  return unread.length === 0 || runsBuild ? '' : `No process read the changed ${listOf(unread)}.`;
}

/** The verdict concerns only the deployment, but a rollback that fails changes how to deploy. */
function rollbackNotes(result: ObservedResult, record: UpgradeRecord): Additions {
  const accepted = acceptedIds(record, result.review);
  const { rollback } = adviceOf(result, record);
  return {
    conditions: [
      rollback === 'violated' ? 'The code cannot be rolled back after the upgrade.' : '',
      accepted.length > 0 ? `The verdict leaves out ${plural(accepted.length, 'accepted finding')}.` : '',
      result.obstacle?.message,
    ],
    facts: [
      rollback === 'holds' ? 'The code can be rolled back.' : '',
      ...failuresOf(record.rollback, record).map((failure) => failure.text),
      ...undecidedRollouts(record.rollback, record).map(
        ({ missing }) => text`${missing}, so the rollback is undecided.`,
      ),
    ],
  };
}

/** With an unknown tool, only the advice that is right in both modes remains. */
export function adviceOf(result: ObservedResult, record: UpgradeRecord): Advice {
  const own = adviceOfMode(result, record);
  const other = result.transactional ? result.transactional.outcome.advice : own;
  return {
    safeOrder: own.safeOrder?.join() === other?.safeOrder?.join() ? own.safeOrder : undefined,
    rollback: own.rollback === other?.rollback ? own.rollback : 'unknown',
  };
}

/** An order or a rollback counts as safe only under the requirements of `holds`. An accepted finding may break the rollback. */
function adviceOfMode(result: ObservedResult, record: UpgradeRecord): Advice {
  const { plan } = record;
  const isExercised = (order: Order): boolean => requirementsOf(result, record, order).every(({ isMet }) => isMet);
  // The rollouts of an order with downtime are a part of every other order.
  const needsDowntime = result.review?.blocking.some(({ isFailure }) => isFailure);
  const order: Order | null | undefined =
    record.safeOrder && needsDowntime ? { migration: 'offline', hasWorkersFirst: false } : record.safeOrder;
  const rollback = statusOf(record.rollback);
  const isRollbackTested = isExercised({ ...plan.order, migration: 'first' }) && record.accepted.size === 0;
  return {
    safeOrder: order === null ? [] : order && isExercised(order) ? formatOrder(order, plan) : undefined,
    rollback: rollback === 'holds' && !isRollbackTested ? 'unknown' : rollback,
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
  result: ObservedResult,
  record: UpgradeRecord,
  order: Order,
): [CodedRequirement, ...CodedRequirement[]] {
  const hasTraffic = record.plan.roundLength > 0;
  return [
    ...environmentRequirements(result, hasTraffic),
    ...riskRequirements(openRisks(result.review ?? NO_REVIEW, record, order)),
    rowRequirement(record),
    lockRequirement(record, result.review ?? NO_REVIEW, order),
    ...(hasTraffic ? upgradeRequirements(record) : []),
  ];
}

function environmentRequirements(
  { isIsolated, versions, since, escapes, notReplayed }: ObservedResult,
  testsCode: boolean,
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
      isMet: versions?.hasChange === true || since !== undefined || !isIsolated || !testsCode,
      missing: 'The two versions are identical in every file that the processes loaded',
      remedy: text`name the deployed version in upgrade.from, and build the new one. With ${arg('since')}, such a change passes`,
    },
    ...(versions?.unbuilt ? [buildRequirement(versions.unbuilt)] : []),
    ...escapeRequirements(escapes),
    {
      code: 'scan/not_replayed',
      isMet: notReplayed.length === 0,
      missing: `${plural(notReplayed.length, 'request')} could not be replayed (${notReplayed[0]})`,
      remedy: 'correct the recording',
    },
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
