/**
 * Injected errors and corruption on a simulated disk.
 *
 * A failed sync marks its pages clean, as on Linux: the data stays readable and a second sync succeeds, but the data
 * never reaches the disk (Rebello et al., "Can Applications Recover from fsync Failures?", USENIX ATC 2020).
 */
import type { Prng } from '../../kernel/prng.ts';
import { type Corruption, DiskError, type InjectedError } from '../../kernel/simulated-disk.ts';
import type { Change } from './disk-file.ts';
import { File, type Inode, type Volume } from './disk-volume.ts';

export class DiskFaults {
  private error: InjectedError | undefined;
  /** The writes whose sync failed, and that have not been repeated. */
  private cachedOnly: (Change & { readonly file: File })[] = [];
  private readonly volume: Volume;

  constructor(volume: Volume) {
    this.volume = volume;
  }

  inject(error: InjectedError | undefined): void {
    this.error = error;
  }

  beforeWrite(file: File, start: number, end: number): void {
    if (end > file.size && this.takeError('ENOSPC')) throw new DiskError('ENOSPC');
    if (this.cachedOnly.length === 0) return;
    this.cachedOnly = this.cachedOnly.filter((each) => each.file !== file || each.end <= start || each.start >= end);
  }

  beforeSync(file: Inode): void {
    if (this.error === undefined || !(file instanceof File)) return;
    const writes = file.content.unsyncedWrites;
    if (writes.length === 0 || !this.takeError('EIO')) return;
    for (const write of writes) this.cachedOnly.push({ ...write, file });
    this.volume.sync(file);
    throw new DiskError('EIO');
  }

  /** A lost append shortens the file, or leaves zeros if later data follows it. */
  evictCache(): void {
    for (const { file, start, end, oldSize, oldBytes } of this.cachedOnly.splice(0).reverse()) {
      if (start >= file.size) continue;
      const bytes = new Uint8Array(Math.min(end, file.size) - start);
      bytes.set(oldBytes.subarray(0, bytes.length));
      if (end >= file.size && start >= oldSize) this.volume.truncate(file, start);
      else this.volume.write(file, bytes, start);
      this.volume.sync(file);
    }
  }

  corrupt(paths: Iterable<string>, prng: Prng): Corruption | undefined {
    const files = [...paths].flatMap((path) => {
      const file = this.inodeAt(path);
      return file instanceof File && file.size > 0 ? { path, file } : [];
    });
    const chosen = files[prng.nextInt(files.length || 1)];
    if (chosen === undefined) return undefined;
    const { path, file } = chosen;
    const position = prng.nextInt(file.size);
    const read = (): number | undefined => {
      const byte = new Uint8Array(1);
      return file.content.read(byte, position) === 1 ? byte[0] : undefined;
    };
    const write = (byte: number): void => {
      this.volume.write(file, Uint8Array.of(byte), position);
      this.volume.sync(file);
    };
    const original = read() ?? 0;
    const flipped = original ^ (1 << prng.nextInt(8));
    write(flipped);
    return { path, position, repair: () => (read() === flipped ? write(original) : undefined) };
  }

  private takeError(code: InjectedError['code']): boolean {
    const { error } = this;
    if (error?.code !== code || error.affected >= error.count) return false;
    error.affected += 1;
    return true;
  }

  private inodeAt(path: string): Inode | undefined {
    try {
      return this.volume.resolve(path).inode;
    } catch (error) {
      // The program has removed the file's directory.
      if (error instanceof DiskError) return undefined;
      throw error;
    }
  }
}
