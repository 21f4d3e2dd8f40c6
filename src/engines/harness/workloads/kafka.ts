/**
 * Kafka-style logs: clients append messages, poll from their last position and commit their offsets.
 *
 * Only one client commits for each log, so committed offsets are monotonic. A node may temporarily list an older
 * offset; a consumer that starts there reads some messages twice but loses none.
 */

import { itemAt } from '../../../kernel/invariant.ts';
import type { Value } from '../../histories/history.ts';
import type { Finding, RecordedRun } from '../checks/finding.ts';
import { namesOf } from '../checks/finding.ts';
import { successes } from '../operation-log.ts';
import type { OperationSummary, Request } from './request.ts';
import type { Workload } from './workload.ts';

const LOGS = 4;

/** Operations that are not part of a log's history. */
const BOOKKEEPING: ReadonlySet<string> = new Set(['commit', 'list_committed']);

export const kafka: Workload = {
  name: 'kafka',
  runsOn: ['nodes'],
  options: ['keys'],
  check: {
    history: {
      model: 'log',
      consistency: 'intact-log',
      rewrite: (operation) => (BOOKKEEPING.has(operation.f) ? undefined : operation),
    },
    violations: findLostCommits,
  },
  activity: 'send messages to logs, poll them and commit offsets',
  property: 'log integrity (no loss, duplication or reordering)',
  example: { type: 'send', key: '0', msg: 1 },
  isWrite: ({ f }) => f === 'send',
  create: ({ rng, clients, keys = LOGS }) => {
    // Keys are numeric strings, as in Maelstrom, because some programs shard the logs by number.
    const logs = Array.from({ length: keys }, (_, log) => String(log));
    const next = Array.from({ length: clients }, () => new Map(logs.map((log) => [log, 0])));
    let sent = 0;
    const poll = (positions: Map<string, number>): Request => ({
      f: 'poll',
      input: null,
      body: { type: 'poll', offsets: Object.fromEntries(positions) },
      outputOf: ({ msgs }) => readPolledMessages(msgs, positions),
    });
    const finalPositions = new Map<number, Map<string, number>>();
    let hasReadAll = false;
    return {
      next: (client) => {
        const positions = next[client] ?? new Map<string, number>();
        const choice = rng.nextInt(10);
        if (choice < 5) return send(itemAt(logs, rng.nextInt(keys)), sent++);
        if (choice < 8) return poll(positions);
        const read = [...positions].flatMap(([log, offset], index) =>
          index % clients === client && offset > 0 ? [[log, offset - 1] as const] : [],
        );
        return choice === 8 && read.length > 0 ? commit(Object.fromEntries(read)) : listCommitted(logs);
      },
      requestFor: ({ type, key, msg, offsets }) => {
        if (type === 'list_committed_offsets') return listCommitted(logs);
        if (type === 'send')
          return typeof key === 'string' && logs.includes(key) && typeof msg === 'number' ? send(key, msg) : undefined;
        if (!isRecord(offsets) || !Object.values(offsets).every((offset) => typeof offset === 'number'))
          return undefined;
        if (type === 'poll') return { ...poll(new Map(Object.entries(offsets as Offsets))), startsProcess: true };
        return type === 'commit_offsets' ? commit(offsets as Offsets) : undefined;
      },
      isPaged: true,
      // All messages, page by page, and then the commits.
      finalRead: (node) => {
        if (hasReadAll) return listCommitted(logs);
        const positions = finalPositions.get(node) ?? new Map(logs.map((log) => [log, 0]));
        finalPositions.set(node, positions);
        return poll(positions);
      },
      isComplete: (responses, operations) => {
        if (hasReadAll) {
          const commits = lastCommits(operations);
          return responses.every((listed) => findLostCommit(commits, listed) === undefined);
        }
        hasReadAll = responses.every((response) => Array.isArray(response) && response.length === 0);
        return false;
      },
    };
  },
};

/** The highest offset of each log whose commit was acknowledged. */
function lastCommits(operations: readonly OperationSummary[]): ReadonlyMap<string, number> {
  const commits = new Map<string, number>();
  for (const { f, input, outcome } of operations) {
    if (f !== 'commit' || outcome !== 'ok') continue;
    for (const [log, offset] of Object.entries(input as Offsets)) {
      commits.set(log, Math.max(commits.get(log) ?? 0, offset));
    }
  }
  return commits;
}

/** Finds a log whose listed offset is below its committed offset. */
function findLostCommit(commits: ReadonlyMap<string, number>, listed: Value): string | undefined {
  return [...commits].find(([log, offset]) => !(((listed as Offsets)[log] ?? -1) >= offset))?.[0];
}

type Offsets = Readonly<Record<string, number>>;

function send(log: string, message: number): Request {
  return {
    f: 'send',
    key: log,
    input: message,
    body: { type: 'send', key: log, msg: message },
    outputOf: ({ offset }) => (typeof offset === 'number' ? { partition: log, offset } : undefined),
  };
}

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

/** The polled messages with their offsets. Advances `positions` past them. */
function readPolledMessages(logs: Value | undefined, positions: Map<string, number>): Value | undefined {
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

function findLostCommits(testRun: RecordedRun): Finding[] {
  const reads = successes(testRun.record.finalReads);
  const commits = lastCommits(testRun.record.operations);
  const wrong = reads.flatMap((operation) => {
    const { f, output = null } = operation;
    const log = f === 'list_committed' ? findLostCommit(commits, output) : undefined;
    return log === undefined ? [] : [{ operation, log, listed: (output as Offsets)[log] ?? 'none' }];
  });
  const [first, ...others] = wrong;
  if (first === undefined) return [];
  const { operation, log, listed } = first;
  const name = namesOf(testRun, [operation.node]);
  const text = `offset ${commits.get(log)} of log ${log} was committed, but the final read on ${name} lists ${listed}`;
  const nodes = wrong.map((each) => each.operation.node);
  return [{ kind: 'commit-forgotten', atMs: operation.startMs, text, operation, nodes, others: others.length }];
}
