/** Detects a thread that repeats a brief wait forever, as kafkajs does. Ending its waits would multiply the cost of every step. */
import type { Timer } from './pending-timers.ts';

/** The consecutive steps that a thread ends in a brief wait while its actor sends nothing. */
const SILENT_STEPS_MIN = 20;

export class Tickers {
  private silentSteps = new Map<number, number>();

  has({ id }: Timer): boolean {
    return (this.silentSteps.get(id) ?? 0) >= SILENT_STEPS_MIN;
  }

  /** `senders` are the actors with a held round trip. */
  onStepEnd(timers: readonly Timer[], senders: readonly string[]): void {
    const silent = timers.filter(({ isBrief, kind, owner }) => isBrief && kind !== 'store' && !senders.includes(owner));
    this.silentSteps = new Map(silent.map(({ id }) => [id, 1 + (this.silentSteps.get(id) ?? 0)]));
  }

  clear(): void {
    this.silentSteps.clear();
  }
}
