/**
 * The seeded searches for known mistakes: for each that a protocol lists, a request under which seeds find it, and the
 * same request for the protocol without it, which survives. `counterexample.ts` reduces what a search finds.
 */
import { PROTOCOLS } from '../protocols/catalogue.ts';
import type { AnyDefinition } from '../protocols/definition.ts';
import type { Mistake } from '../protocols/kit/mistake.ts';
import { type SimulationRequest, STANDARD_NETWORK, STANDARD_REQUEST, STANDARD_WORKLOAD } from './request.ts';

export interface MistakeSearch {
  /** `raft/forgets-vote` */
  readonly name: string;
  /** What the search looks at: the first run has seed 1. */
  readonly request: SimulationRequest;
  /** The same without the mistake. */
  readonly fixed: SimulationRequest;
  /** The property that the search is to find broken. */
  readonly breaks: string;
}

/** Runs that a search is given where it says nothing. */
const RUNS_MAX = 300;

export const MISTAKE_SEARCHES: readonly MistakeSearch[] = PROTOCOLS.flatMap((definition) =>
  definition.variants.map((mistake) => searchOf(definition, mistake)),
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
