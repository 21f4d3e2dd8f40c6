import { expect, test } from 'vitest';
import type { ClientHabit } from '../../src/engines/harness/client-habit.ts';
import type { TrialOperation } from '../../src/engines/harness/clients.ts';
import { blamedFor } from '../../src/engines/harness/findings/finding.ts';
import type { TrialPlan } from '../../src/engines/harness/test-plan.ts';
import type { StruckFault, TrialRecord } from '../../src/engines/harness/test-record.ts';
import { stepBudget } from '../../src/kernel/budget.ts';
import { type JudgedTrial, judgeTrial } from './judge-trial.ts';

const plan: TrialPlan = {
  command: ['store'],
  workload: 'lin-kv',
  nodes: ['n1'],
  clients: 3,
  ratePerSecond: 1,
  durationMs: 100,
  faults: [],
  expects: { everyFault: false, traffic: true, failover: true },
  latency: { meanMs: 0, distribution: 'constant' },
  majorityFor: 'none',
  seed: 1,
};
const fault: StruckFault = {
  kind: 'kill',
  afterMs: 0,
  forMs: 10,
  fromMs: 0,
  toMs: 10,
  messagesStruck: 0,
  target: { aimedAt: 0, links: [], processes: [0] },
  acknowledgedBefore: 0,
  acknowledgedAfter: 0,
};

/** `write 1 0 50` by a client of its own: from 0 to 50 ms. */
function operation(text: string, index: number): TrialOperation {
  const [f = '', value, startMs, endMs, outcome = 'ok'] = text.split(' ');
  const shown = f === 'read' ? { input: null, output: Number(value) } : { input: Number(value), output: null };
  return {
    process: `c${index}`,
    node: 0,
    f,
    key: 1,
    startMs: Number(startMs),
    endMs: Number(endMs),
    ...shown,
    outcome: outcome === 'ok' ? 'ok' : 'failed',
  };
}

function judge(clientHabit: ClientHabit | undefined, ...operations: string[]): JudgedTrial {
  const record: TrialRecord = {
    operations: operations.map(operation),
    faults: [fault],
    clientHabit,
    messages: undefined,
    startMs: 0,
    missteps: [],
    oddAnswers: [],
    log: [],
    lastAnswers: [],
    peerTraffic: 0,
  };
  return judgeAgain(record);
}

function judgeAgain(record: TrialRecord): JudgedTrial {
  const files = { list: () => [], read: () => expect.fail('no file is read') };
  const context = { budget: stepBudget(1_000_000), progress: () => {}, files };
  return judgeTrial({ plan, record }, { consistency: undefined, availability: 0 }, context);
}

test.each([
  [0, 'violated', 'program'],
  [900, 'unknown', 'surroundings'],
])('a node that is silent, while our own timers are late by %i ms: %s', (latenessMs, verdict, blamed) => {
  const silent: TrialOperation = { ...operation('read 1 0 0', 1), outcome: 'open' };
  const judged = judge(undefined, 'write 1 0 5');
  const record = { ...judged.record, lastAnswers: [silent], latenessMs };
  const again = judgeAgain(record);
  expect([again.history, again.verdict]).toEqual([verdict, verdict]);
  expect(again.findings.map((finding) => blamedFor(finding, record))).toEqual([blamed]);
});

test('a node that is not ready in time hangs or starts slowly, and nobody is accused of it', () => {
  const misstep = { kind: 'not-ready', atMs: 0, node: 0, text: 'it did not answer' } as const;
  const { findings, verdict } = judgeAgain({ ...judge(undefined).record, missteps: [misstep] });
  expect(verdict).toBe('unknown');
  expect(findings.map(({ text }) => text)).toEqual(['n1: it did not answer']);
});

const TWICE = ['write 1 0 50', 'read 1 5 10', 'write 2 20 30', 'read 2 31 35', 'read 1 60 70'];
const DENIED = ['write 1 0 5', 'write 2 6 8 failed', 'read 2 20 30'];
const LOST = ['write 1 0 5', 'write 2 6 8', 'read 2 20 30', 'read 3 40 50'];

test.each([
  ['repeats-writes', TWICE, 'unknown', 'client-repeats-writes'],
  [undefined, TWICE, 'violated', 'history-violated'],
  ['denies-writes', DENIED, 'unknown', 'client-denies-writes'],
  [undefined, DENIED, 'violated', 'history-violated'],
  ['repeats-writes', LOST, 'violated', 'history-violated'],
] as const)('a client that %s, and %j: %s', (habit, operations, verdict, kind) => {
  const judged = judge(habit, ...operations);
  expect(judged.history).toBe('violated');
  expect(judged.verdict).toBe(verdict);
  expect(judged.findings.map((finding) => finding.kind)).toEqual([kind]);
});
