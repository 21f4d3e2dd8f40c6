/**
 * Renders the steps of a counterexample side by side: a lane per process or variable with its values, an arrow from the
 * origin of each step, and a red line at the violation.
 */
import { oneLine } from './describe-event.ts';
import type { Arrow, LaneDiagram, Mark, Span } from './lanes/lane-diagram.ts';
import { renderLanes } from './lanes/render-lanes.ts';

export interface DiagramSteps {
  readonly title: string;
  /** A sentence that describes the violation. */
  readonly violation: string;
  /** The name of the violated property. */
  readonly property: string;
  readonly lanes: readonly DiagramLane[];
  /** The first is the initial state. */
  readonly steps: readonly DiagramStep[];
  /** For a lasso, the step to which the last step loops back. */
  readonly backTo?: number;
}

export interface DiagramLane {
  readonly name: string;
  /** The lane's values after each step. */
  readonly states: readonly (readonly string[])[];
}

export interface DiagramStep {
  readonly text: string;
  /** The lane of the process that takes the step. */
  readonly by?: number;
  readonly from?: number;
}

export const STEP_PX = 150;
const LANE_PX = 56;
const BAND_PX = 22;
export const STEPS_MAX = 200;

export function renderStepLanes(counterexample: DiagramSteps): string {
  return renderLanes(stepLanes(counterexample)).svg;
}

export function stepLanes({ title, violation, property, lanes, steps, backTo }: DiagramSteps): LaneDiagram {
  const visible = steps.slice(0, STEPS_MAX);
  const omitted = steps.length - visible.length;
  const lengthPx = visible.length * STEP_PX;
  const notes = [
    ...(omitted > 0 ? [`${omitted} more steps are not shown.`] : []),
    ...(backTo === undefined ? [] : [`After the last step, the behavior loops back to step ${backTo} forever.`]),
  ];
  return {
    title: oneLine(title),
    head: [
      { text: oneLine(title), tone: 'title' },
      { text: oneLine(violation), tone: 'alarm' },
      ...notes.map((text) => ({ text, tone: 'muted' }) as const),
    ],
    lanes: lanes.map(({ name }) => ({ name: oneLine(name, 22), heightPx: LANE_PX })),
    lengthPx,
    ticksOf: (_, gapPx) =>
      visible
        .map(({ text }, index) => ({ xPx: xOf(index), text: `${index} ${oneLine(text, 20)}` }))
        .filter((_tick, index) => index % Math.ceil((1.4 * gapPx) / STEP_PX) === 0),
    spans: lanes.flatMap((lane, number) => spansOf(lane, number, visible.length)),
    arrows: visible.flatMap(arrowOf),
    marks: visible.flatMap(markOf),
    moments:
      omitted > 0
        ? []
        : [{ xPx: xOf(visible.length - 1), label: oneLine(property, 40), hover: () => oneLine(violation) }],
    foot: [],
  };
}

/** The x coordinate of a step, where its new values begin. */
function xOf(step: number): number {
  return step * STEP_PX + 40;
}

/** One band per run of unchanged values. */
function spansOf({ states }: DiagramLane, lane: number, steps: number): Span[] {
  const spans: Span[] = [];
  for (let first = 0; first < steps; ) {
    const values = states[first] ?? [];
    let end = first + 1;
    while (end < steps && states[end]?.join('\n') === values.join('\n')) end += 1;
    const before = states[first - 1] ?? [];
    const changed = values.filter((value, index) => value !== before[index]);
    spans.push({
      lane,
      fromPx: xOf(first),
      toPx: end === steps ? steps * STEP_PX : xOf(end) - 4,
      topPx: (LANE_PX - BAND_PX) / 2,
      heightPx: BAND_PX,
      style: { tone: first === 0 ? 'plain' : 'strong' },
      labels: [values.join(', '), changed.join(', ')],
      hover: () => values.join('\n'),
    });
    first = end;
  }
  return spans;
}

function arrowOf({ text, by, from }: DiagramStep, step: number): Arrow[] {
  if (by === undefined || from === undefined) return [];
  const edgeOffset = Math.sign(by - from) * (BAND_PX / 2 + 1);
  return [
    {
      from: { lane: from, xPx: xOf(step) - 30, yPx: LANE_PX / 2 + edgeOffset },
      to: { lane: by, xPx: xOf(step), yPx: LANE_PX / 2 - edgeOffset },
      style: { tone: 'message' },
      hover: () => oneLine(text),
      end: 'arrived',
    },
  ];
}

function markOf({ text, by }: DiagramStep, step: number): Mark[] {
  if (by === undefined) return [];
  return [
    { lane: by, xPx: xOf(step), yPx: (LANE_PX - BAND_PX) / 2, style: { tone: 'dot' }, hover: () => oneLine(text) },
  ];
}
