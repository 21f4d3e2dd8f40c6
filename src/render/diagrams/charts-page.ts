/** A page of vertically stacked charts. */
import { renderHtmlPage } from './page/html-page.ts';
import { escapeXml } from './xml.ts';

/** `charts` are SVG strings from the renderers in this folder. */
export function renderChartsPage(title: string, charts: readonly string[]): string {
  const figures = charts.map((svg) => `<figure class="chart">${svg.trimEnd()}</figure>`);
  return renderHtmlPage({ title, style: STYLE, body: [`<h1>${escapeXml(title)}</h1>`, ...figures], scripts: [] });
}

const STYLE = 'figure.chart{max-height:none}\nfigure.chart>svg{display:block;max-width:100%;height:auto}';
