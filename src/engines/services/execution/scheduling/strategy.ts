/**
 * The scheduling strategy, as a pure function from the enabled points to a choice. By default an actor continues until it
 * ends or blocks, and its points keep their order. The choice also lists its alternatives, from which branching.ts
 * derives further schedules.
 */
import { APPLIES_TO } from '../../model/deviations.ts';
import { type Choice, type Deviation, isMatch, type Message } from '../../model/schedule.ts';

export interface Offer<Point> {
  readonly point: Point;
  /** An `overtaken` point runs only when no other can. A `waiting` point runs only after a switch to its actor. */
  readonly status: 'ready' | 'overtaken' | 'waiting';
}

export interface History<Point> {
  /** The actor that would be preempted if another ran now. */
  readonly running: string | undefined;
  readonly unreached: readonly Deviation[];
  readonly positionOf: (point: Point) => string;
  /** The number of earlier exchanges that match the deviation's text. */
  readonly matchesOf: (deviation: Deviation) => number;
}

export interface Decision<Point> {
  readonly point: Point;
  readonly choice: Choice;
  readonly deviation: Deviation | undefined;
}

/** `offers` are sorted by priority. */
export function choose<Point extends Message & { readonly task: number }>(
  offers: readonly Offer<Point>[],
  history: History<Point>,
): Decision<Point> | undefined {
  const { point } =
    offers.find(({ status }) => status === 'ready') ?? offers.find(({ status }) => status === 'overtaken') ?? {};
  if (point === undefined) return undefined;
  const others = offers.filter((offer) => offer.point !== point);
  const choice = {
    rivals: [...new Set(others.map((offer) => offer.point.actor))].filter((actor) => actor !== point.actor),
    siblings: others.flatMap(({ point: { actor, task }, status }) =>
      actor === point.actor && status === 'ready' ? task : [],
    ),
    isFree: history.running !== point.actor,
  };
  return {
    point,
    choice,
    deviation: history.unreached.find((deviation, index) => isDue(deviation, index, point, history)),
  };
}

/** The deviations of a search happen in their order. Those of a scenario may be listed in any order. */
function isDue<Point extends Message>(
  deviation: Deviation,
  index: number,
  point: Point,
  history: History<Point>,
): boolean {
  if (deviation.actor !== point.actor || !APPLIES_TO[deviation.kind](point)) return false;
  return deviation.position === undefined
    ? isMatch(deviation, point) && deviation.occurrence === 1 + history.matchesOf(deviation)
    : index === 0 && deviation.position === history.positionOf(point);
}
