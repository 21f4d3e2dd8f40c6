/**
 * Renders line and step charts with linear or logarithmic axes, and with marked values and intervals. The SVG is
 * self-contained and deterministic, needs no script, and supports light and dark themes.
 */
import { invariant } from '../../kernel/invariant.ts';
import { type Axis, type AxisScale, scaleAxis, valueText } from './chart/axis-scale.ts';
import { frameChart, MARGIN_PX, type Titles, TOP_PX, WIDTH_PX } from './chart/chart-frame.ts';
import { SERIES_MAX } from './chart/chart-style.ts';
import { oneLine } from './describe-event.ts';
import { renderLegend, SYMBOL_PX } from './legend.ts';
import { element, hoverText, px, textElement, textWidthPx } from './xml.ts';

export interface Chart extends Titles {
  readonly x: Axis;
  readonly y: Axis;
  /** At most 8, since more series are hard to distinguish. */
  readonly series: readonly Series[];
  readonly marks?: readonly Mark[];
}

export interface Series {
  readonly name: string;
  /** Sorted by x. */
  readonly points: readonly Point[];
  /** A step keeps its value until the next point, as a distribution of measured values does. Default: a line. */
  readonly shape?: 'line' | 'step';
}

export type Point = readonly [x: number, y: number];

/** A labeled x value or interval. */
export interface Mark {
  readonly at: number;
  readonly until?: number;
  readonly label: string;
}

const PLOT_HEIGHT_PX = 320;
/** Series with at most this many points get a dot with a tooltip for each point. */
const DOTS_MAX = 40;
/** Slightly more than the dot radius, so that dots on the edge of the plot are not clipped. */
const BLEED_PX = 4;

export function renderChart(chart: Chart): string {
  invariant(chart.series.length <= SERIES_MAX, 'a chart has at most SERIES_MAX series');
  const points = chart.series.flatMap((series) => series.points);
  const marked = (chart.marks ?? []).flatMap(({ at, until = at }) => [at, until]);
  const x = scaleAxis(chart.x, [...points.map(([value]) => value), ...marked]);
  const y = scaleAxis(
    chart.y,
    points.map(([, value]) => value),
  );
  const plot = plotOf(y, chart);
  const legend = renderLegend(
    chart.series.map(({ name }, index) => ({ label: oneLine(name, 60), symbol: lineSymbol(index) })),
    {
      leftPx: plot.leftPx,
      rightPx: WIDTH_PX - MARGIN_PX,
      topPx: plot.topPx + PLOT_HEIGHT_PX + 44,
      textClass: 'ch-muted',
    },
  );
  return frameChart(chart, legend.bottomPx + 12, [
    drawAxes(chart, x, y, plot),
    drawMarks(chart.marks ?? [], x, plot),
    drawPlot(chart, x, y, plot),
    legend.svg,
  ]);
}

interface Plot {
  readonly leftPx: number;
  readonly topPx: number;
  readonly widthPx: number;
}

function plotOf({ ticks }: AxisScale, { marks = [] }: Chart): Plot {
  const leftPx = MARGIN_PX + 22 + Math.max(...ticks.map(({ text }) => textWidthPx(text, 11)), 0);
  return { leftPx, topPx: marks.length === 0 ? TOP_PX : TOP_PX + 18, widthPx: WIDTH_PX - MARGIN_PX - 12 - leftPx };
}

function drawAxes(chart: Chart, x: AxisScale, y: AxisScale, { leftPx, topPx, widthPx }: Plot): string {
  const bottomPx = topPx + PLOT_HEIGHT_PX;
  const columns = x.ticks.map(({ fraction, text }) => {
    const at = leftPx + fraction * widthPx;
    const line = element('path', { d: `M${px(at)} ${px(topPx)}V${px(bottomPx)}`, class: 'ch-grid' });
    return line + textElement(text, { x: at, y: bottomPx + 16, class: 'ch-muted', 'text-anchor': 'middle' });
  });
  const rows = y.ticks.map(({ fraction, text }) => {
    const at = bottomPx - fraction * PLOT_HEIGHT_PX;
    const line = element('path', { d: `M${px(leftPx)} ${px(at)}h${px(widthPx)}`, class: 'ch-grid' });
    return line + textElement(text, { x: leftPx - 6, y: at + 4, class: 'ch-muted', 'text-anchor': 'end' });
  });
  const middle = { x: leftPx + widthPx / 2, y: topPx + PLOT_HEIGHT_PX / 2 };
  const xLabel = { x: middle.x, y: bottomPx + 34, class: 'ch-label', 'text-anchor': 'middle' };
  const rotated = { transform: `translate(${MARGIN_PX + 4} ${px(middle.y)}) rotate(-90)`, 'text-anchor': 'middle' };
  return [
    ...columns,
    ...rows,
    textElement(oneLine(chart.x.label, 90), xLabel),
    textElement(oneLine(chart.y.label, 50), { ...rotated, class: 'ch-label' }),
  ].join('');
}

/** Labels go above the plot, on the side with more room. */
function drawMarks(marks: readonly Mark[], x: AxisScale, { leftPx, topPx, widthPx }: Plot): string {
  const elements = marks.map(({ at, until, label }) => {
    const xPxOf = (value: number): number => leftPx + Math.min(1, Math.max(0, x.fraction(value))) * widthPx;
    const start = xPxOf(at);
    const end = xPxOf(until ?? at);
    const marker =
      until === undefined
        ? element('path', { d: `M${px(start)} ${px(topPx - 4)}v${PLOT_HEIGHT_PX + 4}`, class: 'ch-mark' })
        : element('rect', { x: start, y: topPx, width: end - start, height: PLOT_HEIGHT_PX, class: 'ch-band' });
    const isLeft = start < leftPx + widthPx / 2;
    const position = { x: isLeft ? start : end, y: topPx - 8, 'text-anchor': isLeft ? 'start' : 'end' };
    return marker + textElement(oneLine(label, 60), { ...position, class: 'ch-muted' });
  });
  return elements.join('');
}

/** Uses a nested SVG element to clip anything outside the axes. */
function drawPlot({ series, x: xAxis, y: yAxis }: Chart, x: AxisScale, y: AxisScale, plot: Plot): string {
  const { leftPx, topPx, widthPx } = plot;
  const elements = series.map(({ name, points, shape }, index) => {
    const finite = points.filter(([at, value]) => Number.isFinite(at) && Number.isFinite(value));
    const positions = finite.map(
      ([at, value]): Point => [x.fraction(at) * widthPx, (1 - y.fraction(value)) * PLOT_HEIGHT_PX],
    );
    const line = element(
      'path',
      { d: pathOf(positions, shape === 'step'), class: `ch-line ch-s${index}` },
      hoverText(name),
    );
    if (finite.length > DOTS_MAX) return line;
    const dots = finite.map(([at, value], point) => {
      const [cx = 0, cy = 0] = positions[point] ?? [];
      const tooltip = `${name}: ${valueText(value, yAxis.isPercent === true)} at ${valueText(at, xAxis.isPercent === true)}`;
      return element('circle', { cx, cy, r: 3, class: `ch-p${index}` }, hoverText(tooltip));
    });
    return line + dots.join('');
  });
  const width = widthPx + 2 * BLEED_PX;
  const height = PLOT_HEIGHT_PX + 2 * BLEED_PX;
  const viewBox = [-BLEED_PX, -BLEED_PX, width, height].map(px).join(' ');
  return element('svg', { x: leftPx - BLEED_PX, y: topPx - BLEED_PX, width, height, viewBox }, elements.join(''));
}

/** Skips points within half a pixel of the previous point, which would enlarge the file without changing the image. */
function pathOf(positions: readonly Point[], isStep: boolean): string {
  let lastX = NaN;
  let lastY = NaN;
  const parts: string[] = [];
  for (const [index, [x, y]] of positions.entries()) {
    const isSame = Math.abs(x - lastX) < 0.5 && Math.abs(y - lastY) < 0.5;
    if (isSame && index < positions.length - 1) continue;
    if (index === 0) parts.push(`M${px(x)} ${px(y)}`);
    else parts.push(isStep ? `H${px(x)}V${px(y)}` : `L${px(x)} ${px(y)}`);
    lastX = x;
    lastY = y;
  }
  return parts.join('');
}

function lineSymbol(index: number): (x: number, y: number) => string {
  return (x, y) => element('path', { d: `M${px(x)} ${px(y)}h${SYMBOL_PX}`, class: `ch-line ch-s${index}` });
}
