/**
 * Persists sweep outcomes, one per line, so that a stopped sweep can resume. Truncated or corrupt lines are skipped,
 * and the last line for a job wins.
 */
import { appendFile, readFile, rm } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { createDirectory } from '../files/create-directory.ts';
import { writeErrorReason } from '../files/write-failure.ts';
import { type JobOutcome, parseJsonOrUndefined, parseOutcome } from './job-outcome.ts';
import { FIRST_VERSION, type Sweep } from './plan-sweep.ts';

export interface StoredOutcome {
  readonly outcome: JobOutcome;
  /** The version of quorate that computed it. */
  readonly version: string;
}

export interface OutcomeFile {
  readonly read: () => Promise<Map<number, StoredOutcome>>;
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
      const outcomes = new Map<number, StoredOutcome>();
      for (const line of text.split('\n')) {
        const { index, outcome, version }: Record<string, unknown> = Object(parseJsonOrUndefined(line));
        const parsed = parseOutcome(outcome);
        if (typeof index === 'number' && sweep.jobs[index] !== undefined && parsed !== undefined)
          outcomes.set(index, { outcome: parsed, version: typeof version === 'string' ? version : FIRST_VERSION });
      }
      return outcomes;
    },
    append: (index, outcome) =>
      createDirectory(dirname(path))
        // The leading newline terminates any previously truncated line.
        .then(() => appendFile(path, `\n${JSON.stringify({ index, outcome, version: sweep.version })}`))
        .catch(onError),
    remove: () => rm(path, { force: true }).catch(onError),
  };
}
