/** Renders individual spans, arrows, marks and moments as SVG, each with a tooltip. */
import { oneLine } from '../describe-event.ts';
import { element, hoverText, px, textElement, textWidthPx } from '../xml.ts';
import type { Highlighted } from './in-view.ts';
import type { Annotated, Arrow, LanePoint, Mark, Moment, Span } from './lane-diagram.ts';

/** The position of the lanes in the SVG. */
export interface Frame {
  readonly leftPx: number;
  readonly tops: readonly number[];
}

function titleOf({ hover }: Annotated): string {
  return hover === undefined ? '' : hoverText(hover());
}

function classesOf(...names: readonly unknown[]): string {
  return names.filter((name) => typeof name === 'string').join(' ');
}

/** Narrower spans would be invisible. */
const SPAN_MIN_PX = 3;

export function drawSpan(span: Span & Highlighted, frame: Frame, lengthPx: number): string {
  const { lane, fromPx, toPx, topPx, heightPx, style, labels = [], stripe, isOpen = false, id, highlight } = span;
  const x = frame.leftPx + fromPx;
  const y = (frame.tops[lane] ?? 0) + topPx;
  const width = Math.max(SPAN_MIN_PX, toPx - fromPx);
  const label = fitLabel(labels, width - 9);
  const labelY = heightPx > 30 ? y + 13 : y + heightPx / 2 + 4;
  return element(
    'g',
    { id, class: classesOf('ln-span', `ln-${style.tone}`, isOpen && 'ln-open', highlight) },
    titleOf(span) +
      (style.tone === 'outage'
        ? element('rect', { x, y, width, height: heightPx, rx: 3, class: 'ln-background' })
        : '') +
      element('rect', { x, y, width, height: heightPx, rx: 3, fill: style.color, stroke: faultLine(style) }) +
      (stripe === undefined
        ? ''
        : element('path', { d: `M${px(x + 1.5)} ${px(y)}v${heightPx}`, stroke: stripe.color, 'stroke-width': 3 })) +
      (isOpen
        ? element('line', { x1: x + width, x2: frame.leftPx + lengthPx, y1: y + heightPx / 2, y2: y + heightPx / 2 })
        : '') +
      (label === '' ? '' : textElement(label, { x: x + 6, y: labelY })),
  );
}

/** Renders the aggregate columns as one path per lane, since there may be thousands. */
export function drawColumns(columns: readonly (Span & Highlighted)[], { leftPx, tops }: Frame): string {
  const shapes = new Map<string, string>();
  for (const { lane, fromPx, toPx, topPx, heightPx, highlight } of columns) {
    const className = classesOf('ln-aggregate', highlight);
    const key = `${lane} ${className}`;
    const [width, height] = [toPx - fromPx, heightPx].map(px);
    const corner = `${px(leftPx + fromPx)} ${px((tops[lane] ?? 0) + topPx)}`;
    shapes.set(key, `${shapes.get(key) ?? ''}M${corner}h${width}v${height}h-${width}z`);
  }
  return Array.from(shapes, ([key, d]) => element('path', { d, class: key.slice(key.indexOf(' ') + 1) })).join('');
}

function faultLine({ tone, color }: Span['style']): string | undefined {
  return tone === 'fault' || tone === 'outage' ? color : undefined;
}

/** The first label that fits, or else the last label truncated. */
function fitLabel(labels: readonly string[], widthPx: number): string {
  const length = Math.floor(widthPx / textWidthPx('0', 12.5));
  if (labels.length === 0) return '';
  const fitted = labels.find((label) => label.length <= length);
  return fitted ?? (length < 4 ? '' : oneLine(labels.at(-1) ?? '', length));
}

export function pointOf({ lane, xPx, yPx }: LanePoint, { leftPx, tops }: Frame): readonly [x: number, y: number] {
  return [leftPx + xPx, (tops[lane] ?? 0) + yPx];
}

/** An arrow within one lane is curved to clear the shapes between its ends. */
export function drawArrow(arrow: Arrow & Highlighted, frame: Frame): string {
  const { from, to, style, end, highlight } = arrow;
  const [x1, y1] = pointOf(from, frame);
  const [x2, y2] = pointOf(to, frame);
  const bend = from.lane === to.lane ? `Q${px((x1 + x2) / 2)} ${px(y1 - 2 * bendPx(x1, x2))} ` : 'L';
  const line = {
    d: `M${px(x1)} ${px(y1)}${bend}${px(x2)} ${px(y2)}`,
    class: classesOf(end === 'lost' ? 'ln-lost' : `ln-${style.tone}`, highlight),
    'marker-end': end === 'arrived' ? 'url(#ln-head)' : undefined,
  };
  return element('path', line, titleOf(arrow)) + (end === 'lost' ? crossAt(x2, y2) : '');
}

/** Backward arrows curve higher, so that two arrows between the same spans do not overlap. */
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

export function drawMark(mark: Mark & Highlighted, frame: Frame): string {
  const { style, label, originalXPx, highlight } = mark;
  const [x, y] = pointOf(mark, frame);
  const title = titleOf(mark);
  const attributes = { class: classesOf(`ln-${style.tone}`, highlight) };
  switch (style.tone) {
    case 'request':
      return element('path', { d: `M${px(x - 4)} ${px(y - 7)}h8L${px(x)} ${px(y)}Z`, ...attributes }, title);
    case 'response':
    case 'redirect':
    case 'rejection':
      return element('path', { d: `M${px(x - 4)} ${px(y)}h8L${px(x)} ${px(y - 7)}Z`, ...attributes }, title);
    case 'timer':
      return element('line', { x1: x, x2: x, y1: y - 5, y2: y + 4, ...attributes }, title);
    case 'number': {
      const stalk =
        originalXPx === undefined ? '' : `M${px(frame.leftPx + originalXPx)} ${px(y - 29)}v18L${px(x)} ${px(y)}`;
      const text = textElement(label ?? '', { x, y: y + 4, 'text-anchor': 'middle' });
      return element(
        'g',
        attributes,
        `${title}${element('path', { d: stalk })}${element('circle', { cx: x, cy: y, r: 8 })}${text}`,
      );
    }
    default:
      return element('circle', { cx: x, cy: y, r: RADIUS_PX[style.tone], ...attributes }, title);
  }
}

const RADIUS_PX = { dot: 3.5, small: 1.7, effect: 4, ring: 12 } as const;

/** Minimum margin to the right of the lanes. */
const MARGIN_PX = 24;

/** Vertical lines across all lanes. A label that would overlap an earlier label appears only in the tooltip. */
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
      const markup = (isEnd === true ? element('rect', later) : '') + element('line', line, titleOf(moment));
      const width = textWidthPx(label, 11.5);
      const left = x + width + 8 > endPx ? x - width - 5 : x + 5;
      if (label === '' || left < freeFromPx) return markup;
      freeFromPx = left + width + 8;
      return markup + textElement(label, { x: left, y: topPx + 11, class: 'ln-moment-label' });
    })
    .join('');
}
