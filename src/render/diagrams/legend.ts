/**
 * Signs with their meanings in rows, wrapped to the width.
 */
import { textElement, textWidthPx } from './xml.ts';

export interface LegendItem {
  readonly label: string;
  /** Draws the sign with its left middle at a point; it is 18 px wide. */
  readonly sign: (x: number, y: number) => string;
}

export const SIGN_PX = 18;
const ROW_PX = 20;
const GAP_PX = 20;

export interface LegendPlace {
  readonly leftPx: number;
  readonly rightPx: number;
  readonly topPx: number;
  /** Class of the texts. */
  readonly textClass: string;
}

/** The legend, and where it ends. */
export function renderLegend(items: readonly LegendItem[], place: LegendPlace): { svg: string; bottomPx: number } {
  const { leftPx, rightPx, topPx, textClass } = place;
  let x = leftPx;
  let y = topPx + ROW_PX / 2;
  const parts: string[] = [];
  for (const { label, sign } of items) {
    const width = SIGN_PX + 6 + textWidthPx(label, 11);
    if (x > leftPx && x + width > rightPx) {
      x = leftPx;
      y = y + ROW_PX;
    }
    parts.push(sign(x, y), textElement(label, { x: x + SIGN_PX + 6, y: y + 4, class: textClass }));
    x += width + GAP_PX;
  }
  return { svg: parts.join(''), bottomPx: parts.length === 0 ? topPx : y + ROW_PX / 2 };
}
