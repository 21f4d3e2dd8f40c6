/**
 * A standalone HTML page for a simulated run: the space-time diagram with pan and zoom, the explanation of any
 * violation, tables of the timeline and faults, and the command that reproduces the run. All content is also readable
 * without JavaScript.
 */

import { escapeXml } from '../../kernel/escape-xml.ts';
import { formatThousands, formatTime } from '../../kernel/format-time.ts';
import { CHART_FIGURE_STYLE } from './chart/chart-style.ts';
import { describeFault, nameOf } from './describe-event.ts';
import { panelsHtml } from './lanes/panels.ts';
import type { DiagramOutage } from './outage-bands.ts';
import { renderHtmlPage, section, table } from './page/html-page.ts';
import { FIGURE_STYLE, lanesFigure } from './page/lanes-figure.ts';
import { PAGE_EVENTS_MAX } from './page/page-limits.ts';
import { LANES_SCRIPT } from './page/page-script.generated.ts';
import { VERDICT_STYLE, type VerdictBanner, verdictBanner } from './page/verdict-banner.ts';
import type { SequenceDiagram } from './sequence-diagram.ts';
import { SEQUENCE_STYLE, sequenceFigure } from './sequence-svg.ts';
import { logPanels } from './space-time/log-panels.ts';
import { type TimeWindow, type VisibleTrace, visibleTrace } from './space-time/window.ts';
import { visibleTraceLanes } from './space-time.ts';
import type { DiagramFault, DiagramState, DiagramTrace } from './trace-data.ts';

export interface SpaceTimePage {
  readonly title: string;
  /** The verdict of the whole simulation. The page shows one of its runs. */
  readonly verdict?: VerdictBanner;
  /** Those of this run, worst first. */
  readonly outages?: readonly DiagramOutage[];
  readonly trace: DiagramTrace;
  /** The key events, in order. */
  readonly timeline: readonly PageRow[];
  /** The number of events omitted from the timeline. */
  readonly timelineOmitted?: number;
  /** The explanation of a violation. */
  readonly explanation?: { readonly summary: string; readonly steps: readonly PageRow[] };
  /** The command that reproduces the run. */
  readonly reproduce: string;
  readonly window?: TimeWindow;
  /** Markup above the diagram. The explanation then follows it. */
  readonly opening?: string;
  /** A short run, whose events may all share one instant. */
  readonly sequence?: SequenceDiagram | undefined;
  /** Markup below the diagram, which replaces the table of faults. */
  readonly sections?: readonly string[];
}

export interface PageRow {
  readonly atUs: number;
  readonly text: string;
}

const FAULTS_MAX = 200;

export function renderSpaceTimePage(page: SpaceTimePage): string {
  const { title, trace, timeline, timelineOmitted = 0, explanation, reproduce, opening, sequence } = page;
  const omittedNote = timelineOmitted > 0 ? `<p>${formatThousands(timelineOmitted)} minor events are omitted.</p>` : '';
  const panels = logPanels(trace);
  const steps = explanation === undefined ? '' : explanationSection(explanation);
  const hasLanes = sequence === undefined || trace.events.some(({ kind }) => kind === 'message');
  const body = [
    `<h1>${escapeXml(title)}</h1>`,
    ...(page.verdict === undefined ? [] : [verdictBanner(page.verdict)]),
    opening === undefined ? '' : opening + steps,
    sequence === undefined ? '' : sequenceFigure(sequence),
    hasLanes ? interactiveFigure(page) : '',
    panels.length === 0 ? '' : section('Logs', panelsHtml(panels)),
    opening === undefined ? steps : '',
    ...(page.sections ?? [section('Faults', faultTable(trace))]),
    section(
      'Timeline',
      timeline.length === 0
        ? '<p>No key events.</p>'
        : table(
            ['Time', 'What happened'],
            timeline.map(({ atUs, text }) => [formatTime(atUs), text]),
          ) + omittedNote,
    ),
    section('Reproduce this run', `<pre><code>${escapeXml(reproduce)}</code></pre>`),
  ];
  return renderHtmlPage({
    title,
    style: [FIGURE_STYLE, VERDICT_STYLE, CHART_FIGURE_STYLE, SEQUENCE_STYLE].join('\n'),
    body,
    scripts: hasLanes ? [LANES_SCRIPT] : [],
  });
}

function interactiveFigure({ title, trace, window, outages = [] }: SpaceTimePage): string {
  const visible = visibleTrace(trace, window, PAGE_EVENTS_MAX);
  return lanesFigure({
    scene: { kind: 'run', data: trimForDiagram(visible), outages },
    staticDiagram: visibleTraceLanes(visible, { title, outages }),
    label: 'Messages, roles and faults over time',
  });
}

/**
 * Drops the log and blanks the previous state of each change. They make up most of a long run, and the diagram only
 * needs to know whether there was a previous state.
 */
function trimForDiagram(trace: VisibleTrace): VisibleTrace {
  const events = trace.events.map((event) => (event.kind === 'state' ? withoutDetails(event) : event));
  return { ...trace, events };
}

function withoutDetails(event: DiagramState): DiagramState {
  const { log: _, ...state } = event;
  return state.before === undefined ? state : { ...state, before: '' };
}

function explanationSection({ summary, steps }: NonNullable<SpaceTimePage['explanation']>): string {
  const items = steps.map(({ atUs, text }) => `<li><b>${escapeXml(formatTime(atUs))}</b> ${escapeXml(text)}</li>`);
  return `<section class="violation"><h2>${escapeXml(summary)}</h2>\n<ol>\n${items.join('\n')}\n</ol></section>`;
}

function faultTable({ events, names, endUs }: DiagramTrace): string {
  const faults = events.filter((event): event is DiagramFault => event.kind === 'fault');
  if (faults.length === 0) return '<p>None.</p>';
  const lines = faults.slice(0, FAULTS_MAX).map((fault) => {
    const { atUs, untilUs, nodes } = fault;
    const until = untilUs === undefined || untilUs > endUs ? '' : formatTime(untilUs);
    const where = nodes.length === 0 ? 'the network' : nodes.map((node) => nameOf(node, names)).join(', ');
    return [formatTime(atUs), until, where, describeFault(fault, names)];
  });
  const more =
    faults.length > FAULTS_MAX ? `<p>${formatThousands(faults.length - FAULTS_MAX)} more faults are omitted.</p>` : '';
  return table(['From', 'Until', 'Where', 'Fault'], lines) + more;
}
