/** Stores the details of a result, or explains why that failed. A full disk must not discard a computed result. */
import { FailureError } from '../../kernel/failure.ts';
import type { RunContent, RunReference, RunWriter } from './define-tool.ts';

/** Prefix of the notice in `next_steps`. */
export const NOT_STORED_PREFIX = 'Not stored:';

export type SaveRunResult = { readonly run: RunReference } | { readonly run: undefined; readonly notice: string };

/** `subject` completes "Not stored: …", e.g. `the full lists`. */
export async function trySaveRun(runs: RunWriter, content: RunContent, subject: string): Promise<SaveRunResult> {
  try {
    return { run: await runs.save(content) };
  } catch (error) {
    if (!(error instanceof FailureError)) throw error;
    const { message, received, nextStep } = error.failure;
    const detail = received === undefined ? '' : ` (${received})`;
    return { run: undefined, notice: `${NOT_STORED_PREFIX} ${subject}, because ${message}${detail}. ${nextStep}` };
  }
}
