/**
 * Exports a lane diagram as one self-contained SVG that fits a document, whatever the size of the diagram. A diagram
 * whose time is to scale shows the view with which its page opens. Any other keeps its natural size, and wraps into rows.
 * The SVG states what it omits.
 */
import { plural } from '../../../kernel/format.ts';
import { layOutHead } from '../conclusion.ts';
import { renderLegend } from '../legend.ts';
import { SVG_WIDTH_MAX_PX, withinSizeLimit } from '../svg-limits.ts';
import { wrapText } from '../wrap-text.ts';
import { element, px, textElement } from '../xml.ts';
import type { LaneDiagram, PxRange } from './lane-diagram.ts';
import { type LegendShapes, legendItems } from './lanes-legend.ts';
import { layOutPanels, type Panel } from './panels.ts';
import { documentOf, MARGIN_PX, namesWidthPx, RIGHT_PX, viewRenderer } from './render-lanes.ts';
import { styleOf } from './style-sheet.ts';

interface Detail {
  readonly rows: number;
  readonly lanes: number;
  readonly unaggregatedMax?: number;
  /** Whether shapes have tooltips, and panels are drawn. */
  readonly hasExtras?: true;
}

const DETAILS: readonly Detail[] = [
  { rows: 4, lanes: 40, hasExtras: true },
  { rows: 4, lanes: 40, unaggregatedMax: 100, hasExtras: true },
  { rows: 4, lanes: 40, unaggregatedMax: 100 },
  { rows: 2, lanes: 20, unaggregatedMax: 0 },
  { rows: 1, lanes: 5, unaggregatedMax: 0 },
  { rows: 0, lanes: 0 },
];

const WIDTH_MIN_PX = 760;
/** The text of a wider picture becomes too small in the column of a document. */
const TO_SCALE_WIDTH_PX = 960;
const NAMES_MAX_PX = 240;
const HEAD_CLASSES = { title: 'ln-title', plain: 'ln-plain-line', alarm: 'ln-alarm-line', muted: 'ln-muted' } as const;
const FOOT_LINE_PX = 17;
const FOOT_CHARACTER_PX = 7.25;

export function exportLanes(diagram: LaneDiagram, panels: readonly Panel[] = []): string {
  return withinSizeLimit(DETAILS, (detail) => draw(diagram, detail.hasExtras ? panels : [], detail));
}

/** The length of the lanes in one row of an exported diagram that keeps its natural size. */
export function rowLengthPx(diagram: LaneDiagram): number {
  return Math.floor(SVG_WIDTH_MAX_PX - leftEdgePx(diagram) - RIGHT_PX);
}

function leftEdgePx(diagram: LaneDiagram): number {
  return Math.min(NAMES_MAX_PX, namesWidthPx(diagram));
}

function draw(diagram: LaneDiagram, panels: readonly Panel[], detail: Detail): string {
  const { rows, widthPx } = layOutRows(diagram, detail.rows);
  const notes = [...diagram.head, { text: describeOmissions(diagram, rows, detail), tone: 'muted' } as const];
  const head = layOutHead(notes, widthPx - 2 * MARGIN_PX);
  const body = head.lines.map(({ text, tone, y }) => textElement(text, { x: MARGIN_PX, y, class: HEAD_CLASSES[tone] }));
  let heightPx = head.bottomPx;
  const append = (svg: string, bottomPx: number): void => {
    if (svg !== '') body.push(element('g', { transform: `translate(0 ${px(heightPx)})` }, svg));
    heightPx += bottomPx;
  };
  const renderView = viewRenderer({ ...diagram, ...firstLanes(diagram, detail.lanes) });
  const shapes = rows.map((row) => {
    const view = renderView({ ...detail, ...row }, leftEdgePx(diagram));
    append(detail.hasExtras ? view.svg : view.svg.replaceAll(/<title>[^<]*<\/title>/g, ''), view.heightPx);
    return view.shapes;
  });
  const layout = { leftPx: MARGIN_PX, rightPx: widthPx, topPx: 0, textClass: 'ln-muted' };
  for (const { svg, bottomPx } of [
    renderLegend(legendItems(mergeShapes(shapes)), layout),
    drawFoot(diagram.foot, widthPx),
    layOutPanels(panels, MARGIN_PX, widthPx),
  ])
    append(svg, bottomPx);
  return documentOf(diagram.title, { widthPx, heightPx: heightPx + 12 }, body, styleOf);
}

interface Row {
  readonly range: PxRange;
  readonly widthPx: number;
}

function layOutRows(diagram: LaneDiagram, rowsMax: number): { readonly rows: Row[]; readonly widthPx: number } {
  const { lengthPx, focus, scaleMin } = diagram;
  if (scaleMin !== 1) {
    const range = focus?.isWhole ? focus : { fromPx: 0, toPx: lengthPx };
    return { rows: [{ range, widthPx: TO_SCALE_WIDTH_PX }].slice(0, rowsMax), widthPx: TO_SCALE_WIDTH_PX };
  }
  const edgesPx = leftEdgePx(diagram) + RIGHT_PX;
  const all = wrapRanges(diagram);
  // The rows lead up to the focus.
  const end = Math.max(rowsMax, all.findIndex(({ toPx }) => toPx >= (focus?.toPx ?? 0)) + 1);
  const rows = all.slice(end - rowsMax, end).map((range) => ({ range, widthPx: edgesPx + range.toPx - range.fromPx }));
  return {
    rows,
    widthPx: Math.ceil(Math.min(SVG_WIDTH_MAX_PX, Math.max(WIDTH_MIN_PX, ...rows.map((row) => row.widthPx)))),
  };
}

/** A row ends between two steps, if the diagram has steps. */
function wrapRanges(diagram: LaneDiagram): PxRange[] {
  const { lengthPx, stepRanges = [] } = diagram;
  const rowPx = rowLengthPx(diagram);
  const ranges: PxRange[] = [];
  let fromPx = 0;
  while (lengthPx - fromPx > rowPx) {
    const next = stepRanges.findLastIndex((step) => step.fromPx > fromPx && step.fromPx <= fromPx + rowPx);
    ranges.push({ fromPx, toPx: stepRanges[next - 1]?.toPx ?? fromPx + rowPx });
    fromPx = stepRanges[next]?.fromPx ?? fromPx + rowPx;
  }
  return [...ranges, { fromPx, toPx: Math.max(fromPx + 1, lengthPx) }];
}

function firstLanes({ lanes, spans, arrows, marks, plots = [] }: LaneDiagram, count: number): Partial<LaneDiagram> {
  if (lanes.length <= count) return {};
  const isKept = ({ lane }: { readonly lane: number }): boolean => lane < count;
  return {
    lanes: lanes.slice(0, count),
    spans: spans.filter(isKept),
    arrows: arrows.filter(({ from, to }) => isKept(from) && isKept(to)),
    marks: marks.filter(isKept),
    plots: plots.filter(isKept),
  };
}

function describeOmissions(diagram: LaneDiagram, rows: readonly Row[], detail: Detail): string {
  const { lanes, lengthPx, outages = [], scaleMin } = diagram;
  const [fromPx, toPx] = [rows[0]?.range.fromPx ?? 0, rows.at(-1)?.range.toPx ?? 0];
  const hidden = outages.filter((outage) => outage.toPx < fromPx || outage.fromPx > toPx).length;
  const omitted = [
    ...(scaleMin === 1 && fromPx > 0 ? ['the beginning'] : []),
    ...(scaleMin === 1 && toPx < lengthPx ? ['the end'] : []),
    ...(lanes.length > detail.lanes ? [plural(lanes.length - detail.lanes, 'more lane')] : []),
    ...(hidden > 0 ? [plural(hidden, 'more outage')] : []),
  ];
  return [
    ...(rows.length > 1 ? ['Each row continues the row above it.'] : []),
    ...(omitted.length > 0 ? [`Only on the interactive page: ${omitted.join(', ')}.`] : []),
  ].join(' ');
}

function mergeShapes(views: readonly LegendShapes[]): LegendShapes {
  return {
    spans: views.flatMap(({ spans }) => spans),
    arrows: views.flatMap(({ arrows }) => arrows),
    marks: views.flatMap(({ marks }) => marks),
    moments: views.flatMap(({ moments }) => moments),
    outages: views.flatMap(({ outages = [] }) => outages),
    plots: views.flatMap(({ plots = [] }) => plots),
  };
}

function drawFoot(foot: readonly string[], widthPx: number): { readonly svg: string; readonly bottomPx: number } {
  const indentPx = 2 * FOOT_CHARACTER_PX;
  const length = Math.floor((widthPx - 2 * MARGIN_PX - indentPx) / FOOT_CHARACTER_PX);
  const lines = foot
    .flatMap((text) => wrapText(text, length, 2).map((line, index) => ({ line, x: MARGIN_PX + index * indentPx })))
    .map(({ line, x }, index) => textElement(line, { x, y: 4 + (index + 1) * FOOT_LINE_PX, class: 'ln-foot' }));
  return { svg: lines.join(''), bottomPx: lines.length === 0 ? 0 : 4 + lines.length * FOOT_LINE_PX };
}
