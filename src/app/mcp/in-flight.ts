/**
 * Counts running calls, so that a server can finish them before it stops.
 */

export interface InFlight {
  /** Registers a call. The returned function unregisters it and is idempotent. */
  readonly enter: () => () => void;
  readonly count: () => number;
  /** Resolves when no call is running, or after `limitMs`, to the number of calls still running. */
  readonly idle: (limitMs: number) => Promise<number>;
}

export function inFlight(): InFlight {
  let count = 0;
  const waiting = new Set<() => void>();

  function enter(): () => void {
    count += 1;
    let held = true;
    return () => {
      if (!held) return;
      held = false;
      count -= 1;
      if (count === 0) for (const wake of waiting) wake();
    };
  }

  function idle(limitMs: number): Promise<number> {
    if (count === 0) return Promise.resolve(0);
    return new Promise((resolve) => {
      const done = (): void => {
        clearTimeout(timer);
        waiting.delete(done);
        resolve(count);
      };
      const timer = setTimeout(done, limitMs);
      waiting.add(done);
    });
  }

  return { enter, count: () => count, idle };
}
