import { describe, expect, test } from 'vitest';
import { stepBudget } from '../../kernel/budget.ts';
import { Check } from './check.ts';
import type { CheckRequest } from './check-request.ts';
import { pathOf } from './explore/path.ts';
import { NOT_CHECKED, SEEDED_BUG_CHECKS } from './testdata/seeded-bug-checks.ts';

/** A budget in generated states, far above what any case needs. */
const GENERATED_MAX = 10_000_000;

const lines: string[] = [];

function runCheck(request: CheckRequest): Check {
  const check = new Check(request);
  expect(check.run(stepBudget(GENERATED_MAX))).toBe(true);
  return check;
}

describe.each(SEEDED_BUG_CHECKS)('$name', ({ name, request, fixed, violates, steps, published, isLarge = false }) => {
  test(`violates ${violates} with a valid shortest counterexample of ${steps} steps`, () => {
    const check = runCheck(request);
    const { finding, statistics, subject } = check;
    expect(finding).toMatchObject({ property: violates, isShortest: true });
    expect(finding?.actions).toHaveLength(steps + 1);
    const path = pathOf(subject.system, finding?.actions ?? [], false);
    const stepTexts = path
      .slice(1)
      .map(({ action }, at) => subject.system.describeAction(path[at]!.words, 0, action).text);
    lines.push(
      `${name}: ${violates}: ${finding?.message}`,
      `  ${steps} steps, ${statistics.unique} states when found${published === undefined ? '' : '; matches the published length'}`,
      `  last step: ${stepTexts.at(-1)}`,
      ...(isLarge ? ['  correct version: large, covered by the benchmark', ''] : []),
    );
  });

  // The benchmark explores the large state spaces.
  if (isLarge) return;

  test('the correct version has no violation in an exhaustive search', () => {
    const check = runCheck(fixed);
    expect(check.properties.filter(({ status }) => status === 'violated')).toEqual([]);
    expect(check.isExhaustive).toBe(true);
    expect(check.properties.find((property) => property.name === violates)?.status).toBe('holds');
    lines.push(`  correct version: ${check.statistics.unique} states, exhaustive, no violations`, '');
  });
});

test('the results match the snapshot', async () => {
  const header = [
    '# Every seeded bug that the checker finds: the violated property and its message, the shortest counterexample length, the states',
    '# explored (orbits, under symmetry) and the last step; then the state count of the correct version within the same bounds.',
    '',
  ];
  const unchecked = NOT_CHECKED.map(({ name, reason }) => `${name}: ${reason}`);
  const text = [...header, ...lines, '# Not checked:', ...unchecked, ''].join('\n');
  await expect(text).toMatchFileSnapshot('testdata/seeded-bugs.txt');
});
