/** Formats simulation and model-checking results as sentences and as evidence. */

import { plural } from '../../../src/kernel/format.ts';
import type { Evidence } from '../../../src/runtime/schemas/common-fields.ts';
import type { Exploration } from './exploration.ts';
import type { Observation } from './observe.ts';

/** Selects the nodes whose writes count, such as one side of a partition. */
type NodeFilter = (node: number) => boolean;

/** Empty if nothing was run. Gives no times, because the runs have equal delays and clients that pause. */
export function describeRuns(observation: Observation | undefined, includesNode: NodeFilter = () => true): string {
  if (observation === undefined) return '';
  const { runs, violated } = observation;
  const writes = runs.flatMap(({ writesDuringFault }) => writesDuringFault.filter(({ node }) => includesNode(node)));
  const violations = violated.length === 0 ? '' : ` Violated: ${violated.join(', ')}.`;
  const count = plural(runs.length, 'simulated run');
  if (writes.length === 0) return ` In ${count}, no write succeeded during the fault.${violations}`;
  return ` In ${count}, ${plural(writes.length, 'write')} succeeded.${violations}`;
}

export function simulationEvidence(observations: readonly Observation[]): Evidence[] {
  if (observations.length === 0) return [];
  const runs = observations.flatMap((observation) => observation.runs);
  const violated = [...new Set(observations.flatMap((observation) => observation.violated))];
  const events = runs.reduce((sum, run) => sum + run.events, 0);
  return [
    {
      kind: 'simulation',
      claim: violated.length === 0 ? 'no property was violated in any scenario' : `violated: ${violated.join(', ')}`,
      method: `${plural(observations.length, 'scenario')} of one replica group, ${observations[0]?.runs.length} seeds each; checked: safety at every step, the client history, progress afterwards`,
      result: `${plural(runs.length, 'run')}, ${events} events`,
    },
  ];
}

export function explorationEvidence({ protocol, held, broken, call, isExhaustive, states }: Exploration): Evidence {
  return {
    kind: 'exploration',
    claim:
      broken.length > 0
        ? `${protocol} violates ${broken.join(', ')}`
        : `within the bounds, every schedule of ${protocol} satisfies ${held.join(', ')}`,
    method: call,
    result: `${states} states, ${isExhaustive ? 'exhaustive' : 'not exhaustive'}`,
  };
}

/** A sentence for the proof that states what was model-checked and that larger clusters were not. */
export function describeExplorations(explorations: readonly Exploration[]): string {
  if (explorations.length === 0) return 'Not model-checked.';
  const descriptions = explorations.map(({ protocol, isExhaustive, states, bounds }) => {
    const extent = isExhaustive ? 'every schedule' : 'some schedules';
    return `${extent} of ${protocol} with ${bounds} (${states} states)`;
  });
  return `Model-checked: ${descriptions.join('; ')}. For larger clusters, only the proof applies.`;
}
