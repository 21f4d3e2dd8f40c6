/**
 * Seeded random walks: from an initial state, a successor drawn again and again until there is none or the path is long
 * enough, then anew. It finds what lies deep in a space that cannot be explored, and never shows that anything holds.
 */
import { createPrng, type Prng } from '../../../kernel/prng.ts';
import type { SearchRequest } from '../check-request.ts';
import type { TransitionSystem } from '../transition-system.ts';
import { Explorer, expectedCollisions, type Measures } from './explorer.ts';
import { FingerprintSet } from './state-set.ts';

export type RandomWalkOptions = Pick<
  SearchRequest,
  'seed' | 'walks' | 'depthMax' | 'bytesMax' | 'goesOnAfterViolation'
>;

/** Places are the actions from the initial state on. */
export class RandomWalk extends Explorer<readonly number[]> {
  private readonly options: RandomWalkOptions;
  private readonly draw: Prng;
  private readonly met: FingerprintSet;
  private readonly state: Int32Array;
  private path: number[] = [];
  private walksDone = 0;

  constructor(system: TransitionSystem, options: RandomWalkOptions) {
    super(system, options);
    this.options = options;
    this.draw = createPrng(options.seed);
    this.met = new FingerprintSet(system.width);
    this.state = new Int32Array(system.width);
  }

  get measures(): Measures {
    const { met, generated, depth } = this;
    const bytes = met.bytes + (this.system.tableBytes?.() ?? 0);
    return {
      unique: met.count,
      generated,
      depth,
      frontier: 0,
      bytes,
      expectedCollisions: expectedCollisions(met.count),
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
      if (successors.count === 0) this.judge.deadlock(this.state, 0, this.path);
    }
    this.walksDone += 1;
    const isLast = this.walksDone >= options.walks;
    if (this.isDone || (isLast && this.judge.breaches.length > 0)) this.end();
    else if (isLast) this.stopAfter(`${options.walks} random walks`);
    else if (this.measures.bytes >= options.bytesMax) this.stopAfter(`the limit of ${options.bytesMax} bytes`);
  }

  private stopAfter(what: string): void {
    const reason = `${what} were made; walks say nothing about paths they did not take`;
    this.ending = { kind: 'stopped', reason };
  }

  /** Takes one of the successors at random; false where there is none within the boundary. */
  private take(): boolean {
    const { successors, state, judge, path } = this;
    const { count, width, words } = successors;
    this.generated += count;
    const from = count === 0 ? -1 : this.drawn();
    if (from === -1) return false;
    const at = from * width;
    const action = successors.actions[from] as number;
    if (judge.judgesSteps && path.length > 0) judge.step(state, 0, action, words, at, [...path]);
    state.set(words.subarray(at, at + width));
    path.push(action);
    if (path.length > this.depth) this.depth = path.length;
    if (this.met.insert(state, 0) !== -1) judge.state(state, 0, [...path]);
    return true;
  }

  /** A successor within the boundary, drawn; a few draws that fail end the walk. */
  private drawn(): number {
    const { successors, system } = this;
    for (let attempt = 0; attempt < DRAWS_MAX; attempt++) {
      const index = this.draw.nextInt(successors.count);
      if (system.isWithinBoundary?.(successors.words, index * successors.width) !== false) return index;
    }
    return -1;
  }
}

const DRAWS_MAX = 20;
