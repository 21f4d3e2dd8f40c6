/**
 * What a view shows of a picture: only what lies in it, in px of the screen. What would lie on one another is one thing
 * that says how many it stands for: narrow spans of a lane become columns, marks of a kind become one mark, and messages
 * with everything else that is small become columns at the foot of each lane, until the view is close enough for each.
 */
import { grouped } from '../../../kernel/time-text.ts';
import type { Arrow, LanePicture, Mark, Place, Span, Stretch, Told } from './lane-picture.ts';

export interface LaneView {
  readonly stretch: Stretch;
  /** Of the whole drawing, with names and margins. */
  readonly widthPx: number;
  /** Where the lanes are higher than that, they are moved up by `scrollPx`. */
  readonly heightMaxPx?: number;
  readonly scrollPx?: number;
  /** For readers without a script: it has its style with it, and never draws several things as one column. */
  readonly isStill?: true;
  readonly found?: ReadonlySet<Told>;
  readonly chosen?: Told | undefined;
  /** A part that is marked over all lanes. */
  readonly cursor?: Stretch;
}

/** Things with the class that singles them out, if any. */
export interface InView {
  readonly spans: readonly (Span & Singled)[];
  readonly arrows: readonly (Arrow & Singled)[];
  readonly marks: readonly (Mark & Singled)[];
  /** How many things stand together in columns. */
  readonly together: number;
}

export interface Singled {
  readonly singled?: string | undefined;
}

interface Scene {
  readonly view: LaneView;
  readonly lengthPx: number;
  readonly xOf: (px: number) => number;
  readonly isSeen: (lane: number) => boolean;
}

/** Where things lie, as numbers side by side: a view looks at all of them, and there may be a hundred thousand. */
class Places<Thing> {
  private readonly things: readonly Thing[];
  private readonly fromPx: Float64Array;
  private readonly toPx: Float64Array;
  private readonly lanes: Int32Array;
  private readonly otherLanes: Int32Array;

  constructor(things: readonly Thing[], placeOf: (thing: Thing) => PlaceOfThing) {
    const { length } = things;
    this.things = things;
    this.fromPx = new Float64Array(length);
    this.toPx = new Float64Array(length);
    this.lanes = new Int32Array(length);
    this.otherLanes = new Int32Array(length);
    for (const [index, thing] of things.entries()) {
      const { fromPx, toPx, lane, otherLane = lane } = placeOf(thing);
      this.fromPx[index] = fromPx;
      this.toPx[index] = toPx;
      this.lanes[index] = lane;
      this.otherLanes[index] = otherLane;
    }
  }

  within({ fromPx, toPx }: Stretch, isSeen: readonly boolean[]): Thing[] {
    const seen: Thing[] = [];
    for (let index = 0; index < this.things.length; index++) {
      if ((this.fromPx[index] as number) > toPx || (this.toPx[index] as number) < fromPx) continue;
      if (isSeen[this.lanes[index] as number] !== true && isSeen[this.otherLanes[index] as number] !== true) continue;
      seen.push(this.things[index] as Thing);
    }
    return seen;
  }
}

interface PlaceOfThing extends Stretch {
  readonly lane: number;
  /** Where it ends. */
  readonly otherLane?: number;
}

/** Marks that belong to something else, and are not counted beside it. */
const BESIDE: ReadonlySet<string> = new Set(['effect', 'link']);

const EACH_MAX = 700;
const COLUMN_PX = 6;
const EDGE_PX = 4;

/** Answers for each view of the picture what is in it. */
export function viewsOf({ lanes, spans, arrows, marks }: LanePicture): ViewOf {
  const places = {
    spans: new Places(spans, ({ lane, fromPx, toPx, isOpen }) => ({
      lane,
      fromPx,
      toPx: isOpen === true ? Infinity : toPx,
    })),
    arrows: new Places(arrows, ({ from, to }) => ({
      lane: from.lane,
      otherLane: to.lane,
      fromPx: Math.min(from.xPx, to.xPx),
      toPx: Math.max(from.xPx, to.xPx),
    })),
    marks: new Places(marks, placeOfMark),
    ownMarks: new Places(
      marks.filter(({ look }) => !BESIDE.has(look.tone)),
      placeOfMark,
    ),
  };
  return (view, lengthPx, isSeen) => {
    const { stretch } = view;
    const scale = lengthPx / (stretch.toPx - stretch.fromPx);
    const scene = { view, lengthPx, isSeen, xOf: (px: number) => (px - stretch.fromPx) * scale };
    const seen = lanes.map((_, lane) => isSeen(lane));
    const long = spansInView(places.spans.within(stretch, seen), scene);
    const lines = places.arrows.within(stretch, seen);
    const points = places.marks.within(stretch, seen);
    const isCrowded = lines.length + points.length > EACH_MAX && view.isStill === undefined;
    const small = smallInView(
      lines,
      isCrowded ? places.ownMarks.within(stretch, seen) : points,
      isCrowded,
      lanes,
      scene,
    );
    return { ...small, spans: [...long.spans, ...small.columns], together: long.together + small.together };
  };
}

function placeOfMark({ lane, xPx }: Mark): PlaceOfThing {
  return { lane, fromPx: xPx, toPx: xPx };
}

export type ViewOf = (view: LaneView, lengthPx: number, isSeen: (lane: number) => boolean) => InView;

function singledBy({ found, chosen }: LaneView, told: Told): string | undefined {
  return told === chosen ? 'ln-chosen' : found?.has(told) === true ? 'ln-found' : undefined;
}

function spansInView(seen: readonly Span[], scene: Scene): { spans: (Span & Singled)[]; together: number } {
  const { view, lengthPx, xOf } = scene;
  const columns = new Columns(scene);
  const spans: (Span & Singled)[] = [];
  for (const span of seen) {
    // With its edges near the view, so that its label is in it.
    const fromPx = Math.max(-EDGE_PX, xOf(span.fromPx));
    const toPx = Math.min(lengthPx + EDGE_PX, xOf(span.toPx));
    const isNarrow = toPx - fromPx < COLUMN_PX && seen.length > EACH_MAX && view.isStill === undefined;
    const isTelling = span.look.tone === 'alarm' || span.look.tone === 'strong' || span === view.chosen;
    if (isNarrow && !isTelling) columns.add(span, fromPx, span);
    else spans.push({ ...span, fromPx, toPx, singled: singledBy(view, span) ?? span.singled });
  }
  return { spans: [...columns.spans(), ...spans], together: columns.together };
}

/** Under the middle of a lane. */
const FOOT_PX = 16;
const ALWAYS: ReadonlySet<string> = new Set(['ring', 'number', 'reason']);

function smallInView(
  lines: readonly Arrow[],
  points: readonly Mark[],
  isCrowded: boolean,
  lanes: LanePicture['lanes'],
  scene: Scene,
): Omit<InView, 'spans'> & { columns: readonly (Span & Singled)[] } {
  const { view, xOf, isSeen } = scene;
  const isDrawn = (thing: Arrow | Mark): boolean => !isCrowded || ALWAYS.has(thing.look.tone) || thing === view.chosen;
  const columns = new Columns(scene);
  const boxes = lanes.map(({ heightPx: laneHeightPx }, lane) => {
    const heightPx = Math.min(FOOT_PX, laneHeightPx / 3);
    return { lane, topPx: laneHeightPx - heightPx - 1, heightPx };
  });
  const gather = (thing: Arrow | Mark, { lane, xPx }: Place): void => {
    const box = boxes[lane];
    if (box === undefined || isDrawn(thing) || !isSeen(lane)) return;
    columns.add(thing, xOf(xPx), box);
  };
  for (const line of isCrowded ? lines : []) gather(line, line.from);
  for (const point of isCrowded ? points : []) gather(point, point);
  const place = <P extends { readonly xPx: number }>(at: P): P => ({ ...at, xPx: xOf(at.xPx) });
  return {
    arrows: lines
      .filter(isDrawn)
      .map((line) => ({ ...line, from: place(line.from), to: place(line.to), singled: singledBy(view, line) })),
    marks: apart(points.filter(isDrawn).map((point) => ({ ...place(point), singled: singledBy(view, point) }))),
    columns: columns.spans(),
    together: columns.together,
  };
}

interface Column extends Pick<Span, 'lane' | 'topPx' | 'heightPx'> {
  readonly column: number;
  readonly first: Told;
  singled: string | undefined;
  count: number;
}

/** Columns of equal width, as high as they hold things. */
class Columns {
  together = 0;
  private most = 0;
  private readonly columns = new Map<number, Column>();
  private readonly scene: Scene;

  constructor(scene: Scene) {
    this.scene = scene;
  }

  add(thing: Told, xPx: number, { lane, topPx, heightPx }: Pick<Span, 'lane' | 'topPx' | 'heightPx'>): void {
    const column = Math.max(0, Math.floor(xPx / COLUMN_PX));
    const key = (lane * 512 + Math.round(topPx)) * 8192 + column;
    const known = this.columns.get(key);
    const singled = singledBy(this.scene.view, thing);
    if (known === undefined) this.columns.set(key, { lane, topPx, heightPx, column, first: thing, singled, count: 1 });
    else {
      known.count += 1;
      known.singled ??= singled;
    }
    this.together += 1;
    this.most = Math.max(this.most, known?.count ?? 1);
  }

  spans(): (Span & Singled)[] {
    return Array.from(this.columns.values(), ({ lane, topPx, heightPx, column, first, singled, count }) => {
      const highPx = Math.max(2, heightPx * Math.sqrt(count / this.most));
      return {
        lane,
        fromPx: column * COLUMN_PX,
        toPx: (column + 1) * COLUMN_PX - 1,
        singled,
        topPx: topPx + heightPx - highPx,
        heightPx: highPx,
        look: { tone: 'crowd' },
        hover: () => (count === 1 ? (first.hover?.() ?? '') : `${grouped(count)} of them: zoom in to see each`),
      };
    });
  }
}

const MARK_GAP_PX = 4;
const NUMBER_GAP_PX = 18;
const TEXTS_MAX = 8;

/** Marks of a kind that would cover each other are one; numbers move to the right. */
function apart(marks: readonly (Mark & Singled)[]): (Mark & Singled)[] {
  const last = new Map<string, { readonly mark: Mark & Singled; readonly all: (Mark & Singled)[] }>();
  const groups: { readonly mark: Mark & Singled; readonly all: (Mark & Singled)[] }[] = [];
  for (const mark of [...marks].sort((a, b) => a.xPx - b.xPx)) {
    const row = `${mark.lane} ${mark.yPx} ${mark.look.tone}`;
    const before = last.get(row);
    const isNumber = mark.look.tone === 'number';
    const gapPx = before === undefined ? Number.POSITIVE_INFINITY : mark.xPx - before.mark.xPx;
    if (before !== undefined && !isNumber && gapPx < MARK_GAP_PX) {
      before.all.push(mark);
      continue;
    }
    const xPx = isNumber ? mark.xPx + Math.max(0, NUMBER_GAP_PX - gapPx) : mark.xPx;
    const group = { mark: isNumber ? { ...mark, xPx, ofPx: mark.xPx } : mark, all: [mark] };
    last.set(row, group);
    groups.push(group);
  }
  return groups.map(({ mark, all }) => {
    if (all.length === 1) return mark;
    return { ...mark, hover: () => textsOf(all), singled: all.find(({ singled }) => singled !== undefined)?.singled };
  });
}

function textsOf(marks: readonly Mark[]): string {
  const texts = marks.slice(0, TEXTS_MAX).map(({ hover }) => hover?.() ?? '');
  return [...texts, ...(marks.length > TEXTS_MAX ? [`and ${grouped(marks.length - TEXTS_MAX)} more`] : [])].join('\n');
}
