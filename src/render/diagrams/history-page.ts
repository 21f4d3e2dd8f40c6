/**
 * A standalone HTML page for a history: the verdict, the timeline with pan, zoom and search, the operations that prove
 * the violation, and the possible states with the reason why each is ruled out. All content is also readable without
 * JavaScript.
 */

import { escapeXml } from '../../kernel/escape-xml.ts';
import { CHART_FIGURE_STYLE } from './chart/chart-style.ts';
import { oneLine } from './describe-event.ts';
import type { DiagramHistory } from './history-data.ts';
import {
  describeOperation,
  formatMoment,
  fullSentence,
  operationDetails,
} from './history-timeline/describe-operation.ts';
import { type VisibleHistory, visibleHistory } from './history-timeline/selection.ts';
import { historyLanes } from './history-timeline.ts';
import { markupTable, renderHtmlPage, section, table } from './page/html-page.ts';
import { FIGURE_STYLE, lanesFigure } from './page/lanes-figure.ts';
import { PAGE_EVENTS_MAX } from './page/page-limits.ts';
import { LANES_SCRIPT } from './page/page-script.generated.ts';
import { VERDICT_STYLE, verdictBanner } from './page/verdict-banner.ts';

export interface HistoryPage {
  readonly title: string;
  readonly history: DiagramHistory;
  /** Markup above the diagram. Defaults to the history's verdict. */
  readonly opening?: string;
  /** Markup below the diagram. */
  readonly sections?: readonly string[];
  /** The command that reproduces the check. */
  readonly reproduce?: string;
}

const ROWS_MAX = 200;
const LINKS_MAX = 12;
const TEXT_LENGTH_MAX = 2000;

export function renderHistoryPage({ title, history, opening, sections = [], reproduce }: HistoryPage): string {
  const { finding } = history;
  const visible = visibleHistory(history, PAGE_EVENTS_MAX);
  const visibleIds = new Set(visible.operations.map(({ id }) => id));
  const link = (id: number): string => operationLink(id, history, visibleIds);
  const body = [
    `<h1>${escapeXml(title)}</h1>`,
    opening ?? verdictBanner({ verdict: finding.verdict, summary: fullSentence(finding.sentence) }),
    lanesFigure({
      scene: { kind: 'history', data: trimForDiagram(visible, visibleIds) },
      staticDiagram: historyLanes(history),
      label: 'Operations by client',
      searchFor: 'key:x value:2 process:3 read',
      detail: detailOf(history, visible),
    }),
    ...sections,
    reasonSection(history, link),
    proofSection(history, link),
    stateSection(history, link),
    noteSection(history),
    reproduce === undefined ? '' : section('Reproduce this check', `<pre><code>${escapeXml(reproduce)}</code></pre>`),
  ];
  return renderHtmlPage({ title, style: STYLE, body, scripts: [LANES_SCRIPT] });
}

/** Drops data that only the tables need, and truncates long lists. */
function trimForDiagram(visible: VisibleHistory, visibleIds: ReadonlySet<number>): VisibleHistory {
  const { finding } = visible;
  const orders = finding.orders.map((order) => order.filter(({ operation }) => visibleIds.has(operation)));
  const operations = visible.operations.map((operation) => ({
    ...operation,
    input: truncateLists(operation.input),
    output: truncateLists(operation.output),
  }));
  return { ...visible, operations, finding: { ...finding, orders, states: [], notes: [] } };
}

const ITEMS_MAX = 20;

function truncateLists(value: unknown): unknown {
  if (!Array.isArray(value)) return value;
  return [...value.slice(0, ITEMS_MAX).map(truncateLists), ...(value.length > ITEMS_MAX ? ['…'] : [])];
}

const STYLE = [FIGURE_STYLE, VERDICT_STYLE, CHART_FIGURE_STYLE].join('\n');

/** The initial content of the detail pane, which describes the culprit. */
function detailOf({ operations, finding }: DiagramHistory, visible: VisibleHistory): string {
  const operation = operations[finding.culprit ?? finding.proof[0]?.operation ?? -1];
  return operation === undefined ? '' : operationDetails(operation, visible);
}

type Link = (id: number) => string;

/** Links to the operation in the diagram, if it is rendered there. */
function operationLink(
  id: number,
  { operations, processes, finding }: DiagramHistory,
  visibleIds: ReadonlySet<number>,
): string {
  const operation = operations[id];
  if (operation === undefined) return `operation ${id}`;
  const name = finding.proof.find((entry) => entry.operation === id)?.name;
  const client = `process ${processes[operation.process] ?? operation.process}`;
  const label = oneLine(`${name === undefined ? '' : `${name}, `}${client}: ${describeOperation(operation)}`);
  return visibleIds.has(id) ? `<a href="#op-${id}">${escapeXml(label)}</a>` : escapeXml(label);
}

function reasonSection({ finding: { edges } }: DiagramHistory, link: Link): string {
  if (edges.length === 0) return '';
  const rows = edges.slice(0, ROWS_MAX).map(({ from, to, kind, reason }) => {
    return [escapeXml(kind), escapeXml(oneLine(reason, TEXT_LENGTH_MAX)), `${link(from)}<br/>${link(to)}`];
  });
  return section('Why each must precede the next', markupTable(['', 'Reason', 'Transactions'], rows));
}

function proofSection(history: DiagramHistory, link: Link): string {
  const { finding, operations } = history;
  const { proof, isMinimal, edges, culprit } = finding;
  if (proof.length === 0 || edges.length > 0) return '';
  const startNs = operations[0]?.invokedNs ?? 0;
  const failure = finding.isOtherCheck ? 'fails the check' : 'cannot be linearized';
  const rows = proof.slice(0, ROWS_MAX).map(({ operation: id }) => {
    const { outcome, invokedNs, completedNs, invokedLine, completedLine } = operations[id] ?? {};
    return [
      id === culprit ? `<strong>${link(id)}</strong>, which ${failure}` : link(id),
      formatMoment(invokedNs, invokedLine, startNs),
      outcome === 'open' ? 'never' : formatMoment(completedNs, completedLine, startNs),
    ];
  });
  const heading = `These operations prove the violation${isMinimal ? ', and all of them are needed' : ''}`;
  return section(heading, markupTable(['Operation', 'Invoked', 'Completed'], rows));
}

function stateSection({ finding: { states } }: DiagramHistory, link: Link): string {
  if (states.length === 0) return '';
  const rows = states.slice(0, ROWS_MAX).map(({ state, why, leftBy }) => {
    const more = leftBy.length > LINKS_MAX ? [`and ${leftBy.length - LINKS_MAX} more`] : [];
    const writers = [...leftBy.slice(0, LINKS_MAX).map(link), ...more];
    return [escapeXml(oneLine(state)), escapeXml(oneLine(why)), writers.join('<br/>')];
  });
  const headers = ['State', 'Why it is ruled out', 'Possibly set by'];
  return section('Possible states when the operation completed', markupTable(headers, rows));
}

function noteSection({ finding: { notes } }: DiagramHistory): string {
  if (notes.length === 0) return '';
  const rows = notes.slice(0, ROWS_MAX).map(({ name, text }) => [name, oneLine(text, TEXT_LENGTH_MAX)]);
  return section('Other findings', table(['', ''], rows));
}
