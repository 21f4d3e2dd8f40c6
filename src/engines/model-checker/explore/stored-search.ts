/**
 * A search that keeps every state: of each a fingerprint or its words in a set, and beside it the number of the state
 * it came from and the action. Paths are rebuilt by taking the actions again (`path.ts`).
 */
import type { SearchRequest } from '../check-request.ts';
import type { TransitionSystem } from '../transition-system.ts';
import { Explorer, expectedCollisions, type Measures } from './explorer.ts';
import { Frontier } from './frontier.ts';
import { GrowingWords } from './growing-words.ts';
import { ExactSet, FingerprintSet } from './state-set.ts';

export type StoredSearchOptions = Pick<
  SearchRequest,
  'isExact' | 'statesMax' | 'depthMax' | 'bytesMax' | 'goesOnAfterViolation'
>;

export const NO_STATE = -1;
const STATES_PER_LOOK = 256;

/** Places are numbers of states. */
export abstract class StoredSearch extends Explorer<number> {
  protected readonly set: ExactSet | FingerprintSet;
  protected readonly parents = new GrowingWords();
  protected readonly actions = new GrowingWords();
  protected readonly frontier: Frontier;
  protected wasCutByDepth = false;
  private readonly limits: StoredSearchOptions;

  constructor(system: TransitionSystem, options: StoredSearchOptions, findsAgain: boolean) {
    super(system, options);
    this.limits = options;
    this.set = options.isExact ? new ExactSet(system.width) : new FingerprintSet(system.width, findsAgain);
    this.frontier = new Frontier(system.width);
  }

  /** Explores the next state, if there is one. */
  protected abstract exploreNext(): void;

  /** Memory beside the states and their paths. */
  protected abstract get otherBytes(): number;

  get measures(): Measures {
    const { set, generated, depth, frontier, parents, actions } = this;
    const bytes = set.bytes + parents.bytes + actions.bytes + frontier.bytes + this.otherBytes;
    const collisions = this.limits.isExact ? 0 : expectedCollisions(set.count);
    return { unique: set.count, generated, depth, frontier: frontier.count, bytes, expectedCollisions: collisions };
  }

  /** The actions that lead to a state, from the initial state on; the first is the number of the initial state. */
  protected actionsTo(state: number): readonly number[] {
    const path: number[] = [];
    for (let each = state; each !== NO_STATE; each = this.parents.at(each)) path.push(this.actions.at(each));
    return path.reverse();
  }

  protected advance(): void {
    const { statesMax, bytesMax, depthMax } = this.limits;
    for (let some = 0; some < STATES_PER_LOOK && this.ending === undefined; some++) {
      if (this.frontier.count === 0) this.end(this.wasCutByDepth ? depthMax : undefined);
      else this.exploreNext();
    }
    if (this.ending !== undefined || this.frontier.count === 0) return;
    const { unique, bytes } = this.measures;
    if (unique >= statesMax) this.stopAt(`${statesMax} states`);
    else if (bytes >= bytesMax) this.stopAt(`${bytesMax} bytes`);
  }
}
