/** The controller's side of the file that preload.c maps: the virtual time, and the deadlines of sleeping threads. */
import { closeSync, fchmodSync, ftruncateSync, openSync, readSync, writeSync } from 'node:fs';
import { basename } from 'node:path';
import { readProc } from '../proc-files.ts';

const HEADER_BYTES = 32;
const TIMERS_USED_OFFSET = 16;
const TIMER_BYTES = 16;
const TIMERS_MAX = 4_096;
const NS_PER_MS = 1_000_000n;

export interface Timer {
  readonly thread: number;
  readonly remainingMs: number;
  /** The whole wait is so short that it is a runtime's way to yield. */
  readonly isBrief: boolean;
}

export class VirtualClock {
  readonly path: string;
  monotonicNs = process.hrtime.bigint();
  wallNs = 0n;
  private readonly file: number;
  private readonly buffer = Buffer.alloc(TIMERS_MAX * TIMER_BYTES);

  /** The processes see real time until the first `setWall`. */
  constructor(path: string) {
    this.path = path;
    this.file = openSync(path, 'w+');
    // The stores may run as another user.
    fchmodSync(this.file, 0o644);
    ftruncateSync(this.file, HEADER_BYTES + this.buffer.length);
  }

  /** Starts at the next whole second, so that programs that round the time behave alike in every run. */
  setWallToPresent(): void {
    this.setWall(BigInt(Math.ceil(Date.now() / 1_000) * 1_000) * NS_PER_MS);
  }

  setWall(wallNs: bigint): void {
    this.wallNs = wallNs;
    writeSync(this.file, BigInt64Array.of(this.monotonicNs, wallNs - this.monotonicNs), 0, 16, 0);
  }

  advance(monotonicMs: number, wallMs = monotonicMs): void {
    this.monotonicNs += BigInt(Math.ceil(monotonicMs)) * NS_PER_MS;
    this.setWall(this.wallNs + BigInt(Math.ceil(wallMs)) * NS_PER_MS);
  }

  /** Also frees the timers of killed threads, so call it only while all processes are idle. */
  timers(isAlive: (thread: number) => boolean): Timer[] {
    const { buffer, file } = this;
    readSync(file, buffer, 0, 4, TIMERS_USED_OFFSET);
    const bytes = readSync(file, buffer, 0, buffer.readInt32LE() * TIMER_BYTES, HEADER_BYTES);
    const timers: Timer[] = [];
    for (let offset = 0; offset < bytes; offset += TIMER_BYTES) {
      const thread = buffer.readInt32LE(offset);
      if (thread === 0) continue;
      const remainingMs = Number(buffer.readBigInt64LE(offset + 8) - this.monotonicNs) / Number(NS_PER_MS);
      if (isAlive(thread)) timers.push({ thread, remainingMs, isBrief: buffer.readInt32LE(offset + 4) !== 0 });
      else writeSync(file, Int32Array.of(0), 0, 4, HEADER_BYTES + offset);
    }
    return timers;
  }

  isMappedBy(pid: number): boolean {
    return readProc(`${pid}/maps`).includes(basename(this.path));
  }

  close(): void {
    closeSync(this.file);
  }
}
