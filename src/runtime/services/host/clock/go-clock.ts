/**
 * Gives a Go process the virtual clock. Go bypasses the C library and calls the kernel's vDSO, so this module redirects
 * `clock_gettime` in the process's private copy of the vDSO to a function that returns stored values. x86-64 only.
 */
import { closeSync, openSync, readSync, writeSync } from 'node:fs';
import { listProc, readProc, sleepSync } from '../proc-files.ts';
import type { VirtualClock } from './virtual-clock.ts';

const NS_PER_SECOND = 1_000_000_000n;
/** The type and name of the ELF note with Go's build id. */
const GO_NOTE = Buffer.from('\x04\0\0\0Go\0\0', 'latin1');
const ELF_HEAD_BYTES = 8_192;
const DYNAMIC_SYMBOLS = 11;
const JUMP = 0xe9;

/** Two timespecs precede this code: the time of day, and the time of every other clock. */
const TIMES_BYTES = 32;
const CLOCK_GETTIME = Buffer.from(
  [
    '488d05d9ffffff', // lea rax, [rip - 39]
    '85ff', // test edi, edi
    '7404', // jz +4
    '4883c010', // add rax, 16
    '0f1000', // movups xmm0, [rax]
    '0f1106', // movups [rsi], xmm0
    '31c0', // xor eax, eax
    'c3', // ret
  ].join(''),
  'hex',
);

const EPOLL_PWAIT = '281';
const RUNNING = { retriesMax: 500, waitMs: 0.1 };

export interface GoClock {
  /** The process moves by at least `minimumMs`, even if that puts it ahead of the virtual clock. */
  copyTime(minimumMs?: number): void;
  /** Whether its monotonic clock follows the time of day, so that it ignores alignments and moves back with a reset. */
  readonly isTied: boolean;
  /** While this is on, the time of day has moved as far as the monotonic clock. */
  catchUp(isOn: boolean): void;
  /** The process's next timer, and the thread that waits for it. */
  nextTimer(): { readonly thread: number; readonly remainingMs: number } | undefined;
}

interface Poller {
  readonly thread: number;
  /** Negative without a timer. */
  readonly timeoutMs: number;
  /** Changes whenever the thread runs. */
  readonly runTime: string;
}

export function isGoProgram(pid: number): boolean {
  return withFile(`/proc/${pid}/exe`, 'r', (file) => read(file, 0, ELF_HEAD_BYTES).includes(GO_NOTE)) === true;
}

/** The process must be idle. Returns undefined if the system does not allow the change. */
export function attachGoClock(pid: number, clock: VirtualClock, isTied: boolean): GoClock | undefined {
  const [, from, to] = /^(\w+)-(\w+) .*\[vdso\]$/m.exec(readProc(`${pid}/maps`)) ?? [];
  if (process.arch !== 'x64' || from === undefined || to === undefined) return undefined;
  if (readProc(`${pid}/syscall`) === '') return undefined;
  const start = Number.parseInt(from, 16);
  const size = Number.parseInt(to, 16) - start;
  const times = size - CLOCK_GETTIME.length - TIMES_BYTES;
  // The process has already read the real monotonic clock, which must not go back.
  const offsetNs = process.hrtime.bigint() - clock.monotonicNs;
  const skewNs = clock.monotonicNs - clock.wallNs;
  let [copiedNs, leadNs] = [0n, 0n];
  const writeTimes = (memory: number, minimumMs = 0): number => {
    copiedNs += BigInt(minimumMs * 1e6);
    if (clock.monotonicNs > copiedNs) copiedNs = clock.monotonicNs;
    const wallNs = clock.wallNs + (isTied ? copiedNs - clock.monotonicNs : leadNs);
    const monotonicNs = offsetNs + (isTied ? wallNs + skewNs : copiedNs);
    const fields = [wallNs, monotonicNs].flatMap((ns) => [ns / NS_PER_SECOND, ns % NS_PER_SECOND]);
    return writeSync(memory, BigInt64Array.from(fields), 0, TIMES_BYTES, start + times);
  };
  let wait: (Poller & { readonly sinceNs: bigint }) | undefined;
  const nextTimer: GoClock['nextTimer'] = () => {
    if (wait === undefined || wait.runTime === '' || wait.runTime !== runTimeOf(pid, wait.thread)) {
      const poller = findPoller(pid);
      wait = poller && { ...poller, sinceNs: copiedNs };
    }
    if (wait === undefined || wait.timeoutMs < 0) return undefined;
    return { thread: wait.thread, remainingMs: wait.timeoutMs - Number(clock.monotonicNs - wait.sinceNs) / 1e6 };
  };
  const copyTime: GoClock['copyTime'] = (minimumMs) => {
    // A timeout is relative to the time that the process saw when the wait began.
    if (minimumMs === undefined) nextTimer();
    withFile(path, 'r+', (file) => writeTimes(file, minimumMs));
  };
  const catchUp: GoClock['catchUp'] = (isOn) => {
    const lagNs = copiedNs - skewNs - clock.wallNs;
    // Steps move the two clocks apart too, by less than a second.
    leadNs = isOn ? (lagNs > 0n ? lagNs : 0n) + NS_PER_SECOND : 0n;
    copyTime(0);
  };
  const path = `/proc/${pid}/mem`;
  const isPatched = withFile(path, 'r+', (memory) => patchVdso(memory, start, size, () => writeTimes(memory)));
  return isPatched ? { isTied, copyTime, catchUp, nextTimer } : undefined;
}

function patchVdso(memory: number, start: number, size: number, writeTimes: () => void): boolean {
  const image = read(memory, start, size);
  const [entry, code] = [findSymbol(image, '__vdso_clock_gettime'), size - CLOCK_GETTIME.length];
  if (entry === undefined || image.subarray(code - TIMES_BYTES).some((byte) => byte !== 0)) return false;
  const jump = Buffer.of(JUMP, 0, 0, 0, 0);
  jump.writeInt32LE(code - entry - jump.length, 1);
  writeTimes();
  writeSync(memory, CLOCK_GETTIME, 0, CLOCK_GETTIME.length, start + code);
  writeSync(memory, jump, 0, jump.length, start + entry);
  return true;
}

/** One thread of an idle Go process waits in epoll_pwait until the next timer. That real timeout may just have woken it. */
function findPoller(pid: number): Poller | undefined {
  for (let retries = 0; retries < RUNNING.retriesMax; retries++) {
    let isRunning = false;
    for (const thread of listProc(`${pid}/task`)) {
      const [call = '', , , , timeout = ''] = readProc(`${pid}/task/${thread}/syscall`).split(' ');
      if (call === EPOLL_PWAIT)
        return { thread, timeoutMs: Number(BigInt.asIntN(32, BigInt(timeout))), runTime: runTimeOf(pid, thread) };
      isRunning ||= call.startsWith('running');
    }
    if (!isRunning) break;
    sleepSync(RUNNING.waitMs);
  }
  return undefined;
}

function runTimeOf(pid: number, thread: number): string {
  return readProc(`${pid}/task/${thread}/schedstat`);
}

/** The offsets are those of Elf64_Ehdr, Elf64_Shdr and Elf64_Sym. */
function findSymbol(image: Buffer, name: string): number | undefined {
  const word = (offset: number): number => image.readUInt32LE(offset);
  const header = (index: number): number => word(0x28) + 64 * index;
  const headers = Array.from({ length: image.readUInt16LE(0x3c) }, (_, index) => header(index));
  const table = headers.find((each) => word(each + 4) === DYNAMIC_SYMBOLS);
  if (table === undefined) return undefined;
  const names = word(header(word(table + 40)) + 24);
  for (let symbol = word(table + 24); symbol < word(table + 24) + word(table + 32); symbol += 24) {
    const start = names + word(symbol);
    if (image.toString('latin1', start, image.indexOf(0, start)) === name) return word(symbol + 8);
  }
  return undefined;
}

function read(file: number, position: number, length: number): Buffer {
  const buffer = Buffer.alloc(length);
  readSync(file, buffer, 0, length, position);
  return buffer;
}

function withFile<Result>(path: string, flags: string, use: (file: number) => Result): Result | undefined {
  let file: number | undefined;
  try {
    file = openSync(path, flags);
    return use(file);
  } catch {
    // The process has exited, or the system forbids access to its memory.
    return undefined;
  } finally {
    if (file !== undefined) closeSync(file);
  }
}
