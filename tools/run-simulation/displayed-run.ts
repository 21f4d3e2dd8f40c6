/**
 * Selects and records the run to display: the shrunk counterexample, or else the run with the most elections, which is
 * the most informative.
 */

import type { Fault } from '../../src/engines/protocols/kit/fault.ts';
import {
  type Counterexample,
  DISPLAYED_EVENTS_MAX,
  singleRunRequest,
} from '../../src/engines/simulator/counterexample.ts';
import { type PreparedSimulation, prepare } from '../../src/engines/simulator/prepare.ts';
import { run } from '../../src/engines/simulator/run/run.ts';
import type { RunSummary } from '../../src/engines/simulator/summary.ts';
import type { Trace } from '../../src/engines/simulator/trace.ts';
import { stepBudget } from '../../src/kernel/budget.ts';

export interface DisplayedRun {
  readonly seed: number;
  readonly trace: Trace;
  readonly faults: readonly Fault[];
  /** Bytes sent between nodes per successful operation. */
  readonly bytesPerOperation: number | undefined;
}

const TRACE_EVENTS_MAX = 100_000;

export function displayedRun(
  prepared: PreparedSimulation,
  runs: readonly RunSummary[],
  example: Counterexample | undefined,
): DisplayedRun {
  if (example !== undefined) {
    const { request, trace } = example;
    return { seed: request.seed, trace, faults: request.faults, bytesPerOperation: undefined };
  }
  const mostEventful = runs.reduce<RunSummary | undefined>(
    (best, each) => (best === undefined || each.elections > best.elections ? each : best),
    undefined,
  );
  const seed = mostEventful?.seed ?? prepared.request.seed;
  const options = prepared.optionsOf(seed, stepBudget(DISPLAYED_EVENTS_MAX), TRACE_EVENTS_MAX);
  const { trace, messages, operations } = run(options);
  const succeeded = operations.filter(({ outcome }) => outcome === 'ok').length;
  return {
    seed,
    trace: trace ?? { names: prepared.names, events: [], endUs: 0, omitted: 0 },
    faults: prepare(singleRunRequest(prepared.request, seed)).request.faults,
    bytesPerOperation: succeeded === 0 ? undefined : messages.bytes / succeeded,
  };
}
