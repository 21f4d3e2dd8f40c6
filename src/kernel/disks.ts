/** Disk faults on data folders, and the recording of file operations from which crash states are built. */
import type { DiskImage } from './disk-model/disk-image.ts';
import type { DiskModel, FileHistory } from './disk-model/file-history.ts';
import type { Prng } from './prng.ts';

export const DAMAGE_KINDS = ['truncate', 'corrupt', 'wipe'] as const;
export type DamageKind = (typeof DAMAGE_KINDS)[number];

/** The lines that a supervised program accepts on its input. */
export const SUPERVISOR_COMMANDS = { slowSyncs: 'd', holdSyncs: 's', awaitRename: 'r', powerOff: 'p' };
/** The supervisor logs this line once it has reached the requested moment. */
export const MOMENT_REACHED = 'quorate: power-loss: holding syncs';

export interface Disks {
  readonly cores: number;
  /** Starts a recording. The current contents of the folder count as durable. */
  record(folder: string, options: RecordingOptions): Promise<Recorder>;
  /** Replaces the contents of a folder that no program uses. */
  restore(folder: string, image: DiskImage): void;
  /** Saves an image, and optionally the output before the crash, in a new folder for the user. Returns its path. */
  keep(name: string, image: DiskImage, output?: string): string;
  /** Damages the folder of a stopped server. Returns a description, or undefined if the folder holds no data. */
  damage(folder: string, kind: DamageKind, rng: Prng): string | undefined;
}

export interface RecordingOptions {
  readonly model: DiskModel;
  readonly capturesOutput?: boolean;
}

export interface Recorder {
  /** Returns the words that run one more command under the supervisor. */
  wrap(): readonly string[];
  /** Call it after the commands have ended. Resolves with a clause that says why if the recording is unusable. */
  finish(): Promise<Recording | string>;
}

export interface Recording {
  readonly history: FileHistory;
  readonly output: Uint8Array;
  /** The paths whose real contents differ from the recorded ones. */
  readonly unobserved: readonly string[];
  /** The files outside the folder that the program wrote, and those that it also synced. */
  readonly writtenOutside: readonly string[];
  readonly syncedOutside: readonly string[];
  /** Whether the data contains the folder's own path, so that it may not work elsewhere. */
  containsOwnPath(): boolean;
  /** Turns the folder into the image, and leaves unobserved files alone. Returns one that prevents this. */
  rollBack(image: DiskImage): string | undefined;
}
