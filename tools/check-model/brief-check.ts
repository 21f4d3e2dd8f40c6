/**
 * The brief result of a check: each property's status, the state count and bounds, and a summary of the first
 * counterexample. Per-step changes, the diagram and the replay token are long, so they appear only in the concise
 * result.
 */

import type { BriefResult } from '../../src/kernel/brief-result.ts';
import type { BriefFields, BriefSource } from '../../src/runtime/registry/define-tool.ts';
import type { ModelCheckResult } from './schema.ts';

type Counterexample = NonNullable<ModelCheckResult['counterexample']>;
type Sweep = NonNullable<ModelCheckResult['sweep']>;

export function briefCheck(result: BriefSource<ModelCheckResult>): BriefFields<ModelCheckResult> {
  const { states, properties, counterexample } = result;
  return {
    names: result.names,
    properties: properties?.map(({ name, status }) => ({ name, status })),
    counterexample: counterexample && briefCounterexample(counterexample),
    states: states && { unique: states.unique, depth: states.depth },
    exhaustive: result.exhaustive,
    stopped_by: result.stopped_by,
    limit_kind: result.limit_kind,
    // A counterexample is valid regardless of the bounds.
    bounds: counterexample === undefined ? result.bounds : undefined,
    sweep: result.sweep && briefSweep(result.sweep),
    checkpoint: result.checkpoint,
    references: [],
    next_calls: result.next_calls,
  };
}

function briefCounterexample(example: Counterexample): BriefResult<Counterexample> {
  const { property, shortest, length, decisive, loop } = example;
  return { property, shortest, length, decisive, loop };
}

function briefSweep(rows: Sweep): BriefResult<Sweep> {
  return rows.map(({ configuration, verdict, reason, states, violated }) => ({
    configuration,
    verdict,
    reason,
    states: { unique: states.unique },
    violated,
  }));
}
