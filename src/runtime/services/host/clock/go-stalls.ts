/**
 * Ends the busy waits of Go processes. Go waits for a timer in real time, so it spins while one is almost due. A cron
 * library may also spin until the time of day confirms its timer, as gocron 1 does, which never happens after an alignment.
 */
import type { Owners } from '../thread-monitor.ts';
import type { GoClock } from './go-clock.ts';
import type { ProcessClocks } from './process-clocks.ts';

/** A process that is merely working rarely stalls this often in a row, which takes about two seconds. */
const STALLS_MIN = 8;
/** A setback delays the timers of a tied process by as much. */
const SETBACK_MS_MAX = 60_000;

export class GoStalls {
  private readonly processes: ProcessClocks;
  private readonly probes: { readonly owner: string; readonly go: GoClock }[] = [];

  constructor(processes: ProcessClocks) {
    this.processes = processes;
  }

  /** Lets the time of day catch up until the next stall, at doubling intervals. */
  onStall(owners: Owners, count: number): void {
    this.endProbes();
    for (const { owner, go } of this.processes.goClocks().filter((each) => owners.has(each.owner))) {
      go.copyTime(1);
      const isDue = Number.isInteger(Math.log2(count)) && (count >= STALLS_MIN || this.processes.tied.has(owner));
      if (!isDue || go.isTied) continue;
      go.catchUp(true);
      this.probes.push({ owner, go });
    }
  }

  /** A process that became idle during a probe was waiting for the time of day. */
  onIdle(): void {
    for (const { owner } of this.probes) this.processes.tied.add(owner);
    this.endProbes();
  }

  /** The actors that need a restart after the time of day has moved back. */
  staleActors(setbackMs: number): string[] {
    return this.processes
      .goClocks()
      .flatMap(({ owner, go }) =>
        this.processes.tied.has(owner) && (!go.isTied || setbackMs > SETBACK_MS_MAX) ? owner : [],
      );
  }

  private endProbes(): void {
    for (const { go } of this.probes.splice(0)) go.catchUp(false);
  }
}
