/**
 * Register transactions in groups of five that share keys. The write order of each register is not recorded, so an
 * isolation level is violated only if no commit order satisfies it. The key tests every order of each group against the
 * axioms of Biswas and Enea 2019 (read atomic, snapshot isolation, serializability). One group violates exactly the
 * levels sampled for the instance.
 */
import type { Prng } from '../../../kernel/prng.ts';
import { type Family, type Instance, pick, upTo } from './family.ts';

export const registerTransactions: Family = {
  name: 'register-transactions',
  unit: 'transactions',
  sizeMin: 5,
  sizeMax: 100_000,
  generate,
};

const GROUP = 5;
const KEYS = ['x', 'y', 'z'] as const;
const FILE = 'transactions.jsonl';
const LEVELS = ['read_atomic', 'snapshot_isolation', 'serializable'] as const;
/** The writer of the initial state. */
const START = -1;

type Level = (typeof LEVELS)[number];

interface Transaction {
  readonly writes: readonly string[];
  /** For each key read, the index of the transaction in the group that wrote the value. */
  readonly reads: Readonly<Record<string, number>>;
}

function generate(size: number, rng: Prng): Instance {
  const groups = Math.floor(size / GROUP);
  const violatingGroup = rng.nextInt(groups);
  // The number of levels, weakest first, that the history satisfies.
  const satisfied = pick([0, 1, 1, 2, 2, LEVELS.length], rng);
  const lines = upTo(groups).flatMap((group) => [
    renderEpoch(group),
    ...render(sampleGroup(group === violatingGroup ? satisfied : LEVELS.length, rng), group, rng),
  ]);
  return {
    question:
      `The file ${FILE} records ${lines.length} committed transactions, each of another client, one JSON object a line: reads ["r", key, value] and writes ["w", key, value]. ` +
      'Every write writes another value, and every key is null at first. The clocks of the clients do not agree, so times say nothing about the order. Is there, for each ' +
      'level, an order of commits that explains the history? It may differ from level to level, and who reads a value commits after who wrote it.\n' +
      '- read_atomic: who reads a value of a transaction reads, of every other key that it wrote, its value or one that was committed later.\n' +
      '- snapshot_isolation: each transaction reads the state after some first part of the order. All earlier transactions that wrote a key that it writes too belong to that part.\n' +
      '- serializable: each transaction reads the state after all that committed before it.\n' +
      `Give ${LEVELS.join(', ')}, each holds or violated.`,
    answer: Object.fromEntries(LEVELS.map((level, index) => [level, index < satisfied ? 'holds' : 'violated'])),
    grading: Object.fromEntries(LEVELS.map((level) => [level, 'verdict' as const])),
    files: { [FILE]: `${lines.join('\n')}\n` },
    calls: LEVELS.map((level) => ({
      tool: 'check_history',
      input: { path: FILE, model: 'rw-register', consistency: level.replace('_', '-') },
      finds: { [level]: 'verdict' },
    })),
  };
}

/** Samples groups until exactly the first `satisfied` levels have a valid commit order. */
function sampleGroup(satisfied: number, rng: Prng): readonly Transaction[] {
  for (;;) {
    const group = randomGroup(satisfied < LEVELS.length, rng);
    const holds = (level: Level): boolean =>
      POSITIONS.some((at) => agreesWithReads(group, at) && satisfiesLevel(group, at, level));
    const weakest = LEVELS[satisfied - 1];
    const next = LEVELS[satisfied];
    if ((next === undefined || !holds(next)) && (weakest === undefined || holds(weakest))) return group;
  }
}

/**
 * A read reveals the write order if its transaction overwrites the key, or if the key was empty. A dependency graph
 * could use that to find the violation, so a violating group has no such reads (`isBlind`), and only trying both orders
 * of two writes shows that neither works.
 */
function randomGroup(isBlind: boolean, rng: Prng): readonly Transaction[] {
  const writes = upTo(GROUP).map(() => KEYS.filter(() => rng.nextInt(5) < 2));
  return writes.map((writtenKeys, index) => {
    const read = KEYS.filter((key) => rng.nextInt(5) < 3 && !(isBlind && writtenKeys.includes(key)));
    const reads = read.map((key): [string, number] => {
      const writers = upTo(GROUP).filter((other) => other !== index && writes[other]?.includes(key));
      return [key, pick(isBlind && writers.length > 0 ? writers : [START, ...writers, ...writers], rng)];
    });
    return { writes: writtenKeys, reads: Object.fromEntries(reads) };
  });
}

/** For each commit order, the position of each transaction in it. */
const POSITIONS = permutations(upTo(GROUP));

function permutations(items: readonly number[]): number[][] {
  if (items.length === 0) return [[]];
  return items.flatMap((first) => permutations(items.filter((each) => each !== first)).map((rest) => [first, ...rest]));
}

function agreesWithReads(group: readonly Transaction[], at: readonly number[]): boolean {
  return group.every(({ reads }, reader) => Object.values(reads).every((writer) => isBefore(at, writer, reader)));
}

function isBefore(at: readonly number[], first: number, second: number): boolean {
  return first === START || (second !== START && (at[first] as number) < (at[second] as number));
}

/** Whether every write that the level makes visible to a reader precedes the write that it read. */
function satisfiesLevel(group: readonly Transaction[], at: readonly number[], level: Level): boolean {
  return group.every(({ reads }, reader) =>
    Object.entries(reads).every(([key, writer]) =>
      group.every(
        ({ writes }, other) =>
          other === writer ||
          other === reader ||
          !writes.includes(key) ||
          isBefore(at, other, writer) ||
          !isVisible(group, at, other, reader, level),
      ),
    ),
  );
}

function isVisible(
  group: readonly Transaction[],
  at: readonly number[],
  other: number,
  reader: number,
  level: Level,
): boolean {
  const { reads = {}, writes = [] } = group[reader] ?? {};
  const sources = Object.values(reads).filter((source) => source !== START);
  if (level === 'serializable') return isBefore(at, other, reader);
  if (level === 'read_atomic') return sources.includes(other);
  // A snapshot includes everything that committed before a transaction that it reads from, or before an earlier writer
  // of a key that it writes.
  const conflictingWriters = upTo(GROUP).filter(
    (each) => isBefore(at, each, reader) && group[each]?.writes.some((key) => writes.includes(key)),
  );
  return [...sources, ...conflictingWriters].some((visible) => visible === other || isBefore(at, other, visible));
}

/**
 * All transactions in a group read the same `epoch`, which a transaction between groups advances. The groups can
 * therefore run in sequence, but the history does not split into independent components.
 */
function renderEpoch(number: number): string {
  const output = [
    ['r', 'epoch', number === 0 ? null : -number],
    ['w', 'epoch', -number - 1],
  ];
  return JSON.stringify({ process: `e${number}`, f: 'txn', output, start_ns: number * 100, end_ns: number * 100 + 40 });
}

function render(group: readonly Transaction[], number: number, rng: Prng): string[] {
  const valueBy = (writer: number, key: string): number | null =>
    writer === START
      ? null
      : 1 + number * GROUP * KEYS.length + writer * KEYS.length + (KEYS as readonly string[]).indexOf(key);
  return group.map(({ reads, writes }, index) => {
    const read = Object.entries(reads).map(([key, writer]) => ['r', `${key}${number}`, valueBy(writer, key)]);
    const wrote = writes.map((key) => ['w', `${key}${number}`, valueBy(index, key)]);
    const start = number * 100 + rng.nextInt(100);
    const process = number * GROUP + index;
    return JSON.stringify({
      process,
      f: 'txn',
      output: [['r', 'epoch', -number - 1], ...read, ...wrote],
      start_ns: start,
      end_ns: start + 40,
    });
  });
}
