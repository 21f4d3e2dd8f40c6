/** Checks every answer key and its grading: the tools produce the answer, and a plausible wrong answer fails. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { afterAll, expect, onTestFinished, test } from 'vitest';
import { builtProgram } from '../../../../scripts/build/testdata/built-program.ts';
import { IS_FULL_SIZE } from '../../../../scripts/testdata/test-size.ts';
import { registry } from '../../../../tools/index.ts';
import { createTextFiles } from '../../../runtime/files/text-files.ts';
import { createPrograms } from '../../../runtime/programs/programs.ts';
import { createMemoryRunStore } from '../../../runtime/store/memory-run-store.ts';
import { createInProcessExecutor } from '../../../runtime/threads/in-process-executor.ts';
import { withDefaultFormat } from '../../../runtime/threads/response-format.ts';
import { createOfflineArm } from '../arms/offline-arm.ts';
import type { EvalCase } from '../cases/eval-case.ts';
import { readCases } from '../cases/read-cases.ts';
import { gradeAnswer } from '../grading/grade-answer.ts';
import { openResultStore } from '../result-store.ts';
import { runEvals } from '../run-evals.ts';

export const allCases = readCases(fileURLToPath(new URL('../../../../evals/cases', import.meta.url)));

const ADVICE_TOOL = /^(?:analyze|audit|generate|interpret|plan|resolve|review|solve|tune)_/;
const SUMMARY_WORDS_MAX = 100;
/** The search for another program's bug can need a thousand schedules. */
const CHEAPEST_PROGRAM = 'program-node-3';

/** Keeps every written case and every third generated case of each family, or all cases with `FULL_TESTS=1`. */
export function sampleOf(cases: readonly EvalCase[]): EvalCase[] {
  const familyOf = ({ source }: EvalCase): string | undefined => /^generated: ([\w-]+),/.exec(source)?.[1];
  return cases.filter((each) => {
    const family = cases.filter((other) => familyOf(other) === familyOf(each));
    const isSampled = each.topic === 'programs' ? each.id === CHEAPEST_PROGRAM : family.indexOf(each) % 3 === 0;
    return IS_FULL_SIZE || familyOf(each) === undefined || isSampled;
  });
}

export function testAnswerKeys(topic: string): void {
  const directory = mkdtempSync(join(tmpdir(), 'quorate-keys-'));
  afterAll(() => rmSync(directory, { recursive: true, force: true }));
  const cases = sampleOf(allCases.filter((each) => each.topic === topic));

  // Brief results suffice: tools/contract.test.ts checks that a brief result is a subset of the full result.
  test('the listed tool calls answer every covered case, even with brief results', async () => {
    // The clock is frozen, so that no time limit decides an answer.
    const nowMs = (): number => 0;
    const files = createTextFiles([directory]);
    const runs = createMemoryRunStore();
    const simulator = { script: pathToFileURL(join(await builtProgram(), 'quorate.mjs')).href, threadsMax: 1 };
    const programs = createPrograms({ directory, isConfined: false, path: process.env.PATH ?? '', simulator });
    onTestFinished(() => programs.close());
    const executor = createInProcessExecutor({ registry, runs, files, nowMs, programs });
    const summaries: string[] = [];
    const call: typeof executor.call = async (tool, ...rest) => {
      const outcome = await executor.call(tool, ...rest);
      if (outcome.ok && ADVICE_TOOL.test(tool)) summaries.push(String(outcome.value.summary));
      return outcome;
    };
    const { results, skipped } = await runEvals({
      cases,
      directory,
      nowMs,
      repeats: 1,
      concurrency: 1,
      spendUsdMax: 0,
      arms: [createOfflineArm(withDefaultFormat('brief', { ...executor, call }), 'test')],
      simulator: executor,
      store: openResultStore(),
      signal: new AbortController().signal,
    });
    expect(skipped).toEqual([]);
    expect(summaries.filter((summary) => summary.split(' ').length > SUMMARY_WORDS_MAX)).toEqual([]);
    // Settings for a program that is not installed cannot be checked.
    const checked = results.filter(({ fields }) => !fields.some(({ unchecked }) => unchecked));
    expect(checked.filter(({ outcome }) => outcome === 'failed' || outcome === 'error')).toEqual([]);
    const covered = cases.filter(({ notCovered }) => notCovered === undefined);
    const uncheckedCount = results.length - checked.length;
    expect(checked.filter(({ outcome }) => outcome === 'passed')).toHaveLength(covered.length - uncheckedCount);
    expect(results.flatMap((result) => result.trajectory_faults)).toEqual([]);
  });

  test('every answer key passes its own grading, and the wrong answer fails', async () => {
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
}
