/** Renders individual spans, arrows, marks and moments as SVG, each with a tooltip. */
import { oneLine } from '../describe-event.ts';
import { wrapText } from '../wrap-text.ts';
import { element, hoverText, px, textElement, textWidthPx } from '../xml.ts';
import type { Highlighted } from './in-view.ts';
import type { Annotated, Arrow, LanePoint, Mark, Moment, Span } from './lane-diagram.ts';
import { CELL_HEIGHT_PX, CELL_PX, drawCell } from './log-cells.ts';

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
  const { lane, fromPx, toPx, topPx, heightPx, style, stripe, isOpen = false, id, highlight } = span;
  const x = frame.leftPx + fromPx;
  const y = (frame.tops[lane] ?? 0) + topPx;
  const width = Math.max(SPAN_MIN_PX, toPx - fromPx);
  return element(
    'g',
    { id, class: classesOf('ln-span', `ln-${style.tone}`, isOpen && 'ln-open', highlight) },
    titleOf(span) +
      (style.tone === 'downtime'
        ? element('rect', { x, y, width, height: heightPx, rx: 3, class: 'ln-background' })
        : '') +
      element('rect', { x, y, width, height: heightPx, rx: 3, fill: style.color, stroke: faultLine(style) }) +
      (stripe === undefined
        ? ''
        : element('path', { d: `M${px(x + 1.5)} ${px(y)}v${heightPx}`, stroke: stripe.color, 'stroke-width': 3 })) +
      (isOpen
        ? element('line', { x1: x + width, x2: frame.leftPx + lengthPx, y1: y + heightPx / 2, y2: y + heightPx / 2 })
        : '') +
      (style.tone === 'fault' ? '' : drawSpanLabel(span, frame)) +
      drawLines(span, x, y, width),
  );
}

/** The labels of faults go on top of the messages that the faults drop. A label that would overlap another is omitted. */
export function drawFaultLabels(spans: readonly Span[], frame: Frame): string {
  const freeFromPx = new Map<number, number>();
  const faults = spans.filter(({ style }) => style.tone === 'fault').sort((a, b) => a.fromPx - b.fromPx);
  return faults
    .map((span) => {
      const { lane, fromPx, labels = [] } = span;
      const label = fromPx < (freeFromPx.get(lane) ?? -Infinity) ? '' : drawSpanLabel(span, frame);
      if (label !== '') freeFromPx.set(lane, fromPx + textWidthPx(labels[0] ?? '', 12.5));
      return label;
    })
    .join('');
}

function drawSpanLabel(span: Span, { leftPx, tops }: Frame): string {
  const { lane, fromPx, toPx, topPx, heightPx, style, labels = [] } = span;
  const label = fitLabel(labels, toPx - fromPx - 9, style.color === undefined);
  if (label === '') return '';
  const y = (tops[lane] ?? 0) + topPx + (heightPx > 30 ? 13 : heightPx / 2 + 4);
  return textElement(label, {
    x: leftPx + fromPx + 6,
    y,
    class: style.tone === 'fault' ? 'ln-fault-label' : undefined,
  });
}

export const TEXT_LINE_PX = 14;
const CHARACTER_PX = textWidthPx('0', 11);

/** The width of a span whose lines have up to `length` characters. */
export function textSpanWidthPx(length: number): number {
  return Math.ceil(length * CHARACTER_PX) + 11;
}

/** Wraps the lines to the width of a span. An ellipsis marks omitted text. */
export function wrapLines(lines: readonly string[], widthPx: number, linesMax: number): readonly string[] {
  const length = Math.floor((widthPx - 10) / CHARACTER_PX);
  if (length < 4 || linesMax < 1) return [];
  const all = lines.flatMap((line) => wrapText(line, length, linesMax));
  if (all.length <= linesMax) return all;
  return [...all.slice(0, linesMax - 1), oneLine(`${all[linesMax - 1]} …`, length)];
}

function drawLines({ lines, cells = [], heightPx }: Span, x: number, y: number, widthPx: number): string {
  if (lines === undefined) return '';
  const textPx = heightPx - 8 - (cells.length > 0 ? CELL_HEIGHT_PX + 2 : 0);
  const texts = wrapLines(lines, widthPx, Math.floor(textPx / TEXT_LINE_PX)).map((line, index) =>
    textElement(line, { x: x + 5, y: y + 15 + index * TEXT_LINE_PX, class: 'ln-lines' }),
  );
  const row = cells
    .slice(Math.max(0, cells.length - Math.floor((widthPx - 6) / CELL_PX)))
    .map((cell, index) => drawCell(cell, x + 5 + index * CELL_PX, y + heightPx - CELL_HEIGHT_PX - 4));
  return [...texts, ...row].join('');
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
  return tone === 'fault' || tone === 'downtime' ? color : undefined;
}

/** The first label that fits, or else the last label truncated. A span whose color identifies it is not truncated. */
function fitLabel(labels: readonly string[], widthPx: number, mayTruncate: boolean): string {
  const length = Math.floor(widthPx / textWidthPx('0', 12.5));
  if (labels.length === 0) return '';
  const fitted = labels.find((label) => label.length <= length);
  return fitted ?? (length < 4 || !mayTruncate ? '' : oneLine(labels.at(-1) ?? '', length));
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

/** Vertical lines across all lanes. */
export function drawMoments(moments: readonly Moment[], { leftPx, tops }: Frame, lengthPx: number): string {
  const [topPx = 0] = tops;
  const bottomPx = tops.at(-1) ?? 0;
  const endPx = leftPx + lengthPx;
  return moments
    .map((moment) => {
      const { xPx, isEnd } = moment;
      const x = leftPx + xPx;
      const later = {
        x: x + 1,
        y: topPx,
        width: Math.max(0, endPx + MARGIN_PX - x),
        height: bottomPx - topPx,
        class: 'ln-later',
      };
      const line = { x1: x, x2: x, y1: topPx, y2: bottomPx, class: isEnd === true ? 'ln-end' : 'ln-moment' };
      return (isEnd === true ? element('rect', later) : '') + element('line', line, titleOf(moment));
    })
    .join('');
}

/** Labels go above the lanes. A label that would overlap an earlier label appears only in the tooltip. */
export function drawMomentLabels(moments: readonly Moment[], leftPx: number, y: number, widthPx: number): string {
  let freeFromPx = 0;
  const roomPx = widthPx - 16;
  return moments
    .map(({ xPx, labels = [] }) => {
      const length = Math.floor(roomPx / textWidthPx('0', 12));
      const middleOf = (width: number): number =>
        Math.max(8 + width / 2, Math.min(leftPx + xPx, widthPx - 8 - width / 2));
      const fits = (text: string): boolean =>
        text.length <= length && middleOf(textWidthPx(text, 12)) - textWidthPx(text, 12) / 2 >= freeFromPx;
      const label = [...labels, oneLine(labels.at(-1) ?? '', length)].find(fits) ?? '';
      if (label === '') return '';
      const width = textWidthPx(label, 12);
      const middle = middleOf(width);
      freeFromPx = middle + width / 2 + 8;
      const isAtEnd = middle < leftPx + xPx;
      const position = { x: isAtEnd ? widthPx - 8 : middle, 'text-anchor': isAtEnd ? 'end' : 'middle' };
      return textElement(label, { ...position, y, class: 'ln-moment-label' });
    })
    .join('');
}
