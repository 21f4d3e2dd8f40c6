/**
 * The algorithm of J. Wing, C. Gong, "Testing and Verifying Concurrent Objects", JPDC 17, 1993, with the memoization of
 * G. Lowe (2017): builds a linearization one operation at a time and visits each pair of linearized set and state once.
 * Follows Porcupine, with these differences:
 * - The cache stores only the window from the first unlinearized operation to the last linearized one.
 * - Hashes are updated incrementally (A. Zobrist, 1970), and every hit is compared in full.
 * - Reads are linearized eagerly, without branching.
 * - Equivalent operations are linearized in a fixed order.
 * - Look-ahead prunes dead branches.
 *
 * Fast on linearizable histories, where the first attempt may succeed. A violation requires exhaustive search.
 */
import { IMPOSSIBLE } from './automaton.ts';
import { EventList } from './event-list.ts';
import type { Decision } from './frontier-search.ts';
import type { SearchProblem } from './search-problem.ts';
import { VisitedCache } from './visited-cache.ts';

export class DepthFirstSearch {
  readonly problem: SearchProblem;
  /** Index of the furthest completion event reached with its operation not yet linearized. */
  furthest = -1;
  private readonly list: EventList;
  private readonly cache: VisitedCache;
  /** The linearization so far, the state before each operation, and whether the operation was a forced move. */
  private readonly stack: Int32Array;
  private readonly statesBefore: Int32Array;
  private readonly isForced: Uint8Array;
  private depth = 0;
  private state = 0;
  private at: number;
  private stepsLeft = 0;
  private readonly isLinearized: Uint8Array;

  constructor(problem: SearchProblem) {
    const count = problem.kinds.length;
    this.problem = problem;
    this.list = new EventList(problem);
    this.cache = new VisitedCache(problem);
    this.stack = new Int32Array(count);
    this.statesBefore = new Int32Array(count);
    this.isForced = new Uint8Array(count);
    this.isLinearized = new Uint8Array(count);
    this.at = this.list.first;
    this.linearizeReads();
    this.at = this.list.first;
  }

  get unusedSteps(): number {
    return this.stepsLeft;
  }

  get bytes(): number {
    return this.cache.bytes + this.problem.automaton.bytes;
  }

  /** The linearization found, after `advance` returned `holds`. Omits open operations that need not take effect. */
  order(): Int32Array {
    return this.stack.slice(0, this.depth);
  }

  /** Runs for about `steps` steps. Returns undefined if the search is not finished. */
  advance(steps: number): Decision | undefined {
    const { list, problem } = this;
    this.stepsLeft = steps;
    while (this.stepsLeft > 0) {
      this.stepsLeft -= 1;
      if (list.completionsLeft === 0) return 'holds';
      const event = problem.events[this.at] as number;
      if (event < 0) {
        if (!this.backtrack()) return 'violated';
      } else if (!this.tryNext(event)) {
        this.at = list.next(this.at);
      }
    }
    return undefined;
  }

  /** Linearizes the operation if it is legal next and leads to an unvisited configuration. */
  private tryNext(operation: number): boolean {
    const { isRead, isOpen, kinds, automaton, previousEquivalent } = this.problem;
    const predecessor = previousEquivalent[operation] as number;
    if (isRead[operation] === 1 || (predecessor >= 0 && this.isLinearized[predecessor] === 0)) return false;
    const next = automaton.step(this.state, kinds[operation] as number);
    if (next === IMPOSSIBLE || (next === this.state && isOpen[operation] === 1)) return false;
    this.linearize(operation, next, 0);
    const bound = this.linearizeReads();
    if (this.isFeasible(bound) && this.cache.add(this.state, bound)) {
      this.at = this.list.first;
      return true;
    }
    this.undo();
    return false;
  }

  private linearize(operation: number, next: number, forced: 0 | 1): void {
    this.stack[this.depth] = operation;
    this.statesBefore[this.depth] = this.state;
    this.isForced[this.depth] = forced;
    this.depth += 1;
    this.state = next;
    this.isLinearized[operation] = 1;
    this.list.lift(operation);
    this.cache.toggle(operation);
  }

  /** Linearizes all reads that are legal in the current state. Returns the index of the first remaining completion. */
  private linearizeReads(): number {
    const { events, isRead, kinds, automaton } = this.problem;
    let at = this.list.first;
    while (at < events.length) {
      const event = events[at] as number;
      if (event < 0) break;
      this.stepsLeft -= 1;
      // The read's completion comes later in the list, so the scan can continue.
      if (isRead[event] === 1 && automaton.step(this.state, kinds[event] as number) !== IMPOSSIBLE)
        this.linearize(event, this.state, 1);
      at = this.list.next(at);
    }
    if (at > this.furthest) this.furthest = at;
    return at;
  }

  /** Undoes the last choice and the forced moves after it. Returns the chosen operation, or -1 if there is none. */
  private undo(): number {
    while (this.depth > 0) {
      this.depth -= 1;
      const operation = this.stack[this.depth] as number;
      this.state = this.statesBefore[this.depth] as number;
      this.isLinearized[operation] = 0;
      this.list.unlift(operation);
      this.cache.toggle(operation);
      if (this.isForced[this.depth] === 0) return operation;
    }
    return -1;
  }

  private backtrack(): boolean {
    const chosen = this.undo();
    if (chosen < 0) return false;
    this.at = this.list.next(this.problem.invokedAt[chosen] as number);
    return true;
  }

  /** Whether every operation before `bound` that requires a particular state can still become legal. */
  private isFeasible(bound: number): boolean {
    const { events, providers, automaton, kinds } = this.problem;
    for (let at = this.list.first; at < bound; at = this.list.next(at)) {
      const operation = events[at] as number;
      if (providers.requiresState[operation] === 0) continue;
      this.stepsLeft -= 1;
      if (automaton.mayBecomeLegal(this.state, kinds[operation] as number)) continue;
      if (!this.hasRemainingProvider(operation)) return false;
    }
    return true;
  }

  private hasRemainingProvider(operation: number): boolean {
    const { start, list } = this.problem.providers;
    for (let at = start[operation] as number; at < (start[operation + 1] as number); at++) {
      if (this.isLinearized[list[at] as number] === 0) return true;
    }
    return false;
  }
}
