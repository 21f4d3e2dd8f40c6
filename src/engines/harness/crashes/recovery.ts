/** The recovery from a crash state, which the search, the shrinker and the diagnosis all run. */
import type { CrashState } from '../../../kernel/disk-model/crash-state.ts';
import type { DiskImage } from '../../../kernel/disk-model/disk-image.ts';

export type Recovery<Evidence> =
  | { readonly outcome: 'passed' }
  /** The caller's deadline or an interrupt ended the recovery. */
  | { readonly outcome: 'cancelled' }
  | { readonly outcome: 'failed' | 'hung'; readonly evidence: Evidence };

/** The image has the files, and the state's point decides what was acknowledged. */
export type Recover<Evidence> = (state: CrashState, image: DiskImage) => Promise<Recovery<Evidence>>;
