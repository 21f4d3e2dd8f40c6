/**
 * A standalone HTML page for an incident: the cause, the timeline with pan and zoom, the supporting log lines, a short
 * narrative, and recovery steps. All content is also readable without JavaScript.
 */

import { escapeXml } from '../../kernel/escape-xml.ts';
import type { Outage } from '../../kernel/outage.ts';
import { oneLine } from './describe-event.ts';
import type { DiagramIncident, MessageStrip, ServiceLane } from './incident-data.ts';
import { incidentLanes, withFullRange, withKeyEventsOnly } from './incident-timeline.ts';
import { stripsFigure } from './message-strips.ts';
import { outageFigure } from './outage-timeline.ts';
import { renderHtmlPage, section, table } from './page/html-page.ts';
import { FIGURE_STYLE, lanesFigure } from './page/lanes-figure.ts';
import { LANES_SCRIPT } from './page/page-script.generated.ts';
import { serviceLanesFigure } from './service-lanes.ts';

export interface IncidentPage {
  readonly title: string;
  readonly incident: DiagramIncident;
  readonly outages?: readonly Outage[];
  readonly services?: readonly ServiceLane[];
  readonly strips?: readonly MessageStrip[];
  /** The narrative, one line per event. */
  readonly story: readonly string[];
  readonly recovery: readonly string[];
  readonly resolution: readonly string[];
  /** Other possible causes. */
  readonly others: readonly string[];
}

const TEXT_LENGTH_MAX = 1000;

export function renderIncidentPage(page: IncidentPage): string {
  const { title, incident, story, recovery, resolution, others } = page;
  const lines = incident.evidence.map(({ place, text }, index) => [
    `${index + 1}`,
    oneLine(place, TEXT_LENGTH_MAX),
    oneLine(text, TEXT_LENGTH_MAX),
  ]);
  // The pods of a fleet have no leaders, so their lanes would be empty.
  const hasNodeLanes =
    (page.services ?? []).length === 0 || incident.leadershipPeriods.length + incident.faults.length > 0;
  const body = [
    `<h1>${escapeXml(title)}</h1>`,
    `<p class="cause${incident.isFailure ? ' failure' : ''}">${escapeXml(oneLine(incident.sentence, TEXT_LENGTH_MAX))}</p>`,
    // The lanes of services show their failed requests, which need not be writes.
    page.services?.length ? '' : outageFigure(page.outages ?? []),
    serviceLanesFigure(page.services ?? [], incident),
    stripsFigure(page.strips ?? [], page.outages ?? [], incident),
    listSection('What to do now', recovery, 'ol'),
    hasNodeLanes
      ? lanesFigure({
          scene: { kind: 'incident', data: withFullRange(incident) },
          staticDiagram: incidentLanes(withKeyEventsOnly(incident), title),
          label: 'Leadership and faults over time',
        })
      : '',
    lines.length === 0 ? '' : section('Evidence', table(['', 'Line', 'Text'], lines)),
    listSection('What happened', story, 'ul'),
    listSection('Other possible causes', others, 'ul'),
    listSection('How to prevent it', resolution, 'ul'),
  ];
  return renderHtmlPage({ title, style: STYLE, body, scripts: hasNodeLanes ? [LANES_SCRIPT] : [] });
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
