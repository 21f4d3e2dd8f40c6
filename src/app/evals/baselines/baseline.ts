/**
 * What a good engineer would write first to answer the questions of a family: a short, plain program that reads the
 * question and its files. A family is of use only if its baseline fails on most of its questions; that says nothing
 * about what a longer program can do.
 */
import type { EvalCase } from '../cases/eval-case.ts';

export type Baseline = (question: Pick<EvalCase, 'question' | 'files'>) => Readonly<Record<string, unknown>>;

/** The JSON objects of a file, one a line. */
export function jsonLines<T>(text: string | undefined): T[] {
  return (text ?? '')
    .split('\n')
    .filter((line) => line !== '')
    .map((line) => JSON.parse(line) as T);
}
