/** Checks every answer key and its grading: the tools produce the answer, and a plausible wrong answer fails. */
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { IS_FULL_SIZE } from '../../../../scripts/testdata/test-size.ts';
import { registry } from '../../../../tools/index.ts';
import type { ToolExecutor } from '../../../runtime/threads/tool-executor.ts';
import { limitConcurrency } from '../arms/limit-concurrency.ts';
import { createOfflineArm } from '../arms/offline-arm.ts';
import type { EvalCase } from '../cases/eval-case.ts';
import { readCases } from '../cases/read-cases.ts';
import { gradeAnswer } from '../grading/grade-answer.ts';
import { openResultStore } from '../result-store.ts';
import { runEvals } from '../run-evals.ts';
import type { CheckedCalls } from './checked-calls.ts';

export const CASES_FOLDER = fileURLToPath(new URL('../../../../evals/cases', import.meta.url));
export const allCases = readCases(CASES_FOLDER);

const ADVICE_TOOL = /^(?:analyze|audit|generate|interpret|plan|resolve|review|solve|tune)_/;
const SUMMARY_WORDS_MAX = 100;
/** The search for another program's bug can need a thousand schedules. */
const CHEAPEST_PROGRAM = 'program-node-3';
/** More schedules of a node would cost time, and send no other kind of data through the server. */
const FEW_SCHEDULES = { schedules: 3 };

/** Keeps every written case and every third generated case of each family, or all cases with `FULL_TESTS=1`. */
export function sampleOf(cases: readonly EvalCase[]): EvalCase[] {
  const familyOf = ({ source }: EvalCase): string | undefined => /^generated: ([\w-]+),/.exec(source)?.[1];
  return cases.filter((each) => {
    const family = cases.filter((other) => familyOf(other) === familyOf(each));
    const isSampled = each.topic === 'programs' ? each.id === CHEAPEST_PROGRAM : family.indexOf(each) % 3 === 0;
    return IS_FULL_SIZE || familyOf(each) === undefined || isSampled;
  });
}

export function testAnswerKeys(topic: string, checkedCalls: () => CheckedCalls): void {
  const topicCases = allCases.filter((each) => each.topic === topic);
  const cases = sampleOf(topicCases);
  // Programs are slow to start, so only the sampled cases start any.
  const called = topicCases.filter(
    (each) => cases.includes(each) || each.calls.some(({ tool }) => registry.find(tool).startsPrograms !== true),
  );
  // Large settings cases need a proxy for grading, but their calls are cheap. Other large cases need the full size.
  const listed = topic === 'settings' || IS_FULL_SIZE ? readCases(CASES_FOLDER, { names: [topic], listed: true }) : [];
  called.push(...listed.filter(({ id }) => !topicCases.some((each) => each.id === id)));

  test.each(called)('the calls of $id are valid in every format, and answer it', async (each) => {
    const { directory, call, simulator } = checkedCalls();
    const isReduced = topic === 'programs' && !(IS_FULL_SIZE && each.id === CHEAPEST_PROGRAM);
    const callTool: ToolExecutor['call'] = async (tool, input) => {
      const outcome = await call(tool, input as object, isReduced ? FEW_SCHEDULES : undefined);
      if (outcome.ok && ADVICE_TOOL.test(tool)) {
        const summary = String(outcome.value.summary);
        expect(summary.split(' ').length, summary).toBeLessThanOrEqual(SUMMARY_WORDS_MAX);
      }
      return outcome;
    };
    // Grading settings starts programs too.
    const isGraded = topic !== 'settings' || cases.includes(each);
    const { results, skipped } = await runEvals({
      cases: [isGraded ? each : { ...each, answer: {} }],
      directory,
      nowMs: () => 0,
      repeats: 1,
      concurrency: 1,
      spendUsdMax: 0,
      arms: [createOfflineArm(limitConcurrency({ ...simulator, call: callTool }, 1), 'test')],
      simulator,
      store: openResultStore(),
      signal: new AbortController().signal,
    });
    expect(skipped).toEqual([]);
    const { outcome, because, answer, fields, trajectory_faults } = results[0]!;
    expect(trajectory_faults).toEqual([]);
    expect(answer === undefined, because).toBe(each.notCovered !== undefined);
    // Settings for a program that is not installed cannot be checked.
    if (fields.some(({ unchecked }) => unchecked)) return;
    expect(outcome, JSON.stringify(fields)).toBe(each.notCovered === undefined ? 'passed' : 'not_covered');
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
