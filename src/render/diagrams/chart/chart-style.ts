/**
 * Chart styles for light and dark themes. Class names are prefixed because the style sheet applies to the whole page
 * that embeds the chart.
 *
 * The colors are from M. Okabe and K. Ito (2008), darkened or lightened where a thin line would lack contrast. Series
 * also differ in dash pattern.
 */
const LIGHT = ['#0072b2', '#d55e00', '#007a5a', '#b0578d', '#2b95d0', '#8a6d00', '#59636e', '#1f2328'];
const DARK = ['#56b4e9', '#ff8c42', '#2fc79a', '#e39ac4', '#8fd0f5', '#f0e442', '#9198a1', '#e6edf3'];

const DASHES = ['', '7 3', '2 3', '9 3 2 3', '12 4', '4 4', '1 4', '9 3 2 3 2 3'];

/** The number of distinguishable series. */
export const SERIES_MAX = LIGHT.length;

export const CHART_STYLE = [
  `.ch-root{--ch-background:#fff;--ch-frame:#d0d7de;--ch-foreground:#1f2328;--ch-muted:#59636e;${colors(LIGHT)};font-family:system-ui,-apple-system,"Segoe UI",Helvetica,Arial,"DejaVu Sans",sans-serif}`,
  `@media (prefers-color-scheme:dark){.ch-root{--ch-background:#0d1117;--ch-frame:#30363d;--ch-foreground:#e6edf3;--ch-muted:#9198a1;${colors(DARK)}}}`,
  '.ch-background{fill:var(--ch-background)}',
  '.ch-title{font-size:16px;font-weight:600;fill:var(--ch-foreground)}',
  '.ch-muted{font-size:11px;fill:var(--ch-muted)}',
  '.ch-label{font-size:12px;fill:var(--ch-foreground)}',
  '.ch-grid{stroke:var(--ch-frame);stroke-width:1}',
  '.ch-mark{stroke:var(--ch-muted);stroke-width:1;stroke-dasharray:3 3}',
  '.ch-band{fill:var(--ch-muted);opacity:.14}',
  '.ch-fault{fill-opacity:.16;stroke-opacity:.45}',
  '.ch-root .ch-markers{fill:none;stroke-width:1.5;stroke-dasharray:none}',
  '.ch-line{fill:none;stroke-width:2;stroke-linejoin:round}',
  ...LIGHT.map(
    (_, index) =>
      `.ch-s${index}{stroke:var(--ch-c${index})${DASHES[index] === '' ? '' : `;stroke-dasharray:${DASHES[index]}`}}.ch-p${index}{fill:var(--ch-c${index})}`,
  ),
].join('\n');

/** For a page. In a narrow window, a chart scrolls before its text becomes too small. */
export const CHART_FIGURE_STYLE =
  'figure.chart{max-height:none}\nfigure.chart>svg{display:block;max-width:100%;min-width:560px;height:auto}';

function colors(list: readonly string[]): string {
  return list.map((color, index) => `--ch-c${index}:${color}`).join(';');
}
