/**
 * Renders all results as one self-contained page: summaries by arm and topic, the cost per correct answer, then each
 * question with every arm's steps and answer. Questions on which the arms differ come first.
 */
import { escapeXml } from '../../../kernel/escape-xml.ts';
import { renderBarChart } from '../../../render/diagrams/bar-chart.ts';
import type { EvalCase } from '../cases/eval-case.ts';
import type { EvalResult } from '../result-store.ts';
import { armsOf, compareResults, costPerCorrectAnswer, summarize } from '../summary.ts';

export function renderHtmlReport(results: readonly EvalResult[], cases: readonly EvalCase[]): string {
  const answered = cases
    .map((evalCase) => ({ evalCase, caseResults: results.filter((result) => result.case === evalCase.id) }))
    .filter(({ caseResults }) => caseResults.length > 0);
  const haveDifferentOutcomes = (caseResults: readonly EvalResult[]): boolean =>
    new Set(caseResults.map(({ outcome }) => outcome)).size > 1;
  const section = (title: string, chosen: typeof answered): string =>
    chosen.length === 0
      ? ''
      : `<h2>${title}</h2>\n${chosen.map(({ evalCase, caseResults }) => renderCase(evalCase, caseResults)).join('\n')}`;
  return `<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width">
<title>quorate eval</title>
<style>${STYLE}</style>
<h1>Evaluation</h1>
${renderArms(results)}
<h2>By topic</h2>
${renderTopics(results)}
${renderResultSizes(results)}
${section(
  'Questions with different results',
  answered.filter(({ caseResults }) => haveDifferentOutcomes(caseResults)),
)}
${section(
  'Questions with the same result',
  answered.filter(({ caseResults }) => !haveDifferentOutcomes(caseResults)),
)}
</html>
`;
}

const STYLE = `
:root { color-scheme: light dark; --background: #fff; --passed: #18794e; --failed: #cd2b31; }
@media (prefers-color-scheme: dark) { :root { --background: #0d1117; --passed: #3fb950; --failed: #ff7b72; } }
body { font: 15px/1.5 system-ui, sans-serif; max-width: 75rem; margin: 2rem auto; padding: 0 1rem; background: var(--background); }
.wide { overflow-x: auto; } p, summary { overflow-wrap: anywhere; }
table { border-collapse: collapse; margin: .5rem 0; } td, th { padding: .25rem .8rem; border-bottom: 1px solid #8884; text-align: left; vertical-align: top; }
details td { overflow-wrap: anywhere; min-width: 5em; } pre { white-space: pre-wrap; overflow-wrap: anywhere; background: #8881; padding: .6rem; max-height: 24rem; overflow: auto; }
svg { max-width: 100%; min-width: 520px; height: auto; }
details details { margin-left: 1rem; } summary { cursor: pointer; padding: .2rem 0; }
.passed { color: var(--passed); } .failed { color: var(--failed); } .not_covered, .error { color: #8d8d8d; }
`;

/** Cells are text, or text with a class. */
type Cell = string | { readonly text: string; readonly style: string };

function table(head: readonly string[], rows: readonly (readonly Cell[])[]): string {
  const renderCell = (cell: Cell): string =>
    typeof cell === 'string' ? `<td>${escapeXml(cell)}</td>` : `<td class="${cell.style}">${escapeXml(cell.text)}</td>`;
  const first = `<tr>${head.map((cell) => `<th>${escapeXml(cell)}</th>`).join('')}</tr>`;
  const body = rows.map((row) => `<tr>${row.map(renderCell).join('')}</tr>`).join('\n');
  return `<div class="wide"><table>${first}${body}</table></div>`;
}

function renderArms(results: readonly EvalResult[]): string {
  const summaries = summarize(results);
  const shares = summaries.map((arm) => [
    arm.arm,
    `${arm.correct} of ${arm.asked}`,
    `${percent(arm.interval.low)} to ${percent(arm.interval.high)}`,
    `${percent(arm.passAtK)} / ${percent(arm.passHatK)} of ${arm.repeats}`,
    ...[arm.notCovered, arm.errors, arm.trajectoryDeviations, arm.unsourced].map(String),
  ]);
  const rates = summaries.map((arm) => [arm.arm, ...Object.values(costPerCorrectAnswer(arm))]);
  const arms = armsOf(results);
  const pairs = arms.flatMap((a, index) => arms.slice(index + 1).map((b) => [a, b] as const));
  const head = [
    'correct',
    '95% interval',
    'pass@k / pass^k',
    'not covered',
    'errors',
    'trajectory deviations',
    'numbers without a source',
  ];
  const chart = renderBarChart({
    title: 'Correct answers by arm',
    subtitle: 'The table below has the 95% intervals.',
    value: { label: 'correct answers', isPercent: true, min: 0, max: 1 },
    bars: summaries
      .filter(({ asked }) => asked > 0)
      .map(({ arm, correct, asked }) => ({ name: arm, value: correct / asked })),
  });
  return `<div class="wide">${chart}</div>${table(['arm', ...head], shares)}
<h2>Cost per correct answer</h2>
${table(['arm', 'tokens', 'calls', 'seconds', 'dollars'], rates)}
${pairs.length === 0 ? '' : `<h2>Pairwise comparison</h2>\n${table(['', 'questions', 'better on', 'worse on', 'by chance'], pairs.map(comparisonRow(results)))}`}`;
}

function comparisonRow(results: readonly EvalResult[]): (pair: readonly [string, string]) => string[] {
  const resultsOf = (arm: string): EvalResult[] => results.filter((result) => result.arm === arm);
  return ([a, b]) => {
    const { common, onlyA, onlyB, pValue } = compareResults(resultsOf(a), resultsOf(b));
    return [`${a} vs. ${b}`, String(common), String(onlyA.length), String(onlyB.length), pValue.toPrecision(2)];
  };
}

function renderTopics(results: readonly EvalResult[]): string {
  const arms = armsOf(results);
  const rows = [...new Set(results.map(({ topic }) => topic))].map((topic) => [
    topic,
    ...arms.map((arm) => {
      const [summary] = summarize(results.filter((result) => result.topic === topic && result.arm === arm));
      return summary === undefined || summary.asked === 0 ? '–' : `${summary.correct} of ${summary.asked}`;
    }),
  ]);
  return table(['topic', ...arms], rows);
}

/** The size of the tool results that the arms read, by tool and format. */
function renderResultSizes(results: readonly EvalResult[]): string {
  const lengths = new Map<string, number[]>();
  for (const step of results.flatMap(({ steps }) => steps)) {
    if (!('tool' in step)) continue;
    const format = (step.input as { response_format?: string } | null)?.response_format;
    const name = format === undefined ? step.tool : `${step.tool}, ${format}`;
    lengths.set(name, [...(lengths.get(name) ?? []), step.characters]);
  }
  const rows = [...lengths]
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .map(([name, all]) => {
      const sorted = all.sort((a, b) => a - b);
      return [name, ...[sorted.length, sorted[Math.floor(sorted.length / 2)] ?? 0, sorted.at(-1) ?? 0].map(String)];
    });
  return rows.length === 0
    ? ''
    : `<details><summary>Size of tool results, in characters</summary>${table(['tool', 'results', 'median', 'longest'], rows)}</details>`;
}

function percent(share: number): string {
  return `${(100 * share).toFixed(0)}%`;
}

function renderCase({ id, question, source, answer }: EvalCase, results: readonly EvalResult[]): string {
  const marks = results.map(
    ({ outcome, arm }) => `<span class="${outcome}">${escapeXml(`${arm} ${formatOutcome(outcome)}`)}</span>`,
  );
  const fields = Object.keys(answer);
  const rows = results.map((result): Cell[] => [
    { text: `${result.arm} #${result.repeat}`, style: result.outcome },
    ...fields.map((field) => answerCell(result, field)),
  ]);
  return `<details><summary><b>${escapeXml(id)}</b> ${marks.join(' · ')}</summary>
<pre>${escapeXml(question)}</pre>
${table(['', ...fields], [['expected', ...fields.map((field) => JSON.stringify(answer[field]))], ...rows])}
<p>Source: ${escapeXml(source)}</p>
${results.map(renderSteps).join('\n')}</details>`;
}

function answerCell({ answer, fields, outcome }: EvalResult, field: string): Cell {
  const grade = fields.find((each) => each.field === field);
  const value = (answer as Readonly<Record<string, unknown>> | undefined)?.[field];
  const text = value === undefined ? '–' : JSON.stringify(value);
  return { text, style: grade === undefined ? outcome : grade.passed ? 'passed' : 'failed' };
}

function renderSteps({
  arm,
  repeat,
  because,
  fields,
  trajectory_faults,
  numbers_without_source,
  steps,
}: EvalResult): string {
  const notes = [
    ...(because === undefined ? [] : [because]),
    ...fields.flatMap(({ field, why }) => (why === undefined ? [] : [`${field}: ${why}`])),
    ...trajectory_faults,
    ...(numbers_without_source.length === 0 ? [] : [`no tool returned ${numbers_without_source.join(', ')}`]),
  ];
  const lines = steps.map((step) =>
    'tool' in step ? `→ ${step.tool} ${JSON.stringify(step.input)}\n← ${step.answer}` : step.said,
  );
  const text = [...notes, ...lines].join('\n\n');
  return text === ''
    ? ''
    : `<details><summary>${escapeXml(`${arm} #${repeat}`)}: steps</summary><pre>${escapeXml(text)}</pre></details>`;
}

function formatOutcome(outcome: string): string {
  return outcome.replace('_', ' ');
}
