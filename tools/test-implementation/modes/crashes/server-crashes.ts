/** Adds the search of crash points to the test of a single server under power-loss. */

import type { RunnerServices } from '../../../../src/engines/harness/drivers/real-time/live-run.ts';
import {
  type CrashPointResult,
  testCrashPoints,
} from '../../../../src/engines/harness/drivers/servers/crash-points.ts';
import { hasFault } from '../../../../src/engines/harness/drivers/servers/power-loss.ts';
import type { TestPlan } from '../../../../src/engines/harness/test-plan.ts';
import type { TestRecord } from '../../../../src/engines/harness/test-record.ts';
import { unknown, type Verdict, withNotes } from '../../../../src/kernel/verdict.ts';
import type { TestRequest } from '../../../testing/schema.ts';
import { describeCoverage, keptNotes } from './crash-notes.ts';

/** A string says why the search did not run, and undefined that it does not apply. */
type CrashSearch = CrashPointResult | string | undefined;

/** The rest of a call's time is for the run with live faults. */
const DEADLINE_SHARE = 0.5;

export async function searchServerCrashes(
  plan: TestPlan,
  request: TestRequest,
  services: RunnerServices,
  isViolated: (record: TestRecord) => boolean,
): Promise<CrashSearch> {
  const { crash_states: statesMax, threads } = request;
  const { programs } = services;
  if (plan.nodes.length > 1 || plan.steps !== undefined || !hasFault(plan, 'power-loss') || statesMax === 0)
    return undefined;
  if (programs.clockSpeed !== 1) return 'clock_speed is set';
  const deadlineMs =
    programs.deadlineMs && programs.nowMs() + DEADLINE_SHARE * (programs.deadlineMs - programs.nowMs());
  return testCrashPoints({ ...plan, deadlineMs }, services, { isViolated, statesMax, threads });
}

/** The run that ends with the failed recovery. */
export function violatingRecord(search: CrashSearch): TestRecord | undefined {
  return typeof search === 'object' && search.failure?.outcome === 'failed' ? search.failure.evidence : undefined;
}

export function withCrashSearch(
  verdict: Verdict,
  search: CrashSearch,
  request: TestRequest,
  { faults }: TestRecord,
): Verdict {
  const kept = [...(typeof search === 'object' ? search.kept : []), ...faults.flatMap(({ disk }) => disk?.kept ?? [])];
  const hasPowerLoss = search !== undefined || faults.some(({ kind }) => kind === 'power-loss');
  const unused =
    search === undefined && request.program === undefined
      ? (['crash_states', 'threads'] as const).filter((name) => request[name])
      : [];
  const notes =
    request.program !== undefined
      ? []
      : [
          ...unused.map((name) => `${name} had no effect: it needs a single server and the fault power-loss.`),
          ...(request.disk_model !== undefined && !hasPowerLoss
            ? ['disk_model had no effect: no server lost power.']
            : []),
          ...keptNotes(request, kept),
        ];
  return withNotes(search === undefined ? verdict : combine(verdict, search, request, faults), notes);
}

function combine(
  verdict: Verdict,
  search: CrashPointResult | string,
  { disk_model: model = 'ext4' }: TestRequest,
  live: TestRecord['faults'],
): Verdict {
  if (typeof search === 'string')
    return withNotes(
      verdict,
      verdict.verdict === 'holds' ? [`Crash points were not enumerated, because ${search}.`] : [],
    );
  const { states, calls, failure, isExhaustive, notes } = search;
  const counted = { ...verdict, exercised: { ...verdict.exercised, crash_states: states, file_operations: calls } };
  if (verdict.verdict === 'violated') return withNotes(counted, failure === undefined ? [] : notes);
  if (failure === undefined) {
    const isCovered = isExhaustive && live.every(({ kind }) => kind === 'power-loss');
    return withNotes({ ...counted, basis: isCovered ? 'exhaustive' : verdict.basis }, [
      describeCoverage(search, model),
      ...notes,
    ]);
  }
  const { faults, finalReads } = failure.evidence;
  const problem =
    failure.outcome === 'hung'
      ? `The server did not return its data after a crash (${JSON.stringify(finalReads.at(-1)?.error ?? 'no response')}): raise timeouts.recovery, or inspect the folder with keep.`
      : 'The recovery from a crash failed once, but a second run did not confirm it.';
  return unknown({ ...counted, summary: `${problem} ${faults[0]?.disk?.explanation}.` });
}
