import { expect, test } from 'vitest';
import { blameOf } from '../../src/engines/harness/checks/finding.ts';
import type { ClientBug } from '../../src/engines/harness/client-probe.ts';
import type { ClientOperation } from '../../src/engines/harness/operation-log.ts';
import type { TestPlan } from '../../src/engines/harness/test-plan.ts';
import type { InjectedFault, TestRecord } from '../../src/engines/harness/test-record.ts';
import { linKv } from '../../src/engines/harness/workloads/lin-kv.ts';
import { stepBudget } from '../../src/kernel/budget.ts';
import { type CheckedRun, checkRun } from './check-run.ts';

const plan: TestPlan = {
  command: ['store'],
  workload: linKv,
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
const fault: InjectedFault = {
  kind: 'kill',
  afterMs: 0,
  forMs: 10,
  fromMs: 0,
  toMs: 10,
  messagesAffected: 0,
  target: { targetNode: 0, links: [], processes: [0] },
  acknowledgedBefore: 0,
  acknowledgedAfter: 0,
};

/** Parses `write 1 0 50`: an operation of a separate client from 0 to 50 ms. */
function operation(text: string, index: number): ClientOperation {
  const [f = '', value, startMs, endMs, outcome = 'ok'] = text.split(' ');
  const values = f === 'read' ? { input: null, output: Number(value) } : { input: Number(value), output: null };
  return {
    process: `c${index}`,
    node: 0,
    f,
    key: 1,
    startMs: Number(startMs),
    endMs: Number(endMs),
    ...values,
    outcome: outcome === 'ok' ? 'ok' : 'failed',
  };
}

function check(clientBug: ClientBug | undefined, ...operations: string[]): CheckedRun {
  const record: TestRecord = {
    operations: operations.map(operation),
    faults: [fault],
    clientBug,
    messages: undefined,
    startMs: 0,
    nodeErrors: [],
    invalidResponses: [],
    log: [],
    finalReads: [],
    peerTraffic: 0,
  };
  return checkRecord(record);
}

function checkRecord(record: TestRecord): CheckedRun {
  const files = { list: () => [], read: () => expect.fail('no file is read') };
  const context = { budget: stepBudget(1_000_000), progress: () => {}, files };
  return checkRun({ plan, record }, { consistency: undefined, availability: 0 }, context);
}

test.each([
  [0, 'violated', 'program'],
  [900, 'unknown', 'surroundings'],
])("an unresponsive node while the harness's timers lag by %i ms: %s", (latenessMs, verdict, blame) => {
  const silent: ClientOperation = { ...operation('read 1 0 0', 1), outcome: 'open' };
  const checkedRun = check(undefined, 'write 1 0 5');
  const record = { ...checkedRun.record, finalReads: [silent], latenessMs };
  const rechecked = checkRecord(record);
  expect([rechecked.history, rechecked.verdict]).toEqual([verdict, verdict]);
  expect(rechecked.findings.map((finding) => blameOf(finding, record))).toEqual([blame]);
});

test('a node that is not ready in time gives an unknown verdict, not a violation', () => {
  const nodeError = { kind: 'not-ready', atMs: 0, node: 0, text: 'did not respond' } as const;
  const { findings, verdict } = checkRecord({ ...check(undefined).record, nodeErrors: [nodeError] });
  expect(verdict).toBe('unknown');
  expect(findings.map(({ text }) => text)).toEqual(['n1: did not respond']);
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
] as const)('a client that %s, and %j: %s', (clientBug, operations, verdict, kind) => {
  const checkedRun = check(clientBug, ...operations);
  expect(checkedRun.history).toBe('violated');
  expect(checkedRun.verdict).toBe(verdict);
  expect(checkedRun.findings.map((finding) => finding.kind)).toEqual([kind]);
});
