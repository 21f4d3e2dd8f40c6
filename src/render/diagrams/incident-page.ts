/**
 * A page around the timeline of an incident that somebody opens from a file: the cause, the picture with pan and zoom,
 * the lines that show it, what happened in a few words, and what to do. Everything is there without the script too.
 */
import type { DrawnIncident } from './drawn-incident.ts';
import { oneLine } from './event-words.ts';
import { decisiveOf, incidentLanes, wholeOf } from './incident-timeline.ts';
import { renderHtmlPage, section, table } from './page/html-page.ts';
import { FIGURE_STYLE, lanesFigure } from './page/lanes-figure.ts';
import { LANES_SCRIPT } from './page/page-script.generated.ts';
import { escapeXml } from './xml.ts';

export interface IncidentPage {
  readonly title: string;
  readonly incident: DrawnIncident;
  /** What happened, a line for each thing. */
  readonly story: readonly string[];
  readonly recovery: readonly string[];
  readonly resolution: readonly string[];
  /** Other causes that are possible. */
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
  const body = [
    `<h1>${escapeXml(title)}</h1>`,
    `<p class="cause${incident.isFailure ? ' failure' : ''}">${escapeXml(oneLine(incident.sentence, TEXT_LENGTH_MAX))}</p>`,
    listSection('What to do now', recovery, 'ol'),
    lanesFigure({
      scene: { kind: 'incident', drawn: wholeOf(incident) },
      still: incidentLanes(decisiveOf(incident), title),
      label: 'Who led and what was down over time',
    }),
    lines.length === 0 ? '' : section('Lines that show it', table(['', 'Line', 'Text'], lines)),
    listSection('What happened', story, 'ul'),
    listSection('Also possible', others, 'ul'),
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
