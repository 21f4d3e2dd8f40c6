/** Runs a simulation for `check_specification`: on request, or after an exhaustive search has reached a limit. */

import type { CheckOutcome, SpecificationCheck } from '../../src/engines/tla/check/check-specification.ts';
import { hasReadLog } from '../../src/engines/tla/check/vacuity.ts';
import type { Specification } from '../../src/engines/tla/names/specification.ts';
import { type SimulatedFinding, Simulator } from '../../src/engines/tla/simulate/simulator.ts';
import type { SimulationTotals } from '../../src/engines/tla/simulate/totals.ts';
import { isBudgetLimit, LimitError } from '../../src/engines/tla/values/meter.ts';
import { type Budget, subBudget, withTimeReserve } from '../../src/kernel/budget.ts';
import type { Text } from '../../src/kernel/text.ts';
import type { CheckInput } from './checkpoint.ts';
import { BYTES_PER_MB, type SpecificationContext } from './context.ts';
import { DEPTH_DEFAULT, DEPTH_MAX, type SpecificationRequest } from './schema.ts';
import { runSimulation, SIMULATION_SHARE } from './simulation-workers.ts';
import { workersFor } from './workers.ts';

export interface Simulation {
  readonly simulator: Simulator;
  readonly totals: SimulationTotals;
  /** The violation or evaluation error of the first behavior that has one. */
  readonly found: SimulatedFinding | undefined;
  /** The reason why fewer threads were used than requested. */
  readonly notes: readonly Text[];
}

/** After a limit on states or memory, simulation gets this share of the work of the search, and at least the minimum. */
const FALLBACK_WORK_SHARE = 0.15;
const FALLBACK_STEPS_MIN = 20_000;
/** Behaviors must be much longer than the search was deep to reach new states. */
const FALLBACK_DEPTH_FACTOR = 4;

/** Throws a `LimitError` or a `ValueError` if the specification cannot be compiled. */
export function simulate(
  specification: Specification,
  checkInput: CheckInput,
  context: SpecificationContext,
): Promise<Simulation> {
  const { seed, depth = DEPTH_DEFAULT, count = Number.POSITIVE_INFINITY } = checkInput.input;
  return simulateWith(specification, { seed, depth, count }, checkInput, context);
}

/** Simulation adds nothing to a search that has reached every state, or that follows a log. */
export function maySimulate({ search }: SpecificationCheck, request: SpecificationRequest): boolean {
  const { ending, model, violation } = search;
  const isOpen = (ending === undefined || ending === 'limit') && violation === undefined;
  return isOpen && request.simulate !== false && (model.machine.jsonFiles.size === 0 || !hasReadLog(model));
}

/** Undefined if there is no simulation. It would also be slow if the limit ended one slow evaluation. */
export async function simulateAfterLimit(
  check: SpecificationCheck,
  { stop, counts }: CheckOutcome,
  checkInput: CheckInput,
  context: SpecificationContext,
): Promise<Simulation | undefined> {
  const { search } = check;
  if (stop === undefined || stop.subject !== undefined || !maySimulate(check, checkInput.input)) return undefined;
  if (context.budget.exhausted !== undefined) return undefined;
  const depth = Math.min(DEPTH_MAX, Math.max(DEPTH_DEFAULT, FALLBACK_DEPTH_FACTOR * counts.depth));
  // A resumed search must not repeat the behaviors of the earlier call.
  const seed = counts.distinct;
  const steps = Math.max(FALLBACK_STEPS_MIN, Math.ceil(FALLBACK_WORK_SHARE * counts.generated));
  const options = { seed, depth, count: Number.POSITIVE_INFINITY, ...(!isBudgetLimit(stop.limit) && { steps }) };
  try {
    return await simulateWith(search.model.specification, options, checkInput, context);
  } catch (error) {
    if (error instanceof LimitError) return undefined;
    throw error;
  }
}

/** A simulation with a limit on budget steps runs on one thread, so that its result is reproducible. */
async function simulateWith(
  specification: Specification,
  { seed, depth, count, steps }: { seed: number; depth: number; count: number; steps?: number },
  checkInput: CheckInput,
  context: SpecificationContext,
): Promise<Simulation> {
  const { input } = checkInput;
  const { threads, progress, budget: callBudget } = context;
  const timed = withTimeReserve(callBudget, SIMULATION_SHARE);
  const simulator = new Simulator(specification, { seed, depth, bytesMax: input.max_memory_mb * BYTES_PER_MB }, timed);
  const { source, notes } = workersFor('simulate', checkInput, threads);
  const totals = await runSimulation(simulator, {
    count,
    budget: steps === undefined ? timed : subBudget(timed, steps),
    workers: steps === undefined ? source : undefined,
    onProgress: ({ behaviors, steps: taken }) => {
      const [done, total] = Number.isFinite(count) ? [behaviors, count] : timeProgress(callBudget);
      progress(done, total, `simulation: ${behaviors} behaviors, ${taken} steps`);
    },
  });
  const { ending } = totals;
  const found = ending?.kind === 'finding' ? simulator.explain(ending.behavior, callBudget) : undefined;
  return { simulator, totals, found, notes };
}

function timeProgress({ time }: Budget): [doneMs: number, totalMs: number] {
  return time === undefined ? [0, 1] : [Math.round(time.share * time.limitMs), time.limitMs];
}
