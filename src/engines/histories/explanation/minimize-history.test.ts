import { expect, test, vi } from 'vitest';
import { stepBudget } from '../../../kernel/budget.ts';
import { interpretAll } from '../linearizability/partition.ts';
import { modelOf } from '../models/catalog.ts';
import { readHistory } from '../readers/read-history.ts';
import { minimize } from './minimize-history.ts';

const OPERATIONS = 1_000;

function minimizeRepeatedValues(steps: number) {
  const lines = Array.from({ length: OPERATIONS }, (_, index) => {
    const value = Math.floor(index / 2) % 5;
    const fields = index % 2 === 0 ? { f: 'write', input: value } : { f: 'read', output: value };
    return JSON.stringify({ process: 0, start_ns: 10 * index, end_ns: 10 * index + 5, ...fields });
  });
  const register = modelOf({ name: 'register' });
  const dependents = vi.fn(register.dependents);
  const actions = interpretAll(readHistory([lines.join('\n')]).operations, register);
  const result = minimize(actions, undefined, { ...register, dependents }, () => 'violated', stepBudget(steps));
  const scans = dependents.mock.calls.filter(([, index]) => !actions[index]?.action.isRead).length;
  return { ...result, scans };
}

test('the budget bounds the scans for the readers of each write', () => {
  expect(minimizeRepeatedValues(1e7)).toEqual({ operations: [], isMinimal: true, scans: expect.any(Number) });
  const { isMinimal, scans } = minimizeRepeatedValues(10 * OPERATIONS);
  expect(isMinimal).toBe(false);
  expect(scans).toBeLessThanOrEqual(10);
});
