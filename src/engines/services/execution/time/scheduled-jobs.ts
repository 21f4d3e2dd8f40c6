/** Runs the rare jobs, such as a daily timer, or a cron job whose library skips a tick that a jump has made late. */
import { type Exchange, exchangesOf, senderOf } from '../../model/schedule.ts';
import { advanceExactly, STEPS_MAX } from '../deployment/boot.ts';
import type { Supervisor } from '../deployment/supervisor.ts';
import { Scheduler } from '../scheduling/scheduler.ts';
import { type Housekeeping, statementKeyOf } from './housekeeping.ts';
import { Pacing } from './pacing.ts';
import { MINUTE_MS } from './progress.ts';

const DAY_MS = 86_400_000;
const SECOND_MS = 1_000;
/** Jobs at the usual intervals are due after these hours, even if a shorter timer of their thread hides the deadline. */
const INTERVAL_STOPS_MS = [10, 11, 12, 24].map((hours) => hours * 60 * MINUTE_MS);

/**
 * Runs a whole calendar day, so that the result does not depend on the time of day. The minute before it has a stop at
 * each second. `startMs` is the time of day after the startup. Returns undefined if the processes never come to rest.
 */
export async function runExactDay(
  supervisor: Supervisor,
  housekeeping: Housekeeping,
  startMs: number,
): Promise<Exchange[] | undefined> {
  const { testbed } = supervisor;
  const [scheduler, pacing] = [new Scheduler(supervisor, undefined, housekeeping), new Pacing()];
  const midnightMs = Math.ceil((startMs + DAY_MS + 2 * MINUTE_MS) / DAY_MS) * DAY_MS;
  const stops = [
    ...INTERVAL_STOPS_MS.map((ms) => startMs + ms),
    ...Array.from({ length: 61 }, (_, index) => midnightMs - MINUTE_MS + index * SECOND_MS),
  ];
  while (scheduler.events.length < STEPS_MAX) {
    const [point] = scheduler.runnable();
    const wallMs = testbed.wallMs();
    const stop = stops.find((each) => each > wallMs);
    if (point !== undefined) {
      if (stop === undefined) pacing.onRoundTrip(scheduler.processAt(point));
      await scheduler.release(point);
    } else if (stop !== undefined) {
      await scheduler.advance(stop - wallMs);
      // The exact clock stops less often in a long quiet period.
      scheduler.progress.quietMs = 0;
    } else if (wallMs < midnightMs + DAY_MS)
      await advanceExactly(scheduler, pacing, midnightMs + DAY_MS - wallMs, 'brief');
    else return exchangesOf(scheduler.events).map((exchange) => ({ ...exchange }));
  }
  return undefined;
}

/** Lets the processes finish the scheduled jobs that have begun, and returns whether there were any. */
export async function finishScheduledJobs(supervisor: Supervisor, housekeeping: Housekeeping): Promise<boolean> {
  if (housekeeping.scheduled.length === 0) return false;
  const statements = new Set(housekeeping.scheduled.map(statementKeyOf));
  const scheduler = new Scheduler(supervisor, undefined, housekeeping);
  const senders = scheduler
    .runnable()
    .flatMap((point) => (statements.has(statementKeyOf(point)) ? senderOf(point) : []));
  while (scheduler.events.length < STEPS_MAX) {
    const point = scheduler.runnable().find((each) => senders.includes(senderOf(each)));
    if (point === undefined) break;
    await scheduler.release(point);
  }
  return senders.length > 0;
}
