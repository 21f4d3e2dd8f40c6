/**
 * The client operation history, stored in a model's state, and its linearizability check. Each key is a register,
 * initially null, that supports read, write and compare-and-set.
 *
 * A state has no clock, so the history keeps only the real-time order that linearizability needs: for each operation,
 * how many operations each client had completed at its invocation. Those operations precede it; all others may be
 * concurrent. Stateright's tester stores the same data, so both tools distinguish the same histories.
 *
 * An operation takes effect once, between its invocation and its return (M. Herlihy, J. Wing, TOPLAS 12(3), 1990). A
 * pending operation may or may not have taken effect; a failed operation has not. Keys are checked independently
 * (theorem 1 of that paper). The search tries every order (J. Wing, C. Gong, JPDC 17, 1993) and memoizes failed
 * configurations (G. Lowe, CPE 29(4), 2017). It is exponential in the number of concurrent operations, which is small
 * in models. Use `../../histories` for long, timestamped histories.
 */
import { invariant } from '../../../kernel/invariant.ts';

export type RegisterValue = number | string | null;

export type RegisterOperation =
  | { readonly kind: 'read'; readonly key: number }
  | { readonly kind: 'write'; readonly key: number; readonly value: RegisterValue }
  | { readonly kind: 'cas'; readonly key: number; readonly expected: RegisterValue; readonly value: RegisterValue };

/** A history event. Clients are numbered from 0, and each has at most one open operation. */
export type OperationEvent =
  | { readonly kind: 'invoke'; readonly client: number; readonly operation: RegisterOperation }
  /** `result` is the value read, or null for other operations. A compare-and-set that returns has succeeded. */
  | { readonly kind: 'return'; readonly client: number; readonly result: RegisterValue }
  /** The open operation definitely had no effect. */
  | { readonly kind: 'fail'; readonly client: number };

export interface OperationHistory {
  readonly clients: readonly ClientHistory[];
}

export interface ClientHistory {
  readonly completed: readonly CompletedOperation[];
  readonly open: OpenOperation | null;
}

export interface OpenOperation {
  readonly operation: RegisterOperation;
  /** The number of operations that each client had completed when this operation was invoked. */
  readonly after: readonly number[];
}

export interface CompletedOperation extends OpenOperation {
  readonly result: RegisterValue;
}

export function emptyHistory(clients: number): OperationHistory {
  return { clients: Array.from({ length: clients }, () => ({ completed: [], open: null })) };
}

export function recordOperation(history: OperationHistory, event: OperationEvent): OperationHistory {
  const client = history.clients[event.client];
  invariant(client !== undefined, "the event's client must exist in the history");
  const clients = history.clients.with(event.client, recordOf(history, client, event));
  return { clients };
}

function recordOf(history: OperationHistory, client: ClientHistory, event: OperationEvent): ClientHistory {
  const { completed, open } = client;
  if (event.kind === 'invoke') {
    invariant(open === null, 'a client has at most one open operation');
    const after = history.clients.map((each) => each.completed.length);
    return { completed, open: { operation: event.operation, after } };
  }
  invariant(open !== null, 'an operation that returns or fails must have been invoked');
  if (event.kind === 'fail') return { completed, open: null };
  return { completed: [...completed, { ...open, result: event.result }], open: null };
}

/** Whether some sequential order of the operations is consistent with every response. */
export function isLinearizable(history: OperationHistory): boolean {
  return keysOf(history).every((key) => isKeyLinearizable(history, key));
}

/**
 * Returns a message that lists the operations on the first non-linearizable key, or undefined if the history is
 * linearizable.
 */
export function describeLinearizabilityViolation(
  history: OperationHistory,
  nameOf: (client: number) => string,
): string | undefined {
  const key = keysOf(history).find((each) => !isKeyLinearizable(history, each));
  if (key === undefined) return undefined;
  const summaries = history.clients.flatMap((client, index) => {
    const texts = operationsOn(client, key).map(describeOperation);
    return texts.length === 0 ? [] : [`${nameOf(index)} ${texts.join(', ')}`];
  });
  return `the history of key ${key} is not linearizable: ${summaries.join('; ')}`;
}

function keysOf({ clients }: OperationHistory): readonly number[] {
  const keys = clients.flatMap((client) => operationsOf(client).map(({ operation }) => operation.key));
  return [...new Set(keys)].sort((a, b) => a - b);
}

/** An operation on the key being checked. `at` is its index among all operations of its client. */
interface IndexedOperation extends OpenOperation {
  readonly at: number;
  /** Absent while open. */
  readonly result?: RegisterValue;
}

function operationsOn(client: ClientHistory, key: number): readonly IndexedOperation[] {
  return operationsOf(client)
    .map((operation, at) => ({ ...operation, at }))
    .filter(({ operation }) => operation.key === key);
}

function operationsOf({ completed, open }: ClientHistory): readonly (OpenOperation | CompletedOperation)[] {
  return open === null ? completed : [...completed, open];
}

function isKeyLinearizable(history: OperationHistory, key: number): boolean {
  const byClient = history.clients.map((client) => operationsOn(client, key).filter((each) => !isOpenRead(each)));
  /** The number of operations of each client that are already linearized. */
  const linearized = byClient.map(() => 0);
  const failed = new Set<string>();

  /**
   * Whether the remaining operations can be linearized starting from `value`. `completedLeft` of them have completed
   * and must be included.
   */
  function canLinearize(value: RegisterValue, completedLeft: number): boolean {
    if (completedLeft === 0) return true;
    if (failed.size > 0 && failed.has(configurationKey(linearized, value))) return false;
    const read = byClient.findIndex((_, client) => isReadOf(value, nextOf(client)));
    if (read !== -1) return canLinearizeAfter(read, value, completedLeft - 1);
    for (let client = 0; client < byClient.length; client++) if (canBeNext(client, value, completedLeft)) return true;
    failed.add(configurationKey(linearized, value));
    return false;
  }

  function canBeNext(client: number, value: RegisterValue, completedLeft: number): boolean {
    const next = nextOf(client);
    const after = next === undefined ? undefined : apply(next, value);
    if (next === undefined || after === undefined) return false;
    return canLinearizeAfter(client, after, isOpen(next) ? completedLeft : completedLeft - 1);
  }

  function canLinearizeAfter(client: number, value: RegisterValue, completedLeft: number): boolean {
    const at = linearized[client] as number;
    linearized[client] = at + 1;
    const succeeded = canLinearize(value, completedLeft);
    linearized[client] = at;
    return succeeded;
  }

  /** The client's next operation, if real-time order allows it to be linearized next. */
  function nextOf(client: number): IndexedOperation | undefined {
    const next = byClient[client]?.[linearized[client] as number];
    return next !== undefined && mayComeNext(next, byClient, linearized) ? next : undefined;
  }

  const completed = byClient.reduce((sum, operations) => sum + operations.filter((each) => !isOpen(each)).length, 0);
  return canLinearize(null, completed);
}

function isOpen({ result }: IndexedOperation): boolean {
  return result === undefined;
}

/** A pending read has no result and no later operation depends on it, so the search can ignore it. */
function isOpenRead(each: IndexedOperation): boolean {
  return isOpen(each) && each.operation.kind === 'read';
}

/** A read of the current value can be linearized greedily: it changes nothing and only unblocks other operations. */
function isReadOf(value: RegisterValue, next: IndexedOperation | undefined): boolean {
  return next !== undefined && next.operation.kind === 'read' && next.result === value;
}

function configurationKey(linearized: readonly number[], value: RegisterValue): string {
  return `${linearized.join()} ${JSON.stringify(value)}`;
}

/** Whether all operations that completed before this invocation are already linearized. */
function mayComeNext(
  { after }: OpenOperation,
  byClient: readonly (readonly IndexedOperation[])[],
  linearized: readonly number[],
): boolean {
  for (let client = 0; client < byClient.length; client++) {
    const next = byClient[client]?.[linearized[client] as number];
    if (next !== undefined && next.at < (after[client] as number)) return false;
  }
  return true;
}

/** The register value after the operation, or undefined if the operation is inconsistent with `value`. */
function apply({ operation, result }: IndexedOperation, value: RegisterValue): RegisterValue | undefined {
  switch (operation.kind) {
    case 'read':
      return result === value ? value : undefined;
    case 'write':
      return operation.value;
    case 'cas':
      return operation.expected === value ? operation.value : undefined;
  }
}

function describeOperation({ operation, result }: IndexedOperation): string {
  const isDone = result !== undefined;
  switch (operation.kind) {
    case 'read':
      return isDone ? `read ${result}` : 'started a read';
    case 'write':
      return `${isDone ? 'wrote' : 'may have written'} ${operation.value}`;
    case 'cas':
      return `${isDone ? 'replaced' : 'may have replaced'} ${operation.expected} with ${operation.value}`;
  }
}
