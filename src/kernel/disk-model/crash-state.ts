/** The state of a disk after a crash, and the rules of each disk model for the changes that are lost together. */
import { BLOCK_BYTES, type Change, type DiskModel, type FileHistory, type Inode } from './file-history.ts';

export interface CrashState {
  /** The number of calls that completed before the crash. */
  readonly point: number;
  /** The unsynced changes that did not reach the disk, in order. */
  readonly lost: readonly Change[];
}

/** The state after the last call, with nothing lost. */
export function completeState({ calls }: FileHistory): CrashState {
  return { point: calls.length, lost: [] };
}

/** Encodes the lost changes as ranges. */
export function keyOf({ point, lost }: CrashState): string {
  const ranges = lost.map(
    ({ id }, index) =>
      (lost[index - 1]?.id === id - 1 ? '' : ` ${id}`) + (lost[index + 1]?.id === id + 1 ? '' : `-${id}`),
  );
  return `${point}${ranges.join('')}`;
}

/** The same loss at an earlier point. */
export function rewind({ lost }: CrashState, point: number): CrashState {
  return { point, lost: lost.filter(({ call }) => call < point) };
}

/** Whether the recording shows what a kill at this point leaves. Stores to a mapping are recorded only at the next sync. */
export function isKillPoint({ calls }: Pick<FileHistory, 'calls'>, point: number): boolean {
  for (let index = point; ; index++) {
    const kind = calls[index]?.kind;
    if (kind === 'store') return false;
    if (kind === undefined || kind === 'sync' || kind === 'sync-all') return true;
  }
}

export function unsyncedAt({ changes }: FileHistory, point: number): Change[] {
  return changes.filter(({ call, syncedBy }) => call < point && syncedBy >= point);
}

export function isData({ kind }: Change): boolean {
  return kind === 'data';
}

interface InodeLoss {
  /** The blocks of a file, or the names in a directory. */
  readonly parts: Set<number | string>;
  hasLostSize: boolean;
  hasLostAppend: boolean;
}

/** Returns the chosen changes and those that cannot persist without them. `isChosen` sees only the free choices. */
export function loseChanges(
  model: DiskModel,
  unsynced: readonly Change[],
  isChosen: (change: Change) => boolean,
): Change[] {
  const isOrdered = model === 'ext4';
  const losses = new Map<Inode, InodeLoss>();
  const lossOf = (inode: Inode): InodeLoss => {
    const loss = losses.get(inode) ?? { parts: new Set(), hasLostSize: false, hasLostAppend: false };
    losses.set(inode, loss);
    return loss;
  };
  let isJournalCut = false;
  return unsynced.filter((change) => {
    const loss = lossOf(change.inode);
    if (change.kind === 'data') {
      const block = Math.floor(change.offset / BLOCK_BYTES[model]);
      // ext4 journals the size of an append after its data, so appends persist as a prefix.
      const isBehindGap = isOrdered && change.grows && (isJournalCut || loss.hasLostAppend);
      if (!(isBehindGap || loss.hasLostSize || loss.parts.has(block) || isChosen(change))) return false;
      loss.parts.add(block);
      loss.hasLostAppend ||= change.grows;
      return true;
    }
    if (change.kind === 'size') {
      if (!(isJournalCut || loss.hasLostSize || isChosen(change))) return false;
      loss.hasLostSize ||= !change.grows;
    } else {
      const hasLostName = change.entries.some(({ parent, name }) => lossOf(parent).parts.has(name));
      if (!(isJournalCut || hasLostName || isChosen(change))) return false;
      for (const { parent, name } of change.entries) lossOf(parent).parts.add(name);
    }
    isJournalCut = isOrdered;
    return true;
  });
}
