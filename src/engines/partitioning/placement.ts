/**
 * Where keys go: an algorithm, given nodes and settings, becomes a placement that answers for one key or for a million.
 */
import type { KeyTable } from './keys.ts';
import type { Ring } from './ring.ts';

export interface PlacementNode {
  /** Its name; for algorithms of real systems "host:port". Placements depend on it. */
  readonly id: string;
  /** Share of keys relative to the other nodes, above 0. Algorithms that know no weights take no notice. */
  readonly weight: number;
  /** What fails together with it; algorithms take no notice, copies are spread over zones. */
  readonly zone?: string;
}

/** All of them may be absent; each algorithm takes those that it knows. */
export interface PlacementSettings {
  /** Points on the ring of a node of average weight. */
  readonly virtualNodes?: number | undefined;
  /** Partitions, shards or buckets, which are dealt out to the nodes in turn. Default: one a node. */
  readonly partitions?: number | undefined;
  /** Entries of a Maglev table: a prime. */
  readonly tableSize?: number | undefined;
  /** Offset and skip of each backend, where a Maglev table is made from them alone. */
  readonly preferences?: readonly (readonly [offset: number, skip: number])[] | undefined;
  /** Name of a hash function, where there is a choice. */
  readonly hash?: string | undefined;
  /** By how much of the mean the fullest node may exceed it. */
  readonly loadSlack?: number | undefined;
  /** Points that a key is tried at. */
  readonly probes?: number | undefined;
  /** Points on the whole ring, at least and at most; as Envoy counts them. */
  readonly ringSize?: number | undefined;
  readonly ringSizeMax?: number | undefined;
  /** Into how many shards an index of Elasticsearch could be split. */
  readonly routingShards?: number | undefined;
  /** Memcached's default port is hashed like any other. */
  readonly hashesDefaultPort?: boolean | undefined;
  /** How many nodes there may ever be, where that decides. */
  readonly capacity?: number | undefined;
  /** The nodes before the change that led to these, for algorithms that remember; the others take no notice. */
  readonly formerNodes?: readonly PlacementNode[] | undefined;
}

/** Names and values as the system or its tests have them; 64-bit numbers are decimal texts. */
export type Lookup = Readonly<Record<string, string | number | readonly number[] | readonly (readonly number[])[]>>;

/**
 * Keys are the bytes from `start` up to `end`, so that nothing is allocated for them; nodes are answered by their
 * index.
 */
export interface Placement {
  readonly nodes: readonly PlacementNode[];
  /** Needs at least one node. */
  place(bytes: Uint8Array, start: number, end: number): number;
  /** Where the place of a key depends on the others. Use {@link placeAll}. */
  placeTogether?(keys: KeyTable): Uint32Array;
  /** Where `count` copies go: distinct nodes, that of `place` first. Absent where the algorithm has no such rule. */
  replicas?(bytes: Uint8Array, start: number, end: number, count: number): readonly number[];
  /** Where points on a ring decide: the ring. */
  readonly ring?: Ring;
  /** Where all keys fall into equal parts, such as slots or partitions: the node of each. */
  readonly table?: ArrayLike<number>;
  /**
   * Whether the parts of the table stay where they are until somebody moves them; otherwise the table is made anew for
   * other nodes.
   */
  readonly isReassigned?: boolean;
  /** Where the running system decides who owns what, and these nodes are only likely. */
  readonly assumes?: string;
  /** What the system computes on the way, also without nodes. */
  lookup?(key: Uint8Array): Lookup;
  /** The same for a key whose 64-bit hash is known. */
  lookupHash?(hash: bigint): Lookup;
  /** The table or ring itself. */
  structure?(): Lookup;
}

export type PlacementAlgorithm = (nodes: readonly PlacementNode[], settings: PlacementSettings) => Placement;

/** The latest answer of each placement: the same keys are asked for their lookups, their balance and their movement. */
const answers = new WeakMap<Placement, { readonly keys: KeyTable; readonly owners: Uint32Array }>();

/** The node of each key. */
export function placeAll(placement: Placement, keys: KeyTable): Uint32Array {
  const known = answers.get(placement);
  if (known?.keys === keys) return known.owners;
  const owners = placement.placeTogether?.(keys) ?? placeEach(placement, keys);
  answers.set(placement, { keys, owners });
  return owners;
}

function placeEach(placement: Placement, { bytes, offsets, count }: KeyTable): Uint32Array {
  const owners = new Uint32Array(count);
  for (let key = 0; key < count; key++) {
    owners[key] = placement.place(bytes, offsets[key] as number, offsets[key + 1] as number);
  }
  return owners;
}
