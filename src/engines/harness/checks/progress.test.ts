import { expect, test } from 'vitest';
import { realTimeDriverOf } from '../drivers/real-time-drivers.ts';
import type { ClientOperation } from '../operation-log.ts';
import {
  failures,
  fault,
  recordedRun,
  SERVERS,
  type TestRunFields,
  operations as writes,
} from '../testdata/recorded-run.ts';
import { blameOf } from './finding.ts';
import { findUnavailability } from './progress.ts';

const invocation = { process: 'c1', node: 0, f: 'read', key: 1, input: null, startMs: 0 };
const succeeded: ClientOperation = { ...invocation, outcome: 'ok', output: 2, endMs: 1 };
const rejected: ClientOperation = { ...invocation, outcome: 'failed', endMs: 1, isRejected: true };
const pending: ClientOperation = { ...invocation, outcome: 'open' };
const timedOut: ClientOperation = { ...pending, error: 'no response within 1000 ms' };

test.each([
  ['ignores a request that was still pending at the end', [succeeded, rejected, pending], []],
  [
    'counts a request that timed out',
    [succeeded, pending, timedOut],
    ['only 1 of 2 requests succeeded; the first failure was a read: no response within 1000 ms'],
  ],
])('an availability of 100%% %s', (_, operations, texts) => {
  const record = {
    operations,
    faults: [],
    nodeErrors: [],
    invalidResponses: [],
    log: [],
    finalReads: [],
    messages: 0,
    peerTraffic: 0,
    startMs: 0,
  };
  expect(findUnavailability({ record }, 1).map(({ text }) => text)).toEqual(texts);
});

const timeouts = [0, 1, 2].flatMap((node) => failures(5, 2_000).map((operation) => ({ ...operation, node })));
const outage = { operations: [...writes(20, 0), ...timeouts], faults: [fault('cut', { toMs: 14_000 })] };

test.each<[string, TestRunFields, string[]]>([
  ['is a finding', {}, ['program']],
  ['is a finding although a timer was slightly late', { latenessMs: 300 }, ['program']],
  ['is blamed on a very busy machine', { latenessMs: 2_000 }, ['surroundings']],
  ['may be a few split votes', { faults: [fault('cut', { toMs: 9_000 })] }, []],
  [
    'may be normal if the first election was slow',
    { operations: [...writes(1, 0, { endMs: 4_000 }), ...timeouts] },
    [],
  ],
  ['is allowed under a partial partition', { faults: [fault('bridge', { toMs: 14_000 })] }, []],
  ['is allowed while all nodes are down', { faults: [fault('kill', { toMs: 14_000 })] }, []],
  ['is allowed without failover', { failover: false }, []],
  ['is not judged for servers', { command: SERVERS }, []],
  ['needs requests to each of its nodes', { operations: outage.operations.filter(({ node }) => node !== 2) }, []],
  ['ends with one success', { operations: [...outage.operations, ...writes(1, 9_000, { node: 1 })] }, []],
])('the silence of a majority %s', (_, fields, blames) => {
  const testRun = recordedRun({ ...outage, ...fields });
  expect(
    realTimeDriverOf(testRun.plan)
      .checks.liveness(testRun)
      .map((finding) => blameOf(finding, testRun.record)),
  ).toEqual(blames);
});
