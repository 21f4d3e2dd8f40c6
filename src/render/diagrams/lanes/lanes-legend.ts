/**
 * What the things in a picture mean: a sign of each, in the order in which they appear.
 */
import { type LegendItem, SIGN_PX } from '../legend.ts';
import type { LanePicture, Mark, Place, Span } from './lane-picture.ts';
import { drawArrow, drawMark, drawSpan } from './shapes.ts';

/** They stand on their place, others around it. */
const TRIANGLES: ReadonlySet<Mark['look']['tone']> = new Set(['request', 'answer', 'redirect', 'refusal']);

export function legendItems(picture: LanePicture): readonly LegendItem[] {
  const signs = new Map<string, LegendItem['sign']>();
  const add = ({ means }: { readonly means?: string }, sign: LegendItem['sign']): void => {
    if (means !== undefined && !signs.has(means)) signs.set(means, sign);
  };
  const origin = { leftPx: 0, tops: [0] };
  const box = { lane: 0, heightPx: 12 };
  for (const { look, isOpen = false, stripe } of picture.spans) {
    const sign =
      (span: Pick<Span, 'look' | 'isOpen' | 'stripe'>): LegendItem['sign'] =>
      (x, y) =>
        drawSpan({ ...box, ...span, fromPx: x, toPx: x + SIGN_PX, topPx: y - 6 }, origin, x + SIGN_PX);
    add(look, sign({ look, isOpen }));
    if (stripe !== undefined) add(stripe, sign({ look: { tone: 'plain' }, stripe }));
  }
  for (const { look, end } of picture.arrows) {
    const at = (xPx: number, yPx: number): Place => ({ lane: 0, xPx, yPx });
    add(look, (x, y) => drawArrow({ from: { ...at(x, y), lane: -1 }, to: at(x + SIGN_PX - 3, y), look, end }, origin));
  }
  for (const { look } of picture.marks) {
    add(look, (x, y) =>
      drawMark({ lane: 0, xPx: x + SIGN_PX / 2, yPx: TRIANGLES.has(look.tone) ? y + 3 : y, look }, origin),
    );
  }
  return [...signs].map(([label, sign]) => ({ label, sign }));
}
