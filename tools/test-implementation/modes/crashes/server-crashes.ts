/** Adds the search of crash points to the test of a single server under power-loss. */

import type { RunnerServices } from '../../../../src/engines/harness/drivers/real-time/live-run.ts';
import {
  type CrashPointResult,
  testCrashPoints,
} from '../../../../src/engines/harness/drivers/servers/crash-points.ts';
import { hasFault } from '../../../../src/engines/harness/drivers/servers/power-loss.ts';
import type { TestPlan } from '../../../../src/engines/harness/test-plan.ts';
import type { TestRecord } from '../../../../src/engines/harness/test-record.ts';
import { addToAnswer } from '../../../../src/kernel/answer.ts';
import { arg, type Text, text } from '../../../../src/kernel/text.ts';
import { unknown, type Verdict } from '../../../../src/kernel/verdict.ts';
import type { TestRequest } from '../../../testing/schema.ts';
import { withoutEffect } from '../../ignored-arguments.ts';
import { describeCoverage, keptNotes } from './crash-notes.ts';

interface Skipped {
  readonly skippedBecause: Text;
}

/** Undefined if the search does not apply. */
type CrashSearch = CrashPointResult | Skipped | undefined;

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
  if (programs.clockSpeed !== 1) return { skippedBecause: text`${arg('clock_speed')} is set` };
  const result = await testCrashPoints(plan, services, { isViolated, statesMax, threads });
  return typeof result === 'string' ? { skippedBecause: result } : result;
}

function hasRun(search: CrashSearch): search is CrashPointResult {
  return search !== undefined && !('skippedBecause' in search);
}

/** The run that ends with the failed recovery. */
export function violatingRecord(search: CrashSearch): TestRecord | undefined {
  return hasRun(search) && search.failure?.outcome === 'failed' ? search.failure.evidence : undefined;
}

export function withCrashSearch(
  verdict: Verdict,
  search: CrashSearch,
  request: TestRequest,
  { faults }: TestRecord,
): Verdict {
  const kept = [...(hasRun(search) ? search.kept : []), ...faults.flatMap(({ disk }) => disk?.kept ?? [])];
  const hasPowerLoss = search !== undefined || faults.some(({ kind }) => kind === 'power-loss');
  const combined = search === undefined ? verdict : combine(verdict, search, request, faults);
  if (request.program !== undefined) return combined;
  const ignored = [
    ...(['crash_states', 'threads'] as const).flatMap((name) =>
      withoutEffect(
        search === undefined && Boolean(request[name]),
        name,
        'it needs a single server and the fault power-loss',
      ),
    ),
    ...withoutEffect(request.disk_model !== undefined && !hasPowerLoss, 'disk_model', 'no server lost power'),
  ];
  return addToAnswer(combined, { ignored }, keptNotes(request, kept));
}

function combine(
  verdict: Verdict,
  search: CrashPointResult | Skipped,
  { disk_model: model = 'ext4' }: TestRequest,
  live: TestRecord['faults'],
): Verdict {
  if (!hasRun(search))
    return addToAnswer(verdict, {
      conditions:
        verdict.verdict === 'holds' ? [text`Crash points were not enumerated, because ${search.skippedBecause}.`] : [],
    });
  const { states, calls, failure, isExhaustive, notes } = search;
  const counted = { ...verdict, exercised: { ...verdict.exercised, crash_states: states, file_operations: calls } };
  if (verdict.verdict === 'violated') return addToAnswer(counted, { conditions: failure === undefined ? [] : notes });
  if (failure === undefined) {
    const isCovered = isExhaustive && live.every(({ kind }) => kind === 'power-loss');
    return addToAnswer(
      { ...counted, basis: isCovered ? 'exhaustive' : verdict.basis },
      { conditions: [describeCoverage(search, model), ...notes] },
    );
  }
  const { faults, finalReads } = failure.evidence;
  const problem =
    failure.outcome === 'hung'
      ? text`The server did not return its data after a crash (${JSON.stringify(finalReads.at(-1)?.error ?? 'no response')}): raise ${arg('timeouts.recovery')}, or inspect the folder with ${arg('keep')}.`
      : 'The recovery from a crash failed once, but a second run did not confirm it.';
  return unknown({
    basis: counted.basis,
    exercised: counted.exercised,
    outcome: problem,
    conditions: [`${faults[0]?.disk?.explanation}.`],
  });
}
