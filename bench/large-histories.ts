/**
 * Generates large histories of a correct store, with one outstanding operation per client. Each operation takes effect
 * at a random point between its invocation and completion, so the histories are linearizable and strictly serializable.
 */
import type { Prng } from '../src/kernel/prng.ts';

/** Callbacks for the three phases of an operation. */
interface Phases {
  readonly invoke: (client: number, operation: number) => void;
  readonly takeEffect: (client: number, operation: number) => void;
  readonly complete: (client: number, operation: number) => void;
}

function runClients(prng: Prng, operations: number, clients: number, phases: Phases): void {
  const running = new Int32Array(clients).fill(-1);
  const hasTakenEffect = new Uint8Array(clients);
  let invoked = 0;
  let completed = 0;
  while (completed < operations) {
    const client = prng.nextInt(clients);
    const operation = running[client] as number;
    if (operation < 0) {
      if (invoked === operations) continue;
      running[client] = invoked;
      hasTakenEffect[client] = 0;
      phases.invoke(client, invoked++);
    } else if (hasTakenEffect[client] === 0) {
      hasTakenEffect[client] = 1;
      phases.takeEffect(client, operation);
    } else {
      running[client] = -1;
      completed++;
      phases.complete(client, operation);
    }
  }
}

export interface RegisterShape {
  readonly operations: number;
  readonly clients: number;
  /** The number of distinct values. By default, every write is unique. */
  readonly values?: number;
}

/**
 * Generates half reads and half writes, in Porcupine's register benchmark format (see `src/engines/histories/readers`).
 */
export function registerLines(
  prng: Prng,
  { operations, clients, values }: RegisterShape,
  write: (line: string) => void,
): void {
  const isWrite = new Uint8Array(clients);
  const clientValues = new Int32Array(clients);
  let register = 0;
  const line = (kind: 'c' | 'r', client: number, operation: number): void =>
    write(`${kind} ${operation} ${client} ${isWrite[client]} ${clientValues[client]}\n`);
  runClients(prng, operations, clients, {
    invoke: (client, operation) => {
      isWrite[client] = prng.nextInt(2);
      const written = values === undefined ? operation + 1 : prng.nextInt(values);
      clientValues[client] = isWrite[client] === 1 ? written : 0;
      line('c', client, operation);
    },
    takeEffect: (client) => {
      if (isWrite[client] === 1) register = clientValues[client] as number;
      else clientValues[client] = register;
    },
    complete: (client, operation) => line('r', client, operation),
  });
}

export interface TransactionsShape {
  readonly transactions: number;
  readonly clients: number;
}

const KEYS_IN_USE = 10;
const ELEMENTS_PER_KEY = 32;
const MICRO_OPERATIONS_MAX = 4;

/** `element` is undefined for a read. */
interface MicroOperation {
  readonly key: number;
  readonly element: number | undefined;
}

/**
 * Generates list-append transactions of one to four micro-operations in Jepsen's EDN format. As in Jepsen's workload,
 * ten keys are active at a time, and a key is retired after 32 appends.
 */
export function appendLines(
  prng: Prng,
  { transactions, clients }: TransactionsShape,
  write: (line: string) => void,
): void {
  const lists: number[][] = Array.from({ length: KEYS_IN_USE }, () => []);
  const keysInUse = lists.map((_, key) => key);
  const appendCounts = new Int32Array(KEYS_IN_USE);
  const pending: (readonly MicroOperation[])[] = Array.from({ length: clients }, () => []);
  const results: string[] = Array.from({ length: clients }, () => '');
  let elements = 0;
  const randomMicroOperation = (): MicroOperation => {
    const slot = prng.nextInt(KEYS_IN_USE);
    if (prng.nextInt(2) === 0) return { key: keysInUse[slot] as number, element: undefined };
    if (appendCounts[slot] === ELEMENTS_PER_KEY) {
      appendCounts[slot] = 0;
      keysInUse[slot] = lists.push([]) - 1;
    }
    appendCounts[slot] = (appendCounts[slot] as number) + 1;
    return { key: keysInUse[slot] as number, element: ++elements };
  };
  const line = (type: string, client: number, micros: string): void =>
    write(`{:type :${type}, :process ${client}, :f :txn, :value [${micros}]}\n`);
  runClients(prng, transactions, clients, {
    invoke: (client) => {
      const micros = Array.from({ length: 1 + prng.nextInt(MICRO_OPERATIONS_MAX) }, randomMicroOperation);
      pending[client] = micros;
      line('invoke', client, micros.map((micro) => textOf(micro, 'nil')).join(' '));
    },
    takeEffect: (client) => {
      const micros = pending[client] ?? [];
      results[client] = micros.map((micro) => apply(lists[micro.key] ?? [], micro)).join(' ');
    },
    complete: (client) => line('ok', client, results[client] ?? ''),
  });
}

function apply(list: number[], micro: MicroOperation): string {
  if (micro.element !== undefined) list.push(micro.element);
  return textOf(micro, `[${list.join(' ')}]`);
}

function textOf({ key, element }: MicroOperation, read: string): string {
  return element === undefined ? `[:r ${key} ${read}]` : `[:append ${key} ${element}]`;
}
