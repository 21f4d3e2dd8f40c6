/**
 * Random small histories for tests: a few processes operate on one object. Some operations stay open, and some
 * histories contain stale results.
 */
import type { Prng } from '../../../kernel/prng.ts';
import type { History, Operation, Outcome, Value } from '../history.ts';
import { type ModelSpec, modelOf } from '../models/catalog.ts';

export interface RandomObject {
  readonly name: string;
  readonly spec: ModelSpec;
  /** Generates an invocation. */
  readonly invoke: (rng: Prng, serial: number) => Pick<Operation, 'f' | 'input'> & { readonly key?: Value };
  /** The result of an invocation, given the model state before it. */
  readonly respond: (state: Value, invocation: Pick<Operation, 'f' | 'input'>) => Value;
}

export interface RandomShape {
  readonly operations: number;
  readonly processes: number;
  /** One in this many operations stays open. */
  readonly openOneIn: number;
  /** One in this many histories has stale results. */
  readonly faultyOneIn: number;
}

type Draft = { -readonly [Name in keyof Operation]: Operation[Name] };

export function randomHistory(rng: Prng, object: RandomObject, shape: RandomShape): History {
  const model = modelOf(object.spec);
  const operations: Draft[] = [];
  const states: Value[] = [model.initial];
  const isFaulty = rng.nextInt(shape.faultyOneIn) === 0;
  const running: (Draft | undefined)[] = Array.from({ length: shape.processes });
  const names = running.map((_, index) => index);
  let event = 0;
  let nextName = running.length;
  while (operations.length < shape.operations || running.some((draft) => draft !== undefined)) {
    const process = rng.nextInt(shape.processes);
    const draft = running[process];
    if (draft === undefined) {
      if (operations.length === shape.operations) continue;
      const invocation = object.invoke(rng, operations.length);
      const opened = openOperation(operations.length, names[process] as number, invocation, event++);
      operations.push(opened);
      running[process] = opened;
    } else if (draft.completed === Infinity) {
      // The operation takes effect now and completes in a later iteration.
      draft.completed = -1;
      applyTo(states, draft, object, model, isFaulty && rng.nextInt(2) === 0 ? rng : undefined);
    } else {
      finish(draft, event++, rng.nextInt(shape.openOneIn) === 0 ? 'open' : draft.outcome);
      running[process] = undefined;
      if (draft.outcome === 'open') names[process] = nextName++;
    }
  }
  return { operations, processes: Array.from({ length: nextName }, (_, index) => `${index}`), remarks: [] };
}

function openOperation(
  id: number,
  process: number,
  { f, input, key }: ReturnType<RandomObject['invoke']>,
  event: number,
): Draft {
  const line = event + 1;
  return {
    id,
    process,
    f,
    key,
    input,
    output: null,
    outcome: 'ok',
    invoked: event,
    completed: Infinity,
    invokedLine: line,
  };
}

/** Applies the operation to the current state. With `faultRng`, its result comes from a random earlier state. */
function applyTo(
  states: Value[],
  draft: Draft,
  object: RandomObject,
  model: ReturnType<typeof modelOf>,
  faultRng: Prng | undefined,
): void {
  const now = states[states.length - 1] ?? null;
  const seen = faultRng === undefined ? now : (states[faultRng.nextInt(states.length)] ?? null);
  draft.output = object.respond(seen, draft);
  const action = model.interpret({ ...draft, completed: draft.invoked + 1 });
  const after = action === undefined ? now : model.step(now, action);
  // An illegal operation fails, unless a fault is being injected.
  if (after === undefined && faultRng === undefined) draft.outcome = 'failed';
  if (after !== undefined) states.push(after);
}

function finish(draft: Draft, event: number, outcome: Outcome): void {
  draft.outcome = outcome;
  draft.completed = outcome === 'open' ? Infinity : event;
  if (outcome !== 'ok') draft.output = null;
  if (outcome !== 'open') draft.completedLine = event + 1;
}

const pick = <T>(rng: Prng, choices: readonly [T, ...T[]]): T => choices[rng.nextInt(choices.length)] as T;
const small = (rng: Prng): number => rng.nextInt(3);
const asList = (state: Value): readonly Value[] => (Array.isArray(state) ? (state as readonly Value[]) : []);
const isIn = (state: Value, value: Value): boolean => asList(state).includes(value);
const fieldOf = (state: Value, name: string): Value | undefined =>
  typeof state === 'object' && state !== null && !Array.isArray(state)
    ? (state as Readonly<Record<string, Value>>)[name]
    : undefined;

/** Fills in the results of a transaction's reads. */
const fillReads = (state: Value, micros: Value, unwritten: Value): Value => {
  const local: Record<string, Value> = {};
  return asList(micros).map((micro) => {
    const [verb = null, key = null, value = null] = asList(micro);
    const name = JSON.stringify(key);
    const current = local[name] ?? fieldOf(state, name) ?? unwritten;
    if (verb === 'r') return [verb, key, current];
    local[name] = verb === 'w' ? value : [...asList(current), value];
    return [verb, key, value];
  });
};

const queueOf = (
  name: 'fifo-queue' | 'stack' | 'unordered-queue',
  put: string,
  take: string,
  unique: boolean,
): RandomObject => ({
  name: `${name} ${unique ? 'of unique elements' : 'of repeated elements'}`,
  spec: { name },
  invoke: (rng, serial) =>
    rng.nextInt(2) === 0 ? { f: put, input: unique ? serial : small(rng) } : { f: take, input: null },
  respond: (state, { f }) => {
    if (f === put) return null;
    const elements = name === 'unordered-queue' ? asList(asList(state)[0] ?? null) : asList(state);
    return (name === 'stack' ? elements[elements.length - 1] : elements[0]) ?? null;
  },
});

const registerOf = (failedCasObserves: boolean): RandomObject => ({
  name: `cas-register${failedCasObserves ? ', failed compare-and-sets observed' : ''}`,
  spec: { name: 'cas-register', failedCasObserves },
  invoke: (rng) =>
    pick<{ f: string; input: Value }>(rng, [
      { f: 'read', input: null },
      { f: 'write', input: small(rng) },
      { f: 'cas', input: [small(rng), small(rng)] },
    ]),
  respond: (state, { f }) => (f === 'read' ? state : null),
});

const FRAGMENTS = ['a', 'b', 'ab'] as const;

export const RANDOM_OBJECTS: readonly RandomObject[] = [
  {
    name: 'register of unique values',
    spec: { name: 'register' },
    invoke: (rng, serial) => (rng.nextInt(2) === 0 ? { f: 'write', input: serial } : { f: 'read', input: null }),
    respond: (state, { f }) => (f === 'read' ? state : null),
  },
  {
    name: 'register of repeated values',
    spec: { name: 'register', initial: 0 },
    invoke: (rng) => (rng.nextInt(2) === 0 ? { f: 'write', input: small(rng) } : { f: 'read', input: null }),
    respond: (state, { f }) => (f === 'read' ? state : null),
  },
  {
    name: 'register of unique values with compare-and-sets',
    spec: { name: 'cas-register' },
    invoke: (rng, serial) =>
      pick<{ f: string; input: Value }>(rng, [
        { f: 'read', input: null },
        { f: 'write', input: serial },
        // The expected value is usually a recent write.
        { f: 'cas', input: [serial < 2 ? null : serial - 1 - rng.nextInt(2), serial] },
      ]),
    respond: (state, { f }) => (f === 'read' ? state : null),
  },
  registerOf(false),
  registerOf(true),
  {
    name: 'kv',
    spec: { name: 'kv', initial: '' },
    invoke: (rng) => ({
      key: rng.nextInt(2),
      ...pick<{ f: string; input: Value }>(rng, [
        { f: 'get', input: null },
        { f: 'get', input: null },
        { f: 'put', input: pick(rng, FRAGMENTS) },
        { f: 'append', input: pick(rng, FRAGMENTS) },
        { f: 'append', input: pick(rng, FRAGMENTS) },
        { f: 'delete', input: null },
        { f: 'cas', input: [pick(rng, FRAGMENTS), pick(rng, FRAGMENTS)] },
      ]),
    }),
    respond: (state, { f }) => (f === 'get' ? state : null),
  },
  {
    name: 'multi-register',
    spec: { name: 'multi-register', initial: 0 },
    invoke: (rng) => ({
      f: 'txn',
      input: Array.from({ length: 1 + rng.nextInt(2) }, () => [
        pick(rng, ['r', 'w']),
        pick(rng, ['x', 'y']),
        small(rng),
      ]),
    }),
    respond: (state, { input }) => fillReads(state, input, 0),
  },
  {
    name: 'counter',
    spec: { name: 'counter' },
    invoke: (rng) =>
      pick<{ f: string; input: Value }>(rng, [
        { f: 'read', input: null },
        { f: 'inc', input: null },
        { f: 'add', input: 1 + small(rng) },
        { f: 'dec', input: 1 },
      ]),
    respond: (state, { f }) => (f === 'read' ? state : null),
  },
  {
    name: 'bank',
    spec: { name: 'bank', initial: { 0: 2, 1: 0, 2: 1 } },
    invoke: (rng) =>
      rng.nextInt(2) === 0
        ? { f: 'read', input: null }
        : { f: 'transfer', input: { from: small(rng), to: small(rng), amount: 1 + small(rng) } },
    respond: (state, { f }) => (f === 'read' ? state : null),
  },
  {
    name: 'set by element',
    spec: { name: 'set' },
    invoke: (rng) => ({ f: pick(rng, ['add', 'remove', 'contains']), input: small(rng) }),
    respond: (state, { f, input }) => (f === 'add' ? !isIn(state, input) : isIn(state, input)),
  },
  {
    name: 'set read as a whole',
    spec: { name: 'set' },
    invoke: (rng) => {
      const f = pick(rng, ['add', 'add', 'remove', 'read', 'read']);
      return { f, input: f === 'read' ? null : small(rng) };
    },
    respond: (state, { f }) => (f === 'read' ? state : null),
  },
  {
    name: 'growing set',
    spec: { name: 'set' },
    invoke: (rng, serial) => (rng.nextInt(2) === 0 ? { f: 'add', input: serial } : { f: 'read', input: null }),
    respond: (state, { f }) => (f === 'read' ? state : null),
  },
  queueOf('fifo-queue', 'enqueue', 'dequeue', true),
  queueOf('fifo-queue', 'enqueue', 'dequeue', false),
  queueOf('unordered-queue', 'enqueue', 'dequeue', true),
  queueOf('unordered-queue', 'enqueue', 'dequeue', false),
  queueOf('stack', 'push', 'pop', true),
  queueOf('stack', 'push', 'pop', false),
  {
    name: 'mutex',
    spec: { name: 'mutex' },
    invoke: (rng) => ({ f: pick(rng, ['acquire', 'release']), input: null }),
    respond: () => null,
  },
  {
    name: 'list-append',
    spec: { name: 'list-append' },
    invoke: (rng, serial) => ({
      f: 'txn',
      input: Array.from({ length: 1 + rng.nextInt(2) }, (_, index) => {
        const key = pick(rng, ['x', 'y']);
        return rng.nextInt(2) === 0 ? ['r', key, null] : ['append', key, 10 * serial + index];
      }),
    }),
    respond: (state, { input }) => fillReads(state, input, []),
  },
  {
    name: 'append-only list',
    spec: { name: 'list-append' },
    invoke: (rng, serial) =>
      rng.nextInt(2) === 0 ? { f: 'txn', input: [['append', 'x', serial]] } : { f: 'txn', input: [['r', 'x', null]] },
    respond: (state, { input }) => fillReads(state, input, []),
  },
  {
    name: 'a traffic light given as a table',
    spec: {
      name: 'table',
      initial: 'red',
      rows: [
        { from: 'red', f: 'next', to: 'green' },
        { from: 'green', f: 'next', to: 'amber' },
        { from: 'amber', f: 'next', to: 'red' },
        { from: 'red', f: 'look', output: 'stop', to: 'red' },
        { from: 'amber', f: 'look', output: 'stop', to: 'amber' },
        { from: 'green', f: 'look', output: 'go', to: 'green' },
        { from: 'green', f: 'fail', to: 'red' },
        { from: 'green', f: 'fail', to: 'amber' },
      ],
    },
    invoke: (rng) => ({ f: pick(rng, ['next', 'look', 'look', 'fail']), input: null }),
    respond: (state, { f }) => (f === 'look' ? (isIn(state, 'green') ? 'go' : 'stop') : null),
  },
];
