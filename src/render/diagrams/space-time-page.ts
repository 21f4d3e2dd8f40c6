/**
 * A page around a space-time diagram that somebody opens from a file: the picture with pan and zoom, why a property was
 * violated, the timeline and the faults as tables, and the command that repeats the run. Everything is there without
 * the script too.
 */

import { grouped, timeText } from '../../kernel/time-text.ts';
import type { DrawnFault, DrawnTrace } from './drawn-trace.ts';
import { faultWords, nameOf } from './event-words.ts';
import { renderHtmlPage, section, table } from './page/html-page.ts';
import { FIGURE_STYLE, lanesFigure } from './page/lanes-figure.ts';
import { LANES_SCRIPT } from './page/page-script.generated.ts';
import { PAGE_EVENTS_MAX } from './page/scene.ts';
import { VERDICT_STYLE, type VerdictBanner, verdictBanner } from './page/verdict-banner.ts';
import { type ShownTrace, shownTrace, type TimeWindow } from './space-time/window.ts';
import { spaceTimeLanes } from './space-time.ts';
import { escapeXml } from './xml.ts';

export interface SpaceTimePage {
  readonly title: string;
  /** The verdict of the whole simulation, of which the page draws one run. */
  readonly verdict?: VerdictBanner;
  readonly trace: DrawnTrace;
  /** The decisive moments, in order. */
  readonly timeline: readonly PageRow[];
  /** Decisive moments that are not in the timeline. */
  readonly timelineLeftOut?: number;
  /** Why a property was violated. */
  readonly explanation?: { readonly summary: string; readonly steps: readonly PageRow[] };
  /** The command that repeats the run. */
  readonly reproduce: string;
  readonly window?: TimeWindow;
}

export interface PageRow {
  readonly atUs: number;
  readonly text: string;
}

const FAULTS_MAX = 200;
const STILL_EVENTS_MAX = 600;

export function renderSpaceTimePage(page: SpaceTimePage): string {
  const { title, trace, timeline, timelineLeftOut = 0, explanation, reproduce, window } = page;
  const left = timelineLeftOut > 0 ? `<p>${grouped(timelineLeftOut)} minor events are left out.</p>` : '';
  const body = [
    `<h1>${escapeXml(title)}</h1>`,
    ...(page.verdict === undefined ? [] : [verdictBanner(page.verdict)]),
    explanation === undefined ? '' : explanationSection(explanation),
    lanesFigure({
      scene: { kind: 'run', drawn: pictured(shownTrace(trace, window, PAGE_EVENTS_MAX)) },
      still: spaceTimeLanes(trace, { title, eventsMax: STILL_EVENTS_MAX, ...(window === undefined ? {} : { window }) }),
      label: 'Messages, roles and faults over time',
    }),
    section(
      'Timeline',
      timeline.length === 0
        ? '<p>No decisive events.</p>'
        : table(
            ['Time', 'What happened'],
            timeline.map(({ atUs, text }) => [timeText(atUs), text]),
          ) + left,
    ),
    section('Faults', faultTable(trace)),
    section('Repeat this run', `<pre><code>${escapeXml(reproduce)}</code></pre>`),
  ];
  return renderHtmlPage({ title, style: `${FIGURE_STYLE}\n${VERDICT_STYLE}`, body, scripts: [LANES_SCRIPT] });
}

/** The state before a change is the largest part of a long run, and stands in no picture: only whether there was one. */
function pictured(trace: ShownTrace): ShownTrace {
  const events = trace.events.map((event) =>
    event.kind === 'state' && event.before !== undefined ? { ...event, before: '' } : event,
  );
  return { ...trace, events };
}

function explanationSection({ summary, steps }: NonNullable<SpaceTimePage['explanation']>): string {
  const items = steps.map(({ atUs, text }) => `<li><b>${escapeXml(timeText(atUs))}</b> ${escapeXml(text)}</li>`);
  return `<section class="violation"><h2>${escapeXml(summary)}</h2>\n<ol>\n${items.join('\n')}\n</ol></section>`;
}

function faultTable({ events, names, endUs }: DrawnTrace): string {
  const faults = events.filter((event): event is DrawnFault => event.kind === 'fault');
  if (faults.length === 0) return '<p>None.</p>';
  const lines = faults.slice(0, FAULTS_MAX).map((fault) => {
    const { atUs, untilUs, nodes } = fault;
    const until = untilUs === undefined || untilUs > endUs ? '' : timeText(untilUs);
    const where = nodes.length === 0 ? 'the network' : nodes.map((node) => nameOf(node, names)).join(', ');
    return [timeText(atUs), until, where, faultWords(fault, names)];
  });
  const more =
    faults.length > FAULTS_MAX ? `<p>${grouped(faults.length - FAULTS_MAX)} more faults are left out.</p>` : '';
  return table(['From', 'Until', 'Where', 'Fault'], lines) + more;
}
