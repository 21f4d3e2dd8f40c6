/**
 * A random search for each seeded bug: a request whose seeds trigger the bug, and the same request for the correct
 * protocol, which must pass. `counterexample.ts` shrinks the failing runs.
 */
import { PROTOCOLS } from '../protocols/catalog.ts';
import type { AnyDefinition } from '../protocols/definition.ts';
import type { SeededBug } from '../protocols/kit/seeded-bug.ts';
import { DEFAULT_NETWORK, DEFAULT_REQUEST, DEFAULT_WORKLOAD, type SimulationRequest } from './request.ts';

export interface SeededBugSearch {
  /** `raft/forgets-vote` */
  readonly name: string;
  /** The request with the bug. Its first run has seed 1. */
  readonly request: SimulationRequest;
  /** The same request without the bug. */
  readonly fixed: SimulationRequest;
  /** The property that the bug violates. */
  readonly violates: string;
}

/** The default number of runs per search. */
const RUNS_MAX = 300;

export const SEEDED_BUG_SEARCHES: readonly SeededBugSearch[] = PROTOCOLS.flatMap((definition) =>
  definition.variants.map((bug) => searchOf(definition, bug)),
);

function searchOf(
  { name: protocol }: AnyDefinition,
  { name: variant, violates, search }: SeededBug<unknown>,
): SeededBugSearch {
  const { settings = {}, correctSettings = {}, workload } = search;
  const base: SimulationRequest = {
    ...DEFAULT_REQUEST,
    protocol,
    nodes: search.nodes,
    runs: search.runsMax ?? RUNS_MAX,
    durationMs: search.durationMs ?? DEFAULT_REQUEST.durationMs,
    settleMs: search.settleMs ?? 0,
    diskWriteMaxMs: search.diskWriteMaxMs ?? DEFAULT_REQUEST.diskWriteMaxMs,
    network: { ...DEFAULT_NETWORK, ...search.network },
    workload: { ...DEFAULT_WORKLOAD, ...workload, retry: { ...DEFAULT_WORKLOAD.retry, ...workload?.retry } },
    scenario: search.scenario ?? DEFAULT_REQUEST.scenario,
    faults: search.faults ?? [],
    stopAtViolation: true,
  };
  return {
    name: `${protocol}/${variant}`,
    violates: search.violates ?? violates,
    request: { ...base, settings, variant },
    fixed: { ...base, settings: { ...settings, ...correctSettings } },
  };
}
