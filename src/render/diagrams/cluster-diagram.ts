/** Draws a cluster as an SVG or a page: the conclusion, the nodes in their sites, and a table of losses, or the steps of a plan. */

import { escapeXml } from '../../kernel/escape-xml.ts';
import { CLUSTER_STYLE, gap, MARGIN_PX, type Part, paragraph, stack, WIDTH_PX } from './cluster/cluster-frame.ts';
import { lossTable, markLegend, quorumPair } from './cluster/loss-table.ts';
import { planGrid } from './cluster/plan-grid.ts';
import { siteMap } from './cluster/site-map.ts';
import type { ClusterConclusion, ClusterDiagram, PlanDiagram } from './cluster-data.ts';
import { oneLine } from './describe-event.ts';
import { renderHtmlPage, section } from './page/html-page.ts';
import { VERDICT_STYLE, verdictBanner } from './page/verdict-banner.ts';
import { element, hoverText, px } from './xml.ts';

const TEXT_LENGTH_MAX = 2_000;
const NOTES_MAX = 12;

/** The SVG stands alone in a document, so it includes the conclusion, the remedy and the conditions. */
export function renderClusterSvg(diagram: ClusterDiagram | PlanDiagram, { outcome, notes }: ClusterConclusion): string {
  const omitted = `The summary has ${notes.length - NOTES_MAX + 1} more conditions.`;
  const shown = notes.length > NOTES_MAX ? [...notes.slice(0, NOTES_MAX - 1), omitted] : notes;
  return frame(outcome, [
    paragraph(outcome, { className: 'cl-title', fontPx: 15 }),
    gap(4),
    paragraph(diagram.subject, { className: 'cl-muted', linesMax: 6 }),
    ...shown.flatMap((note) => [gap(4), paragraph(note)]),
    gap(14),
    ...body(diagram),
  ]);
}

export function renderClusterPage(diagram: ClusterDiagram | PlanDiagram, conclusion: ClusterConclusion): string {
  const { verdict, outcome, summary, assumptions } = conclusion;
  const title = oneLine(diagram.subject, TEXT_LENGTH_MAX);
  const items = assumptions.map((each) => `<li>${escapeXml(oneLine(each, TEXT_LENGTH_MAX))}</li>`);
  return renderHtmlPage({
    title,
    style: `${VERDICT_STYLE}\n${PAGE_STYLE}`,
    body: [
      `<h1>${escapeXml(title)}</h1>`,
      verdict === undefined
        ? `<p class="verdict">${escapeXml(oneLine(summary, TEXT_LENGTH_MAX))}</p>`
        : verdictBanner({ verdict, summary }),
      '<div class="cluster">',
      frame(outcome, body(diagram)).trimEnd(),
      items.length === 0 ? '' : section('Details and assumptions', `<ul>${items.join('')}</ul>`),
      '</div>',
    ],
    scripts: [],
  });
}

const PAGE_STYLE = [
  'h1,.verdict,.cluster li{overflow-wrap:anywhere}',
  '.cluster{display:flex;flex-wrap:wrap;align-items:flex-start;gap:16px}',
  '.cluster>svg{flex:0 1 560px;min-width:0;height:auto;box-sizing:border-box;border:1px solid var(--line);border-radius:6px}',
  '.cluster>section{flex:1 1 20em;margin:0}',
  '.cluster ul{margin:0;padding-left:20px}',
].join('\n');

function body(diagram: ClusterDiagram | PlanDiagram): Part[] {
  if ('plans' in diagram) return planGrid(diagram);
  const { nodes, tables, counterexample, footnotes } = diagram;
  return [
    siteMap(nodes),
    ...(counterexample === undefined ? [] : [quorumPair(counterexample, nodes)]),
    ...tables.map((table) => lossTable(table, nodes)),
    gap(6),
    markLegend(tables, nodes),
    ...footnotes.flatMap((note) => [gap(4), paragraph(note, { className: 'cl-muted' })]),
  ];
}

/** The root has no `img` role, so that a screen reader can read the rows. */
function frame(title: string, parts: readonly Part[]): string {
  const { svg, bottomPx } = stack(parts)(MARGIN_PX);
  const size = { width: WIDTH_PX, height: bottomPx + MARGIN_PX };
  const content = [
    hoverText(oneLine(title, TEXT_LENGTH_MAX)),
    `<style>${CLUSTER_STYLE}</style>`,
    element('rect', { ...size, class: 'cl-paper' }),
    svg,
  ];
  const view = { viewBox: `0 0 ${WIDTH_PX} ${px(size.height)}`, class: 'cl-root' };
  return `${element('svg', { xmlns: 'http://www.w3.org/2000/svg', ...size, ...view }, content.join('\n'))}\n`;
}
