/**
 * Persists sweep outcomes, one per line, so that a stopped sweep can resume. Truncated or corrupt lines are skipped,
 * and the last line for a job wins.
 */
import { appendFile, readFile, rm } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { createDirectory } from '../files/create-directory.ts';
import { writeErrorReason } from '../files/write-failure.ts';
import { type JobOutcome, parseJsonOrUndefined, parseOutcome } from './job-outcome.ts';
import type { Sweep } from './plan-sweep.ts';

export interface OutcomeFile {
  readonly read: () => Promise<Map<number, JobOutcome>>;
  readonly append: (index: number, outcome: JobOutcome) => Promise<void>;
  /** Deletes the file once the sweep is complete. */
  readonly remove: () => Promise<void>;
}

/** The file is needed only for resuming, so a write error causes one warning and does not stop the sweep. */
export function createOutcomeFile(stateDirectory: string, sweep: Sweep, warn: (text: string) => void): OutcomeFile {
  const path = join(stateDirectory, 'sweeps', `${sweep.fingerprint}.jsonl`);
  let hasWarned = false;
  const onError = (error: unknown): void => {
    const reason = writeErrorReason(error);
    if (!hasWarned) {
      warn(
        `Warning: outcomes cannot be stored in ${dirname(path)} because ${reason}. If this sweep is stopped, it starts ` +
          'over. Set QUORATE_STATE_DIR to a writable directory.',
      );
    }
    hasWarned = true;
  };
  return {
    read: async () => {
      const text = await readFile(path, 'utf8').catch(() => '');
      const outcomes = new Map<number, JobOutcome>();
      for (const line of text.split('\n')) {
        const { index, outcome }: { index?: unknown; outcome?: unknown } = Object(parseJsonOrUndefined(line));
        const parsed = parseOutcome(outcome);
        if (typeof index === 'number' && sweep.jobs[index] !== undefined && parsed !== undefined)
          outcomes.set(index, parsed);
      }
      return outcomes;
    },
    append: (index, outcome) =>
      createDirectory(dirname(path))
        // The leading newline terminates any previously truncated line.
        .then(() => appendFile(path, `\n${JSON.stringify({ index, outcome })}`))
        .catch(onError),
    remove: () => rm(path, { force: true }).catch(onError),
  };
}
