/**
 * The history checker against Porcupine on the histories that its module carries and on generated registers, and by
 * itself where Porcupine gives up or has nothing of the kind: a million operations, and a million transactions. Both
 * sides read the same files; reading is not in the times.
 *
 * Times are medians of rounds in a warm process, but for transactions. What a violated history took includes, on our
 * side, saying why.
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
  type PorcupineSubject,
  type PorcupineTaken,
} from './peers/porcupine/porcupine.ts';
import { runBundled } from './run-bundled.ts';
import type { HistoriesJob, OurTaken, RoundsTaken } from './time-histories.ts';
import { type Check, type Comparison, median, type Row, type Topic } from './topic.ts';

const ETCD_RATIO_WANTED = 5;
const KV_RATIO_WANTED = 8;
const TRANSACTIONS_PER_SECOND_WANTED = 150_000;
const MEMORY_BYTES_MAX = 200e6;
/**
 * A large history leaves the processor's caches, and each operation costs more; an algorithm in n² would show a factor
 * of 67 and of 10.
 */
const GROWTH_MAX = 3;

const OUR_ROUNDS = 15;
const PEER_ROUNDS = 5;
/** How long Porcupine may take for what it does not decide. */
const GIVES_UP_MS = 10_000;
const CLIENTS = 10;
const REGISTER_SIZES = [10_000, 100_000, 1_000_000] as const;
const TRANSACTION_SIZES = [100_000, 300_000, 1_000_000] as const;

export const histories: Topic = {
  name: 'histories',
  compares: 'checking histories with Porcupine, all rounds over the same files, ratio = times faster',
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
          samples: `medians of ${OUR_ROUNDS} rounds of ours and ${PEER_ROUNDS} of Porcupine; of 1,000,000 operations 3`,
        },
      };
    } finally {
      await rm(folder, { recursive: true, force: true });
    }
  },
};

type Part = Pick<Comparison, 'rows' | 'checks' | 'context'>;

/** etcd under Jepsen, and a key-value store with 50 clients. */
async function measureRecorded(porcupine: Porcupine, note: (line: string) => void): Promise<Part> {
  const logs = readdirSync(join(porcupine.testData, 'jepsen'))
    .filter((name) => name.endsWith('.log'))
    .map((name) => join(porcupine.testData, 'jepsen', name))
    // Porcupine's tests leave this one out too: it is empty.
    .filter((path) => !path.endsWith('etcd_095.log'));
  note(`${logs.length} recorded histories of etcd`);
  const etcd = await compare(porcupine, `etcd, ${logs.length} histories`, 'etcd', logs);
  const kv = (name: string): string => join(porcupine.testData, 'kv', name);
  note('recorded histories of a key-value store');
  const ok = await compare(porcupine, 'key-value store, 50 clients', 'kv', [kv('c50-ok.txt')]);
  const bad = await compare(porcupine, 'the same, with a stale read', 'kv', [kv('c50-bad.txt')]);
  const limits = { timeoutMs: GIVES_UP_MS, rounds: 1 };
  const whole = await checkWithPorcupine(porcupine, 'kv-whole', [kv('c50-ok.txt')], limits);
  const compared = [etcd, ok, bad];
  return {
    rows: compared.map(({ row }) => row),
    checks: [
      {
        claim: 'the same verdicts as Porcupine',
        measured: compared.map(({ agreeing }) => agreeing).join(', '),
        holds: compared.every(({ differing }) => differing === 0),
      },
      faster('all etcd histories', ETCD_RATIO_WANTED, etcd.row),
      faster('the key-value store without a hint, Porcupine with its keys apart,', KV_RATIO_WANTED, ok.row),
    ],
    context: {
      'key-value store, Porcupine without keys apart': said(whole),
      'first round, CPU': `etcd ${ms(etcd.ours.cpuMs[0])}, Porcupine ${ms(etcd.theirs.cpuMs[0])}; key-value store ${ms(ok.ours.cpuMs[0])}, Porcupine ${ms(ok.theirs.cpuMs[0])}`,
    },
  };
}

async function measureRegisters(porcupine: Porcupine, folder: string, note: (line: string) => void): Promise<Part> {
  const taken: { readonly operations: number; readonly cpuMs: number }[] = [];
  const rows: Row[] = [];
  let gaveUp = 'not tried';
  for (const operations of REGISTER_SIZES) {
    note(`a register of ${count(operations)} operations with unique values`);
    const file = write(folder, `unique-${operations}.txt`, (prng, line) =>
      registerLines(prng, { operations, clients: CLIENTS }, line),
    );
    const name = `register, ${count(operations)} operations, unique values`;
    if (operations === REGISTER_SIZES[0]) {
      const { row, ours } = await compare(porcupine, name, 'register', [file], 1);
      rows.push(row);
      taken.push({ operations, cpuMs: median(ours.cpuMs) });
      continue;
    }
    const ours = await timeOurs({ subject: 'register', files: [file], rounds: operations < 1e6 ? OUR_ROUNDS : 3 });
    taken.push({ operations, cpuMs: median(ours.cpuMs) });
    if (operations !== REGISTER_SIZES[1]) continue;
    const limits = { timeoutMs: GIVES_UP_MS, rounds: 1 };
    gaveUp = said(await checkWithPorcupine(porcupine, 'register', [file], limits));
  }
  note('a register of five values');
  const file = write(folder, 'five-values.txt', (prng, line) =>
    registerLines(prng, { operations: 100_000, clients: CLIENTS, values: 5 }, line),
  );
  const five = await timeOurs({ subject: 'register', files: [file], rounds: 1 });
  const costs = taken.map(({ operations, cpuMs }) => cpuMs / (operations * Math.log2(operations)));
  const growth = (costs.at(-1) ?? Number.NaN) / (costs[0] ?? Number.NaN);
  return {
    rows,
    checks: [
      {
        claim: `registers of unique values in time linear to n log n, within a factor of ${GROWTH_MAX}`,
        measured: `${taken.map(({ operations, cpuMs }) => `${count(operations)} in ${ms(cpuMs)}`).join(', ')}; factor ${growth.toFixed(2)}`,
        holds: growth <= GROWTH_MAX,
      },
      {
        claim: `100,000 operations of ${CLIENTS} clients on five values decided within ${MEMORY_BYTES_MAX / 1e6} MB, the whole process`,
        measured: `${five.verdicts[0]}, ${megabytes(five)}, ${ms(five.cpuMs[0])}`,
        holds: five.verdicts[0] === 'holds' && five.peakBytes <= MEMORY_BYTES_MAX,
      },
    ],
    context: { [`register, ${count(REGISTER_SIZES[1])} operations, Porcupine`]: gaveUp },
  };
}

async function measureTransactions(folder: string, note: (line: string) => void): Promise<Part> {
  const context: Record<string, string> = {};
  const rates: number[] = [];
  for (const transactions of TRANSACTION_SIZES) {
    note(`${count(transactions)} transactions that append to lists`);
    const file = write(folder, `append-${transactions}.edn`, (prng, line) =>
      appendLines(prng, { transactions, clients: 2 * CLIENTS }, line),
    );
    const taken = await timeOurs({ subject: 'list-append', files: [file], rounds: 1 });
    await rm(file);
    const perSecond = (cpuMs = Number.NaN): number => (transactions * 1000) / cpuMs;
    rates.push(taken.verdicts[0] === 'holds' ? perSecond(taken.cpuMs[0]) : 0);
    context[`${count(transactions)} transactions`] =
      `${count(perSecond(taken.cpuMs[0]))} per CPU-second, read before at ${count(perSecond(taken.readingCpuMs))}; ${megabytes(taken)}`;
  }
  const [rate = 0] = rates;
  const last = rates.at(-1) ?? 0;
  return {
    rows: [],
    checks: [
      {
        claim: `${count(TRANSACTION_SIZES[0])} transactions checked for strict serializability, once in a fresh process, at ${count(TRANSACTIONS_PER_SECOND_WANTED)} per CPU-second or more`,
        measured: count(rate),
        holds: rate >= TRANSACTIONS_PER_SECOND_WANTED,
      },
      {
        claim: `one of ${count(TRANSACTION_SIZES[2])} costs at most ${GROWTH_MAX} times as much`,
        measured: `${count(last)} per CPU-second`,
        holds: last * GROWTH_MAX >= rate,
      },
    ],
    context,
  };
}

interface Compared {
  readonly row: Row;
  readonly ours: OurTaken;
  readonly theirs: PorcupineTaken;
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
    timeoutMs: 6 * GIVES_UP_MS,
    rounds: peerRounds,
  });
  const ours = await timeOurs({ subject, files, rounds: OUR_ROUNDS });
  const agreeing = files.filter(
    (_, index) => SAME_VERDICT[theirs.verdicts[index] ?? 'Unknown'] === ours.verdicts[index],
  );
  const measure = (of: (taken: RoundsTaken) => readonly number[]) => {
    const oursMs = median(of(ours));
    const peerMs = median(of(theirs));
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

const SAME_VERDICT = { Ok: 'holds', Illegal: 'violated', Unknown: 'unknown' } as const;

async function timeOurs(job: HistoriesJob): Promise<OurTaken> {
  return JSON.parse(await runBundled('time-histories.ts', [JSON.stringify(job)])) as OurTaken;
}

/** Always the same history for a file of that name. */
function write(folder: string, name: string, generate: (prng: Prng, line: (text: string) => void) => void): string {
  const path = join(folder, name);
  const file = openSync(path, 'w');
  let waiting: string[] = [];
  const flush = (): void => {
    writeSync(file, waiting.join(''));
    waiting = [];
  };
  generate(createPrng(1).fork(name), (text) => {
    if (waiting.push(text) === LINES_AT_ONCE) flush();
  });
  flush();
  closeSync(file);
  return path;
}

const LINES_AT_ONCE = 10_000;

function faster(what: string, wanted: number, { ratio, cpu }: Row): Check {
  const smaller = Math.min(ratio, cpu?.ratio ?? Number.NaN);
  return {
    claim: `${what} at least ${wanted} times faster than Porcupine, in wall and in CPU time`,
    measured: `${ratio.toFixed(1)} and ${cpu?.ratio.toFixed(1)}`,
    holds: smaller >= wanted,
  };
}

function said({ verdicts, cpuMs, peakBytes }: PorcupineTaken): string {
  const taken = `${ms(cpuMs[0])} of CPU and ${(peakBytes / 1e6).toFixed(0)} MB`;
  return verdicts[0] === 'Unknown' ? `undecided after ${GIVES_UP_MS / 1000} s, ${taken}` : `decided in ${taken}`;
}

function megabytes({ peakBytes }: RoundsTaken): string {
  return `${(peakBytes / 1e6).toFixed(0)} MB`;
}

function ms(value: number | undefined): string {
  return `${(value ?? Number.NaN).toFixed(0)} ms`;
}

function count(value: number): string {
  return Math.round(value).toLocaleString('en');
}
