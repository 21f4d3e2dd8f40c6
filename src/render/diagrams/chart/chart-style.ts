/**
 * The style of charts, for light and dark screens. Class names carry a prefix, for the sheet applies to the whole page
 * that a chart stands in.
 *
 * The colours are M. Okabe and K. Ito's (2008), darker or lighter where a thin line would not stand out from the
 * ground. Lines differ in their dashes too.
 */
const LIGHT = ['#0072b2', '#d55e00', '#007a5a', '#b0578d', '#2b95d0', '#8a6d00', '#59636e', '#1f2328'];
const DARK = ['#56b4e9', '#ff8c42', '#2fc79a', '#e39ac4', '#8fd0f5', '#f0e442', '#9198a1', '#e6edf3'];

const DASHES = ['', '7 3', '2 3', '9 3 2 3', '12 4', '4 4', '1 4', '9 3 2 3 2 3'];

/** As many series as can be told apart. */
export const SERIES_MAX = LIGHT.length;

export const CHART_STYLE = [
  `.ch-root{--ch-ground:#fff;--ch-frame:#d0d7de;--ch-ink:#1f2328;--ch-quiet:#59636e;${colours(LIGHT)};font-family:system-ui,-apple-system,"Segoe UI",Helvetica,Arial,"DejaVu Sans",sans-serif}`,
  `@media (prefers-color-scheme:dark){.ch-root{--ch-ground:#0d1117;--ch-frame:#30363d;--ch-ink:#e6edf3;--ch-quiet:#9198a1;${colours(DARK)}}}`,
  '.ch-ground{fill:var(--ch-ground)}',
  '.ch-title{font-size:16px;font-weight:600;fill:var(--ch-ink)}',
  '.ch-quiet{font-size:11px;fill:var(--ch-quiet)}',
  '.ch-label{font-size:12px;fill:var(--ch-ink)}',
  '.ch-grid{stroke:var(--ch-frame);stroke-width:1}',
  '.ch-mark{stroke:var(--ch-quiet);stroke-width:1;stroke-dasharray:3 3}',
  '.ch-band{fill:var(--ch-quiet);opacity:.14}',
  '.ch-line{fill:none;stroke-width:2;stroke-linejoin:round}',
  ...LIGHT.map(
    (_, index) =>
      `.ch-s${index}{stroke:var(--ch-c${index})${DASHES[index] === '' ? '' : `;stroke-dasharray:${DASHES[index]}`}}.ch-p${index}{fill:var(--ch-c${index})}`,
  ),
].join('\n');

function colours(list: readonly string[]): string {
  return list.map((colour, index) => `--ch-c${index}:${colour}`).join(';');
}
