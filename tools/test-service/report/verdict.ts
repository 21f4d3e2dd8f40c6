/** The verdict of a service test. */

import {
  type DeviationKind,
  isFault,
  isTopologyFault,
  type ServiceRun,
} from '../../../src/engines/services/model/schedule.ts';
import type { ServicePlan } from '../../../src/engines/services/model/service-plan.ts';
import { escapeRequirements, findEscapeObstacle } from '../../../src/engines/services/oracles/escapes.ts';
import { STAGE } from '../../../src/engines/services/search/frontier.ts';
import { incompleteCode } from '../../../src/engines/services/search/incomplete.ts';
import type { SearchRecord } from '../../../src/engines/services/search/search-record.ts';
import { formatList, plural } from '../../../src/kernel/format.ts';
import {
  type CodedRequirement,
  type CodedVerdict,
  holdsOrUnknown,
  unknownBecause,
} from '../../../src/kernel/services/coded-verdict.ts';
import type { Escape } from '../../../src/kernel/services/testbed.ts';
import { violated, withNotes } from '../../../src/kernel/verdict.ts';
import { describeCause, describeIncomplete } from './describe-run.ts';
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
  readonly stoppedBy: 'interrupt' | 'deadline' | undefined;
}

const NOUNS: Readonly<Record<DeviationKind, string>> = {
  switch: 'preemption',
  split: 'held commit',
  'split-batch': 'held statement',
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

const STOP_REMEDIES = {
  budget: 'raise or remove seconds and schedules',
  interrupt: 'it was interrupted',
  deadline: 'the call reached its time limit, so repeat it, or use the command line',
};

export function serviceVerdict(result: ServiceResult): CodedVerdict {
  const { plan, record, isSearch, required, stoppedBy } = result;
  const { failure, obstacle, schedules, planned, levels } = record;
  const counts = [...record.deviations].map(([kind, count]) => [`${NOUNS[kind].replaceAll(/[ -]/g, '_')}s`, count]);
  const exercised = { schedules, round_trips: record.coverage.roundTrips, ...Object.fromEntries(counts) };
  const escaped = findEscapeObstacle(failure?.run.escapes ?? result.escapes);
  if (escaped !== undefined) return unknownBecause(escaped, { basis: 'observed', exercised });
  if (failure !== undefined)
    return violated({
      summary: describeViolation(failure.run, plan.checks) + describeReplicas(failure.run, result),
      basis: 'observed',
      exercised: { ...exercised, ...(isSearch && { schedules: failure.index + 1 }) },
    });
  const evidence = { basis: isSearch ? (result.shard ? 'sampled' : 'exhaustive') : 'observed', exercised } as const;
  if (obstacle !== undefined && stoppedBy === undefined) return unknownBecause(obstacle, evidence);
  const [suspect] = record.unconfirmed;
  if (suspect !== undefined) {
    const message = `A check failed once, but no second run confirmed it. ${describeViolation(suspect, plan.checks)} Repeat its scenario with runs, to see how often it fails.`;
    return unknownBecause({ code: 'search/unconfirmed', message }, evidence);
  }
  if (!levels[isSearch ? 1 : 0]?.isExhausted) {
    const undecided = levels.find((level) => level?.firstIncomplete)?.firstIncomplete;
    const note = undecided ? ` One schedule gave no result: ${describeIncomplete(undecided)}.` : '';
    const share = `${schedules}${planned === undefined ? '' : ` of ${planned}`}`;
    const message = `The test stopped after ${share} schedules, without a ${undecided ? 'confirmed ' : ''}violation: ${STOP_REMEDIES[stoppedBy ?? 'budget']}.${note}`;
    return unknownBecause({ code: 'search/stopped', message }, evidence, undecided && [incompleteCode(undecided)]);
  }
  const verdict = holdsOrUnknown({
    ...evidence,
    summary: isSearch
      ? describeBound(result)
      : `No check failed in ${plural(schedules, 'run')} of the scenario${record.shown ? `, in which ${describeCause(record.shown)}` : ''}.`,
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
  return withNotes(verdict, [
    ...coverageNotes(plan, record.coverage),
    ...topologyNotes(plan, record.coverage),
    ...notesOf(record),
  ]);
}

export function describeViolation(run: ServiceRun, checks: ServicePlan['checks']): string {
  const { violation } = run;
  if (violation?.kind === 'regression') return `${titleOf(violation)}: ${rowsOf(violation).join('; ')}.`;
  return `${violation && titleOf(violation)}: ${describeRace(run, checks) ?? describeCause(run)}.`;
}

function describeReplicas({ schedule }: ServiceRun, { plan, record }: ServiceResult): string {
  const sessions = replicaRequirements(plan, record.coverage).map(({ missing, remedy }) => ` ${missing}: ${remedy}.`);
  if (schedule.isShared) return ` The actions shared one process.${sessions.join('')}`;
  return record.needsTwoReplicas ? ' This schedule needs two processes: if only one is deployed, set replicas: 1.' : '';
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

function describeBound({ plan, record, shard }: ServiceResult): string {
  if (shard !== undefined)
    return `Shard ${shard} found no violation in its ${plural(record.covered.length, 'schedule')}. That is only a part of the ${record.lastStage === STAGE.likely ? 'quick ' : ''}search, which holds if all shards pass with the plan ${record.planDigest.slice(0, PLAN_LENGTH)}.`;
  if (plan.usage !== undefined && record.deviations.size === 0)
    return `The serial orders passed, and no request has a point between two ${plan.isAtomic ? 'durable writes' : 'conflicting statements'}.`;
  const second = record.level(2);
  const kinds = (Object.keys(NOUNS) as DeviationKind[]).filter((kind) => record.deviations.has(kind));
  const nouns = formatList([...new Set(kinds.map((kind) => NOUNS[isFault({ kind }) ? kind : 'switch']))], 'or');
  const count = record.schedules - second.schedules;
  const remaining = record.frontier.count(STAGE.cold);
  const actors = [plural(plan.actions.length, 'action'), plural(plan.workers.length, 'worker')].filter(
    (text) => !text.startsWith('0 '),
  );
  const passed = second.schedules - second.incomplete;
  const isAll = second.isExhausted && second.incomplete === 0;
  return [
    plan.checks.length > 0
      ? 'No check failed'
      : kinds.some(isTopologyFault)
        ? 'No violation occurred'
        : 'The final state never differed from that of a serial order',
    remaining > 0
      ? ` in the ${count} quick schedules of ${formatList(actors)}, which have at most one ${nouns} at a request boundary, a conflicting statement, a durable write or an outside call. A full search adds at least ${remaining} at the other round trips`
      : ` in all ${count} schedules of ${formatList(actors)} with at most one ${nouns}`,
    passed === 0 ? '.' : `, nor in ${isAll ? `all ${passed}` : `${passed} of those`} with one more preemption.`,
    ' The serial orders ran for a virtual day.',
    plan.isReplicaCountAssumed
      ? ' The service ran as one process: if several share the database, set replicas: separate.'
      : '',
    plan.checks.length > 0 || plan.isAtomic
      ? ''
      : ` No ${kinds.some(isTopologyFault) ? 'other ' : ''}faults were injected: they need a check under never or finally.`,
  ].join('');
}

function notesOf(record: SearchRecord): string[] {
  const {
    levels: [, , second],
    artifacts,
    realTimePrograms,
    shown,
    restarts,
  } = record;
  const exit = shown?.events.find((event) => event.kind === 'exit' || event.kind === 'sigterm');
  return [
    ...[...record.notes].map(
      ([reason, violation]) => `Note, which fails only with strict: ${describeNote(reason, violation)}.`,
    ),
    exit?.kind === 'exit' ? `${exit.actor} exited by itself (${exit.reason}), and was restarted; see the log.` : '',
    second?.firstIncomplete
      ? `Beyond that bound, ${plural(second.incomplete, 'schedule')} gave no result; in the first, ${describeIncomplete(second.firstIncomplete)}.`
      : '',
    ...[...restarts].map(
      ([reason, count]) => `The processes restarted for ${plural(count, 'run')}, because ${reason}.`,
    ),
    record.missedPolls > 0
      ? `In ${plural(record.missedPolls, 'schedule')}, the heartbeat, empty poll or repeated job that was to get the deviation did not recur.`
      : '',
    record.clockArtifacts > 0
      ? `${plural(record.clockArtifacts, 'schedule')} failed when the clock jumped over timers, and passed when each timer fired on time.`
      : '',
    artifacts > 0
      ? `${plural(artifacts, 'schedule')} failed on processes that had run earlier schedules, and passed twice on fresh ones.`
      : '',
    realTimePrograms.size > 0
      ? `The timers of ${formatList([...realTimePrograms])} run in real time, so only the short ones fired.`
      : '',
  ];
}
