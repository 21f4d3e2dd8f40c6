/**
 * All simulations and explorations for a solution, as the lists of a stored run; the answer summarizes each in a
 * sentence.
 */
import { replayToken } from '../../../src/engines/simulator/replay-token.ts';
import type { Exploration } from './exploration.ts';
import type { Observation } from './observe.ts';
import { medianOf, rounded } from './observed-in-words.ts';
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

function runRows(scenario: string, { request, runs, broken }: Observation): unknown[] {
  return runs.map(({ seed, events, hash, meanwhile, pauseMs, resumedAfterMs, lostWrites }) => ({
    scenario,
    protocol: request.protocol,
    seed,
    writes_meanwhile: meanwhile.length,
    ...(meanwhile.length === 0 ? {} : { median_ms: rounded(medianOf(meanwhile.map(({ tookMs }) => tookMs))) }),
    longest_gap_ms: rounded(pauseMs),
    ...(resumedAfterMs === undefined ? {} : { next_write_after_ms: rounded(resumedAfterMs) }),
    ...(lostWrites === undefined ? {} : { lost_writes: lostWrites }),
    broken,
    events,
    hash,
  }));
}
