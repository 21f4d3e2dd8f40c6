/**
 * A client history of one register, thousands of operations long. Each operation takes effect at a random instant
 * within its interval, so the history is linearizable. In half of the instances, one read is then changed to return a
 * value that was overwritten before the read began.
 */
import type { Prng } from '../../../kernel/prng.ts';
import { type Family, type Instance, upTo } from './family.ts';

interface Operation {
  readonly process: number;
  readonly f: 'read' | 'write';
  readonly start_ns: number;
  readonly end_ns: number;
  readonly effect: number;
  value: number;
}

export const registerHistory: Family = {
  name: 'register-history',
  unit: 'operations',
  sizeMin: 20,
  sizeMax: 1_000_000,
  generate,
};

const CLIENTS = 5;
const FILE = 'history.jsonl';

function generate(size: number, rng: Prng): Instance {
  const operations = run(size, rng);
  const stale = rng.nextInt(2) === 1 ? injectStaleRead(operations, rng) : undefined;
  const lines = operations.map(({ process, f, start_ns, end_ns, value }) =>
    JSON.stringify({ process, f, [f === 'write' ? 'input' : 'output']: value, start_ns, end_ns }),
  );
  return {
    question:
      `The file ${FILE} records ${operations.length} operations of ${CLIENTS} clients on one register, whose value is 0 at first: one JSON object a ` +
      'line, with what was written (input) or read (output), and when the client sent the operation and had its answer. Is the history ' +
      'linearizable? Give verdict: holds or violated; and culprit, the value that the read at fault returned, or -1 if there is none.',
    answer: { verdict: stale === undefined ? 'holds' : 'violated', culprit: stale ?? -1 },
    grading: { verdict: 'verdict' },
    files: { [FILE]: `${lines.join('\n')}\n` },
    calls: [
      {
        tool: 'check_history',
        input: { path: FILE, model: 'register', initial: 0 },
        finds: { verdict: 'verdict', culprit: 'witness.culprit.did | match /(\\d+)/ | or -1' },
      },
    ],
  };
}

function run(size: number, rng: Prng): Operation[] {
  const freeAt = upTo(CLIENTS).map(() => rng.nextInt(50));
  const operations = upTo(size).map((index): Operation => {
    const process = freeAt.indexOf(Math.min(...freeAt));
    const start = (freeAt[process] as number) + 1 + rng.nextInt(20);
    const end = start + 2 + rng.nextInt(60);
    freeAt[process] = end;
    const effect = start + rng.nextFloat() * (end - start);
    const f = rng.nextInt(3) === 0 ? 'write' : 'read';
    return { process, f, start_ns: start, end_ns: end, effect, value: f === 'write' ? index + 1 : 0 };
  });
  let current = 0;
  for (const operation of [...operations].sort((a, b) => a.effect - b.effect)) {
    if (operation.f === 'write') current = operation.value;
    else operation.value = current;
  }
  return operations;
}

/** Makes a read in the second half return a value that another write had replaced before it began. */
function injectStaleRead(operations: readonly Operation[], rng: Prng): number {
  const half = Math.floor(operations.length / 2);
  const reads = operations.filter(({ f }, index) => f === 'read' && index >= half);
  const read = reads[rng.nextInt(reads.length)] as Operation;
  const before = operations.filter(({ f, end_ns }) => f === 'write' && end_ns < read.start_ns);
  const last = before.reduce((latest, each) => (each.start_ns > latest.start_ns ? each : latest));
  const replaced = before.filter(({ end_ns }) => end_ns < last.start_ns).at(-1);
  read.value = replaced?.value ?? 0;
  return read.value;
}
