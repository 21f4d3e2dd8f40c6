/**
 * Seeded bugs: how each one changes the correct protocol, and the searches that must find it. Each protocol has one
 * list of them. Tools offer the list as variants, and tests verify that the simulator and the model checker find every
 * entry, which shows that the checks are not vacuous.
 */
import type { Command } from '../protocol.ts';
import type { SettingValues } from '../settings.ts';
import type { ClusterBounds, FaultBudget, NetworkRequest, RetryOptions, WorkloadRequest } from './conditions.ts';
import type { Fault } from './fault.ts';

export interface SeededBug<Config> extends Variant {
  /** Returns the config overrides that introduce the bug. */
  overrides(config: Config, settings: SettingValues): Partial<Config>;
  /** Conditions under which simulation finds the bug, and finds no violation in the correct protocol. */
  readonly search: SimulationSearch;
  /** The model check that finds the bug with a trace of known length, or the reason why there is none. */
  readonly check?: ModelCheckSearch | string;
}

interface Search {
  readonly nodes: number;
  /** Settings for both the buggy and the correct protocol. */
  readonly settings?: SettingStrings;
  /** Extra settings for the correct protocol, if the bug overrides a setting itself. */
  readonly correctSettings?: SettingStrings;
  /** The first property to be violated, if it differs from the bug's own `violates`. */
  readonly violates?: string;
}

export type SettingStrings = Readonly<Record<string, string>>;

/**
 * Short runs with few nodes and the kind of fault that triggers the bug. A targeted search needs only tens of runs;
 * broad searches with random faults are for unknown bugs.
 */
export interface SimulationSearch extends Search {
  /** Maximum number of runs. Defaults to 300. */
  readonly runsMax?: number;
  /** Maximum duration of a disk write. Defaults to 0. */
  readonly diskWriteMaxMs?: number;
  readonly durationMs?: number;
  readonly settleMs?: number;
  readonly scenario?: string;
  readonly faults?: readonly Fault[];
  readonly network?: Partial<NetworkRequest>;
  readonly workload?: SearchWorkload;
}

export interface SearchWorkload extends Partial<Omit<WorkloadRequest, 'retry'>> {
  readonly retry?: Partial<RetryOptions>;
}

/**
 * A model check with the smallest bounds that expose the bug, so that it takes a second or two. Traces are shorter than
 * those of message-level specifications because a node's step is atomic here: it receives, persists and sends.
 */
export interface ModelCheckSearch extends Search {
  readonly network?: 'unordered_duplicating';
  readonly bounds: Partial<ClusterBounds>;
  readonly faults?: Partial<FaultBudget>;
  /** Indexed by client. */
  readonly operations?: readonly (readonly Command[])[];
  readonly checksHistory?: boolean;
  /** Labels of the steps to take before the search starts. */
  readonly firstSteps?: readonly string[];
  /** Length of the shortest counterexample, in steps. */
  readonly steps: number;
  /**
   * Whether the correct protocol has too many states for the tests. `npm run bench known-bug-checks` covers these
   * cases.
   */
  readonly isLarge?: boolean;
}

/** The user-facing description of a seeded bug. */
export interface Variant {
  /** kebab-case: `commits-entries-of-earlier-terms`. */
  readonly name: string;
  /** A one-sentence description of the bug. */
  readonly statement: string;
  /** Name of the violated property: one of the protocol's own, `linearizability` or `availability`. */
  readonly violates: string;
  /** Citation for the bug. */
  readonly source: string;
}
