/**
 * Measures simulated runs during a fault: how many writes succeeded, on which nodes, and which properties were
 * violated. The runs are few and short so that a call takes only seconds; no proof relies on them.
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
import { type ClusterConfig, type FaultScenario, faultWindow, requestFor } from './simulation-request.ts';

export interface Observation {
  readonly request: SimulationRequest;
  readonly runs: readonly ObservedRun[];
  /** Names of the properties that were violated in any run. */
  readonly violated: readonly string[];
}

export interface ObservedRun {
  readonly seed: number;
  readonly events: number;
  /** Fingerprint of the run's events. */
  readonly hash: string;
  /** Writes that started and succeeded during the fault, in completion order. */
  readonly writesDuringFault: readonly { readonly latencyMs: Milliseconds; readonly node: number }[];
  /** The longest time without a successful write during the fault. */
  readonly longestGapMs: Milliseconds;
  /** From the end of the fault to the next successful write; undefined if there was none. */
  readonly resumedAfterMs: Milliseconds | undefined;
  /** Acknowledged writes that were missing at the end; undefined if no property tracks them. */
  readonly lostWrites: number | undefined;
}

/** Cached, because many problems lead to the same runs. */
const CACHE_SIZE_MAX = 2_000;
const cache = new Map<string, Observation>();

/** The longest failure detection time that the simulator accepts. */
const DETECTION_MS_MAX = 60_000;

/** Undefined if the budget ran out before the last run ended, or if the nodes are too far apart to simulate. */
export function observe(cluster: ClusterConfig, scenario: FaultScenario, budget: Budget): Observation | undefined {
  if (cluster.noticeMs > DETECTION_MS_MAX) return undefined;
  const request = requestFor(cluster, scenario);
  const key = canonicalJson(request);
  const cached = cache.get(key);
  if (cached !== undefined) return cached;
  const observation = observeRuns(request, budget);
  if (observation === undefined) return undefined;
  if (cache.size >= CACHE_SIZE_MAX) cache.clear();
  cache.set(key, observation);
  return observation;
}

function observeRuns(request: SimulationRequest, budget: Budget): Observation | undefined {
  const prepared = prepare(request);
  const violated = new Set<string>();
  const runs: ObservedRun[] = [];
  for (let index = 0; index < request.runs; index++) {
    const options = prepared.optionsOf(request.seed + index, budget);
    const result = run(options);
    const summary = summarizeRun(options, result);
    if (summary.exhausted !== undefined || summary.undecided !== undefined) return undefined;
    for (const { property } of summary.violations) violated.add(property);
    const { seed, events, hash, lostWrites } = summary;
    runs.push({ seed, events, hash, lostWrites, ...writesAround(result.operations, request) });
  }
  return { request, runs, violated: [...violated] };
}

function writesAround(
  operations: readonly Operation[],
  request: SimulationRequest,
): Pick<ObservedRun, 'writesDuringFault' | 'longestGapMs' | 'resumedAfterMs'> {
  const { atMs, untilMs } = faultWindow(request);
  const acknowledged = operations
    .flatMap(({ isWrite, outcome, invokedUs, completedUs, node }) =>
      isWrite && outcome === 'ok' && completedUs !== undefined
        ? [{ fromMs: invokedUs / US_PER_MS, toMs: completedUs / US_PER_MS, node: node ?? 0 }]
        : [],
    )
    .sort((a, b) => a.toMs - b.toMs);
  const writesDuringFault = acknowledged.filter(({ fromMs, toMs }) => fromMs >= atMs && toMs <= untilMs);
  const ends = [atMs, ...writesDuringFault.map(({ toMs }) => toMs), untilMs];
  const next = acknowledged.find(({ toMs }) => toMs > untilMs);
  return {
    writesDuringFault: writesDuringFault.map(({ fromMs, toMs, node }) => ({ latencyMs: toMs - fromMs, node })),
    longestGapMs: Math.max(...ends.slice(1).map((ms, index) => ms - (ends[index] ?? atMs))),
    resumedAfterMs: next === undefined ? undefined : next.toMs - untilMs,
  };
}
