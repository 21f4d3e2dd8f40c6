/**
 * Detects a scheduler that remembers the time of day of its next run, as APScheduler and Celery beat do. After the
 * clock is set back, it would skip its jobs. It then waits longer than ever before.
 */
import type { Deadline } from '../../../../kernel/services/testbed.ts';

const TOLERANCE_MS = 500;
/** Every schedule lasts longer. A shorter setback follows a restart, and only delays a job by the time of the startup. */
const SETBACK_MS_MIN = 60_000;

export class WaitHistory {
  private readonly longestMs = new Map<number, number>();
  /** The threads that have been observed after an alignment, when no short timer hides a long one. */
  private aligned = new Set<number>();

  record(timers: readonly Deadline[]): void {
    for (const { id, remainingMs } of timers)
      this.longestMs.set(id, Math.max(remainingMs, this.longestMs.get(id) ?? 0));
  }

  onAligned(timers: readonly Deadline[]): void {
    this.record(timers);
    this.aligned = new Set(timers.map(({ id }) => id));
  }

  /** Returns the actors whose wait ends at the same time of day as before, or at the scheduler's maximum interval. */
  findSchedulers(before: readonly Deadline[], after: readonly Deadline[], setbackMs: number): string[] {
    if (setbackMs < SETBACK_MS_MIN) return [];
    const stale = after.filter(({ id, remainingMs }) => {
      const previous = before.find((timer) => timer.id === id);
      const longestMs = (this.longestMs.get(id) ?? Infinity) + TOLERANCE_MS;
      if (previous === undefined || remainingMs <= longestMs) return false;
      const earlierMs = previous.remainingMs + setbackMs - remainingMs;
      const isCapped = earlierMs > 0 && this.aligned.has(id) && remainingMs > 2 * longestMs;
      return Math.abs(earlierMs) < TOLERANCE_MS || isCapped;
    });
    return stale.map(({ owner }) => owner);
  }
}
