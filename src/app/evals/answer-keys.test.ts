/**
 * Checks every answer key and its grading: the tools find the answer, and a plausible wrong answer does not pass.
 */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, expect, test } from 'vitest';
import { registry } from '../../../tools/index.ts';
import { withoutPrograms } from '../../runtime/registry/tool-groups.ts';
import { answeringIn } from '../../runtime/runs/answer-format.ts';
import { createInProcessExecutor } from '../../runtime/runs/in-process-executor.ts';
import { createMemoryRunStore } from '../../runtime/runs/memory-run-store.ts';
import { createTextFiles } from '../../runtime/runs/text-files.ts';
import { createOfflineArm } from './arms/offline-arm.ts';
import { readCases } from './cases/read-cases.ts';
import { gradeAnswer } from './grading/grade-answer.ts';
import { openResultStore } from './result-store.ts';
import { runEvals } from './run-evals.ts';
import { simulatingTrials } from './testdata/simulated-trials.ts';

const directory = mkdtempSync(join(tmpdir(), 'quorate-keys-'));
afterAll(() => rmSync(directory, { recursive: true, force: true }));

const cases = readCases(fileURLToPath(new URL('../../../evals/cases', import.meta.url)));

// Brief, because a brief answer is a part of the whole one, which tools/contract.test.ts sees to: what stands in it
// stands in both.
test('the tools answer every case that they cover with its calls, even in brief form', {
  timeout: 300_000,
}, async () => {
  const nowMs = (): number => performance.now();
  const files = createTextFiles([directory]);
  const runs = createMemoryRunStore();
  const executor = simulatingTrials((programs) => createInProcessExecutor({ registry, runs, files, nowMs, programs }));
  const { results, leftOut } = await runEvals({
    cases,
    directory,
    nowMs,
    repeats: 1,
    concurrency: 1,
    spendUsdMax: 0,
    arms: [createOfflineArm(answeringIn('brief', executor), 'test')],
    store: openResultStore(),
    signal: new AbortController().signal,
  });
  expect(leftOut).toEqual([]);
  // Where a program is not installed, nobody can say whether it would take the settings written for it.
  const judged = results.filter(({ fields }) => !fields.some(({ unchecked }) => unchecked));
  expect(judged.filter(({ outcome }) => outcome === 'failed' || outcome === 'error')).toEqual([]);
  const covered = cases.filter(({ notCovered }) => notCovered === undefined);
  const unjudged = results.length - judged.length;
  expect(judged.filter(({ outcome }) => outcome === 'passed')).toHaveLength(covered.length - unjudged);
  expect(results.flatMap((result) => result.trajectory_faults)).toEqual([]);
});

test('every answer key passes its own graders, and the wrong answer does not', async () => {
  for (const each of cases) {
    const fields = await gradeAnswer(each.answer, each);
    expect(
      fields.filter(({ passed, unchecked }) => !passed && !unchecked),
      each.id,
    ).toEqual([]);
    if (each.wrong !== undefined) {
      expect(
        (await gradeAnswer(each.wrong, each)).some(({ passed }) => !passed),
        each.id,
      ).toBe(true);
    }
  }
});

test('a case without tool calls has a wrong answer, because nothing else tests its key', () => {
  const unexamined = cases.filter(({ notCovered, wrong }) => notCovered !== undefined && wrong === undefined);
  expect(unexamined.map(({ id }) => id)).toEqual([]);
});

test('there are enough questions to compare arms, and every tool that starts no programs answers some', () => {
  expect(cases.length).toBeGreaterThanOrEqual(120);
  const called = new Set(cases.flatMap(({ calls }) => calls.map(({ tool }) => tool)));
  expect(
    withoutPrograms(registry)
      .tools.map(({ name }) => name)
      .filter((name) => !called.has(name)),
  ).toEqual([]);
});
