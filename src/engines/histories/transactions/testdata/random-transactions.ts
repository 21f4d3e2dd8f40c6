/** Random small transactional histories for tests, from a simulated store that occasionally returns a wrong value. */
import type { Prng } from '../../../../kernel/prng.ts';
import type { History, Operation, Outcome, Value } from '../../history.ts';
import type { Workload } from '../transaction-table.ts';

export interface TransactionShape {
  readonly workload: Workload;
  readonly transactions: number;
  readonly processes: number;
  readonly keys: number;
  /** Maximum number of micro-operations per transaction. */
  readonly microOperationsMax: number;
  /** Out of ten reads, the number that return a stale or otherwise wrong value. */
  readonly wrongInTen: number;
  /** Out of ten transactions, the numbers that fail and that stay open. */
  readonly failedInTen: number;
  readonly openInTen: number;
}

/** A read whose result is replaced by a random state of its key once all states are known. */
interface FaultyRead {
  readonly output: Value[];
  readonly index: number;
  readonly key: number;
}

type Draft = { -readonly [Name in keyof Operation]: Operation[Name] };

export function randomTransactions(rng: Prng, shape: TransactionShape): History {
  const operations: Draft[] = [];
  const running: (Draft | undefined)[] = Array.from({ length: shape.processes });
  const names = running.map((_, index) => index);
  /** Every state of each key, including some from transactions that did not take effect. */
  const states: Value[][] = Array.from({ length: shape.keys }, () => [null]);
  const faultyReads: FaultyRead[] = [];
  let event = 0;
  let nextName = shape.processes;
  while (operations.length < shape.transactions || running.some((draft) => draft !== undefined)) {
    const at = rng.nextInt(shape.processes);
    const draft = running[at];
    if (draft === undefined) {
      if (operations.length === shape.transactions) continue;
      const opened = invoke(rng, shape, states, faultyReads, operations.length, names[at] ?? 0, event++);
      operations.push(opened);
      running[at] = opened;
      continue;
    }
    running[at] = undefined;
    if (draft.outcome === 'open') names[at] = nextName++;
    else draft.completed = event++;
  }
  for (const { output, index, key } of faultyReads) {
    const possible = states[key] ?? [];
    output[index] = ['r', key, possible[rng.nextInt(possible.length)] ?? null];
  }
  return { operations, processes: Array.from({ length: nextName }, (_, index) => `${index}`), remarks: [] };
}

/** The transaction takes effect at its invocation. */
function invoke(
  rng: Prng,
  shape: TransactionShape,
  states: Value[][],
  faultyReads: FaultyRead[],
  id: number,
  process: number,
  event: number,
): Draft {
  const outcome = outcomeOf(rng, shape);
  const takesEffect = outcome === 'ok' || (outcome === 'open' && rng.nextInt(2) === 0);
  const isList = shape.workload === 'list-append';
  const input: Value[] = [];
  const output: Value[] = [];
  const written = new Map<number, Value>();
  const read = new Set<number>();
  const length = 1 + rng.nextInt(shape.microOperationsMax);
  for (let index = 0; index < length; index++) {
    const key = rng.nextInt(shape.keys);
    const history = states[key] ?? [];
    const now = written.get(key) ?? history[history.length - 1] ?? null;
    if (rng.nextInt(2) === 0) {
      const value = id * 10 + index;
      const micro = [isList ? 'append' : 'w', key, value];
      input.push(micro);
      output.push(micro);
      written.set(key, isList ? [...((now ?? []) as Value[]), value] : value);
      continue;
    }
    // A wrong repeated read violates nearly every model, so keep it rare.
    const isRepeated = written.has(key) || read.has(key);
    if (rng.nextInt(10) < shape.wrongInTen && (!isRepeated || rng.nextInt(8) === 0)) faultyReads.push({ output, index, key });
    read.add(key);
    input.push(['r', key, null]);
    output.push(['r', key, now]);
  }
  // Aborted writes occasionally become readable, but never become the current state.
  for (const [key, value] of written) {
    if (takesEffect) states[key]?.push(value);
    else if (rng.nextInt(4) === 0) states[key]?.splice(0, 0, value);
  }
  return {
    id,
    process,
    f: 'txn',
    key: undefined,
    input,
    output: outcome === 'ok' ? output : null,
    outcome,
    invoked: event,
    completed: Infinity,
    invokedLine: event + 1,
  };
}

function outcomeOf(rng: Prng, { failedInTen, openInTen }: TransactionShape): Outcome {
  const chance = rng.nextInt(10);
  if (chance < failedInTen) return 'failed';
  return chance < failedInTen + openInTen ? 'open' : 'ok';
}
