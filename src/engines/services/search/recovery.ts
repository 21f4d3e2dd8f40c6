/**
 * Decides how long a confirmation looks for a job that completes a killed request. Such a job may run once in a thousand
 * polls, so the first confirmation follows that many. It also shows what the processes access in a quiet day.
 */

import type { RunOptions } from '../execution/execution.ts';
import { QUIET_MS_MAX } from '../execution/progress.ts';
import type { Exchange, ServiceRun } from '../schedule.ts';
import { effectsOf, exchangesOf, labelOf } from '../schedule.ts';
import { affects } from './conflicts.ts';

export class Recovery {
  /** One statement of each kind. */
  private quietDay: readonly Exchange[] | undefined;

  optionsFor(suspect: ServiceRun): Pick<RunOptions, 'suspectUntilMs' | 'restBudget'> {
    const { afterwards, isAccessedBy } = split(suspect);
    if (isAccessedBy([...afterwards, ...(this.quietDay ?? [])])) return { suspectUntilMs: Infinity };
    return { restBudget: this.quietDay === undefined ? 'sparse' : 'brief' };
  }

  /** The run had the options for its suspect. */
  learn(run: ServiceRun): void {
    const { afterwards, isAccessedBy } = split(run);
    const last = run.events.at(-1);
    const endMs = (last?.atMs ?? 0) + (last?.kind === 'clock' ? last.ms : 0);
    if (endMs >= QUIET_MS_MAX && !isAccessedBy(afterwards))
      this.quietDay ??= [...new Map(afterwards.map((each) => [labelOf(each), each])).values()];
  }
}

/** Returns the round trips after the last response, and a test of whether statements access the writes before it. */
function split({ events }: ServiceRun): {
  readonly afterwards: readonly Exchange[];
  readonly isAccessedBy: (statements: readonly Exchange[]) => boolean;
} {
  const all = exchangesOf(events);
  const end = all.findLastIndex(({ role }) => role === 'response');
  const writes = effectsOf(all.slice(0, end).filter(({ isSignificant }) => isSignificant));
  return {
    afterwards: all.slice(end + 1).filter(({ role }) => role === 'round-trip'),
    isAccessedBy: (statements) => statements.some((each) => writes.some((write) => affects(write, each))),
  };
}
