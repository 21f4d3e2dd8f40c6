/**
 * Finds the steps of one violation of causal consistency in a register history: the patterns CyclicCO, WriteCOInitRead
 * and WriteCORead of A. Bouajjani et al., POPL 2017. The cycle takes linear time. The others use vector clocks, in
 * O(steps · processes) time and memory, and a binary search for each writer of a read's register.
 */
import type { Budget } from '../../../kernel/budget.ts';
import { bisect } from '../bisect.ts';
import { INITIAL, type RegisterStep, type RegisterTable } from './register-table.ts';
import { type Sources, UNDECIDED } from './register-views.ts';

const CLOCK_ENTRIES_MAX = 32_000_000;
/** Number of clock entries that can be merged for the cost of one step. */
const ENTRIES_PER_STEP = 64;

export function causalSuspect(table: RegisterTable, sources: Sources, budget: Budget): readonly number[] | undefined {
  const { steps, processes, writes } = table;
  const { order, cycle } = causalOrder(table, sources);
  if (cycle !== undefined || steps.length * processes.length > CLOCK_ENTRIES_MAX) return cycle;
  const clocks = new Clocks(table, sources);
  const writesByProcess = new Map(
    [...writes].map(([register, all]) => [register, [...Map.groupBy(all, (write) => steps[write]?.process).values()]]),
  );
  for (const read of order) {
    if (!budget.spend(Math.ceil(processes.length / ENTRIES_PER_STEP))) return undefined;
    clocks.compute(read);
    const source = sources[read] as number;
    if (source === UNDECIDED) continue;
    for (const own of writesByProcess.get(steps[read]?.register as number) ?? []) {
      const write = own[bisect(own.length, (at) => clocks.precedes(own[at] as number, read)) - 1];
      if (write === undefined) continue;
      if (source === INITIAL) return clocks.path(write, read);
      if (clocks.precedes(source, write)) return [...clocks.path(source, write), ...clocks.path(write, read)];
    }
  }
  return undefined;
}

/** Sorts the steps by program order and reads-from. If that fails, `cycle` has the waiting reads and their writes. */
function causalOrder(
  { steps, processes }: RegisterTable,
  sources: Sources,
): { readonly order: readonly number[]; readonly cycle?: readonly number[] } {
  const order: number[] = [];
  const isDone = new Uint8Array(steps.length);
  const positions = new Int32Array(processes.length);
  const nextOf = (process: number): number | undefined => processes[process]?.[positions[process] as number];
  for (const first of processes.keys()) {
    // Each process on the stack waits for a write of the next one.
    const stack = [{ process: first, until: processes[first]?.at(-1) as number }];
    const waiting = new Set([first]);
    for (let top = stack.at(-1); top !== undefined; top = stack.at(-1)) {
      if (isDone[top.until] === 1) {
        waiting.delete(top.process);
        stack.pop();
        continue;
      }
      const step = nextOf(top.process) as number;
      const source = sources[step] as number;
      if (source < 0 || isDone[source] === 1) {
        order.push(step);
        isDone[step] = 1;
        positions[top.process] = (positions[top.process] as number) + 1;
        continue;
      }
      const { process } = steps[source] as RegisterStep;
      if (waiting.has(process)) {
        const reads = stack
          .slice(stack.findIndex((each) => each.process === process))
          .map((each) => nextOf(each.process) as number);
        return { order, cycle: reads.flatMap((read) => [read, sources[read] as number]) };
      }
      waiting.add(process);
      stack.push({ process, until: source });
    }
  }
  return { order };
}

/** For each step and process, the last step of that process in the causal past, or -1. */
class Clocks {
  private readonly steps: RegisterTable['steps'];
  private readonly sources: Sources;
  private readonly width: number;
  private readonly entries: Int32Array;
  private readonly previous: Int32Array;

  constructor({ steps, processes }: RegisterTable, sources: Sources) {
    this.steps = steps;
    this.sources = sources;
    this.width = processes.length;
    this.entries = new Int32Array(steps.length * this.width).fill(-1);
    this.previous = new Int32Array(steps.length);
    for (const own of processes) for (const [at, step] of own.entries()) this.previous[step] = own[at - 1] ?? -1;
  }

  /** The clocks of the step's predecessors must be computed. */
  compute(step: number): void {
    const { entries, width } = this;
    for (const before of [this.previous[step] as number, this.sources[step] as number]) {
      if (before < 0) continue;
      const writer = this.processOf(before);
      for (let process = 0; process < width; process++) {
        const seen = process === writer ? before : (entries[before * width + process] as number);
        if (seen > (entries[step * width + process] as number)) entries[step * width + process] = seen;
      }
    }
  }

  precedes(first: number, second: number): boolean {
    return (this.entries[second * this.width + this.processOf(first)] as number) >= first;
  }

  /** The ends of a causal path, and each read and write at which it changes its process. */
  path(from: number, to: number): number[] {
    const path = [from, to];
    for (let step = to; this.processOf(step) !== this.processOf(from);) {
      const previous = this.previous[step] as number;
      const staysInProcess = previous >= 0 && this.precedes(from, previous);
      if (!staysInProcess) path.push(step, this.sources[step] as number);
      step = staysInProcess ? previous : (this.sources[step] as number);
    }
    return path;
  }

  private processOf(step: number): number {
    return (this.steps[step] as RegisterStep).process;
  }
}
