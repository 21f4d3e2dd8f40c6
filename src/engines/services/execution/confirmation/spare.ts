/**
 * A second testbed, whose processes start while the first one runs the most likely schedules. Most violations come from
 * those, and their confirmation then finds fresh processes. Afterwards the testbed joins the search.
 */
import type { Executor } from '../executor.ts';

export class Spare {
  /** Resolves when the testbed may join the search. */
  readonly released: Promise<void>;
  private opening: Promise<Executor | undefined> | undefined;
  private isReserved = true;
  private onReleased = (): void => {};

  constructor() {
    this.released = new Promise((resolve) => {
      this.onReleased = resolve;
    });
  }

  /** The stores must be running, or else a new deployment on the first testbed would be faster. */
  offer(opening: Promise<Executor | undefined>): void {
    this.opening = opening;
  }

  /** Returns undefined if the testbed is not available. */
  async use<Result>(run: (executor: Executor) => Promise<Result>): Promise<Result | undefined> {
    if (!this.isReserved || this.opening === undefined) return undefined;
    this.isReserved = false;
    try {
      const executor = await this.opening;
      return executor && (await run(executor));
    } finally {
      this.onReleased();
    }
  }

  release(): void {
    if (this.isReserved) this.onReleased();
    this.isReserved = false;
  }
}
