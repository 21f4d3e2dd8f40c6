/** Draws each outage as a band across all lanes, with its label above them. Coordinates are those of the screen. */
import { element, hoverText, px, textElement, textWidthPx } from '../xml.ts';
import type { OutageBand } from './lane-diagram.ts';
import type { Frame } from './shapes.ts';

/** The height of the row of labels. */
export const OUTAGE_LABELS_PX = 24;
/** Narrower bands would be invisible. */
const BAND_MIN_PX = 3;
/** The labels are bold. */
const FONT_PX = 14;
const EDGE_PX = 4;

/** The bands that overlap the view, clamped to it. Of the bands that share a start, only the worst remains. */
export function outagesInView(
  outages: readonly OutageBand[],
  xOf: (px: number) => number,
  lengthPx: number,
): OutageBand[] {
  const byStart = new Map<number, OutageBand>();
  for (const outage of outages) {
    const [from, to] = [xOf(outage.fromPx), xOf(outage.toPx)];
    const fromPx = Math.max(0, from);
    if (to < 0 || from > lengthPx || byStart.has(Math.round(fromPx))) continue;
    byStart.set(Math.round(fromPx), {
      ...outage,
      fromPx,
      toPx: Math.max(fromPx + BAND_MIN_PX, Math.min(lengthPx, to)),
    });
  }
  return [...byStart.values()];
}

export function drawOutageBands(outages: readonly OutageBand[], { leftPx, tops }: Frame): string {
  const [y = 0] = tops;
  const height = (tops.at(-1) ?? 0) - y;
  const bands = outages.map(({ fromPx, toPx, hover }) =>
    element(
      'rect',
      { x: leftPx + fromPx, y: y - 1, width: toPx - fromPx, height: height + 2, class: 'ln-outage' },
      hover === undefined ? '' : hoverText(hover()),
    ),
  );
  return bands.join('');
}

/** Each band gets a bracket above the lanes, and the longest label that leaves room for the others. */
export function drawOutageLabels(
  outages: readonly OutageBand[],
  { leftPx, tops: [topPx = 0] }: Frame,
  widthPx: number,
): string {
  const placed = new Map<OutageBand, { readonly text: string; readonly left: number; readonly right: number }>();
  const place = (outage: OutageBand, text: string): boolean => {
    const width = textWidthPx(text, FONT_PX);
    const middle = leftPx + (outage.fromPx + outage.toPx) / 2;
    const left = Math.max(EDGE_PX, Math.min(middle - width / 2, widthPx - EDGE_PX - width));
    const right = left + width;
    const overlaps = [...placed].some(
      ([other, box]) => other !== outage && box.left < right + 8 && left < box.right + 8,
    );
    if (overlaps || right > widthPx) return false;
    placed.set(outage, { text, left, right });
    return true;
  };
  for (const outage of outages) place(outage, outage.labels.at(-1) ?? '');
  for (const outage of outages) outage.labels.some((text) => place(outage, text));
  const brackets = outages.map(({ fromPx, toPx }) => `M${px(leftPx + fromPx)} ${topPx}v-4H${px(leftPx + toPx)}v4`);
  const labels = [...placed.values()].map(({ text, left, right }) =>
    textElement(text, { x: (left + right) / 2, y: topPx - 10, 'text-anchor': 'middle', class: 'ln-outage-label' }),
  );
  return outages.length === 0
    ? ''
    : element('path', { d: brackets.join(''), class: 'ln-outage-edge' }) + labels.join('');
}
