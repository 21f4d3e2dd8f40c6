/** Builds the legend of a lane diagram: one symbol per meaning, in order of appearance. */
import { type LegendItem, SYMBOL_PX } from '../legend.ts';
import type { LaneDiagram, LanePoint, Mark, Span } from './lane-diagram.ts';
import { drawArrow, drawMark, drawSpan } from './shapes.ts';

/** Triangles are anchored at their base; other marks are centered. */
const TRIANGLES: ReadonlySet<Mark['style']['tone']> = new Set(['request', 'response', 'redirect', 'rejection']);

export function legendItems(diagram: LaneDiagram): readonly LegendItem[] {
  const symbols = new Map<string, LegendItem['symbol']>();
  const add = ({ legend }: { readonly legend?: string }, symbol: LegendItem['symbol']): void => {
    if (legend !== undefined && !symbols.has(legend)) symbols.set(legend, symbol);
  };
  const origin = { leftPx: 0, tops: [0] };
  const box = { lane: 0, heightPx: 12 };
  for (const { style, isOpen = false, stripe } of diagram.spans) {
    const symbol =
      (span: Pick<Span, 'style' | 'isOpen' | 'stripe'>): LegendItem['symbol'] =>
      (x, y) =>
        drawSpan({ ...box, ...span, fromPx: x, toPx: x + SYMBOL_PX, topPx: y - 6 }, origin, x + SYMBOL_PX);
    add(style, symbol({ style, isOpen }));
    if (stripe !== undefined) add(stripe, symbol({ style: { tone: 'plain' }, stripe }));
  }
  for (const { style, end } of diagram.arrows) {
    const at = (xPx: number, yPx: number): LanePoint => ({ lane: 0, xPx, yPx });
    add(style, (x, y) =>
      drawArrow({ from: { ...at(x, y), lane: -1 }, to: at(x + SYMBOL_PX - 3, y), style, end }, origin),
    );
  }
  for (const { style } of diagram.marks) {
    add(style, (x, y) =>
      drawMark({ lane: 0, xPx: x + SYMBOL_PX / 2, yPx: TRIANGLES.has(style.tone) ? y + 3 : y, style }, origin),
    );
  }
  return [...symbols].map(([label, symbol]) => ({ label, symbol }));
}
