/** Serves getdents64(2) for folders that merge real and private entries. */
import { basename, dirname } from 'node:path';
import type { Decision } from '../isolation/supervisor-channel.ts';
import type { Entry, FileView } from './file-view.ts';

/** File systems use small numbers or 64-bit hashes as their own cursors. */
const END_CURSOR = 0x7000_0000;
const CURSORS_MAX = 4_096;
const NAME_OFFSET = 19;

export class Listings {
  private readonly view: FileView;
  /** The remaining records of each unfinished listing. */
  private readonly unfinished = new Map<number, readonly Buffer[]>();
  private cursor = END_CURSOR;

  constructor(view: FileView) {
    this.view = view;
  }

  read(folder: Entry, cursor: number, capacity: number): Decision {
    if (cursor === END_CURSOR) return 'skip';
    const records = cursor === 0 ? this.recordsOf(folder) : this.unfinished.get(cursor);
    // The kernel began this listing before the folder changed. POSIX lets it omit the later changes.
    if (records === undefined) return 'proceed';
    for (const old of [cursor, this.cursor - CURSORS_MAX]) this.unfinished.delete(old);
    let size = 0;
    const count = records.findIndex(({ length }) => {
      size += length;
      return size > capacity;
    });
    if (count === 0) return { error: 'EINVAL' };
    if (count < 0) return { records: Buffer.concat(records), cursor: END_CURSOR };
    this.unfinished.set(++this.cursor, records.slice(count));
    return { records: Buffer.concat(records.slice(0, count)), cursor: this.cursor };
  }

  private recordsOf(folder: Entry): Buffer[] {
    return [
      encodeRecord('.', folder),
      encodeRecord('..', this.view.lookUp(dirname(folder.path))),
      ...this.view.list(folder).map((entry) => encodeRecord(basename(entry.path), entry)),
    ];
  }
}

/** Encodes `struct linux_dirent64`. */
function encodeRecord(name: string, { stats }: Entry): Buffer {
  const record = Buffer.alloc(8 * Math.ceil((NAME_OFFSET + Buffer.byteLength(name) + 1) / 8));
  record.writeBigUInt64LE(BigInt.asUintN(64, BigInt(stats?.ino ?? 1)));
  record.writeUInt16LE(record.length, 16);
  record.writeUInt8((stats?.mode ?? 0) >> 12, 18);
  record.write(name, NAME_OFFSET);
  return record;
}
