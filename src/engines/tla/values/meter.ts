/**
 * Enforces the time and memory limits inside a single evaluation.
 *
 * Every loop of the evaluator reads or builds values, so the value store counts that work and charges it to the budget
 * in batches. Memory is checked before the store grows. A limit unwinds the evaluation with a `LimitError`.
 */
import { type Budget, EXHAUSTION_KINDS, INTERRUPTED } from '../../../kernel/budget.ts';
import type { Span } from '../syntax/source.ts';

/** Units of work (such as one element read) per budget step (such as one successor). */
export const WORK_PER_STEP = 64;
const WORK_PER_BATCH = 64 * WORK_PER_STEP;

export const LIMIT_KINDS = [...EXHAUSTION_KINDS, 'memory', 'states'] as const;

export interface Limit {
  readonly kind: (typeof LIMIT_KINDS)[number];
  readonly reason: string;
}

/** Whether the budget of the call ended the work, rather than the size of the search. */
export function isBudgetLimit(limit: Limit | undefined): boolean {
  return EXHAUSTION_KINDS.some((kind) => kind === limit?.kind);
}

/** Not a `ValueError`: the expression has a value, and code that handles evaluation errors must let this pass. */
export class LimitError extends Error {
  override readonly name = 'LimitError';
  readonly limit: Limit;
  /** The innermost loop, recursion or constant that was being evaluated. */
  at: Span | undefined;
  /** The part of the specification that was being evaluated, e.g. "the invariant TypeOK". */
  subject: string | undefined;

  constructor(limit: Limit) {
    super(limit.reason);
    this.limit = limit;
  }
}

/** Ends a speculative evaluation that only the sequential search may perform. The message completes "… because". */
export class SequentialOnly extends Error {
  override readonly name = 'SequentialOnly';
}

/** For catch clauses: sets the location and subject of a `LimitError` if they are unset, and returns the error. */
export function addLocation(error: unknown, at: Span | undefined, subject?: string): unknown {
  if (error instanceof LimitError) {
    error.at ??= at;
    error.subject ??= subject;
  }
  return error;
}

export class Meter {
  /** True while a parallel search evaluates states out of order. */
  isSpeculative = false;
  /** Work left in the current batch. */
  private fuel = WORK_PER_BATCH;
  private flushed = 0;
  private budget: Budget | undefined;
  private bytesMax = Number.POSITIVE_INFINITY;
  private readonly consumers = new Set<{ readonly bytes: number }>();

  /** Total work so far. */
  get work(): number {
    return this.flushed + WORK_PER_BATCH - this.fuel;
  }

  get bytes(): number {
    let bytes = 0;
    for (const consumer of this.consumers) bytes += consumer.bytes;
    return bytes;
  }

  /** Runs `evaluate` under limits. Outside such a call, as while a counterexample is rendered, nothing is limited. */
  limited<Result>(budget: Budget | undefined, bytesMax: number, evaluate: () => Result): Result {
    const restore = this.limit(budget, bytesMax);
    try {
      return evaluate();
    } finally {
      restore();
    }
  }

  /** Sets the limits, and returns a function that restores the earlier ones. */
  limit(budget: Budget | undefined, bytesMax: number): () => void {
    const { budget: outerBudget, bytesMax: outerBytesMax } = this;
    this.budget = budget;
    this.bytesMax = bytesMax;
    return () => {
      this.budget = outerBudget;
      this.bytesMax = outerBytesMax;
    };
  }

  /** Call before a side effect whose result depends on the order of evaluation. `reason` completes "… because". */
  sideEffect(reason: string): void {
    if (this.isSpeculative) throw new SequentialOnly(reason);
  }

  /** Counts the memory of `consumer` toward the limit, until `release`. */
  track(consumer: { readonly bytes: number }): void {
    this.consumers.add(consumer);
  }

  release(consumer: { readonly bytes: number }): void {
    this.consumers.delete(consumer);
  }

  spend(work: number): void {
    this.fuel -= work;
    if (this.fuel < 0) this.flush();
  }

  hasRoomFor(bytes: number): boolean {
    return this.bytes + bytes <= this.bytesMax;
  }

  /** Call before allocating `bytes` more. */
  reserve(bytes: number): void {
    if (this.hasRoomFor(bytes)) return;
    throw new LimitError({
      kind: 'memory',
      reason: `memory limit of ${Math.round(this.bytesMax / 2 ** 20)} MB reached`,
    });
  }

  private flush(): void {
    const { budget } = this;
    const work = WORK_PER_BATCH - this.fuel;
    this.flushed += work;
    this.fuel = WORK_PER_BATCH;
    if (budget?.spend(Math.floor(work / WORK_PER_STEP)) === false)
      throw new LimitError(budget.exhausted ?? INTERRUPTED);
    this.reserve(0);
  }
}
