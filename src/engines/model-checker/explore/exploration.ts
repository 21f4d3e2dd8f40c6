/**
 * Explores every state of a transition system within bounds, breadth-first (the first breach of a property has a
 * shortest path) or depth-first (little memory for what is not yet explored). `run` goes on until everything was
 * explored, a property is broken, a bound is reached or its budget ends; in the last case another `run` continues.
 *
 * A new exploration of the same system restores what was saved, so its numbers must mean the same again
 * (`TransitionSystem.restoreNumbers`); it then goes on as if nothing had been between. Cost: one expansion per state,
 * one insertion per successor.
 */
import type { SearchRequest } from '../check-request.ts';
import type { TransitionSystem } from '../transition-system.ts';
import type { Found } from './judge.ts';
import { successorsOf } from './path.ts';
import { type ByteReader, type ByteWriter, failForeign } from './saved-bytes.ts';
import type { StateSet } from './state-set.ts';
import { NO_STATE, StoredSearch, type StoredSearchOptions } from './stored-search.ts';

export interface ExplorationOptions extends StoredSearchOptions, Pick<SearchRequest, 'usesSymmetry'> {
  readonly order: 'breadth_first' | 'depth_first';
}

export const STANDARD_EXPLORATION: ExplorationOptions = {
  order: 'breadth_first',
  isExact: false,
  usesSymmetry: true,
  statesMax: 100_000_000,
  depthMax: Number.MAX_SAFE_INTEGER,
  bytesMax: 4 * 1024 ** 3,
  goesOnAfterViolation: false,
};

/** The numbers that are not in its tables. */
interface Progress {
  readonly generated: number;
  readonly depth: number;
  readonly explored: number;
  readonly levelEnd: number;
  readonly wasCutByDepth: boolean;
  readonly found: Found<number>;
}

export class Exploration extends StoredSearch {
  private readonly options: ExplorationOptions;
  /** Depth-first: numbers and depths of the states of the frontier. */
  private readonly stackedStates: number[] = [];
  private readonly stackedDepths: number[] = [];
  private readonly isSymmetric: boolean;
  private explored = 0;
  /** Breadth-first: number of the first state of the next level. */
  private levelEnd = 0;
  private depthOfNew = 1;

  /** `saved` by an exploration of the same system with the same options; its limits may have been others. */
  constructor(system: TransitionSystem, options: ExplorationOptions = STANDARD_EXPLORATION, saved?: ByteReader) {
    super(system, options, false);
    this.options = options;
    this.isSymmetric = options.usesSymmetry && system.canonicalise !== undefined;
    if (saved === undefined) this.begin();
    else this.restore(saved);
  }

  protected get otherBytes(): number {
    return this.system.tableBytes?.() ?? 0;
  }

  protected override get pathKind() {
    return { isShortest: this.options.order === 'breadth_first', throughRepresentatives: this.isSymmetric };
  }

  override save(into: ByteWriter): void {
    const { generated, depth, explored, levelEnd, wasCutByDepth, stackedStates, stackedDepths } = this;
    const progress: Progress = { generated, depth, explored, levelEnd, wasCutByDepth, found: this.judge.found };
    into.json(progress);
    for (const part of [this.set, this.parents, this.actions, this.frontier]) part.save(into);
    for (const numbers of [stackedStates, stackedDepths]) {
      into.number(numbers.length);
      for (const each of numbers) into.number(each);
    }
  }

  private restore(from: ByteReader): void {
    const progress = from.json() as Progress;
    this.generated = progress.generated;
    this.depth = progress.depth;
    this.explored = progress.explored;
    this.levelEnd = progress.levelEnd;
    this.wasCutByDepth = progress.wasCutByDepth;
    this.judge.restore(progress.found);
    for (const part of [this.set, this.parents, this.actions, this.frontier]) part.restore(from);
    for (const numbers of [this.stackedStates, this.stackedDepths])
      for (let left = from.number(); left > 0; left--) numbers.push(from.number());
    if (this.frontier.count > 0 && !this.leadsToNewest()) failForeign();
  }

  private leadsToNewest(): boolean {
    const { system, frontier, set, stackedStates, isSymmetric } = this;
    const actions = this.actionsTo(stackedStates.at(-1) ?? set.count - 1);
    try {
      const words = takeKnownWay(system, set, actions, isSymmetric);
      return words !== undefined && frontier.last.every((word, index) => word === words[index]);
    } catch {
      // A system may trip over words that are not its own.
      return false;
    }
  }

  private begin(): void {
    const { system, successors } = this;
    system.initial(successors);
    this.takeIn(NO_STATE, undefined, 0);
    this.depth = 1;
    this.levelEnd = this.set.count;
  }

  protected exploreNext(): void {
    if (this.options.order === 'breadth_first') this.exploreFirst();
    else this.exploreLast();
  }

  private exploreFirst(): void {
    const { frontier } = this;
    if (this.explored === this.levelEnd) {
      this.depth += 1;
      this.levelEnd = this.set.count;
    }
    frontier.takeFirst();
    this.depthOfNew = this.depth + 1;
    this.expand(this.explored++);
  }

  private exploreLast(): void {
    const state = this.stackedStates.pop() as number;
    const depth = this.stackedDepths.pop() as number;
    this.frontier.takeLast();
    if (depth > this.depth) this.depth = depth;
    this.depthOfNew = depth + 1;
    this.explored += 1;
    this.expand(state);
  }

  private expand(state: number): void {
    const { system, successors, frontier } = this;
    const { words, at } = frontier;
    successors.clear();
    system.expand(words, at, successors);
    if (successors.count === 0) this.judge.deadlock(words, at, state);
    this.takeIn(state, words, at);
  }

  /** Inserts the successors of a state, judges those that are new and puts them on the frontier. */
  private takeIn(from: number, words: Int32Array | undefined, at: number): void {
    const { system, successors, set, isSymmetric, judge } = this;
    const { count, width } = successors;
    const judgesSteps = words !== undefined && judge.judgesSteps;
    const isCut = this.depthOfNew > this.options.depthMax;
    this.generated += count;
    for (let index = 0; index < count; index++) {
      const next = index * width;
      if (system.isWithinBoundary !== undefined && !system.isWithinBoundary(successors.words, next)) continue;
      const action = successors.actions[index] as number;
      if (judgesSteps) judge.step(words, at, action, successors.words, next, from);
      if (isCut) {
        this.wasCutByDepth = true;
        continue;
      }
      if (words !== undefined && successors.isCopyOf(words, at, next)) continue;
      if (isSymmetric) system.canonicalise?.(successors.words, next);
      const state = set.insert(successors.words, next);
      if (state === -1) continue;
      this.parents.push(from);
      this.actions.push(action);
      this.frontier.push(successors.words, next);
      if (this.options.order === 'depth_first') {
        this.stackedStates.push(state);
        this.stackedDepths.push(this.depthOfNew);
      }
      judge.state(successors.words, next, state);
    }
    if (this.isDone) this.end();
  }
}

/**
 * The words to which `actions` lead, from the number of an initial state on; undefined where they lead nowhere, or past
 * something unknown.
 *
 * It tells whether what was saved is of the system that would go on with it. Words mean what the code makes of them,
 * and another version may make something else of them: another layout, or other steps. So the way to one state is taken
 * again. It must lead to the same words, and whatever else can happen on it must be known already. Cost: one expansion
 * for each step of the way; changes that show elsewhere only are not found.
 */
function takeKnownWay(
  system: TransitionSystem,
  set: StateSet,
  actions: readonly number[],
  isSymmetric: boolean,
): Int32Array | undefined {
  let words: Int32Array | undefined;
  for (const action of actions) {
    const successors = successorsOf(system, words);
    words = undefined;
    for (let index = 0; index < successors.count; index++) {
      const next = index * successors.width;
      if (system.isWithinBoundary?.(successors.words, next) === false) continue;
      if (isSymmetric) system.canonicalise?.(successors.words, next);
      if (set.insert(successors.words, next) !== -1) return undefined;
      if (successors.actions[index] === action) words ??= successors.rowOf(index);
    }
    if (words === undefined) return undefined;
  }
  return words;
}
