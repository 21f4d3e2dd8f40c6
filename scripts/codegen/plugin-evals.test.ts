/** Checks the tasks: their keys against sources other than the tools, and the graders that Claude Code gets. */
import { readdirSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { loadLogs, loadRecordings } from '../../bench/outages/recordings.ts';
import type { AnswerFields } from '../../src/app/evals/cases/case-schema.ts';
import { readCaseFile, readCases } from '../../src/app/evals/cases/read-cases.ts';
import { generateCase } from '../../src/app/evals/families/catalog.ts';
import { registry } from '../../tools/index.ts';
import { answerPattern, generatePluginEvals, PLUGIN_EVALS } from './plugin-evals.ts';

const ROOT = fileURLToPath(new URL('../../', import.meta.url));
const tasks = readCases(`${ROOT}evals/cases`, { names: ['tasks'] });

const linesOf = (answer: AnswerFields = {}, [before, after] = ['', '']): string =>
  Object.entries(answer)
    .map(([field, value]) => `${before}${field}${after}: ${before}${JSON.stringify(value)}${after}`)
    .join('\n');

test.each(tasks)('the grader of $id accepts only a final answer that matches the key', (task) => {
  const passes = (reply: string): boolean => new RegExp(answerPattern(task), 'i').test(reply);
  const [right, wrong] = [linesOf(task.answer), linesOf(task.wrong)];
  const accepted = [right, `Because.\n\n${linesOf(task.answer, ['**', '**'])}\n`, `${wrong}\nOr rather:\n${right}`];
  const rejected = [
    '',
    task.question,
    wrong,
    `${right}\nOr rather:\n${wrong}`,
    `${right}1`,
    `${right} or not`,
    right.replace(/.*/, ''),
  ];
  expect(accepted.filter((reply) => !passes(reply))).toEqual([]);
  expect(rejected.filter(passes)).toEqual([]);
});

test('no task names a tool, and each expected call is of a real tool', () => {
  const names = registry.tools.map(({ name }) => name);
  for (const { question, files, trajectory } of tasks) {
    const text = [question, ...Object.values(files)].join('\n');
    expect([...names, 'quorate '].filter((name) => text.includes(name))).toEqual([]);
    expect([...names, '*']).toEqual(
      expect.arrayContaining([...(trajectory?.required ?? []), ...(trajectory?.forbidden ?? [])]),
    );
  }
});

test('the generated folder has no removed task', () => {
  expect(readdirSync(ROOT + PLUGIN_EVALS).sort()).toEqual(tasks.map(({ id }) => id).sort());
});

test('rejects a task that Claude Code would grade differently', () => {
  const task = { ...tasks[0]!, answer: { seconds: 3 }, grading: { seconds: { rel: 0.3 } } };
  expect(() => generatePluginEvals([task])).toThrow(/default grading/);
});

test('the key of an incident is the fault that was injected', () => {
  const incidents = tasks.filter(({ id }) => id.endsWith('-incident'));
  expect(incidents.length).toBeGreaterThan(0);
  const recordings = loadRecordings('set1');
  for (const { source, answer, files } of incidents) {
    const [run = '', number] = source.split(', fault ');
    const fault = recordings.find(({ id }) => id === run)?.faults[Number(number) - 1];
    expect({ trigger: fault?.kind, node: fault?.node, leader_after: fault?.leader_after }).toMatchObject(answer);
    expect(files).toMatchObject(loadLogs('set1', run));
  }
});

test('the key of a generated history is that of its generator', () => {
  const { cases } = readCaseFile(`${ROOT}evals/cases/tasks.yaml`);
  const pairs = cases.flatMap((each) =>
    'answer' in each && each.files_of !== undefined ? [[each.answer, generateCase(each.files_of).answer]] : [],
  );
  expect(pairs.length).toBeGreaterThan(0);
  for (const [key, generated] of pairs) expect(key).toEqual(generated);
});
