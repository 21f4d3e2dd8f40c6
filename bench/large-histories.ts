/**
 * Large histories for the benchmark: clients of one correct store, each with one operation at a time. An operation
 * takes effect at a random moment between its invocation and its completion, so histories are linearizable and strictly
 * serializable, with as much overlap as there are clients.
 */
import type { Prng } from '../src/kernel/prng.ts';

/** What happens to the operation that a client has open. */
interface Turns {
  readonly invoke: (client: number, operation: number) => void;
  readonly takeEffect: (client: number, operation: number) => void;
  readonly complete: (client: number, operation: number) => void;
}

function runClients(prng: Prng, operations: number, clients: number, turns: Turns): void {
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
      turns.invoke(client, invoked++);
    } else if (hasTakenEffect[client] === 0) {
      hasTakenEffect[client] = 1;
      turns.takeEffect(client, operation);
    } else {
      running[client] = -1;
      completed++;
      turns.complete(client, operation);
    }
  }
}

export interface RegisterShape {
  readonly operations: number;
  readonly clients: number;
  /** How many values there are; absent: every write writes a new one. */
  readonly values?: number;
}

/** Half reads, half writes, in the lines that `src/engines/histories/readers/register-text.ts` documents. */
export function registerLines(
  prng: Prng,
  { operations, clients, values }: RegisterShape,
  write: (line: string) => void,
): void {
  const isWrite = new Uint8Array(clients);
  const shown = new Int32Array(clients);
  let register = 0;
  const line = (kind: 'c' | 'r', client: number, operation: number): void =>
    write(`${kind} ${operation} ${client} ${isWrite[client]} ${shown[client]}\n`);
  runClients(prng, operations, clients, {
    invoke: (client, operation) => {
      isWrite[client] = prng.nextInt(2);
      const written = values === undefined ? operation + 1 : prng.nextInt(values);
      shown[client] = isWrite[client] === 1 ? written : 0;
      line('c', client, operation);
    },
    takeEffect: (client) => {
      if (isWrite[client] === 1) register = shown[client] as number;
      else shown[client] = register;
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
 * Transactions of one to four appends and reads of whole lists, in Jepsen's EDN, line by line. Ten keys are in use at a
 * time; one that was given 32 elements makes room for a new one, as in Jepsen's own workload.
 */
export function appendLines(
  prng: Prng,
  { transactions, clients }: TransactionsShape,
  write: (line: string) => void,
): void {
  const lists: number[][] = Array.from({ length: KEYS_IN_USE }, () => []);
  const keysInUse = lists.map((_, key) => key);
  const given = new Int32Array(KEYS_IN_USE);
  const asked: (readonly MicroOperation[])[] = Array.from({ length: clients }, () => []);
  const answers: string[] = Array.from({ length: clients }, () => '');
  let elements = 0;
  const ask = (): MicroOperation => {
    const place = prng.nextInt(KEYS_IN_USE);
    if (prng.nextInt(2) === 0) return { key: keysInUse[place] as number, element: undefined };
    if (given[place] === ELEMENTS_PER_KEY) {
      given[place] = 0;
      keysInUse[place] = lists.push([]) - 1;
    }
    given[place] = (given[place] as number) + 1;
    return { key: keysInUse[place] as number, element: ++elements };
  };
  const line = (type: string, client: number, micros: string): void =>
    write(`{:type :${type}, :process ${client}, :f :txn, :value [${micros}]}\n`);
  runClients(prng, transactions, clients, {
    invoke: (client) => {
      const micros = Array.from({ length: 1 + prng.nextInt(MICRO_OPERATIONS_MAX) }, ask);
      asked[client] = micros;
      line('invoke', client, micros.map((micro) => textOf(micro, 'nil')).join(' '));
    },
    takeEffect: (client) => {
      const micros = asked[client] ?? [];
      answers[client] = micros.map((micro) => answerOf(lists[micro.key] ?? [], micro)).join(' ');
    },
    complete: (client) => line('ok', client, answers[client] ?? ''),
  });
}

function answerOf(list: number[], micro: MicroOperation): string {
  if (micro.element !== undefined) list.push(micro.element);
  return textOf(micro, `[${list.join(' ')}]`);
}

function textOf({ key, element }: MicroOperation, read: string): string {
  return element === undefined ? `[:r ${key} ${read}]` : `[:append ${key} ${element}]`;
}
