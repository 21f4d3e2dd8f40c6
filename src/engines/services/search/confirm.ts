/**
 * Turns a failing run into a result that can be trusted. The search takes two shortcuts: it reuses processes, and its
 * clock jumps over timers. A violation counts only if it happens again without them.
 */

import type { ExploredRun, Explorer } from '../execution/explorer.ts';
import { QUIET_MS_MAX } from '../execution/progress.ts';
import type { Deviation, ServiceRun } from '../model/schedule.ts';
import { exchangesOf, hasDiverged, isFault } from '../model/schedule.ts';
import { canShareReplica } from '../model/service-plan.ts';
import { differencesOf } from '../model/violation.ts';
import { Recovery } from './recovery.ts';
import type { AttemptOptions } from './runner.ts';
import { isPassed, type Runner } from './runner.ts';

/** Processes are no longer reused after this many results that fresh ones contradicted. */
const CONTRADICTIONS_MAX = 3;

export interface Result {
  readonly run: ServiceRun;
  /** The schedule failed under jumps, and its points do not exist under the exact clock. */
  readonly needsExactClock?: true;
}

/** `chance` leaves the suspect unconfirmed. */
type Experiment = Result & { readonly cause?: 'reuse' | 'clock' | 'chance' };

/** Repeats a run that gave no result, or that compared cold processes with warm ones. */
export async function stabilize(
  runner: Runner,
  explorer: Explorer,
  first: ExploredRun,
  options: AttemptOptions = {},
): Promise<ExploredRun> {
  const { schedule } = first;
  let run = first;
  const isUndecided = (): boolean => run.violation === undefined && !isPassed(run);
  const isCold = run.restartReason !== undefined && differencesOf(run.violation).length > 0;
  // A process that was restarted may have been cold, and polls may have a random order.
  if (isCold || (isUndecided() && run.pending === undefined)) run = await runner.attempt(explorer, schedule, options);
  if (isUndecided() && !run.isFresh) run = await runner.attempt(explorer, schedule, { ...options, needsFresh: true });
  return run;
}

export async function confirm(runner: Runner, explorer: Explorer, suspect: ExploredRun): Promise<Result> {
  const { record, emit } = runner.context;
  emit({ type: 'suspected', run: suspect });
  const { cause, ...result } = await removeShortcuts(runner, explorer, suspect);
  if (cause !== 'chance') emit({ type: 'decided', run: suspect, artifact: cause });
  if (record.artifacts >= CONTRADICTIONS_MAX)
    emit({ type: 'restart', reason: 'checks failed only on reused processes', isPermanent: true });
  return result;
}

/** Returns the failing run without its faults if they are not needed. */
export async function withoutNeedlessFaults(
  runner: Runner,
  explorer: Explorer,
  failing: ServiceRun,
): Promise<ServiceRun> {
  const { schedule, violation } = failing;
  const deviations = schedule.deviations.filter((deviation) => !isFault(deviation));
  // The serial orders of a search have already passed for a day.
  const isKnown = deviations.length === 0 && runner.context.record.level(0).isExhausted;
  if (isKnown || deviations.length === schedule.deviations.length) return failing;
  const attempt = await runner.attempt(explorer, { ...schedule, deviations }, { horizonMs: QUIET_MS_MAX });
  if (attempt.violation?.kind !== violation?.kind || attempt.violation?.check !== violation?.check) return failing;
  const { run } = await confirm(runner, explorer, attempt);
  return run.violation === undefined ? failing : run;
}

/** Whether the failing schedule passes if all actions use one replica. */
export async function needsTwoReplicas(runner: Runner, explorer: Explorer, { schedule }: ServiceRun): Promise<boolean> {
  if (schedule.isShared || schedule.deviations.some(isFault) || !canShareReplica(runner.context.plan)) return false;
  const horizon = schedule.deviations.length === 0 && { horizonMs: QUIET_MS_MAX };
  const { violation, pending } = await runner.attempt(explorer, { ...schedule, isShared: true }, { ...horizon });
  return (violation ?? pending) === undefined;
}

async function removeShortcuts(runner: Runner, explorer: Explorer, suspect: ExploredRun): Promise<Experiment> {
  const { schedule, events, missed, violation } = suspect;
  const deviations = schedule.deviations.filter(
    (deviation) => !missed.includes(deviation) || isReached(suspect, deviation),
  );
  const exact = { ...schedule, deviations, isExact: true } as const;
  const hasJumped = events.some(({ kind }) => kind === 'clock');
  const lastWorkMs = exchangesOf(events).findLast(({ isSignificant }) => isSignificant)?.atMs ?? 0;
  const recovery = violation?.kind === 'check' ? undefined : (runner.context.recovery ?? new Recovery());
  const options = {
    suspect,
    suspectUntilMs: lastWorkMs,
    ...recovery?.optionsFor(suspect),
    ...(deviations.length === 0 && { horizonMs: QUIET_MS_MAX }),
  };
  const runExactly = async (): Promise<ServiceRun> => {
    const attempt = (fresh: Explorer): Promise<ServiceRun> =>
      runner.attempt(fresh, exact, { ...options, needsFresh: true, isConfirming: true });
    const run = (await runner.context.spare?.use(attempt)) ?? (await attempt(explorer));
    recovery?.learn(run, suspect);
    return run.violation === undefined ? run : withPlainestClock(run, suspect);
  };

  if (runner.context.record.clockArtifacts > 0 && hasJumped) {
    const run = await runner.attempt(explorer, exact, options);
    if (isPassed(run)) return { run, cause: 'clock' };
  }
  const run = await runExactly();
  if ((run.violation ?? run.pending) !== undefined || (await runner.isExplained(explorer, suspect))) return { run };
  const again = await runner.attempt(explorer, schedule, { ...options, needsFresh: true });
  if (again.violation === undefined) return { run: again, cause: suspect.isFresh ? 'chance' : 'reuse' };
  // A bug that depends on chance can also pass once.
  const last = hasJumped ? await runExactly() : again;
  if (last.violation !== undefined) return { run: last };
  if (!hasDiverged(last)) return { run: last, cause: 'clock' };
  return schedule.isExact ? { run: last, cause: 'chance' } : { run: last, needsExactClock: true };
}

function isReached({ events }: ServiceRun, deviation: Deviation): boolean {
  return events.some((event) => event.kind === 'deviation' && event.deviation === deviation);
}

/** A saved scenario names the exact clock only if it counts its statements differently under jumps. */
function withPlainestClock(exact: ServiceRun, { schedule }: ServiceRun): ServiceRun {
  const { isExact: _, ...plain } = exact.schedule;
  const isSame = plain.deviations.every(
    ({ occurrence }, index) => occurrence === schedule.deviations[index]?.occurrence,
  );
  return isSame && !schedule.isExact ? { ...exact, schedule: plain } : exact;
}
