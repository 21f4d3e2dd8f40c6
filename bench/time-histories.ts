/**
 * Times quorate for the histories benchmark. Takes a job as a JSON argument and prints JSON. Parsing is timed
 * separately, and each round checks every history once.
 */
import { closeSync, openSync, readSync } from 'node:fs';
import { checkLinearizability } from '../src/engines/histories/linearizability/linearizability.ts';
import type { ModelSpec } from '../src/engines/histories/models/catalog.ts';
import { type ParsedHistory, readHistory } from '../src/engines/histories/readers/read-history.ts';
import { checkTransactions } from '../src/engines/histories/transactions/check-transactions.ts';
import { stepBudget } from '../src/kernel/budget.ts';

export interface HistoriesJob {
  readonly subject: 'etcd' | 'register' | 'kv' | 'list-append';
  readonly files: readonly string[];
  readonly rounds: number;
}

/** Times per round, and the peak memory of the process, including the parsed histories. */
export interface RoundStats {
  readonly wallMs: readonly number[];
  readonly cpuMs: readonly number[];
  readonly peakBytes: number;
}

export interface OurStats extends RoundStats {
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

function check(subject: HistoriesJob['subject'], history: ParsedHistory): OurStats['verdicts'][number] {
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

function run({ subject, files, rounds }: HistoriesJob): OurStats {
  const reading = timed(() => files.map((file) => readHistory(chunksOf(file))));
  const samples = Array.from({ length: rounds }, () =>
    timed(() => reading.result.map((history) => check(subject, history))),
  );
  return {
    verdicts: samples[0]?.result ?? [],
    wallMs: samples.map(({ wallMs }) => wallMs),
    cpuMs: samples.map(({ cpuMs }) => cpuMs),
    readingCpuMs: reading.cpuMs,
    peakBytes: process.resourceUsage().maxRSS * 1024,
  };
}

const [job = ''] = process.argv.slice(2);
process.stdout.write(`${JSON.stringify(run(JSON.parse(job) as HistoriesJob))}\n`);
