/**
 * Executes many runs of one request. Run i uses seed + i and is independent of the others, so each run can be
 * reproduced alone, and the result does not depend on the number of threads.
 */
import type { Budget, Progress } from '../../kernel/budget.ts';
import type { Milliseconds } from '../../kernel/units.ts';
import { type PreparedSimulation, prepare } from './prepare.ts';
import type { SimulationRequest } from './request.ts';
import { run } from './run/run.ts';
import { withTimeProgress } from './run-progress.ts';
import { type RunSummary, summarizeRun } from './summary.ts';

/** Shorter runs finish too quickly to need progress reports. */
const LONG_RUN_MS = 60_000;

/** Executes `count` runs, starting at the zero-based index `first`. Returns the runs so far if the budget runs out. */
export function simulate(
  prepared: PreparedSimulation,
  budget: Budget,
  { first = 0, count = prepared.request.runs, progress }: SimulateOptions = {},
): RunSummary[] {
  const summaries: RunSummary[] = [];
  const { seed: firstSeed, durationMs, settleMs } = prepared.request;
  const totalMs = durationMs + settleMs;
  for (let index = first; index < first + count; index++) {
    if (budget.exhausted !== undefined) break;
    const seed = firstSeed + index;
    const baseOptions = prepared.optionsOf(seed, budget);
    const reportTime = (atMs: Milliseconds): void =>
      progress?.(summaries.length + atMs / totalMs, count, `seed ${seed}: ${Math.floor(atMs)} of ${totalMs} ms`);
    const options =
      progress === undefined || totalMs < LONG_RUN_MS ? baseOptions : withTimeProgress(baseOptions, reportTime);
    const summary = summarizeRun(options, run(options));
    summaries.push(summary);
    progress?.(summaries.length, count, describeProgress(summary));
  }
  return summaries;
}

export interface SimulateOptions {
  readonly first?: number;
  readonly count?: number;
  /** Called after every run, and with fractional values during long runs. */
  readonly progress?: Progress;
}

/** `simulate` for callers that have only the request, such as worker threads. */
export function simulateRequest(
  request: SimulationRequest,
  budget: Budget,
  options: SimulateOptions = {},
): RunSummary[] {
  return simulate(prepare(request), budget, options);
}

function describeProgress({ seed, violations, events }: RunSummary): string {
  const outcome = violations[0] === undefined ? 'all properties hold' : `violated ${violations[0].property}`;
  return `seed ${seed}: ${events} events, ${outcome}`;
}
