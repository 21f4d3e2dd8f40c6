/**
 * Results by arm and topic, and two arms side by side. The unit is the question: its repeats are combined first.
 */
import type { EvalResult } from './result-store.ts';
import { exactMcNemar, type Interval, passAtK, passHatK, wilsonInterval } from './statistics.ts';

export interface ArmSummary {
  readonly arm: string;
  /** Questions that it covers. */
  readonly asked: number;
  readonly notCovered: number;
  readonly errors: number;
  /** Questions right in more than half of their repeats. */
  readonly right: number;
  readonly interval: Interval;
  /** Over `repeats` answers to each question; with one answer, equal to the share of right ones. */
  readonly repeats: number;
  readonly passAtK: number;
  readonly passHatK: number;
  /**
   * For all answers together, wrong ones included: divided by the number of right ones, it is the real cost of a right
   * answer.
   */
  readonly spent: Spent;
  readonly rightAnswers: number;
  readonly trajectoryFaults: number;
  /** Answers with a number that no tool returned. */
  readonly unsourced: number;
}

export interface Spent {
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

/** The cost of a right answer, as text; "–" if there is none. */
export function rateOf({ spent, rightAnswers }: ArmSummary): Readonly<Record<keyof Spent, string>> {
  const each = (total: number, digits: number): string =>
    rightAnswers === 0 ? '–' : (total / rightAnswers).toFixed(digits);
  return {
    tokens: each(spent.tokens, 0),
    calls: each(spent.calls, 1),
    seconds: each(spent.seconds, 1),
    usd: each(spent.usd, 3),
  };
}

export function armsOf(results: readonly EvalResult[]): string[] {
  return [...new Set(results.map(({ arm }) => arm))];
}

function summarizeArm(arm: string, results: readonly EvalResult[]): ArmSummary {
  const questions = [...tallies(results).values()];
  const right = questions.filter(isRight).length;
  const repeats = Math.min(...questions.map(({ total }) => total), Number.MAX_SAFE_INTEGER);
  const mean = (of: (tally: Tally) => number): number =>
    questions.reduce((sum, tally) => sum + of(tally), 0) / Math.max(1, questions.length);
  return {
    arm,
    asked: questions.length,
    notCovered: results.filter(({ outcome }) => outcome === 'not_covered').length,
    errors: results.filter(({ outcome }) => outcome === 'error').length,
    right,
    interval: wilsonInterval(right, questions.length),
    repeats: questions.length === 0 ? 0 : repeats,
    passAtK: mean(({ passed, total }) => passAtK(passed, total, repeats)),
    passHatK: mean(({ passed, total }) => passHatK(passed, total, repeats)),
    spent: spentOn(results),
    rightAnswers: results.filter(({ outcome }) => outcome === 'passed').length,
    trajectoryFaults: results.filter(({ trajectory_faults: faults }) => faults.length > 0).length,
    unsourced: results.filter(({ numbers_without_source: numbers }) => numbers.length > 0).length,
  };
}

function spentOn(results: readonly EvalResult[]): Spent {
  const sum = (of: (result: EvalResult) => number): number => results.reduce((total, each) => total + of(each), 0);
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

/** By case, without questions that were not asked. */
function tallies(results: readonly EvalResult[]): Map<string, Tally> {
  const all = new Map<string, Tally>();
  for (const { case: id, outcome } of results) {
    if (outcome === 'not_covered' || outcome === 'error') continue;
    const { passed, total } = all.get(id) ?? { passed: 0, total: 0 };
    all.set(id, { passed: passed + (outcome === 'passed' ? 1 : 0), total: total + 1 });
  }
  return all;
}

function isRight({ passed, total }: Tally): boolean {
  return 2 * passed > total;
}

export interface Comparison {
  /** Questions that both answered. */
  readonly common: number;
  readonly rightA: number;
  readonly rightB: number;
  /** Questions that one answers right more often than the other. */
  readonly onlyA: readonly string[];
  readonly onlyB: readonly string[];
  /** Probability of a difference at least as large by chance, if both were equally good. */
  readonly pValue: number;
}

export function compareResults(a: readonly EvalResult[], b: readonly EvalResult[]): Comparison {
  const ofA = tallies(a);
  const ofB = tallies(b);
  const common = [...ofA].flatMap(([id, inA]) => {
    const inB = ofB.get(id);
    return inB === undefined ? [] : [{ id, inA, inB, lead: inA.passed / inA.total - inB.passed / inB.total }];
  });
  const onlyA = common.filter(({ lead }) => lead > 0).map(({ id }) => id);
  const onlyB = common.filter(({ lead }) => lead < 0).map(({ id }) => id);
  return {
    common: common.length,
    rightA: common.filter(({ inA }) => isRight(inA)).length,
    rightB: common.filter(({ inB }) => isRight(inB)).length,
    onlyA,
    onlyB,
    pValue: exactMcNemar(onlyA.length, onlyB.length),
  };
}
