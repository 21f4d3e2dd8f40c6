/** Services available to a tool call: parallel execution of its parts, checkpoint storage, a cache and file access. */
import type { Budget } from './budget.ts';

export interface CheckpointStore {
  /** Maximum checkpoint size. */
  readonly bytesMax: number;
  /** Returns the id. Fails with `run/store_unavailable`. */
  save(bytes: Uint8Array): Promise<string>;
  /** Undefined if no checkpoint with that id is stored: it never existed, expired, or was damaged. */
  load(id: string): Promise<Uint8Array | undefined>;
  slot(key: string): CheckpointSlot;
}

/** Remembers the checkpoint of a call, so that the same call resumes without naming it. */
export interface CheckpointKeeper {
  /** The id that the same call kept last. Its checkpoint may have expired. */
  readonly earlier: string | undefined;
  keep(id: string): void;
}

/** Holds the latest checkpoint of one search, as JSON. */
export interface CheckpointSlot {
  /** Undefined if the checkpoint is missing, expired, unreadable or damaged. */
  read(): Promise<unknown>;
  /** Fails with `run/store_unavailable`. */
  write(value: object): Promise<void>;
  remove(): Promise<void>;
}

/**
 * Runs the tool's `part` function on each part, in worker threads if available, and returns the results in order.
 * `onDone` is called after each part. A part may use all the remaining time or, with `sharing: 'evenly'`, only an equal
 * share, which leaves time for later parts.
 */
export type PartsRunner = (
  parts: readonly unknown[],
  onDone?: (done: number) => void,
  sharing?: TimeSharing,
) => Promise<readonly unknown[]>;

/** Starts threads that run the tool's `thread` function. The counts include the calling thread. */
export interface Threads {
  /** The count for a call that does not ask for one. */
  readonly defaultCount: number;
  readonly countMax: number;
  start(): ToolThread;
  /** Resolves after the replies that have already arrived are delivered. */
  receive(): Promise<void>;
}

export interface ToolThread {
  /**
   * Sends a structured clone of `message`, and resolves with the reply. Messages are handled in order. Rejects if the
   * handler throws, or if the thread has failed to start, crashed or been closed.
   */
  call(message: unknown): Promise<unknown>;
  /** Terminates the thread, even while it computes. */
  close(): Promise<void>;
}

export interface ThreadContext {
  /** Exhausted at the call's deadline, and when the call is canceled or interrupted. */
  readonly budget: Budget;
  readonly files: TextFiles;
  readonly cache?: CallCache | undefined;
}

/** The `file/unreadable` message for a missing file. Callers match on it when a file is optional. */
export const FILE_NOT_FOUND = 'the file does not exist';

/** Read access to files that the caller specifies by path. */
export interface TextFiles {
  /**
   * Lists a directory recursively; for a file, returns the path itself. Fails like `read`, and also for an empty
   * directory.
   */
  list(path: string): readonly string[];
  /** Keeps the file open while `use` runs. Fails with `file/not_allowed` or `file/unreadable`. */
  read<T>(path: string, use: (file: TextFile) => T): T;
  /**
   * Reads a tar, gzipped tar or zip archive into memory. Returns undefined for any other file. Fails like `read`, and
   * with `input/too_large` if the archive exceeds a limit.
   */
  unpack?(path: string, options: UnpackOptions): Promise<Archive | undefined>;
}

export interface UnpackOptions {
  readonly budget: Budget;
  /** Memory that the call's other archives already use. */
  readonly usedBytes: number;
}

export interface Archive {
  /** Opens each regular file, by its path in the archive, without hidden files but with those in hidden folders. */
  readonly members: ReadonlyMap<string, () => TextFile>;
  /** The members whose content is missing, such as a link to a file outside. `reason` completes "the file is …". */
  readonly unreadable: readonly { readonly name: string; readonly reason: string; readonly isLink: boolean }[];
  readonly memoryBytes: number;
}

export interface TextFile {
  readonly bytes: number;
  readonly bytesRead: number;
  /** Each iteration restarts at the beginning of the file. Invalid UTF-8 becomes U+FFFD. */
  readonly chunks: Iterable<string>;
  /** Stays the same when the file is renamed or written. */
  readonly identity?: string | undefined;
  /** Changes whenever the file changes. Undefined just after a change, because the next one may have the same time. */
  readonly version?: string | undefined;
  /** Returns the checksum of these bytes of the file, as it is stored. */
  readonly checksum?: ((from: number, until: number) => string) | undefined;
  /** The offset at which `chunksFrom` resumes after the latest chunk; undefined unless that chunk ended a line. */
  readonly resumeOffset?: number | undefined;
  chunksFrom?(resumeOffset: number): Iterable<string>;
}

/**
 * Runs synchronous code that cannot poll a budget. Returns false if the timeout interrupted it, in which case its
 * `finally` blocks have not run.
 */
export type TimeoutRunner = (action: () => void, timeoutMs: number) => boolean;

/** Keeps values between calls and processes. An entry may be evicted at any time, so results must not depend on it. */
export interface CallCache {
  has(key: string): boolean;
  read(key: string): CacheEntry | undefined;
  /** `value` is copied by structured cloning. Each block of `bulk` is written before the next one is requested. */
  write(key: string, value: unknown, bulk: Iterable<Uint8Array>): void;
}

export interface CacheEntry {
  readonly value: unknown;
  /** Reads all bulk data into these blocks, each before the next one is requested. Returns false if it is damaged. */
  fill(blocks: Iterable<Uint8Array>): boolean;
}

export type TimeSharing = 'freely' | 'evenly';
