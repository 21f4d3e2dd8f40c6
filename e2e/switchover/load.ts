/** Runs an operation on a cluster while clients write numbered records, and counts the acknowledged ones that are lost. */
import { setTimeout as sleep } from 'node:timers/promises';
import { expectThat } from '../check.ts';

/** Resolves if the cluster acknowledges the record. */
export type Writer = (record: number) => Promise<unknown>;

export interface Load {
  readonly writers: readonly Writer[];
  /** The number of writes that each writer has in flight. */
  readonly concurrency?: number;
  /** All records that the cluster has. */
  readonly read: () => Promise<readonly number[]>;
}

export interface Count {
  readonly acknowledged: number;
  readonly lost: number;
  /** For each writer, the longest time between two acknowledgments. */
  readonly pausesMs: readonly number[];
}

const THINK_MS = 10;
/** Every writer gets this many acknowledgments before the operation, and again after it. */
const WRITES_AROUND = 100;
const POLL_MS = 100;
const TIMEOUT_MS = 120_000;

/** Consecutive operations on one cluster must not reuse a number. */
let lastRecord = 0;

/** The operation can ask for the time since the last acknowledgment. */
export async function countLoss(
  { writers, read, concurrency = 5 }: Load,
  operation: (idleMs: () => number) => Promise<unknown>,
): Promise<Count> {
  const acknowledged: number[] = [];
  const clients = writers.map((write) => ({ write, times: [] as number[] }));
  const stopping = new AbortController();
  const threads = clients.flatMap((client) => Array.from({ length: concurrency }, () => client));
  const loops = threads.map(async ({ write, times }) => {
    while (!stopping.signal.aborted) {
      const record = ++lastRecord;
      if (await succeeds(write(record))) {
        acknowledged.push(record);
        times.push(performance.now());
      }
      await sleep(THINK_MS);
    }
  });
  const awaitWrites = (): Promise<void> => {
    const goals = clients.map(({ times }) => ({ times, count: times.length + WRITES_AROUND }));
    return until('every client writes', () => goals.every(({ times, count }) => times.length >= count));
  };
  try {
    await awaitWrites();
    await operation(() => performance.now() - Math.max(...clients.map(({ times }) => times.at(-1) ?? 0)));
    await awaitWrites();
  } finally {
    stopping.abort();
  }
  await Promise.all(loops);
  const left = new Set(await read());
  return {
    acknowledged: acknowledged.length,
    lost: acknowledged.filter((record) => !left.has(record)).length,
    pausesMs: clients.map(({ times }) => Math.max(...times.map((ms, index) => ms - (times[index - 1] ?? ms)))),
  };
}

/** A control must lose writes, which shows that the count can detect a loss. */
export function judge(name: string, { acknowledged, lost, pausesMs }: Count, isControl = false): string {
  const pauses = pausesMs.map((ms) => (ms / 1000).toFixed(1)).join(' and ');
  const line = `${name}: lost ${lost} of ${acknowledged} writes, longest pause ${pauses} s`;
  expectThat(lost > 0 === isControl, `${line}; expected ${isControl ? 'a' : 'no'} loss`);
  return line;
}

/** Polls a condition. An error counts as false, because servers refuse connections during a restart. */
export async function until(event: string, isMet: () => boolean | Promise<boolean>): Promise<void> {
  const deadlineMs = performance.now() + TIMEOUT_MS;
  while (!(await Promise.try(isMet).catch(() => false))) {
    expectThat(performance.now() < deadlineMs, `timed out waiting until ${event}`);
    await sleep(POLL_MS);
  }
}

function succeeds(promise: Promise<unknown>): Promise<boolean> {
  return promise.then(
    () => true,
    () => false,
  );
}
