/**
 * The shown run as timeline, diagrams and logs.
 */

import { single } from '../../src/engines/simulator/counterexample.ts';
import { explainViolation } from '../../src/engines/simulator/explanation.ts';
import { describeFault } from '../../src/engines/simulator/faults/describe-fault.ts';
import type { Prepared } from '../../src/engines/simulator/prepare.ts';
import { replayToken } from '../../src/engines/simulator/replay-token.ts';
import { timelineOf } from '../../src/engines/simulator/timeline.ts';
import { defined } from '../../src/kernel/defined.ts';
import { millisecondsText } from '../../src/kernel/time-text.ts';
import type { Verdict } from '../../src/kernel/verdict.ts';
import { renderRunSequence } from '../../src/render/diagrams/run-sequence.ts';
import { renderShiviz } from '../../src/render/diagrams/shiviz.ts';
import { renderSpaceTime } from '../../src/render/diagrams/space-time.ts';
import { renderSpaceTimePage } from '../../src/render/diagrams/space-time-page.ts';
import type { SimulationReport, SimulationToolRequest } from './schema.ts';
import type { ShownRun } from './shown-run.ts';

export type Drawing = Pick<
  SimulationReport,
  'faults' | 'timeline' | 'diagram' | 'space_time_svg' | 'page_html' | 'shiviz' | 'events'
>;

/** How much of the run is described: messages of the diagram, moments of the timeline, faults. */
const TOLD = {
  concise: { messages: 12, moments: 16, faults: 10 },
  detailed: { messages: 60, moments: 40, faults: Number.POSITIVE_INFINITY },
};

export function drawRun(
  shown: ShownRun,
  prepared: Prepared,
  verdict: Verdict,
  { include, response_format: format }: Pick<SimulationToolRequest, 'include' | 'response_format'>,
): Drawing {
  const told = TOLD[format];
  const { trace, seed } = shown;
  const { definition, names, request } = prepared;
  const title = `${definition.title}, ${request.nodes} nodes, seed ${seed}`;
  const only = <Value>(name: SimulationToolRequest['include'][number], make: () => Value): Value | undefined =>
    include.includes(name) ? make() : undefined;
  return {
    faults: shortened(
      shown.faults.map((fault) => describeFault(fault, names)),
      told.faults,
    ),
    timeline: timelineOf(trace, told.moments).entries.map(({ atUs, text }) => `${millisecondsText(atUs)} ms: ${text}`),
    diagram: renderRunSequence(trace, told.messages),
    ...defined({
      space_time_svg: only('space_time_svg', () => renderSpaceTime(trace, { title })),
      page_html: only('page_html', () => {
        const { entries, leftOut } = timelineOf(trace);
        return renderSpaceTimePage({
          title,
          verdict,
          trace,
          timeline: entries,
          timelineLeftOut: leftOut,
          ...defined({ explanation: explainViolation(trace) }),
          reproduce: replayCommand(prepared, seed),
        });
      }),
      shiviz: only('shiviz', () => renderShiviz(trace).log),
      events: only('events', () => trace.events.map((event) => JSON.stringify(event))),
    }),
  };
}

function shortened(lines: readonly string[], linesMax: number): string[] {
  if (lines.length <= linesMax) return [...lines];
  const rest = `and ${lines.length - linesMax} more; "response_format":"detailed" lists them`;
  return [...lines.slice(0, linesMax), rest];
}

function replayCommand({ request }: Prepared, seed: number): string {
  return `quorate simulate --replay ${replayToken(single(request, seed))}`;
}
