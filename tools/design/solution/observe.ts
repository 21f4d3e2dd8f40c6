/**
 * Measures what happens in simulated runs during a fault: how many writes succeeded, on which side, and which
 * properties broke. The runs are few and short, so that an answer takes only seconds; no proof relies on them.
 */

import { prepare } from '../../../src/engines/simulator/prepare.ts';
import type { SimulationRequest } from '../../../src/engines/simulator/request.ts';
import type { Operation } from '../../../src/engines/simulator/run/operation.ts';
import { run } from '../../../src/engines/simulator/run/run.ts';
import { US_PER_MS } from '../../../src/engines/simulator/run/schedule.ts';
import { summarizeRun } from '../../../src/engines/simulator/summary.ts';
import type { Budget } from '../../../src/kernel/budget.ts';
import { canonicalJson } from '../../../src/kernel/canonical-json.ts';
import type { Milliseconds } from '../../../src/kernel/units.ts';
import { faultWindow, requestFor, type TestBed, type Trial } from './test-bed.ts';

export interface Observation {
  readonly request: SimulationRequest;
  readonly runs: readonly ObservedRun[];
  /** Names of the properties that broke in any run; empty when all held. */
  readonly broken: readonly string[];
}

export interface ObservedRun {
  readonly seed: number;
  readonly events: number;
  /** Fingerprint of all that happened. */
  readonly hash: string;
  /** The writes that began and succeeded during the fault, in the order in which they ended. */
  readonly meanwhile: readonly { readonly tookMs: Milliseconds; readonly node: number }[];
  /** The longest time without a successful write during the fault. */
  readonly pauseMs: Milliseconds;
  /** From the end of the fault to the next successful write; undefined if there was none. */
  readonly resumedAfterMs: Milliseconds | undefined;
  /** Acknowledged writes that were lost at the end; undefined if no property covers them. */
  readonly lostWrites: number | undefined;
}

/** Cached, because many problems lead to the same runs. */
const REMEMBERED_MAX = 2_000;
const remembered = new Map<string, Observation>();

/** The simulator accepts nothing longer, and a system that notices failures this late has other problems. */
const NOTICE_MS_MAX = 60_000;

/** Undefined if the budget ran out before the last run ended, or if the nodes are too far apart to simulate. */
export function observe(bed: TestBed, trial: Trial, budget: Budget): Observation | undefined {
  if (bed.noticeMs > NOTICE_MS_MAX) return undefined;
  const request = requestFor(bed, trial);
  const key = canonicalJson(request);
  const known = remembered.get(key);
  if (known !== undefined) return known;
  const observation = observeRuns(request, budget);
  if (observation === undefined) return undefined;
  if (remembered.size >= REMEMBERED_MAX) remembered.clear();
  remembered.set(key, observation);
  return observation;
}

function observeRuns(request: SimulationRequest, budget: Budget): Observation | undefined {
  const prepared = prepare(request);
  const broken = new Set<string>();
  const runs: ObservedRun[] = [];
  for (let index = 0; index < request.runs; index++) {
    const options = prepared.optionsOf(request.seed + index, budget);
    const result = run(options);
    const summary = summarizeRun(options, result);
    if (summary.exhausted !== undefined || summary.undecided !== undefined) return undefined;
    for (const { property } of summary.broken) broken.add(property);
    const { seed, events, hash, lostWrites } = summary;
    runs.push({ seed, events, hash, lostWrites, ...writesAround(result.operations, request) });
  }
  return { request, runs, broken: [...broken] };
}

function writesAround(
  operations: readonly Operation[],
  request: SimulationRequest,
): Pick<ObservedRun, 'meanwhile' | 'pauseMs' | 'resumedAfterMs'> {
  const { atMs, untilMs } = faultWindow(request);
  const answered = operations
    .flatMap(({ isWrite, outcome, invokedUs, completedUs, node }) =>
      isWrite && outcome === 'ok' && completedUs !== undefined
        ? [{ fromMs: invokedUs / US_PER_MS, toMs: completedUs / US_PER_MS, node: node ?? 0 }]
        : [],
    )
    .sort((a, b) => a.toMs - b.toMs);
  const meanwhile = answered.filter(({ fromMs, toMs }) => fromMs >= atMs && toMs <= untilMs);
  const ends = [atMs, ...meanwhile.map(({ toMs }) => toMs), untilMs];
  const next = answered.find(({ toMs }) => toMs > untilMs);
  return {
    meanwhile: meanwhile.map(({ fromMs, toMs, node }) => ({ tookMs: toMs - fromMs, node })),
    pauseMs: Math.max(...ends.slice(1).map((ms, index) => ms - (ends[index] ?? atMs))),
    resumedAfterMs: next === undefined ? undefined : next.toMs - untilMs,
  };
}
