/**
 * Reduces prefix consistency, snapshot isolation and serializability to one problem: order the writes of each key so
 * that a graph stays acyclic (a polygraph, Papadimitriou 1979). Under serializability a transaction is one node. Under
 * the other models it has a snapshot node and a later commit node (Biswas and Enea 2019): a read follows the writes it
 * observes and precedes those it misses. Snapshot isolation also forbids concurrent writers of a key.
 */
import { EdgeList, PROCESS, REALTIME, RW, WR, WW } from './edge-list.ts';
import { installedBy } from './edge-reasons.ts';
import { INITIAL, type Observations } from './observations.ts';
import { versionsByKey } from './transaction-table.ts';

export type CommitAxiom = 'prefix' | 'snapshot-isolation' | 'serializable';

export interface CommitProblem {
  readonly axiom: CommitAxiom;
  readonly observations: Observations;
  readonly nodes: number;
  /** The known edges. Each label is the index of the source dependency edge, or -1 for an edge within a transaction. */
  readonly known: EdgeList;
  /** Each transaction's snapshot node and commit node, which are equal under serializability. */
  readonly readNode: Int32Array;
  readonly writeNode: Int32Array;
  /** The transaction of each node, or -1 for a barrier. */
  readonly transactionOf: Int32Array;
  /** The writers of each key. */
  readonly writers: readonly (readonly number[])[];
  /** For each key and writer, the transactions that read that writer's version. */
  readonly readers: readonly ReadonlyMap<number, readonly number[]>[];
}

/**
 * `order` is PROCESS, REALTIME or 0, and selects the order that commits must respect. The `barriers` nodes of `edges`
 * are numbered after the transactions.
 */
export function commitProblem(
  axiom: CommitAxiom,
  observations: Observations,
  edges: EdgeList,
  barriers: number,
  order: number,
): CommitProblem {
  const { table, committed } = observations;
  const isSplit = axiom !== 'serializable';
  const readNode = new Int32Array(table.size + barriers);
  const writeNode = new Int32Array(table.size + barriers);
  const known = new EdgeList();
  const owners: number[] = [];
  for (let t = 0; t < table.size + barriers; t++) {
    const isBarrier = t >= table.size;
    if (isBarrier ? order !== REALTIME : !committed[t]) continue;
    readNode[t] = owners.length;
    owners.push(isBarrier ? -1 : t);
    if (isSplit && !isBarrier) owners.push(t);
    writeNode[t] = owners.length - 1;
    if (readNode[t] !== writeNode[t]) known.add(readNode[t] as number, writeNode[t] as number, PROCESS, -1);
  }
  for (let e = 0; e < edges.count; e++) {
    const kind = edges.kind[e] as number;
    if (!(kind & (WW | WR | RW | order))) continue;
    const from = edges.from[e] as number;
    const to = edges.to[e] as number;
    const source = kind === RW ? readNode[from] : writeNode[from];
    const target = kind === RW || (kind === WW && axiom === 'prefix') ? writeNode[to] : readNode[to];
    known.add(source as number, target as number, kind, e);
  }
  return {
    axiom,
    observations,
    nodes: owners.length,
    known,
    readNode,
    writeNode,
    transactionOf: Int32Array.from(owners),
    ...writersAndReaders(observations),
  };
}

function writersAndReaders({
  table,
  committed,
  readBy,
  readKey,
  readVersion,
}: Observations): Pick<CommitProblem, 'writers' | 'readers'> {
  const versionsOf = versionsByKey(table);
  const writers = table.keys.map((_, key) =>
    [...new Set(versionsOf(key).map((version) => table.versionWriter[version] as number))].filter(
      (t) => committed[t] === 1,
    ),
  );
  const readers = table.keys.map(() => new Map<number, number[]>());
  for (let r = 0; r < readBy.length; r++) {
    const version = readVersion[r] as number;
    if (version === INITIAL) continue;
    const byWriter = readers[readKey[r] as number];
    const writer = table.versionWriter[version] as number;
    const existing = byWriter?.get(writer);
    if (existing === undefined) byWriter?.set(writer, [readBy[r] as number]);
    else existing.push(readBy[r] as number);
  }
  return { writers, readers };
}

/**
 * Calls `edge` for each edge implied by ordering `before` ahead of `after` on the key. Stops and returns true as soon
 * as `edge` returns true.
 */
export function someEdgeOfOrder(
  problem: CommitProblem,
  key: number,
  before: number,
  after: number,
  edge: (from: number, to: number, kind: number, reader: number) => boolean,
): boolean {
  const { axiom, readNode, writeNode, readers } = problem;
  const target = axiom === 'prefix' ? writeNode[after] : readNode[after];
  if (edge(writeNode[before] as number, target as number, WW, before)) return true;
  for (const reader of readers[key]?.get(before) ?? []) {
    if (reader !== after && edge(readNode[reader] as number, writeNode[after] as number, RW, reader)) return true;
  }
  return false;
}

export function versionInstalled(problem: CommitProblem, writer: number, key: number): number {
  return installedBy(problem.observations.table, writer, key) ?? -1;
}
