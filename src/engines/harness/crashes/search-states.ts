/** Runs the recovery on distinct crash states in parallel, then confirms and shrinks the first failure. */

import { type CrashState, isData, loseChanges } from '../../../kernel/disk-model/crash-state.ts';
import { type DiskImage, fingerprintOf, imageOf } from '../../../kernel/disk-model/disk-image.ts';
import type { Change } from '../../../kernel/disk-model/file-history.ts';
import type { Programs } from '../../../kernel/programs.ts';
import { type CrashSpace, enumerateStates } from './enumerate-states.ts';

export type Recovery<Evidence> =
  | { readonly outcome: 'passed' }
  /** The caller's deadline or an interrupt ended the recovery. */
  | { readonly outcome: 'cancelled' }
  | { readonly outcome: 'failed' | 'hung'; readonly evidence: Evidence };

export type Recover<Evidence> = (state: CrashState, image: DiskImage) => Promise<Recovery<Evidence>>;

export interface SearchOptions<Evidence> extends CrashSpace {
  /** The first worker uses the folder of the recording, so only its failures count. */
  readonly workers: readonly [Recover<Evidence>, ...Recover<Evidence>[]];
  readonly hasBudget: (states: number) => boolean;
  readonly onProgress: (states: number) => void;
  readonly programs: Pick<Programs, 'after'>;
}

export interface CrashFailure<Evidence> {
  readonly state: CrashState;
  /** An unconfirmed failure did not happen a second time. */
  readonly outcome: 'failed' | 'hung' | 'unconfirmed';
  readonly evidence: Evidence;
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
const SHRINK_ATTEMPTS_MAX = 8;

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
      return { ...counts, failure: failure.outcome === 'failed' ? await shrink(failure, options) : failure };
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

/** Encodes the lost changes as ranges. */
function keyOf({ point, lost }: CrashState): string {
  const ranges = lost.map(
    ({ id }, index) =>
      (lost[index - 1]?.id === id - 1 ? '' : ` ${id}`) + (lost[index + 1]?.id === id + 1 ? '' : `-${id}`),
  );
  return `${point}${ranges.join('')}`;
}

/** Reduces the loss, so that the report names only the files that matter. */
async function shrink<Evidence>(
  failure: CrashFailure<Evidence>,
  { history, firstPoint, workers: [recover] }: SearchOptions<Evidence>,
): Promise<CrashFailure<Evidence>> {
  let smallest = failure;
  let attempts = 0;
  const tryLosing = async (isLost: (change: Change) => boolean, point = smallest.state.point): Promise<void> => {
    const { lost } = smallest.state;
    const state = {
      point,
      lost: loseChanges(
        history.model,
        lost.filter(({ call }) => call < point),
        isLost,
      ),
    };
    if (state.lost.length === lost.length || ++attempts > SHRINK_ATTEMPTS_MAX) return;
    const recovery = await recover(state, imageOf(history, state));
    if (recovery.outcome === 'failed') smallest = { state, ...recovery };
  };
  const groupOf = (change: Change): string => `${isData(change)} ${change.inode.path}`;
  const groups = (): string[] => [...new Set(smallest.state.lost.map(groupOf))];
  if (groups().length > 2) {
    // The earliest crash that leaves the same files is just after the last change that persisted.
    const lost = new Set(failure.state.lost);
    const last = history.changes.findLast((change) => change.call < failure.state.point && !lost.has(change));
    await tryLosing(() => true, Math.max(firstPoint, (last?.call ?? -1) + 1));
    const [first] = groups();
    await tryLosing((change) => groupOf(change) === first);
  }
  for (const group of groups()) await tryLosing((change) => groupOf(change) !== group);
  return smallest;
}
