/**
 * A standalone HTML page for an incident: the summary, the timeline with pan and zoom, the steps to take, the supporting
 * log lines, and a short narrative. All content is also readable without JavaScript.
 */

import { escapeXml } from '../../kernel/escape-xml.ts';
import { oneLine } from './describe-event.ts';
import type { DiagramIncident } from './incident-data.ts';
import { incidentLanes, withKeyEventsOnly } from './incident-timeline.ts';
import { renderHtmlPage, section, table } from './page/html-page.ts';
import { FIGURE_STYLE, lanesFigure } from './page/lanes-figure.ts';
import { LANES_SCRIPT } from './page/page-script.generated.ts';

export interface IncidentPage {
  readonly title: string;
  readonly incident: DiagramIncident;
  readonly summary: string;
  readonly isFailure: boolean;
  /** The narrative, one line per event. */
  readonly story: readonly string[];
  /** The remedy of the summary, and then the steps of the recovery. */
  readonly recovery: readonly string[];
  readonly resolution: readonly string[];
  /** Other possible causes. */
  readonly others: readonly string[];
}

const TEXT_LENGTH_MAX = 1000;

export function renderIncidentPage(page: IncidentPage): string {
  const { title, summary, isFailure, incident, story, recovery, resolution, others } = page;
  const lines = incident.evidence.map(({ place, text }, index) => [
    `${index + 1}`,
    oneLine(place, TEXT_LENGTH_MAX),
    oneLine(text, TEXT_LENGTH_MAX),
  ]);
  const body = [
    `<h1>${escapeXml(title)}</h1>`,
    `<p class="cause${isFailure ? ' failure' : ''}">${escapeXml(oneLine(summary, 2 * TEXT_LENGTH_MAX))}</p>`,
    lanesFigure({
      scene: { kind: 'incident', data: incident },
      staticDiagram: incidentLanes(withKeyEventsOnly(incident)),
      label: 'Leaders, faults, outages and rates over time',
    }),
    listSection('What to do now', recovery, 'ol'),
    lines.length === 0 ? '' : section('Evidence', table(['', 'Line', 'Text'], lines)),
    listSection('What happened', story, 'ul'),
    listSection('Other possible causes', others, 'ul'),
    listSection('How to prevent it', resolution, 'ul'),
  ];
  return renderHtmlPage({ title, style: STYLE, body, scripts: [LANES_SCRIPT] });
}

const STYLE = [
  FIGURE_STYLE,
  '.cause{font-size:1rem;max-width:75em;border-left:4px solid #1a7f37;padding:2px 0 2px 12px}',
  '.cause.failure{border-color:var(--alarm)}',
  'ul{margin:0;padding-left:20px}',
  'td{overflow-wrap:anywhere}',
].join('\n');

function listSection(heading: string, items: readonly string[], tag: 'ol' | 'ul'): string {
  if (items.length === 0) return '';
  const lines = items.map((item) => `<li>${escapeXml(oneLine(item, TEXT_LENGTH_MAX))}</li>`);
  return section(heading, `<${tag}>\n${lines.join('\n')}\n</${tag}>`);
}
