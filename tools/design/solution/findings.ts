/**
 * All simulation and model-checking results of a solution, as the parts of a stored run. The tool result only
 * summarizes them.
 */
import { replayToken } from '../../../src/engines/simulator/replay-token.ts';
import type { Exploration } from './exploration.ts';
import type { Observation } from './observe.ts';
import type { NamedObservation } from './plan.ts';

export interface SolutionFindings {
  /** One row per scenario and seed. */
  readonly runs: readonly unknown[];
  /** One row per scenario: the whole request as a replay token. */
  readonly replays: readonly unknown[];
  readonly explorations: readonly unknown[];
}

export function findingsOf(
  observations: readonly NamedObservation[],
  explorations: readonly Exploration[],
): SolutionFindings {
  return {
    runs: observations.flatMap(({ name, observation }) => runRows(name, observation)),
    replays: observations.map(({ name, observation: { request } }) => ({
      scenario: name,
      replay: `run_simulation ${JSON.stringify({ replay: replayToken(request) })}`,
    })),
    explorations,
  };
}

function runRows(scenario: string, { request, runs, violated }: Observation): unknown[] {
  return runs.map(({ seed, events, hash, writesDuringFault, longestGapMs, resumedAfterMs, lostWrites }) => ({
    scenario,
    protocol: request.protocol,
    seed,
    writes_meanwhile: writesDuringFault.length,
    ...(writesDuringFault.length === 0
      ? {}
      : { median_ms: rounded(medianOf(writesDuringFault.map(({ latencyMs }) => latencyMs))) }),
    longest_gap_ms: rounded(longestGapMs),
    ...(resumedAfterMs === undefined ? {} : { next_write_after_ms: rounded(resumedAfterMs) }),
    ...(lostWrites === undefined ? {} : { lost_writes: lostWrites }),
    broken: violated,
    events,
    hash,
  }));
}

function medianOf(values: readonly number[]): number {
  return values.toSorted((a, b) => a - b)[Math.floor(values.length / 2)] ?? 0;
}

/** Rounds to two significant digits, since a few runs do not justify more. */
function rounded(ms: number): number {
  return Number(ms.toPrecision(2));
}
