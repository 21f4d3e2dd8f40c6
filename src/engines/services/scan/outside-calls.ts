/**
 * Finds the outside calls that a request causes. The replay waits only for seconds, so it misses those of a later job.
 * A run without the request tells them from heartbeats, and from the jobs of earlier requests.
 */

import type { CallRow } from '../../../kernel/services/testbed.ts';
import type { AttemptOptions } from '../execution/confirmation/runner.ts';
import type { Executor, Lookahead } from '../execution/executor.ts';
import { statementKeyOf } from '../execution/time/housekeeping.ts';
import { maskValues } from '../model/masks.ts';
import { type Exchange, exchangesOf, isPassed, labelOf, type ServiceRun, workOf } from '../model/schedule.ts';
import { endpointOf, isExchangeOf, outsideEffects } from '../oracles/effects.ts';
import type { Step } from '../recording/step.ts';

const HOUR_MS = 3_600_000;
/** The observation of the scheduled jobs lasts for up to two days. */
const DAILY_RUNS_MAX = 3;

/** Sends the request `count` times, and waits for a day. */
export type RunAlone = (count: number, options?: AttemptOptions, isExact?: boolean) => Promise<ServiceRun>;

export interface OutsideCalls {
  /** A run without a fault. */
  readonly once: ServiceRun;
  /** The endpoints that get a fixed number of calls within a day. */
  readonly counted: readonly string[];
  /** The endpoints whose calls, or their retries, can come later. */
  readonly unreached: readonly string[];
  /** The run had fresh processes, because the phase of their timers decides which of them runs the job. */
  readonly isFirstUse?: boolean;
}

interface Observation {
  readonly run: ServiceRun;
  readonly later: Lookahead;
}

export async function findOutsideCalls(executor: Executor, step: Step, alone: RunAlone): Promise<OutsideCalls> {
  const observe = async (...parameters: Parameters<RunAlone>): Promise<Observation> => {
    const run = await alone(...parameters);
    return { run, later: isPassed(run) ? await executor.lookAhead() : { exchanges: [], calls: [] } };
  };
  const isExpected = (run: ServiceRun): boolean => hasRecordedCalls(run, step);
  let seen = await observe(1, { isExpected });
  const replayed = endpointsOf(outsideEffects(seen.run).filter((call) => step.work.some(isExchangeOf(call))));
  const plain = { once: seen.run, counted: replayed, unreached: [] };
  if (!isExpected(seen.run)) return plain;
  // A cron library skips a job that a jump has made late.
  const probe = { pace: { kind: 'probe' }, isFirstUse: hasDailyJob(executor) } as const;
  const exact = executor.maySkipJobs(seen.run) ? await observe(1, probe, true) : undefined;
  const known = endpointsOf(outsideEffects(seen.run));
  const isExact = exact !== undefined && endpointsOf(outsideEffects(exact.run)).some((each) => !known.includes(each));
  if (isExact) seen = exact;
  const isReplayed = (endpoint: string): boolean => replayed.includes(endpoint);
  if (endpointsOf(outsideEffects(seen.run)).every(isReplayed) && outsideEffects(seen.later).length === 0) return plain;

  const compare = async (own: Observation, options: AttemptOptions): Promise<OutsideCalls> =>
    classify(own, await observe(0, options, isExact), replayed);
  const options: AttemptOptions = isExact ? probe : {};
  const { counted, unreached } = await compare(seen, options);
  if (counted.every(isReplayed) && unreached.length === 0) return plain;
  const fresh = { ...options, isFirstUse: true };
  return { ...(await compare(await observe(1, fresh, isExact), fresh)), isFirstUse: true };
}

export function hasRecordedCalls({ calls }: ServiceRun, { work }: Step): boolean {
  return calls.length > 0 || !work.some(({ verb }) => verb === 'call');
}

/** Whether a rare poll has found work. After a fault, the next one may be a day away, even if this one came at once. */
export function hasRarePoll({ context: { housekeeping } }: Executor, run: ServiceRun): boolean {
  const frequent = [...[...housekeeping.polls.values()].flat(), ...housekeeping.idle.filter((each) => each.wasBlocked)];
  const labels = new Set(frequent.map(labelOf));
  const requests = new Set(exchangesOf(run.events).flatMap(({ role, task }) => (role === 'request' ? task : [])));
  return workOf(run).some((each) => each.isPoll && !requests.has(each.task) && !labels.has(labelOf(each)));
}

/** A used scheduler may be waiting for a later day. Unlike one with many ticks, it is not recognized as stale. */
function hasDailyJob({ context: { housekeeping } }: Executor): boolean {
  return Map.groupBy(housekeeping.scheduled, statementKeyOf)
    .values()
    .some(({ length }) => length <= DAILY_RUNS_MAX);
}

function classify(own: Observation, control: Observation, replayed: readonly string[]): OutsideCalls {
  const [counted, unreached] = [new Set(replayed), new Set<string>()];
  for (const endpoint of endpointsOf([own.run, own.later].flatMap(outsideEffects))) {
    const callsIn = (part: Pick<ServiceRun, 'calls'>): CallRow[] =>
      outsideEffects(part).filter((call) => endpointOf(call) === endpoint);
    const [today, later] = [callsIn(own.run), callsIn(own.later)];
    const sent = exchangesOf(own.run.events).filter((each) => today.some((call) => isExchangeOf(call)(each)));
    const spanMs = (sent.at(-1)?.atMs ?? 0) - (sent[0]?.atMs ?? 0);
    // The number of recurring calls depends on the length of a run. A cron library may skip the one after the day.
    if (later.length > 0 || (own.run.schedule.isExact && spanMs > HOUR_MS)) {
      const usual = [control.run, control.later].flatMap(callsIn).map(contentOf);
      const isCaused =
        later.length > callsIn(control.later).length ||
        [...today, ...later].some((call) => !usual.includes(contentOf(call)));
      if (isCaused) unreached.add(endpoint);
    } else if (today.length > callsIn(control.run).length)
      (repeatsLater(own, sent.at(-1)) ? unreached : counted).add(endpoint);
  }
  return { once: own.run, counted: [...counted], unreached: [...unreached] };
}

/** Whether the job of the call has a period of more than a day, so that no run would see it retry. */
function repeatsLater({ run, later }: Observation, call: Exchange | undefined): boolean {
  if (call === undefined || call.atMs === 0) return false;
  const sameDay = exchangesOf(run.events).flatMap((each) => (each.atMs > call.atMs ? labelOf(each) : []));
  const afterwards = later.exchanges.map(labelOf);
  const job = workOf(run).flatMap((each) => (each.task === call.task ? labelOf(each) : []));
  return job.some((label) => afterwards.includes(label)) && !job.some((label) => sameDay.includes(label));
}

function endpointsOf(calls: readonly CallRow[]): string[] {
  return [...new Set(calls.map(endpointOf))];
}

function contentOf({ body }: CallRow): string {
  return maskValues(JSON.stringify(body ?? null));
}
