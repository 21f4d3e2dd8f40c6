/**
 * A page around the timeline of a history that somebody opens from a file: the sentence, the picture with pan, zoom and
 * search, the few operations that are in the wrong by themselves, the states that were possible and why each fails.
 * Everything is there without the scripts too.
 */
import type { DrawnHistory } from './drawn-history.ts';
import { oneLine } from './event-words.ts';
import { fullSentence, momentWords, operationFacts, operationWords } from './history-timeline/operation-words.ts';
import { type ShownHistory, shownHistory } from './history-timeline/selection.ts';
import { historyLanes } from './history-timeline.ts';
import { markupTable, renderHtmlPage, section, table } from './page/html-page.ts';
import { FIGURE_STYLE, lanesFigure } from './page/lanes-figure.ts';
import { LANES_SCRIPT } from './page/page-script.generated.ts';
import { PAGE_EVENTS_MAX } from './page/scene.ts';
import { VERDICT_STYLE, verdictBanner } from './page/verdict-banner.ts';
import { escapeXml } from './xml.ts';

export interface HistoryPage {
  readonly title: string;
  readonly history: DrawnHistory;
  /** Markup above the picture; by default the verdict of the history. */
  readonly opening?: string;
  /** The command that repeats the check. */
  readonly reproduce?: string;
}

const ROWS_MAX = 200;
const LINKS_MAX = 12;
const TEXT_LENGTH_MAX = 2000;

export function renderHistoryPage({ title, history, opening, reproduce }: HistoryPage): string {
  const { finding } = history;
  const shown = shownHistory(history, PAGE_EVENTS_MAX);
  const drawn = new Set(shown.operations.map(({ id }) => id));
  const link = (id: number): string => operationLink(id, history, drawn);
  const body = [
    `<h1>${escapeXml(title)}</h1>`,
    opening ?? verdictBanner({ verdict: finding.verdict, summary: fullSentence(finding.sentence) }),
    lanesFigure({
      scene: { kind: 'history', drawn: pictured(shown, drawn) },
      still: historyLanes(history, { title }),
      label: 'Operations by client',
      searchFor: 'key:x value:2 process:3 read',
      detail: detailOf(history, shown),
    }),
    reasonSection(history, link),
    proofSection(history, link),
    stateSection(history, link),
    noteSection(history),
    reproduce === undefined ? '' : section('Repeat this check', `<pre><code>${escapeXml(reproduce)}</code></pre>`),
  ];
  return renderHtmlPage({ title, style: STYLE, body, scripts: [LANES_SCRIPT] });
}

/** The picture needs nothing that stands in the tables, and shows no long list whole. */
function pictured(shown: ShownHistory, drawn: ReadonlySet<number>): ShownHistory {
  const { finding } = shown;
  const orders = finding.orders.map((order) => order.filter(({ operation }) => drawn.has(operation)));
  const operations = shown.operations.map((operation) => ({
    ...operation,
    input: shortened(operation.input),
    output: shortened(operation.output),
  }));
  return { ...shown, operations, finding: { ...finding, orders, states: [], notes: [] } };
}

const ITEMS_MAX = 20;

function shortened(value: unknown): unknown {
  if (!Array.isArray(value)) return value;
  return [...value.slice(0, ITEMS_MAX).map(shortened), ...(value.length > ITEMS_MAX ? ['…'] : [])];
}

const STYLE = [FIGURE_STYLE, VERDICT_STYLE].join('\n');

/** Where the text of the operation will stand that the reader chooses: that of the culprit, to begin with. */
function detailOf({ operations, finding }: DrawnHistory, shown: ShownHistory): string {
  const operation = operations[finding.culprit ?? finding.proof[0]?.operation ?? -1];
  return operation === undefined ? '' : operationFacts(operation, shown);
}

type Link = (id: number) => string;

/** Leads to the operation in the picture, where it is drawn. */
function operationLink(
  id: number,
  { operations, processes, finding }: DrawnHistory,
  drawn: ReadonlySet<number>,
): string {
  const operation = operations[id];
  if (operation === undefined) return `operation ${id}`;
  const name = finding.proof.find(({ operation: proven }) => proven === id)?.name;
  const client = `process ${processes[operation.process] ?? operation.process}`;
  const words = oneLine(`${name === undefined ? '' : `${name}, `}${client}: ${operationWords(operation)}`);
  return drawn.has(id) ? `<a href="#op-${id}">${escapeXml(words)}</a>` : escapeXml(words);
}

function reasonSection({ finding: { edges } }: DrawnHistory, link: Link): string {
  if (edges.length === 0) return '';
  const rows = edges.slice(0, ROWS_MAX).map(({ from, to, kind, reason }) => {
    return [escapeXml(kind), escapeXml(oneLine(reason, TEXT_LENGTH_MAX)), `${link(from)}<br/>${link(to)}`];
  });
  return section('Why each must precede the next', markupTable(['', 'Reason', 'Transactions'], rows));
}

function proofSection(history: DrawnHistory, link: Link): string {
  const { finding, operations } = history;
  const { proof, isMinimal, edges, culprit } = finding;
  if (proof.length === 0 || edges.length > 0) return '';
  const startNs = operations[0]?.invokedNs ?? 0;
  const rows = proof.slice(0, ROWS_MAX).map(({ operation: id }) => {
    const { outcome, invokedNs, completedNs, invokedLine, completedLine } = operations[id] ?? {};
    return [
      id === culprit ? `<strong>${link(id)}</strong>, which has no place in any order` : link(id),
      momentWords(invokedNs, invokedLine, startNs),
      outcome === 'open' ? 'never' : momentWords(completedNs, completedLine, startNs),
    ];
  });
  const heading = isMinimal ? 'These operations alone prove it, and every one is needed' : 'These operations prove it';
  return section(heading, markupTable(['Operation', 'Invoked', 'Completed'], rows));
}

function stateSection({ finding: { states } }: DrawnHistory, link: Link): string {
  if (states.length === 0) return '';
  const rows = states.slice(0, ROWS_MAX).map(({ state, why, leftBy }) => {
    const more = leftBy.length > LINKS_MAX ? [`and ${leftBy.length - LINKS_MAX} more`] : [];
    const writers = [...leftBy.slice(0, LINKS_MAX).map(link), ...more];
    return [escapeXml(oneLine(state)), escapeXml(oneLine(why)), writers.join('<br/>')];
  });
  const heads = ['State', 'Why it does not fit', 'Possibly set by'];
  return section('Possible states when it completed', markupTable(heads, rows));
}

function noteSection({ finding: { notes } }: DrawnHistory): string {
  if (notes.length === 0) return '';
  const rows = notes.slice(0, ROWS_MAX).map(({ name, text }) => [name, oneLine(text, TEXT_LENGTH_MAX)]);
  return section('Other findings', table(['', ''], rows));
}
