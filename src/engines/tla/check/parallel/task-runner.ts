/**
 * One thread's share of a task of the parallel search. The coordinating thread and the workers run the same code.
 *
 * Evaluation is speculative: it handles only the states on which nothing happens. A violation, an error, a limit or a
 * side effect fails the chunk, which the sequential search then explores.
 */
import type { Budget } from '../../../../kernel/budget.ts';
import { SequentialOnly, WORK_PER_STEP } from '../../values/meter.ts';
import type { OnStep } from '../next-steps.ts';
import type { StateProperty } from '../properties.ts';
import { type GoalProgress, observeGoals } from '../reachability.ts';
import type { Search } from '../search.ts';
import type { Round } from './round.ts';
import type { SharedStateTable } from './shared-state-table.ts';

/** The states from `from` to before `to`, in chunks of `chunkSize`. */
export interface StateRange {
  readonly from: number;
  readonly to: number;
  readonly chunkSize: number;
  /** Work after which a chunk fails, so that the sequential search can report an evaluation that does not end. */
  readonly chunkWorkMax: number;
  /** The memory that a thread may allocate. */
  readonly bytesMax: number;
}

/** Finds the candidates of a part of one level. */
export interface ExpandTask extends StateRange {
  readonly kind: 'expand';
  readonly level: number;
  /** The properties whose violation is already recorded. */
  readonly violated: ReadonlySet<string>;
  readonly checksDeadlock: boolean;
  /** For each goal, whether it has a witness. */
  readonly reached: readonly boolean[];
}

/** Writes the distinct targets of each state, starting with the state itself and followed by `END_OF_TARGETS`. */
export interface EdgesTask extends StateRange {
  readonly kind: 'edges';
  readonly levelEnds: readonly number[];
}

export const END_OF_TARGETS = -1;

export type Task =
  | ExpandTask
  | EdgesTask
  | { readonly kind: 'commit'; readonly chunks: number }
  | { readonly kind: 'grow-states' | 'grow-values'; readonly into: Int32Array };

export interface TaskResult {
  readonly work: number;
  /** The thread's `SearchCoverage.flags`, after an expansion. */
  readonly coverage?: readonly number[];
  /** `reason` completes "… because". */
  readonly failure?: { readonly chunk: number; readonly reason: string };
}

/** The words of a hash table that a thread copies at a time. */
const TABLE_CHUNK_WORDS = 1 << 15;

export function chunksIn({ from, to, chunkSize }: StateRange): number {
  return Math.ceil((to - from) / chunkSize);
}

export class TaskRunner {
  private readonly search: Search;
  private readonly table: SharedStateTable;
  private readonly round: Round;
  private readonly budget: Budget;
  /** The tallies of the current chunk. */
  private readonly tallies: Float64Array;
  private goals: readonly GoalProgress[] = [];
  private violated: ReadonlySet<string> = new Set();
  private state = 0;
  private successors = 0;
  private readonly onStep: OnStep = (action) => this.visit(action);

  constructor(search: Search, table: SharedStateTable, round: Round, budget: Budget) {
    this.search = search;
    this.table = table;
    this.round = round;
    this.budget = budget;
    this.tallies = new Float64Array(search.model.actions.length + search.model.goals.length);
  }

  run(task: Task): TaskResult {
    const { round, table } = this;
    const { store } = this.search.model.machine;
    switch (task.kind) {
      case 'expand':
        return {
          ...this.speculate(task, (from, to, chunk) => this.expand(task, from, to, chunk)),
          coverage: this.search.coverage.flags,
        };
      case 'edges':
        return this.speculate(task, (from, to) => this.writeEdges(task, from, to));
      case 'commit':
        for (let chunk = round.claim(task.chunks); chunk >= 0; chunk = round.claim(task.chunks)) round.commit(chunk);
        return { work: 0 };
      case 'grow-states':
        return this.copyTable(table.slots.length, (from, to) => table.copyIndex(from, to, task.into));
      case 'grow-values':
        return this.copyTable(task.into.length / 2, (from, to) => store.copySlots(from, to, task.into));
    }
  }

  private copyTable(words: number, copy: (from: number, to: number) => void): TaskResult {
    const count = Math.ceil(words / TABLE_CHUNK_WORDS);
    for (let chunk = this.round.claim(count); chunk >= 0; chunk = this.round.claim(count))
      copy(chunk * TABLE_CHUNK_WORDS, Math.min(words, (chunk + 1) * TABLE_CHUNK_WORDS));
    return { work: 0 };
  }

  private speculate(range: StateRange, evaluate: (from: number, to: number, chunk: number) => void): TaskResult {
    const { round, budget } = this;
    const { machine } = this.search.model;
    const { store } = machine;
    const { meter, depth } = store;
    const workBefore = meter.work;
    const count = chunksIn(range);
    let chunk = round.claim(count);
    let workEnd = 0;
    const chunkBudget: Budget = {
      spend: (steps) => budget.spend(steps) && meter.work < workEnd && !round.isChunkDiscarded,
      exhausted: { kind: 'steps', reason: 'single states take too long to evaluate' },
      stepsSpent: 0,
    };
    round.clearRegion();
    meter.isSpeculative = true;
    try {
      meter.limited(chunkBudget, meter.bytes + range.bytesMax, () => {
        for (; chunk >= 0; chunk = round.claim(count)) {
          const from = range.from + chunk * range.chunkSize;
          workEnd = meter.work + range.chunkWorkMax;
          round.beginChunk(chunk);
          evaluate(from, Math.min(range.to, from + range.chunkSize), chunk);
          round.endChunk();
        }
      });
      return { work: meter.work - workBefore };
    } catch (error) {
      round.failChunk();
      store.depth = depth;
      machine.weight = 1;
      return { work: meter.work - workBefore, failure: { chunk, reason: reasonOf(error) } };
    } finally {
      meter.isSpeculative = false;
    }
  }

  private expand(task: ExpandTask, from: number, to: number, chunk: number): void {
    const { search, tallies } = this;
    tallies.fill(0);
    this.goals = [];
    this.violated = task.violated;
    for (let state = from; state < to; state++) {
      this.state = state;
      this.successors = 0;
      search.generateFrom(state, task.level, this.onStep);
      if (this.successors === 0 && task.checksDeadlock) throw new SequentialOnly('a state is a deadlock');
    }
    for (const [index, { count }] of this.goals.entries()) {
      if (count > 0 && task.reached[index] !== true) throw new SequentialOnly('a _POSSIBLE predicate was reached');
      tallies[search.model.actions.length + index] = count;
    }
    this.round.memory.tallies.set(tallies, chunk * tallies.length);
  }

  /** The speculative form of `Search.visit`. */
  private visit(action: number): boolean {
    const { search, tallies } = this;
    const { model } = search;
    const { machine, properties } = model;
    machine.store.meter.spend(WORK_PER_STEP);
    this.successors += 1;
    this.search.coverage.observeStep();
    tallies[action] = (tallies[action] as number) + machine.weight;
    const isInModel = search.satisfiesConstraints(action);
    if (isInModel && model.goals.length > 0) this.goals = observeGoals(model, this.goals, this.state);
    if (!isInModel || this.round.addCandidate(this.state)) {
      machine.statistics.level += 1;
      this.requireAll(properties.invariants);
      machine.statistics.level -= 1;
    }
    this.requireAll(properties.steps);
    return false;
  }

  private requireAll(properties: readonly StateProperty[]): void {
    for (let index = 0; index < properties.length; index++) {
      const property = properties[index] as StateProperty;
      if (!property.holds() && !this.violated.has(property.name))
        throw new SequentialOnly(`${property.name} is false in states that the search does not keep`);
    }
  }

  private writeEdges({ levelEnds }: EdgesTask, from: number, to: number): void {
    const { search, round, table } = this;
    const { meter } = search.model.machine.store;
    const targets = new Set<number>();
    const onStep: OnStep = (action) => {
      meter.spend(WORK_PER_STEP);
      if (search.satisfiesConstraints(action)) targets.add(table.findSuccessor());
      return false;
    };
    let level = levelEnds.findIndex((end) => from < end);
    for (let state = from; state < to; state++) {
      if (state === levelEnds[level]) level += 1;
      targets.clear();
      targets.add(state);
      search.generateFrom(state, level + 1, onStep);
      if (targets.has(-1)) throw new SequentialOnly('a successor is not in the state table');
      for (const target of targets) round.push(target);
      round.push(END_OF_TARGETS);
    }
  }
}

function reasonOf(error: unknown): string {
  if (error instanceof SequentialOnly) return error.message;
  return `a worker could not complete its states (${error instanceof Error ? error.message : String(error)})`;
}
