/** A violation may be blamed on the client only for a write that could have lost its connection to a fault. */
import { expect, test } from 'vitest';
import type { TrialOperation } from '../../src/engines/harness/clients.ts';
import { fault, operations, recordedTrial } from '../../src/engines/harness/testdata/recorded-trial.ts';
import { explainByClient } from './explain-by-client.ts';

/** The fault lasts from 1 s to 4 s. The history holds if the operation with the input -1 may have happened late. */
function explanationOf(fields: Partial<TrialOperation>) {
  const all = [...operations(5, 990), ...operations(1, 0, { input: -1, outcome: 'failed', ...fields })];
  const judge = (some: readonly TrialOperation[]) =>
    some.some(({ input, outcome }) => input === -1 && outcome === 'open') ? 'holds' : 'violated';
  return explainByClient(recordedTrial({ operations: all, faults: [fault('kill')] }), 'denies-writes', judge);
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
  [{ f: 'cas' }, 'cas 1=-1 by c1 took effect, although it says "failed"'],
  [{ outcome: 'ok' }, 'write 1=-1 by c1 took effect twice'],
  // A compare-and-set that is sent again fails the second time.
  [{ f: 'cas', outcome: 'ok' }, undefined],
] as const)('only the operation that is needed is named: %j', (fields, ending) => {
  const finding = explanationOf({ startMs: 900, endMs: 1_100, ...fields });
  expect(finding?.text.split('The answers hold if ')[1]).toBe(ending);
  expect(finding?.others ?? 0).toBe(0);
});
