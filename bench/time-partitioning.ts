/**
 * Times key placement in quorate and in npm packages, alternately, and prints JSON. The argument is the package.json to
 * resolve the packages from.
 */

import { createPlacement } from '../src/engines/partitioning/create-placement.ts';
import { keyTable } from '../src/engines/partitioning/keys.ts';
import { type PlacementSettings, placeAll } from '../src/engines/partitioning/placement.ts';
import { loadPeers, type PlacementPeer } from './peers/placement.ts';
import { median } from './topic.ts';

export interface TimedPlacement {
  readonly algorithm: string;
  readonly peer: string;
  readonly oursMs: number;
  readonly peerMs: number;
  /** The number of keys that the two map to different nodes. */
  readonly differences: number;
}

const KEYS = 200_000;
const ROUNDS = 5;
const BUCKETS = 1000;
const SERVERS = Array.from({ length: 20 }, (_, index) => `10.0.1.${index + 1}:11212`);

interface Ours {
  readonly algorithm: string;
  readonly nodes: readonly string[];
  readonly settings?: PlacementSettings;
  /** Keys are numbers. */
  readonly isNumeric?: true;
}

const numbered = (count: number): string[] => Array.from({ length: count }, (_, index) => String(index));

const OURS: Readonly<Record<keyof Awaited<ReturnType<typeof loadPeers>>, Ours>> = {
  redis: { algorithm: 'redis_cluster_slot', nodes: numbered(16_384) },
  kafka: { algorithm: 'kafka_murmur2_partition', nodes: numbered(BUCKETS) },
  librdkafka: { algorithm: 'librdkafka_consistent_crc32', nodes: numbered(BUCKETS) },
  ketama: { algorithm: 'ketama_libmemcached_weighted', nodes: SERVERS },
  jump: { algorithm: 'jump_consistent_hash', nodes: numbered(BUCKETS), isNumeric: true },
  cassandra: { algorithm: 'cassandra_murmur3_token', nodes: numbered(BUCKETS) },
  xxhash64: { algorithm: 'modulo', nodes: numbered(BUCKETS), settings: { hash: 'xxhash64' } },
};

/** Returns the CPU time of `work` in milliseconds, and its result. */
function timed<T>(work: () => T): readonly [ms: number, result: T] {
  const before = process.cpuUsage();
  const result = work();
  const { user, system } = process.cpuUsage(before);
  return [(user + system) / 1000, result];
}

/** Key encoding is not timed. */
function compare({ algorithm, nodes, settings, isNumeric }: Ours, peer: PlacementPeer): TimedPlacement {
  const texts = Array.from({ length: KEYS }, (_, index) =>
    isNumeric ? String(index * 46_116_860_141) : `user:${index * 7919}`,
  );
  const placement = createPlacement(
    algorithm,
    nodes.map((id) => ({ id, weight: 1 })),
    settings,
  );
  const table = keyTable(texts);
  const keys = texts.map((text) => peer.prepare(text)) as never[];
  const rounds = Array.from({ length: ROUNDS + 1 }, () => {
    // Copy the table, because the result for the most recent table is cached.
    const fresh = { ...table };
    const [oursMs, owners] = timed(() => placeAll(placement, fresh));
    const [peerMs, results] = timed(() => keys.map((key) => peer.place(key)));
    return { oursMs, peerMs, owners, answers: results };
  });
  const [{ owners, answers: results } = { owners: [], answers: [] }, ...others] = rounds;
  const nodeOf = peer.nodeOf ?? Number;
  return {
    algorithm,
    peer: peer.name,
    oursMs: median(others.map(({ oursMs }) => oursMs)),
    peerMs: median(others.map(({ peerMs }) => peerMs)),
    differences: results.filter((result, key) => nodeOf(result as never) !== owners[key]).length,
  };
}

const peers: Record<string, readonly PlacementPeer[]> = await loadPeers(process.argv[2] ?? '', SERVERS, BUCKETS);
const results = Object.entries(OURS).flatMap(([name, ours]) => (peers[name] ?? []).map((peer) => compare(ours, peer)));
process.stdout.write(JSON.stringify(results));
