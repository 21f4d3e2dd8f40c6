/** One lane per service on the time axis of an incident: its failed share as bars, its latency as a line, and marks. */
import { formatThousands, formatTime } from '../../kernel/format-time.ts';
import { frameChart, MARGIN_PX, TOP_PX } from './chart/chart-frame.ts';
import { oneLine } from './describe-event.ts';
import type { DiagramIncident, ServiceLane } from './incident-data.ts';
import { AXIS_PX, timeAxis } from './time-axis.ts';
import { element, hoverText, px, textElement } from './xml.ts';

const ROW_PX = 74;
const LANE_PX = 36;
const TEXT_LENGTH_MAX = 110;

/** The lanes as a part of a page, which is empty without any. */
export function serviceLanesFigure(lanes: readonly ServiceLane[], incident: DiagramIncident): string {
  if (lanes.length === 0) return '';
  const bottomPx = TOP_PX + lanes.length * ROW_PX;
  const { xOf, ticks } = timeAxis(incident, bottomPx);
  const rows = lanes.map((lane, index) => {
    const y = TOP_PX + (index + 1) * ROW_PX - 12;
    return [labelOf(lane, y - LANE_PX - 8), barsOf(lane, y), latencyOf(lane, y), ...marksOf(lane, xOf, y)].join('');
  });
  const subtitle =
    'Bars: the failed share of requests, up to 100%. Line: their mean latency. ▲ a start, ● a new error.';
  return `<figure>${frameChart({ title: 'Services', subtitle }, bottomPx + 30, [...ticks, ...rows])}</figure>`;
}

function labelOf({ name, bins }: ServiceLane, y: number): string {
  const sum = (field: 'requests' | 'failed'): string => formatThousands(bins.reduce((all, bin) => all + bin[field], 0));
  const peakMs = peakOf(bins);
  const latency = peakMs === 0 ? '' : ` · latency up to ${formatTime(1000 * peakMs)}`;
  const facts = sum('requests') === '0' ? '' : ` · ${sum('failed')} of ${sum('requests')} requests failed${latency}`;
  return textElement(oneLine(`${oneLine(name, 50)}${facts}`, TEXT_LENGTH_MAX), { x: MARGIN_PX, y, class: 'ch-label' });
}

function peakOf(bins: ServiceLane['bins']): number {
  return Math.max(0, ...bins.map(({ meanMs = 0 }) => meanMs));
}

function barsOf({ bins }: ServiceLane, y: number): string {
  const widthPx = AXIS_PX / bins.length;
  const bars = bins.map(({ requests, failed }, bin) =>
    failed === 0
      ? ''
      : `M${px(MARGIN_PX + bin * widthPx)} ${px(y)}v-${px(Math.max(1, (LANE_PX * failed) / requests))}h${px(widthPx - 1)}V${px(y)}z`,
  );
  const baseline = element('path', { d: `M${MARGIN_PX} ${px(y)}h${AXIS_PX}`, class: 'ch-grid' });
  return baseline + element('path', { d: bars.join(''), class: 'ch-p1' });
}

function latencyOf({ bins }: ServiceLane, y: number): string {
  const peakMs = peakOf(bins);
  const points = bins.map(({ meanMs }, bin) => {
    if (meanMs === undefined) return '';
    return `L${px(MARGIN_PX + ((bin + 0.5) * AXIS_PX) / bins.length)} ${px(y - (LANE_PX * meanMs) / (peakMs || 1))}`;
  });
  return element('path', { d: points.join('').replace('L', 'M'), class: 'ch-line ch-s0' });
}

function marksOf({ marks }: ServiceLane, xOf: (ms: number) => number, y: number): string[] {
  return marks.map(({ kind, atMs, text }) => {
    const x = xOf(atMs);
    const d =
      kind === 'start' ? `M${px(x)} ${px(y + 2)}l5 8h-10z` : `M${px(x - 4)} ${px(y + 6)}a4 4 0 1 0 8 0a4 4 0 1 0-8 0`;
    return element(
      'path',
      { d, class: kind === 'start' ? 'ch-p0' : 'ch-p1' },
      hoverText(oneLine(text, 2 * TEXT_LENGTH_MAX)),
    );
  });
}
