/**
 * Keeps values between calls, such as the index of a large log.
 *
 * The entries live on the pool's main thread, in shared memory, and every call receives handles to the entries of its
 * tool. A later call therefore finds them on whichever thread it runs, and threads may exit at any time. The least
 * recently used entries are evicted first.
 */
import { createHash } from 'node:crypto';
import { deserialize, serialize, setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import type { CallCache } from '../../kernel/call-services.ts';

const BYTES_MAX = 512 * 1024 ** 2;
const ENTRIES_MAX = 64;
/** All entries are dropped when none has been used for this long. */
const IDLE_MS = 30 * 60_000;
const COLLECT_AFTER_BYTES = 32 * 1024 ** 2;

/** The serialized value, followed by the entry's own buffers. */
type SharedEntry = readonly [value: SharedArrayBuffer, ...buffers: SharedArrayBuffer[]];
export type SharedEntries = ReadonlyMap<string, SharedEntry>;

/** Reports that a call looked up a key, or stored an entry. */
export interface CacheUse {
  readonly key: string;
  readonly entry?: SharedEntry;
}

export function createCallCache(entries: SharedEntries, onUse: (use: CacheUse) => void): CallCache {
  const digestOf = (key: string): string => createHash('sha256').update(key).digest('base64');
  return {
    get: (name) => {
      const key = digestOf(name);
      onUse({ key });
      const [value, ...buffers] = entries.get(key) ?? [];
      return value === undefined ? undefined : { value: deserialize(Buffer.from(value)), buffers };
    },
    set: (name, { value, buffers }) => {
      const bytes = serialize(value);
      const shared = new SharedArrayBuffer(bytes.length);
      new Uint8Array(shared).set(bytes);
      onUse({ key: digestOf(name), entry: [shared, ...buffers] });
    },
  };
}

export class CacheStore {
  /** In order of use. */
  readonly #entries = new Map<string, { readonly toolName: string; readonly entry: SharedEntry }>();
  readonly #bytesMax: number;
  #bytes = 0;
  #evictedBytes = 0;
  #idleTimer: NodeJS.Timeout | undefined;

  constructor(bytesMax = BYTES_MAX) {
    this.#bytesMax = bytesMax;
  }

  entriesOf(toolName: string): SharedEntries {
    const own = [...this.#entries].filter(([, stored]) => stored.toolName === toolName);
    return new Map(own.map(([key, { entry }]) => [key, entry]));
  }

  record(toolName: string, use: CacheUse): void {
    const previous = this.#entries.get(use.key)?.entry;
    const entry = use.entry ?? previous;
    if (entry === undefined) return;
    if (entry === previous) this.#entries.delete(use.key);
    else {
      this.#evict(use.key);
      this.#bytes += bytesOf(entry);
    }
    this.#entries.set(use.key, { toolName, entry });
    if (bytesOf(entry) > this.#bytesMax) this.#evict(use.key);
    for (const key of this.#entries.keys()) {
      if (this.#bytes <= this.#bytesMax && this.#entries.size <= ENTRIES_MAX) break;
      this.#evict(key);
    }
    clearTimeout(this.#idleTimer);
    this.#idleTimer = setTimeout(() => this.clear(), IDLE_MS).unref();
  }

  clear(): void {
    clearTimeout(this.#idleTimer);
    for (const key of this.#entries.keys()) this.#evict(key);
  }

  #evict(key: string): void {
    const bytes = bytesOf(this.#entries.get(key)?.entry ?? []);
    this.#entries.delete(key);
    this.#bytes -= bytes;
    this.#evictedBytes += bytes;
    if (this.#evictedBytes < COLLECT_AFTER_BYTES) return;
    this.#evictedBytes = 0;
    setTimeout(collectGarbage).unref();
  }
}

function bytesOf(buffers: readonly SharedArrayBuffer[]): number {
  return buffers.reduce((sum, { byteLength }) => sum + byteLength, 0);
}

let collect: (() => void) | undefined;

/** V8 does not count shared memory when it schedules collections, so unused handles could keep it alive indefinitely. */
export function collectGarbage(): void {
  if (collect === undefined) {
    setFlagsFromString('--expose-gc');
    collect = runInNewContext('gc') as () => void;
  }
  collect();
}
