/**
 * Work budgets. A search spends steps; a step costs what the engine says it costs. The clock is injected, so that
 * engines never read the time themselves, and is checked only every few thousand steps.
 *
 * An exhausted budget means `unknown`, never `holds`.
 */

export interface Budget {
  /**
   * Spends `steps` (default 1); false when the budget is exhausted or the call was cancelled. Stays false after that.
   */
  spend(steps?: number): boolean;
  /** Why spending stopped, in words for an answer; undefined while there is budget. */
  readonly exhausted: string | undefined;
  readonly stepsSpent: number;
  /** The time limit, and which share of it had passed when the clock was last looked at; undefined without a limit. */
  readonly time?: { readonly limitMs: number; readonly share: number } | undefined;
}

/** Called when `done` of `total` units of work are finished, with what comes next. */
export type Progress = (done: number, total: number, message: string) => void;

export interface BudgetOptions {
  /** The most steps that may be spent. */
  readonly steps: number;
  /** Clock in milliseconds, and the reading at which to stop. */
  readonly deadline?: { readonly nowMs: () => number; readonly atMs: number; readonly limitMs: number };
  /** Whether the caller asked the work to stop; polled together with the clock. */
  readonly isInterrupted?: () => boolean;
}

/** The value of `Budget.exhausted` after an interrupt. */
export const INTERRUPTED = 'interrupted';

const STEPS_PER_CLOCK_LOOK = 2048;

export function createBudget(options: BudgetOptions): Budget {
  const { steps, deadline, isInterrupted } = options;
  let spent = 0;
  let nextLook = STEPS_PER_CLOCK_LOOK;
  let exhausted: string | undefined;
  let time = deadline === undefined ? undefined : { limitMs: deadline.limitMs, share: 0 };

  const spend = (cost = 1): boolean => {
    if (exhausted !== undefined) return false;
    spent += cost;
    if (spent > steps) {
      exhausted = `step limit of ${steps} reached`;
    } else if (deadline !== undefined && spent >= nextLook) {
      nextLook = spent + STEPS_PER_CLOCK_LOOK;
      const leftMs = deadline.atMs - deadline.nowMs();
      time = { limitMs: deadline.limitMs, share: 1 - leftMs / deadline.limitMs };
      if (isInterrupted?.() === true) exhausted = INTERRUPTED;
      else if (leftMs <= 0) exhausted = `time limit of ${deadline.limitMs} ms reached`;
    }
    return exhausted === undefined;
  };

  return {
    spend,
    get exhausted() {
      return exhausted;
    },
    get stepsSpent() {
      return spent;
    },
    get time() {
      return time;
    },
  };
}

/** A budget of steps alone: for tests and for engines called outside a tool. */
export function stepBudget(steps: number): Budget {
  return createBudget({ steps });
}

/**
 * A share of `parent`: at most `steps` steps, each also spent there. When the share runs out, the parent can continue,
 * so one part of an answer that proves too large does not spoil the others.
 */
export function shareOf(parent: Budget, steps: number): Budget {
  const own = createBudget({ steps });
  return {
    spend: (cost = 1) => own.spend(cost) && parent.spend(cost),
    get exhausted() {
      return own.exhausted ?? parent.exhausted;
    },
    get stepsSpent() {
      return own.stepsSpent;
    },
  };
}

/**
 * `parent` for work that is followed by more, such as storing its result: ends when `share` of the time limit has
 * passed, so that the whole keeps the limit.
 */
export function reservingTime(parent: Budget, share: number): Budget {
  const isOver = (): boolean => (parent.time?.share ?? 0) >= share;
  return {
    spend: (cost) => parent.spend(cost) && !isOver(),
    get exhausted() {
      return parent.exhausted ?? (isOver() ? `time limit of ${parent.time?.limitMs} ms reached` : undefined);
    },
    get stepsSpent() {
      return parent.stepsSpent;
    },
  };
}
