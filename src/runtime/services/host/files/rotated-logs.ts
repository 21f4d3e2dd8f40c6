/** Recognizes a rotation: a file that is only appended to is renamed within its folder, and then opened again. */
import { dirname } from 'node:path';

export class RotatedLogs {
  /** Whether all writers of a path have only appended. */
  private readonly isAppendOnly = new Map<string, boolean>();
  private readonly renames = new Map<string, Set<string>>();
  private readonly reopened = new Set<string>();

  onOpen(path: string, onlyAppends: boolean): void {
    this.isAppendOnly.set(path, onlyAppends && this.isAppendOnly.get(path) !== false);
    if (onlyAppends && this.renames.has(path)) this.reopened.add(path);
  }

  onRename(from: string, to: string): void {
    if (dirname(from) === dirname(to)) this.renames.set(from, (this.renames.get(from) ?? new Set<string>()).add(to));
  }

  /** The log to which the path belongs, with its older generations. Empty for any other file. */
  familyOf(path: string): string[] {
    for (const log of this.reopened) {
      const family = new Set([log]);
      for (const each of family) for (const next of this.renames.get(each) ?? []) family.add(next);
      if (family.has(path) && [...family].every((each) => this.isAppendOnly.get(each) !== false)) return [...family];
    }
    return [];
  }
}
