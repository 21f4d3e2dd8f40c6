/**
 * Depth-first search with sleep sets, a partial-order reduction (P. Godefroid, "Partial-Order Methods for the
 * Verification of Concurrent Systems", LNCS 1032, 1996, chapter 5). Two steps on different nodes commute, so after one
 * order is explored, the first step of the other order is put to sleep until a dependent step is taken. Every state is
 * still reached, with fewer transitions.
 *
 * A state can be revisited with a smaller sleep set. Each state therefore stores its sleep set, and a revisit expands
 * only the steps that are no longer asleep (figure 5.2 of that book).
 *
 * All steps of a state, asleep or not, are checked on its first expansion, so verdicts match the full search; only the
 * paths differ. The saving is the visited-set lookup for sleeping steps. Independence comes from `nodeOf`, so sleep
 * sets need that function and cannot be combined with symmetry reduction.
 */
import type { TransitionSystem } from '../transition-system.ts';
import { NO_STATE, StoredSearch, type StoredSearchOptions } from './stored-search.ts';

/** A system that provides the independence relation through `nodeOf`. */
export type SystemWithNodes = TransitionSystem & Required<Pick<TransitionSystem, 'nodeOf'>>;

/** Action codes. */
type Actions = readonly number[];

/** A pending expansion. The state's words are on the frontier. */
interface Visit {
  readonly state: number;
  readonly depth: number;
  readonly asleep: Actions;
  /** The steps to take on a revisit. Absent on the first visit, which takes every step outside the sleep set. */
  readonly woken?: Actions;
}

const NONE: Actions = [];

export class SleepSetSearch extends StoredSearch {
  declare protected readonly system: SystemWithNodes;
  private readonly depthMax: number;
  /** The sleep set of each state, intersected over all visits. */
  private readonly sleepSets: Actions[] = [];
  private readonly visits: Visit[] = [];
  private sleepingCount = 0;

  constructor(system: SystemWithNodes, options: StoredSearchOptions) {
    super(system, options, true);
    this.depthMax = options.depthMax;
    this.depth = 1;
    const { successors } = this;
    system.initial(successors);
    this.generated = successors.count;
    for (let index = 0; index < successors.count; index++)
      if (this.isWithin(index)) this.reach(index, NO_STATE, 1, NONE);
    if (this.isDone) this.end();
  }

  protected get otherBytes(): number {
    return this.sleepSets.length * BYTES_PER_STATE + this.sleepingCount * BYTES_PER_SLEEPING_ACTION;
  }

  protected exploreNext(): void {
    this.frontier.takeLast();
    this.expand(this.visits.pop() as Visit);
    if (this.isDone) this.end();
  }

  private expand(visit: Visit): void {
    const { system, successors, frontier, checker } = this;
    const { state, depth, asleep, woken } = visit;
    if (depth > this.depth) this.depth = depth;
    const { words, at } = frontier;
    successors.clear();
    system.expand(words, at, successors);
    if (woken === undefined && successors.count === 0) checker.checkDeadlock(words, at, state);
    const isAtDepthLimit = depth >= this.depthMax;
    const sleeping = [...asleep];
    for (let index = 0; index < successors.count; index++) {
      const action = successors.actions[index] as number;
      const isTaken = woken === undefined ? !asleep.includes(action) : woken.includes(action);
      if (isTaken) this.generated += 1;
      if (!this.isWithin(index)) continue;
      if (woken === undefined && checker.checksSteps)
        checker.checkStep(words, at, action, successors.words, index * system.width, state);
      if (!isTaken) continue;
      if (isAtDepthLimit) this.hitDepthLimit = true;
      // Skip self-loops: no shortest path contains one, so they need not wake dependent steps.
      else if (!successors.isCopyOf(words, at, index * system.width))
        this.reach(index, state, depth + 1, this.stillAsleep(sleeping, words, at, action));
      sleeping.push(action);
    }
  }

  private isWithin(index: number): boolean {
    const { system, successors } = this;
    return system.isWithinBoundary === undefined || system.isWithinBoundary(successors.words, index * system.width);
  }

  /** The sleep set after a step: the sleeping actions that are independent of it. */
  private stillAsleep(sleeping: Actions, words: Int32Array, at: number, taken: number): Actions {
    const { system } = this;
    const node = system.nodeOf(words, at, taken);
    if (node < 0 || sleeping.length === 0) return NONE;
    const second = system.secondNodeOf?.(words, at, taken) ?? -1;
    const still = sleeping.filter((action) => {
      const other = system.nodeOf(words, at, action);
      return other >= 0 && other !== node && other !== second && system.secondNodeOf?.(words, at, action) !== node;
    });
    return still.length === 0 ? NONE : still;
  }

  /** Visits a successor with the sleep set `asleep`. */
  private reach(index: number, from: number, depth: number, asleep: Actions): void {
    const { successors, set } = this;
    const { words } = successors;
    const at = index * successors.width;
    const state = set.insert(words, at);
    if (state === -1) this.wake(set.find(words, at), words, at, depth, asleep);
    else {
      this.parents.push(from);
      this.actions.push(successors.actions[index] as number);
      this.sleepSets.push(asleep);
      this.sleepingCount += asleep.length;
      this.put(words, at, { state, depth, asleep });
      this.checker.checkState(words, at, state);
    }
  }

  /** Revisits a state, scheduling the steps that were asleep before but are not in `asleep`. */
  private wake(state: number, words: Int32Array, at: number, depth: number, asleep: Actions): void {
    const before = this.sleepSets[state] as Actions;
    if (before.length === 0) return;
    const woken = before.filter((action) => !asleep.includes(action));
    if (woken.length === 0) return;
    const still = before.filter((action) => asleep.includes(action));
    this.sleepSets[state] = still.length === 0 ? NONE : still;
    this.sleepingCount -= woken.length;
    this.put(words, at, { state, depth, asleep: still, woken });
  }

  private put(words: Int32Array, at: number, visit: Visit): void {
    this.frontier.push(words, at);
    this.visits.push(visit);
  }
}

/** Approximate V8 sizes of one sleep set and of one of its entries. */
const BYTES_PER_STATE = 24;
const BYTES_PER_SLEEPING_ACTION = 8;
