/** A user's JavaScript or TypeScript module whose functions must be deterministic, such as a workload. */

export interface UserModule {
  /** Evaluates the module and its imports again, so that their variables are reset. Call it inside `guarded`. */
  evaluate(): Readonly<Record<string, unknown>>;
  /** Calls the module's code. Its loops throw after `iterationsMax` iterations, or when time or memory runs out. */
  guarded<Result>(iterationsMax: number, call: () => Result): Result;
  /** The place in the user's files at which an error was created, e.g. `bank.ts:12`. */
  placeOf(error: unknown): string | undefined;
  /** The place of the `yield` that ran last. */
  lastYield(): string | undefined;
}
