/**
 * The brief form of a check: what became of each property, how much was explored within which bounds, and the path to
 * the first breach. What each step changes, the diagram and the token that replays the path are long, and in the
 * concise answer.
 */
import type { BriefAnswer } from '../../src/kernel/brief-answer.ts';
import type { ModelCheckAnswer } from './schema.ts';

type Counterexample = NonNullable<ModelCheckAnswer['counterexample']>;
type Sweep = NonNullable<ModelCheckAnswer['sweep']>;

export function briefCheck(answer: ModelCheckAnswer): BriefAnswer<ModelCheckAnswer> {
  const { states, properties, counterexample, reductions = [], assumptions = [] } = answer;
  return {
    names: answer.names,
    properties: properties?.map(({ name, status }) => ({ name, status })),
    counterexample: counterexample && briefCounterexample(counterexample),
    states: states && { unique: states.unique, depth: states.depth },
    exhaustive: answer.exhaustive,
    stopped_by: answer.stopped_by,
    // A path to a breach is one whatever the bounds.
    bounds: counterexample === undefined ? answer.bounds : undefined,
    sweep: answer.sweep && briefSweep(answer.sweep),
    checkpoint: answer.checkpoint,
    page_html: answer.page_html,
    assumptions: assumptions.filter((text) => !reductions.includes(text)),
    references: [],
    next_steps: answer.exhaustive === false && counterexample === undefined ? answer.next_steps : [],
  };
}

function briefCounterexample(example: Counterexample): BriefAnswer<Counterexample> {
  const { property, shortest, length, decisive, loop } = example;
  return { property, shortest, length, decisive, loop };
}

function briefSweep(rows: Sweep): BriefAnswer<Sweep> {
  return rows.map(({ configuration, verdict, reason, states, violated }) => ({
    configuration,
    verdict,
    reason,
    states: { unique: states.unique },
    violated,
  }));
}
