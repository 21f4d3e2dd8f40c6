/**
 * Classifies a shrunk crash state by running the recovery on its neighbors. The classes follow the vulnerabilities of
 * ALICE (Pillai et al., OSDI 2014): atomicity across calls and within one, ordering, and durability.
 */
import { type CrashState, isKillPoint, rewind } from '../../../kernel/disk-model/crash-state.ts';
import { imageOf } from '../../../kernel/disk-model/disk-image.ts';
import type { Change } from '../../../kernel/disk-model/file-history.ts';
import type { CrashSpace } from './enumerate-states.ts';
import type { Recover } from './recovery.ts';

export interface CrashCause {
  readonly kind: 'not atomic' | 'torn write' | 'missing order' | 'early acknowledgment';
  /** The last change that reached the disk. */
  readonly lastKept: Change | undefined;
  /** A sync right after the first lost call removes the failing state. */
  readonly isFixedBySync: boolean;
}

/** Returns undefined if the recoveries do not decide the class. */
export async function diagnoseCrash(
  state: CrashState,
  recover: Recover<unknown>,
  { history, firstPoint }: CrashSpace,
): Promise<CrashCause | undefined> {
  const { calls, changes } = history;
  const lost = new Set(state.lost);
  const [firstLost] = lost;
  const lastKept = changes.findLast((change) => change.call < state.point && !lost.has(change));
  let isDecided = true;
  /** Checks the files of one state against the acknowledgments at a point. */
  const fails = async (files: CrashState, point: number): Promise<boolean> => {
    if (point < firstPoint || !isDecided) return false;
    const { outcome } = await recover(rewind(files, point), imageOf(history, files));
    isDecided = outcome === 'passed' || outcome === 'failed';
    return outcome === 'failed';
  };
  /** A crash at the end of a call precedes any acknowledgment or sync that follows the call. */
  const failsAtEndOf = ({ call }: Change): Promise<boolean> => fails(rewind(state, call + 1), call);
  const cause = (kind: CrashCause['kind'], isFixedBySync = false): CrashCause | undefined =>
    isDecided ? { kind, lastKept, isFixedBySync } : undefined;

  if (firstLost === undefined) {
    if (!isKillPoint(history, state.point)) return undefined;
    return cause(lastKept !== undefined && (await failsAtEndOf(lastKept)) ? 'not atomic' : 'early acknowledgment');
  }
  if (calls[firstLost.call]?.kind === 'store') {
    // The time of a store is unknown, so no sync can be inserted after it.
    const beforeStores = calls.slice(0, firstLost.call).findLastIndex(({ kind }) => kind !== 'store') + 1;
    const wasAcknowledged = await fails(rewind(state, beforeStores), state.point);
    return cause(wasAcknowledged ? 'early acknowledgment' : 'missing order');
  }
  if (await failsAtEndOf(firstLost)) {
    const isPartial = changes.some((change) => change.call === firstLost.call && !lost.has(change));
    return isPartial ? cause('torn write') : undefined;
  }
  const synced = { ...state, lost: state.lost.filter(({ call }) => call !== firstLost.call) };
  if (await fails(synced, state.point)) return undefined;
  const isOvertaken = lastKept !== undefined && lastKept.call > firstLost.call && (await failsAtEndOf(lastKept));
  return cause(isOvertaken ? 'missing order' : 'early acknowledgment', true);
}
