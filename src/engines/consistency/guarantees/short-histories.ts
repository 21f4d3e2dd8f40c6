/**
 * Minimal histories that exhibit the anomalies of replicated registers: no step can be removed.
 *
 * Clients act one after another. A write in progress may take effect, and be observed, at any time.
 */
import type { History, Operation, Value } from '../../histories/history.ts';

export interface Step {
  readonly client: string;
  readonly key: string;
  readonly written?: number;
  /** null for the initial value. */
  readonly read?: number | null;
  readonly isOpen?: true;
}

const write = (client: string, key: string, written: number): Step => ({ client, key, written });
const openWrite = (client: string, key: string, written: number): Step => ({
  client,
  key,
  written,
  isOpen: true,
});
const read = (client: string, key: string, value: number | null): Step => ({ client, key, read: value });

export const SHORT_HISTORIES = {
  /** A read misses the completed write of another client. */
  staleRead: [write('a', 'x', 1), read('b', 'x', null)],
  /** One reader sees a write in progress, and a later reader does not. */
  newThenOld: [openWrite('a', 'x', 1), read('b', 'x', 1), read('c', 'x', null)],
  ownWriteUnseen: [write('a', 'x', 1), read('a', 'x', null)],
  readsGoBack: [openWrite('a', 'x', 1), read('b', 'x', 1), read('b', 'x', null)],
  /** A reader sees the second write of a client but not the first. */
  writesOutOfOrder: [write('a', 'x', 1), write('a', 'y', 1), read('b', 'y', 1), read('b', 'x', null)],
  /** A reader sees a reply but not the message it replies to. */
  effectWithoutCause: [
    openWrite('a', 'x', 1),
    read('b', 'x', 1),
    write('b', 'y', 1),
    read('c', 'y', 1),
    read('c', 'x', null),
  ],
  /** A write gets an earlier timestamp than the value that its client has just read. */
  writeOvertaken: [write('a', 'x', 1), read('b', 'x', 1), write('b', 'x', 2), read('b', 'x', 1)],
  /** The same reordering, detected by a reader that sees the client's earlier and later writes. */
  writeSkipped: [
    write('a', 'x', 1),
    read('b', 'x', 1),
    read('b', 'y', null),
    write('c', 'y', 1),
    write('c', 'x', 2),
    write('c', 'y', 2),
    read('b', 'y', 2),
    read('b', 'x', 1),
  ],
} as const satisfies Readonly<Record<string, readonly Step[]>>;

export type ShortHistory = keyof typeof SHORT_HISTORIES;

/** Converts the steps to the checkers' history type. */
export function historyOf(steps: readonly Step[]): History {
  const processes = [...new Set(steps.map(({ client }) => client))];
  const operations = steps.map(({ client, key, written, read: readValue = null, isOpen }, id): Operation => {
    const isWrite = written !== undefined;
    const value: { input: Value; output: Value } = isWrite
      ? { input: written, output: null }
      : { input: null, output: readValue };
    const outcome = isOpen ? 'open' : 'ok';
    const completed = isOpen ? Number.POSITIVE_INFINITY : 2 * id + 1;
    const event = { invoked: 2 * id, completed, invokedLine: id + 1 };
    return { id, process: processes.indexOf(client), f: isWrite ? 'write' : 'read', key, ...value, outcome, ...event };
  });
  return { operations, processes, remarks: [] };
}

/** One line per step, in time order. */
export function describeSteps(steps: readonly Step[]): string[] {
  return steps.map(({ client, key, written, read: readValue, isOpen }) =>
    written === undefined
      ? `${client} reads ${key}: ${readValue ?? 'nothing'}`
      : `${client} writes ${key} = ${written}${isOpen ? ' (in progress)' : ''}`,
  );
}
