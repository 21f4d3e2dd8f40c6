/**
 * The steps of a counterexample, side by side: a lane for each process and variable with its values, arrows from where a
 * step comes, a red line where the property broke.
 */
import { oneLine } from './event-words.ts';
import type { Arrow, LanePicture, Mark, Span } from './lanes/lane-picture.ts';
import { renderLanes } from './lanes/render-lanes.ts';

export interface DrawnSteps {
  readonly title: string;
  /** What broke, as a sentence. */
  readonly breach: string;
  /** The name of what broke. */
  readonly property: string;
  readonly lanes: readonly DrawnLane[];
  /** The first is the initial state. */
  readonly steps: readonly DrawnStep[];
  /** The step that follows the last one, forever. */
  readonly backTo?: number;
}

export interface DrawnLane {
  readonly name: string;
  /** By step: its values after it. */
  readonly states: readonly (readonly string[])[];
}

export interface DrawnStep {
  readonly text: string;
  /** The lane of who takes it. */
  readonly by?: number;
  readonly from?: number;
}

export const STEP_PX = 150;
const LANE_PX = 56;
const BAND_PX = 22;
export const STEPS_MAX = 200;

export function renderStepLanes(drawn: DrawnSteps): string {
  return renderLanes(stepLanes(drawn)).svg;
}

export function stepLanes({ title, breach, property, lanes, steps, backTo }: DrawnSteps): LanePicture {
  const shown = steps.slice(0, STEPS_MAX);
  const left = steps.length - shown.length;
  const lengthPx = shown.length * STEP_PX;
  const notes = [
    ...(left > 0 ? [`${left} more steps are not drawn.`] : []),
    ...(backTo === undefined ? [] : [`After the last step, it goes on with step ${backTo}, again and again.`]),
  ];
  return {
    title: oneLine(title),
    head: [
      { text: oneLine(title), tone: 'title' },
      { text: oneLine(breach), tone: 'alarm' },
      ...notes.map((text) => ({ text, tone: 'quiet' }) as const),
    ],
    lanes: lanes.map(({ name }) => ({ name: oneLine(name, 22), heightPx: LANE_PX })),
    lengthPx,
    ticksOf: (_, gapPx) =>
      shown
        .map(({ text }, index) => ({ xPx: xOf(index), text: `${index} ${oneLine(text, 20)}` }))
        .filter((_tick, index) => index % Math.ceil((1.4 * gapPx) / STEP_PX) === 0),
    spans: lanes.flatMap((lane, number) => spansOf(lane, number, shown.length)),
    arrows: shown.flatMap(arrowOf),
    marks: shown.flatMap(markOf),
    moments:
      left > 0 ? [] : [{ xPx: xOf(shown.length - 1), label: oneLine(property, 40), hover: () => oneLine(breach) }],
    foot: [],
  };
}

/** The middle of the lines of a step; its new values begin there. */
function xOf(step: number): number {
  return step * STEP_PX + 40;
}

/** A band for as long as the values stay as they are. */
function spansOf({ states }: DrawnLane, lane: number, steps: number): Span[] {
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
      look: { tone: first === 0 ? 'plain' : 'strong' },
      labels: [values.join(', '), changed.join(', ')],
      hover: () => values.join('\n'),
    });
    first = end;
  }
  return spans;
}

function arrowOf({ text, by, from }: DrawnStep, step: number): Arrow[] {
  if (by === undefined || from === undefined) return [];
  const side = Math.sign(by - from) * (BAND_PX / 2 + 1);
  return [
    {
      from: { lane: from, xPx: xOf(step) - 30, yPx: LANE_PX / 2 + side },
      to: { lane: by, xPx: xOf(step), yPx: LANE_PX / 2 - side },
      look: { tone: 'message' },
      hover: () => oneLine(text),
      end: 'arrived',
    },
  ];
}

function markOf({ text, by }: DrawnStep, step: number): Mark[] {
  if (by === undefined) return [];
  return [
    { lane: by, xPx: xOf(step), yPx: (LANE_PX - BAND_PX) / 2, look: { tone: 'dot' }, hover: () => oneLine(text) },
  ];
}
