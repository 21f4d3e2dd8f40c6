/** The time axis that the figures of an incident's page share. It covers the whole logs. */
import { MARGIN_PX, WIDTH_PX } from './chart/chart-frame.ts';
import type { DiagramIncident } from './incident-data.ts';
import { ticksOf } from './incident-timeline.ts';
import { textElement } from './xml.ts';

export const AXIS_PX = WIDTH_PX - 2 * MARGIN_PX;
const TICK_GAP_PX = 90;

export function timeAxis({ wholeFromMs, wholeUntilMs }: DiagramIncident, bottomPx: number) {
  const spanMs = Math.max(1, wholeUntilMs - wholeFromMs);
  const xOf = (ms: number): number => MARGIN_PX + Math.min(1, Math.max(0, (ms - wholeFromMs) / spanMs)) * AXIS_PX;
  const ticks = ticksOf(wholeFromMs, wholeUntilMs, (spanMs * TICK_GAP_PX) / AXIS_PX)
    .filter(({ ms }) => xOf(ms) > TICK_GAP_PX / 2 && xOf(ms) < WIDTH_PX - TICK_GAP_PX / 2)
    .map(({ ms, text }) =>
      textElement(text, { x: xOf(ms), y: bottomPx + 16, class: 'ch-muted', 'text-anchor': 'middle' }),
    );
  return { spanMs, xOf, ticks };
}
