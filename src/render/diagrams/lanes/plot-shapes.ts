/** Draws the visible part of a plot: its captions, its bars and its line. */
import { oneLine } from '../describe-event.ts';
import { element, hoverText, px, textElement, textWidthPx } from '../xml.ts';
import type { Plot, PxRange } from './lane-diagram.ts';
import { type Frame, TEXT_LINE_PX } from './shapes.ts';

/** The space below a plot, for marks. */
export const PLOT_FOOT_PX = 10;
/** Narrower bins are merged. */
const BIN_MIN_PX = 4;

/** `whole` is the extent of the whole diagram on the screen. */
export function drawPlot({ lane, captions, bars, line }: Plot, whole: PxRange, frame: Frame, lengthPx: number): string {
  const { leftPx, tops } = frame;
  const topPx = tops[lane] ?? 0;
  const baseline = (tops[lane + 1] ?? 0) - PLOT_FOOT_PX;
  const heightPx = baseline - topPx - captions.length * TEXT_LINE_PX - 8;
  const columns = binsInView(bars.values, whole, lengthPx).map(({ fromPx, toPx, value }) =>
    // A single line stays visible beside a flood.
    value === 0
      ? ''
      : `M${px(leftPx + fromPx)} ${px(baseline)}v-${px(Math.max(2, heightPx * value))}h${px(Math.max(1, toPx - fromPx - 1))}V${px(baseline)}z`,
  );
  const points = binsInView(line?.values ?? [], whole, lengthPx).map(
    ({ fromPx, toPx, value }) => `${px(leftPx + (fromPx + toPx) / 2)} ${px(baseline - heightPx * value)}`,
  );
  const texts = captions.map((caption, index) => {
    const [fontPx, className] = index === 0 ? [12, 'ln-plot-caption'] : [11, 'ln-muted'];
    const text = oneLine(caption, Math.floor(lengthPx / textWidthPx('0', fontPx)));
    const label = textElement(text, { x: leftPx + 4, y: topPx + (index + 1) * TEXT_LINE_PX, class: className });
    return text === caption ? label : element('g', {}, hoverText(oneLine(caption, 400)) + label);
  });
  return [
    element('path', { d: `M${px(leftPx)} ${px(baseline)}h${px(lengthPx)}`, class: 'ln-tick' }),
    element('path', { d: columns.join(''), class: `ln-${bars.style.tone}` }),
    points.length === 0 ? '' : element('path', { d: `M${points.join('L')}`, class: 'ln-curve' }),
    ...texts,
  ].join('');
}

/** A merged bin has the highest value of its parts. Bins without a value are skipped. */
function binsInView(
  values: readonly (number | undefined)[],
  whole: PxRange,
  lengthPx: number,
): (PxRange & { readonly value: number })[] {
  const binPx = (whole.toPx - whole.fromPx) / values.length;
  const merged = Math.max(1, Math.ceil(BIN_MIN_PX / binPx));
  const bins: (PxRange & { readonly value: number })[] = [];
  for (let first = 0; first < values.length; first += merged) {
    const fromPx = Math.max(0, whole.fromPx + first * binPx);
    const toPx = Math.min(lengthPx, whole.fromPx + (first + merged) * binPx);
    const parts = values.slice(first, first + merged).filter((value) => value !== undefined);
    if (toPx > fromPx && parts.length > 0) bins.push({ fromPx, toPx, value: Math.max(...parts) });
  }
  return bins;
}
