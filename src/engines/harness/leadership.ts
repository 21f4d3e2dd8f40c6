/**
 * Who leads the nodes, judging by their messages alone: some type of message comes only from the leader, such as the
 * entries of its log. While nothing fails, one node therefore sends long runs of it:
 *
 *     append n2, append n2, appended n1, append n2, appended n4, appended n3, append n2, …
 *
 * Once that type is known, the first message of it from another node tells of a new leader.
 */

/** A candidate that tries again sends runs too, but short ones. */
const RUN_MIN = 20;

interface Run {
  readonly from: number;
  length: number;
}

export class Leadership {
  /** Who sent the last message of the leaders' type. */
  leader: number | undefined;
  private readonly runs = new Map<string, Run>();
  private typeOfLeaders: string | undefined;
  private longest = RUN_MIN - 1;

  /** Takes a message between nodes, and says whether only leaders send such. `isCalm`: no message is being lost. */
  sent(type: string, from: number, isCalm: boolean): boolean {
    if (isCalm) this.learn(type, from);
    if (type !== this.typeOfLeaders) return false;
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
    this.typeOfLeaders = type;
  }
}
