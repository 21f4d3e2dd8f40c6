/**
 * What a page draws anew whenever its reader moves or zooms: the facts, from which the browser makes the picture.
 */
import type { DrawnIncident } from '../drawn-incident.ts';
import { oneLine } from '../event-words.ts';
import type { ShownHistory } from '../history-timeline/selection.ts';
import { shownHistoryLanes } from '../history-timeline.ts';
import { incidentLanes } from '../incident-timeline.ts';
import type { LanePicture } from '../lanes/lane-picture.ts';
import type { ShownTrace } from '../space-time/window.ts';
import { shownTraceLanes } from '../space-time.ts';
import { type DrawnSteps, stepLanes } from '../step-lanes.ts';
import { packColumn, unpackColumn } from './columns.ts';

export type Scene =
  | { readonly kind: 'run'; readonly drawn: ShownTrace }
  | { readonly kind: 'history'; readonly drawn: ShownHistory }
  | { readonly kind: 'incident'; readonly drawn: DrawnIncident }
  | { readonly kind: 'steps'; readonly drawn: DrawnSteps };

/** Most events, operations or lines that a page draws. */
export const PAGE_EVENTS_MAX = 100_000;

/** A picture whose texts stand beside it, and what it says about its own extent. */
export function besideTexts(picture: LanePicture): { readonly picture: LanePicture; readonly extent: string } {
  const quiet = picture.head.filter(({ tone }) => tone === 'quiet').map(({ text }) => text.replace(/(?<!\.)$/, '.'));
  return { picture: { ...picture, head: [], foot: [] }, extent: quiet.join(' ') };
}

export function pictureOf(scene: Scene): LanePicture {
  switch (scene.kind) {
    case 'run':
      return shownTraceLanes(scene.drawn, 'Run');
    case 'history':
      return shownHistoryLanes(scene.drawn, 'History');
    case 'incident':
      return incidentLanes(scene.drawn, 'Incident');
    case 'steps':
      return stepLanes(scene.drawn);
  }
}

/** Longer ones are cut wherever they are shown. */
const TEXT_LENGTH_MAX = 500;

/** JSON that may stand within a script element. */
export function packScene(scene: Scene): string {
  const short = (_: string, value: unknown): unknown =>
    typeof value === 'string' ? oneLine(value, TEXT_LENGTH_MAX) : value;
  return JSON.stringify(packColumn([scene]), short).replaceAll('<', String.raw`\u003c`);
}

export function unpackScene(text: string): Scene {
  return unpackColumn(JSON.parse(text))[0] as Scene;
}
