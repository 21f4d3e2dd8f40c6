/**
 * Known mistakes of a protocol: what each changes in the right one, and the searches that must find it. They stand
 * beside the protocol, in one list that the tools offer as variants, the simulator and the model checker search, and the
 * tests go through: that every mistake is found is what shows that the checks see anything at all.
 */
import type { Command } from '../protocol.ts';
import type { SettingValues } from '../settings.ts';
import type { ClusterBounds, FaultBudget, NetworkRequest, RetryOptions, WorkloadRequest } from './conditions.ts';
import type { Fault } from './fault.ts';

export interface Mistake<Config> extends Variant {
  /** What the config of the right protocol has instead. */
  changes(config: Config, settings: SettingValues): Partial<Config>;
  /** Seeds find it under these conditions, and find nothing without it. */
  readonly search: SeededSearch;
  /** The model checker finds it by a path of known length; or why it does not judge it. */
  readonly check?: PathSearch | string;
}

interface Search {
  readonly nodes: number;
  /** Of the wrong and of the right form. */
  readonly settings?: Texts;
  /** Of the right form, where the mistake sets something itself. */
  readonly right?: Texts;
  /** The property that is broken first, where that is not the one that the mistake is known for. */
  readonly breaks?: string;
}

export type Texts = Readonly<Record<string, string>>;

/**
 * Short runs with few nodes and faults of the kind that the mistake needs: a search that looks for one thing finds it in
 * tens of runs. Broad searches with drawn faults are for what nobody knows yet.
 */
export interface SeededSearch extends Search {
  /** Most runs; 300 where absent. */
  readonly runsMax?: number;
  /** Writes take up to this long; nothing where absent. */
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
 * Bounds as small as the mistake allows, so that a search takes a second or two. The lengths are shorter than what
 * message-level specifications give for the same mistake, because a step of a node here is atomic: it receives, writes
 * its disk and sends.
 */
export interface PathSearch extends Search {
  readonly network?: 'unordered_duplicating';
  readonly bounds: Partial<ClusterBounds>;
  readonly faults?: Partial<FaultBudget>;
  /** By client. */
  readonly operations?: readonly (readonly Command[])[];
  readonly judgesHistory?: boolean;
  /** Texts of steps that come first. */
  readonly firstSteps?: readonly string[];
  /** Length of a shortest path, in steps. */
  readonly steps: number;
  /** The right form has so many states that tests leave it to `npm run bench known-bug-checks`. */
  readonly isLarge?: boolean;
}

/** A known mistake as a switch: it proves that the checks find something. */
export interface Variant {
  /** kebab-case: `commits-entries-of-earlier-terms`. */
  readonly name: string;
  /** What it does wrong, in one sentence. */
  readonly statement: string;
  /** Name of the property that it breaks: one of the protocol's, `linearizability`, or `availability`. */
  readonly breaks: string;
  /** Where it is described. */
  readonly source: string;
}
