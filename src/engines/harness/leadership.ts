/**
 * Infers the leader from the messages alone. Some message type, such as log replication, is sent only by the leader, so
 * without faults one node sends long runs of that type:
 *
 *     append n2, append n2, appended n1, append n2, appended n4, appended n3, append n2, …
 *
 * Once that type is identified, the first such message from another node indicates a new leader.
 */

/** A candidate that retries also sends runs, but they are shorter. */
const RUN_MIN = 20;

interface Run {
  readonly from: number;
  length: number;
}

export class Leadership {
  /** The sender of the last leader-only message. */
  leader: number | undefined;
  private readonly runs = new Map<string, Run>();
  private leaderMessageType: string | undefined;
  private longest = RUN_MIN - 1;

  /** Records a message between nodes and returns whether its type is leader-only. `isFaultFree`: no fault is active. */
  sent(type: string, from: number, isFaultFree: boolean): boolean {
    if (isFaultFree) this.learn(type, from);
    if (type !== this.leaderMessageType) return false;
    this.leader = from;
    return true;
  }

  private learn(type: string, from: number): void {
    const run = this.runs.get(type);
    if (run?.from !== from) {
      this.runs.set(type, { from, length: 1 });
      return;
    }
    run.length += 1;
    if (run.length <= this.longest) return;
    this.longest = run.length;
    this.leaderMessageType = type;
  }
}
