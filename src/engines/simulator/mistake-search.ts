/**
 * A random search for each seeded bug: a request whose seeds trigger the bug, and the same request for the correct
 * protocol, which must pass. `counterexample.ts` shrinks the failing runs.
 */
import { PROTOCOLS } from '../protocols/catalogue.ts';
import type { AnyDefinition } from '../protocols/definition.ts';
import type { Mistake } from '../protocols/kit/mistake.ts';
import { type SimulationRequest, STANDARD_NETWORK, STANDARD_REQUEST, STANDARD_WORKLOAD } from './request.ts';

export interface MistakeSearch {
  /** `raft/forgets-vote` */
  readonly name: string;
  /** The request with the bug. Its first run has seed 1. */
  readonly request: SimulationRequest;
  /** The same request without the bug. */
  readonly fixed: SimulationRequest;
  /** The property that the bug violates. */
  readonly breaks: string;
}

/** The default number of runs per search. */
const RUNS_MAX = 300;

export const MISTAKE_SEARCHES: readonly MistakeSearch[] = PROTOCOLS.flatMap((definition) =>
  definition.variants.map((bug) => searchOf(definition, bug)),
);

function searchOf(
  { name: protocol }: AnyDefinition,
  { name: variant, breaks, search }: Mistake<unknown>,
): MistakeSearch {
  const { settings = {}, right = {}, workload } = search;
  const base: SimulationRequest = {
    ...STANDARD_REQUEST,
    protocol,
    nodes: search.nodes,
    runs: search.runsMax ?? RUNS_MAX,
    durationMs: search.durationMs ?? STANDARD_REQUEST.durationMs,
    settleMs: search.settleMs ?? 0,
    diskWriteMaxMs: search.diskWriteMaxMs ?? STANDARD_REQUEST.diskWriteMaxMs,
    network: { ...STANDARD_NETWORK, ...search.network },
    workload: { ...STANDARD_WORKLOAD, ...workload, retry: { ...STANDARD_WORKLOAD.retry, ...workload?.retry } },
    scenario: search.scenario ?? STANDARD_REQUEST.scenario,
    faults: search.faults ?? [],
    stopAtViolation: true,
  };
  return {
    name: `${protocol}/${variant}`,
    breaks: search.breaks ?? breaks,
    request: { ...base, settings, variant },
    fixed: { ...base, settings: { ...settings, ...right } },
  };
}
