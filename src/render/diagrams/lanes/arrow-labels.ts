/** Places labels next to arrows, in the first free candidate position. A broadcast is labeled once. */
import { type Box, textElement, textWidthPx } from '../xml.ts';
import type { Arrow, Span } from './lane-diagram.ts';
import { bendPx, CROSS_PX, type Frame, pointOf } from './shapes.ts';

interface LabeledLine {
  readonly label: string;
  readonly isReason: boolean;
  /** Equal for arrows that need only one label. */
  readonly key: string;
  readonly x1: number;
  readonly y1: number;
  readonly x2: number;
  readonly y2: number;
}

/** Above this number of arrows, labels are omitted. */
const LABELED_MAX = 40;

/** `arrows` and `spans` are those in view. */
export function drawLabels(
  { arrows, spans }: { readonly arrows: readonly Arrow[]; readonly spans: readonly Span[] },
  frame: Frame,
  lengthPx: number,
): string[] {
  if (arrows.length > LABELED_MAX) return [];
  const lines = arrows.flatMap(({ from, to, label: labelOf, style }) => {
    if (labelOf === undefined) return [];
    const label = labelOf();
    if (label === '') return [];
    const [x1, y1] = pointOf(from, frame);
    const [x2, y2] = pointOf(to, frame);
    const isReason = style.tone === 'reason';
    const key = isReason ? `${x1} ${x2} ${label}` : `${from.lane} ${from.xPx} ${label}`;
    const bend = from.lane === to.lane ? bendPx(x1, x2) : 0;
    return [{ label, key, isReason, x1, y1: y1 - bend, x2, y2: y2 - bend }];
  });
  const bars = spans.map(({ lane, fromPx, toPx, topPx, heightPx, style, labels: [label = ''] = [] }) => {
    const [left, top] = pointOf({ lane, xPx: fromPx, yPx: topPx }, frame);
    if (style.tone === 'fault') return { left, right: left + textWidthPx(label, 12) + 8, top, bottom: top + 16 };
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

/** Positions the labels that fit. `taken` lists the boxes that are already occupied. */
function placeLabels(
  lines: readonly LabeledLine[],
  taken: readonly Box[],
  edges: Pick<Box, 'left' | 'right'>,
): { readonly line: LabeledLine; readonly x: number; readonly y: number }[] {
  const covered = [...taken];
  const placedKeys = new Set<string>();
  return lines.flatMap((line) => {
    if (placedKeys.has(line.key)) return [];
    const box = boxesBeside(line).find(
      (each) => each.left >= edges.left && each.right <= edges.right && !covered.some((other) => overlaps(each, other)),
    );
    if (box === undefined) return [];
    placedKeys.add(line.key);
    covered.push(box);
    return [{ line, x: box.left + 4, y: box.top + 9 }];
  });
}

/** Candidate positions: right of the arrow, then left of it, starting at the midpoint. */
function boxesBeside({ label, x1, y1, x2, y2 }: LabeledLine): Box[] {
  const width = textWidthPx(label, 11) + 8;
  return [0.5, 0.3, 0.7].flatMap((fraction) => {
    const x = x1 + (x2 - x1) * fraction;
    const y = y1 + (y2 - y1) * fraction;
    const top = y - HEIGHT_PX / 2;
    const bottom = y + HEIGHT_PX / 2;
    return [x + 5, x - width - 5].map((left) => ({ left, right: left + width, top, bottom }));
  });
}

function overlaps(a: Box, b: Box): boolean {
  return a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom;
}
