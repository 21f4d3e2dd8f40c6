/** Decides whether the crash states of a recording are states that the program could really leave. */
import type { Recording } from '../../../kernel/disks.ts';
import { abbreviate } from './describe-crash.ts';

/** Returns the recording, or a clause that says why its crash states cannot be built. */
export function usableRecording(recording: Recording | string): Recording | string {
  if (typeof recording === 'string') return recording;
  const { history, unobserved, syncedOutside, writtenOutside } = recording;
  const list = (paths: readonly string[]): string => abbreviate(paths, 'more file');
  if (unobserved.length > 0) return `${list(unobserved)} changed in a way that the supervisor did not observe`;
  if (syncedOutside.length > 0) return `the program keeps data outside {folder}, in ${list(syncedOutside)}`;
  if (history.changes.length > 0) return recording;
  return `the program wrote nothing to {folder}${writtenOutside.length > 0 ? `, only to ${list(writtenOutside)}` : ''}`;
}
