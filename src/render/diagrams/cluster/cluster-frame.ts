/** The dimensions, the style and the text blocks that the parts of the cluster diagram share. */
import { type Theme, themedStyle } from '../themed-style.ts';
import { wrapText } from '../wrap-text.ts';
import { textElement, textWidthPx } from '../xml.ts';

/** Narrow enough that the text stays legible when a phone scales the diagram down. */
export const WIDTH_PX = 480;
export const MARGIN_PX = 14;
export const CONTENT_PX = WIDTH_PX - 2 * MARGIN_PX;
export const FONT_PX = 13;

/** Markup, and the y coordinate of its bottom edge. */
export interface Block {
  readonly svg: string;
  readonly bottomPx: number;
}

/** Draws a block below the given y coordinate. */
export type Part = (topPx: number) => Block;

const THEME: Theme = {
  light: {
    paper: '#fff',
    panel: '#f6f8fa',
    line: '#d0d7de',
    ink: '#1f2328',
    muted: '#59636e',
    up: '#0072b2',
    good: '#116329',
    'good-fill': '#dafbe1',
    bad: '#a40e26',
    'bad-fill': '#ffebe9',
    warn: '#7d4e00',
    'warn-fill': '#fff8c5',
  },
  dark: {
    paper: '#0d1117',
    panel: '#161b22',
    line: '#3d444d',
    ink: '#e6edf3',
    muted: '#9ea7b0',
    up: '#56b4e9',
    good: '#56d364',
    'good-fill': '#12261e',
    bad: '#ff7b72',
    'bad-fill': '#3c1618',
    warn: '#e3b341',
    'warn-fill': '#2e2408',
  },
};

/** Class names are prefixed because the style sheet applies to the whole page that embeds the diagram. */
const RULES = [
  `.cl-root{font:${FONT_PX}px system-ui,-apple-system,"Segoe UI",Helvetica,Arial,"DejaVu Sans",sans-serif;fill:var(--ink)}`,
  '.cl-paper{fill:var(--paper)}',
  '.cl-title{font-size:15px;font-weight:600}',
  '.cl-strong{font-weight:600}',
  '.cl-note{font-style:italic}',
  '.cl-muted{fill:var(--muted)}',
  '.cl-middle{text-anchor:middle}',
  '.cl-rule{stroke:var(--line)}',
  '.cl-site{fill:var(--panel);stroke:var(--line)}',
  '.cl-node{fill:var(--paper);stroke:var(--up);stroke-width:1.5}',
  '.cl-node.cl-down{fill:var(--bad-fill);stroke:var(--bad);stroke-dasharray:4 3}',
  '.cl-node.cl-behind{stroke:var(--muted);stroke-dasharray:4 3}',
  '.cl-dot{fill:var(--up)}',
  '.cl-ring{fill:none;stroke:var(--muted);stroke-width:1.5}',
  '.cl-good{fill:var(--good)}',
  '.cl-bad{fill:var(--bad)}',
  '.cl-warn{fill:var(--warn)}',
  '.cl-warn-cell{fill:var(--warn-fill)}',
  '.cl-small{font-size:11px}',
  '.cl-good-cell{fill:var(--good-fill)}',
  '.cl-bad-cell{fill:var(--bad-fill);stroke:var(--bad)}',
  '.cl-tick,.cl-cross{fill:none;stroke-width:2;stroke-linecap:round;stroke-linejoin:round}',
  '.cl-tick{stroke:var(--good)}',
  '.cl-cross{stroke:var(--bad)}',
];

export const CLUSTER_STYLE = themedStyle(RULES, THEME);

interface ParagraphOptions {
  readonly className?: string;
  readonly fontPx?: number;
  readonly widthPx?: number;
  readonly linesMax?: number;
}

/** Bold text is about as wide as a font that is this much larger. */
export const BOLD_FACTOR = 1.1;

/** Adds to the common estimate for capitals and East Asian scripts, which names often consist of. */
export function widthOf(text: string, fontPx = FONT_PX): number {
  const count = (pattern: RegExp): number => text.match(pattern)?.length ?? 0;
  return (
    textWidthPx(text, fontPx) +
    fontPx * (0.1 * count(/[A-Z]/g) + 0.3 * count(/[MWmw@]/g) + 0.45 * count(/[\u2e80-\ud7ff]/g))
  );
}

/** Wraps the text so that no line is wider than `widthPx`. */
export function fitLines(text: string, widthPx: number, fontPx: number, linesMax: number): readonly string[] {
  for (let length = Math.floor(widthPx / textWidthPx('x', fontPx)); ; length--) {
    const lines = wrapText(text, length, linesMax);
    if (lines.every((line) => widthOf(line, fontPx) <= widthPx)) return lines;
  }
}

export function paragraph(text: string, options: ParagraphOptions = {}): Part {
  const { className, fontPx = FONT_PX, widthPx = CONTENT_PX, linesMax = 20 } = options;
  const isBold = className === 'cl-title' || className === 'cl-strong';
  const lines = fitLines(text, widthPx, fontPx * (isBold ? BOLD_FACTOR : 1), linesMax);
  const linePx = Math.round(1.35 * fontPx);
  return (topPx) => ({
    svg: lines
      .map((line, index) => textElement(line, { x: MARGIN_PX, y: topPx + fontPx + index * linePx, class: className }))
      .join(''),
    bottomPx: topPx + lines.length * linePx,
  });
}

export function gap(heightPx: number): Part {
  return (topPx) => ({ svg: '', bottomPx: topPx + heightPx });
}

/** Places each part below the previous one. */
export function stack(parts: readonly Part[]): Part {
  return (topPx) => {
    let bottomPx = topPx;
    const markup = parts.map((part) => {
      const block = part(bottomPx);
      bottomPx = block.bottomPx;
      return block.svg;
    });
    return { svg: markup.filter((svg) => svg !== '').join('\n'), bottomPx };
  };
}
