/**
 * Labels beside arrows, where one of a few places is free. What one lane sends to several at once is written once.
 */
import { type Box, textElement, textWidthPx } from '../xml.ts';
import type { Arrow, Span } from './lane-picture.ts';
import { bendPx, CROSS_PX, type Frame, pointOf } from './shapes.ts';

interface LabelledLine {
  readonly label: string;
  readonly isReason: boolean;
  /** Equal for arrows that need only one label. */
  readonly key: string;
  readonly x1: number;
  readonly y1: number;
  readonly x2: number;
  readonly y2: number;
}

/** With more arrows than this none is labelled. */
const LABELLED_MAX = 40;

/** `arrows` and `spans` are those in view. */
export function drawLabels(
  { arrows, spans }: { readonly arrows: readonly Arrow[]; readonly spans: readonly Span[] },
  frame: Frame,
  lengthPx: number,
): string[] {
  if (arrows.length > LABELLED_MAX) return [];
  const lines = arrows.flatMap(({ from, to, label: write, look }) => {
    if (write === undefined) return [];
    const label = write();
    if (label === '') return [];
    const [x1, y1] = pointOf(from, frame);
    const [x2, y2] = pointOf(to, frame);
    const isReason = look.tone === 'reason';
    const key = isReason ? `${x1} ${x2} ${label}` : `${from.lane} ${from.xPx} ${label}`;
    const bend = from.lane === to.lane ? bendPx(x1, x2) : 0;
    return [{ label, key, isReason, x1, y1: y1 - bend, x2, y2: y2 - bend }];
  });
  const bars = spans.map(({ lane, fromPx, toPx, topPx, heightPx, look, labels: [label = ''] = [] }) => {
    const [left, top] = pointOf({ lane, xPx: fromPx, yPx: topPx }, frame);
    if (look.tone === 'fault') return { left, right: left + textWidthPx(label, 12) + 8, top, bottom: top + 16 };
    return { left, right: left + toPx - fromPx, top, bottom: top + heightPx };
  });
  const crosses = arrows
    .filter(({ end }) => end === 'lost')
    .map(({ to }) => {
      const [x, y] = pointOf(to, frame);
      return { left: x - CROSS_PX, right: x + CROSS_PX, top: y - CROSS_PX, bottom: y + CROSS_PX };
    });
  return placeLabels(lines, [...bars, ...crosses], { left: frame.leftPx, right: frame.leftPx + lengthPx }).map(
    ({ line, x, y }) => textElement(line.label, { x, y, class: line.isReason ? 'ln-reason-label' : 'ln-arrow-label' }),
  );
}

const HEIGHT_PX = 12;

/** The place of each label that has one; `taken` is covered already. */
function placeLabels(
  lines: readonly LabelledLine[],
  taken: readonly Box[],
  edges: Pick<Box, 'left' | 'right'>,
): { readonly line: LabelledLine; readonly x: number; readonly y: number }[] {
  const covered = [...taken];
  const written = new Set<string>();
  return lines.flatMap((line) => {
    if (written.has(line.key)) return [];
    const box = boxesBeside(line).find(
      (each) => each.left >= edges.left && each.right <= edges.right && !covered.some((other) => overlaps(each, other)),
    );
    if (box === undefined) return [];
    written.add(line.key);
    covered.push(box);
    return [{ line, x: box.left + 4, y: box.top + 9 }];
  });
}

/** To the right of the arrow, then to its left, near the middle first. */
function boxesBeside({ label, x1, y1, x2, y2 }: LabelledLine): Box[] {
  const width = textWidthPx(label, 11) + 8;
  return [0.5, 0.3, 0.7].flatMap((part) => {
    const x = x1 + (x2 - x1) * part;
    const y = y1 + (y2 - y1) * part;
    const top = y - HEIGHT_PX / 2;
    const bottom = y + HEIGHT_PX / 2;
    return [x + 5, x - width - 5].map((left) => ({ left, right: left + width, top, bottom }));
  });
}

function overlaps(a: Box, b: Box): boolean {
  return a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom;
}
