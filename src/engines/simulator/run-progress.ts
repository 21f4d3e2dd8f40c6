/**
 * Progress reporting within a run. A run checks its budget about every thousand events, so the reports hook into that
 * check.
 */
import type { Milliseconds } from '../../kernel/units.ts';
import type { RunOptions } from './run/options.ts';
import { US_PER_MS } from './run/schedule.ts';

/** Wraps run options so that the run reports its current virtual time. */
export function withTimeProgress(options: RunOptions, onProgress: (atMs: Milliseconds) => void): RunOptions {
  const { budget, watch } = options;
  let atUs = 0;
  return {
    ...options,
    watch: (timeUs, node, state) => {
      atUs = timeUs;
      watch?.(timeUs, node, state);
    },
    budget: {
      spend: (steps) => {
        onProgress(atUs / US_PER_MS);
        return budget.spend(steps);
      },
      get exhausted() {
        return budget.exhausted;
      },
      get stepsSpent() {
        return budget.stepsSpent;
      },
    },
  };
}
