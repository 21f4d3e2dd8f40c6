/** Tells when a process that serves requests can only be running a timer of its own. */

/** Work that follows a response within this time may belong to its request. */
const QUIET_MS_MIN = 60_000;

export class RequestActivity {
  /** The processes that listen for requests, unlike a worker. */
  readonly servers = new Set<string>();
  private open = 0;
  private quietMs = 0;

  /** Returns the function to call at the end of the request. */
  onRequest(): () => void {
    this.open += 1;
    return () => {
      this.open -= 1;
      this.clear();
    };
  }

  onJump(ms: number): void {
    this.quietMs += ms;
  }

  clear(): void {
    this.quietMs = 0;
  }

  runsTimer(process: string): boolean {
    return this.servers.has(process) && this.open === 0 && this.quietMs >= QUIET_MS_MIN;
  }
}
