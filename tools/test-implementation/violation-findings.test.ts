/** The finding for a violated history names its cause and counts the further anomalies. */
import { expect, test } from 'vitest';
import type { ClientHabit } from '../../src/engines/harness/client-habit.ts';
import type { TrialOperation } from '../../src/engines/harness/clients.ts';
import type { Finding } from '../../src/engines/harness/findings/finding.ts';
import { fault, operations, recordedTrial } from '../../src/engines/harness/testdata/recorded-trial.ts';
import { stepBudget } from '../../src/kernel/budget.ts';
import { judgeTrial } from './judge-trial.ts';

/** As a fault begins, 1 and then 2 are written; a later read returns 1. */
function findingOf(clientHabit: ClientHabit | undefined, outcome: TrialOperation['outcome']): Finding | undefined {
  const history = [
    ...operations(1, 1_000, { input: 1, outcome }),
    ...operations(1, 1_010, { input: 2 }),
    ...operations(1, 1_020, { f: 'read', input: null, output: 1 }),
  ];
  const trial = recordedTrial({ operations: history, faults: [fault('kill')], clientHabit });
  const files = { list: () => [], read: () => expect.unreachable() };
  const context = { budget: stepBudget(1_000_000), progress: () => undefined, files };
  return judgeTrial(trial, { consistency: undefined, availability: 0 }, context).findings[0];
}

test('a single stale read is one finding without further anomalies', () => {
  expect(findingOf(undefined, 'ok')).toMatchObject({ kind: 'history-violated', others: 0 });
});

test.each([
  ['repeats-writes', 'ok', 'the client sends a write again'],
  ['denies-writes', 'failed', 'the client says that a write failed'],
] as const)('a violation caused by a client that %s names that behavior', (habit, outcome, text) => {
  expect(findingOf(habit, outcome)).toMatchObject({ kind: `client-${habit}`, text: expect.stringContaining(text) });
});
