/**
 * Which stretch of a picture is in view after a zoom or a move: never more than all of it, and never beyond its ends.
 */
import type { Focus, Stretch } from '../lanes/lane-picture.ts';

/** Px of the screen for one of the picture, at most. */
const SCALE_MAX = 64;

/** `part` of the way from the left edge to the right, everything stays where it is. */
export function zoomed({ fromPx, toPx }: Stretch, factor: number, part: number, ends: Ends): Stretch {
  const fixedPx = fromPx + (toPx - fromPx) * part;
  const leastPx = Math.min(ends.lengthPx, ends.screenPx / SCALE_MAX);
  const length = Math.min(ends.lengthPx, Math.max(leastPx, (toPx - fromPx) / factor));
  return within({ fromPx: fixedPx - length * part, toPx: fixedPx + length * (1 - part) }, ends);
}

export interface Ends {
  /** Of the picture, in its natural size. */
  readonly lengthPx: number;
  /** Of its part on the screen. */
  readonly screenPx: number;
}

/** `part` of the stretch to the right. */
export function moved({ fromPx, toPx }: Stretch, part: number, ends: Ends): Stretch {
  const byPx = (toPx - fromPx) * part;
  return within({ fromPx: fromPx + byPx, toPx: toPx + byPx }, ends);
}

/** In natural size: all of `shown` in the middle or, where that would be too small to read, its end and what led to it. */
export function around(shown: Focus, ends: Ends): Stretch {
  const shownPx = shown.toPx - shown.fromPx;
  const isWhole = shown.isWhole === true || shownPx < 1.4 * ends.screenPx;
  const length = Math.min(ends.lengthPx, isWhole ? Math.max(ends.screenPx, shownPx * 1.05) : ends.screenPx);
  const fromPx = isWhole ? (shown.fromPx + shown.toPx - length) / 2 : shown.toPx - length * 0.7;
  return within({ fromPx, toPx: fromPx + length }, ends);
}

function within({ fromPx, toPx }: Stretch, { lengthPx }: Ends): Stretch {
  const from = Math.max(0, Math.min(fromPx, lengthPx - (toPx - fromPx)));
  return { fromPx: from, toPx: Math.min(lengthPx, from + toPx - fromPx) };
}
