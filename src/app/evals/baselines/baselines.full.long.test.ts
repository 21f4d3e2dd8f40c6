/**
 * A short, naive program gets most questions of these families wrong. `answer-keys.test.ts` checks that the tools get
 * all of them right.
 */
import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { readCases } from '../cases/read-cases.ts';
import { gradeAnswer } from '../grading/grade-answer.ts';
import { createSimulatingExecutor } from '../testdata/in-process-simulator.ts';
import { BASELINES } from './catalog.ts';

const LINES_MAX = 100;

const simulator = createSimulatingExecutor();
const cases = readCases(fileURLToPath(new URL('../../../../evals/cases', import.meta.url)), { names: ['headline'] });

test.each(Object.entries(BASELINES))('the baseline of %s fails on most of its questions', async (family, baseline) => {
  const familyCases = cases.filter(({ source }) => source.startsWith(`generated: ${family},`));
  expect(familyCases.length).toBeGreaterThanOrEqual(5);
  const answers = familyCases.map((each) => ({ each, answer: baseline(each) }));
  // A missing field would make the baseline fail trivially.
  for (const { each, answer } of answers) expect(Object.keys(answer).sort()).toEqual(Object.keys(each.answer).sort());
  const grades = await Promise.all(answers.map(({ each, answer }) => gradeAnswer(answer, each, simulator)));
  const correct = grades.filter((fields) => fields.every(({ passed }) => passed));
  expect(correct.length).toBeLessThan(familyCases.length / 2);
});

test.each(Object.keys(BASELINES))('the baseline of %s is short', (family) => {
  const text = readFileSync(new URL(`${family}.ts`, import.meta.url), 'utf8');
  expect(text.trimEnd().split('\n').length).toBeLessThanOrEqual(LINES_MAX);
});
