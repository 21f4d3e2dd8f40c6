/**
 * A family generates questions of one kind from a size and a seed. The answer is known by construction or computed by
 * the most direct method, never by the engines under test.
 *
 * The generated question, files, calls and grading are hashed into the keys of stored results, so changing their
 * wording invalidates those results.
 */
import type { Prng } from '../../../kernel/prng.ts';
import type { EvalCase } from '../cases/eval-case.ts';

export interface Family {
  readonly name: string;
  /** The unit of the size, e.g. "operations". */
  readonly unit: string;
  readonly sizeMin: number;
  readonly sizeMax: number;
  readonly generate: (size: number, rng: Prng) => Instance;
}

export type Instance = Pick<EvalCase, 'question' | 'answer' | 'grading' | 'calls'> & Partial<Pick<EvalCase, 'files'>>;

export function pick<T>(items: readonly T[], rng: Prng): T {
  return items[rng.nextInt(items.length)] as T;
}

/** The integers 0 … count − 1. */
export function upTo(count: number): number[] {
  return Array.from({ length: count }, (_, index) => index);
}
