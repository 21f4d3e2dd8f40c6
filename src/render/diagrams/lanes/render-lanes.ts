/**
 * Draws a picture of lanes as SVG without outside resources: the same bytes for the same picture, readable without a
 * script, every text escaped. The whole of it for readers without a script; on a page the part that is in view, again
 * whenever that changes, with texts in one size however far it is zoomed.
 */
import { oneLine } from '../event-words.ts';
import { renderLegend } from '../legend.ts';
import { element, hoverText, px, textElement, textWidthPx } from '../xml.ts';
import { drawLabels } from './arrow-labels.ts';
import { type InView, type LaneView, type ViewOf, viewsOf } from './in-view.ts';
import type { HeadLine, Lane, LanePicture } from './lane-picture.ts';
import { legendItems } from './lanes-legend.ts';
import { drawArrow, drawColumns, drawMark, drawMoments, drawSpan, type Frame } from './shapes.ts';
import { styleOf } from './style-sheet.ts';

export interface RenderedLanes {
  readonly svg: string;
  readonly widthPx: number;
  readonly heightPx: number;
  /** Where the lanes begin, and how much of their length is drawn. */
  readonly leftPx: number;
  readonly lengthPx: number;
  readonly topPx: number;
  /** How far the lanes can be moved up. */
  readonly scrollMaxPx: number;
  readonly together: number;
}

export const MARGIN_PX = 16;
const RIGHT_PX = MARGIN_PX + 8;
const WIDTH_MIN_PX = 760;
/** Of a drawing that nobody can move. */
const STILL_WIDTH_MAX_PX = 8000;
/** Names are bold. */
const NAME_FONT_PX = 14.5;
const NAMES_PART_MAX = 0.35;
const LINE_PX = 18;
const LEGEND_RIGHT_MAX_PX = 1200;

/** All of it, and every thing for itself: for readers without a script. */
export function renderLanes(picture: LanePicture): RenderedLanes {
  const edgesPx = leftEdge(picture) + RIGHT_PX;
  const widthPx = Math.min(STILL_WIDTH_MAX_PX, Math.max(WIDTH_MIN_PX, edgesPx + picture.lengthPx));
  const stretch = { fromPx: 0, toPx: Math.max(picture.lengthPx, widthPx - edgesPx) };
  return lanesRenderer(picture)({ stretch, widthPx, isStill: true });
}

/** Draws views of the picture. */
export function lanesRenderer(picture: LanePicture): (view: LaneView) => RenderedLanes {
  const { lanes, head, foot } = picture;
  const namesPx = leftEdge(picture);
  const topPx = head.length * LINE_PX + (head.length === 0 ? 8 : 20);
  const tops = [topPx];
  for (const { heightPx } of lanes) tops.push((tops.at(-1) ?? 0) + heightPx);
  const lanesPx = (tops.at(-1) ?? topPx) - topPx;
  const signs = legendItems(picture);
  const inView = viewsOf(picture);
  const upPx = tops[lanes.findLastIndex(({ staysUp }) => staysUp === true) + 1] ?? topPx;
  return (view) => {
    const { widthPx, heightMaxPx = Number.POSITIVE_INFINITY } = view;
    const leftPx = Math.min(namesPx, Math.max(80, widthPx * NAMES_PART_MAX));
    const lengthPx = Math.max(1, widthPx - leftPx - RIGHT_PX);
    const legend = renderLegend(signs, {
      leftPx: MARGIN_PX,
      rightPx: Math.min(widthPx, LEGEND_RIGHT_MAX_PX),
      topPx: 0,
      textClass: 'ln-quiet',
    });
    const belowPx = 24 + legend.bottomPx + foot.length * LINE_PX + (foot.length > 0 ? 22 : 14);
    const seenPx = Math.min(lanesPx, Math.max(LANES_MIN_PX, heightMaxPx - topPx - belowPx));
    const scrollMaxPx = lanesPx - seenPx;
    const scrollPx = Math.min(scrollMaxPx, Math.max(0, view.scrollPx ?? 0));
    const area = { topPx, upPx, bottomPx: topPx + seenPx, scrollPx, lengthPx, widthPx };
    const heightPx = area.bottomPx + belowPx;
    const { svg, together } = drawView(picture, view, { leftPx, tops }, area, inView);
    const body = [
      element('rect', { width: widthPx, height: heightPx, class: 'ln-ground' }),
      svg,
      element('g', { transform: `translate(0 ${area.bottomPx + 24})` }, legend.svg + drawFoot(foot, legend.bottomPx)),
      drawHead(head),
    ];
    const drawn = documentOf(picture.title, widthPx, heightPx, body, view.isStill);
    return { svg: drawn, widthPx, heightPx, leftPx, topPx, lengthPx, scrollMaxPx, together };
  };
}

/** A lane or two, however low the window. */
const LANES_MIN_PX = 120;

function leftEdge({ lanes }: LanePicture): number {
  return MARGIN_PX + Math.max(44, ...lanes.map(({ name, note = '' }) => nameWidth(name, note))) + 16;
}

/** The window on the lanes, on the screen. */
interface Area {
  readonly topPx: number;
  /** Under the lanes that stay. */
  readonly upPx: number;
  readonly bottomPx: number;
  readonly scrollPx: number;
  readonly lengthPx: number;
  readonly widthPx: number;
}

function drawView(
  picture: LanePicture,
  view: LaneView,
  frame: Frame,
  area: Area,
  inView: ViewOf,
): { svg: string; together: number } {
  const { lanes } = picture;
  const { leftPx, tops } = frame;
  const { topPx, upPx, bottomPx, scrollPx, lengthPx, widthPx } = area;
  const isUp = (lane: number): boolean => lanes[lane]?.staysUp === true;
  const isSeen = (lane: number): boolean =>
    isUp(lane) || ((tops[lane + 1] ?? 0) > upPx + scrollPx && (tops[lane] ?? 0) < bottomPx + scrollPx);
  const shown = inView(view, lengthPx, isSeen);
  const { fromPx, toPx } = view.stretch;
  const scale = lengthPx / (toPx - fromPx);
  const xOf = (px: number): number => (px - fromPx) * scale;
  const ticks = picture.ticksOf(view.stretch, TICK_GAP_PX / scale).map(({ xPx, text }) => ({ xPx: xOf(xPx), text }));
  const moments = picture.moments
    .map((moment) => ({ ...moment, xPx: xOf(moment.xPx) }))
    .filter(({ xPx, isEnd }) => xPx <= lengthPx + 1 && (xPx >= 0 || isEnd === true));
  const [columns, spans] = [true, false].map((are) =>
    shown.spans.filter(({ look }) => (look.tone === 'crowd') === are),
  );
  const spansOf = (areUp: boolean): string => {
    const isHere = ({ lane }: InView['spans'][number]): boolean => isUp(lane) === areUp;
    return (
      drawColumns((columns ?? []).filter(isHere), frame) +
      (spans ?? [])
        .filter(isHere)
        .map((span) => drawSpan(span, frame, lengthPx))
        .join('')
    );
  };
  const names = lanes.map((lane, index) => (isSeen(index) ? drawName(lane, tops[index] ?? 0, leftPx) : ''));
  const ground = { width: leftPx - 10, class: 'ln-ground' };
  const moved = [
    ...lanes.map(({ heightPx: height }, lane) =>
      lane % 2 === 1 || !isSeen(lane)
        ? ''
        : element('rect', { y: tops[lane], width: widthPx, height, class: 'ln-stripe' }),
    ),
    ...ticks.map(({ xPx: x }) =>
      element('line', { x1: leftPx + x, x2: leftPx + x, y1: topPx, y2: tops.at(-1), class: 'ln-tick' }),
    ),
    spansOf(false),
    ...shown.arrows.map((arrow) => drawArrow(arrow, frame)),
    ...shown.marks.map((mark) => drawMark(mark, frame)),
    drawMoments(moments, frame, lengthPx),
    view.cursor === undefined ? '' : drawCursor(xOf(view.cursor.fromPx), xOf(view.cursor.toPx), frame),
    ...drawLabels(shown, frame, lengthPx),
    element('rect', { ...ground, y: topPx, height: (tops.at(-1) ?? 0) - topPx }),
    ...names,
  ];
  const stays = [
    element('rect', { y: topPx, width: widthPx, height: upPx - topPx, class: 'ln-ground' }),
    spansOf(true),
    element('rect', { ...ground, y: topPx, height: upPx - topPx }),
    ...names.filter((_, lane) => isUp(lane)),
  ];
  const svg = [
    windowOn(moved.join(''), { topPx, bottomPx, widthPx, scrollPx }),
    upPx > topPx ? windowOn(stays.join(''), { topPx, bottomPx: upPx, widthPx, scrollPx: 0 }) : '',
    ...ticks.map(({ xPx, text }) =>
      textElement(text, { x: leftPx + xPx, y: bottomPx + 16, class: 'ln-quiet', 'text-anchor': 'middle' }),
    ),
  ];
  return { svg: svg.join('\n'), together: shown.together };
}

const TICK_GAP_PX = 110;

/** Cuts off what lies above and below. */
function windowOn(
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

function drawFoot(foot: readonly string[], fromPx: number): string {
  return foot
    .map((text, line) => textElement(text, { x: MARGIN_PX, y: fromPx + 22 + line * LINE_PX, class: 'ln-foot' }))
    .join('');
}

function nameWidth(name: string, note: string): number {
  return Math.max(textWidthPx(name, NAME_FONT_PX), textWidthPx(note, 11));
}

function drawHead(head: readonly HeadLine[]): string {
  const classes = { title: 'ln-title', plain: 'ln-plain-line', alarm: 'ln-alarm-line', quiet: 'ln-quiet' };
  return head
    .map(({ text, tone }, line) => textElement(text, { x: MARGIN_PX, y: 24 + line * LINE_PX, class: classes[tone] }))
    .join('');
}

/** Cut where a narrow panel has no room for it. */
function drawName({ name, note, heightPx }: Lane, topPx: number, leftPx: number): string {
  const middle = topPx + heightPx / 2 + 4;
  const write = (text: string, y: number, fontPx: number, className: string): string => {
    const lengthMax = Math.floor((leftPx - MARGIN_PX - 12) / textWidthPx('0', fontPx));
    return textElement(oneLine(text, lengthMax), { x: MARGIN_PX, y, class: className });
  };
  if (note === undefined) return write(name, middle, NAME_FONT_PX, 'ln-name');
  return write(name, middle - 7, NAME_FONT_PX, 'ln-name') + write(note, middle + 9, 11, 'ln-quiet');
}

function documentOf(
  title: string,
  widthPx: number,
  heightPx: number,
  body: readonly string[],
  isStill = false,
): string {
  const size = { width: widthPx, height: heightPx, viewBox: `0 0 ${px(widthPx)} ${px(heightPx)}` };
  const head = { id: 'ln-head', viewBox: '0 0 8 8', refX: 7, refY: 4, markerWidth: 7, markerHeight: 7, orient: 'auto' };
  const defs = element(
    'marker',
    { ...head, markerUnits: 'userSpaceOnUse' },
    element('path', { d: 'M0 0.5L8 4L0 7.5Z', fill: 'context-stroke' }),
  );
  const parts = [
    hoverText(title),
    isStill ? `<style>\n${styleOf(body.join(''))}\n</style>` : '',
    element('defs', {}, defs),
    ...body,
  ];
  const attributes = { xmlns: 'http://www.w3.org/2000/svg', ...size, class: 'ln-root', role: 'group' };
  return `${element('svg', attributes, `\n${parts.filter((part) => part !== '').join('\n')}\n`)}\n`;
}
