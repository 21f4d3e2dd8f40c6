/** Builds the legend of a lane diagram: one symbol per meaning, in order of appearance, and then the stripes. */
import { type LegendItem, SYMBOL_PX } from '../legend.ts';
import { element, px } from '../xml.ts';
import type { LaneDiagram, LanePoint, Mark, Span } from './lane-diagram.ts';
import { cellLegend } from './log-cells.ts';
import { drawArrow, drawMark, drawSpan } from './shapes.ts';

/** Triangles are anchored at their base; other marks are centered. */
const TRIANGLES: ReadonlySet<Mark['style']['tone']> = new Set(['request', 'response', 'redirect', 'rejection']);

export type LegendShapes = Pick<LaneDiagram, 'spans' | 'arrows' | 'marks' | 'moments' | 'outages' | 'plots'>;

export function legendItems(diagram: LegendShapes): readonly LegendItem[] {
  const symbols = new Map<string, LegendItem['symbol']>();
  const add = ({ legend }: { readonly legend?: string }, symbol: LegendItem['symbol']): void => {
    if (legend !== undefined && !symbols.has(legend)) symbols.set(legend, symbol);
  };
  for (const outage of diagram.outages ?? []) add(outage, swatch('ln-outage'));
  const stripes = new Map<string, LegendItem['symbol']>();
  const origin = { leftPx: 0, tops: [0] };
  const box = { lane: 0, heightPx: 12 };
  for (const { style, isOpen = false, stripe, highlight } of diagram.spans) {
    const symbol =
      (span: Pick<Span, 'style' | 'isOpen' | 'stripe' | 'highlight'>): LegendItem['symbol'] =>
      (x, y) =>
        drawSpan({ ...box, ...span, fromPx: x, toPx: x + SYMBOL_PX, topPx: y - 6 }, origin, x + SYMBOL_PX);
    const plain = symbol({ style, isOpen, highlight });
    add(style, highlight === 'ln-failed' ? (x, y) => plain(x, y) + line(`M${px(x + 3)} ${y}h12`, 'ln-message') : plain);
    if (stripe?.legend !== undefined) stripes.set(stripe.legend, symbol({ style: { tone: 'plain' }, stripe }));
  }
  for (const { style, end } of diagram.arrows) {
    const at = (xPx: number, yPx: number): LanePoint => ({ lane: 0, xPx, yPx });
    add(style, (x, y) =>
      drawArrow({ from: { ...at(x, y), lane: -1 }, to: at(x + SYMBOL_PX - 3, y), style, end }, origin),
    );
  }
  for (const { style } of diagram.marks) {
    add(style, (x, y) =>
      style.tone === 'ring'
        ? element('circle', { cx: x + SYMBOL_PX / 2, cy: y, r: 6, class: 'ln-ring' })
        : drawMark({ lane: 0, xPx: x + SYMBOL_PX / 2, yPx: TRIANGLES.has(style.tone) ? y + 3 : y, style }, origin),
    );
  }
  for (const moment of diagram.moments)
    add(moment, (x, y) =>
      line(`M${px(x + SYMBOL_PX / 2)} ${y - 7}v14`, moment.isEnd === true ? 'ln-end' : 'ln-moment'),
    );
  for (const plot of diagram.plots ?? []) {
    add(plot.bars.style, swatch(`ln-${plot.bars.style.tone}`));
    add(plot.line ?? {}, (x, y) => line(`M${px(x)} ${y}h${SYMBOL_PX}`, 'ln-curve'));
  }
  const cells = diagram.spans.flatMap((span) => span.cells ?? []);
  const all = [...symbols, ...[...stripes].sort(([a], [b]) => (a < b ? -1 : 1))];
  return [...all.map(([label, symbol]) => ({ label, symbol })), ...cellLegend(cells)];
}

function swatch(className: string): LegendItem['symbol'] {
  return (x, y) => element('rect', { x, y: y - 6, width: SYMBOL_PX, height: 12, class: className });
}

function line(d: string, className: string): string {
  return element('path', { d, class: className });
}
