/** Computes the visible range after a zoom or pan. The range never extends beyond the diagram. */
import type { Focus, PxRange } from '../lanes/lane-diagram.ts';

/** Maximum screen pixels per diagram pixel. */
const SCALE_MAX = 64;

/** Zooms around the point at `fraction` of the visible width. */
export function zoomRange({ fromPx, toPx }: PxRange, factor: number, fraction: number, bounds: Bounds): PxRange {
  const fixedPx = fromPx + (toPx - fromPx) * fraction;
  const minLengthPx = Math.min(bounds.lengthPx, bounds.screenPx / SCALE_MAX);
  const length = Math.min(bounds.lengthPx, Math.max(minLengthPx, (toPx - fromPx) / factor));
  return clamp({ fromPx: fixedPx - length * fraction, toPx: fixedPx + length * (1 - fraction) }, bounds);
}

export interface Bounds {
  /** The length of the diagram at natural size. */
  readonly lengthPx: number;
  /** The width of the viewport. */
  readonly screenPx: number;
}

/** Pans right by `fraction` of the visible width. */
export function panRange({ fromPx, toPx }: PxRange, fraction: number, bounds: Bounds): PxRange {
  const byPx = (toPx - fromPx) * fraction;
  return clamp({ fromPx: fromPx + byPx, toPx: toPx + byPx }, bounds);
}

/** Centers `focus` at natural size. If it is too long to stay readable, shows its end and the part just before it. */
export function rangeAround(focus: Focus, bounds: Bounds): PxRange {
  const focusPx = focus.toPx - focus.fromPx;
  if (focus.isWhole === true) return clamp(focus, bounds);
  const isWhole = focusPx < 1.4 * bounds.screenPx;
  const length = Math.min(bounds.lengthPx, isWhole ? Math.max(bounds.screenPx, focusPx * 1.05) : bounds.screenPx);
  const fromPx = isWhole ? (focus.fromPx + focus.toPx - length) / 2 : focus.toPx - length * 0.7;
  return clamp({ fromPx, toPx: fromPx + length }, bounds);
}

function clamp({ fromPx, toPx }: PxRange, { lengthPx }: Bounds): PxRange {
  const from = Math.max(0, Math.min(fromPx, lengthPx - (toPx - fromPx)));
  return { fromPx: from, toPx: Math.min(lengthPx, from + toPx - fromPx) };
}
