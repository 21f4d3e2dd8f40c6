/**
 * The process that times our side of the histories benchmark: a job as JSON comes as its parameter, what it took goes
 * to standard output. Reading is timed by itself; a round checks every history once. Bundled by `histories.ts` like the
 * program that ships.
 */
import { closeSync, openSync, readSync } from 'node:fs';
import { checkLinearizability } from '../src/engines/histories/linearizability/linearizability.ts';
import type { ModelSpec } from '../src/engines/histories/models/catalogue.ts';
import { type ReadHistory, readHistory } from '../src/engines/histories/readers/read-history.ts';
import { checkTransactions } from '../src/engines/histories/transactions/check-transactions.ts';
import { stepBudget } from '../src/kernel/budget.ts';

export interface HistoriesJob {
  readonly subject: 'etcd' | 'register' | 'kv' | 'list-append';
  readonly files: readonly string[];
  readonly rounds: number;
}

/** Of each round; memory is the most that the process had at any time, with all that it read. */
export interface RoundsTaken {
  readonly wallMs: readonly number[];
  readonly cpuMs: readonly number[];
  readonly peakBytes: number;
}

export interface OurTaken extends RoundsTaken {
  readonly verdicts: readonly ('holds' | 'violated' | 'unknown')[];
  readonly readingCpuMs: number;
}

const STEPS = 1e10;
const CHUNK_BYTES = 1 << 20;

const MODELS: Readonly<Record<Exclude<HistoriesJob['subject'], 'list-append'>, ModelSpec>> = {
  etcd: { name: 'cas-register', failedCasObserves: true },
  register: { name: 'register', initial: 0 },
  kv: { name: 'kv', initial: '' },
};

function check(subject: HistoriesJob['subject'], history: ReadHistory): OurTaken['verdicts'][number] {
  if (subject !== 'list-append') return checkLinearizability(history, MODELS[subject], {}, stepBudget(STEPS)).verdict;
  const question = { workload: subject, consistency: 'strict-serializable' } as const;
  return checkTransactions(history, question, stepBudget(STEPS)).verdict;
}

function* chunksOf(file: string): Generator<string> {
  const descriptor = openSync(file, 'r');
  const buffer = Buffer.alloc(CHUNK_BYTES);
  for (let length = readSync(descriptor, buffer); length > 0; length = readSync(descriptor, buffer))
    yield buffer.toString('latin1', 0, length);
  closeSync(descriptor);
}

function timed<Result>(work: () => Result): {
  readonly result: Result;
  readonly wallMs: number;
  readonly cpuMs: number;
} {
  const start = performance.now();
  const before = process.cpuUsage();
  const result = work();
  const { user, system } = process.cpuUsage(before);
  return { result, wallMs: performance.now() - start, cpuMs: (user + system) / 1000 };
}

function run({ subject, files, rounds }: HistoriesJob): OurTaken {
  const reading = timed(() => files.map((file) => readHistory(chunksOf(file))));
  const taken = Array.from({ length: rounds }, () =>
    timed(() => reading.result.map((history) => check(subject, history))),
  );
  return {
    verdicts: taken[0]?.result ?? [],
    wallMs: taken.map(({ wallMs }) => wallMs),
    cpuMs: taken.map(({ cpuMs }) => cpuMs),
    readingCpuMs: reading.cpuMs,
    peakBytes: process.resourceUsage().maxRSS * 1024,
  };
}

const [job = ''] = process.argv.slice(2);
process.stdout.write(`${JSON.stringify(run(JSON.parse(job) as HistoriesJob))}\n`);
