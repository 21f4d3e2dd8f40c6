/**
 * Finds the parts of a long register history that may violate a model, as small tables for the exact check. A part has
 * only constraints of the whole history, so its violation is one of the whole history. Only reads with at most one
 * candidate write count, except before a read of the initial value.
 *
 * The scans take linear time: reads of unwritten values, and reads that contradict what their process saw before.
 * `causal-suspect.ts` follows chains through other processes.
 */
import type { Budget } from '../../../kernel/budget.ts';
import { causalSuspect } from './causal-suspect.ts';
import { INITIAL, internAll, type RegisterStep, type RegisterTable } from './register-table.ts';
import { type Sources, UNDECIDED } from './register-views.ts';

/** Returns one table for each shape of suspect, since equal shapes have equal verdicts. */
export function suspectTables(table: RegisterTable, budget: Budget): RegisterTable[] {
  const { sources, observers, unwritten } = certainReads(table);
  const byShape = new Map<string, RegisterTable>();
  const add = (suspect: readonly number[]): void => {
    const steps = new Set(suspect.filter((step) => step >= 0));
    // An open compare-and-set has read a value only if another step observed it.
    for (const step of steps) steps.add(observers.get(step) ?? step);
    addPart(partOf(table, steps));
  };
  const addPart = (part: RegisterTable): void => {
    const shape = part.steps.map((each) => [each.process, each.register, each.isWrite, each.sources, isOpen(each)]);
    const key = JSON.stringify(shape);
    if (!byShape.has(key)) byShape.set(key, part);
  };
  for (const read of unwritten) add([read]);
  const overwrites = nextOwnWrites(table);
  for (const own of table.processes) {
    for (const suspect of sessionSuspects(table, sources, overwrites, own)) if (budget.spend()) add(suspect);
    for (const part of returnsToInitial(table, own)) if (budget.spend()) addPart(part);
  }
  const chain = causalSuspect(table, sources, budget);
  if (chain !== undefined) add(chain);
  return [...byShape.values()];
}

/**
 * Yields the parts in which `own` reads a value that several steps wrote, and then an initial value that nobody wrote.
 * Every candidate write gives the same conflict, so the part has only one of them.
 */
function* returnsToInitial(table: RegisterTable, own: readonly number[]): Generator<RegisterTable> {
  const { steps } = table;
  /** By register: the first such read, and its candidate. */
  const seen = new Map<number, readonly [read: number, write: number]>();
  for (const index of own) {
    const step = steps[index] as RegisterStep;
    const { process, register, sources = [] } = step;
    if (isOpen(step)) continue;
    const earlier = seen.get(register);
    if (earlier !== undefined && sources.length === 1 && sources[0] === INITIAL) {
      const [read, write] = earlier;
      const assumed = new Map([
        [read, [write]],
        [write, undefined],
      ]);
      yield partOf(table, new Set([write, read, index]), assumed);
    } else if (earlier === undefined && sources.length > 1 && !sources.includes(INITIAL)) {
      // A later write of the same process would add a conflict that the other candidates do not have.
      const write = sources.find((each) => steps[each]?.process !== process || each < index);
      if (write !== undefined) seen.set(register, [index, write]);
    }
  }
}

function isOpen({ entry }: RegisterStep): boolean {
  return entry.operation.completed === Infinity;
}

function certainReads({ steps }: RegisterTable): {
  readonly sources: Sources;
  /** For an open write, the first step that proves its effect. */
  readonly observers: ReadonlyMap<number, number>;
  readonly unwritten: readonly number[];
} {
  const sources = new Int32Array(steps.length).fill(UNDECIDED);
  const observers = new Map<number, number>();
  const unwritten: number[] = [];
  const pending = [...steps.keys()].filter((step) => !isOpen(steps[step] as RegisterStep));
  for (const read of pending) {
    const candidates = steps[read]?.sources;
    if (candidates?.length === 0) unwritten.push(read);
    if (candidates?.length !== 1) continue;
    const source = candidates[0] as number;
    sources[read] = source;
    if (source === INITIAL || !isOpen(steps[source] as RegisterStep) || observers.has(source)) continue;
    observers.set(source, read);
    pending.push(source);
  }
  return { sources, observers, unwritten };
}

/** A step whose write is not certain, or not in the part, no longer counts as a read. `assumed` replaces candidates. */
function partOf(
  table: RegisterTable,
  selected: ReadonlySet<number>,
  assumed?: ReadonlyMap<number, RegisterStep['sources']>,
): RegisterTable {
  const sorted = [...selected].sort((a, b) => a - b);
  const indexes = new Map([[INITIAL, INITIAL], ...sorted.map((step, index) => [step, index] as const)]);
  const whole = sorted.map((index) => {
    const step = table.steps[index] as RegisterStep;
    return assumed?.has(index) ? { ...step, sources: assumed.get(index) } : step;
  });
  const processes = internAll(whole.map(({ process }) => process));
  const registers = internAll(whole.map(({ register }) => register));
  const steps = whole.map((step, index): RegisterStep => {
    const isKept =
      step.sources !== undefined && step.sources.length < 2 && step.sources.every((each) => indexes.has(each));
    return {
      ...step,
      process: processes[index] as number,
      register: registers[index] as number,
      sources: isKept ? step.sources?.map((each) => indexes.get(each) as number) : undefined,
    };
  });
  const writes = [...steps.keys()].filter((index) => steps[index]?.isWrite);
  return {
    steps,
    processes: [...Map.groupBy(steps.keys(), (index) => processes[index]).values()],
    writes: Map.groupBy(writes, (index) => registers[index] as number),
  };
}

/** For each write, the next write of its process to the same register. */
function nextOwnWrites({ steps, writes }: RegisterTable): ReadonlyMap<number, number> {
  const next = new Map<number, number>();
  for (const ofRegister of writes.values()) {
    for (const own of Map.groupBy(ofRegister, (write) => steps[write]?.process).values()) {
      for (let at = 1; at < own.length; at++) next.set(own[at - 1] as number, own[at] as number);
    }
  }
  return next;
}

/** Yields each read of `own` with the steps which show that its value was already overwritten, or not yet written. */
function* sessionSuspects(
  { steps }: RegisterTable,
  sources: Sources,
  overwrites: ReadonlyMap<number, number>,
  own: readonly number[],
): Generator<readonly number[]> {
  /** By register: the last write, and the last read of a written value. */
  const lastWrite = new Map<number, number>();
  const lastRead = new Map<number, number>();
  /** By write: the first read of it. */
  const firstRead = new Map<number, number>();
  /** By writing process: the read of its latest write. */
  const latestRead = new Map<number, number>();
  const sourceOf = (read: number): number => sources[read] as number;
  for (const step of own) {
    const { process, register, isWrite } = steps[step] as RegisterStep;
    const source = sourceOf(step);
    const writer = steps[source]?.process;
    const written = lastWrite.get(register);
    if (isWrite) lastWrite.set(register, step);
    if (source === UNDECIDED) continue;
    const read = lastRead.get(register);
    const earlier = firstRead.get(source);
    const isInitial = source === INITIAL;
    if (writer === process && source > step) yield [step, source];
    if (written !== undefined && written !== source) {
      if (isInitial || writer === process) yield [step, source, written];
      else if (earlier !== undefined && earlier < written) yield [step, source, written, earlier];
    }
    if (read !== undefined && sourceOf(read) !== source && (isInitial || earlier !== undefined))
      yield [step, source, read, sourceOf(read), earlier ?? step];
    if (writer === undefined) continue;
    const latest = latestRead.get(writer);
    const overwrite = overwrites.get(source) ?? Infinity;
    if (latest !== undefined && overwrite <= sourceOf(latest))
      yield [step, source, overwrite, latest, sourceOf(latest)];
    if (latest === undefined || source > sourceOf(latest)) latestRead.set(writer, step);
    if (earlier === undefined) firstRead.set(source, step);
    lastRead.set(register, step);
  }
}
