/**
 * Whose clock jumped: a node that compares its clock with its own work (a Sentinel in tilt mode) sees the same when
 * it stood still. It was the clock if its stamps went back, or if the others, whose logs are here, never missed it.
 */

import { CLOCK_STEP_MIN_MS } from '../thresholds.ts';
import type { Incident, IncidentEvent } from '../timeline/incident.ts';
import { spansIn } from '../timeline/node-clock.ts';
import type { Disturbance } from './disturbances.ts';

export function findClockJumps(
  { events, writers }: Pick<Incident, 'events' | 'writers'>,
  disturbances: readonly Disturbance[],
): readonly IncidentEvent[] {
  const told = events.filter(({ type, details }) => type === 'clock_jump' && details.kind === 'tilt');
  const wentBack = writers.map(
    ({ writer, isReversed }) =>
      !isReversed && spansIn(writer.clock.steps).some(({ fromMs, untilMs }) => fromMs - untilMs > CLOCK_STEP_MIN_MS),
  );
  const disturbed = new Set(disturbances.map(({ node }) => node));
  return told.filter(({ node, system }) => {
    if (wentBack[node] === true) return true;
    const hasWitness = writers.some(({ writer }, other) => other !== node && writer.systems.has(system));
    return hasWitness && !disturbed.has(node);
  });
}
