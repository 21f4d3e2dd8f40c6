/**
 * Stores checkpoints of long searches, either in memory or as files next to the runs, shared between processes.
 *
 * Checkpoints are content-addressed: a file whose hash does not match its name is removed and treated as missing. Each
 * resumed call writes a new checkpoint, and the previous checkpoint may be needed again, so eviction is based only on
 * age and total size. A slot is instead named by its key, and starts with the hash of its content.
 */
import { createHash } from 'node:crypto';
import { readFile, rm } from 'node:fs/promises';
import type { CheckpointSlot, CheckpointStore } from '../../kernel/call-services.ts';
import { RUN_AGE_MAX_MS } from './run-store.ts';
import { type FileKind, fileOf, freshSize, ignoreNotFound, storeFile, withStoreErrors } from './stored-files.ts';

/** Limit per checkpoint: about 70 million states. */
const CHECKPOINT_BYTES_MAX = 1024 ** 3;
/** Limit for all checkpoints; the oldest are evicted first. */
const CHECKPOINTS_BYTES_MAX = 2 * 1024 ** 3;

export interface FileCheckpointStoreOptions {
  readonly directory: string;
  readonly nowMs: () => number;
  readonly ageMaxMs?: number;
  /** Size limit per checkpoint. */
  readonly bytesMax?: number;
  /** Size limit for all checkpoints. */
  readonly totalBytesMax?: number;
}

/** Does not touch the disk until the first checkpoint is saved. */
export function createFileCheckpointStore(options: FileCheckpointStoreOptions): CheckpointStore {
  const { directory, nowMs, ageMaxMs = RUN_AGE_MAX_MS, bytesMax = CHECKPOINT_BYTES_MAX } = options;
  const limits = { directory, nowMs, ageMaxMs, bytesMax: options.totalBytesMax ?? CHECKPOINTS_BYTES_MAX };
  const kind: FileKind = { ...limits, extension: '.checkpoint' };
  return {
    bytesMax,
    save: (bytes) =>
      withStoreErrors(directory, async () => {
        const id = idOf(bytes);
        await storeFile(kind, id, bytes);
        return id;
      }),
    load: (id) => withStoreErrors(directory, () => loadFile(kind, id)),
    slot: (key) => fileSlot(kind, `slot-${idOf(key)}`),
  };
}

/** For one-shot processes and tests. */
export function createMemoryCheckpointStore(bytesMax = CHECKPOINT_BYTES_MAX): CheckpointStore {
  const stored = new Map<string, Uint8Array>();
  const slots = new Map<string, object>();
  return {
    bytesMax,
    save: async (bytes) => {
      const id = idOf(bytes);
      stored.delete(id);
      stored.set(id, bytes.slice());
      evictOldest(stored, 2 * bytesMax);
      return id;
    },
    load: async (id) => stored.get(id),
    slot: (key) => ({
      read: async () => slots.get(key),
      // JSON, as in a file, so that tests detect values that do not survive serialization.
      write: async (value) => void slots.set(key, JSON.parse(JSON.stringify(value))),
      remove: async () => void slots.delete(key),
    }),
  };
}

/** An unusable store must not fail a search, so only a write reports it. */
function fileSlot(kind: FileKind, name: string): CheckpointSlot {
  const file = fileOf(kind, name);
  const read = async (): Promise<unknown> => {
    if ((await freshSize(kind, file)) === undefined) return undefined;
    const [hash, text = ''] = (await readFile(file, 'utf8')).split('\n');
    return idOf(text) === hash ? JSON.parse(text) : undefined;
  };
  return {
    read: () => read().catch(() => undefined),
    write: (value) => {
      const text = JSON.stringify(value);
      return withStoreErrors(kind.directory, () => storeFile(kind, name, Buffer.from(`${idOf(text)}\n${text}`)));
    },
    remove: () => rm(file, { force: true }).catch(() => {}),
  };
}

async function loadFile(kind: FileKind, id: string): Promise<Uint8Array | undefined> {
  // The id becomes a file name, so only valid ids are accepted.
  if (!/^[0-9a-f]{32}$/.test(id)) return undefined;
  const file = fileOf(kind, id);
  if ((await freshSize(kind, file)) === undefined) return undefined;
  const bytes = await ignoreNotFound(readFile(file));
  if (bytes === undefined || idOf(bytes) === id) return bytes;
  await rm(file, { force: true });
  return undefined;
}

/** Relies on Map iterating in insertion order. */
function evictOldest(stored: Map<string, Uint8Array>, bytesMax: number): void {
  let bytes = [...stored.values()].reduce((sum, each) => sum + each.length, 0);
  for (const [id, each] of stored) {
    if (bytes <= bytesMax) return;
    stored.delete(id);
    bytes -= each.length;
  }
}

function idOf(bytes: Uint8Array | string): string {
  return createHash('sha256').update(bytes).digest('hex').slice(0, 32);
}
