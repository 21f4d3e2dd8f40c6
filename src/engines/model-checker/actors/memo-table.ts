/**
 * Memoized transitions, and a log of their cache misses in order. Models are pure, so replaying the log on a fresh
 * system assigns the same ids to cells, inboxes and outcomes. Checkpoints store this log because it is far smaller than
 * the tables.
 */

import { type ByteReader, type ByteWriter, failIncompatibleCheckpoint } from '../explore/checkpoint-codec.ts';
import { ChunkedWordArray } from '../explore/chunked-word-array.ts';
import { ABSENT, PairTable } from './pair-table.ts';

/** Each table has two integer keys. Checkpoints store indexes into this list, so do not reorder it. */
const TABLE_NAMES = [
  'outcomes',
  'actions',
  'environment_after',
  'environment_after_loss',
  'inbox_with',
  'inbox_without',
  'renamed_cell',
  'renamed_inbox',
  'renamed_environment',
] as const;

type TableName = (typeof TABLE_NAMES)[number];

export class MemoLog {
  private readonly words = new ChunkedWordArray();
  private readonly tables = new Map<TableName, MemoTable>();

  get count(): number {
    return this.words.length / 3;
  }

  add(name: TableName, table: MemoTable): void {
    this.tables.set(name, table);
  }

  /** Records a cache miss. */
  record(name: TableName, first: number, second: number): void {
    this.words.push(TABLE_NAMES.indexOf(name));
    this.words.push(first);
    this.words.push(second);
  }

  /** `fingerprint` detects a replay by another version that computes different results. */
  save(into: ByteWriter, fingerprint: number): void {
    const { words } = this;
    into.number(this.count);
    for (let at = 0; at < words.length && !into.isFull; at++) into.number(words.at(at));
    into.lane(fingerprint);
  }

  replay(from: ByteReader, getFingerprint: () => number): void {
    const count = from.number();
    for (let left = count; left > 0; left--) {
      const name = TABLE_NAMES[from.number()] ?? failIncompatibleCheckpoint();
      const first = from.number();
      const second = from.number();
      // If earlier results differ from the saved run, an entry may refer to an id that does not exist.
      try {
        this.tables.get(name)?.get(first, second);
      } catch {
        failIncompatibleCheckpoint();
      }
    }
    if (this.count !== count || from.lane() !== getFingerprint()) failIncompatibleCheckpoint();
  }
}

/** Storage for memoized results. */
type Table = Pick<PairTable, 'get' | 'set'>;

/** A memoized function from two integers to an integer. */
export class MemoTable {
  private readonly log: MemoLog;
  private readonly name: TableName;
  private readonly compute: (first: number, second: number) => number;
  private readonly cache: Table;

  constructor(
    memoLog: MemoLog,
    name: TableName,
    compute: (first: number, second: number) => number,
    cache: Table = new PairTable(),
  ) {
    this.log = memoLog;
    this.name = name;
    this.compute = compute;
    this.cache = cache;
    memoLog.add(name, this);
  }

  get(first: number, second: number): number {
    const cached = this.cache.get(first, second);
    return cached === ABSENT ? this.computeAndStore(first, second) : cached;
  }

  private computeAndStore(first: number, second: number): number {
    const result = this.compute(first, second);
    this.cache.set(first, second, result);
    this.log.record(this.name, first, second);
    return result;
  }
}
