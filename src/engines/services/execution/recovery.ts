/**
 * Decides how many polls a confirmation follows, in search of a job that repairs the violation. The first confirmation
 * follows all polls of a minute, and the first of a killed request a thousand. They show what idle processes access, so
 * later confirmations skip the polls that cannot read their writes.
 */

import { affects } from '../model/conflicts.ts';
import { type Exchange, effectsOf, exchangesOf, labelOf, type ServiceRun } from '../model/schedule.ts';
import type { RunOptions } from './execution.ts';
import { MINUTE_MS, QUIET_MS_MAX } from './progress.ts';

export class Recovery {
  /** One statement of each kind that followed the requests, after a kill and after other violations. */
  private readonly idleStatements = new Map<boolean, readonly Exchange[]>();

  optionsFor(suspect: ServiceRun): Pick<RunOptions, 'suspectUntilMs' | 'restBudget' | 'isProbe'> {
    const { afterwards, isAccessedBy } = split(suspect);
    const isKill = isPartialWrite(suspect);
    const idle = this.idleStatements.get(isKill);
    // No check fails while a killed request awaits its recovery.
    if (isAccessedBy([...afterwards, ...(idle ?? [])])) return isKill ? { suspectUntilMs: Infinity } : {};
    if (idle === undefined) return isKill ? { restBudget: 'sparse' } : {};
    return { isProbe: effectsOf(afterwards).every(({ isSignificant }) => !isSignificant) };
  }

  /** The run had the options for its suspect. */
  learn(run: ServiceRun, suspect: ServiceRun): void {
    const { afterwards, isAccessedBy } = split(run);
    const isKill = isPartialWrite(suspect);
    const last = run.events.at(-1);
    const endMs = (last?.atMs ?? 0) + (last?.kind === 'clock' ? last.ms : 0);
    if (endMs < (isKill ? QUIET_MS_MAX : MINUTE_MS) || isAccessedBy(afterwards)) return;
    const all = [...(this.idleStatements.get(isKill) ?? []), ...afterwards];
    this.idleStatements.set(isKill, [...new Map(all.map((each) => [labelOf(each), each])).values()]);
  }
}

function isPartialWrite({ violation }: ServiceRun): boolean {
  return violation?.kind === 'partial';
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
