/**
 * Speeds up the harness's clock and the programs' clocks, provided that they read the time through the C library.
 * Timers fire sooner, but computation is not faster.
 */
import type { Programs } from '../../../../kernel/programs.ts';
import type { ServerServices } from '../../../../kernel/server-services.ts';

export function withFasterClock(programs: Programs, clockSpeed: number): Programs {
  if (clockSpeed === 1) return programs;
  return {
    clockSpeed,
    calledMs: programs.calledMs * clockSpeed,
    nowMs: () => programs.nowMs() * clockSpeed,
    after: (delayMs, callback) => programs.after(delayMs / clockSpeed, callback),
    start: (command, listener, folder, _, options) => programs.start(command, listener, folder, clockSpeed, options),
    servers: programs.servers && withFasterNetwork(programs.servers, clockSpeed),
    openSimulator: (request) => programs.openSimulator(request),
    loadWorkload: (path) => programs.loadWorkload(path),
    freePort: () => programs.freePort(),
    isPortFree: programs.isPortFree,
    folder: (name) => programs.folder(name),
    relay: (port, isOpen, latencyMs) => programs.relay(port, isOpen, () => latencyMs() / clockSpeed),
  };
}

function withFasterNetwork(servers: ServerServices, clockSpeed: number): ServerServices {
  return {
    ...servers,
    openNamespaces: ({ latencyMs, ...request }) =>
      servers.openNamespaces({ ...request, latencyMs: latencyMs && (() => latencyMs() / clockSpeed) }),
  };
}
