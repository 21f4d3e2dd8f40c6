/**
 * Renders an evaluation for the terminal: wrong answers first, then one line per arm, then the cost per correct answer.
 */
import { type Effort, effortByFamily } from '../../evals/effort.ts';
import type { EvalResult } from '../../evals/result-store.ts';
import type { EvalOutcome, SkipReason } from '../../evals/run-evals.ts';
import { type ArmSummary, type Comparison, costPerCorrectAnswer, problemsOf, summarize } from '../../evals/summary.ts';
import type { Page } from './page.ts';
import { renderTable, type Table } from './table.ts';
import { withoutControls, wrapText } from './wrap.ts';

export function renderEvalOutcome({ results, skipped, spentUsd }: EvalOutcome, page: Page): string {
  const summaries = summarize(results);
  const paid = summaries.filter(({ spent }) => spent.tokens > 0);
  const wrap = (text: string): string[] => wrapText(withoutControls(text), page.columns);
  return `${[
    ...describeFailures(results).flatMap((failure) => wrap(failure).map((line) => page.paint('bad', line))),
    ...describeDeviations(results).flatMap(wrap),
    ...(results.length === 0 ? [] : tableLines(tableOf(summaries), page)),
    ...(paid.length === 0 ? [] : ['', ...tableLines(ratesOf(paid), page)]),
    ...(summaries.length < 2 ? [] : ['', ...familyLines(results, page)]),
    ...summaries.flatMap(repeatsOf).flatMap(wrap),
    ...(spentUsd > 0 ? [`Spent $${spentUsd.toFixed(2)}.`] : []),
    ...describeSkipped(skipped).flatMap(wrap),
  ].join('\n')}\n`;
}

/** Arm names come from untrusted files, so they may contain terminal escape codes. */
function tableLines({ head, rows }: Table, page: Page): readonly string[] {
  return renderTable({ head, rows: rows.map((row) => row.map(withoutControls)) }, page) ?? [];
}

/** Compares the arms side by side. Effort is shown for correct answers first, then for wrong answers. */
function familyLines(results: readonly EvalResult[], page: Page): readonly string[] {
  const rows = effortByFamily(results).map(
    ({ family, arm, right, asked, interval, correctEffort, incorrectEffort }) => {
      const pair = (metric: (effort: Effort) => number, digits = 0): string =>
        [correctEffort, incorrectEffort]
          .map((each) => (each === undefined ? '–' : metric(each).toFixed(digits)))
          .join(' / ');
      return [
        family,
        arm,
        `${right} of ${asked}`,
        `${percent(interval.low)} to ${percent(interval.high)}`,
        pair(({ written }) => written),
        pair(({ read }) => read),
        pair(({ calls }) => calls, 1),
        pair(({ seconds }) => seconds, 1),
      ];
    },
  );
  const head = ['family', 'arm', 'correct', '95% interval', 'written', 'read', 'calls', 'seconds'];
  const note = 'Characters written and read, calls and seconds: mean for correct answers / mean for wrong answers.';
  return [...tableLines({ head, rows }, page), ...wrapText(note, page.columns)];
}

const LISTED_FAILURES_MAX = 40;

/** Requests that failed for the same reason share a line. */
function describeFailures(results: readonly EvalResult[]): string[] {
  const wrong = results
    .filter(({ outcome }) => outcome === 'failed')
    .map((result) => `${result.arm} ${result.case}: ${problemsOf(result).join('; ')}`);
  const more = wrong.length - LISTED_FAILURES_MAX;
  return [
    ...wrong.slice(0, LISTED_FAILURES_MAX),
    ...(more > 0 ? [`${more} more wrong answers; --html FILE shows all.`] : []),
    ...describeErrors(results),
  ];
}

/** The deviations from the expected calls that did not make an answer wrong. */
function describeDeviations(results: readonly EvalResult[]): string[] {
  return results
    .filter(({ outcome, trajectory_faults: deviations }) => outcome !== 'failed' && deviations.length > 0)
    .map(({ arm, case: id, trajectory_faults: deviations }) => `${arm} ${id} (not graded): ${deviations.join('; ')}`);
}

/** Summarizes the questions that were excluded from the score, grouped by reason. */
function describeErrors(results: readonly EvalResult[]): string[] {
  const unanswered = new Map<string, number>();
  const unchecked = new Map<string, number>();
  for (const { arm, outcome, because, fields } of results) {
    if (outcome !== 'error') continue;
    const missing = fields.find((each) => each.unchecked)?.why;
    const counts = missing === undefined ? unanswered : unchecked;
    const reason = `${arm}: ${missing ?? because}`;
    counts.set(reason, (counts.get(reason) ?? 0) + 1);
  }
  return [
    ...[...unanswered].map(
      ([reason, count]) => `${count === 1 ? '1 question' : `${count} questions`} failed without an answer. ${reason}`,
    ),
    ...[...unchecked].map(
      ([reason, count]) => `${count === 1 ? '1 answer' : `${count} answers`} could not be checked. ${reason}`,
    ),
  ];
}

function tableOf(summaries: readonly ArmSummary[]) {
  return {
    head: ['arm', 'correct', 'asked', '95% interval', 'not covered', 'errors', 'wrong calls'],
    rows: summaries.map((each) => [
      each.arm,
      String(each.correct),
      String(each.asked),
      `${percent(each.interval.low)} to ${percent(each.interval.high)}`,
      String(each.notCovered),
      String(each.errors),
      String(each.trajectoryDeviations),
    ]),
  };
}

function ratesOf(summaries: readonly ArmSummary[]) {
  const rows = summaries.map((each) => {
    const { tokens, calls, seconds, usd } = costPerCorrectAnswer(each);
    return [each.arm, tokens, calls, seconds, usd];
  });
  return { head: ['per correct answer', 'tokens', 'calls', 'seconds', 'dollars'], rows };
}

function repeatsOf({ arm, repeats, passAtK, passHatK }: ArmSummary): string[] {
  if (repeats < 2) return [];
  return [`${arm}: ${percent(passAtK)} correct at least once in ${repeats} attempts, ${percent(passHatK)} always.`];
}

const REASONS: Readonly<Record<SkipReason, string>> = {
  no_budget:
    '--spend-usd is 0, which is its default. Set a spending limit, e.g. --spend-usd 5, or --price-usd 0/0 for a free local model',
  spent: 'the --spend-usd budget is exhausted',
  price_unknown: 'the price of the model is unknown, so --spend-usd cannot be enforced',
  interrupted: 'interrupted',
  arm_failed: 'too many consecutive requests failed',
};

function describeSkipped(skipped: readonly SkipReason[]): string[] {
  return (Object.keys(REASONS) as SkipReason[]).flatMap((reason) => {
    const count = skipped.filter((each) => each === reason).length;
    return count === 0
      ? []
      : [`${count === 1 ? '1 question was' : `${count} questions were`} skipped: ${REASONS[reason]}.`];
  });
}

function percent(fraction: number): string {
  return `${(100 * fraction).toFixed(0)}%`;
}

const LISTED_QUESTIONS_MAX = 20;

export interface ResultSet {
  readonly name: string;
  readonly results: readonly EvalResult[];
}

export function renderComparison(
  resultSets: readonly ResultSet[],
  { common, correctA, correctB, onlyA, onlyB, pValue }: Comparison,
  page: Page,
): string {
  const [a, b] = resultSets.map(({ name }) => name);
  const chance = pValue < 0.001 ? 'less than 0.1%' : `${(100 * pValue).toFixed(1)}%`;
  const lines = [
    `${common} questions were answered in both: ${correctA} correctly in ${a}, ${correctB} in ${b}.`,
    `Better in ${a}: ${list(onlyA)}. Better in ${b}: ${list(onlyB)}.`,
    `If both were equally good, a difference at least this large would occur in ${chance} of such comparisons (exact McNemar test).`,
  ];
  const paid = resultSets
    .flatMap(({ name, results }) => summarize(results).map((summary) => ({ ...summary, arm: name })))
    .filter(({ spent }) => spent.tokens > 0);
  const rates = paid.length === 0 ? [] : ['', ...tableLines(ratesOf(paid), page)];
  const labeledResults = resultSets.flatMap(({ name, results }) => results.map((result) => ({ ...result, arm: name })));
  const deviations = labeledResults
    .filter(({ trajectory_faults: faults }) => faults.length > 0)
    .map(({ arm, case: id, trajectory_faults: faults }) => `${arm} ${id}: ${faults.join('; ')}`);
  const families = common === 0 ? [] : ['', ...familyLines(labeledResults, page)];
  return `${[...[...lines, ...deviations].flatMap((line) => wrapText(withoutControls(line), page.columns)), ...rates, ...families].join('\n')}\n`;
}

function list(ids: readonly string[]): string {
  const more = ids.length - LISTED_QUESTIONS_MAX;
  return ids.length === 0
    ? 'none'
    : [...ids.slice(0, LISTED_QUESTIONS_MAX), ...(more > 0 ? [`${more} more`] : [])].join(', ');
}
