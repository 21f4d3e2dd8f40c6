/** Renders the displayed run as a timeline, diagrams and logs. */

import { explainViolation } from '../../src/engines/simulator/explanation.ts';
import { describeFault } from '../../src/engines/simulator/faults/describe-fault.ts';
import { findLostCommit } from '../../src/engines/simulator/lost-commit.ts';
import type { PreparedSimulation } from '../../src/engines/simulator/prepare.ts';
import { replayToken } from '../../src/engines/simulator/replay-token.ts';
import { timelineOf } from '../../src/engines/simulator/timeline.ts';
import { defined } from '../../src/kernel/defined.ts';
import { formatMilliseconds } from '../../src/kernel/format-time.ts';
import { summaryOf } from '../../src/kernel/render-answer.ts';
import type { Verdict } from '../../src/kernel/verdict.ts';
import { conclusionOf } from '../../src/render/diagrams/conclusion.ts';
import { renderRunSequence } from '../../src/render/diagrams/run-sequence.ts';
import { renderShiviz } from '../../src/render/diagrams/shiviz.ts';
import { renderSpaceTime } from '../../src/render/diagrams/space-time.ts';
import { renderSpaceTimePage } from '../../src/render/diagrams/space-time-page.ts';
import type { DisplayedRun } from './displayed-run.ts';
import type { SimulationReport, SimulationToolRequest } from './schema.ts';

export type RenderedRun = Pick<
  SimulationReport,
  'faults' | 'timeline' | 'diagram' | 'space_time_svg' | 'page_html' | 'shiviz' | 'events'
>;

/** Output limits per format: diagram messages, timeline entries and faults. */
const LIMITS = {
  concise: { messages: 12, entries: 16, faults: 10 },
  detailed: { messages: 60, entries: 40, faults: Number.POSITIVE_INFINITY },
};

export function renderRun(
  displayed: DisplayedRun,
  prepared: PreparedSimulation,
  verdict: Verdict,
  { include, response_format: format }: Pick<SimulationToolRequest, 'include' | 'response_format'>,
): RenderedRun {
  const limits = LIMITS[format];
  const { description, outages } = displayed;
  const trace = { ...displayed.trace, ...defined({ lostCommit: findLostCommit(displayed.trace) }) };
  const { definition, names, request } = prepared;
  const title = `${definition.title}, ${request.nodes} nodes: ${description}`;
  const ifIncluded = <Value>(name: SimulationToolRequest['include'][number], make: () => Value): Value | undefined =>
    include.includes(name) ? make() : undefined;
  return {
    faults: truncateList(
      displayed.faults.map((fault) => describeFault(fault, names)),
      limits.faults,
    ),
    timeline: timelineOf(trace, limits.entries).entries.map(
      ({ atUs, text }) => `${formatMilliseconds(atUs)} ms: ${text}`,
    ),
    diagram: renderRunSequence(trace, limits.messages),
    ...defined({
      space_time_svg: ifIncluded('space_time_svg', () =>
        renderSpaceTime(trace, { title, outages, conclusion: conclusionOf(verdict) }),
      ),
      page_html: ifIncluded('page_html', () => {
        const { entries, omitted } = timelineOf(trace);
        const explanation = explainViolation(trace);
        return renderSpaceTimePage({
          title,
          verdict: { verdict: verdict.verdict, summary: summaryOf(verdict) },
          outages,
          trace,
          timeline: entries,
          timelineOmitted: omitted,
          ...defined({
            explanation: explanation && { ...explanation, summary: `The steps that violate "${explanation.property}"` },
          }),
          reproduce: `quorate simulate --replay ${replayToken(displayed.replay)}`,
        });
      }),
      shiviz: ifIncluded('shiviz', () => renderShiviz(trace).log),
      events: ifIncluded('events', () => trace.events.map((event) => JSON.stringify(event))),
    }),
  };
}

function truncateList(lines: readonly string[], linesMax: number): string[] {
  if (lines.length <= linesMax) return [...lines];
  const rest = `and ${lines.length - linesMax} more, which the detailed result lists`;
  return [...lines.slice(0, linesMax), rest];
}
