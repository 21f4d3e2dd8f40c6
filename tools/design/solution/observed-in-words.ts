/**
 * The results of the simulated runs, as a sentence and as evidence.
 */

import { plural } from '../../../src/kernel/format.ts';
import type { Evidence } from '../../../src/runtime/schemas/answer.ts';
import type { Exploration } from './exploration.ts';
import type { Observation, ObservedRun } from './observe.ts';

/** The nodes whose writes count; in a partition, those on one side. */
type Side = (node: number) => boolean;

/** Empty if nothing was run. */
export function whatRunsShowed(observation: Observation | undefined, side: Side = () => true): string {
  if (observation === undefined) return '';
  const { runs, broken } = observation;
  const writes = runs.flatMap(({ meanwhile }) => meanwhile.filter(({ node }) => side(node)));
  const breach = broken.length === 0 ? '' : ` Broken: ${broken.join(', ')}.`;
  const count = plural(runs.length, 'simulated run');
  if (writes.length === 0) return ` In ${count}, no write succeeded during the fault.${breach}`;
  const typicalMs = medianOf(writes.map(({ tookMs }) => tookMs));
  return ` In ${count}, ${plural(writes.length, 'write')} succeeded: median ${rounded(typicalMs)} ms, longest gap ${longestGap(runs)} ms.${breach}`;
}

function longestGap(runs: readonly ObservedRun[]): number {
  return rounded(Math.max(...runs.map(({ pauseMs }) => pauseMs)));
}

export function medianOf(values: readonly number[]): number {
  const sorted = [...values].sort((a, b) => a - b);
  return sorted[Math.floor(sorted.length / 2)] ?? 0;
}

/** Rounded to two digits; a few runs justify no more. */
export function rounded(ms: number): number {
  return Number(ms.toPrecision(2));
}

export function simulationEvidence(observations: readonly Observation[]): Evidence[] {
  if (observations.length === 0) return [];
  const runs = observations.flatMap((observation) => observation.runs);
  const broken = [...new Set(observations.flatMap((observation) => observation.broken))];
  const events = runs.reduce((sum, run) => sum + run.events, 0);
  return [
    {
      kind: 'simulation',
      claim: broken.length === 0 ? 'no property broke in any scenario' : `broken: ${broken.join(', ')}`,
      method: `${plural(observations.length, 'scenario')}, ${observations[0]?.runs.length} seeds each; checked: safety at every step, the client history, progress afterwards`,
      result: `${plural(runs.length, 'run')}, ${events} events`,
    },
  ];
}

export function explorationEvidence({ protocol, held, broken, call, isExhaustive, states }: Exploration): Evidence {
  return {
    kind: 'exploration',
    claim:
      broken.length > 0
        ? `${protocol} breaks ${broken.join(', ')}`
        : `within the bounds, every schedule of ${protocol} keeps ${held.join(', ')}`,
    method: call,
    result: `${states} states, ${isExhaustive ? 'all of them' : 'not all of them'}`,
  };
}

/** For the proof: what was explored, and that larger clusters were not covered. */
export function exploredInWords(explorations: readonly Exploration[]): string {
  if (explorations.length === 0) return 'Not model-checked for this answer.';
  const each = explorations.map(({ protocol, isExhaustive, states, bounds }) => {
    const extent = isExhaustive ? 'every schedule' : 'some schedules';
    return `${extent} of ${protocol} with ${bounds} (${states} states)`;
  });
  return `Model-checked: ${each.join('; ')}. Larger clusters rest on the argument alone.`;
}
