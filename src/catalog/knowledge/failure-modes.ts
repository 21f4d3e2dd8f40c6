/** Failure modes of replicated systems, with their resolutions and recovery steps. */

import type { FailureMode } from './entries.ts';
import { FAILURE_MODES, type FailureModeId } from './knowledge.generated.ts';

/** Looks up a failure mode. A misspelled id is a compile error. */
export function failureMode(id: FailureModeId): FailureMode {
  return FAILURE_MODES[id];
}

/** Returns all failure modes in file order. */
export function failureModes(): readonly FailureMode[] {
  return Object.values(FAILURE_MODES);
}
