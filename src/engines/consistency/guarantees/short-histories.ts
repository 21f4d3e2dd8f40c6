/**
 * The shortest histories that show what can go wrong with replicated registers: no step of them can be left out.
 *
 * Clients a, b, c and d act one after another. A write in progress may take effect, and be seen, at any time.
 */
import type { History, Operation, Value } from '../../histories/history.ts';

export interface Step {
  readonly client: string;
  readonly key: string;
  readonly written?: number;
  /** null: nothing was written yet. */
  readonly read?: number | null;
  readonly isUnanswered?: true;
}

const write = (client: string, key: string, written: number): Step => ({ client, key, written });
const unanswered = (client: string, key: string, written: number): Step => ({
  client,
  key,
  written,
  isUnanswered: true,
});
const read = (client: string, key: string, value: number | null): Step => ({ client, key, read: value });

export const SHORT_HISTORIES = {
  /** A read misses the completed write of another client. */
  staleRead: [write('a', 'x', 1), read('b', 'x', null)],
  /** One reader sees a write in progress, a later one does not. */
  newThenOld: [unanswered('a', 'x', 1), read('b', 'x', 1), read('c', 'x', null)],
  ownWriteUnseen: [write('a', 'x', 1), read('a', 'x', null)],
  readsGoBack: [unanswered('a', 'x', 1), read('b', 'x', 1), read('b', 'x', null)],
  /** A reader sees the second write of a client but not the first. */
  writesOutOfOrder: [write('a', 'x', 1), write('a', 'y', 1), read('b', 'y', 1), read('b', 'x', null)],
  /** A reader sees a reply but not the message it replies to. */
  effectWithoutCause: [
    unanswered('a', 'x', 1),
    read('b', 'x', 1),
    write('b', 'y', 1),
    read('c', 'y', 1),
    read('c', 'x', null),
  ],
  /** A write gets an earlier timestamp than the value that its client has just read. */
  writeOvertaken: [write('a', 'x', 1), read('b', 'x', 1), write('b', 'x', 2), read('b', 'x', 1)],
  /** The same, noticed by a reader who sees what the client wrote before and after. */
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

/** In the form that the checkers take. */
export function historyOf(steps: readonly Step[]): History {
  const processes = [...new Set(steps.map(({ client }) => client))];
  const operations = steps.map(({ client, key, written, read: found = null, isUnanswered }, id): Operation => {
    const isWrite = written !== undefined;
    const value: { input: Value; output: Value } = isWrite
      ? { input: written, output: null }
      : { input: null, output: found };
    const [outcome, completed] = isUnanswered
      ? (['open', Number.POSITIVE_INFINITY] as const)
      : (['ok', 2 * id + 1] as const);
    const event = { invoked: 2 * id, completed, invokedLine: id + 1 };
    return { id, process: processes.indexOf(client), f: isWrite ? 'write' : 'read', key, ...value, outcome, ...event };
  });
  return { operations, processes, remarks: [] };
}

/** One line a step, in order of time. */
export function describeSteps(steps: readonly Step[]): string[] {
  return steps.map(({ client, key, written, read: found, isUnanswered }) =>
    written === undefined
      ? `${client} reads ${key}: ${found ?? 'nothing'}`
      : `${client} writes ${key} = ${written}${isUnanswered ? ' (in progress)' : ''}`,
  );
}
