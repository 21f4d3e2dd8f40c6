/**
 * Compares the history checker with Porcupine on Porcupine's test histories and on generated register histories. It
 * also measures quorate alone on a million operations, where Porcupine times out, and on a million transactions. Both
 * read the same files, and parsing is not timed.
 *
 * Times are medians of several rounds in a warm process, except for transactions. For a violation, quorate's time
 * includes the explanation.
 */
import { closeSync, openSync, readdirSync, writeSync } from 'node:fs';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createPrng, type Prng } from '../src/kernel/prng.ts';
import { appendLines, registerLines } from './large-histories.ts';
import {
  buildPorcupine,
  checkWithPorcupine,
  type Porcupine,
  type PorcupineStats,
  type PorcupineSubject,
} from './peers/porcupine/porcupine.ts';
import { runBundled } from './run-bundled.ts';
import type { HistoriesJob, OurStats, RoundStats } from './time-histories.ts';
import { type Check, type Comparison, median, type Row, type Topic } from './topic.ts';

const ETCD_RATIO_MIN = 5;
const KV_RATIO_MIN = 8;
const TRANSACTIONS_PER_SECOND_MIN = 150_000;
const MEMORY_BYTES_MAX = 200e6;
/**
 * Allows for cache misses on large histories. A quadratic algorithm would show factors of 67 (registers) and 10
 * (transactions).
 */
const GROWTH_MAX = 3;

const OUR_ROUNDS = 15;
const PEER_ROUNDS = 5;
/** Porcupine's timeout on histories that it is not expected to decide. */
const PEER_TIMEOUT_MS = 10_000;
const CLIENTS = 10;
const REGISTER_SIZES = [10_000, 100_000, 1_000_000] as const;
const TRANSACTION_SIZES = [100_000, 300_000, 1_000_000] as const;

export const histories: Topic = {
  name: 'histories',
  compares: 'linearizability checking versus Porcupine, on the same files; ratio = speedup',
  async run(note) {
    const porcupine = await buildPorcupine(note);
    const folder = await mkdtemp(join(tmpdir(), 'quorate-bench-'));
    try {
      const recorded = await measureRecorded(porcupine, note);
      const registers = await measureRegisters(porcupine, folder, note);
      const transactions = await measureTransactions(folder, note);
      return {
        rows: [...recorded.rows, ...registers.rows],
        hasNoMedian: true,
        checks: [...recorded.checks, ...registers.checks, ...transactions.checks],
        context: {
          ...recorded.context,
          ...registers.context,
          ...transactions.context,
          versions: porcupine.version,
          samples: `medians of ${OUR_ROUNDS} rounds for quorate (3 at 1,000,000 operations) and ${PEER_ROUNDS} for Porcupine`,
        },
      };
    } finally {
      await rm(folder, { recursive: true, force: true });
    }
  },
};

type Part = Pick<Comparison, 'rows' | 'checks' | 'context'>;

/** Measures Jepsen histories of etcd, and a key-value store with 50 clients. */
async function measureRecorded(porcupine: Porcupine, note: (line: string) => void): Promise<Part> {
  const logs = readdirSync(join(porcupine.testData, 'jepsen'))
    .filter((name) => name.endsWith('.log'))
    .map((name) => join(porcupine.testData, 'jepsen', name))
    // This history is empty; Porcupine's tests skip it too.
    .filter((path) => !path.endsWith('etcd_095.log'));
  note(`${logs.length} recorded histories of etcd`);
  const etcd = await compare(porcupine, `etcd, ${logs.length} histories`, 'etcd', logs);
  const kv = (name: string): string => join(porcupine.testData, 'kv', name);
  note('recorded histories of a key-value store');
  const ok = await compare(porcupine, 'key-value store, 50 clients', 'kv', [kv('c50-ok.txt')]);
  const bad = await compare(porcupine, 'key-value store with a stale read', 'kv', [kv('c50-bad.txt')]);
  const limits = { timeoutMs: PEER_TIMEOUT_MS, rounds: 1 };
  const unpartitioned = await checkWithPorcupine(porcupine, 'kv-whole', [kv('c50-ok.txt')], limits);
  const compared = [etcd, ok, bad];
  return {
    rows: compared.map(({ row }) => row),
    checks: [
      {
        claim: 'the same verdicts as Porcupine',
        measured: compared.map(({ agreeing }) => agreeing).join(', '),
        holds: compared.every(({ differing }) => differing === 0),
      },
      speedupCheck('all etcd histories', ETCD_RATIO_MIN, etcd.row),
      speedupCheck('key-value store (Porcupine partitioned by key)', KV_RATIO_MIN, ok.row),
      speedupCheck('key-value store with a stale read, including the explanation', 1, bad.row),
    ],
    context: {
      'key-value store, Porcupine not partitioned by key': describePeerOutcome(unpartitioned),
      'first round, CPU': `etcd ${ms(etcd.ours.cpuMs[0])}, Porcupine ${ms(etcd.theirs.cpuMs[0])}; key-value store ${ms(ok.ours.cpuMs[0])}, Porcupine ${ms(ok.theirs.cpuMs[0])}`,
    },
  };
}

async function measureRegisters(porcupine: Porcupine, folder: string, note: (line: string) => void): Promise<Part> {
  const samples: { readonly operations: number; readonly cpuMs: number }[] = [];
  const rows: Row[] = [];
  let peerOutcome = 'not tried';
  for (const operations of REGISTER_SIZES) {
    note(`a register of ${count(operations)} operations with unique values`);
    const file = write(folder, `unique-${operations}.txt`, (prng, line) =>
      registerLines(prng, { operations, clients: CLIENTS }, line),
    );
    const name = `register, ${count(operations)} operations, unique values`;
    if (operations === REGISTER_SIZES[0]) {
      const { row, ours } = await compare(porcupine, name, 'register', [file], 1);
      rows.push(row);
      samples.push({ operations, cpuMs: median(ours.cpuMs) });
      continue;
    }
    const ours = await timeOurs({ subject: 'register', files: [file], rounds: operations < 1e6 ? OUR_ROUNDS : 3 });
    samples.push({ operations, cpuMs: median(ours.cpuMs) });
    if (operations !== REGISTER_SIZES[1]) continue;
    const limits = { timeoutMs: PEER_TIMEOUT_MS, rounds: 1 };
    peerOutcome = describePeerOutcome(await checkWithPorcupine(porcupine, 'register', [file], limits));
  }
  note('a register of five values');
  const file = write(folder, 'five-values.txt', (prng, line) =>
    registerLines(prng, { operations: 100_000, clients: CLIENTS, values: 5 }, line),
  );
  const five = await timeOurs({ subject: 'register', files: [file], rounds: 1 });
  const costs = samples.map(({ operations, cpuMs }) => cpuMs / (operations * Math.log2(operations)));
  const growth = (costs.at(-1) ?? Number.NaN) / (costs[0] ?? Number.NaN);
  return {
    rows,
    checks: [
      {
        claim: `registers with unique values take O(n log n) time, within a factor of ${GROWTH_MAX}`,
        measured: `${samples.map(({ operations, cpuMs }) => `${count(operations)} in ${ms(cpuMs)}`).join(', ')}; factor ${growth.toFixed(2)}`,
        holds: growth <= GROWTH_MAX,
      },
      {
        claim: `100,000 operations of ${CLIENTS} clients on five values checked within ${MEMORY_BYTES_MAX / 1e6} MB of process memory`,
        measured: `${five.verdicts[0]}, ${megabytes(five)}, ${ms(five.cpuMs[0])}`,
        holds: five.verdicts[0] === 'holds' && five.peakBytes <= MEMORY_BYTES_MAX,
      },
    ],
    context: { [`register, ${count(REGISTER_SIZES[1])} operations, Porcupine`]: peerOutcome },
  };
}

async function measureTransactions(folder: string, note: (line: string) => void): Promise<Part> {
  const context: Record<string, string> = {};
  const rates: number[] = [];
  for (const transactions of TRANSACTION_SIZES) {
    note(`${count(transactions)} list-append transactions`);
    const file = write(folder, `append-${transactions}.edn`, (prng, line) =>
      appendLines(prng, { transactions, clients: 2 * CLIENTS }, line),
    );
    const sample = await timeOurs({ subject: 'list-append', files: [file], rounds: 1 });
    await rm(file);
    const perSecond = (cpuMs = Number.NaN): number => (transactions * 1000) / cpuMs;
    rates.push(sample.verdicts[0] === 'holds' ? perSecond(sample.cpuMs[0]) : 0);
    context[`${count(transactions)} transactions`] =
      `${count(perSecond(sample.cpuMs[0]))} per CPU-second, parsed at ${count(perSecond(sample.readingCpuMs))}; ${megabytes(sample)}`;
  }
  const [rate = 0] = rates;
  const last = rates.at(-1) ?? 0;
  return {
    rows: [],
    checks: [
      {
        claim: `${count(TRANSACTION_SIZES[0])} transactions checked for strict serializability, in a fresh process, at ${count(TRANSACTIONS_PER_SECOND_MIN)} per CPU-second or more`,
        measured: count(rate),
        holds: rate >= TRANSACTIONS_PER_SECOND_MIN,
      },
      {
        claim: `with ${count(TRANSACTION_SIZES[2])} transactions, each costs at most ${GROWTH_MAX} times as much`,
        measured: `${count(last)} per CPU-second`,
        holds: last * GROWTH_MAX >= rate,
      },
    ],
    context,
  };
}

interface Compared {
  readonly row: Row;
  readonly ours: OurStats;
  readonly theirs: PorcupineStats;
  readonly agreeing: string;
  readonly differing: number;
}

async function compare(
  porcupine: Porcupine,
  name: string,
  subject: Exclude<PorcupineSubject, 'kv-whole'>,
  files: readonly string[],
  peerRounds = PEER_ROUNDS,
): Promise<Compared> {
  const theirs = await checkWithPorcupine(porcupine, subject, files, {
    timeoutMs: 6 * PEER_TIMEOUT_MS,
    rounds: peerRounds,
  });
  const ours = await timeOurs({ subject, files, rounds: OUR_ROUNDS });
  const agreeing = files.filter(
    (_, index) => PORCUPINE_VERDICTS[theirs.verdicts[index] ?? 'Unknown'] === ours.verdicts[index],
  );
  const measure = (select: (rounds: RoundStats) => readonly number[]) => {
    const oursMs = median(select(ours));
    const peerMs = median(select(theirs));
    return { oursMs, peerMs, ratio: peerMs / oursMs };
  };
  return {
    row: { name, ...measure(({ wallMs }) => wallMs), cpu: measure(({ cpuMs }) => cpuMs) },
    ours,
    theirs,
    agreeing: `${agreeing.length} of ${files.length}`,
    differing: files.length - agreeing.length,
  };
}

const PORCUPINE_VERDICTS = { Ok: 'holds', Illegal: 'violated', Unknown: 'unknown' } as const;

async function timeOurs(job: HistoriesJob): Promise<OurStats> {
  return JSON.parse(await runBundled('time-histories.ts', [JSON.stringify(job)])) as OurStats;
}

/** Generates a history file, seeded by its name. */
function write(folder: string, name: string, generate: (prng: Prng, line: (text: string) => void) => void): string {
  const path = join(folder, name);
  const file = openSync(path, 'w');
  let buffered: string[] = [];
  const flush = (): void => {
    writeSync(file, buffered.join(''));
    buffered = [];
  };
  generate(createPrng(1).fork(name), (text) => {
    if (buffered.push(text) === LINES_PER_WRITE) flush();
  });
  flush();
  closeSync(file);
  return path;
}

const LINES_PER_WRITE = 10_000;

function speedupCheck(subject: string, target: number, { ratio, cpu }: Row): Check {
  const smaller = Math.min(ratio, cpu?.ratio ?? Number.NaN);
  return {
    claim: `${subject}: at least ${target} times faster than Porcupine, in wall and in CPU time`,
    measured: `${ratio.toFixed(1)} and ${cpu?.ratio.toFixed(1)}`,
    holds: smaller >= target,
  };
}

function describePeerOutcome({ verdicts, cpuMs, peakBytes }: PorcupineStats): string {
  const cost = `${ms(cpuMs[0])} of CPU and ${(peakBytes / 1e6).toFixed(0)} MB`;
  return verdicts[0] === 'Unknown' ? `undecided after ${PEER_TIMEOUT_MS / 1000} s, ${cost}` : `decided in ${cost}`;
}

function megabytes({ peakBytes }: RoundStats): string {
  return `${(peakBytes / 1e6).toFixed(0)} MB`;
}

function ms(value: number | undefined): string {
  return `${(value ?? Number.NaN).toFixed(0)} ms`;
}

function count(value: number): string {
  return Math.round(value).toLocaleString('en');
}
