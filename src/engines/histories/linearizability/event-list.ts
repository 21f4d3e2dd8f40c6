/**
 * The remaining events as a doubly linked list. `lift` removes both events of an operation and `unlift` restores them,
 * in constant time and in LIFO order (D. Knuth's dancing links).
 */
import type { SearchProblem } from './search-problem.ts';

export class EventList {
  /** Number of completed operations still in the list. */
  completionsLeft = 0;
  private readonly problem: SearchProblem;
  /** Indexed by event index + 1. Index -1 is the head sentinel, and the index after the last event is the tail. */
  private readonly after: Int32Array;
  private readonly before: Int32Array;

  constructor(problem: SearchProblem) {
    const { length } = problem.events;
    this.problem = problem;
    this.after = new Int32Array(length + 2);
    this.before = new Int32Array(length + 2);
    for (let index = 0; index < length + 2; index++) {
      this.after[index] = index;
      this.before[index] = index - 2;
    }
    for (const open of problem.isOpen) this.completionsLeft += 1 - open;
  }

  get first(): number {
    return this.after[0] as number;
  }

  next(at: number): number {
    return this.after[at + 1] as number;
  }

  /** Unlinks the completion first, so that the invocation's successor stays valid when the two events are adjacent. */
  lift(operation: number): void {
    if (this.problem.isOpen[operation] === 0) {
      this.unlink(this.problem.completedAt[operation] as number);
      this.completionsLeft -= 1;
    }
    this.unlink(this.problem.invokedAt[operation] as number);
  }

  unlift(operation: number): void {
    this.link(this.problem.invokedAt[operation] as number);
    if (this.problem.isOpen[operation] === 1) return;
    this.link(this.problem.completedAt[operation] as number);
    this.completionsLeft += 1;
  }

  private unlink(at: number): void {
    const before = this.before[at + 1] as number;
    const after = this.after[at + 1] as number;
    this.after[before + 1] = after;
    this.before[after + 1] = before;
  }

  private link(at: number): void {
    this.after[(this.before[at + 1] as number) + 1] = at;
    this.before[(this.after[at + 1] as number) + 1] = at;
  }
}
