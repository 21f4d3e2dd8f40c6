/** The dimensions, the style and the text blocks that the parts of the cluster diagram share. */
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

/** Class names are prefixed because the style sheet applies to the whole page that embeds the diagram. */
export const CLUSTER_STYLE = [
  `.cl-root{--cl-paper:#fff;--cl-panel:#f6f8fa;--cl-line:#d0d7de;--cl-ink:#1f2328;--cl-muted:#59636e;--cl-up:#0072b2;--cl-good:#116329;--cl-good-fill:#dafbe1;--cl-bad:#a40e26;--cl-bad-fill:#ffebe9;font:${FONT_PX}px system-ui,-apple-system,"Segoe UI",Helvetica,Arial,"DejaVu Sans",sans-serif;fill:var(--cl-ink)}`,
  '@media (prefers-color-scheme:dark){.cl-root{--cl-paper:#0d1117;--cl-panel:#161b22;--cl-line:#3d444d;--cl-ink:#e6edf3;--cl-muted:#9ea7b0;--cl-up:#56b4e9;--cl-good:#56d364;--cl-good-fill:#12261e;--cl-bad:#ff7b72;--cl-bad-fill:#3c1618}}',
  '.cl-paper{fill:var(--cl-paper)}',
  '.cl-title{font-size:15px;font-weight:600}',
  '.cl-strong{font-weight:600}',
  '.cl-note{font-style:italic}',
  '.cl-muted{fill:var(--cl-muted)}',
  '.cl-middle{text-anchor:middle}',
  '.cl-rule{stroke:var(--cl-line)}',
  '.cl-site{fill:var(--cl-panel);stroke:var(--cl-line)}',
  '.cl-node{fill:var(--cl-paper);stroke:var(--cl-up);stroke-width:1.5}',
  '.cl-node.cl-down{fill:var(--cl-bad-fill);stroke:var(--cl-bad);stroke-dasharray:4 3}',
  '.cl-node.cl-behind{stroke:var(--cl-muted);stroke-dasharray:4 3}',
  '.cl-dot{fill:var(--cl-up)}',
  '.cl-ring{fill:none;stroke:var(--cl-muted);stroke-width:1.5}',
  '.cl-good{fill:var(--cl-good)}.cl-bad{fill:var(--cl-bad)}',
  '.cl-good-cell{fill:var(--cl-good-fill)}.cl-bad-cell{fill:var(--cl-bad-fill);stroke:var(--cl-bad)}',
  '.cl-tick,.cl-cross{fill:none;stroke-width:2;stroke-linecap:round;stroke-linejoin:round}',
  '.cl-tick{stroke:var(--cl-good)}.cl-cross{stroke:var(--cl-bad)}',
].join('\n');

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
