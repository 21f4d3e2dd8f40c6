/**
 * Reads and resets the files of a database without taking its locks, while every process that has it open is idle.
 * The layouts are those of https://sqlite.org/fileformat2.html and https://sqlite.org/walformat.html.
 */
import { existsSync, readFileSync, rmSync, truncateSync, writeFileSync } from 'node:fs';

const HEADER = { pageSize: 16, journalMode: 18, changeCounter: 24, schemaCookie: 40, versionValidFor: 92, bytes: 100 };
const WAL = { headerBytes: 32, frameHeaderBytes: 24 };
/** Indexes of 32-bit words. The header is stored twice. */
const WAL_INDEX = { change: 2, lastFrame: 4, pages: 5, checksum: 10, copy: 12, backfilled: 24, words: 34 };
const JOURNAL_MAGIC = 'd9d505f920a163d7';
const JOURNAL_HEADER_BYTES = 28;

/** Returns the database as of its last commit. A missing file is an empty database. */
export function readCommitted(path: string): Buffer {
  const main = readIfExists(path);
  return main.length === 0
    ? main
    : applyWal(rollBack(main, readIfExists(`${path}-journal`)), readIfExists(`${path}-wal`));
}

/** No process may have the database open. */
export function replaceDatabase(path: string, content: Buffer): void {
  for (const suffix of ['', '-journal', '-wal', '-shm']) rmSync(path + suffix, { force: true });
  if (content.length > 0) writeFileSync(path, content);
}

/** Advances the change counters, so that open connections drop their page caches. The schema must be the same. */
export function overwriteDatabase(path: string, content: Buffer): void {
  const bytes = Buffer.from(content);
  const counter = (readFileSync(path).readUInt32BE(HEADER.changeCounter) + 1) >>> 0;
  for (const offset of [HEADER.changeCounter, HEADER.versionValidFor]) bytes.writeUInt32BE(counter, offset);
  writeFileSync(path, bytes);
  for (const suffix of ['-journal', '-wal']) if (existsSync(path + suffix)) truncateSync(path + suffix);
  resetWalIndex(`${path}-shm`);
}

/** Identifies the schema version and the journal mode, which a connection caches. */
export function layoutOf(content: Buffer): string {
  const hex = (offset: number): string => content.toString('hex', offset, offset + 4);
  return hex(HEADER.pageSize) + hex(HEADER.schemaCookie);
}

export function usesWal(content: Buffer): boolean {
  return content[HEADER.journalMode] === 2;
}

export function withoutWal(content: Buffer): Buffer {
  if (content.length < HEADER.bytes) return content;
  return Buffer.from(content).fill(1, HEADER.journalMode, HEADER.journalMode + 2);
}

/** A transaction that outgrows its page cache writes to the database before it commits. */
function rollBack(main: Buffer, journal: Buffer): Buffer {
  const isHeader = (offset: number): boolean =>
    offset + JOURNAL_HEADER_BYTES <= journal.length && journal.toString('hex', offset, offset + 8) === JOURNAL_MAGIC;
  if (!isHeader(0)) return main;
  const [sectorSize, pageSize] = [journal.readUInt32BE(20), journal.readUInt32BE(24)];
  const content = Buffer.concat([main], journal.readUInt32BE(16) * pageSize);
  for (let offset = 0; isHeader(offset); offset = Math.ceil(offset / sectorSize) * sectorSize) {
    let records = journal.readUInt32BE(offset + 8);
    for (offset += sectorSize; records-- > 0 && offset + pageSize + 8 <= journal.length; offset += pageSize + 8)
      journal.copy(content, (journal.readUInt32BE(offset) - 1) * pageSize, offset + 4, offset + 4 + pageSize);
  }
  return content;
}

/** Frames with another salt are left from before a checkpoint. */
function applyWal(main: Buffer, wal: Buffer): Buffer {
  if (wal.length < WAL.headerBytes) return main;
  const pageSize = wal.readUInt32BE(8);
  const frameSize = WAL.frameHeaderBytes + pageSize;
  const frames: Buffer[] = [];
  for (let offset = WAL.headerBytes; offset + frameSize <= wal.length; offset += frameSize) {
    if (wal.readBigUInt64BE(offset + 8) !== wal.readBigUInt64BE(16)) break;
    frames.push(wal.subarray(offset, offset + frameSize));
  }
  const commit = frames.findLast((frame) => frame.readUInt32BE(4) > 0);
  if (commit === undefined) return main;
  const content = Buffer.concat([main], commit.readUInt32BE(4) * pageSize);
  for (const frame of frames.slice(0, frames.indexOf(commit) + 1))
    frame.copy(content, (frame.readUInt32BE(0) - 1) * pageSize, WAL.frameHeaderBytes);
  return content;
}

/** Declares the WAL empty, as a truncating checkpoint does. */
function resetWalIndex(path: string): void {
  const { change, lastFrame, pages, checksum, copy, backfilled, words } = WAL_INDEX;
  const bytes = readIfExists(path);
  if (bytes.length < 4 * words) return;
  const header = new Uint32Array(Uint8Array.from(bytes.subarray(0, 4 * words)).buffer);
  const word = (index: number): number => header[index] ?? 0;
  header[change] = word(change) + 1;
  header.fill(0, lastFrame, pages + 1).fill(0, backfilled);
  let [first, second] = [0, 0];
  for (let index = 0; index < checksum; index += 2) {
    first = (first + word(index) + second) >>> 0;
    second = (second + word(index + 1) + first) >>> 0;
  }
  header.set([first, second], checksum);
  writeFileSync(path, header.copyWithin(copy, 0, copy), { flag: 'r+' });
}

function readIfExists(path: string): Buffer {
  return existsSync(path) ? readFileSync(path) : Buffer.alloc(0);
}
