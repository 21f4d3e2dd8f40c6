/**
 * What every chart has around it: the picture with its style, ground, title and a line below the title.
 */
import { oneLine } from '../event-words.ts';
import { element, hoverText, px, textElement } from '../xml.ts';
import { CHART_STYLE } from './chart-style.ts';

export const WIDTH_PX = 760;
export const MARGIN_PX = 16;
/** Where there is room below the titles. */
export const TOP_PX = 62;

export interface Titles {
  readonly title: string;
  /** What was assumed, in a line. */
  readonly subtitle?: string;
}

export function frameChart({ title, subtitle = '' }: Titles, heightPx: number, parts: readonly string[]): string {
  const body = [
    hoverText(oneLine(title)),
    `<style>${CHART_STYLE}</style>`,
    element('rect', { width: WIDTH_PX, height: heightPx, class: 'ch-ground' }),
    textElement(oneLine(title), { x: MARGIN_PX, y: 28, class: 'ch-title' }),
    textElement(oneLine(subtitle, 130), { x: MARGIN_PX, y: 46, class: 'ch-quiet' }),
    ...parts,
  ];
  const frame = { xmlns: 'http://www.w3.org/2000/svg', width: WIDTH_PX, height: heightPx, role: 'img' };
  const view = { viewBox: `0 0 ${WIDTH_PX} ${px(heightPx)}`, class: 'ch-root' };
  return `${element('svg', { ...frame, ...view }, body.join('\n'))}\n`;
}
