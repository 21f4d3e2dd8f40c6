/** What a testbed offers to a later call, which must never get an answer from stale code. */

export interface TestbedReuse {
  /**
   * Runs `start`, and returns a function that lists the actors whose files have changed since. That function returns `all`
   * if others may have seen the work of such an actor, or if code ran whose files are unknown.
   */
  traceInputs(start: () => Promise<void>): Promise<() => readonly string[] | 'all'>;
  /** Reads the user's stub modules again. They lose their state. */
  reloadStubs(): Promise<void>;
}
