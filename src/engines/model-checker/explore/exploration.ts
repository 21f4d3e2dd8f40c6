/**
 * Explores every state of a transition system within bounds, either breadth-first (counterexamples are shortest) or
 * depth-first (the frontier stays small). `run` continues until the space is exhausted, a property is violated, a limit
 * is reached or the budget runs out; in the last case, call `run` again.
 *
 * To resume from a checkpoint, first restore the system's interning tables (`TransitionSystem.restoreTables`); the
 * search then continues as if uninterrupted. Cost: one expansion per state and one insertion per successor.
 */
import type { SearchRequest } from '../check-request.ts';
import type { TransitionSystem } from '../transition-system.ts';
import { type ByteReader, type ByteWriter, failIncompatibleCheckpoint } from './checkpoint-codec.ts';
import { successorsOf } from './path.ts';
import type { StateSet } from './state-set.ts';
import { NO_STATE, StoredSearch, type StoredSearchOptions } from './stored-search.ts';

export interface ExplorationOptions extends StoredSearchOptions, Pick<SearchRequest, 'usesSymmetry'> {
  readonly order: 'breadth_first' | 'depth_first';
}

export const DEFAULT_EXPLORATION: ExplorationOptions = {
  order: 'breadth_first',
  isExact: false,
  usesSymmetry: true,
  statesMax: 100_000_000,
  depthMax: Number.MAX_SAFE_INTEGER,
  bytesMax: 4 * 1024 ** 3,
  continueAfterViolation: false,
};

/** The checkpoint's JSON header. The field names are part of the stored format. */
interface SavedProgress {
  readonly generated: number;
  readonly depth: number;
  readonly explored: number;
  readonly levelEnd: number;
  readonly wasCutByDepth: boolean;
  readonly found: {
    readonly breaches: readonly SavedViolation[];
    readonly reached: readonly (readonly [string, number])[];
  };
}

interface SavedViolation {
  readonly property: string;
  /** The id of the state. */
  readonly place: number;
  /** The violation message. */
  readonly complaint: string;
  readonly lastAction?: number;
}

export class Exploration extends StoredSearch {
  private readonly options: ExplorationOptions;
  /** Depth-first only: the ids and depths of the frontier states. */
  private readonly stackedStates: number[] = [];
  private readonly stackedDepths: number[] = [];
  private readonly isSymmetric: boolean;
  private explored = 0;
  /** Breadth-first only: the id of the first state of the next level. */
  private levelEnd = 0;
  private successorDepth = 1;

  /** `saved` must come from an exploration of the same system with the same options, though its limits may differ. */
  constructor(system: TransitionSystem, options: ExplorationOptions = DEFAULT_EXPLORATION, saved?: ByteReader) {
    super(system, options, false);
    this.options = options;
    this.isSymmetric = options.usesSymmetry && system.canonicalize !== undefined;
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
    const { generated, depth, explored, levelEnd, stackedStates, stackedDepths } = this;
    const breaches = this.checker.violations.map(
      ({ property, location, message, ...rest }): SavedViolation => ({
        property,
        place: location,
        complaint: message,
        ...rest,
      }),
    );
    const found = { breaches, reached: [...this.checker.reached] };
    const progress: SavedProgress = { generated, depth, explored, levelEnd, wasCutByDepth: this.hitDepthLimit, found };
    into.json(progress);
    for (const part of [this.set, this.parents, this.actions, this.frontier]) part.save(into);
    for (const numbers of [stackedStates, stackedDepths]) {
      into.number(numbers.length);
      for (const each of numbers) into.number(each);
    }
  }

  private restore(from: ByteReader): void {
    const progress = from.json() as SavedProgress;
    this.generated = progress.generated;
    this.depth = progress.depth;
    this.explored = progress.explored;
    this.levelEnd = progress.levelEnd;
    this.hitDepthLimit = progress.wasCutByDepth;
    const violations = progress.found.breaches.map(({ place: location, complaint: message, ...rest }) => ({
      ...rest,
      location,
      message,
    }));
    this.checker.restore(violations, progress.found.reached);
    for (const part of [this.set, this.parents, this.actions, this.frontier]) part.restore(from);
    for (const numbers of [this.stackedStates, this.stackedDepths])
      for (let left = from.number(); left > 0; left--) numbers.push(from.number());
    if (this.frontier.count > 0 && !this.canReplayNewestState()) failIncompatibleCheckpoint();
  }

  private canReplayNewestState(): boolean {
    const { system, frontier, set, stackedStates, isSymmetric } = this;
    const actions = this.actionsTo(stackedStates.at(-1) ?? set.count - 1);
    try {
      const words = replayVisitedPath(system, set, actions, isSymmetric);
      return words !== undefined && frontier.last.every((word, index) => word === words[index]);
    } catch {
      // A system may throw on states encoded by another version.
      return false;
    }
  }

  private begin(): void {
    const { system, successors } = this;
    system.initial(successors);
    this.addSuccessors(NO_STATE, undefined, 0);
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
    this.successorDepth = this.depth + 1;
    this.expand(this.explored++);
  }

  private exploreLast(): void {
    const state = this.stackedStates.pop() as number;
    const depth = this.stackedDepths.pop() as number;
    this.frontier.takeLast();
    if (depth > this.depth) this.depth = depth;
    this.successorDepth = depth + 1;
    this.explored += 1;
    this.expand(state);
  }

  private expand(state: number): void {
    const { system, successors, frontier } = this;
    const { words, at } = frontier;
    successors.clear();
    system.expand(words, at, successors);
    if (successors.count === 0) this.checker.checkDeadlock(words, at, state);
    this.addSuccessors(state, words, at);
  }

  /** Inserts the successors of a state, checks the new states and adds them to the frontier. */
  private addSuccessors(from: number, words: Int32Array | undefined, at: number): void {
    const { system, successors, set, isSymmetric, checker } = this;
    const { count, width } = successors;
    const checksSteps = words !== undefined && checker.checksSteps;
    const exceedsDepth = this.successorDepth > this.options.depthMax;
    this.generated += count;
    for (let index = 0; index < count; index++) {
      const next = index * width;
      if (system.isWithinBoundary !== undefined && !system.isWithinBoundary(successors.words, next)) continue;
      const action = successors.actions[index] as number;
      if (checksSteps) checker.checkStep(words, at, action, successors.words, next, from);
      if (exceedsDepth) {
        this.hitDepthLimit = true;
        continue;
      }
      if (words !== undefined && successors.isCopyOf(words, at, next)) continue;
      if (isSymmetric) system.canonicalize?.(successors.words, next);
      const state = set.insert(successors.words, next);
      if (state === -1) continue;
      this.parents.push(from);
      this.actions.push(action);
      this.frontier.push(successors.words, next);
      if (this.options.order === 'depth_first') {
        this.stackedStates.push(state);
        this.stackedDepths.push(this.successorDepth);
      }
      checker.checkState(successors.words, next, state);
    }
    if (this.isDone) this.end();
  }
}

/**
 * Replays `actions`, starting with the index of an initial state, and returns the final state. Returns undefined if an
 * action is disabled or a successor along the path is not in `set`.
 *
 * This validates a checkpoint against the current code, because another version may use a different state layout or
 * different transitions. It costs one expansion per step, and misses changes that do not affect this path.
 */
function replayVisitedPath(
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
      if (isSymmetric) system.canonicalize?.(successors.words, next);
      if (set.insert(successors.words, next) !== -1) return undefined;
      if (successors.actions[index] === action) words ??= successors.rowOf(index);
    }
    if (words === undefined) return undefined;
  }
  return words;
}
