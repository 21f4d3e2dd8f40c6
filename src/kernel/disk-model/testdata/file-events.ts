/** Builds recordings for tests. */
import { type DiskModel, type FileEvent, FileHistory } from '../file-history.ts';

export function fileEvent(kind: FileEvent['kind'], inode: number, fields: Partial<FileEvent> = {}): FileEvent {
  const defaults = { start: 0, end: Infinity, bytes: new Uint8Array(), names: ['fsync'], atMs: 0, outputBytes: 0 };
  return { kind, inode: BigInt(inode), ...defaults, ...fields };
}

/** The folder is inode 0, and starts with the empty file `data` as inode 1. */
export function historyOf(model: DiskModel, events: readonly FileEvent[]): FileHistory {
  const snapshot = ['', 'data'].map((name, inode) => fileEvent('create', inode, { names: [name] }));
  return new FileHistory(model, snapshot, events);
}
