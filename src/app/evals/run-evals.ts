/**
 * Runs every question on every arm, with repeats and concurrency, and grades the answers. Stored answers are reused,
 * and completed answers are kept however the run ends.
 */
import { createHash } from 'node:crypto';
import { mkdtempSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { fingerprint } from '../../kernel/canonical-json.ts';
import { defined } from '../../kernel/defined.ts';
import type { ToolExecutor } from '../../runtime/threads/tool-executor.ts';
import { FINAL_ANSWER } from '../agent/final-answer.ts';
import type { Arm, ArmAnswer } from './arms/arm.ts';
import type { EvalCase } from './cases/eval-case.ts';
import { writeCaseFile } from './cases/write-case-file.ts';
import { familyOf } from './effort.ts';
import { type FieldGrade, gradeAnswer } from './grading/grade-answer.ts';
import { numbersWithoutSource, trajectoryDeviations } from './grading/grade-trajectory.ts';
import { type Judge, proseFields } from './grading/judge.ts';
import { armWithModel, type EvalResult, type ResultStore } from './result-store.ts';
import { createSpendLimiter, type SpendLimiter, type SpendRefusal } from './spend-limiter.ts';

export interface EvalRun {
  readonly cases: readonly EvalCase[];
  readonly arms: readonly Arm[];
  readonly store: ResultStore;
  /** A folder for the files of the cases, which the arms read. */
  readonly directory: string;
  readonly repeats: number;
  readonly concurrency: number;
  /** Spending limit for all paid arms together; at 0 only free models are asked. */
  readonly spendUsdMax: number;
  readonly signal: AbortSignal;
  readonly nowMs: () => number;
  /** Grades the prose answers of paid arms. Without it, they remain unchecked. */
  readonly judge?: Judge | undefined;
  /** Runs the scenarios among the answers. Without it, they remain unchecked. */
  readonly simulator?: ToolExecutor;
  readonly watch?: (result: EvalResult, done: number, total: number) => void;
}

/** The reason why a question was skipped. */
export type SkipReason = SpendRefusal | 'interrupted' | 'arm_failed';

export interface EvalOutcome {
  /** If the run has several models, `arm` includes the model, so that every report tells them apart. */
  readonly results: readonly EvalResult[];
  /** One entry per skipped question. */
  readonly skipped: readonly SkipReason[];
  readonly spentUsd: number;
}

/**
 * An arm is stopped after this many consecutive failed requests, since errors such as an invalid API key would only
 * repeat.
 */
const CONSECUTIVE_ERRORS_MAX = 3;

interface Question {
  readonly arm: Arm;
  readonly evalCase: EvalCase;
  readonly repeat: number;
  readonly key: string;
  /** Set only for the prose of a paid arm. */
  readonly judge: Judge | undefined;
}

type Answer = Readonly<Record<string, unknown>>;

export async function runEvals(run: EvalRun): Promise<EvalOutcome> {
  const { store, concurrency, signal, watch } = run;
  const questions = questionsOf(run);
  const results: (EvalResult | undefined)[] = questions.map(() => undefined);
  const skipped: SkipReason[] = [];
  const limiter = createSpendLimiter(run.spendUsdMax);
  const consecutiveErrors = new Map<Arm, number>();
  const hasSeveralModels = new Set(run.arms.flatMap(({ model }) => model ?? [])).size > 1;
  let next = 0;
  let done = 0;
  const ask = async (question: Question): Promise<EvalResult | SkipReason> => {
    const { arm } = question;
    if (signal.aborted) return 'interrupted';
    if ((consecutiveErrors.get(arm) ?? 0) >= CONSECUTIVE_ERRORS_MAX) return 'arm_failed';
    const result = await askWithinLimit(limiter, question, run);
    if (typeof result === 'string') return result;
    const isUnchecked = result.fields.some(({ unchecked }) => unchecked);
    const isUnanswered = result.outcome === 'error' && result.answer === undefined && !isUnchecked;
    consecutiveErrors.set(arm, isUnanswered ? (consecutiveErrors.get(arm) ?? 0) + 1 : 0);
    store.add(result);
    return result;
  };
  const worker = async (): Promise<void> => {
    for (let index = next++; index < questions.length; index = next++) {
      const question = questions[index] as Question;
      const stored = findStored(store, question);
      const result = stored === undefined ? await ask(question) : await regrade(stored, limiter, question, run);
      if (typeof result === 'string') {
        skipped.push(result);
        continue;
      }
      const reported = hasSeveralModels ? { ...result, arm: armWithModel(result) } : result;
      results[index] = reported;
      done += 1;
      watch?.(reported, done, questions.length);
    }
  };
  await Promise.all(Array.from({ length: concurrency }, worker));
  return { results: results.filter((result) => result !== undefined), skipped, spentUsd: limiter.spentUsd() };
}

/** Adds the model to a result of an older release, which stored it only in the key. */
function findStored(store: ResultStore, { key, arm: { model } }: Question): EvalResult | undefined {
  const stored = store.find(key);
  if (stored === undefined || stored.model === model) return stored;
  const result = { ...stored, model };
  store.add(result);
  return result;
}

/**
 * Regrades a stored answer that could not be checked earlier, in case its program or its judge is now available. Also
 * withdraws the grade that an older release gave to prose by keywords.
 */
async function regrade(
  stored: EvalResult,
  limiter: SpendLimiter,
  question: Question,
  run: EvalRun,
): Promise<EvalResult> {
  const { evalCase, judge } = question;
  const lacksJudge = judge === undefined && proseFields(evalCase).length > 0;
  if (stored.answer === undefined || (stored.outcome !== 'error' && !lacksJudge)) return stored;
  const fields = await gradeAnswer(stored.answer as Answer, evalCase, run.simulator);
  let result: EvalResult = { ...stored, fields, outcome: outcomeOf(fields, stored.trajectory_faults, evalCase) };
  const settle = judge === undefined ? undefined : await limiter.reserve(judge.name, judge.isFree === true);
  if (typeof settle === 'function') {
    const judged = await withJudgment(result, question, run);
    settle(judged.costUsd);
    result = judged.result;
  }
  if (result.outcome !== stored.outcome) run.store.add(result);
  return result;
}

/** Ordered by case, so that the arms can be compared even if the run ends early. */
function questionsOf({ arms, cases, repeats, judge }: EvalRun): Question[] {
  return cases.flatMap((evalCase) => {
    const caseJudge = proseFields(evalCase).length > 0 ? judge : undefined;
    // Files may be as large as a hundred megabytes, so each case is hashed only once.
    const digest = fingerprint({ ...evalCase, files: Object.entries(evalCase.files).map(digestOf) });
    return arms.flatMap((arm) =>
      // Without a model the same question has the same answer.
      Array.from({ length: arm.isPaid ? repeats : 1 }, (_, index) => ({
        arm,
        evalCase,
        repeat: index + 1,
        judge: arm.isPaid ? caseJudge : undefined,
        key: fingerprint({
          arm: arm.name,
          identity: arm.identity,
          case: digest,
          repeat: index + 1,
          judgedBy: arm.isPaid ? caseJudge?.name : undefined,
        }),
      })),
    );
  });
}

function digestOf([name, text]: readonly [string, string]): string {
  return `${name} ${createHash('sha256').update(text).digest('hex')}`;
}

async function askWithinLimit(
  limiter: SpendLimiter,
  question: Question,
  run: EvalRun,
): Promise<EvalResult | SkipReason> {
  const { arm, judge } = question;
  if (!arm.isPaid) return askAndGrade(question, run);
  // A free model may have a paid judge, whose cost must not count as the model's.
  const isOnlyJudgePaid = arm.isFree === true && judge !== undefined && judge.isFree !== true;
  const settle = await (isOnlyJudgePaid
    ? limiter.reserve(judge.name, false)
    : limiter.reserve(arm.model ?? '', arm.isFree === true));
  if (typeof settle === 'string') return settle;
  const { result, costUsd } = await withJudgment(await askAndGrade(question, run), question, run);
  settle(result.cost_usd === undefined || costUsd === undefined ? undefined : result.cost_usd + costUsd);
  return result;
}

/** Returns the result with the judge's grades of its prose, and the cost of the judge. */
async function withJudgment(
  result: EvalResult,
  { evalCase, judge }: Question,
  { signal }: EvalRun,
): Promise<{ readonly result: EvalResult; readonly costUsd: number | undefined }> {
  if (judge === undefined || result.answer === undefined || signal.aborted) return { result, costUsd: 0 };
  const { fields, costUsd } = await judge.review(
    evalCase,
    result.answer as Answer,
    result.fields as FieldGrade[],
    signal,
  );
  const outcome = outcomeOf(fields, result.trajectory_faults, evalCase);
  return { result: { ...result, fields: [...fields], outcome }, costUsd };
}

async function askAndGrade({ arm, evalCase, repeat, key }: Question, run: EvalRun): Promise<EvalResult> {
  const { signal, nowMs } = run;
  const directory = mkdtempSync(join(run.directory, 'case-'));
  try {
    for (const [name, text] of Object.entries(evalCase.files)) writeCaseFile(join(directory, name), text);
    const startMs = nowMs();
    const armAnswer = await arm.answer(evalCase, { directory, signal });
    const graded = await grade(evalCase, arm, armAnswer, run.simulator);
    // An interruption can cause a wrong answer, but not a right one.
    const isInterrupted = signal.aborted && graded.outcome === 'failed';
    const family = familyOf(evalCase);
    const question = {
      key,
      arm: arm.name,
      ...defined({ model: arm.model }),
      case: evalCase.id,
      topic: evalCase.topic,
      family,
      repeat,
      ms: nowMs() - startMs,
    };
    return { ...question, ...graded, ...(isInterrupted ? { outcome: 'error', because: 'interrupted' } : {}) };
  } finally {
    rmSync(directory, { recursive: true, force: true });
  }
}

/** Enough of a tool result to see why an answer passed or failed. */
const STORED_CHARACTERS_MAX = 2_000;

async function grade(
  evalCase: EvalCase,
  { recordsCalls }: Arm,
  { answer, failure, isInfrastructure, notCovered, missing, steps, tokens, costUsd, effort }: ArmAnswer,
  simulator: ToolExecutor | undefined,
): Promise<Omit<EvalResult, 'key' | 'arm' | 'case' | 'topic' | 'family' | 'repeat' | 'ms'>> {
  const calls = steps.filter((step) => 'tool' in step);
  const graded = notCovered === undefined ? await gradeAnswer(answer ?? {}, evalCase, simulator) : [];
  const fields =
    missing === undefined
      ? graded
      : graded.map(({ field }): FieldGrade => ({ field, passed: false, unchecked: true, why: missing }));
  const unanswered = isInfrastructure === true || missing !== undefined ? 'error' : 'failed';
  const toolCalls = calls.filter(({ tool }) => tool !== FINAL_ANSWER);
  const { trajectory } = evalCase;
  const deviations = recordsCalls && trajectory !== undefined ? trajectoryDeviations(toolCalls, trajectory) : [];
  const outcome = answer === undefined ? unanswered : outcomeOf(fields, deviations, evalCase);
  return {
    outcome: notCovered === undefined ? outcome : 'not_covered',
    fields,
    trajectory_faults: deviations,
    numbers_without_source: calls.length === 0 ? [] : numbersWithoutSource(answer, calls),
    steps: steps.map((step) => {
      if (!('tool' in step)) return step;
      const text = JSON.stringify(step.output);
      const { tool, input } = step;
      return { tool, input, answer: text.slice(0, STORED_CHARACTERS_MAX), characters: text.length };
    }),
    ...defined({ answer, because: notCovered ?? failure, tokens, cost_usd: costUsd, effort }),
  };
}

/** An answer fails if a field or a graded call fails, and passes only if every field was checked. */
function outcomeOf(
  fields: readonly FieldGrade[],
  deviations: readonly string[],
  { trajectory }: EvalCase,
): EvalResult['outcome'] {
  if (trajectory?.graded === true && deviations.length > 0) return 'failed';
  if (fields.every(({ passed }) => passed)) return 'passed';
  return fields.every(({ passed, unchecked }) => passed || unchecked === true) ? 'error' : 'failed';
}
