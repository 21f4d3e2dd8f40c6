/**
 * Work budgets. A search spends steps, and each engine defines what a step is. The clock is injected so that engines
 * never read the time directly, and it is checked only every few thousand steps.
 *
 * An exhausted budget yields `unknown`, never `holds`.
 */

import { fail } from './failure.ts';
import { arg, text } from './text.ts';

export interface Budget {
  /** Spends `steps` (default 1). Returns false, permanently, once the budget is exhausted or the call is canceled. */
  spend(steps?: number): boolean;
  /** Why the budget is exhausted; undefined until then. */
  readonly exhausted: Exhaustion | undefined;
  readonly stepsSpent: number;
  /** The time limit and the fraction of it that had elapsed at the last clock check; undefined without a limit. */
  readonly time?: { readonly limitMs: number; readonly share: number } | undefined;
}

export const EXHAUSTION_KINDS = ['steps', 'time', 'interrupt'] as const;

export interface Exhaustion {
  readonly kind: (typeof EXHAUSTION_KINDS)[number];
  /** A phrase for people. Code branches on `kind`. */
  readonly reason: string;
}

/** Progress callback: `done` of `total` work units are finished, and `message` describes the next one. */
export type Progress = (done: number, total: number, message: string) => void;

export interface BudgetOptions {
  /** Maximum number of steps. */
  readonly steps: number;
  /** A millisecond clock and the time at which to stop. */
  readonly deadline?: { readonly nowMs: () => number; readonly atMs: number; readonly limitMs: number };
  /** Whether the caller requested a stop; polled together with the clock. */
  readonly isInterrupted?: () => boolean;
}

/** The value of `Budget.exhausted` after an interrupt. */
export const INTERRUPTED: Exhaustion = { kind: 'interrupt', reason: 'interrupted' };

const STEPS_PER_CLOCK_CHECK = 2048;

export function createBudget(options: BudgetOptions): Budget {
  const { steps, deadline, isInterrupted } = options;
  let spent = 0;
  let nextClockCheck = STEPS_PER_CLOCK_CHECK;
  let exhausted: Exhaustion | undefined;
  let time = deadline === undefined ? undefined : { limitMs: deadline.limitMs, share: 0 };

  const spend = (cost = 1): boolean => {
    if (exhausted !== undefined) return false;
    spent += cost;
    if (spent > steps) {
      exhausted = { kind: 'steps', reason: `step limit of ${steps} reached` };
    } else if (deadline !== undefined && spent >= nextClockCheck) {
      nextClockCheck = spent + STEPS_PER_CLOCK_CHECK;
      const remainingMs = deadline.atMs - deadline.nowMs();
      time = { limitMs: deadline.limitMs, share: 1 - remainingMs / deadline.limitMs };
      if (isInterrupted?.() === true) exhausted = INTERRUPTED;
      else if (remainingMs <= 0) exhausted = outOfTime(deadline.limitMs);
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

/** A budget with only a step limit, for tests and for engines called outside a tool. */
export function stepBudget(steps: number): Budget {
  return createBudget({ steps });
}

/**
 * A sub-budget of at most `steps` steps, which are also charged to `parent`. The parent remains usable when the
 * sub-budget is exhausted, so one oversized part of a result does not starve the others.
 */
export function subBudget(parent: Budget, steps: number): Budget {
  const local = createBudget({ steps });
  return {
    spend: (cost = 1) => local.spend(cost) && parent.spend(cost),
    get exhausted() {
      return local.exhausted ?? parent.exhausted;
    },
    get stepsSpent() {
      return local.stepsSpent;
    },
  };
}

/**
 * Wraps `parent` so that it ends once `fraction` of the time limit has elapsed. This reserves time for follow-up work,
 * such as storing the result. A function gives a fraction that changes with the phase of the work.
 */
export function withTimeReserve(parent: Budget, fraction: number | (() => number)): Budget {
  const isOver = (): boolean => (parent.time?.share ?? 0) >= (typeof fraction === 'number' ? fraction : fraction());
  return {
    spend: (cost) => parent.spend(cost) && !isOver(),
    get exhausted() {
      return parent.exhausted ?? (isOver() ? outOfTime(parent.time?.limitMs) : undefined);
    },
    get stepsSpent() {
      return parent.stepsSpent;
    },
  };
}

/** A budget reads its clock only as steps are spent, so work that has waited must update it. */
export function readClock(budget: Budget): void {
  budget.spend(STEPS_PER_CLOCK_CHECK);
}

/** For work that has no partial result. A step limit does not end it. */
export function failIfOutOfTime({ exhausted }: Budget): void {
  if (exhausted === undefined || exhausted.kind === 'steps') return;
  fail('time/exceeded', {
    message: `the computation stopped before it had a result: ${exhausted.reason}`,
    nextStep: text`Raise ${arg('time_limit_ms')}.`,
  });
}

function outOfTime(limitMs: number | undefined): Exhaustion {
  return { kind: 'time', reason: `time limit of ${limitMs} ms reached` };
}
