/**
 * Logs as Kafka has them: clients append messages, poll from where they stopped, and commit how far they got.
 *
 * Only one client commits for a log, so a commit never goes back. A node may hear of it late, and list an older one
 * meanwhile: who starts there reads some messages again, and loses none.
 */
import type { Value } from '../../histories/history.ts';
import type { Acknowledged, Request, Workload } from './workload.ts';

const LOGS = 4;

export const kafka: Workload = {
  asks: 'send messages to logs, poll them and commit offsets',
  property: 'log integrity (no loss, duplication or reordering)',
  isWrite: ({ f }) => f === 'send',
  needsMajority: false,
  hasTopology: false,
  create: ({ random, clients, keys = LOGS }) => {
    // Numbers as texts, as Maelstrom has them: some programs share the logs out by number.
    const logs = Array.from({ length: keys }, (_, log) => String(log));
    const next = Array.from({ length: clients }, () => new Map(logs.map((log) => [log, 0])));
    let sent = 0;
    const poll = (positions: Map<string, number>): Request => ({
      f: 'poll',
      input: null,
      body: { type: 'poll', offsets: Object.fromEntries(positions) },
      outputOf: ({ msgs }) => polled(msgs, positions),
    });
    const send = (log: string): Request => ({
      f: 'send',
      key: log,
      input: sent,
      body: { type: 'send', key: log, msg: sent++ },
      outputOf: ({ offset }) => (typeof offset === 'number' ? { partition: log, offset } : undefined),
    });
    const last = new Map<number, Map<string, number>>();
    let hasReadAll = false;
    return {
      next: (client) => {
        const positions = next[client] ?? new Map<string, number>();
        const draw = random.nextInt(10);
        if (draw < 5) return send(logs[random.nextInt(keys)] ?? '0');
        if (draw < 8) return poll(positions);
        const read = [...positions].flatMap(([log, offset], index) =>
          index % clients === client && offset > 0 ? [[log, offset - 1] as const] : [],
        );
        return draw === 8 && read.length > 0 ? commit(Object.fromEntries(read)) : listCommitted(logs);
      },
      isPaged: true,
      // All messages, page by page, and then the commits.
      last: (node) => {
        if (hasReadAll) return listCommitted(logs);
        const positions = last.get(node) ?? new Map(logs.map((log) => [log, 0]));
        last.set(node, positions);
        return poll(positions);
      },
      isComplete: (answers, operations) => {
        if (hasReadAll) {
          const commits = lastCommits(operations);
          return answers.every((listed) => forgottenCommit(commits, listed) === undefined);
        }
        hasReadAll = answers.every((answer) => Array.isArray(answer) && answer.length === 0);
        return false;
      },
    };
  },
};

/** The highest offset of each log whose commit was acknowledged. */
export function lastCommits(operations: readonly Acknowledged[]): ReadonlyMap<string, number> {
  const commits = new Map<string, number>();
  for (const { f, input, outcome } of operations) {
    if (f !== 'commit' || outcome !== 'ok') continue;
    for (const [log, offset] of Object.entries(input as Offsets)) {
      commits.set(log, Math.max(commits.get(log) ?? 0, offset));
    }
  }
  return commits;
}

/** A log for which less is listed than was committed. */
export function forgottenCommit(commits: ReadonlyMap<string, number>, listed: Value): string | undefined {
  return [...commits].find(([log, offset]) => !(((listed as Offsets)[log] ?? -1) >= offset))?.[0];
}

export type Offsets = Readonly<Record<string, number>>;

function commit(offsets: { readonly [log: string]: number }): Request {
  return { f: 'commit', input: offsets, body: { type: 'commit_offsets', offsets }, outputOf: () => null };
}

function listCommitted(logs: readonly string[]): Request {
  return {
    f: 'list_committed',
    input: null,
    body: { type: 'list_committed_offsets', keys: logs },
    outputOf: ({ offsets }) => (isRecord(offsets) ? offsets : undefined),
  };
}

/** The messages with their places; the next poll goes on behind them. */
function polled(logs: Value | undefined, positions: Map<string, number>): Value | undefined {
  if (!isRecord(logs)) return undefined;
  const messages: Value[] = [];
  for (const [partition, entries] of Object.entries(logs)) {
    if (entries === null) continue;
    if (!Array.isArray(entries)) return undefined;
    for (const entry of entries) {
      const [offset, value = null] = Array.isArray(entry) ? (entry as readonly Value[]) : [];
      if (typeof offset !== 'number') return undefined;
      messages.push({ partition, offset, value });
      positions.set(partition, Math.max(positions.get(partition) ?? 0, offset + 1));
    }
  }
  return messages;
}

function isRecord(value: Value | undefined): value is { readonly [name: string]: Value } {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}
