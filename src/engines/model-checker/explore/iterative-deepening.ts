/**
 * Depth-first search with a depth limit that grows by one per round (R. Korf, "Depth-First Iterative-Deepening",
 * Artificial Intelligence 27, 1985). Finds shortest paths like breadth-first search, but stores only the current path
 * and a depth per fingerprint. Within a round, a state is explored again if it is reached by a shorter path. Every
 * round counts toward `generated`.
 */
import type { SearchRequest } from '../check-request.ts';
import type { TransitionSystem } from '../transition-system.ts';
import { Explorer, expectedCollisions, type SearchStatistics } from './explorer.ts';
import { hashWords } from './hash-words.ts';

type DeepeningOptions = Pick<
  SearchRequest,
  'usesSymmetry' | 'statesMax' | 'depthMax' | 'bytesMax' | 'continueAfterViolation'
>;

/** A state on the current path, with its remaining successors. */
interface Frame {
  readonly words: Int32Array;
  readonly rows: Int32Array;
  readonly actions: Int32Array;
  next: number;
}

const FRAMES_PER_BATCH = 256;

/** A location is the list of actions from the initial state. */
export class IterativeDeepening extends Explorer<readonly number[]> {
  private readonly options: DeepeningOptions;
  private readonly lanes = new Int32Array(2);
  private stack: Frame[] = [];
  private path: number[] = [];
  /** By fingerprint: the depth at which a state was reached in this round. */
  private depths = new Map<number, number>();
  private limit = 0;
  /**
   * The number of states at the depth limit, which this round does not explore. Starts at 1 so that the first round
   * runs.
   */
  private statesAtLimit = 1;
  private unique = 0;

  constructor(system: TransitionSystem, options: DeepeningOptions) {
    super(system, options);
    this.options = options;
  }

  get statistics(): SearchStatistics {
    const { unique, generated, limit, stack, statesAtLimit } = this;
    const bytes = this.depths.size * BYTES_PER_ENTRY + (this.system.tableBytes?.() ?? 0);
    const frontier = stack.length + statesAtLimit;
    const depth = frontier === 0 ? limit - 1 : limit;
    return {
      unique,
      generated,
      depth,
      frontier,
      bytes,
      expectedCollisions: expectedCollisions(unique) * 2 ** LOST_BITS,
    };
  }

  protected actionsTo(path: readonly number[]): readonly number[] {
    return path;
  }

  protected override get pathKind() {
    return { isShortest: true, throughRepresentatives: this.options.usesSymmetry };
  }

  protected advance(): void {
    const { bytesMax } = this.options;
    for (let index = 0; index < FRAMES_PER_BATCH && this.termination === undefined; index++) this.step();
    if (this.termination === undefined && this.statistics.bytes >= bytesMax) this.stopAt(`${bytesMax} bytes`);
  }

  private step(): void {
    const frame = this.stack.at(-1);
    if (frame === undefined) this.nextRound();
    else if (frame.next < frame.actions.length) this.descend(frame);
    else {
      this.stack.pop();
      this.path.pop();
    }
    if (this.isDone) this.end();
  }

  private nextRound(): void {
    const { statesMax, depthMax } = this.options;
    if (this.statesAtLimit === 0) this.end();
    else if (this.limit >= depthMax) this.stopAt(`depth ${depthMax}`);
    else if (this.unique >= statesMax) this.stopAt(`${statesMax} states`);
    if (this.termination !== undefined) return;
    this.limit += 1;
    this.statesAtLimit = 0;
    this.depths = new Map();
    this.unique = 0;
    this.push(undefined);
  }

  private descend(frame: Frame): void {
    const index = frame.next++;
    const { width } = this.system;
    const words = frame.rows.slice(index * width, (index + 1) * width);
    const action = frame.actions[index] as number;
    if (this.system.isWithinBoundary?.(words, 0) === false) return;
    if (this.checker.checksSteps && frame.words.length > 0)
      this.checker.checkStep(frame.words, 0, action, words, 0, [...this.path]);
    if (this.options.usesSymmetry) this.system.canonicalize?.(words, 0);
    if (!this.recordVisit(words)) return;
    this.path.push(action);
    this.checker.checkState(words, 0, [...this.path]);
    if (this.stack.length < this.limit) this.push(words);
    else {
      this.statesAtLimit += 1;
      this.path.pop();
    }
  }

  /** Records a visit. Returns whether the state is new in this round or was reached by a shorter path. */
  private recordVisit(words: Int32Array): boolean {
    hashWords(words, 0, words.length, this.lanes);
    const key = (this.lanes[0] as number) * 2 ** 21 + ((this.lanes[1] as number) >>> 11);
    const depth = this.stack.length;
    const previousDepth = this.depths.get(key);
    if (previousDepth !== undefined && previousDepth <= depth) return false;
    if (previousDepth === undefined) this.unique += 1;
    else if (previousDepth === this.limit) this.statesAtLimit -= 1;
    this.depths.set(key, depth);
    return true;
  }

  private push(words: Int32Array | undefined): void {
    const { system, successors } = this;
    successors.clear();
    if (words === undefined) system.initial(successors);
    else system.expand(words, 0, successors);
    const { count, width } = successors;
    this.generated += count;
    if (count === 0 && words !== undefined) this.checker.checkDeadlock(words, 0, [...this.path]);
    this.stack.push({
      words: words ?? new Int32Array(0),
      rows: successors.words.slice(0, count * width),
      actions: successors.actions.slice(0, count),
      next: 0,
    });
  }
}

/** Approximate size of a number-to-number Map entry in V8. */
const BYTES_PER_ENTRY = 40;
/** Map keys keep 53 of the 64 fingerprint bits. */
const LOST_BITS = 11;
