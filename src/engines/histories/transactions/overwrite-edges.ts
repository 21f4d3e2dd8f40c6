/** Adds the anti-dependency edges from transactions that read a key to the writes that they all missed. */
import { type EdgeList, RW } from './edge-list.ts';
import type { TransactionTable } from './transaction-table.ts';

const EDGES_MAX = 1 << 20;

/**
 * Returns false if there are too many pairs. It then adds a linear number of edges: from each reader to the write that
 * completed first, and to the first write of its own process. These reveal a stale read in real time or in a session.
 */
export function addOverwriteEdges(
  table: TransactionTable,
  edges: EdgeList,
  readers: readonly number[],
  versions: ArrayLike<number> & Iterable<number>,
): boolean {
  const writerOf = (version: number): number => table.versionWriter[version] as number;
  const add = (reader: number, version: number | undefined): void => {
    if (version !== undefined && reader !== writerOf(version)) edges.add(reader, writerOf(version), RW, version);
  };
  if (readers.length * versions.length <= EDGES_MAX) {
    for (const version of versions) for (const reader of readers) add(reader, version);
    return true;
  }
  const completionOf = (version: number): number => table.completed[writerOf(version)] as number;
  const first = [...versions].reduce((a, b) => (completionOf(b) < completionOf(a) ? b : a));
  const inOrder = [...versions].sort((a, b) => writerOf(a) - writerOf(b));
  const byProcess = Map.groupBy(inOrder, (version) => table.process[writerOf(version)]);
  for (const reader of readers) {
    add(reader, first);
    add(reader, byProcess.get(table.process[reader])?.[0]);
  }
  return false;
}
