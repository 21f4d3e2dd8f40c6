import { expect, test } from 'vitest';
import type { ClientOperation } from '../operation-log.ts';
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
