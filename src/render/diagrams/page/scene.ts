/** The data embedded in a page, from which the browser re-renders the diagram on every pan or zoom. */

import { oneLine } from '../describe-event.ts';
import type { VisibleHistory } from '../history-timeline/selection.ts';
import { visibleHistoryLanes } from '../history-timeline.ts';
import type { DiagramIncident } from '../incident-data.ts';
import { incidentLanes } from '../incident-timeline.ts';
import type { LaneDiagram } from '../lanes/lane-diagram.ts';
import type { DiagramOutage } from '../outage-bands.ts';
import type { VisibleTrace } from '../space-time/window.ts';
import { visibleTraceLanes } from '../space-time.ts';
import { type DiagramSteps, stepLanes } from '../step-lanes.ts';
import { packColumn, unpackColumn } from './columns.ts';

export type Scene =
  | { readonly kind: 'run'; readonly data: VisibleTrace; readonly outages: readonly DiagramOutage[] }
  | { readonly kind: 'history'; readonly data: VisibleHistory }
  | { readonly kind: 'incident'; readonly data: DiagramIncident }
  | { readonly kind: 'steps'; readonly data: DiagramSteps };

/**
 * Removes the header and footer, which the page shows as HTML, and returns the sentence that describes the diagram's
 * extent.
 */
export function withoutCaptions(diagram: LaneDiagram): { readonly diagram: LaneDiagram; readonly extent: string } {
  const muted = diagram.head.filter(({ tone }) => tone === 'muted').map(({ text }) => text.replace(/(?<!\.)$/, '.'));
  return { diagram: { ...diagram, head: [], foot: [] }, extent: muted.join(' ') };
}

export function diagramOf(scene: Scene): LaneDiagram {
  switch (scene.kind) {
    case 'run':
      return visibleTraceLanes(scene.data, { title: 'Run', outages: scene.outages });
    case 'history':
      return visibleHistoryLanes(scene.data);
    case 'incident':
      return incidentLanes(scene.data);
    case 'steps':
      return stepLanes(scene.data);
  }
}

/** Longer strings are truncated wherever they are displayed, so they need not be embedded in full. */
const TEXT_LENGTH_MAX = 500;

/** Serializes the scene as JSON that is safe inside a script element. */
export function packScene(scene: Scene): string {
  const truncate = (_: string, value: unknown): unknown =>
    typeof value === 'string' ? oneLine(value, TEXT_LENGTH_MAX) : value;
  return JSON.stringify(packColumn([scene]), truncate).replaceAll('<', String.raw`\u003c`);
}

export function unpackScene(text: string): Scene {
  return unpackColumn(JSON.parse(text))[0] as Scene;
}
