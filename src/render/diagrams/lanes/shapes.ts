/**
 * One span, arrow, mark or moment as SVG. Each tells more when the pointer rests on it.
 */
import { oneLine } from '../event-words.ts';
import { element, hoverText, px, textElement, textWidthPx } from '../xml.ts';
import type { Singled } from './in-view.ts';
import type { Arrow, Mark, Moment, Place, Span, Told } from './lane-picture.ts';

/** Where the lanes lie in the drawing. */
export interface Frame {
  readonly leftPx: number;
  readonly tops: readonly number[];
}

function titleOf({ hover }: Told): string {
  return hover === undefined ? '' : hoverText(hover());
}

function classesOf(...names: readonly unknown[]): string {
  return names.filter((name) => typeof name === 'string').join(' ');
}

/** What is shorter could not be seen. */
const SPAN_MIN_PX = 3;

export function drawSpan(span: Span & Singled, frame: Frame, lengthPx: number): string {
  const { lane, fromPx, toPx, topPx, heightPx, look, labels = [], stripe, isOpen = false, id, singled } = span;
  const x = frame.leftPx + fromPx;
  const y = (frame.tops[lane] ?? 0) + topPx;
  const width = Math.max(SPAN_MIN_PX, toPx - fromPx);
  const label = fitting(labels, width - 9);
  const labelY = heightPx > 30 ? y + 13 : y + heightPx / 2 + 4;
  return element(
    'g',
    { id, class: classesOf('ln-span', `ln-${look.tone}`, isOpen && 'ln-open', singled) },
    titleOf(span) +
      (look.tone === 'trouble' ? element('rect', { x, y, width, height: heightPx, rx: 3, class: 'ln-ground' }) : '') +
      element('rect', { x, y, width, height: heightPx, rx: 3, fill: look.colour, stroke: faultLine(look) }) +
      (stripe === undefined
        ? ''
        : element('path', { d: `M${px(x + 1.5)} ${px(y)}v${heightPx}`, stroke: stripe.colour, 'stroke-width': 3 })) +
      (isOpen
        ? element('line', { x1: x + width, x2: frame.leftPx + lengthPx, y1: y + heightPx / 2, y2: y + heightPx / 2 })
        : '') +
      (label === '' ? '' : textElement(label, { x: x + 6, y: labelY })),
  );
}

/** Columns that stand for many things, as one shape a lane: there may be thousands. */
export function drawColumns(columns: readonly (Span & Singled)[], { leftPx, tops }: Frame): string {
  const shapes = new Map<string, string>();
  for (const { lane, fromPx, toPx, topPx, heightPx, singled } of columns) {
    const className = classesOf('ln-crowd', singled);
    const key = `${lane} ${className}`;
    const [width, height] = [toPx - fromPx, heightPx].map(px);
    const corner = `${px(leftPx + fromPx)} ${px((tops[lane] ?? 0) + topPx)}`;
    shapes.set(key, `${shapes.get(key) ?? ''}M${corner}h${width}v${height}h-${width}z`);
  }
  return Array.from(shapes, ([key, d]) => element('path', { d, class: key.slice(key.indexOf(' ') + 1) })).join('');
}

function faultLine({ tone, colour }: Span['look']): string | undefined {
  return tone === 'fault' || tone === 'trouble' ? colour : undefined;
}

/** The first that fits, or else the beginning of the last. */
function fitting(labels: readonly string[], widthPx: number): string {
  const length = Math.floor(widthPx / textWidthPx('0', 12.5));
  if (labels.length === 0) return '';
  const whole = labels.find((label) => label.length <= length);
  return whole ?? (length < 4 ? '' : oneLine(labels.at(-1) ?? '', length));
}

export function pointOf({ lane, xPx, yPx }: Place, { leftPx, tops }: Frame): readonly [x: number, y: number] {
  return [leftPx + xPx, (tops[lane] ?? 0) + yPx];
}

/** Within a lane an arrow bends over what lies between. */
export function drawArrow(arrow: Arrow & Singled, frame: Frame): string {
  const { from, to, look, end, singled } = arrow;
  const [x1, y1] = pointOf(from, frame);
  const [x2, y2] = pointOf(to, frame);
  const bend = from.lane === to.lane ? `Q${px((x1 + x2) / 2)} ${px(y1 - 2 * bendPx(x1, x2))} ` : 'L';
  const line = {
    d: `M${px(x1)} ${px(y1)}${bend}${px(x2)} ${px(y2)}`,
    class: classesOf(end === 'lost' ? 'ln-lost' : `ln-${look.tone}`, singled),
    'marker-end': end === 'arrived' ? 'url(#ln-head)' : undefined,
  };
  return element('path', line, titleOf(arrow)) + (end === 'lost' ? crossAt(x2, y2) : '');
}

/** Higher on the way back, so that two between the same spans stay apart. */
export function bendPx(x1: number, x2: number): number {
  return x1 < x2 ? 8 : 21;
}

export const CROSS_PX = 3.6;

function crossAt(x: number, y: number): string {
  const [left, right, top, bottom] = [x - CROSS_PX, x + CROSS_PX, y - CROSS_PX, y + CROSS_PX].map(px);
  return element('path', {
    d: `M${left} ${top}L${right} ${bottom}M${left} ${bottom}L${right} ${top}`,
    class: 'ln-cross',
  });
}

export function drawMark(mark: Mark & Singled, frame: Frame): string {
  const { look, label, ofPx, singled } = mark;
  const [x, y] = pointOf(mark, frame);
  const title = titleOf(mark);
  const named = { class: classesOf(`ln-${look.tone}`, singled) };
  switch (look.tone) {
    case 'request':
      return element('path', { d: `M${px(x - 4)} ${px(y - 7)}h8L${px(x)} ${px(y)}Z`, ...named }, title);
    case 'answer':
    case 'redirect':
    case 'refusal':
      return element('path', { d: `M${px(x - 4)} ${px(y)}h8L${px(x)} ${px(y - 7)}Z`, ...named }, title);
    case 'timer':
      return element('line', { x1: x, x2: x, y1: y - 5, y2: y + 4, ...named }, title);
    case 'number': {
      const stalk = ofPx === undefined ? '' : `M${px(frame.leftPx + ofPx)} ${px(y - 29)}v18L${px(x)} ${px(y)}`;
      const text = textElement(label ?? '', { x, y: y + 4, 'text-anchor': 'middle' });
      return element(
        'g',
        named,
        `${title}${element('path', { d: stalk })}${element('circle', { cx: x, cy: y, r: 8 })}${text}`,
      );
    }
    default:
      return element('circle', { cx: x, cy: y, r: RADIUS_PX[look.tone], ...named }, title);
  }
}

const RADIUS_PX = { dot: 3.5, small: 1.7, effect: 4, ring: 12 } as const;

/** To the right of the lanes, at least. */
const MARGIN_PX = 24;

/** Lines across all lanes; labels that would cover an earlier one are left to the hover text. */
export function drawMoments(moments: readonly Moment[], { leftPx, tops }: Frame, lengthPx: number): string {
  const [topPx = 0] = tops;
  const bottomPx = tops.at(-1) ?? 0;
  const endPx = leftPx + lengthPx;
  let freeFromPx = 0;
  return moments
    .map((moment) => {
      const { xPx, label = '', isEnd } = moment;
      const x = leftPx + xPx;
      const later = {
        x: x + 1,
        y: topPx,
        width: Math.max(0, endPx + MARGIN_PX - x),
        height: bottomPx - topPx,
        class: 'ln-later',
      };
      const line = { x1: x, x2: x, y1: topPx, y2: bottomPx, class: isEnd === true ? 'ln-end' : 'ln-moment' };
      const drawn = (isEnd === true ? element('rect', later) : '') + element('line', line, titleOf(moment));
      const width = textWidthPx(label, 11.5);
      const left = x + width + 8 > endPx ? x - width - 5 : x + 5;
      if (label === '' || left < freeFromPx) return drawn;
      freeFromPx = left + width + 8;
      return drawn + textElement(label, { x: left, y: topPx + 11, class: 'ln-moment-label' });
    })
    .join('');
}
