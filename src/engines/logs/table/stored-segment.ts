/**
 * Keeps the segment of a log in the cache. A segment that ends after a complete line is stored open, with the state of its
 * reader, so a later call reads only the bytes and the files that were added. A sorted log, a table and a document are
 * stored whole.
 *
 * A file with another version is compared by checksums of all the bytes that were read. That notices a truncation or an
 * edit anywhere, and accepts a file that was only renamed or has grown.
 */

import type { CacheEntry, CallCache, TextFile, TextFiles } from '../../../kernel/call-services.ts';
import { attempt } from '../../../kernel/failure.ts';
import type { LogFile } from '../input/log-parts.ts';
import type { ListedLog } from '../input/open-logs.ts';
import type { LineLayout } from '../syntax/layout.ts';
import { type Dictionary, LineIndex } from './line-index.ts';
import type { OpenLog } from './read-log.ts';
import type { Segment } from './source-log.ts';

/** A file as it was before it was read. */
interface Stamp extends Pick<TextFile, 'identity' | 'version' | 'bytes'> {
  /** The checksums of consecutive ranges. Each read of a growing file adds one. */
  readonly ranges: readonly { readonly until: number; readonly checksum: string | undefined }[];
  /** The layout that its content shows. */
  readonly layout?: LineLayout | undefined;
}

type State =
  { readonly open: OpenLog } | { readonly whole: Omit<Segment, 'rows'>; readonly firstMs: Segment['rows']['firstMs'] };

interface Stored {
  /** One for each part. */
  readonly stamps: readonly Stamp[];
  readonly dictionary: Dictionary;
  /** The most events and names that the read has held. */
  readonly items: number;
  readonly state: State;
}

/** Has `open` or `segment`. */
export interface Loaded extends Pick<Stored, 'items'> {
  readonly index: LineIndex;
  readonly open?: OpenLog;
  readonly segment?: Segment;
}

/** The layout of a file depends on no more of it. */
const INSPECTED_BYTES = 2 ** 20;

/** `settings` has everything but the files on which the segment depends. */
export function keyOfSegment(
  { files: [first], mayOverlap }: ListedLog,
  settings: string,
  files: TextFiles,
): string | undefined {
  const identity = first && files.read(first.path, (file) => file.identity);
  return identity && `segment ${identity} ${mayOverlap} ${settings}`;
}

export class StoredSegment {
  private readonly key: string;
  private readonly cache: CallCache;
  private readonly files: TextFiles;
  private readonly entry: CacheEntry | undefined;
  private readonly stored: Stored | undefined;
  /** By path. `earlier` is the stored stamp of a file that still begins with the same bytes. */
  private readonly stamps: ReadonlyMap<string, { readonly now: Stamp; readonly earlier: Stamp | undefined }>;
  private isCurrent = false;

  constructor(key: string, log: ListedLog, cache: CallCache, files: TextFiles) {
    this.key = key;
    this.cache = cache;
    this.files = files;
    this.entry = cache.read(key);
    this.stored = this.entry?.value as Stored | undefined;
    const byIdentity = new Map(this.stored?.stamps.map((stamp) => [stamp.identity, stamp]));
    const stampsOf = (file: TextFile) => {
      const earlier = [byIdentity.get(file.identity)].find((stamp) => stamp !== undefined && beginsWith(file, stamp));
      return { now: stampOf(file, earlier), earlier };
    };
    // A rotation may remove a file at any moment. Its reader then reports that.
    this.stamps = new Map(
      log.files.flatMap(({ path }) => {
        const read = attempt(() => files.read(path, stampsOf));
        return read.ok ? [[path, read.value]] : [];
      }),
    );
  }

  layoutOf(path: string): LineLayout | undefined {
    const { now, earlier } = this.stamps.get(path) ?? {};
    const isText = earlier !== undefined && earlier.layout?.container === undefined;
    return earlier?.bytes === now?.bytes || (isText && earlier.bytes >= INSPECTED_BYTES) ? earlier?.layout : undefined;
  }

  /** Returns undefined unless the stored segment is that of these files, or of their beginning. */
  load(files: readonly LogFile[], expectedRows: number, isAllowed: (items: number) => boolean): Loaded | undefined {
    const { stored, entry } = this;
    if (stored === undefined || !isAllowed(stored.items)) return undefined;
    const { stamps, dictionary, items, state } = stored;
    const { parts } = 'open' in state ? state.open : state.whole;
    const isValid = parts.every(({ layout }, at) => {
      const { now, earlier } = this.stamps.get(files[at]?.path ?? '') ?? {};
      const mayGrow = 'open' in state && at === parts.length - 1;
      return (
        earlier === stamps[at] && (mayGrow || now?.bytes === earlier?.bytes) && areEqual(layout, files[at]?.layout)
      );
    });
    if (!isValid || ('whole' in state && files.length > parts.length)) return undefined;
    const index = new LineIndex('open' in state ? expectedRows : 0, dictionary);
    if (entry?.fill(index.columns()) !== true) return undefined;
    this.isCurrent = files.every(({ path }, at) => {
      const { version, bytes } = this.stamps.get(path)?.now ?? {};
      return bytes === stamps[at]?.bytes && (version === undefined || version === stamps[at]?.version);
    });
    if ('open' in state) return { items, index, open: state.open };
    const rows = { table: index.table, from: 0, until: dictionary.rows, firstMs: state.firstMs };
    return {
      items,
      index,
      segment: { ...state.whole, parts: parts.map((part, at) => ({ ...part, ...files[at] })), rows },
    };
  }

  /** `layouts` are those that the content of the files shows. */
  save(read: OpenLog | Segment, index: LineIndex, items: number, layouts: readonly (LineLayout | undefined)[]): void {
    if (this.isCurrent) return;
    const isOpen = 'reader' in read;
    const stamps = read.parts.flatMap(({ path }, at) => {
      const before = this.stamps.get(path)?.now;
      const stampNow = (file: TextFile): Stamp[] => {
        if (before === undefined || file.identity !== before.identity) return [];
        if (file.bytes === before.bytes) return [{ ...before, layout: layouts[at] }];
        // A file that grew during the read has no one version, and its beginning may have another layout by now.
        const mayGrow = isOpen && at === read.parts.length - 1 && file.bytes > before.bytes;
        return mayGrow ? [{ ...stampOf(file, before), version: undefined }] : [];
      };
      const stamp = attempt(() => this.files.read(path, stampNow));
      return stamp.ok ? stamp.value : [];
    });
    if (stamps.length < read.parts.length) return;
    const state = isOpen ? { open: read } : { whole: { ...read, rows: undefined }, firstMs: read.rows.firstMs };
    this.cache.write(
      this.key,
      { stamps, dictionary: index.dictionary, items, state } satisfies Stored,
      index.columns(),
    );
  }
}

function stampOf(file: TextFile, earlier: Stamp | undefined): Stamp {
  const { identity, version, bytes } = file;
  const added =
    bytes === earlier?.bytes ? [] : [{ until: bytes, checksum: file.checksum?.(earlier?.bytes ?? 0, bytes) }];
  return { identity, version, bytes, ranges: [...(earlier?.ranges ?? []), ...added] };
}

function beginsWith({ version, bytes, checksum }: TextFile, stamp: Stamp): boolean {
  if (version !== undefined && version === stamp.version) return true;
  return (
    checksum !== undefined &&
    bytes >= stamp.bytes &&
    stamp.ranges.every((range, at) => checksum(stamp.ranges[at - 1]?.until ?? 0, range.until) === range.checksum)
  );
}

function areEqual(one: LineLayout, other: LineLayout | undefined): boolean {
  const [own, others] = [one, other].map((layout) =>
    JSON.stringify(layout, (_, value: unknown) => (value instanceof RegExp ? String(value) : value)),
  );
  return own === others;
}
