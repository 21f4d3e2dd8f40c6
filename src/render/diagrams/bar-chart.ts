/**
 * A horizontal bar chart with an optional target marker per bar. The SVG is self-contained, deterministic, and supports
 * light and dark themes.
 */
import { type Axis, scaleAxis, valueText } from './chart/axis-scale.ts';
import { frameChart, MARGIN_PX, type Titles, TOP_PX, WIDTH_PX } from './chart/chart-frame.ts';
import { oneLine } from './describe-event.ts';
import { element, hoverText, px, textElement, textWidthPx } from './xml.ts';

export interface BarChart extends Titles {
  readonly value: Axis;
  readonly bars: readonly Bar[];
}

export interface Bar {
  readonly name: string;
  readonly value: number;
  /** The target value, shown as a marker. */
  readonly fair?: number;
}

const ROW_PX = 22;
const BAR_PX = 14;
const NAME_LENGTH_MAX = 32;
/** Beyond this limit only the longest bars are kept, which the caller should mention in the subtitle. */
export const BARS_MAX = 50;

export function renderBarChart(chart: BarChart): string {
  const { value, bars } = chart;
  const visible = bars.length <= BARS_MAX ? bars : [...bars].sort((a, b) => b.value - a.value).slice(0, BARS_MAX);
  const names = visible.map(({ name }) => oneLine(name, NAME_LENGTH_MAX));
  const scale = scaleAxis(
    value,
    visible.flatMap((bar) => [bar.value, bar.fair ?? 0]),
  );
  const leftPx = MARGIN_PX + 8 + Math.max(...names.map((name) => textWidthPx(name, 12)), 0);
  const widthPx = WIDTH_PX - MARGIN_PX - 44 - leftPx;
  const bottomPx = TOP_PX + visible.length * ROW_PX;
  const at = (amount: number): number => leftPx + scale.fraction(amount) * widthPx;
  const grid = scale.ticks.map(({ fraction, text }) => {
    const x = leftPx + fraction * widthPx;
    const line = element('path', { d: `M${px(x)} ${TOP_PX}V${px(bottomPx)}`, class: 'ch-grid' });
    return line + textElement(text, { x, y: bottomPx + 16, class: 'ch-muted', 'text-anchor': 'middle' });
  });
  const rows = visible.map((bar, index) => {
    const y = TOP_PX + index * ROW_PX + (ROW_PX - BAR_PX) / 2;
    const valueLabel = valueText(bar.value, value.isPercent === true);
    const rect = { x: leftPx, y, width: Math.max(0, at(bar.value) - leftPx), height: BAR_PX, class: 'ch-p0' };
    const end = Math.max(at(bar.value), at(bar.fair ?? 0)) + 6;
    return [
      textElement(names[index] ?? '', { x: leftPx - 8, y: y + 11, class: 'ch-label', 'text-anchor': 'end' }),
      element('rect', rect, hoverText(`${bar.name}: ${valueLabel}`)),
      bar.fair === undefined
        ? ''
        : element('rect', { x: at(bar.fair) - 1, y: y - 3, width: 2, height: BAR_PX + 6, class: 'ch-p7' }),
      textElement(valueLabel, { x: end, y: y + 11, class: 'ch-muted' }),
    ].join('');
  });
  const label = { x: leftPx + widthPx / 2, y: bottomPx + 34, class: 'ch-label', 'text-anchor': 'middle' };
  return frameChart(chart, bottomPx + 48, [...grid, ...rows, textElement(oneLine(value.label, 90), label)]);
}
