/** The finding for a violated history names its cause and counts the further anomalies. */
import { expect, test } from 'vitest';
import type { Finding } from '../../src/engines/harness/checks/finding.ts';
import type { ClientBug } from '../../src/engines/harness/client-probe.ts';
import type { ClientOperation } from '../../src/engines/harness/operation-log.ts';
import { fault, operations, recordedRun } from '../../src/engines/harness/testdata/recorded-run.ts';
import { stepBudget } from '../../src/kernel/budget.ts';
import { checkRun } from './check-run.ts';

/** As a fault begins, 1 and then 2 are written; a later read returns 1. */
function findingOf(clientBug: ClientBug | undefined, outcome: ClientOperation['outcome']): Finding | undefined {
  const history = [
    ...operations(1, 1_000, { input: 1, outcome }),
    ...operations(1, 1_010, { input: 2 }),
    ...operations(1, 1_020, { f: 'read', input: null, output: 1 }),
  ];
  const testRun = recordedRun({ operations: history, faults: [fault('kill')], clientBug });
  const files = { list: () => [], read: () => expect.unreachable() };
  const context = { budget: stepBudget(1_000_000), progress: () => undefined, files };
  return checkRun(testRun, { consistency: undefined, availability: 0 }, context).findings[0];
}

test('a single stale read is one finding without further anomalies', () => {
  expect(findingOf(undefined, 'ok')).toMatchObject({ kind: 'history-violated', others: 0 });
});

test.each([
  ['repeats-writes', 'ok', 'the client retries a write'],
  ['denies-writes', 'failed', 'the client reports a write as failed'],
] as const)('a violation caused by a client that %s names that behavior', (clientBug, outcome, text) => {
  expect(findingOf(clientBug, outcome)).toMatchObject({
    kind: `client-${clientBug}`,
    text: expect.stringContaining(text),
  });
});
