/**
 * Asks every arm every question, with repeats and several at a time, and grades the answers. Stored answers are not
 * asked again, and however the run ends, the answers so far are kept.
 */
import { createHash } from 'node:crypto';
import { mkdtempSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { fingerprint } from '../../kernel/canonical-json.ts';
import { defined } from '../../kernel/defined.ts';
import type { Arm, ArmAnswer } from './arms/arm.ts';
import type { EvalCase } from './cases/eval-case.ts';
import { writeCaseFile } from './cases/write-case-file.ts';
import { familyOf } from './effort.ts';
import { type FieldGrade, gradeAnswer } from './grading/grade-answer.ts';
import { numbersWithoutSource, trajectoryFaults } from './grading/grade-trajectory.ts';
import { type Judge, proseFields } from './grading/judge.ts';
import { createPurse, type Purse } from './purse.ts';
import type { EvalResult, ResultStore } from './result-store.ts';

export interface EvalRun {
  readonly cases: readonly EvalCase[];
  readonly arms: readonly Arm[];
  readonly store: ResultStore;
  /** A folder for the files of the cases, which the arms read. */
  readonly directory: string;
  readonly repeats: number;
  readonly concurrency: number;
  /** Spending limit for all paid arms together; at 0 nothing is sent. */
  readonly spendUsdMax: number;
  readonly signal: AbortSignal;
  readonly nowMs: () => number;
  /** Judges the prose of paid arms; without it phrases decide. */
  readonly judge?: Judge | undefined;
  readonly watch?: (result: EvalResult, done: number, total: number) => void;
}

/** Why a question was not asked. */
export type LeftOut = 'spent' | 'price_unknown' | 'interrupted' | 'arm_failed';

export interface EvalOutcome {
  readonly results: readonly EvalResult[];
  /** One for each question that was not asked. */
  readonly leftOut: readonly LeftOut[];
  readonly spentUsd: number;
}

/** After so many failed requests in a row an arm is not asked again: a rejected key would be rejected each time. */
const ERRORS_IN_A_ROW_MAX = 3;

interface Question {
  readonly arm: Arm;
  readonly each: EvalCase;
  readonly repeat: number;
  readonly key: string;
}

export async function runEvals(run: EvalRun): Promise<EvalOutcome> {
  const { store, concurrency, signal, watch } = run;
  const questions = questionsOf(run);
  const results: (EvalResult | undefined)[] = questions.map(() => undefined);
  const leftOut: LeftOut[] = [];
  const purse = createPurse(run.spendUsdMax);
  const errorsInARow = new Map<Arm, number>();
  let next = 0;
  let done = 0;
  const ask = async (question: Question): Promise<EvalResult | LeftOut> => {
    const { arm } = question;
    if (signal.aborted) return 'interrupted';
    if ((errorsInARow.get(arm) ?? 0) >= ERRORS_IN_A_ROW_MAX) return 'arm_failed';
    const result = await askWithin(purse, question, run);
    if (typeof result === 'string') return result;
    const isUnanswered = result.outcome === 'error' && result.answer === undefined;
    errorsInARow.set(arm, isUnanswered ? (errorsInARow.get(arm) ?? 0) + 1 : 0);
    store.add(result);
    return result;
  };
  const work = async (): Promise<void> => {
    for (let index = next++; index < questions.length; index = next++) {
      const question = questions[index] as Question;
      const stored = store.find(question.key);
      const result = stored === undefined ? await ask(question) : await checkedByNow(stored, question, store);
      if (typeof result === 'string') {
        leftOut.push(result);
        continue;
      }
      results[index] = result;
      done += 1;
      watch?.(result, done, questions.length);
    }
  };
  await Promise.all(Array.from({ length: concurrency }, work));
  return { results: results.filter((result) => result !== undefined), leftOut, spentUsd: purse.spentUsd() };
}

/** What was missing to check an answer may be installed since; the answer is not paid for again. */
async function checkedByNow(stored: EvalResult, { each }: Question, store: ResultStore): Promise<EvalResult> {
  if (stored.outcome !== 'error') return stored;
  const fields = await gradeAnswer(stored.answer as Readonly<Record<string, unknown>>, each);
  const result = { ...stored, fields, outcome: outcomeOf(fields) };
  if (result.outcome !== 'error') store.add(result);
  return result;
}

/** Case by case, so that the arms can be compared even if the run ends early. */
function questionsOf({ arms, cases, repeats, judge }: EvalRun): Question[] {
  return cases.flatMap((each) => {
    const judgedBy = judge !== undefined && proseFields(each).length > 0 ? judge.name : undefined;
    // Files may be as large as a hundred megabytes, so each is hashed only once.
    const digest = fingerprint({ ...each, files: Object.entries(each.files).map(digestOf) });
    return arms.flatMap((arm) =>
      // Without a model the same question has the same answer.
      Array.from({ length: arm.isPaid ? repeats : 1 }, (_, index) => ({
        arm,
        each,
        repeat: index + 1,
        key: fingerprint({
          arm: arm.name,
          identity: arm.identity,
          case: digest,
          repeat: index + 1,
          judgedBy: arm.isPaid ? judgedBy : undefined,
        }),
      })),
    );
  });
}

function digestOf([name, text]: readonly [string, string]): string {
  return `${name} ${createHash('sha256').update(text).digest('hex')}`;
}

async function askWithin(purse: Purse, question: Question, run: EvalRun): Promise<EvalResult | LeftOut> {
  if (!question.arm.isPaid) return askAndGrade(question, run);
  const state = await purse.open();
  if (state !== 'open') return state;
  const result = await askAndGrade(question, run);
  const { judge, signal } = run;
  const { answer, outcome } = result;
  if (judge === undefined || outcome === 'error' || answer === undefined || proseFields(question.each).length === 0) {
    purse.close(result.cost_usd);
    return result;
  }
  const { fields, costUsd } = await judge.review(question.each, answer as Readonly<Record<string, unknown>>, signal);
  purse.close(result.cost_usd === undefined || costUsd === undefined ? undefined : result.cost_usd + costUsd);
  return { ...result, fields: [...fields], outcome: outcomeOf(fields) };
}

async function askAndGrade({ arm, each, repeat, key }: Question, run: EvalRun): Promise<EvalResult> {
  const { signal, nowMs } = run;
  const directory = mkdtempSync(join(run.directory, 'case-'));
  try {
    for (const [name, text] of Object.entries(each.files)) writeCaseFile(join(directory, name), text);
    const startMs = nowMs();
    const given = await arm.answer(each, { directory, signal });
    const graded = await grade(each, given);
    // An interruption can cause a wrong answer, but not a right one.
    const isInterrupted = signal.aborted && graded.outcome === 'failed';
    const family = familyOf(each);
    const question = { key, arm: arm.name, case: each.id, topic: each.topic, family, repeat, ms: nowMs() - startMs };
    return { ...question, ...graded, ...(isInterrupted ? { outcome: 'error', because: 'interrupted' } : {}) };
  } finally {
    rmSync(directory, { recursive: true, force: true });
  }
}

/** Enough of a tool's answer to see why an answer is right or wrong. */
const SHOWN_CHARACTERS_MAX = 2_000;

async function grade(
  each: EvalCase,
  { answer, failure, isInfrastructure, notCovered, steps, tokens, costUsd, effort }: ArmAnswer,
): Promise<Omit<EvalResult, 'key' | 'arm' | 'case' | 'topic' | 'family' | 'repeat' | 'ms'>> {
  const calls = steps.filter((step) => 'tool' in step);
  const fields = notCovered === undefined ? await gradeAnswer(answer ?? {}, each) : [];
  const unanswered = isInfrastructure === true ? 'error' : 'failed';
  return {
    outcome: notCovered !== undefined ? 'not_covered' : answer === undefined ? unanswered : outcomeOf(fields),
    fields,
    trajectory_faults: each.trajectory === undefined ? [] : trajectoryFaults(calls, each.trajectory),
    numbers_without_source: calls.length === 0 ? [] : numbersWithoutSource(answer, calls),
    steps: steps.map((step) => {
      if (!('tool' in step)) return step;
      const text = JSON.stringify(step.output);
      const { tool, input } = step;
      return { tool, input, answer: text.slice(0, SHOWN_CHARACTERS_MAX), characters: text.length };
    }),
    ...defined({ answer, because: notCovered ?? failure, tokens, cost_usd: costUsd, effort }),
  };
}

/** An answer is wrong if a field is, and right only if all of them were checked. */
function outcomeOf(fields: readonly FieldGrade[]): EvalResult['outcome'] {
  if (fields.every(({ passed }) => passed)) return 'passed';
  return fields.every(({ passed, unchecked }) => passed || unchecked === true) ? 'error' : 'failed';
}
