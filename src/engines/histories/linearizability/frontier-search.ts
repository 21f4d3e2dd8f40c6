/**
 * Just-in-time linearization: G. Lowe, "Testing for Linearizability", Concurrency and Computation 29(4), 2017, section
 * 5; the `linear` algorithm of Knossos.
 *
 * Processes the events in order while maintaining the frontier: all configurations consistent with the history so far.
 * A configuration is a state plus the set of in-flight operations that have been linearized. An operation must be
 * linearized only when it completes, and only then are other in-flight operations tried before it. With c concurrent
 * operations and S states there are at most 2^c S configurations, regardless of the history's length. Three reductions
 * keep the frontier small: reads are linearized eagerly, equivalent operations are linearized in completion order, and
 * dominated configurations are dropped.
 */
import { IMPOSSIBLE } from './automaton.ts';
import { ConfigurationSet } from './configuration-set.ts';
import { RunningOperations } from './running-operations.ts';
import type { SearchProblem } from './search-problem.ts';

export type Decision = 'holds' | 'violated';

const NO_OPERATION = -1;

export class FrontierSearch {
  readonly problem: SearchProblem;
  /** Maximum number of configurations held at a time. */
  peakConfigurations = 1;
  /** Index of the next event. After `violated`, the index of the completion that emptied the frontier. */
  eventAt = 0;
  readonly running: RunningOperations;
  private frontier: ConfigurationSet;
  private worklist: ConfigurationSet;
  private survivors: ConfigurationSet;
  private completing = NO_OPERATION;
  private cursor = 0;
  private row: Int32Array;
  private source: Int32Array;
  /** For each action kind, the stamp of the expansion that last tried it. */
  private kindStamps: Int32Array;
  private stamp = 0;
  private stepsLeft = 0;

  constructor(problem: SearchProblem) {
    this.problem = problem;
    this.running = new RunningOperations(problem);
    this.kindStamps = new Int32Array(problem.automaton.kinds.length);
    [this.frontier, this.worklist, this.survivors] = this.emptySets();
    this.row = new Int32Array(this.frontier.stride);
    this.source = new Int32Array(this.frontier.stride);
    this.frontier.add(this.row);
  }

  /** Runs for about `steps` steps, on the events before index `end`. Returns undefined if they are not finished. */
  advance(steps: number, end = this.problem.events.length): Decision | undefined {
    const { events } = this.problem;
    this.stepsLeft = steps;
    while (this.stepsLeft > 0) {
      if (this.completing !== NO_OPERATION) {
        const outcome = this.complete();
        if (outcome !== undefined) return outcome;
      } else if (this.eventAt === end) {
        return 'holds';
      } else {
        this.begin(events[this.eventAt] as number);
      }
    }
    return undefined;
  }

  /** Streaming API: feeds the next event. After a completion, call `settle` until it finishes. */
  feed(event: number): void {
    this.begin(event);
    const { length } = this.problem.automaton.kinds;
    if (length > this.kindStamps.length) this.kindStamps = new Int32Array(2 * length);
  }

  /** Streaming API: processes the last completion. Returns undefined if more steps are needed. */
  settle(steps: number): 'settled' | 'violated' | undefined {
    this.stepsLeft = steps;
    const outcome = this.complete();
    if (outcome !== undefined) return 'violated';
    return this.completing === NO_OPERATION ? 'settled' : undefined;
  }

  liveStates(): number[] {
    return statesOf(this.frontier);
  }

  /** Remaps state ids after the automaton was rebuilt. */
  renumber(stateIds: ReadonlyMap<number, number>): void {
    const { rows, count, stride } = this.frontier;
    for (let at = 0; at < count * stride; at += stride) {
      const state = rows[at] as number;
      rows[at] = state < 0 ? ~(stateIds.get(~state) ?? 0) : (stateIds.get(state) ?? 0);
    }
    this.kindStamps = new Int32Array(2 * this.problem.automaton.kinds.length);
  }

  /** Steps left over from `advance`; negative if it overran. */
  get unusedSteps(): number {
    return this.stepsLeft;
  }

  get bytes(): number {
    return this.frontier.bytes + this.worklist.bytes + this.survivors.bytes + this.problem.automaton.bytes;
  }

  /** After a violation, the states in which the completing operation was tried. */
  triedStates(): number[] {
    return statesOf(this.worklist);
  }

  /** After `holds`, every possible final state, with or without each open operation. Undefined if the steps run out. */
  finalStates(steps: number): number[] | undefined {
    this.worklist.clear();
    this.survivors.clear();
    this.distribute(NO_OPERATION);
    this.stepsLeft = steps;
    for (this.cursor = 0; this.cursor < this.worklist.count; this.cursor++) {
      this.expand(this.cursor);
      if (this.stepsLeft < 0) return undefined;
    }
    return statesOf(this.worklist);
  }

  private emptySets(): [ConfigurationSet, ConfigurationSet, ConfigurationSet] {
    const { words, openBits } = this.running;
    const empty = () => new ConfigurationSet(words, openBits);
    return [empty(), empty(), empty()];
  }

  private begin(event: number): void {
    this.stepsLeft -= 1;
    if (event < 0) {
      this.completing = ~event;
      this.cursor = 0;
      this.worklist.clear();
      this.survivors.clear();
      this.distribute(this.completing);
      return;
    }
    this.running.invoke(event);
    if (this.frontier.stride !== 1 + this.running.words) this.widen();
    if (this.problem.isRead[event] === 1) this.linearizeReadInFrontier(event);
    this.eventAt += 1;
  }

  /** Reallocates the rows to fit more in-flight operations. */
  private widen(): void {
    const { rows, count, stride } = this.frontier;
    [this.frontier, this.worklist, this.survivors] = this.emptySets();
    this.row = new Int32Array(this.frontier.stride);
    this.source = new Int32Array(this.frontier.stride);
    this.frontier.clear();
    for (let index = 0; index < count; index++) {
      if ((rows[index * stride] as number) < 0) continue;
      this.row.fill(0);
      this.row.set(rows.subarray(index * stride, (index + 1) * stride));
      this.frontier.add(this.row);
    }
  }

  /** Linearizes a newly invoked read in every configuration in which it is legal. */
  private linearizeReadInFrontier(operation: number): void {
    const { automaton, kinds } = this.problem;
    const { rows, count, stride } = this.frontier;
    const slot = this.running.slotOf[operation] as number;
    const at = 1 + (slot >>> 5);
    const bit = 1 << (slot & 31);
    const kind = kinds[operation] as number;
    for (let index = 0; index < count; index++) {
      const state = rows[index * stride] as number;
      if (state < 0 || automaton.step(state, kind) === IMPOSSIBLE) continue;
      rows[index * stride + at] = (rows[index * stride + at] as number) | bit;
    }
    this.stepsLeft -= count >>> 3;
  }

  /** Moves configurations that have linearized `operation` to the survivors, and the others to the worklist. */
  private distribute(operation: number): void {
    const { rows, count, stride } = this.frontier;
    const { row } = this;
    const slot = operation === NO_OPERATION ? 0 : (this.running.slotOf[operation] as number);
    const bit = operation === NO_OPERATION ? 0 : 1 << (slot & 31);
    const at = 1 + (slot >>> 5);
    for (let index = 0; index < count; index++) {
      if ((rows[index * stride] as number) < 0) continue;
      for (let word = 0; word < stride; word++) row[word] = rows[index * stride + word] as number;
      if (((row[at] as number) & bit) === 0) {
        this.worklist.add(row);
      } else {
        row[at] = (row[at] as number) & ~bit;
        this.survivors.add(row);
      }
    }
    this.stepsLeft -= count >>> 3;
  }

  private complete(): 'violated' | undefined {
    while (this.cursor < this.worklist.count) {
      if (this.stepsLeft <= 0) return undefined;
      this.expand(this.cursor++);
    }
    this.peakConfigurations = Math.max(this.peakConfigurations, this.worklist.count, this.survivors.count);
    if (this.survivors.count === 0) return 'violated';
    this.running.complete(this.completing);
    this.completing = NO_OPERATION;
    this.eventAt += 1;
    [this.frontier, this.survivors] = [this.survivors, this.frontier];
    return undefined;
  }

  /** Tries every in-flight operation as the next step of a configuration. */
  private expand(index: number): void {
    const { problem, running, kindStamps, source } = this;
    const { automaton, kinds, isRead, isOpen } = problem;
    const { stride } = this.worklist;
    const { rows } = this.worklist;
    const state = rows[index * stride] as number;
    if (state < 0) return;
    for (let word = 0; word < stride; word++) source[word] = rows[index * stride + word] as number;
    const stamp = ++this.stamp;
    // Skipping thousands of equivalent operations also takes time.
    this.stepsLeft -= running.order.length >>> 7;
    for (const slot of running.order) {
      if ((source[1 + (slot >>> 5)] as number) & (1 << (slot & 31))) continue;
      const operation = running.operationIn[slot] as number;
      const kind = kinds[operation] as number;
      // Reads are already linearized eagerly, and only the first of several equivalent operations is tried.
      if (isRead[operation] === 1 || kindStamps[kind] === stamp) continue;
      kindStamps[kind] = stamp;
      this.stepsLeft -= 1;
      const next = automaton.step(state, kind);
      // An open operation that would not change the state is saved for later.
      if (next === IMPOSSIBLE || (next === state && isOpen[operation] === 1)) continue;
      this.addSuccessor(next, slot);
    }
  }

  /** Adds the successor of `source` in which the operation in `slot` is linearized, with the resulting `state`. */
  private addSuccessor(state: number, slot: number): void {
    const { row, source } = this;
    for (let word = 1; word < row.length; word++) row[word] = source[word] as number;
    row[0] = state;
    row[1 + (slot >>> 5)] = (row[1 + (slot >>> 5)] as number) | (1 << (slot & 31));
    this.linearizeReads();
    if (!this.isFeasible()) return;
    if (this.completing !== NO_OPERATION) {
      const done = this.running.slotOf[this.completing] as number;
      const at = 1 + (done >>> 5);
      const bit = 1 << (done & 31);
      if ((row[at] as number) & bit) {
        row[at] = (row[at] as number) & ~bit;
        this.survivors.add(row);
        return;
      }
    }
    this.worklist.add(row);
  }

  /** Linearizes the in-flight reads that are legal in the current row. */
  private linearizeReads(): void {
    const { row, running, problem } = this;
    const state = row[0] as number;
    for (const slot of running.reads) {
      const at = 1 + (slot >>> 5);
      const bit = 1 << (slot & 31);
      if ((row[at] as number) & bit) continue;
      const kind = problem.kinds[running.operationIn[slot] as number] as number;
      if (problem.automaton.step(state, kind) !== IMPOSSIBLE) row[at] = (row[at] as number) | bit;
    }
  }

  /** Whether every in-flight operation that requires a particular state can still become legal. */
  private isFeasible(): boolean {
    const { row, running, problem } = this;
    const state = row[0] as number;
    for (const slot of running.waiting) {
      if ((row[1 + (slot >>> 5)] as number) & (1 << (slot & 31))) continue;
      const operation = running.operationIn[slot] as number;
      if (problem.automaton.mayBecomeLegal(state, problem.kinds[operation] as number)) continue;
      if (!this.hasRemainingProvider(operation)) return false;
    }
    return true;
  }

  private hasRemainingProvider(operation: number): boolean {
    const { row, running, problem } = this;
    const { start, list } = problem.providers;
    for (let at = start[operation] as number; at < (start[operation + 1] as number); at++) {
      const provider = list[at] as number;
      if ((problem.invokedAt[provider] as number) >= this.eventAt) return true;
      const slot = running.slotOf[provider] as number;
      if (slot >= 0 && ((row[1 + (slot >>> 5)] as number) & (1 << (slot & 31))) === 0) return true;
    }
    return false;
  }
}

function statesOf({ rows, count, stride }: ConfigurationSet): number[] {
  const states = new Set<number>();
  for (let index = 0; index < count; index++) {
    const state = rows[index * stride] as number;
    // A dead row was dominated by a live row with the same state.
    states.add(state < 0 ? ~state : state);
  }
  return [...states];
}
