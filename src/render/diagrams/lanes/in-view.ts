/**
 * Computes the visible part of a diagram in screen pixels. Overlapping shapes are aggregated until the view is zoomed
 * in far enough: narrow spans become columns, marks of the same kind merge, and messages and other small shapes become
 * columns at the bottom of each lane.
 */
import { formatThousands } from '../../../kernel/format-time.ts';
import type { Annotated, Arrow, LaneDiagram, LanePoint, Mark, PxRange, Span } from './lane-diagram.ts';

export interface LaneView {
  readonly range: PxRange;
  /** Width of the whole SVG, including lane names and margins. */
  readonly widthPx: number;
  /** If the lanes are taller than this, they scroll up by `scrollPx`. */
  readonly heightMaxPx?: number;
  readonly scrollPx?: number;
  /** Small shapes are aggregated if there are more than this. Defaults to 700. */
  readonly unaggregatedMax?: number;
  readonly matches?: ReadonlySet<Annotated>;
  readonly selected?: Annotated | undefined;
  /** A range that is highlighted across all lanes. */
  readonly cursor?: PxRange;
}

/** The visible shapes, each with its highlight class, if any. */
export interface InView {
  readonly spans: readonly (Span & Highlighted)[];
  readonly arrows: readonly (Arrow & Highlighted)[];
  readonly marks: readonly (Mark & Highlighted)[];
  /** The number of shapes that were aggregated into columns. */
  readonly aggregated: number;
}

export interface Highlighted {
  readonly highlight?: string | undefined;
}

interface ViewContext {
  readonly view: LaneView;
  readonly lengthPx: number;
  readonly xOf: (px: number) => number;
  readonly isVisible: (lane: number) => boolean;
}

/** Shape positions in typed arrays, because every render scans all shapes and there may be 100,000. */
class PositionIndex<Shape> {
  private readonly shapes: readonly Shape[];
  private readonly fromPx: Float64Array;
  private readonly toPx: Float64Array;
  private readonly lanes: Int32Array;
  private readonly otherLanes: Int32Array;

  constructor(shapes: readonly Shape[], positionOf: (shape: Shape) => Position) {
    const { length } = shapes;
    this.shapes = shapes;
    this.fromPx = new Float64Array(length);
    this.toPx = new Float64Array(length);
    this.lanes = new Int32Array(length);
    this.otherLanes = new Int32Array(length);
    for (const [index, shape] of shapes.entries()) {
      const { fromPx, toPx, lane, otherLane = lane } = positionOf(shape);
      this.fromPx[index] = fromPx;
      this.toPx[index] = toPx;
      this.lanes[index] = lane;
      this.otherLanes[index] = otherLane;
    }
  }

  within({ fromPx, toPx }: PxRange, isVisible: readonly boolean[]): Shape[] {
    const visible: Shape[] = [];
    for (let index = 0; index < this.shapes.length; index++) {
      if ((this.fromPx[index] as number) > toPx || (this.toPx[index] as number) < fromPx) continue;
      if (isVisible[this.lanes[index] as number] !== true && isVisible[this.otherLanes[index] as number] !== true)
        continue;
      visible.push(this.shapes[index] as Shape);
    }
    return visible;
  }
}

interface Position extends PxRange {
  readonly lane: number;
  /** The destination lane of an arrow. */
  readonly otherLane?: number;
}

/** Marks that belong to another shape and are not counted separately. */
const DEPENDENT_TONES: ReadonlySet<string> = new Set(['effect', 'link']);

const UNAGGREGATED_MAX = 700;
/** Arrows that are closer than this on average would hide the lanes, unless they are few. */
const ARROW_PX = 4;
const ARROWS_MIN = 80;
const COLUMN_PX = 6;
const EDGE_PX = 4;

/** Returns a function that computes the visible shapes of a view. */
export function viewsOf({ lanes, spans, arrows, marks }: LaneDiagram): ViewOf {
  const indexes = {
    spans: new PositionIndex(spans, ({ lane, fromPx, toPx, isOpen }) => ({
      lane,
      fromPx,
      toPx: isOpen === true ? Infinity : toPx,
    })),
    arrows: new PositionIndex(arrows, ({ from, to }) => ({
      lane: from.lane,
      otherLane: to.lane,
      fromPx: Math.min(from.xPx, to.xPx),
      toPx: Math.max(from.xPx, to.xPx),
    })),
    marks: new PositionIndex(marks, markPosition),
    ownMarks: new PositionIndex(
      marks.filter(({ style }) => !DEPENDENT_TONES.has(style.tone)),
      markPosition,
    ),
  };
  return (view, lengthPx, isVisible) => {
    const { range } = view;
    const scale = lengthPx / (range.toPx - range.fromPx);
    const context = { view, lengthPx, isVisible, xOf: (px: number) => (px - range.fromPx) * scale };
    const visible = lanes.map((_, lane) => isVisible(lane));
    const wide = spansInView(indexes.spans.within(range, visible), context);
    const lines = indexes.arrows.within(range, visible);
    const points = indexes.marks.within(range, visible);
    const isCrowded =
      lines.length + points.length > (view.unaggregatedMax ?? UNAGGREGATED_MAX) ||
      lines.length > Math.max(ARROWS_MIN, lengthPx / ARROW_PX);
    const small = smallInView(
      lines,
      isCrowded ? indexes.ownMarks.within(range, visible) : points,
      isCrowded,
      lanes,
      context,
    );
    return { ...small, spans: [...wide.spans, ...small.columns], aggregated: wide.aggregated + small.aggregated };
  };
}

function markPosition({ lane, xPx }: Mark): Position {
  return { lane, fromPx: xPx, toPx: xPx };
}

export type ViewOf = (view: LaneView, lengthPx: number, isVisible: (lane: number) => boolean) => InView;

function highlightOf({ matches, selected }: LaneView, shape: Annotated): string | undefined {
  return shape === selected ? 'ln-selected' : matches?.has(shape) === true ? 'ln-found' : undefined;
}

function spansInView(
  visible: readonly Span[],
  context: ViewContext,
): { spans: (Span & Highlighted)[]; aggregated: number } {
  const { view, lengthPx, xOf } = context;
  const columns = new Columns(context);
  const spans: (Span & Highlighted)[] = [];
  for (const span of visible) {
    // Clamp the span to the viewport so that its label stays visible.
    const fromPx = Math.max(-EDGE_PX, xOf(span.fromPx));
    const toPx = Math.min(lengthPx + EDGE_PX, xOf(span.toPx));
    const isNarrow = toPx - fromPx < COLUMN_PX && visible.length > (view.unaggregatedMax ?? UNAGGREGATED_MAX);
    const isImportant = span.style.tone === 'alarm' || span.style.tone === 'strong' || span === view.selected;
    if (isNarrow && !isImportant) columns.add(span, fromPx, span);
    else spans.push({ ...span, fromPx, toPx, highlight: highlightOf(view, span) ?? span.highlight });
  }
  return { spans: [...columns.spans(), ...spans], aggregated: columns.aggregated };
}

/** Column height, chosen to stay below the middle of a lane. */
const FOOT_PX = 16;
const NEVER_AGGREGATED: ReadonlySet<string> = new Set(['ring', 'number', 'reason']);

function smallInView(
  lines: readonly Arrow[],
  points: readonly Mark[],
  isCrowded: boolean,
  lanes: LaneDiagram['lanes'],
  context: ViewContext,
): Omit<InView, 'spans'> & { columns: readonly (Span & Highlighted)[] } {
  const { view, xOf, isVisible } = context;
  const isRendered = (shape: Arrow | Mark): boolean =>
    !isCrowded || NEVER_AGGREGATED.has(shape.style.tone) || shape === view.selected;
  const columns = new Columns(context);
  const boxes = lanes.map(({ heightPx: laneHeightPx }, lane) => {
    const heightPx = Math.min(FOOT_PX, laneHeightPx / 3);
    return { lane, topPx: laneHeightPx - heightPx - 1, heightPx };
  });
  const gather = (shape: Arrow | Mark, { lane, xPx }: LanePoint): void => {
    const box = boxes[lane];
    if (box === undefined || isRendered(shape) || !isVisible(lane)) return;
    columns.add(shape, xOf(xPx), box);
  };
  for (const line of isCrowded ? lines : []) gather(line, line.from);
  for (const point of isCrowded ? points : []) gather(point, point);
  const toScreen = <P extends { readonly xPx: number }>(at: P): P => ({ ...at, xPx: xOf(at.xPx) });
  return {
    arrows: lines.filter(isRendered).map((line) => ({
      ...line,
      from: toScreen(line.from),
      to: toScreen(line.to),
      highlight: highlightOf(view, line),
    })),
    marks: resolveOverlaps(
      points.filter(isRendered).map((point) => ({ ...toScreen(point), highlight: highlightOf(view, point) })),
    ),
    columns: columns.spans(),
    aggregated: columns.aggregated,
  };
}

interface Column extends Pick<Span, 'lane' | 'topPx' | 'heightPx'> {
  readonly column: number;
  readonly first: Annotated;
  highlight: string | undefined;
  count: number;
}

/** Equal-width columns whose height reflects their shape count. */
class Columns {
  aggregated = 0;
  private maxCount = 0;
  private readonly columns = new Map<number, Column>();
  private readonly context: ViewContext;

  constructor(context: ViewContext) {
    this.context = context;
  }

  add(shape: Annotated, xPx: number, { lane, topPx, heightPx }: Pick<Span, 'lane' | 'topPx' | 'heightPx'>): void {
    const column = Math.max(0, Math.floor(xPx / COLUMN_PX));
    const key = (lane * 512 + Math.round(topPx)) * 8192 + column;
    const existing = this.columns.get(key);
    const highlight = highlightOf(this.context.view, shape);
    if (existing === undefined)
      this.columns.set(key, { lane, topPx, heightPx, column, first: shape, highlight, count: 1 });
    else {
      existing.count += 1;
      existing.highlight ??= highlight;
    }
    this.aggregated += 1;
    this.maxCount = Math.max(this.maxCount, existing?.count ?? 1);
  }

  spans(): (Span & Highlighted)[] {
    return Array.from(this.columns.values(), ({ lane, topPx, heightPx, column, first, highlight, count }) => {
      const columnHeightPx = Math.max(2, heightPx * Math.sqrt(count / this.maxCount));
      return {
        lane,
        fromPx: column * COLUMN_PX,
        toPx: (column + 1) * COLUMN_PX - 1,
        highlight,
        topPx: topPx + heightPx - columnHeightPx,
        heightPx: columnHeightPx,
        style: { tone: 'aggregate', legend: 'number of messages and events' },
        hover: () => (count === 1 ? (first.hover?.() ?? '') : `${formatThousands(count)} items: zoom in to see them`),
      };
    });
  }
}

const MARK_GAP_PX = 4;
const NUMBER_GAP_PX = 18;
const TEXTS_MAX = 8;

/** Merges overlapping marks of the same kind. Numbered marks shift to the right instead. */
function resolveOverlaps(marks: readonly (Mark & Highlighted)[]): (Mark & Highlighted)[] {
  const last = new Map<string, { readonly mark: Mark & Highlighted; readonly all: (Mark & Highlighted)[] }>();
  const groups: { readonly mark: Mark & Highlighted; readonly all: (Mark & Highlighted)[] }[] = [];
  for (const mark of [...marks].sort((a, b) => a.xPx - b.xPx)) {
    const row = `${mark.lane} ${mark.yPx} ${mark.style.tone}`;
    const before = last.get(row);
    const isNumber = mark.style.tone === 'number';
    const gapPx = before === undefined ? Number.POSITIVE_INFINITY : mark.xPx - before.mark.xPx;
    if (before !== undefined && !isNumber && gapPx < MARK_GAP_PX) {
      before.all.push(mark);
      continue;
    }
    const xPx = isNumber ? mark.xPx + Math.max(0, NUMBER_GAP_PX - gapPx) : mark.xPx;
    const group = { mark: isNumber ? { ...mark, xPx, originalXPx: mark.xPx } : mark, all: [mark] };
    last.set(row, group);
    groups.push(group);
  }
  return groups.map(({ mark, all }) => {
    if (all.length === 1) return mark;
    return {
      ...mark,
      hover: () => joinTooltips(all),
      highlight: all.find(({ highlight }) => highlight !== undefined)?.highlight,
    };
  });
}

function joinTooltips(marks: readonly Mark[]): string {
  const texts = marks.slice(0, TEXTS_MAX).map(({ hover }) => hover?.() ?? '');
  return [
    ...texts,
    ...(marks.length > TEXTS_MAX ? [`and ${formatThousands(marks.length - TEXTS_MAX)} more`] : []),
  ].join('\n');
}
