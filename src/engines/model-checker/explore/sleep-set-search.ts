/**
 * Depth-first search with sleep sets (P. Godefroid, "Partial-Order Methods for the Verification of Concurrent Systems",
 * LNCS 1032, 1996, chapter 5). Two steps on different nodes lead to the same state in either order; after one order was
 * taken, the first step of the other sleeps: it is not taken until a step comes that does not commute with it. Every
 * state is still reached, by fewer steps.
 *
 * A state may be reached again with fewer steps asleep than before. So each state keeps what slept in it, and those
 * steps that sleep no longer are then taken from it: it is expanded again, for these alone (figure 5.2 there).
 *
 * All states are met, and every state's steps are judged when it is expanded first, whether they sleep or not: verdicts
 * are those of the full search, but for the paths. What is saved is looking up the results of steps that sleep. Steps
 * commute as `nodeOf` says; where it says nothing, or where states are merged by symmetry, sleep sets mean nothing.
 */
import type { TransitionSystem } from '../transition-system.ts';
import { NO_STATE, StoredSearch, type StoredSearchOptions } from './stored-search.ts';

/** A system that says which steps commute. */
export type NodewiseSystem = TransitionSystem & Required<Pick<TransitionSystem, 'nodeOf'>>;

/** Actions by code. */
type Actions = readonly number[];

/** A state that is to be expanded. Its words stand on the frontier. */
interface Visit {
  readonly state: number;
  readonly depth: number;
  readonly asleep: Actions;
  /** The steps to take; absent at the first visit, which takes all that do not sleep. */
  readonly woken?: Actions;
}

const NONE: Actions = [];

export class SleepSetSearch extends StoredSearch {
  declare protected readonly system: NodewiseSystem;
  private readonly depthMax: number;
  /** By state: what sleeps in it, of all visits. */
  private readonly sleep: Actions[] = [];
  private readonly visits: Visit[] = [];
  private sleepers = 0;

  constructor(system: NodewiseSystem, options: StoredSearchOptions) {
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
    return this.sleep.length * BYTES_PER_STATE + this.sleepers * BYTES_PER_SLEEPER;
  }

  protected exploreNext(): void {
    this.frontier.takeLast();
    this.expand(this.visits.pop() as Visit);
    if (this.isDone) this.end();
  }

  private expand(visit: Visit): void {
    const { system, successors, frontier, judge } = this;
    const { state, depth, asleep, woken } = visit;
    if (depth > this.depth) this.depth = depth;
    const { words, at } = frontier;
    successors.clear();
    system.expand(words, at, successors);
    if (woken === undefined && successors.count === 0) judge.deadlock(words, at, state);
    const isCut = depth >= this.depthMax;
    const sleeping = [...asleep];
    for (let index = 0; index < successors.count; index++) {
      const action = successors.actions[index] as number;
      const isTaken = woken === undefined ? !asleep.includes(action) : woken.includes(action);
      if (isTaken) this.generated += 1;
      if (!this.isWithin(index)) continue;
      if (woken === undefined && judge.judgesSteps)
        judge.step(words, at, action, successors.words, index * system.width, state);
      if (!isTaken) continue;
      if (isCut) this.wasCutByDepth = true;
      // No shortest path takes a step that changes nothing: it need not wake what it does not commute with.
      else if (!successors.isCopyOf(words, at, index * system.width))
        this.reach(index, state, depth + 1, this.stillAsleep(sleeping, words, at, action));
      sleeping.push(action);
    }
  }

  private isWithin(index: number): boolean {
    const { system, successors } = this;
    return system.isWithinBoundary === undefined || system.isWithinBoundary(successors.words, index * system.width);
  }

  /** Of what sleeps in a state, what still sleeps after a step: all that commutes with it. */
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

  /** Meets the state of a successor, in which `asleep` need not be taken. */
  private reach(index: number, from: number, depth: number, asleep: Actions): void {
    const { successors, set } = this;
    const { words } = successors;
    const at = index * successors.width;
    const state = set.insert(words, at);
    if (state === -1) this.wake(set.find(words, at), words, at, depth, asleep);
    else {
      this.parents.push(from);
      this.actions.push(successors.actions[index] as number);
      this.sleep.push(asleep);
      this.sleepers += asleep.length;
      this.put(words, at, { state, depth, asleep });
      this.judge.state(words, at, state);
    }
  }

  /** Of what slept in a known state, what is not asleep now is to be taken. */
  private wake(state: number, words: Int32Array, at: number, depth: number, asleep: Actions): void {
    const before = this.sleep[state] as Actions;
    if (before.length === 0) return;
    const woken = before.filter((action) => !asleep.includes(action));
    if (woken.length === 0) return;
    const still = before.filter((action) => asleep.includes(action));
    this.sleep[state] = still.length === 0 ? NONE : still;
    this.sleepers -= woken.length;
    this.put(words, at, { state, depth, asleep: still, woken });
  }

  private put(words: Int32Array, at: number, visit: Visit): void {
    this.frontier.push(words, at);
    this.visits.push(visit);
  }
}

/** A list in an array, and an entry of a list: in V8, roughly. */
const BYTES_PER_STATE = 24;
const BYTES_PER_SLEEPER = 8;
