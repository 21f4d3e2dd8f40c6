/** A model-checking request as plain data, so that tools can send it to worker threads. */
import type { ClusterRequest } from './cluster/cluster-request.ts';

export interface CheckRequest {
  readonly subject: Subject;
  readonly search: SearchRequest;
  /** User-written properties in the language of `expressions`, checked in addition to the built-in properties. */
  readonly properties: readonly string[];
  /** Names of the built-in properties to check. Defaults to all except the opt-in properties. */
  readonly only?: readonly string[];
  readonly fairness: Fairness;
  /** Descriptions of the steps that every path must start with, in order. */
  readonly firstSteps?: readonly string[];
}

export type Subject =
  | { readonly kind: 'protocol'; readonly cluster: ClusterRequest }
  /** A reference model, with its settings as strings. */
  | { readonly kind: 'model'; readonly model: string; readonly config: Readonly<Record<string, string>> };

export type SearchOrder = 'breadth_first' | 'depth_first' | 'iterative_deepening' | 'random_walk';

export type Fairness = 'none' | 'weak' | 'strong';

export interface SearchRequest {
  readonly order: SearchOrder;
  /** Store full states instead of fingerprints. */
  readonly isExact: boolean;
  /** Explore one state per orbit, if the system declares a symmetry. */
  readonly usesSymmetry: boolean;
  /** Depth-first only: skip equivalent interleavings of steps on different nodes (partial-order reduction). */
  readonly usesSleepSets: boolean;
  readonly statesMax: number;
  /** Maximum path length in states, including the initial state. */
  readonly depthMax: number;
  readonly bytesMax: number;
  /** Continue after a violation, so that the whole state space is counted. */
  readonly continueAfterViolation: boolean;
  /** The seed and the number of random walks. */
  readonly seed: number;
  readonly walks: number;
}

export const DEFAULT_SEARCH: SearchRequest = {
  order: 'breadth_first',
  isExact: false,
  usesSymmetry: true,
  usesSleepSets: false,
  statesMax: 1_000_000,
  depthMax: 1_000_000,
  bytesMax: 2 * 1024 ** 3,
  continueAfterViolation: false,
  seed: 1,
  walks: 1000,
};
