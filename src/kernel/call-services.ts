/**
 * What a call gets besides its budget: other threads for parts of its work, storage for checkpoints, and files.
 */

export interface CheckpointStore {
  /** Largest checkpoint. */
  readonly bytesMax: number;
  /** Returns the id. Fails with `run/store_unavailable`. */
  save(bytes: Uint8Array): Promise<string>;
  /** Undefined if no checkpoint with that id is stored: it never existed, expired, or was damaged. */
  load(id: string): Promise<Uint8Array | undefined>;
}

/**
 * Runs the tool's `part` for each part, in several threads if there are any; the answers keep the order of the parts.
 * `onDone` is called whenever one is finished. Each part may use all the time left when it starts, or with `sharing:
 * 'evenly'` only its share, so that later parts get theirs.
 */
export type PartsRunner = (
  parts: readonly unknown[],
  onDone?: (done: number) => void,
  sharing?: TimeSharing,
) => Promise<readonly unknown[]>;

/** The message of `file/unreadable` if nothing has that path, for callers to whom the file is optional. */
export const FILE_IS_ABSENT = 'the file does not exist';

/** Files that the caller names by path. */
export interface TextFiles {
  /**
   * The files in a folder and its subfolders; for a file, the path itself. Fails as `read` does, and for an empty
   * folder.
   */
  list(path: string): readonly string[];
  /** Opens the file while `use` runs. Fails with `file/not_allowed` or `file/unreadable`. */
  read<T>(path: string, use: (file: TextFile) => T): T;
}

export interface TextFile {
  readonly bytes: number;
  /** How much has been read. */
  readonly bytesRead: number;
  /** Starts from the beginning each time. Invalid UTF-8 becomes U+FFFD. */
  readonly chunks: Iterable<string>;
}

export type TimeSharing = 'freely' | 'evenly';
