/**
 * Decides by experiment whether shared files are only a cache, such as compiled templates. A serial order runs once
 * unchanged, and once with these files deleted before each actor's turn. Both runs must send the same messages.
 */

import { maskTimesAndTokens } from '../../model/masks.ts';
import { exchangesOf, isPassed, type ServiceRun, type ServiceSchedule } from '../../model/schedule.ts';
import type { Runner } from '../confirmation/runner.ts';
import type { Executor } from '../executor.ts';

export async function identifyFileCaches(
  executor: Executor,
  runner: Runner,
  serialOrder: ServiceSchedule,
): Promise<void> {
  const runFresh = (): Promise<ServiceRun> =>
    runner.attempt(executor, serialOrder, { purpose: 'comparison', isFirstUse: true });
  const traceOf = async (): Promise<string | undefined> => {
    let run = await runFresh();
    // As in the search, a run without a result gets a second attempt.
    if (run.pending !== undefined) run = await runFresh();
    const work = exchangesOf(run.events).filter(({ isSignificant }) => isSignificant);
    const messages = work.map(({ actor, target, text }) => `${actor} ${target} ${maskTimesAndTokens(text)}`);
    return isPassed(run) ? messages.join('\n') : undefined;
  };
  const { fileCaches } = executor.testbed;
  if (!fileCaches?.hasCandidates()) return;
  const expected = await traceOf();
  if (expected !== undefined) await fileCaches.verify(async () => (await traceOf()) === expected);
}
