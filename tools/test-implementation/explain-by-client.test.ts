/** A violation may be blamed on the client only for a write that could have lost its connection to a fault. */
import { expect, test } from 'vitest';
import type { ClientOperation } from '../../src/engines/harness/operation-log.ts';
import { fault, operations, recordedRun } from '../../src/engines/harness/testdata/recorded-run.ts';
import { explainByClient } from './explain-by-client.ts';

/** The fault lasts from 1 s to 4 s. The history holds if the operation with the input -1 may have happened late. */
function explanationOf(fields: Partial<ClientOperation>) {
  const all = [...operations(5, 990), ...operations(1, 0, { input: -1, outcome: 'failed', ...fields })];
  const check = (subset: readonly ClientOperation[]) =>
    subset.some(({ input, outcome }) => input === -1 && outcome === 'open') ? 'holds' : 'violated';
  return explainByClient(recordedRun({ operations: all, faults: [fault('kill')] }), 'denies-writes', check);
}

test.each([
  [0, 500, false],
  [0, 501, true],
  [1_499, 1_600, true],
  [1_500, 3_500, false],
  [3_400, 3_501, true],
  [4_499, 5_000, true],
  [4_500, 5_000, false],
])('a write from %i to %i ms is suspected: %s', (startMs, endMs, isSuspected) => {
  expect(explanationOf({ startMs, endMs }) !== undefined).toBe(isSuspected);
});

test.each([
  [{ f: 'read' }, undefined],
  [{ f: 'cas' }, 'cas 1=-1 by c1 took effect, although it was reported as failed'],
  [{ outcome: 'ok' }, 'write 1=-1 by c1 took effect twice'],
  // A retried compare-and-set fails the second time.
  [{ f: 'cas', outcome: 'ok' }, undefined],
] as const)('names only the operation that explains the violation: %j', (fields, ending) => {
  const finding = explanationOf({ startMs: 900, endMs: 1_100, ...fields });
  expect(finding?.text.split('The history is valid if ')[1]).toBe(ending);
  expect(finding?.others ?? 0).toBe(0);
});
