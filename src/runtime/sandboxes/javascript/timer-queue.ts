/** The pending timers of one process: a binary heap with removal, because nodes cancel most of their timers. */

export interface QueuedTimer {
  dueUs: number;
  /** Breaks ties between equal due times. */
  sequence: number;
  /** The index in the heap, or -1. */
  position: number;
  /** Whether the timer keeps the process alive. */
  isReferenced: boolean;
  fire(): void;
}

export class TimerQueue {
  private readonly heap: QueuedTimer[] = [];
  private nextSequence = 0;

  get first(): QueuedTimer | undefined {
    return this.heap.length === 0 ? undefined : this.heap[0];
  }

  get hasReferenced(): boolean {
    return this.heap.some((timer) => timer.isReferenced);
  }

  /** Adds the timer, or moves it if it is already queued. */
  schedule(timer: QueuedTimer, dueUs: number): void {
    timer.dueUs = dueUs;
    timer.sequence = this.nextSequence++;
    this.sift(timer, timer.position < 0 ? this.heap.push(timer) - 1 : timer.position);
  }

  remove(timer: QueuedTimer): void {
    if (timer.position < 0) return;
    const last = this.heap.pop() as QueuedTimer;
    if (last !== timer) this.sift(last, timer.position);
    timer.position = -1;
  }

  /** Moves the hole at `start` up or down until `timer` fits into it. */
  private sift(timer: QueuedTimer, start: number): void {
    const { heap } = this;
    let hole = start;
    while (hole > 0 && precedes(timer, heap[(hole - 1) >> 1] as QueuedTimer)) hole = this.fill(hole, (hole - 1) >> 1);
    for (let child = 2 * hole + 1; child < heap.length; child = 2 * hole + 1) {
      if (child + 1 < heap.length && precedes(heap[child + 1] as QueuedTimer, heap[child] as QueuedTimer)) child++;
      if (!precedes(heap[child] as QueuedTimer, timer)) break;
      hole = this.fill(hole, child);
    }
    heap[hole] = timer;
    timer.position = hole;
  }

  /** Moves the timer at `from` into the hole, and returns the new hole. */
  private fill(hole: number, from: number): number {
    const moved = this.heap[from] as QueuedTimer;
    this.heap[hole] = moved;
    moved.position = hole;
    return from;
  }
}

function precedes(left: QueuedTimer, right: QueuedTimer): boolean {
  return left.dueUs < right.dueUs || (left.dueUs === right.dueUs && left.sequence < right.sequence);
}
