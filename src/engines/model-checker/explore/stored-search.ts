/**
 * A search that stores every visited state (as a fingerprint or in full), with its parent's id and the action that
 * reached it. Paths are reconstructed by replaying the actions (`path.ts`).
 */
import type { SearchRequest } from '../check-request.ts';
import type { TransitionSystem } from '../transition-system.ts';
import { ChunkedWordArray } from './chunked-word-array.ts';
import { Explorer, expectedCollisions, type SearchStatistics } from './explorer.ts';
import { Frontier } from './frontier.ts';
import { ExactSet, FingerprintSet } from './state-set.ts';

export type StoredSearchOptions = Pick<
  SearchRequest,
  'isExact' | 'statesMax' | 'depthMax' | 'bytesMax' | 'continueAfterViolation'
>;

export const NO_STATE = -1;
const STATES_PER_BATCH = 256;

/** A location is a state id. */
export abstract class StoredSearch extends Explorer<number> {
  protected readonly set: ExactSet | FingerprintSet;
  protected readonly parents = new ChunkedWordArray();
  protected readonly actions = new ChunkedWordArray();
  protected readonly frontier: Frontier;
  protected hitDepthLimit = false;
  private readonly limits: StoredSearchOptions;

  constructor(system: TransitionSystem, options: StoredSearchOptions, supportsFind: boolean) {
    super(system, options);
    this.limits = options;
    this.set = options.isExact ? new ExactSet(system.width) : new FingerprintSet(system.width, supportsFind);
    this.frontier = new Frontier(system.width);
  }

  /** Explores the next state, if there is one. */
  protected abstract exploreNext(): void;

  /** Memory used in addition to the states and their paths. */
  protected abstract get otherBytes(): number;

  get statistics(): SearchStatistics {
    const { set, generated, depth, frontier, parents, actions } = this;
    const bytes = set.bytes + parents.bytes + actions.bytes + frontier.bytes + this.otherBytes;
    const collisions = this.limits.isExact ? 0 : expectedCollisions(set.count);
    return { unique: set.count, generated, depth, frontier: frontier.count, bytes, expectedCollisions: collisions };
  }

  /** The actions that lead to a state. The first is the index of the initial state. */
  protected actionsTo(state: number): readonly number[] {
    const path: number[] = [];
    for (let each = state; each !== NO_STATE; each = this.parents.at(each)) path.push(this.actions.at(each));
    return path.reverse();
  }

  protected advance(): void {
    const { statesMax, bytesMax, depthMax } = this.limits;
    for (let index = 0; index < STATES_PER_BATCH && this.termination === undefined; index++) {
      if (this.frontier.count === 0) this.end(this.hitDepthLimit ? depthMax : undefined);
      else this.exploreNext();
    }
    if (this.termination !== undefined || this.frontier.count === 0) return;
    const { unique, bytes } = this.statistics;
    if (unique >= statesMax) this.stopAt(`${statesMax} states`);
    else if (bytes >= bytesMax) this.stopAt(`${bytesMax} bytes`);
  }
}
