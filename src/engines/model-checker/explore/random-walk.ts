/**
 * Seeded random walks (like TLC's simulation mode): starts in an initial state and picks random successors until a
 * deadlock or the depth limit, then restarts. Finds deep bugs in state spaces too large to exhaust, but never proves a
 * property.
 */
import { createPrng, type Prng } from '../../../kernel/prng.ts';
import type { SearchRequest } from '../check-request.ts';
import type { TransitionSystem } from '../transition-system.ts';
import { Explorer, expectedCollisions, type SearchStatistics } from './explorer.ts';
import { FingerprintSet } from './state-set.ts';

export type RandomWalkOptions = Pick<
  SearchRequest,
  'seed' | 'walks' | 'depthMax' | 'bytesMax' | 'continueAfterViolation'
>;

/** A location is the list of actions from the initial state. */
export class RandomWalk extends Explorer<readonly number[]> {
  private readonly options: RandomWalkOptions;
  private readonly rng: Prng;
  private readonly visited: FingerprintSet;
  private readonly state: Int32Array;
  private path: number[] = [];
  private walksDone = 0;

  constructor(system: TransitionSystem, options: RandomWalkOptions) {
    super(system, options);
    this.options = options;
    this.rng = createPrng(options.seed);
    this.visited = new FingerprintSet(system.width);
    this.state = new Int32Array(system.width);
  }

  get statistics(): SearchStatistics {
    const { visited, generated, depth } = this;
    const bytes = visited.bytes + (this.system.tableBytes?.() ?? 0);
    return {
      unique: visited.count,
      generated,
      depth,
      frontier: 0,
      bytes,
      expectedCollisions: expectedCollisions(visited.count),
    };
  }

  protected actionsTo(path: readonly number[]): readonly number[] {
    return path;
  }

  /** One walk. */
  protected advance(): void {
    const { system, successors, options } = this;
    this.path = [];
    successors.clear();
    system.initial(successors);
    while (this.take() && this.path.length < options.depthMax && !this.isDone) {
      successors.clear();
      system.expand(this.state, 0, successors);
      if (successors.count === 0) this.checker.checkDeadlock(this.state, 0, this.path);
    }
    this.walksDone += 1;
    const isLast = this.walksDone >= options.walks;
    if (this.isDone || (isLast && this.checker.violations.length > 0)) this.end();
    else if (isLast)
      this.termination = {
        kind: 'stopped',
        reason: `stopped after ${options.walks} random walks, which do not cover all paths`,
      };
    else if (this.statistics.bytes >= options.bytesMax) this.stopAt(`${options.bytesMax} bytes`);
  }

  /** Moves to a random successor. Returns false if none is found within the boundary. */
  private take(): boolean {
    const { successors, state, checker, path } = this;
    const { count, width, words } = successors;
    this.generated += count;
    const from = count === 0 ? -1 : this.sampleSuccessor();
    if (from === -1) return false;
    const at = from * width;
    const action = successors.actions[from] as number;
    if (checker.checksSteps && path.length > 0) checker.checkStep(state, 0, action, words, at, [...path]);
    state.set(words.subarray(at, at + width));
    path.push(action);
    if (path.length > this.depth) this.depth = path.length;
    if (this.visited.insert(state, 0) !== -1) checker.checkState(state, 0, [...path]);
    return true;
  }

  /** Samples a successor within the boundary. Returns -1 after too many rejected samples. */
  private sampleSuccessor(): number {
    const { successors, system } = this;
    for (let attempt = 0; attempt < SAMPLES_MAX; attempt++) {
      const index = this.rng.nextInt(successors.count);
      if (system.isWithinBoundary?.(successors.words, index * successors.width) !== false) return index;
    }
    return -1;
  }
}

const SAMPLES_MAX = 20;
