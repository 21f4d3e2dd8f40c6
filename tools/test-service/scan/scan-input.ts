/** The parts of a test file and a recording that saved tests and checkpoints depend on. */
import { Recording } from '../../../src/engines/services/recording/recording.ts';
import { fingerprint } from '../../../src/kernel/canonical-json.ts';
import type { ResolvedFile } from '../file/load-environment.ts';
import type { RecordingInput } from './replay-recording.ts';

export const TEST_KEYS = ['actions', 'never', 'finally', 'finding'];

/** The part of the test file that a saved test repeats. */
export function environmentAndSetup(source: ResolvedFile): ResolvedFile {
  const keys = Object.entries(source.document as object).filter(
    ([key]) => ![...TEST_KEYS, 'scan', 'description', 'seconds'].includes(key),
  );
  return { ...source, document: Object.fromEntries(keys) };
}

/** One text of a whole recording could exceed the memory. */
export function fingerprintInput(document: unknown, recording: RecordingInput['recording'] | undefined): string {
  const parts = recording instanceof Recording ? [recording.unused, ...recording.entries] : [recording ?? null];
  return fingerprint([document, ...parts].map((each) => fingerprint(JSON.stringify(each))));
}
