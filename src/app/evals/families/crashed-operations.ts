/**
 * Registers with a small value domain, updated by writes and compare-and-set. Some operations never complete and may
 * take effect at any later time. Each read is plausible in isolation, yet one key's history is not linearizable. An
 * exhaustive search, which tracks every state reachable by some order of the operations so far, identifies that key.
 */
import type { Prng } from '../../../kernel/prng.ts';
import { type Family, type Instance, pick, upTo } from './family.ts';

export const crashedOperations: Family = {
  name: 'crashed-operations',
  unit: 'keys',
  sizeMin: 1,
  sizeMax: 4000,
  generate,
};

/** As in Jepsen tests: many short histories, each with a few operations that never complete. */
const OPERATIONS_PER_KEY = 50;
const CLIENTS = 4;
const VALUES = 3;
const LOST_WRITES = 24;
const FILE = 'history.jsonl';

interface Operation {
  readonly process: string;
  readonly f: 'read' | 'write' | 'cas';
  readonly start: number;
  readonly end: number;
  readonly outcome: 'ok' | 'failed' | 'open';
  /** The value read or written; for compare-and-set, the expected value and then the new value. */
  readonly values: readonly number[];
}

function generate(keys: number, rng: Prng): Instance {
  const histories = upTo(keys).map(() => run(OPERATIONS_PER_KEY, rng));
  const first = rng.nextInt(keys);
  // One instance in eight has no violation. Not every history has a read that can be corrupted, so try them in turn.
  const corrupted = upTo(rng.nextInt(8) === 0 ? 0 : keys).find((step) =>
    corruptRead(histories[(first + step) % keys] ?? [], rng),
  );
  const key = corrupted === undefined ? 'none' : `k${((first + corrupted) % keys) + 1}`;
  for (const operations of histories) operations.push(...lostWrites(rng));
  const lines = histories
    .flatMap((operations, index) =>
      operations.map((each) => ({ start: each.start, text: render(each, `k${index + 1}`) })),
    )
    .sort((a, b) => a.start - b.start);
  return {
    question:
      `The file ${FILE} records ${lines.length} operations of clients on ${keys} keys of a store, one JSON object a line. All keys are 0 at first. A cas with input [a, b] ` +
      'replaces a by b. An operation with outcome "failed" certainly had no effect; one with outcome "open" was never answered, and may have taken effect at any time after ' +
      'its start, or never. Give key, the one whose operations are not linearizable, or none if all are.',
    answer: { key },
    grading: {},
    files: { [FILE]: `${lines.map(({ text }) => text).join('\n')}\n` },
    calls: [
      {
        tool: 'check_history',
        input: { path: FILE, model: 'kv', initial: 0 },
        finds: { key: 'witness.key | or "none"' },
      },
    ],
  };
}

function render({ process, f, start, end, outcome, values }: Operation, key: string): string {
  const value = f === 'cas' ? values : values[0];
  const times = { start_ns: start, ...(outcome === 'open' ? {} : { end_ns: end }) };
  return JSON.stringify({
    process: `${key}-${process}`,
    f,
    key,
    [f === 'read' ? 'output' : 'input']: value,
    ...times,
    outcome,
  });
}

/** Each operation takes effect at a sampled instant, so the history is linearizable by construction. */
function run(count: number, rng: Prng): Operation[] {
  const freeAt = upTo(CLIENTS).map(() => rng.nextInt(50));
  const crashes = upTo(CLIENTS).map(() => 0);
  const planned = upTo(count).map(() => {
    const client = freeAt.indexOf(Math.min(...freeAt));
    const start = (freeAt[client] as number) + 1 + rng.nextInt(15);
    const end = start + 5 + rng.nextInt(80);
    const f = pick(['read', 'read', 'write', 'cas', 'cas'] as const, rng);
    const isOpen = f !== 'read' && rng.nextInt(8) === 0;
    const process = `c${client + 1}.${crashes[client]}`;
    if (isOpen) crashes[client] = (crashes[client] as number) + 1;
    freeAt[client] = end;
    return { process, f, start, end, isOpen, effect: start + rng.nextFloat() * (end - start) * (isOpen ? 20 : 1) };
  });
  let current = 0;
  const operations = planned
    .sort((a, b) => a.effect - b.effect)
    .map(({ process, f, start, end, isOpen }): Operation => {
      const each = { process, f, start, end };
      const before = current;
      const newValue = rng.nextInt(VALUES);
      if (each.f === 'read') return { ...each, outcome: 'ok', values: [before] };
      const expected = rng.nextInt(4) === 0 ? rng.nextInt(VALUES) : before;
      const isDone = (each.f === 'write' || expected === before) && !(isOpen && rng.nextInt(2) === 0);
      if (isDone) current = newValue;
      const outcome = isOpen ? 'open' : isDone ? 'ok' : 'failed';
      return { ...each, outcome, values: each.f === 'write' ? [newValue] : [expected, newValue] };
    });
  return operations.sort((a, b) => a.start - b.start);
}

/**
 * Writes that never complete, with values that are never read. They do not change the verdict, since each may have had
 * no effect, but each doubles the work of a naive search.
 */
function lostWrites(rng: Prng): Operation[] {
  return upTo(LOST_WRITES).map((index) => {
    const start = rng.nextInt(200);
    return { process: `lost.${index}`, f: 'write', start, end: start, outcome: 'open', values: [VALUES + index] };
  });
}

/** Changes one read to return another written value, so that the history is no longer linearizable. */
function corruptRead(operations: Operation[], rng: Prng): boolean {
  const from = Math.floor(operations.length / 2);
  for (const _ of upTo(60)) {
    const index = from + rng.nextInt(operations.length - from);
    const read = operations[index] as Operation;
    if (read.f !== 'read') continue;
    const value = ((read.values[0] as number) + 1 + rng.nextInt(VALUES - 1)) % VALUES;
    operations[index] = { ...read, values: [value] };
    if (isPlausible(operations, index, value) && !isLinearizable(operations)) return true;
    operations[index] = read;
  }
  return false;
}

/** Whether a write of the value could still be visible to the read, considered in isolation. */
function isPlausible(operations: readonly Operation[], index: number, value: number): boolean {
  const read = operations[index] as Operation;
  const writers = operations.filter(
    ({ f, outcome, values, start }) =>
      f !== 'read' && outcome !== 'failed' && values.at(-1) === value && start < read.end,
  );
  const isOverwritten = (writer: Operation): boolean =>
    writer.outcome === 'ok' &&
    operations.some(
      ({ f, outcome, start, end }) => f !== 'read' && outcome === 'ok' && start > writer.end && end < read.start,
    );
  return writers.some((writer) => !isOverwritten(writer));
}

/** A reachable state: the value, and which running and open operations have taken effect. */
interface State {
  readonly value: number;
  readonly done: ReadonlySet<Operation>;
  /** Counts of the open operations used, by kind, since identical open operations are interchangeable. */
  readonly used: Readonly<Record<string, number>>;
}

function isLinearizable(operations: readonly Operation[]): boolean {
  const relevant = operations.filter(({ outcome }) => outcome !== 'failed');
  const moments = relevant
    .flatMap((each) => [
      { at: each.start, each, isEnd: false },
      ...(each.outcome === 'ok' ? [{ at: each.end, each, isEnd: true }] : []),
    ])
    // Operations that touch at an endpoint count as concurrent.
    .sort((a, b) => a.at - b.at || Number(a.isEnd) - Number(b.isEnd));
  const running = new Set<Operation>();
  const open = new Map<string, { readonly operation: Operation; count: number }>();
  let states: State[] = [{ value: 0, done: new Set(), used: {} }];
  for (const { each, isEnd } of moments) {
    const kind = `${each.f} ${each.values.join()}`;
    if (!isEnd && each.outcome === 'open') open.set(kind, { operation: each, count: (open.get(kind)?.count ?? 0) + 1 });
    else if (!isEnd) running.add(each);
    else {
      states = reachable(states, running, open)
        .filter(({ done }) => done.has(each))
        .map((state) => ({ ...state, done: new Set([...state.done].filter((other) => other !== each)) }));
      running.delete(each);
    }
  }
  return states.length > 0;
}

function reachable(
  from: readonly State[],
  running: ReadonlySet<Operation>,
  open: ReadonlyMap<string, { readonly operation: Operation; readonly count: number }>,
): State[] {
  const found = new Map<string, State[]>();
  const ids = new Map([...running].map((operation, index) => [operation, index]));
  const stack = [...from];
  while (stack.length > 0) {
    const state = stack.pop() as State;
    const { value, done, used } = state;
    const doneIds = [...done].map((each) => ids.get(each) ?? 0).sort((a, b) => a - b);
    const key = `${value} ${doneIds.join()}`;
    const similar = found.get(key) ?? [];
    // A state that has used no more open operations than this state subsumes it.
    if (similar.some((other) => usesNoMore(other, state))) continue;
    found.set(key, [...similar.filter((other) => !usesNoMore(state, other)), state]);
    for (const operation of running) {
      const next = done.has(operation) ? undefined : apply(operation, value);
      if (next !== undefined) stack.push({ value: next, done: new Set([...done, operation]), used });
    }
    for (const [kind, { operation, count }] of open) {
      const next = (used[kind] ?? 0) < count ? apply(operation, value) : undefined;
      if (next !== undefined && next !== value) {
        stack.push({ value: next, done, used: { ...used, [kind]: (used[kind] ?? 0) + 1 } });
      }
    }
  }
  return [...found.values()].flat();
}

function usesNoMore(a: State, b: State): boolean {
  return Object.entries(a.used).every(([kind, count]) => count <= (b.used[kind] ?? 0));
}

function apply({ f, values }: Operation, value: number): number | undefined {
  const [first, second] = values;
  if (f === 'write') return first;
  return first === value ? (second ?? value) : undefined;
}
