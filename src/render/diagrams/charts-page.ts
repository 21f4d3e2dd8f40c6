/** Stacks charts vertically, as an HTML page or as one SVG. Charts are SVG strings from the renderers in this folder. */

import { escapeXml } from '../../kernel/escape-xml.ts';
import { WIDTH_PX } from './chart/chart-frame.ts';
import { renderHtmlPage } from './page/html-page.ts';
import { element, hoverText, px } from './xml.ts';

/** Charts by name, or as a list. */
type Charts = Readonly<Record<string, string>> | readonly { readonly svg: string }[];

/** The diagram field of a tool that returns `charts` if it is called with `"charts":true`. */
export function chartsField(title: string) {
  const listOf = (charts: unknown): readonly string[] =>
    Object.values(charts as Charts).map((chart: string | { readonly svg: string }) =>
      typeof chart === 'string' ? chart : chart.svg,
    );
  return {
    field: 'charts',
    requestDiagram: (input: Readonly<Record<string, unknown>>) => ({ ...input, charts: true }),
    renderPage: (charts: unknown): string => renderChartsPage(title, listOf(charts)),
    renderSvg: (charts: unknown): string => stackCharts(title, listOf(charts)),
  };
}

function renderChartsPage(title: string, charts: readonly string[]): string {
  const figures = charts.map((svg) => `<figure class="chart">${svg.trimEnd()}</figure>`);
  return renderHtmlPage({ title, style: STYLE, body: [`<h1>${escapeXml(title)}</h1>`, ...figures], scripts: [] });
}

const STYLE = 'figure.chart{max-height:none}\nfigure.chart>svg{display:block;max-width:100%;height:auto}';

function stackCharts(title: string, charts: readonly string[]): string {
  let height = 0;
  const stacked = charts.map((svg) => {
    const chart = element('g', { transform: `translate(0 ${px(height)})` }, svg);
    height += Number(/ height="([\d.]+)"/.exec(svg)?.[1]);
    return chart;
  });
  const size = { width: WIDTH_PX, height, viewBox: `0 0 ${WIDTH_PX} ${px(height)}` };
  return `${element('svg', { xmlns: 'http://www.w3.org/2000/svg', ...size }, hoverText(title) + stacked.join(''))}\n`;
}
