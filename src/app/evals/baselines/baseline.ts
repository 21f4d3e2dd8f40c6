/**
 * A naive solver for a question family: the short program that a good engineer would try first, given the question and
 * its files. A family is useful only if its baseline fails on most questions. That does not bound what a longer program
 * can do.
 */
import type { EvalCase } from '../cases/eval-case.ts';

export type Baseline = (question: Pick<EvalCase, 'question' | 'files'>) => Readonly<Record<string, unknown>>;

/** Parses JSON Lines. */
export function jsonLines<T>(text: string | undefined): T[] {
  return (text ?? '')
    .split('\n')
    .filter((line) => line !== '')
    .map((line) => JSON.parse(line) as T);
}
