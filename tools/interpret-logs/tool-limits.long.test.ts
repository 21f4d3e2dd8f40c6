/** Tests long logs: work grows almost linearly, and hitting a limit produces a result that is marked as partial. */

import { Session } from 'node:inspector/promises';
import { expect, test } from 'vitest';
import { LOG_PRODUCTS } from '../../src/catalog/products/log-formats.ts';
import { ReadingLimits } from '../../src/engines/logs/table/reading-limits.ts';
import { type Budget, createBudget, stepBudget } from '../../src/kernel/budget.ts';
import { renderAnswer } from '../../src/kernel/render-answer.ts';
import { handleInterpretLogs } from './handler.ts';
import { type LogReport, logRequestSchema } from './schema.ts';
import { createLogFolders } from './testdata/log-folders.ts';
import { recordsOfText } from './testdata/records.ts';

/** The logging node, the second within the round, and the message. */
type Line = readonly [node: number, second: number, message: string];
type Round = (round: number) => readonly Line[];

const id = (node: number): string => `${(node + 16).toString(16)}${'a'.repeat(14)}`;
const START = 'I | etcdmain: etcd Version: 3.4.23';
const streamError = (node: number): string =>
  `E | rafthttp: failed to read ${id(node)} on stream MsgApp v2 (unexpected EOF)`;
const lost = (by: number, node: number, term: number): string =>
  `I | raft: raft.node: ${id(by)} lost leader ${id(node)} at term ${term}`;
const won = (node: number, term: number): string => `I | raft: ${id(node)} became leader at term ${term}`;
const follows = (by: number, node: number, term: number): string =>
  `I | raft: raft.node: ${id(by)} elected leader ${id(node)} at term ${term}`;

/** The other two nodes lose the leader and elect the next. */
const failover: Round = (round) => {
  const old = round % 3;
  const next = (round + 1) % 3;
  const third = (round + 2) % 3;
  return [
    [next, 30, lost(next, old, round + 2)],
    [third, 30, lost(third, old, round + 2)],
    [next, 31, won(next, round + 2)],
    [third, 31, follows(third, next, round + 2)],
  ];
};

const PATTERNS: Readonly<Record<string, Round>> = {
  restarts: (round) => [...failover(round), [(round + 1) % 3, 29.9, streamError(round % 3)], [round % 3, 40, START]],
  elections: (round) => [0, 1, 2].map((node) => [node, 30, follows(node, round % 3, round + 2)]),
  pauses: (round) => [...failover(round), [round % 3, 27, 'I | mvcc: tick'], [round % 3, 36, 'I | mvcc: tick']],
  partitions: (round) => [
    ...failover(round),
    ...[29, 30, 31, 32].map((second): Line => [round % 3, second, 'I | mvcc: tick']),
  ],
  'losses of a peer without a log': (round) => [0, 1, 2].map((node) => [node, 30, lost(node, 9, round + 2)]),
};

function logsOf(pattern: Round, rounds: number, nodes = 3): readonly object[] {
  const timestamp = (seconds: number): string =>
    `${new Date(Date.UTC(2026, 0, 1) + seconds * 1000).toISOString().replace('T', ' ').slice(0, -1)}000`;
  const logs = Array.from({ length: nodes }, (_, node) => [
    `${timestamp(0)} ${START}`,
    `${timestamp(1)} I | etcdserver: starting member ${id(node)} in cluster cdf818194e3a8c32`,
  ]);
  for (let round = 0; round < rounds; round++)
    for (const [node, second, message] of pattern(round).toSorted((a, b) => a[1] - b[1]))
      logs[node]?.push(`${timestamp(round * 90 + second)} ${message}`);
  return logs.map((lines, node) => ({ node: `n${node}`, text: lines.join('\n') }));
}

function interpret(logs: readonly object[], budget: Budget = stepBudget(1e12)): LogReport {
  const noFile = (): never => expect.fail('no file is read');
  const { answer, ...report } = handleInterpretLogs(logRequestSchema.parse({ logs }), {
    budget,
    progress: () => undefined,
    products: LOG_PRODUCTS,
    files: { list: noFile, read: noFile },
  });
  return { ...report, ...renderAnswer(answer) };
}

/** V8 counts every function call, including callbacks of loops that charge no steps to the budget. */
async function countCalls(logs: readonly object[]): Promise<number> {
  const session = new Session();
  session.connect();
  await session.post('Profiler.enable');
  await session.post('Profiler.startPreciseCoverage', { callCount: true, detailed: false });
  interpret(logs);
  const { result } = await session.post('Profiler.takePreciseCoverage');
  await session.post('Profiler.stopPreciseCoverage');
  session.disconnect();
  // Reading is linear, and its many calls would hide a quadratic analysis.
  return result
    .filter(({ url }) => /engines\/logs\/(?!lines|patterns|read|heuristics)|tools\/interpret-logs/.test(url))
    .flatMap(({ functions }) => functions)
    .reduce((sum, { ranges }) => sum + (ranges[0]?.count ?? 0), 0);
}

/** Stopping V8's counters would falsify the coverage of every later file in this process. */
const testCalls = test.skipIf(process.env.TEST_COVERAGE === '1');

testCalls.each(Object.entries(PATTERNS))(
  'four times as many %s cost about four times the calls',
  async (_, pattern) => {
    const small = await countCalls(logsOf(pattern, 150));
    expect(small).toBeGreaterThan(10_000);
    expect((await countCalls(logsOf(pattern, 600))) / small).toBeLessThan(5);
  },
);

const STEP = { pass: 'first', characters: 200_000, items: 0 } as const;

testCalls('four times as many nodes cost about four times the calls', async () => {
  const callsFor = (nodes: number): Promise<number> =>
    countCalls(
      logsOf(
        (round) => Array.from({ length: nodes }, (_, node) => [node, 30, follows(node, round % 3, round + 2)]),
        10,
        nodes,
      ),
    );
  expect((await callsFor(96)) / (await callsFor(24))).toBeLessThan(7);
});

const RESTARTS = logsOf(PATTERNS.restarts as Round, 600);

test('classifies every restart in a long log as a crash, not as a pause or partition', () => {
  const { summary, findings } = interpret(RESTARTS);
  expect(summary).not.toContain('Partial');
  expect(JSON.stringify(findings)).not.toMatch(/process_pause|partition/);
});

test('returns a partial result with little overrun when the budget runs out in any phase', () => {
  const whole = stepBudget(1e12);
  interpret(RESTARTS, whole);
  for (const share of [0.001, 0.05, 0.4, 0.95]) {
    const budget = stepBudget(Math.floor(whole.stepsSpent * share));
    const { summary, findings } = interpret(RESTARTS, budget);
    expect(summary, `at ${share}`).toMatch(
      /^Partial result\..* The time limit allowed analyzing only a part of the logs: raise time_limit_ms/,
    );
    expect(findings.filter(({ certainty }) => certainty === 'computed')).toEqual([]);
    expect(budget.stepsSpent).toBeLessThan(whole.stepsSpent * share + 5000);
  }
});

test('shares the time limit among logs, and does not mistake a truncated log for a crash', () => {
  let nowMs = 0;
  const budget = createBudget({ steps: 1e12, deadline: { nowMs: () => nowMs++, atMs: 500, limitMs: 500 } });
  const { summary, findings, coverage } = interpret(logsOf(PATTERNS.elections as Round, 4000), budget);
  expect(summary).toMatch(/^Partial result.* Not analyzed: n0.*time limit/);
  expect(coverage.sources.map(({ lines }) => lines > 500 && lines < 4000)).toEqual([true, true, true]);
  expect(JSON.stringify(findings)).not.toContain('died');
});

test('the first of thousands of logs is read in full after a slow unpacking', () => {
  let nowMs = 300;
  const budget = createBudget({ steps: 1e12, deadline: { nowMs: () => nowMs, atMs: 1000, limitMs: 1000 } });
  budget.spend(1e6);
  const limits = new ReadingLimits(budget, Array(2000).fill(100), 0.3);
  nowMs += 50;
  expect(limits.limitBefore(STEP, false)).toBeUndefined();
  nowMs += 200;
  expect(limits.limitBefore(STEP, false)).toBe('time limit');
});

test('the memory limit applies to all logs together', () => {
  const limits = new ReadingLimits(stepBudget(1e12), [100, 100], 0);
  const limitAt = (items: number) => limits.limitBefore({ ...STEP, items }, false);
  expect([limitAt(150_000), limitAt(210_000)]).toEqual([undefined, 'memory limit']);
  limits.startLog(1, 210_000);
  expect([limitAt(0), limitAt(200_000)]).toEqual([undefined, 'memory limit']);
});

test('more distinct messages than the index holds give a partial result, and displace no other level', async () => {
  const word = (index: number) => index.toString(26).replaceAll(/\d/g, (digit) => 'qrstuvwxyz'[Number(digit)]!);
  const line = (index: number, text: string) => `${new Date(1793865600000 + 50 * index).toISOString()} ${text}`;
  const distinct = (level: string) =>
    Array.from({ length: 25_000 }, (_, index) => line(index, `${level} ${word(index)} ${word(7 * index)}`));
  const errors = Array.from({ length: 500 }, (_, index) =>
    line(25_000 + index, 'ERROR could not write: connection refused'),
  );
  const { call, remove } = createLogFolders();
  for (const level of ['WARN', 'ERROR']) {
    const { summary, digest } = await call({ logs: [{ text: [...distinct(level), ...errors].join('\n') }] });
    expect(summary).toMatch(/^Partial result.*20,000 distinct messages/);
    // The lines beyond the limit have nothing in common, so they are no row.
    expect(Math.max(...(digest ?? []).map(({ count }) => count ?? 0))).toBe(level === 'WARN' ? 500 : 1);
  }
  remove();
});

test('each of a thousand pods in one file is a source', async () => {
  const text = Array.from(
    { length: 2000 },
    (_, index) => `[pod/api-${index % 1000}/api] 2026-11-05 08:00:00 INFO ok`,
  ).join('\n');
  expect(new Set(recordsOfText(text).map(({ source }) => source)).size).toBe(1000);
});
