/** Results on both sides of the size limits for witnesses, weaker models and in-memory histories. */

import { expect, test } from 'vitest';
import { createBudget, stepBudget } from '../../src/kernel/budget.ts';
import { attempt } from '../../src/kernel/failure.ts';
import type { RenderedAnswer } from '../../src/kernel/render-answer.ts';
import { checkStreaming } from './check-streaming.ts';
import { handleCheckHistory } from './handler.ts';
import type { HistoryContext } from './history-case.ts';
import { type HistoryReport, historyRequestSchema } from './schema.ts';
import { rendered } from './testdata/rendered.ts';

function context(): HistoryContext {
  const files = { list: () => expect.unreachable(), read: () => expect.unreachable() };
  return { budget: stepBudget(1e8), files, progress: () => undefined };
}

/** JSON lines of operations that do not overlap. */
function serial(operations: readonly object[]): string {
  return operations
    .map((fields, index) => JSON.stringify({ process: 0, start_ns: 10 * index, end_ns: 10 * index + 5, ...fields }))
    .join('\n');
}

function check(operations: readonly object[], model: string): HistoryReport & RenderedAnswer {
  return rendered(handleCheckHistory(historyRequestSchema.parse({ history: serial(operations), model }), context()));
}

test.each([
  [20, { is_minimal: true, minimal_history_length: undefined }],
  [21, { is_minimal: undefined, minimal_history_length: 21 }],
])('a concise witness of %i operations is marked as truncated only if it is', (length, expected) => {
  // Each compare-and-set depends on the previous one, so the stale read needs the whole chain.
  const chain = Array.from({ length: length - 2 }, (_, value) => ({ f: 'cas', input: [value, value + 1] }));
  const { witness } = check([{ f: 'write', input: 0 }, ...chain, { f: 'read', output: length - 3 }], 'cas-register');
  expect(witness?.minimal_history).toHaveLength(20);
  expect({ is_minimal: witness?.is_minimal, minimal_history_length: witness?.minimal_history_length }).toEqual(
    expected,
  );
});

test.each([
  [5_000, 'holds'],
  [5_001, 'not_checked'],
] as const)('with a stale read among %i operations on two keys, read-your-writes is listed under %s', (count, list) => {
  const stale = [
    { f: 'write', key: 'a', input: 1 },
    { f: 'write', key: 'a', input: 2 },
    { f: 'read', key: 'a', output: 1, process: 1 },
  ];
  // Failed writes count toward the limit, but keep the search within its step budget.
  const failed = { f: 'write', key: 'b', input: 2, outcome: 'failed' };
  const padding = Array.from({ length: count - stale.length - 1 }, () => failed);
  const { verdict, levels } = check([...stale, { f: 'write', key: 'b', input: 1 }, ...padding], 'kv');
  expect(verdict).toBe('violated');
  expect(levels?.[list]).toContain('read-your-writes');
});

test.each([
  ['linearizable', 'holds', 4],
  ['not linearizable', 'unknown', 1],
])('a history that is %s and too long for the weaker checks gives %s for sequential', (_name, verdict, last) => {
  const overlapping = Array.from({ length: 45_000 }, (_, index) => {
    const value = Math.floor(index / 2) % 5;
    const fields = index % 2 === 0 ? { f: 'write', input: value } : { f: 'read', output: value };
    return { process: index % 5, end_ns: 10 * index + 29, ...fields };
  });
  const history = serial([...overlapping, { f: 'read', output: last, start_ns: 1e6, end_ns: 1e6 + 5 }]);
  const input = historyRequestSchema.parse({ history, consistency: 'sequential' });
  expect(handleCheckHistory(input, context()).verdict).toBe(verdict);
});

test('a truncated witness ends with the operations that precede the culprit', () => {
  const chain = Array.from({ length: 50 }, (_, value) => ({ f: 'cas', input: [value, value + 1] }));
  const { witness } = check([{ f: 'write', input: 0 }, ...chain, { f: 'read', output: 49 }], 'cas-register');
  expect(witness?.minimal_history.map(({ line }) => line)).toEqual(Array.from({ length: 20 }, (_, at) => 33 + at));
});

/** One round of each model: an update, and an operation that observes it. */
const STALE = {
  register: (round: number, isStale: boolean) => [
    { f: 'write', input: round % 5 },
    { f: 'read', output: (round + (isStale ? 2 : 0)) % 5 },
  ],
  'fifo-queue': (round: number, isStale: boolean) => [
    { f: 'enqueue', input: round },
    { f: 'dequeue', output: isStale ? round - 50 : round },
  ],
};

test.each(Object.entries(STALE))('no budget makes the check of a %s blame a correct operation', (model, roundOf) => {
  const operations = Array.from({ length: 1_200 }, (_, round) => roundOf(round, round === 1_100)).flat();
  const history = serial(operations.map((each, index) => ({ ...each, process: index % 5, end_ns: 10 * index + 19 })));
  const input = historyRequestSchema.parse({ history, model });
  const blamed = new Set<number | undefined>();
  for (let steps = 500; steps < 200_000; steps = Math.ceil(1.3 * steps)) {
    const report = rendered(handleCheckHistory(input, { ...context(), budget: stepBudget(steps) }));
    if (report.verdict === 'violated') blamed.add(report.witness?.culprit?.line);
    if (report.verdict === 'unknown') expect(report.summary).not.toContain('too many orders');
    else if (report.witness === undefined)
      expect(report.summary).toContain('ended the search for the faulty operation');
  }
  expect(blamed).toEqual(new Set(model === 'register' ? [undefined, 2202] : [2202]));
});

test.each([
  [300, 'holds'],
  [400, 'reading may take a third of the time limit'],
])('a file that is read after %i ms of 1,000 gives "%s"', (nowMs, expected) => {
  const history = serial(Array.from({ length: 2_000 }, (_, at) => STALE.register(at >> 1, false)[at % 2]!));
  const file = { chunks: [history], bytes: history.length, bytesRead: history.length };
  const files = { list: () => [], read: (_path, use) => use(file) } as HistoryContext['files'];
  const budget = createBudget({ steps: 1e8, deadline: { nowMs: () => nowMs, atMs: 1000, limitMs: 1000 } });
  const input = historyRequestSchema.parse({ path: 'history.jsonl' });
  const result = attempt(() => handleCheckHistory(input, { ...context(), budget, files }));
  expect(result.ok ? result.value.verdict : result.failure.message).toContain(expected);
});

test('a streamed history is rejected for a consistency model other than linearizability', () => {
  const history = serial([
    { f: 'write', input: 1 },
    { f: 'read', output: 1 },
  ]);
  const input = historyRequestSchema.parse({ consistency: 'sequential' });
  expect(() => checkStreaming([history], {}, input, context())).toThrow('sequential cannot be checked while reading');
});
