/**
 * A Bloom filter of the base names of changed files, which the supervisors map into memory (native/isolation/view.h).
 * They ask quorate about a read only if its path matches.
 */
import { closeSync, openSync, truncateSync, writeFileSync, writeSync } from 'node:fs';
import { basename } from 'node:path';

const SLOTS = 2 ** 20;
const WATCHED = { last: 1, anywhere: 2 };

export class WatchedNames {
  private readonly slots = new Uint8Array(SLOTS);
  private readonly path: string;

  constructor(path: string) {
    this.path = path;
    writeFileSync(path, '');
    truncateSync(path, SLOTS);
  }

  /** A symbolic link also changes the paths that pass through it. */
  add(path: string, isLink = false): void {
    const fnv1a = Buffer.from(basename(path)).reduce((hash, byte) => Math.imul(hash ^ byte, 16_777_619), 2_166_136_261);
    const [slot, level] = [(fnv1a >>> 0) % SLOTS, isLink ? WATCHED.anywhere : WATCHED.last];
    if ((this.slots[slot] ?? 0) >= level) return;
    const file = openSync(this.path, 'r+');
    this.slots[slot] = level;
    writeSync(file, this.slots, slot, 1, slot);
    closeSync(file);
  }
}
