/**
 * The same programs, with all clocks running faster: ours, and theirs as far as they ask the system's C library for the
 * time. What only waits for timers then takes a fraction of the time; what computes does not.
 */
import type { Programs } from '../../kernel/programs.ts';

export function withFasterClock(programs: Programs, clockSpeed: number): Programs {
  if (clockSpeed === 1) return programs;
  return {
    clockSpeed,
    calledMs: programs.calledMs * clockSpeed,
    deadlineMs: programs.deadlineMs && programs.deadlineMs * clockSpeed,
    nowMs: () => programs.nowMs() * clockSpeed,
    after: (delayMs, act) => programs.after(delayMs / clockSpeed, act),
    start: (command, listener, folder) => programs.start(command, listener, folder, clockSpeed),
    freePort: () => programs.freePort(),
    folder: (name) => programs.folder(name),
    relay: (port, isOpen, latencyMs) => programs.relay(port, isOpen, () => latencyMs() / clockSpeed),
  };
}
