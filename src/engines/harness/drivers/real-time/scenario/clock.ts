/** The waits of a scenario in real time. Every wait ends when the run cannot continue. */

import { ImpossibleStep } from '../../simulated/node-names.ts';
import type { LiveRun } from '../live-run.ts';

export class ScenarioClock {
  /** Reported as progress. */
  activity = 'waiting for the first response';
  private readonly run: LiveRun;

  constructor(run: LiveRun) {
    this.run = run;
  }

  /** A clause that says why the run cannot continue; undefined if it can. */
  haltReason(): string | undefined {
    const { services, cluster, plan } = this.run;
    if (services.signal.aborted) return 'the test was interrupted';
    const error = cluster.journal.nodeErrors.find(({ kind }) => kind === 'node-ended' || kind === 'not-ready');
    return error && `${plan.nodes[error.node]} ${error.kind === 'node-ended' ? 'exited' : 'did not start'}`;
  }

  /**
   * Returns whether `isReached` became true within the limit, and throws `ImpossibleStep` if the run halts first. The
   * condition is polled, so `event` ends the wait without that delay.
   */
  async until(isReached: () => boolean, limitMs: number, event?: Promise<unknown>): Promise<boolean> {
    const polled = this.run.until(() => isReached() || this.haltReason() !== undefined, limitMs, this.activity);
    await (event === undefined ? polled : Promise.race([event, polled]));
    if (isReached()) return true;
    const reason = this.haltReason();
    if (reason !== undefined) throw new ImpossibleStep(reason);
    return false;
  }

  async sleep(forMs: number): Promise<void> {
    await this.until(() => false, forMs);
  }
}
