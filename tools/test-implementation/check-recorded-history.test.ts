import { expect, test } from 'vitest';
import { operations, recordedRun } from '../../src/engines/harness/testdata/recorded-run.ts';
import { stepBudget } from '../../src/kernel/budget.ts';
import { violationDetector } from './check-recorded-history.ts';

const files = { list: () => [], read: () => expect.unreachable() };
const context = { budget: stepBudget(1e6), progress: () => undefined, files };

test('a run ends early only under a prefix-closed consistency model', () => {
  const { plan } = recordedRun();
  expect(violationDetector(plan, 'sequential', context)).toBeUndefined();
  expect(violationDetector(recordedRun({ workload: 'broadcast' }).plan, undefined, context)).toBeUndefined();
  const isViolated = violationDetector(plan, undefined, context)!;
  const thenRead = (output: number) => [
    ...operations(1, 0, { input: 5 }),
    ...operations(1, 5, { f: 'read', input: null, output }),
  ];
  expect([isViolated(thenRead(5)), isViolated(thenRead(6))]).toEqual([false, true]);
  // A missing majority is only a suspicion, which the rest of the run may confirm.
  expect(isViolated(operations(1, 0, { reachedNodes: [0] }))).toBe(false);
});
