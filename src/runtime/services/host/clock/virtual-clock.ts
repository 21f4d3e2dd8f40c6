/** The controller's side of the file that preload.c maps: the virtual time, and the deadlines of sleeping threads. */
import { randomUUID } from 'node:crypto';
import { closeSync, fchmodSync, ftruncateSync, openSync, readSync, writeSync } from 'node:fs';
import { basename } from 'node:path';
import { readProc } from '../proc-files.ts';
import { HEADER, KINDS, LEADS_MAX, MOVE, MOVES_MAX, TIMER, TIMERS_MAX } from './page-layout.ts';

const MOVES_OFFSET = HEADER.bytes + TIMERS_MAX * TIMER.bytes;
const LEADS_OFFSET = MOVES_OFFSET + MOVES_MAX * MOVE.bytes;
const NS_PER_MS = 1_000_000n;

export interface PublishedTimer {
  readonly thread: number;
  readonly kind: (typeof KINDS)[number] | undefined;
  readonly remainingMs: number;
  disarm(): void;
}

/** Both clocks are always at a whole millisecond. */
export class VirtualClock {
  readonly path: string;
  monotonicNs = (process.hrtime.bigint() / NS_PER_MS) * NS_PER_MS;
  wallMs = 0;
  private moves = 0;
  private readonly file: number;
  private readonly buffer = Buffer.alloc(MOVES_OFFSET);

  /** The processes see real time until the first `setWall`. Other users must be unable to list the file's folder. */
  constructor(prefix: string) {
    // The stores may run as another user, so the secret name is what protects the file.
    this.path = `${prefix}-${randomUUID()}`;
    this.file = openSync(this.path, 'w+');
    fchmodSync(this.file, 0o666);
    ftruncateSync(this.file, LEADS_OFFSET + 8 * LEADS_MAX);
  }

  get wallNs(): bigint {
    return BigInt(this.wallMs) * NS_PER_MS;
  }

  /** Starts at the next whole second, so that programs that round the time behave alike in every run. */
  setWallToPresent(): void {
    this.setWall(Math.ceil(Date.now() / 1_000) * 1_000);
  }

  setWall(wallMs: number): void {
    this.wallMs = wallMs;
    const { monotonicNs, wallNs } = this;
    this.write(MOVES_OFFSET + (this.moves % MOVES_MAX) * MOVE.bytes, BigInt(Date.now()) * NS_PER_MS, wallNs);
    this.moves += 1;
    this.write(HEADER.monotonic, monotonicNs, wallNs - monotonicNs, BigInt(this.moves));
  }

  advance(monotonicMs: number, wallMs = monotonicMs): void {
    this.monotonicNs += BigInt(monotonicMs) * NS_PER_MS;
    this.setWall(this.wallMs + wallMs);
  }

  /** Sets how far the time of day of one actor is ahead. */
  setLead(actorIndex: number, ms: number): void {
    if (actorIndex >= 0 && actorIndex < LEADS_MAX) this.write(LEADS_OFFSET + 8 * actorIndex, BigInt(ms) * NS_PER_MS);
  }

  /** Also frees the timers of killed threads. */
  timers(isAlive: (thread: number) => boolean): PublishedTimer[] {
    const { buffer, file } = this;
    const usedBytes = (): number => HEADER.bytes + buffer.readInt32LE(HEADER.timers_used) * TIMER.bytes;
    // The buffer has the header of the previous call, and the number of timers rarely grows.
    let end = 0;
    while (end < usedBytes()) end = readSync(file, buffer, 0, usedBytes(), 0);
    const timers: PublishedTimer[] = [];
    for (let offset = HEADER.bytes; offset < end; offset += TIMER.bytes) {
      const thread = buffer.readInt32LE(offset + TIMER.thread);
      if (thread === 0) continue;
      const deadline = buffer.readBigInt64LE(offset + TIMER.deadline);
      const kind = KINDS[buffer.readInt32LE(offset + TIMER.kind)];
      // A process that has read the clock is a fraction of a millisecond ahead. Only a virtual wait makes up for that.
      const round = kind === 'ALARM' || kind === 'STORE_WAIT' ? Math.ceil : Math.floor;
      if (!isAlive(thread)) this.write(offset + TIMER.thread, 0n);
      else if (deadline !== 0n)
        timers.push({
          thread,
          kind,
          remainingMs: round(Number(deadline - this.monotonicNs) / 1e6),
          disarm: () => this.write(offset + TIMER.deadline, 0n),
        });
    }
    return timers;
  }

  isMappedBy(pid: number): boolean {
    return readProc(`${pid}/maps`).includes(basename(this.path));
  }

  close(): void {
    closeSync(this.file);
  }

  private write(offset: number, ...consecutiveFields: bigint[]): void {
    writeSync(this.file, new BigInt64Array(consecutiveFields), 0, 8 * consecutiveFields.length, offset);
  }
}
