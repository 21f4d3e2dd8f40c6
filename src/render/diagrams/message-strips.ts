/** The digest of an incident on its time axis: one strip per message, whose bars show the rate of that message. */
import { formatTimeOfDay } from '../../kernel/calendar.ts';
import { formatThousands } from '../../kernel/format-time.ts';
import { lengthOf, type Outage } from '../../kernel/outage.ts';
import { frameChart, MARGIN_PX, TOP_PX } from './chart/chart-frame.ts';
import { oneLine } from './describe-event.ts';
import type { DiagramIncident, MessageStrip } from './incident-data.ts';
import { AXIS_PX, timeAxis } from './time-axis.ts';
import { element, px, textElement } from './xml.ts';

const ROW_PX = 62;
const BAR_PX = 24;
const TEXT_LENGTH_MAX = 100;

/** The strips as a part of a page, which is empty without messages or times. Gray bands mark the outages. */
export function stripsFigure(
  strips: readonly MessageStrip[],
  outages: readonly Outage[],
  incident: DiagramIncident,
): string {
  if (strips.length === 0 || strips.every(({ fromMs }) => fromMs === 0)) return '';
  const bottomPx = TOP_PX + strips.length * ROW_PX;
  const { spanMs, xOf, ticks } = timeAxis(incident, bottomPx);
  const bands = outages.map((outage) => {
    const fromMs = incident.wholeFromMs + 1000 * outage.start_s;
    return { x: xOf(fromMs), width: Math.max(1, xOf(fromMs + 1000 * lengthOf(outage)) - xOf(fromMs)) };
  });
  const rows = strips
    .toSorted((a, b) => a.fromMs - b.fromMs)
    .map((strip, index) => {
      const y = TOP_PX + (index + 1) * ROW_PX - 4;
      const shades = bands.map((band) => element('rect', { ...band, y: y - BAR_PX, height: BAR_PX, class: 'ch-band' }));
      return [...labelsOf(strip, y - BAR_PX, spanMs), ...shades, barsOf(strip, y)].join('');
    });
  const subtitle = `Each strip has its own scale.${outages.length === 0 ? '' : ' Gray marks an outage.'}`;
  const chart = frameChart({ title: 'Messages that are new, surge or paused', subtitle }, bottomPx + 30, [
    ...ticks,
    ...rows,
  ]);
  return `<figure>${chart}</figure>`;
}

function labelsOf(
  { label, count, counts, fromMs, untilMs, place, text }: MessageStrip,
  y: number,
  spanMs: number,
): string[] {
  const peak = Number(((1000 * counts.length * Math.max(...counts)) / spanMs).toPrecision(2));
  const times = `${formatTimeOfDay(fromMs).slice(0, 8)} to ${formatTimeOfDay(untilMs).slice(0, 8)}`;
  const facts = `${label} · ${times} · ${formatThousands(count)} × · up to ${peak} per second · ${place}`;
  return [
    textElement(oneLine(text, TEXT_LENGTH_MAX), { x: MARGIN_PX, y: y - 19, class: 'ch-label' }),
    textElement(oneLine(facts, TEXT_LENGTH_MAX), { x: MARGIN_PX, y: y - 5, class: 'ch-muted' }),
  ];
}

/** A single line stays visible beside a flood. */
function barsOf({ counts, label }: MessageStrip, y: number): string {
  const peak = Math.max(...counts);
  const widthPx = AXIS_PX / counts.length;
  const bars = counts.map((count, bin) =>
    count === 0
      ? ''
      : `M${px(MARGIN_PX + bin * widthPx)} ${px(y)}v-${px(Math.max(2, (BAR_PX * count) / peak))}h${px(widthPx - 1)}V${px(y)}z`,
  );
  const baseline = element('path', { d: `M${MARGIN_PX} ${px(y)}h${AXIS_PX}`, class: 'ch-grid' });
  return (
    baseline + element('path', { d: bars.join(''), class: label === 'new' || label === 'surge' ? 'ch-p1' : 'ch-p0' })
  );
}
