/**
 * Renders one view of a lane diagram as deterministic SVG, with all text escaped and at a constant font size. The
 * interactive page renders the visible range whenever it changes. `export-lanes.ts` builds a file from the same views.
 */
import { oneLine } from '../describe-event.ts';
import { renderLegend } from '../legend.ts';
import { element, hoverText, px, textElement, textWidthPx } from '../xml.ts';
import { drawLabels } from './arrow-labels.ts';
import { type InView, type LaneView, type ViewOf, viewsOf } from './in-view.ts';
import type { Lane, LaneDiagram, Moment, Tick } from './lane-diagram.ts';
import { type LegendShapes, legendItems } from './lanes-legend.ts';
import { drawOutageBands, drawOutageLabels, OUTAGE_LABELS_PX, outagesInView } from './outage-shapes.ts';
import { drawPlot } from './plot-shapes.ts';
import {
  drawArrow,
  drawColumns,
  drawFaultLabels,
  drawMark,
  drawMomentLabels,
  drawMoments,
  drawSpan,
  type Frame,
} from './shapes.ts';

export interface RenderedLanes {
  readonly svg: string;
  readonly heightPx: number;
  /** The origin of the lanes and their rendered length. */
  readonly leftPx: number;
  readonly lengthPx: number;
  /** The maximum vertical scroll offset. */
  readonly scrollMaxPx: number;
  readonly aggregated: number;
  readonly shapes: LegendShapes;
}

export const MARGIN_PX = 16;
export const RIGHT_PX = MARGIN_PX + 8;
/** Names are bold. */
const NAME_FONT_PX = 14.5;
const NAMES_FRACTION_MAX = 0.35;
const LEGEND_RIGHT_MAX_PX = 1200;
const AXIS_PX = 24;
/** Keeps a lane or two visible even in a very short window. */
const LANES_MIN_PX = 120;

/** Returns a function that renders one view of the diagram with its legend, for a page that has the lane styles. */
export function lanesRenderer(diagram: LaneDiagram): (view: LaneView) => RenderedLanes {
  const symbols = legendItems(diagram);
  const renderView = viewRenderer(diagram);
  const namesPx = namesWidthPx(diagram);
  return (view) => {
    const { widthPx, heightMaxPx = Number.POSITIVE_INFINITY } = view;
    const rightPx = Math.min(widthPx, LEGEND_RIGHT_MAX_PX);
    const legend = renderLegend(symbols, { leftPx: MARGIN_PX, rightPx, topPx: 0, textClass: 'ln-muted' });
    const belowPx = legend.bottomPx + 14;
    const leftPx = Math.min(namesPx, Math.max(80, widthPx * NAMES_FRACTION_MAX));
    const lanes = renderView({ ...view, heightMaxPx: heightMaxPx - belowPx }, leftPx);
    const heightPx = lanes.heightPx + belowPx;
    const body = [lanes.svg, element('g', { transform: `translate(0 ${px(lanes.heightPx)})` }, legend.svg)];
    return { ...lanes, heightPx, svg: documentOf(diagram.title, { widthPx, heightPx }, body) };
  };
}

/** Returns a function that renders the lanes of one view and their time axis, as SVG elements. */
export function viewRenderer(diagram: LaneDiagram): (view: LaneView, leftPx: number) => RenderedLanes {
  const { lanes, moments, outages = [] } = diagram;
  const hasMomentLabels = moments.some(({ labels }) => labels !== undefined);
  const topPx = 8 + (hasMomentLabels ? 14 : 0) + (outages.length > 0 ? OUTAGE_LABELS_PX : 0);
  const tops = [topPx];
  for (const { heightPx } of lanes) tops.push((tops.at(-1) ?? 0) + heightPx);
  const lanesPx = (tops.at(-1) ?? topPx) - topPx;
  const inView = viewsOf(diagram);
  const pinnedBottomPx = tops[lanes.findLastIndex(({ isPinned }) => isPinned === true) + 1] ?? topPx;
  return (view, leftPx) => {
    const { widthPx, heightMaxPx = Number.POSITIVE_INFINITY } = view;
    const lengthPx = Math.max(1, widthPx - leftPx - RIGHT_PX);
    const visibleHeightPx = Math.min(lanesPx, Math.max(LANES_MIN_PX, heightMaxPx - topPx - AXIS_PX));
    const scrollMaxPx = lanesPx - visibleHeightPx;
    const scrollPx = Math.min(scrollMaxPx, Math.max(0, view.scrollPx ?? 0));
    const area = { topPx, pinnedBottomPx, bottomPx: topPx + visibleHeightPx, scrollPx, lengthPx, widthPx };
    const drawn = drawView(diagram, view, { leftPx, tops }, area, inView);
    return { ...drawn, heightPx: area.bottomPx + AXIS_PX, leftPx, lengthPx, scrollMaxPx };
  };
}

export function namesWidthPx({ lanes }: LaneDiagram): number {
  return MARGIN_PX + lanes.reduce((max, { name, note = '' }) => Math.max(max, nameWidth(name, note)), 44) + 16;
}

/** The viewport on the lanes, in screen pixels. */
interface Area {
  readonly topPx: number;
  /** The bottom edge of the pinned lanes. */
  readonly pinnedBottomPx: number;
  readonly bottomPx: number;
  readonly scrollPx: number;
  readonly lengthPx: number;
  readonly widthPx: number;
}

function drawView(
  diagram: LaneDiagram,
  view: LaneView,
  frame: Frame,
  area: Area,
  inView: ViewOf,
): Pick<RenderedLanes, 'svg' | 'aggregated' | 'shapes'> {
  const { lanes } = diagram;
  const { leftPx, tops } = frame;
  const { topPx, pinnedBottomPx, bottomPx, scrollPx, lengthPx, widthPx } = area;
  const isPinnedLane = (lane: number): boolean => lanes[lane]?.isPinned === true;
  const isVisible = (lane: number): boolean =>
    isPinnedLane(lane) ||
    ((tops[lane + 1] ?? 0) > pinnedBottomPx + scrollPx && (tops[lane] ?? 0) < bottomPx + scrollPx);
  const visible = inView(view, lengthPx, isVisible);
  const { fromPx, toPx } = view.range;
  const scale = lengthPx / (toPx - fromPx);
  const xOf = (px: number): number => (px - fromPx) * scale;
  const ticks = diagram.ticksOf(view.range, TICK_GAP_PX / scale).map(({ xPx, text }) => ({ xPx: xOf(xPx), text }));
  const moments = momentsInView(diagram.moments, xOf, lengthPx);
  const outages = outagesInView(diagram.outages ?? [], xOf, lengthPx);
  const plots = (diagram.plots ?? []).filter(({ lane }) => isVisible(lane));
  const spansOf = (pinned: boolean): InView['spans'] =>
    visible.spans.filter(({ lane }) => isPinnedLane(lane) === pinned);
  const names = lanes.map((lane, index) => (isVisible(index) ? drawName(lane, tops[index] ?? 0, leftPx) : ''));
  const cursor = view.cursor === undefined ? '' : drawCursor(xOf(view.cursor.fromPx), xOf(view.cursor.toPx), frame);
  const background = { width: leftPx - 10, class: 'ln-background' };
  const scrolling = [
    drawGrid(ticks, frame, widthPx, isVisible),
    cursor,
    drawOutageBands(outages, frame),
    ...plots.map((plot) => drawPlot(plot, { fromPx: xOf(0), toPx: xOf(diagram.lengthPx) }, frame, lengthPx)),
    drawSpans(spansOf(false), frame, lengthPx),
    ...visible.arrows.map((arrow) => drawArrow(arrow, frame)),
    ...visible.marks.map((mark) => drawMark(mark, frame)),
    drawFaultLabels(visible.spans, frame),
    drawMoments(moments, frame, lengthPx),
    ...drawLabels(visible, frame, lengthPx),
    element('rect', { ...background, y: topPx, height: (tops.at(-1) ?? 0) - topPx }),
    ...names.filter((_, lane) => !isPinnedLane(lane)),
  ];
  const pinnedMoments = moments.filter(({ isEnd }) => isEnd !== true);
  const pinnedParts = [
    element('rect', { y: topPx, width: widthPx, height: pinnedBottomPx - topPx, class: 'ln-background' }),
    cursor,
    drawSpans(spansOf(true), frame, lengthPx),
    drawMoments(pinnedMoments, frame, lengthPx),
    element('rect', { ...background, y: topPx, height: pinnedBottomPx - topPx }),
    ...names.filter((_, lane) => isPinnedLane(lane)),
  ];
  const svg = [
    clip(scrolling.join(''), { topPx, bottomPx, widthPx, scrollPx }),
    clip(pinnedParts.join(''), { topPx, bottomPx: pinnedBottomPx, widthPx, scrollPx: 0 }),
    drawOutageLabels(outages, frame, widthPx),
    drawMomentLabels(moments, leftPx, MOMENT_LABELS_Y, widthPx),
    ...ticks.map((tick) => drawTickLabel(tick, leftPx, area)),
  ].filter((part) => part !== '');
  return { svg: svg.join('\n'), aggregated: visible.aggregated, shapes: { ...visible, moments, outages, plots } };
}

const MOMENT_LABELS_Y = 16;

function momentsInView(moments: readonly Moment[], xOf: (px: number) => number, lengthPx: number): Moment[] {
  return moments
    .map((moment) => ({ ...moment, xPx: xOf(moment.xPx) }))
    .filter(({ xPx, isEnd }) => xPx <= lengthPx + 1 && (xPx >= 0 || isEnd === true))
    .filter(({ xPx }, index, all) => Math.round(xPx) !== Math.round(all[index - 1]?.xPx ?? Number.NaN));
}

const TICK_GAP_PX = 110;

/** Stripes on every other lane, and a line at each tick. */
function drawGrid(
  ticks: readonly Tick[],
  { leftPx, tops }: Frame,
  widthPx: number,
  isVisible: (lane: number) => boolean,
): string {
  const stripes = tops.slice(0, -1).map((y, lane) => {
    const height = (tops[lane + 1] ?? y) - y;
    return lane % 2 === 1 || !isVisible(lane) ? '' : element('rect', { y, width: widthPx, height, class: 'ln-stripe' });
  });
  const lines = ticks.map(({ xPx }) =>
    element('line', { x1: leftPx + xPx, x2: leftPx + xPx, y1: tops[0], y2: tops.at(-1), class: 'ln-tick' }),
  );
  return [...stripes, ...lines].join('');
}

function drawSpans(spans: InView['spans'], frame: Frame, lengthPx: number): string {
  const columns = spans.filter(({ style }) => style.tone === 'aggregate');
  const others = spans.filter(({ style }) => style.tone !== 'aggregate');
  return drawColumns(columns, frame) + others.map((span) => drawSpan(span, frame, lengthPx)).join('');
}

/** A label near an edge moves inward, so that it is not cut off. */
function drawTickLabel({ xPx, text }: Tick, leftPx: number, { bottomPx, widthPx }: Area): string {
  const halfPx = textWidthPx(text, 11) / 2 + 2;
  const x = Math.max(halfPx, Math.min(leftPx + xPx, widthPx - halfPx));
  return textElement(text, { x, y: bottomPx + 16, class: 'ln-muted', 'text-anchor': 'middle' });
}

/** Clips the content vertically. */
function clip(
  content: string,
  { topPx, bottomPx, widthPx, scrollPx }: Pick<Area, 'topPx' | 'bottomPx' | 'widthPx' | 'scrollPx'>,
): string {
  const height = bottomPx - topPx;
  const viewBox = [0, topPx + scrollPx, widthPx, height].map(px).join(' ');
  return height <= 0 ? '' : element('svg', { y: topPx, width: widthPx, height, viewBox }, content);
}

function drawCursor(fromPx: number, toPx: number, { leftPx, tops }: Frame): string {
  const height = (tops.at(-1) ?? 0) - (tops[0] ?? 0);
  return element('rect', { x: leftPx + fromPx, y: tops[0], width: toPx - fromPx, height, class: 'ln-cursor' });
}

function nameWidth(name: string, note: string): number {
  return Math.max(textWidthPx(name, NAME_FONT_PX), textWidthPx(note, 11));
}

/** Truncates the name if the panel is too narrow. */
function drawName({ name, note, heightPx }: Lane, topPx: number, leftPx: number): string {
  const middle = topPx + heightPx / 2 + 4;
  const write = (text: string, y: number, fontPx: number, className: string): string => {
    const lengthMax = Math.floor((leftPx - MARGIN_PX - 12) / textWidthPx('0', fontPx));
    return textElement(oneLine(text, lengthMax), { x: MARGIN_PX, y, class: className });
  };
  if (note === undefined) return write(name, middle, NAME_FONT_PX, 'ln-name');
  return write(name, middle - 7, NAME_FONT_PX, 'ln-name') + write(note, middle + 9, 11, 'ln-muted');
}

/** `styleOf` returns the style sheet for the markup, if the document needs its own. */
export function documentOf(
  title: string,
  { widthPx, heightPx }: { readonly widthPx: number; readonly heightPx: number },
  body: readonly string[],
  styleOf?: (markup: string) => string,
): string {
  const size = { width: widthPx, height: heightPx, viewBox: `0 0 ${px(widthPx)} ${px(heightPx)}` };
  const head = { id: 'ln-head', viewBox: '0 0 8 8', refX: 7, refY: 4, markerWidth: 7, markerHeight: 7, orient: 'auto' };
  const marker = element(
    'marker',
    { ...head, markerUnits: 'userSpaceOnUse' },
    element('path', { d: 'M0 0.5L8 4L0 7.5Z', class: 'ln-arrowhead' }),
  );
  const content = [
    element('defs', {}, marker),
    element('rect', { width: widthPx, height: heightPx, class: 'ln-background' }),
    ...body,
  ].join('\n');
  const style = styleOf === undefined ? '' : `<style>\n${styleOf(content)}\n</style>\n`;
  const attributes = { xmlns: 'http://www.w3.org/2000/svg', ...size, class: 'ln-root', role: 'group' };
  return `${element('svg', attributes, `\n${hoverText(title)}\n${style}${content}\n`)}\n`;
}
