/**
 * Stores the details of an answer, or says why they are lost: a full disk must not cost the caller what was computed.
 */
import { FailureError } from '../../kernel/failure.ts';
import type { RunContent, RunReference, RunWriter } from './define-tool.ts';

/** How the sentence in `next_steps` begins. */
export const NOT_KEPT = 'Not stored:';

export type KeptRun = { readonly run: RunReference } | { readonly run: undefined; readonly notice: string };

/** `what` completes "Not stored: …", e.g. `the whole lists`. */
export async function keepRun(runs: RunWriter, content: RunContent, what: string): Promise<KeptRun> {
  try {
    return { run: await runs.save(content) };
  } catch (error) {
    if (!(error instanceof FailureError)) throw error;
    const { message, received, nextStep } = error.failure;
    const where = received === undefined ? '' : ` (${received})`;
    return { run: undefined, notice: `${NOT_KEPT} ${what}, because ${message}${where}. ${nextStep}` };
  }
}
