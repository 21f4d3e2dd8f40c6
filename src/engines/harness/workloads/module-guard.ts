/** Calls the code of a user's workload, and turns its exceptions into errors that name the file and the line. */

import { FailureError, fail } from '../../../kernel/failure.ts';
import { NotSimulatable } from '../../../kernel/sandbox.ts';
import type { UserModule } from '../../../kernel/user-module.ts';
import { RequestError } from './script.ts';

/** A generator or a hook runs between two events, and a check runs once over the whole history. */
const ITERATIONS_MAX = { step: 10_000_000, history: 2_000_000_000 };
const TEXT_LENGTH_MAX = 500;

export class ModuleGuard {
  readonly fileName: string;
  readonly module: UserModule;
  private readonly path: string;
  private deferred: { readonly error: unknown; readonly invoke: () => unknown } | undefined;

  constructor(path: string, module: UserModule) {
    this.path = path;
    this.fileName = path.slice(path.lastIndexOf('/') + 1);
    this.module = module;
  }

  /** `subject` names the function. A failed request that the generator did not catch is passed on. */
  call<Result>(subject: string, invoke: () => Result, scope: keyof typeof ITERATIONS_MAX = 'step'): Result {
    try {
      return this.module.guarded(ITERATIONS_MAX[scope], invoke);
    } catch (error) {
      if (error instanceof RequestError || error instanceof FailureError) throw error;
      const { name = 'an error', message = String(error) } = (error ?? {}) as Partial<Error>;
      const problem = error instanceof NotSimulatable ? message : `${subject} threw ${name}: ${message}`;
      return this.reject(problem, 'Fix the workload, and run the test again.', this.module.placeOf(error));
    }
  }

  reject(problem: string, nextStep: string, place = this.fileName): never {
    return fail('input/invalid', {
      message: `the workload has a bug in ${place}: ${problem.slice(0, TEXT_LENGTH_MAX)}`,
      path: 'workload',
      received: this.path,
      nextStep,
    });
  }

  /** Keeps an error until `throwDeferred`. */
  deferErrors<Result>(invoke: () => Result): Result | undefined {
    try {
      return invoke();
    } catch (error) {
      this.deferred ??= { error, invoke };
      return undefined;
    }
  }

  throwDeferred(): void {
    if (this.deferred === undefined) return;
    // During a node's step, a stack trace shows only the node's files, so the call is repeated to find its line.
    this.deferred.invoke();
    throw this.deferred.error;
  }
}
