/**
 * Breadth-first search on several threads, with exactly the result of the sequential search: the same state numbers,
 * counts and counterexample.
 *
 * The search advances in rounds within one level. All threads expand chunks of states against a read-only state table
 * (`task-runner.ts`), and then add the new states in sequential order (`round.ts`). The sequential search explores any
 * chunk in which something happens, all narrow levels, and everything until the search has proved large.
 *
 * Work is measured in the meter's units, of which a thread does 2^15 to 2^18 per millisecond.
 */
import type { Budget } from '../../../../kernel/budget.ts';
import { hasVolatileRegisters } from '../../compile/registers.ts';
import { WORK_PER_STEP } from '../../values/meter.ts';
import type { Counts, Search } from '../search.ts';
import type { Edges } from '../step-graph.ts';
import { CHUNKS_PER_THREAD, ROUND_BYTES_PER_THREAD } from './round.ts';
import {
  chunksIn,
  type EdgesTask,
  END_OF_TARGETS,
  type ExpandTask,
  type StateRange,
  type TaskResult,
} from './task-runner.ts';
import { type SharedSearch, shareSearch, WorkerGroup, type WorkerSource } from './worker-group.ts';

export interface Thresholds {
  /** Work before the first worker starts. The same amount again starts each further worker. */
  readonly start: number;
  /** The least work that is worth a round. */
  readonly round: number;
  readonly chunk: number;
}

export interface ParallelOptions extends WorkerSource {
  /** Tests lower the thresholds, so that small specifications use the workers. */
  readonly thresholds?: Thresholds;
}

const THRESHOLDS: Thresholds = { start: 2 ** 24, round: 2 ** 17, chunk: 2 ** 15 };
/** The most chunks' worth of sequential work between two attempts at a round. */
const BACKOFF_CHUNKS_MAX = 2 ** 11;
/** A level has at least this many chunks per thread, so that threads finish at about the same time. */
const CHUNKS_PER_THREAD_MIN = 8;
const CHUNK_WORK_MAX = 2 ** 26;
/** Fewer states are added faster than workers wake up. */
const PARALLEL_COMMIT_STATES_MIN = 2048;
/** The share of the memory limit that the buffers of a round may take. */
const ROUND_MEMORY_SHARE = 1 / 4;
const LOW_MEMORY = 'the memory limit is too low for workers';

export class ParallelSearch {
  private readonly search: Search;
  private readonly options: ParallelOptions;
  private readonly thresholds: Thresholds;
  private readonly budget: Budget;
  private readonly group: WorkerGroup;
  private readonly threadsMax: number;
  private shared: SharedSearch | undefined;
  /** The reason why the search cannot use workers at all. */
  private obstacle: string | undefined;
  /** The work of all threads on states. */
  private work = 0;
  /** A moving average. */
  private workPerState = 0;
  /** Work until the first round. It includes the constants, which each worker evaluates again. */
  private setupWork = 0;
  private backoffWork = 0;
  /** Sequential work that was caused by failed chunks, by reason. */
  private readonly fallbackWork = new Map<string, number>();

  constructor(search: Search, options: ParallelOptions, budget: Budget) {
    this.search = search;
    this.options = options;
    this.thresholds = options.thresholds ?? THRESHOLDS;
    this.budget = budget;
    this.group = new WorkerGroup(search, options);
    const affordable = Math.floor((search.limits.bytesMax * ROUND_MEMORY_SHARE) / ROUND_BYTES_PER_THREAD);
    this.threadsMax = Math.min(options.count, affordable);
  }

  /** Sentences on why the search used fewer threads than it was given. */
  get notes(): readonly string[] {
    const { obstacle, group, work, fallbackWork } = this;
    if (obstacle !== undefined) return [`The search ran on one thread, because ${obstacle}.`];
    const reasons = [...fallbackWork].filter(([, each]) => 2 * each > work);
    return [
      ...reasons.map(([reason]) => `Most of the search ran on one thread, because ${reason}.`),
      ...(group.failure === undefined
        ? []
        : [`A worker failed, and the search continued without it: ${group.failure}.`]),
    ];
  }

  /** Like `Search.run`. The caller must call `close` afterwards. */
  async run(onProgress?: (counts: Counts) => void): Promise<void> {
    const { search, thresholds, group } = this;
    const report = (counts: Counts): void => onProgress?.({ ...counts, threads: 1 + group.ready });
    search.run(onProgress, () => true);
    while (search.ending === undefined) {
      if (this.work >= thresholds.start) this.obstacle ??= this.findObstacle();
      if (this.obstacle !== undefined || this.budget.exhausted !== undefined) search.run(onProgress);
      else if (this.work < thresholds.start) this.runSequentially(onProgress, thresholds.start / 8);
      else if (!this.isLevelWide) this.runSequentially(onProgress, thresholds.start, () => this.isLevelWide);
      else {
        // The number of workers grows with the work done, so that a short search does not pay for many threads.
        group.grow(Math.min(this.threadsMax - 1, Math.floor(this.work / thresholds.start)));
        if (group.ready === 0) await this.options.receive();
        const shared = group.ready === 0 ? undefined : this.share();
        if (shared === undefined) this.runSequentially(onProgress, thresholds.round);
        else await this.expand(shared, report);
      }
    }
  }

  /** Adds the edges of as many leading states as the workers can evaluate; `StepGraph` adds the rest. */
  async addEdges(edges: Edges): Promise<void> {
    const { search, shared, group } = this;
    const { properties, machine } = search.model;
    if (shared === undefined || search.ending !== 'exhausted' || search.violation !== undefined) return;
    // The liveness check builds another graph under symmetry or a view, and rejects volatile registers.
    if (properties.temporal.length === 0 || !search.key.isState || hasVolatileRegisters(machine)) return;
    for (let from = 0; from < shared.table.count && group.ready > 0; from = edges.firstSteps.length) {
      const task: EdgesTask = { kind: 'edges', ...this.rangeOf(from, shared.table.count), levelEnds: search.levelEnds };
      const results = await this.speculate(shared, task);
      const completed = results === undefined ? 0 : shared.round.completed(chunksIn(task));
      for (let chunk = 0; chunk < completed; chunk++) appendEdges(shared.round.outputOf(chunk), edges);
      if (results?.some(({ failure }) => failure !== undefined) === true) return;
    }
  }

  close(): Promise<void> {
    return this.group.close();
  }

  private get isLevelWide(): boolean {
    const remaining = this.search.remainingInLevel;
    return remaining > 1 && remaining * this.workPerState >= this.thresholds.round;
  }

  /** Explores at least one state, and continues until `work` is spent or `isDone`. Returns the work. */
  private runSequentially(
    onProgress: ((counts: Counts) => void) | undefined,
    work: number,
    isDone: () => boolean = () => false,
    statesMin = 1,
  ): number {
    const { search } = this;
    const { meter } = search.model.machine.store;
    const workBefore = meter.work;
    const from = search.explored;
    this.group.invalidateEffects();
    search.run(onProgress, () => search.explored >= from + statesMin && (meter.work - workBefore >= work || isDone()));
    this.recordWork(meter.work - workBefore, search.explored - from);
    return meter.work - workBefore;
  }

  private recordWork(work: number, states: number): void {
    this.work += work;
    if (states === 0) return;
    this.workPerState = this.workPerState === 0 ? work / states : (this.workPerState + work / states) / 2;
  }

  private findObstacle(): string | undefined {
    const { limits, model } = this.search;
    if (limits.isDepthFirst === true) return 'depth-first search is sequential';
    // Random operators are seeded with value handles, which depend on the timing of the threads.
    if (model.machine.isSampled) return 'the specification uses random operators';
    return this.threadsMax < 2 ? LOW_MEMORY : undefined;
  }

  private share(): SharedSearch | undefined {
    if (this.shared !== undefined) return this.shared;
    const { search, threadsMax } = this;
    const { meter } = search.model.machine.store;
    this.setupWork = meter.work;
    if (2 * meter.bytes + threadsMax * ROUND_BYTES_PER_THREAD > search.limits.bytesMax) {
      this.obstacle = LOW_MEMORY;
      return undefined;
    }
    try {
      this.shared = shareSearch(search, threadsMax, this.budget);
    } catch (error) {
      if (!(error instanceof RangeError)) throw error;
      this.obstacle = 'the system refused shared memory of the size of the memory limit';
    }
    return this.shared;
  }

  /** Runs one round. */
  private async expand(shared: SharedSearch, onProgress: (counts: Counts) => void): Promise<void> {
    const { search } = this;
    const { round } = shared;
    const task = this.nextExpandTask();
    const results = await this.speculate(shared, task);
    if (results === undefined) return round.clearIndex();
    for (const { coverage } of results) if (coverage !== undefined) search.coverage.merge(coverage);
    const completed = round.completed(chunksIn(task));
    const chunks = await this.commit(shared, task, completed);
    const states = Math.min(task.to - task.from, chunks * task.chunkSize);
    onProgress(search.counts);
    const failure = results.find((each) => each.failure?.chunk === completed)?.failure;
    if (failure === undefined && chunks === completed) {
      this.recordWork(workOf(results), states);
      this.backoffWork = 0;
      return;
    }
    round.clearIndex();
    this.work += states * this.workPerState;
    const { chunk } = this.thresholds;
    const wasWorthwhile = chunks >= CHUNKS_PER_THREAD_MIN * results.length;
    this.backoffWork = wasWorthwhile ? 0 : Math.min(2 * this.backoffWork + chunk, BACKOFF_CHUNKS_MAX * chunk);
    const work = this.runSequentially(onProgress, this.backoffWork, undefined, task.chunkSize);
    if (failure !== undefined && search.ending === undefined)
      this.fallbackWork.set(failure.reason, (this.fallbackWork.get(failure.reason) ?? 0) + work);
  }

  private nextExpandTask(): ExpandTask {
    const { search } = this;
    const { specification, goals } = search.model;
    const level = search.enterLevel();
    return {
      kind: 'expand',
      ...this.rangeOf(search.explored, search.explored + search.remainingInLevel),
      level,
      violated: search.violated,
      checksDeadlock: specification.checked.checkDeadlock && search.violation === undefined,
      reached: goals.map((_, index) => search.goals[index]?.witness !== undefined),
    };
  }

  /** The leading states from `from` to before `end` that make one round. */
  private rangeOf(from: number, end: number): StateRange {
    const { search, thresholds } = this;
    const workPerState = Math.max(WORK_PER_STEP, this.workPerState);
    const threads = 1 + this.group.ready;
    const evenSize = (end - from) / (threads * CHUNKS_PER_THREAD_MIN);
    const chunkSize = Math.ceil(Math.min(thresholds.chunk / workPerState, evenSize));
    // Slow states make fewer chunks, so that progress is still reported.
    const slowChunks = Math.ceil((CHUNKS_PER_THREAD * thresholds.chunk) / workPerState);
    const chunks = threads * Math.max(CHUNKS_PER_THREAD_MIN, Math.min(CHUNKS_PER_THREAD, slowChunks));
    return {
      from,
      to: Math.min(end, from + chunks * chunkSize),
      chunkSize,
      chunkWorkMax: CHUNK_WORK_MAX + this.setupWork + CHUNKS_PER_THREAD_MIN * workPerState,
      bytesMax: (search.limits.bytesMax - search.model.machine.store.meter.bytes) / threads,
    };
  }

  /** Evaluates a range on all threads. Returns undefined if a worker failed, which makes the output incomplete. */
  private async speculate(
    shared: SharedSearch,
    task: ExpandTask | EdgesTask,
  ): Promise<readonly TaskResult[] | undefined> {
    shared.round.resetChunks(chunksIn(task));
    const results = await this.group.run(shared, task);
    // If this exhausts the budget, the next evaluation on this thread notices.
    this.budget.spend(Math.floor(workOf(results?.slice(1) ?? []) / WORK_PER_STEP));
    return results;
  }

  /** Adds the new states and the counts of the completed chunks to the search. Returns the number of chunks added. */
  private async commit(shared: SharedSearch, task: ExpandTask, completed: number): Promise<number> {
    const { search, group } = this;
    const { table, round } = shared;
    const { actions, goals, machine } = search.model;
    const { chunks, states } = round.numberSurvivors(completed, search.limits.statesMax);
    const stateSlots = table.prepareFor(states);
    if (stateSlots !== undefined) {
      await group.complete(shared, { kind: 'grow-states', into: stateSlots });
      table.replaceIndex(stateSlots);
    }
    await group.complete(shared, { kind: 'commit', chunks }, states - table.count < PARALLEL_COMMIT_STATES_MIN);
    table.count = states;
    const valueSlots = machine.store.largerSlots();
    if (valueSlots !== undefined) {
      await group.complete(shared, { kind: 'grow-values', into: valueSlots });
      machine.store.replaceSlots(valueSlots);
    }
    const sums = new Float64Array(actions.length + goals.length);
    const { tallies } = round.memory;
    for (let chunk = 0; chunk < chunks; chunk++)
      for (let index = 0; index < sums.length; index++)
        sums[index] = (sums[index] as number) + (tallies[chunk * sums.length + index] as number);
    const explored = Math.min(task.to, task.from + chunks * task.chunkSize);
    search.advance(explored, sums.subarray(0, actions.length), sums.subarray(actions.length));
    return chunks;
  }
}

function workOf(results: readonly TaskResult[]): number {
  return results.reduce((sum, { work }) => sum + work, 0);
}

function appendEdges(output: Int32Array, { firstSteps, targets }: Edges): void {
  let isFirst = true;
  for (let at = 0; at < output.length; at++) {
    const target = output[at] as number;
    if (isFirst) firstSteps.push(targets.length);
    isFirst = target === END_OF_TARGETS;
    if (!isFirst) targets.push(target);
  }
}
