/** Reads /proc, in which any entry may vanish at any time. A missing entry reads as empty. */
import { closeSync, existsSync, openSync, readdirSync, readFileSync, readlinkSync, readSync } from 'node:fs';

const buffer = Buffer.alloc(128);
const neverNotified = new Int32Array(new SharedArrayBuffer(4));

export function readProc(path: string): string {
  return unlessGone(() => readFileSync(`/proc/${path}`, 'latin1')) ?? '';
}

export function readProcLink(path: string): string {
  return unlessGone(() => readlinkSync(`/proc/${path}`)) ?? '';
}

export function existsInProc(id: number): boolean {
  return existsSync(`/proc/${id}`);
}

export function listProc(path: string): number[] {
  return (unlessGone(() => readdirSync(`/proc/${path}`)) ?? []).map(Number).filter(Number.isInteger);
}

/** The targets of a process's file descriptors, such as `socket:[4711]`. */
export function openFilesOf(pid: number): string[] {
  return listProc(`${pid}/fd`).map((file) => readProcLink(`${pid}/fd/${file}`));
}

/** Waits between two polls of /proc, for less than the millisecond that a timer needs. */
export function sleepSync(ms: number): void {
  Atomics.wait(neverNotified, 0, 0, ms);
}

/** A file whose first bytes are read often. Keeping it open saves the path lookup. */
export class ProcFile {
  private file: number | undefined;

  constructor(path: string) {
    this.file = unlessGone(() => openSync(`/proc/${path}`, 'r'));
  }

  read(): string {
    const { file } = this;
    const length = file === undefined ? 0 : unlessGone(() => readSync(file, buffer, 0, buffer.length, 0));
    return buffer.toString('latin1', 0, length ?? 0);
  }

  close(): void {
    if (this.file !== undefined) closeSync(this.file);
    this.file = undefined;
  }
}

function unlessGone<Result>(read: () => Result): Result | undefined {
  try {
    return read();
  } catch (error) {
    // Without file descriptors, a busy thread would look as if it had exited.
    if ((error as NodeJS.ErrnoException).code === 'EMFILE') throw error;
    return undefined;
  }
}
