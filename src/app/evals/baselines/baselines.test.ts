/**
 * A short, plain program gets most questions of these families wrong, while the tools get all of them right, which
 * `answer-keys.test.ts` checks.
 */
import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { readCases } from '../cases/read-cases.ts';
import { gradeAnswer } from '../grading/grade-answer.ts';
import { BASELINES } from './catalogue.ts';

const LINES_MAX = 100;

const cases = readCases(fileURLToPath(new URL('../../../../evals/cases', import.meta.url)), { names: ['headline'] });

test.each(Object.entries(BASELINES))('the baseline of %s fails on most of its questions', async (family, baseline) => {
  const own = cases.filter(({ source }) => source.startsWith(`generated: ${family},`));
  expect(own.length).toBeGreaterThanOrEqual(5);
  const answers = own.map((each) => ({ each, answer: baseline(each) }));
  // A field that is missing would be wrong whatever the question.
  for (const { each, answer } of answers) expect(Object.keys(answer).sort()).toEqual(Object.keys(each.answer).sort());
  const grades = await Promise.all(answers.map(({ each, answer }) => gradeAnswer(answer, each)));
  const right = grades.filter((fields) => fields.every(({ passed }) => passed));
  expect(right.length).toBeLessThan(own.length / 2);
});

test.each(Object.keys(BASELINES))('the baseline of %s is short', (family) => {
  const text = readFileSync(new URL(`${family}.ts`, import.meta.url), 'utf8');
  expect(text.trimEnd().split('\n').length).toBeLessThanOrEqual(LINES_MAX);
});
