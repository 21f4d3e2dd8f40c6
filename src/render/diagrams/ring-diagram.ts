/**
 * Shows which node owns each arc of a hash ring, clockwise from the top. The largest owners get their own colors, and
 * the rest share gray.
 */

import { valueText } from './chart/axis-scale.ts';
import { frameChart, MARGIN_PX, type Titles, TOP_PX, WIDTH_PX } from './chart/chart-frame.ts';
import { oneLine } from './describe-event.ts';
import { renderLegend, SYMBOL_PX } from './legend.ts';
import { element, hoverText, px } from './xml.ts';

export interface RingDiagram extends Titles {
  /** In ring order. The shares sum to 1. */
  readonly arcs: readonly Arc[];
}

export interface Arc {
  readonly owner: string;
  /** Fraction of the ring, in (0, 1]. */
  readonly share: number;
}

const COLORS = 6;
/** The remaining owners share the seventh color, gray. */
const OTHERS = 'others';
const OUTER_PX = 170;
const INNER_PX = 110;

export function renderRing(diagram: RingDiagram): string {
  const shares = new Map<string, number>();
  for (const { owner, share } of diagram.arcs) shares.set(owner, (shares.get(owner) ?? 0) + share);
  const largest = [...shares].sort(([, a], [, b]) => b - a).slice(0, COLORS);
  const colors = new Map(largest.map(([owner], index) => [owner, index]));
  const wedges = new Map<string, string[]>();
  let from = 0;
  for (const { owner, share } of diagram.arcs) {
    const name = colors.has(owner) ? owner : OTHERS;
    wedges.set(name, [...(wedges.get(name) ?? []), wedge(from, from + share)]);
    from += share;
  }
  const rest = 1 - largest.reduce((sum, [, share]) => sum + share, 0);
  const entries = shares.size > COLORS ? [...largest, [OTHERS, rest] as const] : largest;
  const labels = entries.map(([owner, share]) => `${oneLine(owner, 40)} ${valueText(Number(share.toFixed(4)), true)}`);
  const parts = entries.map(([owner], index) =>
    element('path', { d: wedges.get(owner)?.join('') ?? '', class: `ch-p${index}` }, hoverText(labels[index] ?? '')),
  );
  const legend = renderLegend(
    labels.map((label, index) => ({ label, symbol: (x, y) => swatch(x, y, index) })),
    { leftPx: MARGIN_PX, rightPx: WIDTH_PX - MARGIN_PX, topPx: TOP_PX + 2 * OUTER_PX + 16, textClass: 'ch-muted' },
  );
  return frameChart(diagram, legend.bottomPx + 12, [...parts, legend.svg]);
}

/**
 * A ring segment between two fractions of a turn. An SVG arc with identical endpoints is not rendered, so a full turn
 * is split in two.
 */
function wedge(from: number, to: number): string {
  if (to - from > 0.999) return wedge(from, from + 0.5) + wedge(from + 0.5, to);
  const isLong = to - from > 0.5 ? 1 : 0;
  const outer = `M${point(from, OUTER_PX)}A${OUTER_PX} ${OUTER_PX} 0 ${isLong} 1 ${point(to, OUTER_PX)}`;
  return `${outer}L${point(to, INNER_PX)}A${INNER_PX} ${INNER_PX} 0 ${isLong} 0 ${point(from, INNER_PX)}Z`;
}

function point(turn: number, radiusPx: number): string {
  const angle = 2 * Math.PI * turn;
  return `${px(WIDTH_PX / 2 + radiusPx * Math.sin(angle))} ${px(TOP_PX + OUTER_PX - radiusPx * Math.cos(angle))}`;
}

function swatch(x: number, y: number, index: number): string {
  return element('rect', { x, y: y - 5, width: SYMBOL_PX, height: 10, class: `ch-p${index}` });
}
