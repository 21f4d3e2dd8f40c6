/** Stacks charts below the summary, as an HTML page or as one SVG. Charts are SVG strings from this folder's renderers. */

import type { Answer } from '../../kernel/answer.ts';
import { escapeXml } from '../../kernel/escape-xml.ts';
import { summaryOf } from '../../kernel/render-answer.ts';
import { MARGIN_PX, WIDTH_PX } from './chart/chart-frame.ts';
import { CHART_FIGURE_STYLE } from './chart/chart-style.ts';
import { type Conclusion, conclusionOf, headOf, layOutHead } from './conclusion.ts';
import { oneLine } from './describe-event.ts';
import { renderHtmlPage } from './page/html-page.ts';
import { element, hoverText, px, textElement } from './xml.ts';

/** Charts by name, or as a list. */
type Charts = Readonly<Record<string, string>> | readonly { readonly svg: string }[];

type Report = { readonly answer: Answer };

/** The diagram field of a tool that returns `charts` if it is called with `"charts":true`. */
export function chartsField(title: string) {
  const listOf = (charts: unknown): readonly string[] =>
    Object.values(charts as Charts).map((chart: string | { readonly svg: string }) =>
      typeof chart === 'string' ? chart : chart.svg,
    );
  return {
    field: 'charts',
    requestDiagram: (input: Readonly<Record<string, unknown>>) => ({ ...input, charts: true }),
    renderPage: (charts: unknown, report: Report): string => renderChartsPage(title, summaryOf(report), listOf(charts)),
    renderSvg: (charts: unknown, report: Report): string => stackCharts(conclusionOf(report), listOf(charts)),
  };
}

function renderChartsPage(title: string, summary: string, charts: readonly string[]): string {
  const figures = charts.map((svg) => `<figure class="chart">${svg.trimEnd()}</figure>`);
  const body = [`<h1>${escapeXml(title)}</h1>`, `<p class="summary">${escapeXml(summary)}</p>`, ...figures];
  return renderHtmlPage({ title, style: STYLE, body, scripts: [] });
}

const STYLE = `${CHART_FIGURE_STYLE}\n.summary{font-size:1rem;max-width:760px}`;

function stackCharts(conclusion: Conclusion, charts: readonly string[]): string {
  const { lines, bottomPx } = layOutHead(headOf(conclusion), WIDTH_PX - 2 * MARGIN_PX);
  const head = [
    hoverText(oneLine(conclusion.title)),
    element('rect', { width: WIDTH_PX, height: bottomPx, class: 'ch-background' }),
    ...lines.map(({ text, tone, y }) =>
      textElement(text, { x: MARGIN_PX, y, class: tone === 'title' ? 'ch-title' : 'ch-label' }),
    ),
  ];
  let height = bottomPx;
  const stacked = charts.map((svg) => {
    const chart = element('g', { transform: `translate(0 ${px(height)})` }, svg);
    height += Number(/ height="([\d.]+)"/.exec(svg)?.[1]);
    return chart;
  });
  const size = { width: WIDTH_PX, height, viewBox: `0 0 ${WIDTH_PX} ${px(height)}` };
  return `${element('svg', { xmlns: 'http://www.w3.org/2000/svg', ...size, class: 'ch-root' }, [...head, ...stacked].join(''))}\n`;
}
