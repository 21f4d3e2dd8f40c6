/** The verdict and the answer of a service test. */

import { QUIET_MS } from '../../../src/engines/services/execution/time/completion.ts';
import {
  type DeviationKind,
  isFault,
  isTopologyFault,
  type ServiceRun,
} from '../../../src/engines/services/model/schedule.ts';
import { type ServicePlan, TOPOLOGY_MS } from '../../../src/engines/services/model/service-plan.ts';
import { escapeRequirements, findEscapeObstacle } from '../../../src/engines/services/oracles/escapes.ts';
import { STAGE } from '../../../src/engines/services/search/frontier.ts';
import { incompleteCode } from '../../../src/engines/services/search/incomplete.ts';
import type { SearchRecord } from '../../../src/engines/services/search/search-record.ts';
import { type Additions, addToAnswer } from '../../../src/kernel/answer.ts';
import { formatList, plural } from '../../../src/kernel/format.ts';
import {
  type CodedRequirement,
  type CodedVerdict,
  holdsOrUnknown,
  unknownBecause,
} from '../../../src/kernel/services/coded-verdict.ts';
import type { Escape } from '../../../src/kernel/services/testbed.ts';
import { arg, type Text, text } from '../../../src/kernel/text.ts';
import { violated } from '../../../src/kernel/verdict.ts';
import { SECONDS_MAX, type TestRequest } from '../../testing/schema.ts';
import { describeCause, describeIncomplete, formatVirtualTime } from './describe-run.ts';
import { describeNote, rowsOf, titleOf } from './describe-violation.ts';
import { describeRace } from './explain-run.ts';
import { serviceRequirements, unusedServiceInput } from './requirements.ts';
import { topologyNotes, topologyRequirements } from './topology-coverage.ts';
import { coverageNotes, replicaRequirements } from './vacuity.ts';

export interface ServiceResult {
  readonly plan: ServicePlan;
  readonly record: SearchRecord;
  readonly escapes: readonly Escape[];
  readonly isSearch: boolean;
  /** The deviations of the faults that the caller named, each of which must take effect. */
  readonly required: readonly (readonly DeviationKind[])[];
  /** Present if other shards run the rest of the plan, e.g. `2/8`. */
  readonly shard?: string | undefined;
  readonly isInterrupted: boolean;
}

const NOUNS: Readonly<Record<DeviationKind, string>> = {
  switch: 'preemption',
  split: 'held commit',
  'split-batch': 'held statement',
  'late-reply': 'late reply',
  overtake: 'reordering',
  'lose-response': 'lost response',
  pause: 'pause',
  error: 'error',
  'lose-request': 'lost request',
  'error-after-effect': 'gateway error',
  'saved-error': 'saved error',
  outage: 'outage',
  'outage-after-effect': 'post-write outage',
  late: 'late request',
  'client-timeout': 'client timeout',
  'early-webhook': 'early webhook',
  outcome: 'stub outcome',
  evict: 'eviction',
  kill: 'kill',
  lag: 'replica lag',
  stop: 'stop',
  failover: 'failover',
};

const PLAN_LENGTH = 8;
export const ONE_PROCESS = 'The service ran as one process: if several share the database, set replicas: separate.';

const STOP_REMEDIES = {
  budget: text`raise or remove ${arg('seconds')} and ${arg('schedules')}`,
  interrupt: 'it was interrupted',
};

const TOPOLOGY_ASSUMPTIONS = {
  lag: 'the replica lags by',
  stop: 'SIGKILL follows SIGTERM after',
  failover: 'after a failover, a client retries for at least',
};

export function serviceAnswer(result: ServiceResult, request: TestRequest): CodedVerdict {
  return addToAnswer(serviceVerdict(result), { details: assumptionsOf(result), nextSteps: nextSteps(result, request) });
}

function serviceVerdict(result: ServiceResult): CodedVerdict {
  const { plan, record, isSearch, required, isInterrupted } = result;
  const { failure, obstacle, schedules, planned, levels } = record;
  const counts = [...record.deviations].map(([kind, count]) => [`${NOUNS[kind].replaceAll(/[ -]/g, '_')}s`, count]);
  const exercised = { schedules, round_trips: record.coverage.roundTrips, ...Object.fromEntries(counts) };
  const escaped = findEscapeObstacle(failure?.run.escapes ?? result.escapes);
  if (escaped !== undefined) return unknownBecause(escaped, { basis: 'observed', exercised });
  if (failure !== undefined)
    return violated({
      outcome: describeViolation(failure.run, plan.checks),
      conditions: describeReplicas(failure.run, result),
      basis: 'observed',
      exercised: { ...exercised, ...(isSearch && { schedules: failure.index + 1 }) },
    });
  const evidence = { basis: isSearch ? (result.shard ? 'sampled' : 'exhaustive') : 'observed', exercised } as const;
  if (obstacle !== undefined && !isInterrupted) return unknownBecause(obstacle, evidence);
  const [suspect] = record.unconfirmed;
  if (suspect !== undefined) {
    const message = 'A check failed once, but no second run confirmed it.';
    const repeat = text`Repeat its scenario with ${arg('runs')}, to see how often it fails.`;
    const conditions = [describeViolation(suspect, plan.checks), repeat];
    return unknownBecause({ code: 'search/unconfirmed', message }, { ...evidence, conditions });
  }
  if (!levels[isSearch ? 1 : 0]?.isExhausted) {
    const undecided = levels.find((level) => level?.firstIncomplete)?.firstIncomplete;
    const conditions = [undecided && `One schedule gave no result: ${describeIncomplete(undecided)}.`];
    const share =
      planned === undefined ? plural(schedules, 'schedule') : `${schedules} of ${plural(planned, 'schedule')}`;
    const message = text`The test stopped after ${share}, without a ${undecided ? 'confirmed ' : ''}violation: ${STOP_REMEDIES[isInterrupted ? 'interrupt' : 'budget']}.`;
    return unknownBecause(
      { code: 'search/stopped', message },
      { ...evidence, conditions },
      undecided && [incompleteCode(undecided)],
    );
  }
  const [outcome, ...limits] = isSearch ? describeBound(result) : [describeScenario(record)];
  const verdict = holdsOrUnknown({
    ...evidence,
    outcome,
    requires: [
      ...serviceRequirements(plan, record, isSearch),
      ...escapeRequirements(result.escapes),
      ...completeness(result),
      ...topologyRequirements(plan, record.coverage),
      ...required.map((kinds) => ({
        isMet: kinds.some((kind) => record.deviations.has(kind) || record.delegated.has(kind)),
        code: 'search/fault_unused' as const,
        missing: `No round trip allowed any ${formatList(
          kinds.map((kind) => NOUNS[kind]),
          'or',
        )}`,
        remedy: 'remove that fault',
      })),
    ],
    unused: unusedServiceInput(plan, record),
  });
  const conditions = [...(verdict.verdict === 'holds' ? limits : []), ...topologyNotes(plan, record.coverage)];
  return addToAnswer(verdict, { conditions }, coverageNotes(plan, record.coverage), notesOf(record));
}

export function describeViolation(run: ServiceRun, checks: ServicePlan['checks']): string {
  const { violation } = run;
  if (violation?.kind === 'regression') return `${titleOf(violation)}: ${rowsOf(violation).join('; ')}.`;
  return `${violation && titleOf(violation)}: ${describeRace(run, checks) ?? describeCause(run)}.`;
}

function describeReplicas({ schedule }: ServiceRun, { plan, record }: ServiceResult): Text[] {
  const sessions = replicaRequirements(plan, record.coverage).map(
    ({ missing, remedy }) => text`${missing}: ${remedy}.`,
  );
  return schedule.isShared ? ['The actions shared one process.', ...sessions] : [];
}

function completeness({ record, isSearch }: ServiceResult): CodedRequirement[] {
  return record.levels.slice(0, 2).flatMap(({ incomplete, firstIncomplete: run }) => {
    if (run === undefined) return [];
    const problem = run.pending === undefined ? 'diverged' : 'ended with work pending';
    const ifDiverged = isSearch
      ? 'make the service send the same statements in every run, for example by seeding its randomness'
      : 'compare it with the steps, or search again if the code has changed';
    return {
      isMet: false,
      code: incompleteCode(run),
      missing: `${isSearch ? `${plural(incomplete, 'schedule')} gave no result, and the first` : 'The scenario'} ${problem} (${describeIncomplete(run)})`,
      remedy:
        run.pending === undefined
          ? ifDiverged
          : run.pendingCode === 'replica/unsupported'
            ? 'leave lag out of faults, or test other requests'
            : 'look for a wait without a timeout or an endless retry in the steps',
    };
  });
}

function describeScenario({ schedules, shown }: SearchRecord): string {
  return `No check failed in ${plural(schedules, 'run')} of the scenario${shown ? `, in which ${describeCause(shown)}` : ''}.`;
}

/** The outcome of a search that holds, and then its limits. */
function describeBound({ plan, record, shard }: ServiceResult): [string, ...string[]] {
  if (shard !== undefined)
    return [
      `Shard ${shard} found no violation in its ${plural(record.covered.length, 'schedule')}.`,
      `That is only a part of the ${record.lastStage === STAGE.likely ? 'quick ' : ''}search, which holds if all shards pass with the plan ${record.planDigest.slice(0, PLAN_LENGTH)}.`,
    ];
  if (plan.usage !== undefined && record.deviations.size === 0)
    return [
      `The serial orders passed, and no request has a point between two ${plan.isAtomic ? 'durable writes' : 'conflicting statements'}.`,
    ];
  const second = record.level(2);
  const kinds = (Object.keys(NOUNS) as DeviationKind[]).filter((kind) => record.deviations.has(kind));
  const nouns = formatList([...new Set(kinds.map((kind) => NOUNS[isFault({ kind }) ? kind : 'switch']))], 'or');
  const count = record.schedules - second.schedules;
  const remaining = record.frontier.count(STAGE.cold);
  const actors = formatList([
    ...(plan.actions.length > 0 ? [plural(plan.actions.length, 'action')] : []),
    ...(plan.workers.length > 0 ? [plural(plan.workers.length, 'worker')] : []),
  ]);
  const passed = second.schedules - second.incomplete;
  const isAll = second.isExhausted && second.incomplete === 0;
  const claim =
    plan.checks.length > 0
      ? 'No check failed'
      : kinds.some(isTopologyFault)
        ? 'No violation occurred'
        : 'The final state never differed from that of a serial order';
  const beyond =
    passed === 0 ? '' : `, nor in ${isAll ? `all ${passed}` : `${passed} of those`} with one more preemption`;
  return [
    remaining > 0
      ? `${claim} in the ${count} quick schedules of ${actors}${beyond}. A quick schedule has at most one ${nouns} at a request boundary, a conflicting statement, a durable write or an outside call.`
      : `${claim} in all ${count} schedules of ${actors} with at most one ${nouns}${beyond}.`,
    remaining > 0 ? `A full search adds at least ${remaining} at the other round trips.` : '',
    plan.isReplicaCountAssumed ? ONE_PROCESS : '',
    plan.checks.length > 0 || plan.isAtomic
      ? ''
      : `No ${kinds.some(isTopologyFault) ? 'other ' : ''}faults were injected: they need a check under never or finally.`,
  ];
}

function notesOf(record: SearchRecord): Additions {
  const {
    levels: [, , second],
    artifacts,
    realTimePrograms,
    shown,
    restarts,
  } = record;
  const exit = shown?.events.find((event) => event.kind === 'exit' || event.kind === 'sigterm');
  const conditions = [
    ...[...record.notes].map(
      ([reason, violation]) => text`Note, which fails only with ${arg('strict')}: ${describeNote(reason, violation)}.`,
    ),
    exit?.kind === 'exit' ? `${exit.actor} exited by itself (${exit.reason}), and was restarted. See the log.` : '',
    record.missedPolls > 0
      ? `In ${plural(record.missedPolls, 'schedule')}, the heartbeat, empty poll or repeated job that was to get the deviation did not recur.`
      : '',
    artifacts > 0
      ? `${plural(artifacts, 'schedule')} failed on processes that had run earlier schedules, and passed twice on fresh ones.`
      : '',
    realTimePrograms.size > 0
      ? `The timers of ${formatList([...realTimePrograms])} run in real time, so only the short ones fired.`
      : '',
  ];
  const details = [
    second?.firstIncomplete
      ? `With one more preemption, ${plural(second.incomplete, 'schedule')} gave no result. In the first, ${describeIncomplete(second.firstIncomplete)}.`
      : '',
    ...[...restarts].map(
      ([reason, count]) => `The processes restarted for ${plural(count, 'run')}, because ${reason}.`,
    ),
    record.clockArtifacts > 0
      ? `${plural(record.clockArtifacts, 'schedule')} failed when the clock jumped over timers, and passed when each timer fired on time.`
      : '',
  ];
  return { conditions, details };
}

function assumptionsOf({ plan, record }: ServiceResult): string[] {
  const topology = [...record.deviations.keys()].filter(isTopologyFault).sort();
  return [
    plan.hasOneReplica
      ? 'only one process of the service is deployed'
      : 'the service may have several processes, and faults are injected with one for each action',
    `the serial orders continue for a virtual day after their last work; other schedules for ${formatVirtualTime(Math.max(record.horizonMs, QUIET_MS.withoutFault.end))}, or ${formatVirtualTime(Math.max(record.horizonMs, QUIET_MS.withFault.end))} after a fault`,
    `a client makes up to ${plural(plan.retry.attempts, 'attempt')}, an outage lasts ${formatVirtualTime(plan.outageMs)}, and a pause lasts ${formatVirtualTime(plan.pauseMs)}`,
    ...topology.map(
      (kind) => `${TOPOLOGY_ASSUMPTIONS[kind]} ${formatVirtualTime((plan.topologyMs ?? TOPOLOGY_MS)[kind])}`,
    ),
    `the stores do not ${topology.includes('failover') ? '' : 'fail over or '}lose data, and a statement is one step`,
  ];
}

function nextSteps({ record, isSearch }: ServiceResult, { seconds = 0 }: TestRequest): Text[] {
  const violation = record.failure?.run.violation;
  const when = violation?.when;
  const errors = violation?.kind === 'error' && [...new Set(violation.errors.map(({ code }) => code))];
  if (violation?.kind === 'regression')
    return [text`If this change is intended, run the test once with ${arg('update_serial', true)}.`];
  if (when === undefined)
    return isSearch &&
      seconds < SECONDS_MAX &&
      record.lastStage !== STAGE.likely &&
      record.levels[2]?.isExhausted === false
      ? [text`Search longer: ${arg('seconds', Math.min(SECONDS_MAX, Math.max(40, 2 * seconds)))}.`]
      : [];
  return [
    'After a fix, search again without the scenario.',
    ...(when === 'never' ? ['If this state is acceptable while work is in progress, move the check to finally.'] : []),
    ...(errors ? [`If this error is by design, add allow_errors: [${errors.join(', ')}] to the test file.`] : []),
    ...(when === 'serial' && !errors && violation?.kind !== 'failed-request' && violation?.kind !== 'stale-connection'
      ? ['If this difference is acceptable, state what must hold under never or finally.']
      : []),
  ];
}
