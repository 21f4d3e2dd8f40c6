/**
 * Builds a dependency graph from the edges that reads reveal: write-read dependencies, and anti-dependencies where a
 * register was read as empty or a writer replaced the value that it had read. Cycles determine which isolation levels
 * are violated.
 */
import { type Baseline, jsonLines } from './baseline.ts';

type Step = readonly [f: 'r' | 'w', key: string, value: number | null];
type Edges = ReadonlyMap<number, ReadonlySet<number>>;

export const registerTransactionsBaseline: Baseline = ({ files }) => {
  const transactions = jsonLines<{ readonly output: readonly Step[] }>(files['transactions.jsonl']);
  const writers = new Map<string, number[]>();
  const writerOf = new Map<number | null, number>();
  for (const [index, { output }] of transactions.entries()) {
    for (const [f, key, value] of output) {
      if (f === 'r') continue;
      writerOf.set(value, index);
      writers.set(key, [...(writers.get(key) ?? []), index]);
    }
  }
  const dependencies = new Map<number, Set<number>>();
  const antiDependencies = new Map<number, Set<number>>();
  const add = (edges: Map<number, Set<number>>, from: number, to: number): void => {
    if (from !== to) edges.set(from, (edges.get(from) ?? new Set()).add(to));
  };
  for (const [index, { output }] of transactions.entries()) {
    for (const [f, key, value] of output) {
      if (f === 'w') continue;
      const source = writerOf.get(value);
      if (source !== undefined) add(dependencies, source, index);
      for (const writer of writers.get(key) ?? []) {
        const replaced = transactions[writer]?.output.some(
          (step) => step[0] === 'r' && step[1] === key && step[2] === value,
        );
        if (source === undefined || replaced === true) add(antiDependencies, index, writer);
      }
    }
  }
  const all = [...transactions.keys()];
  const next = (edges: Edges, from: number): number[] => [...(edges.get(from) ?? [])];
  const either = (from: number): number[] => [...next(dependencies, from), ...next(antiDependencies, from)];
  const snapshotEdges = (from: number): number[] =>
    next(dependencies, from).flatMap((each) => [each, ...next(antiDependencies, each)]);
  const verdict = (holds: boolean): string => (holds ? 'holds' : 'violated');
  return {
    read_atomic: verdict(
      !all.some((reader) => next(antiDependencies, reader).some((to) => dependencies.get(to)?.has(reader))),
    ),
    snapshot_isolation: verdict(!all.some((each) => reaches(each, each, snapshotEdges))),
    serializable: verdict(!all.some((each) => reaches(each, each, either))),
  };
};

function reaches(from: number, to: number, next: (from: number) => readonly number[]): boolean {
  const seen = new Set<number>();
  const stack = [...next(from)];
  for (let each = stack.pop(); each !== undefined; each = stack.pop()) {
    if (each === to) return true;
    if (!seen.has(each)) stack.push(...next(each));
    seen.add(each);
  }
  return false;
}
