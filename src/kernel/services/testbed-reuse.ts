/** The interface for reusing a testbed in a later call. It detects edits, so that stale code never answers. */

export interface TestbedReuse {
  /**
   * Runs `start`, and returns a function that lists the actors whose files have changed since. That function returns `all`
   * if others may have seen the work of such an actor, or if code ran whose files are unknown.
   */
  traceInputs(start: () => Promise<void>): Promise<() => readonly string[] | 'all'>;
  /** Reads the user's stub modules again. They lose their state. */
  reloadStubs(): Promise<void>;
}
