/** Summarizes results by arm, and compares two arms. The unit is the question: its repeats are combined first. */
import type { EvalResult } from './result-store.ts';
import { exactMcNemar, type Interval, passAtK, passHatK, wilsonInterval } from './statistics.ts';

export interface ArmSummary {
  readonly arm: string;
  /** The number of graded questions. */
  readonly asked: number;
  readonly notCovered: number;
  readonly errors: number;
  /** Questions answered correctly in more than half of their repeats. */
  readonly correct: number;
  readonly interval: Interval;
  /** The k of pass@k and pass^k. With k = 1, both equal the pass rate. */
  readonly repeats: number;
  readonly passAtK: number;
  readonly passHatK: number;
  /**
   * Totals over all answers, including wrong ones. Dividing by the number of correct answers gives the true cost per
   * correct answer.
   */
  readonly spent: Cost;
  readonly correctAnswers: number;
  readonly trajectoryDeviations: number;
  /** Answers with a number that no tool returned. */
  readonly unsourced: number;
}

export interface Cost {
  readonly usd: number;
  readonly tokens: number;
  readonly calls: number;
  readonly seconds: number;
}

export function summarize(results: readonly EvalResult[]): ArmSummary[] {
  return armsOf(results).map((arm) =>
    summarizeArm(
      arm,
      results.filter((result) => result.arm === arm),
    ),
  );
}

/** The formatted cost per correct answer; "–" if no answer is correct. */
export function costPerCorrectAnswer({ spent, correctAnswers }: ArmSummary): Readonly<Record<keyof Cost, string>> {
  const perAnswer = (total: number, digits: number): string =>
    correctAnswers === 0 ? '–' : (total / correctAnswers).toFixed(digits);
  return {
    tokens: perAnswer(spent.tokens, 0),
    calls: perAnswer(spent.calls, 1),
    seconds: perAnswer(spent.seconds, 1),
    usd: perAnswer(spent.usd, 3),
  };
}

/** Everything that is wrong with a result: a missing answer or its wrong fields, then the deviations of its calls. */
export function problemsOf({ because, fields, trajectory_faults: deviations }: EvalResult): string[] {
  const mismatches = fields.flatMap(({ field, why }) => (why === undefined ? [] : [`${field}: ${why}`]));
  return [...(because === undefined ? mismatches : [because]), ...deviations];
}

export function armsOf(results: readonly EvalResult[]): string[] {
  return [...new Set(results.map(({ arm }) => arm))];
}

function summarizeArm(arm: string, results: readonly EvalResult[]): ArmSummary {
  const questions = [...tallies(results).values()];
  const correct = questions.filter(isCorrect).length;
  const repeats = Math.min(...questions.map(({ total }) => total), Number.MAX_SAFE_INTEGER);
  const mean = (select: (tally: Tally) => number): number =>
    questions.reduce((sum, tally) => sum + select(tally), 0) / Math.max(1, questions.length);
  return {
    arm,
    asked: questions.length,
    notCovered: results.filter(({ outcome }) => outcome === 'not_covered').length,
    errors: results.filter(({ outcome }) => outcome === 'error').length,
    correct,
    interval: wilsonInterval(correct, questions.length),
    repeats: questions.length === 0 ? 0 : repeats,
    passAtK: mean(({ passed, total }) => passAtK(passed, total, repeats)),
    passHatK: mean(({ passed, total }) => passHatK(passed, total, repeats)),
    spent: totalCost(results),
    correctAnswers: results.filter(({ outcome }) => outcome === 'passed').length,
    trajectoryDeviations: results.filter(({ trajectory_faults: faults }) => faults.length > 0).length,
    unsourced: results.filter(({ numbers_without_source: numbers }) => numbers.length > 0).length,
  };
}

function totalCost(results: readonly EvalResult[]): Cost {
  const sum = (select: (result: EvalResult) => number): number =>
    results.reduce((total, result) => total + select(result), 0);
  return {
    usd: sum(({ cost_usd: cost = 0 }) => cost),
    tokens: sum(({ tokens = { input: 0, output: 0 } }) => tokens.input + tokens.output),
    calls: sum(({ steps }) => steps.filter((step) => 'tool' in step).length),
    seconds: sum(({ ms }) => ms / 1000),
  };
}

interface Tally {
  readonly passed: number;
  readonly total: number;
}

/** Pass counts by case, excluding uncovered questions and errors. */
function tallies(results: readonly EvalResult[]): Map<string, Tally> {
  const all = new Map<string, Tally>();
  for (const { case: id, outcome } of results) {
    if (outcome === 'not_covered' || outcome === 'error') continue;
    const { passed, total } = all.get(id) ?? { passed: 0, total: 0 };
    all.set(id, { passed: passed + (outcome === 'passed' ? 1 : 0), total: total + 1 });
  }
  return all;
}

function isCorrect({ passed, total }: Tally): boolean {
  return 2 * passed > total;
}

export interface Comparison {
  /** The number of questions that both arms answered. */
  readonly common: number;
  readonly correctA: number;
  readonly correctB: number;
  /** Questions on which one arm has a higher pass rate than the other. */
  readonly onlyA: readonly string[];
  readonly onlyB: readonly string[];
  /** Probability of a difference at least as large by chance, if both were equally good. */
  readonly pValue: number;
}

export function compareResults(a: readonly EvalResult[], b: readonly EvalResult[]): Comparison {
  const talliesA = tallies(a);
  const talliesB = tallies(b);
  const common = [...talliesA].flatMap(([id, inA]) => {
    const inB = talliesB.get(id);
    return inB === undefined ? [] : [{ id, inA, inB, lead: inA.passed / inA.total - inB.passed / inB.total }];
  });
  const onlyA = common.filter(({ lead }) => lead > 0).map(({ id }) => id);
  const onlyB = common.filter(({ lead }) => lead < 0).map(({ id }) => id);
  return {
    common: common.length,
    correctA: common.filter(({ inA }) => isCorrect(inA)).length,
    correctB: common.filter(({ inB }) => isCorrect(inB)).length,
    onlyA,
    onlyB,
    pValue: exactMcNemar(onlyA.length, onlyB.length),
  };
}
