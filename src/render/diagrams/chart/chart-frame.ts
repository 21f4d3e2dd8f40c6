/** The frame shared by all charts: the SVG root with its style, background, title and subtitle. */
import { oneLine } from '../describe-event.ts';
import { element, hoverText, px, textElement } from '../xml.ts';
import { CHART_STYLE } from './chart-style.ts';

export const WIDTH_PX = 760;
export const MARGIN_PX = 16;
/** The y coordinate where content starts, below the titles. */
export const TOP_PX = 62;

export interface Titles {
  readonly title: string;
  /** One line that states the assumptions. */
  readonly subtitle?: string;
}

export function frameChart({ title, subtitle = '' }: Titles, heightPx: number, parts: readonly string[]): string {
  const body = [
    hoverText(oneLine(title)),
    `<style>${CHART_STYLE}</style>`,
    element('rect', { width: WIDTH_PX, height: heightPx, class: 'ch-background' }),
    textElement(oneLine(title), { x: MARGIN_PX, y: 28, class: 'ch-title' }),
    textElement(oneLine(subtitle, 130), { x: MARGIN_PX, y: 46, class: 'ch-muted' }),
    ...parts,
  ];
  const frame = { xmlns: 'http://www.w3.org/2000/svg', width: WIDTH_PX, height: heightPx, role: 'img' };
  const view = { viewBox: `0 0 ${WIDTH_PX} ${px(heightPx)}`, class: 'ch-root' };
  return `${element('svg', { ...frame, ...view }, body.join('\n'))}\n`;
}
