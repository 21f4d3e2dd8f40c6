/**
 * A family generates questions of one kind, in any size, one for each seed. It knows the answer because it planted it,
 * or finds it by the most direct method; it never uses the engines that its questions test.
 */
import type { Prng } from '../../../kernel/prng.ts';
import type { EvalCase } from '../cases/eval-case.ts';

export interface Family {
  readonly name: string;
  /** What the size counts, e.g. "operations". */
  readonly unit: string;
  readonly sizeMin: number;
  readonly sizeMax: number;
  readonly write: (size: number, random: Prng) => Instance;
}

export type Instance = Pick<EvalCase, 'question' | 'answer' | 'grading' | 'calls'> & Partial<Pick<EvalCase, 'files'>>;

export function pick<T>(items: readonly T[], random: Prng): T {
  return items[random.nextInt(items.length)] as T;
}

/** The members 0 … count − 1. */
export function upTo(count: number): number[] {
  return Array.from({ length: count }, (_, index) => index);
}
