/**
 * Sequential specifications of the built-in models, written without the models' code, and a checker that tries every
 * order of the recorded operations. The other tests of the search algorithms trust the models; these do not.
 */
import type { Prng } from '../../../../kernel/prng.ts';
import type { History, Operation, Value } from '../../history.ts';
import type { ModelSpec } from '../../models/catalog.ts';

type Request = Pick<Operation, 'f' | 'input'>;

export interface ReferenceObject<State = unknown> {
  readonly spec: ModelSpec;
  readonly initial: State;
  readonly request: () => Request;
  /** Every possible [next state, output]; none if the request cannot succeed in this state. */
  perform(state: State, request: Request): readonly (readonly [State, Value])[];
}

const pick = <Item>(rng: Prng, items: readonly Item[]): Item => items[rng.nextInt(items.length)] as Item;
const oneOf = (rng: Prng, inputs: Readonly<Record<string, () => Value>>) => (): Request => {
  const [f, input] = pick(rng, Object.entries(inputs));
  return { f, input: input() };
};
const none = (): Value => null;

/** Generates either small repeating values or unique values, for which the checker has polynomial fast paths. */
function values(rng: Prng): () => number {
  let last = 0;
  return rng.nextInt(2) === 0 ? () => ++last : () => 1 + rng.nextInt(2);
}

function register(rng: Prng): ReferenceObject<Value> {
  const value = values(rng);
  const cas = (): Value => [pick(rng, [null, 1, 2]), value()];
  return {
    spec: { name: 'cas-register' },
    initial: null,
    request: oneOf(rng, { read: none, get: none, write: value, cas }),
    perform: (state, { f, input }) => {
      if (f !== 'cas') return [f === 'write' ? [input, null] : [state, state]];
      const [expected, next] = input as [Value, Value];
      return expected === state ? [[next, null]] : [];
    },
  };
}

function keyValue(rng: Prng): ReferenceObject<string> {
  const letters = rng.nextInt(2) === 0 ? 'abcdefghijklmnop'.split('') : 'abababababababab'.split('');
  const piece = (): Value => letters.pop() as string;
  return {
    spec: { name: 'kv', initial: '' },
    initial: '',
    request: oneOf(rng, {
      get: none,
      read: none,
      put: piece,
      ...(rng.nextInt(2) === 0 ? { append: piece } : { delete: none }),
    }),
    perform: (state, { f, input }) => {
      const changed = { put: input as string, append: state + (input as string), delete: '' }[f];
      return [changed === undefined ? [state, state] : [changed, null]];
    },
  };
}

function counter(rng: Prng): ReferenceObject<number> {
  const amount = (): number => 1 + rng.nextInt(2);
  return {
    spec: { name: 'counter' },
    initial: 0,
    request: oneOf(rng, {
      read: none,
      add: amount,
      inc: none,
      dec: amount,
      'fetch-add': amount,
      write: amount,
      delete: none,
    }),
    perform: (state, { f, input }) => {
      const n = input as number;
      const results: Record<string, [number, Value]> = {
        read: [state, state],
        add: [state + n, state + n],
        inc: [state + 1, state + 1],
        dec: [state - n, state - n],
        'fetch-add': [state + n, state],
        write: [n, null],
        delete: [0, null],
      };
      return [results[f] as [number, Value]];
    },
  };
}

function set(rng: Prng): ReferenceObject<readonly number[]> {
  const isGrowing = rng.nextInt(2) === 0;
  const element = values(rng);
  const others = isGrowing ? {} : { remove: element, contains: element };
  return {
    spec: { name: 'set' },
    initial: [],
    request: oneOf(rng, { add: element, read: none, ...others }),
    perform: (state, { f, input }) => {
      const has = state.includes(input as number);
      const without = state.filter((each) => each !== input);
      if (f === 'add') return [[[...without, input as number].sort((a, b) => a - b), isGrowing ? null : !has]];
      return [f === 'remove' ? [without, has] : [state, f === 'read' ? state : has]];
    },
  };
}

const queue =
  (name: 'fifo-queue' | 'stack' | 'unordered-queue', put: string, take: string) =>
  (rng: Prng): ReferenceObject<readonly Value[]> => ({
    spec: { name },
    initial: [],
    request: oneOf(rng, { [put]: values(rng), [take]: none }),
    perform: (state, { f, input }) => {
      if (f === put) return [[[...state, input], null]];
      if (state.length === 0) return [[state, null]];
      const positions = { 'fifo-queue': [0], stack: [state.length - 1], 'unordered-queue': [...state.keys()] }[name];
      return positions.map((position) => [state.toSpliced(position, 1), state[position] as Value]);
    },
  });

function mutex(rng: Prng): ReferenceObject<boolean> {
  return {
    spec: { name: 'mutex' },
    initial: false,
    request: oneOf(rng, { acquire: none, release: none }),
    perform: (isHeld, { f }) => (isHeld === (f === 'release') ? [[!isHeld, null]] : []),
  };
}

function bank(rng: Prng): ReferenceObject<Readonly<Record<string, number>>> {
  const initial = { a: 2, b: 1 };
  const transfer = (): Value => ({
    from: pick(rng, ['a', 'b']),
    to: pick(rng, ['a', 'b']),
    amount: 1 + rng.nextInt(2),
  });
  return {
    spec: { name: 'bank', initial },
    initial,
    request: oneOf(rng, { read: none, transfer }),
    perform: (state, { f, input }) => {
      if (f === 'read') return [[state, state]];
      const { from, to, amount } = input as { from: string; to: string; amount: number };
      const paid = { ...state, [from]: (state[from] as number) - amount };
      return (paid[from] as number) < 0 ? [] : [[{ ...paid, [to]: (paid[to] as number) + amount }, null]];
    },
  };
}

const transactions =
  (name: 'multi-register' | 'list-append') =>
  (rng: Prng): ReferenceObject<Readonly<Record<string, Value>>> => {
    const isList = name === 'list-append';
    const keys = pick(rng, [['x'], ['x', 'y']]);
    let last = 0;
    const micro = (): Value =>
      rng.nextInt(2) === 0 ? ['r', pick(rng, keys), null] : [isList ? 'append' : 'w', pick(rng, keys), ++last];
    return {
      spec: isList ? { name } : { name, initial: 0 },
      initial: isList ? { x: [], y: [] } : { x: 0, y: 0 },
      request: oneOf(rng, { txn: () => keys.map(micro) }),
      perform: (before, { input }) => {
        const state = { ...before };
        const output = (input as [string, string, Value][]).map(([verb, key, value]): Value => {
          if (verb === 'r') return [verb, key, state[key] as Value];
          state[key] = isList ? [...(state[key] as Value[]), value] : value;
          return [verb, key, value];
        });
        return [[state, output]];
      },
    };
  };

/** A random state machine, often nondeterministic. It reuses the operation names of a register with other semantics. */
function table(rng: Prng): ReferenceObject<string> {
  const state = (): string => pick(rng, ['p', 'q', 'r']);
  const rows = Array.from({ length: 3 + rng.nextInt(4) }, (_, index) => {
    const from = index === 0 ? 'p' : state();
    const input = rng.nextInt(2) === 0 ? { input: rng.nextInt(2) } : {};
    return { from, f: pick(rng, ['read', 'write']), ...input, output: rng.nextInt(2), to: pick(rng, [from, state()]) };
  });
  return {
    spec: { name: 'table', initial: 'p', rows },
    initial: 'p',
    request: () => {
      const { f, input = rng.nextInt(2) } = pick(rng, rows);
      return { f, input };
    },
    perform: (current, { f, input }) =>
      rows
        .filter((row) => row.from === current && row.f === f && (row.input ?? input) === input)
        .map(({ to, output }) => [to, output]),
  };
}

export const REFERENCE_OBJECTS: Readonly<Record<string, (rng: Prng) => ReferenceObject>> = {
  'cas-register': register,
  kv: keyValue,
  counter,
  set,
  'fifo-queue': queue('fifo-queue', 'enqueue', 'dequeue'),
  stack: queue('stack', 'push', 'pop'),
  'unordered-queue': queue('unordered-queue', 'enqueue', 'dequeue'),
  mutex,
  bank,
  'multi-register': transactions('multi-register'),
  'list-append': transactions('list-append'),
  table,
};

/** Records three clients using the object. A faulty object sometimes rolls back to an earlier state. */
export function recordHistory(rng: Prng, object: ReferenceObject, length: number): History {
  const isFaulty = rng.nextInt(3) > 0;
  const states = [object.initial];
  const operations: Operation[] = [];
  const clients = [0, 1, 2].map((process) => ({ process, running: -1, hasTakenEffect: false }));
  let processes = clients.length;
  for (let event = 0; operations.length < length || clients.some(({ running }) => running >= 0); ) {
    const client = pick(rng, clients);
    const operation = operations[client.running];
    if (operation === undefined) {
      if (operations.length === length) continue;
      const id = operations.length;
      const times = { invoked: event++, completed: Infinity, invokedLine: event };
      operations.push({
        id,
        process: client.process,
        key: undefined,
        ...object.request(),
        output: null,
        outcome: 'open',
        ...times,
      });
      Object.assign(client, { running: id, hasTakenEffect: false });
    } else if (!client.hasTakenEffect) {
      const from = isFaulty && rng.nextInt(2) === 0 ? pick(rng, states) : states.at(-1);
      const results = object.perform(from, operation);
      const result = results.length === 0 ? undefined : pick(rng, results);
      if (result !== undefined) states.push(result[0]);
      operations[operation.id] = { ...operation, outcome: result ? 'ok' : 'failed', output: result?.[1] ?? null };
      client.hasTakenEffect = true;
    } else {
      const timesOut = rng.nextInt(7) === 0;
      operations[operation.id] = timesOut
        ? { ...operation, outcome: 'open', output: null }
        : { ...operation, completed: event++, completedLine: event };
      if (timesOut) client.process = processes++;
      client.running = -1;
    }
  }
  return { operations, processes: Array.from({ length: processes }, (_, index) => `${index}`), remarks: [] };
}

export type Precedes = (a: Operation, b: Operation) => boolean;
export const REAL_TIME: Precedes = (a, b) => a.completed < b.invoked;
export const PROGRAM_ORDER: Precedes = (a, b) => a.process === b.process && a.invoked < b.invoked;

/** The state at the end of each legal order. Failed operations never happen, and open ones may or may not. */
export function* finalStates(
  object: ReferenceObject,
  operations: readonly Operation[],
  precedes: Precedes,
  state = object.initial,
): Generator<unknown> {
  const remaining = operations.filter(({ outcome }) => outcome !== 'failed');
  if (remaining.every(({ outcome }) => outcome === 'open')) yield state;
  for (const operation of remaining) {
    if (remaining.some((other) => precedes(other, operation))) continue;
    const rest = remaining.filter((other) => other !== operation);
    for (const [next, output] of object.perform(state, operation))
      if (operation.outcome === 'open' || JSON.stringify(output) === JSON.stringify(operation.output))
        yield* finalStates(object, rest, precedes, next);
  }
}

export function verdictByDefinition(
  object: ReferenceObject,
  operations: readonly Operation[],
  precedes: Precedes,
): 'holds' | 'violated' {
  return finalStates(object, operations, precedes).next().done === true ? 'violated' : 'holds';
}
