/** Lays out legend symbols and labels in rows, wrapped to the available width. */
import { textElement, textWidthPx } from './xml.ts';

export interface LegendItem {
  readonly label: string;
  /** Renders the 18 px wide symbol, given the midpoint of its left edge. */
  readonly symbol: (x: number, y: number) => string;
}

export const SYMBOL_PX = 18;
const ROW_PX = 20;
const GAP_PX = 20;

export interface LegendLayout {
  readonly leftPx: number;
  readonly rightPx: number;
  readonly topPx: number;
  /** CSS class of the labels. */
  readonly textClass: string;
}

/** Returns the markup and the y coordinate of its bottom edge. */
export function renderLegend(items: readonly LegendItem[], layout: LegendLayout): { svg: string; bottomPx: number } {
  const { leftPx, rightPx, topPx, textClass } = layout;
  let x = leftPx;
  let y = topPx + ROW_PX / 2;
  const parts: string[] = [];
  for (const { label, symbol } of items) {
    const width = SYMBOL_PX + 6 + textWidthPx(label, 11);
    if (x > leftPx && x + width > rightPx) {
      x = leftPx;
      y = y + ROW_PX;
    }
    parts.push(symbol(x, y), textElement(label, { x: x + SYMBOL_PX + 6, y: y + 4, class: textClass }));
    x += width + GAP_PX;
  }
  return { svg: parts.join(''), bottomPx: parts.length === 0 ? topPx : y + ROW_PX / 2 };
}
