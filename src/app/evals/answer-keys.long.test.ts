import { describe, expect, test } from 'vitest';
import { registry } from '../../../tools/index.ts';
import { withoutPrograms } from '../../runtime/registry/tool-groups.ts';
import { allCases, sampleOf, testAnswerKeys } from './testdata/answer-keys.ts';

describe.each([...new Set(allCases.map(({ topic }) => topic))].filter((topic) => topic !== 'settings'))(
  '%s',
  testAnswerKeys,
);

test('a case without tool calls has a wrong answer, because nothing else tests its key', () => {
  const untested = allCases.filter(({ notCovered, wrong }) => notCovered !== undefined && wrong === undefined);
  expect(untested.map(({ id }) => id)).toEqual([]);
});

test('there are enough cases to compare arms, and they cover every tool that starts no programs', () => {
  expect(allCases.length).toBeGreaterThanOrEqual(120);
  const called = new Set(sampleOf(allCases).flatMap(({ calls }) => calls.map(({ tool }) => tool)));
  expect(
    withoutPrograms(registry)
      .tools.map(({ name }) => name)
      .filter((name) => !called.has(name)),
  ).toEqual([]);
});
