/** Runs the recovery on distinct crash states in parallel, then confirms, shrinks and classifies the first failure. */

import { type CrashState, keyOf } from '../../../kernel/disk-model/crash-state.ts';
import { type DiskImage, fingerprintOf, imageOf } from '../../../kernel/disk-model/disk-image.ts';
import type { Programs } from '../../../kernel/programs.ts';
import { type CrashCause, diagnoseCrash } from './diagnose-crash.ts';
import { enumerateStates } from './enumerate-states.ts';
import type { Recover } from './recovery.ts';
import { type KillCoverage, type ShrinkOptions, shrinkCrash } from './shrink-crash.ts';

export interface SearchOptions<Evidence> extends ShrinkOptions {
  /** The first worker uses the folder of the recording, so only its failures count. */
  readonly workers: readonly [Recover<Evidence>, ...Recover<Evidence>[]];
  readonly hasBudget: (states: number) => boolean;
  readonly onProgress: (states: number) => void;
  readonly programs: Pick<Programs, 'after' | 'nowMs'>;
}

export interface CrashFailure<Evidence> {
  readonly state: CrashState;
  /** An unconfirmed failure did not happen a second time. */
  readonly outcome: 'failed' | 'hung' | 'unconfirmed';
  readonly evidence: Evidence;
  readonly kills?: KillCoverage;
  readonly cause?: CrashCause | undefined;
}

export interface SearchResult<Evidence> {
  /** The number of distinct states whose recovery finished. */
  readonly states: number;
  readonly isExhaustive: boolean;
  readonly failure?: CrashFailure<Evidence>;
}

interface Candidate {
  readonly order: number;
  readonly state: CrashState;
  readonly image: DiskImage;
}

/** Unsynced writes to a deleted file can give exponentially many states with the same contents. */
const DUPLICATES_MAX = 20_000;
const STATES_PER_PAUSE = 100;

export async function searchStates<Evidence>(options: SearchOptions<Evidence>): Promise<SearchResult<Evidence>> {
  const [main] = options.workers;
  const candidates = distinctStates(options);
  const suspects: (Candidate & CrashFailure<Evidence>)[] = [];
  let states = 0;
  let isComplete = false;
  let isCancelled = false;
  const work = async (recover: Recover<Evidence>): Promise<void> => {
    while (suspects.length === 0 && !isCancelled) {
      const next = await candidates.next();
      if (next.done === true) {
        isComplete ||= next.value === 'complete';
        return;
      }
      const recovery = await recover(next.value.state, next.value.image);
      if (recovery.outcome === 'cancelled') isCancelled = true;
      else options.onProgress(++states);
      if ('evidence' in recovery) suspects.push({ ...next.value, ...recovery });
    }
  };
  // Recoveries that share a port or a lock fail only in parallel, so the search then continues with one worker.
  for (const workers of [options.workers, [main]]) {
    await Promise.all(workers.map(work));
    for (const suspect of suspects.splice(0).sort((a, b) => a.order - b.order)) {
      const again = await main(suspect.state, suspect.image);
      if (again.outcome === 'passed' && (workers.length > 1 || suspect.outcome === 'hung')) continue;
      const outcome = suspect.outcome === 'hung' ? 'hung' : 'unconfirmed';
      const failure: CrashFailure<Evidence> = { ...suspect, ...('evidence' in again ? again : { outcome }) };
      // The count omits the states that other workers checked meanwhile, so that it is repeatable.
      const counts = { states: suspect.order + 1, isExhaustive: false };
      if (failure.outcome !== 'failed') return { ...counts, failure };
      const shrunk = await shrinkCrash(failure, main, options);
      const cause = await diagnoseCrash(shrunk.state, main, options);
      return { ...counts, failure: { ...shrunk, outcome: 'failed', cause } };
    }
  }
  return { states, isExhaustive: isComplete && !isCancelled };
}

async function* distinctStates(options: SearchOptions<unknown>): AsyncGenerator<Candidate, 'complete' | 'sample'> {
  const { history, acknowledgedAt, hasBudget, programs } = options;
  const seen = new Set<string>();
  const acknowledgedByImage = new Map<string, number>();
  let [order, generated, duplicates] = [0, 0, 0];
  for (const state of enumerateStates(options)) {
    if (++generated % STATES_PER_PAUSE === 0) {
      await new Promise<void>((resolve) => programs.after(0, resolve));
      if (!hasBudget(order - 1) || duplicates > DUPLICATES_MAX) return 'sample';
    }
    const key = keyOf(state);
    if (seen.has(key)) continue;
    seen.add(key);
    const image = imageOf(history, state);
    const fingerprint = fingerprintOf(image);
    duplicates += 1;
    if ((acknowledgedByImage.get(fingerprint) ?? -1) >= acknowledgedAt(state.point)) continue;
    if (!hasBudget(order)) return 'sample';
    acknowledgedByImage.set(fingerprint, acknowledgedAt(state.point));
    duplicates = 0;
    yield { order: order++, state, image };
  }
  return 'complete';
}
