/** Compares Cassandra's per-site quorums with an enumeration of every replica set, quorum and outage. */
import { expect, test } from 'vitest';
import { toolCaller } from '../testdata/tool-caller.ts';
import type { QuorumReport } from './schema.ts';

const { resultOf } = toolCaller<QuorumReport>('analyze_quorum');

/** Sets of nodes are bitmasks. */
const sizeOf = (set: number): number => set.toString(2).replaceAll('0', '').length;
const subsetsOf = (set: number): number[] => [...Array(set + 1).keys()].filter((each) => (each & ~set) === 0);
const majorityOf = (set: number): number => Math.floor(sizeOf(set) / 2) + 1;

interface Cluster {
  readonly sizes: readonly number[];
  readonly factors: readonly number[];
}

function sitesOf({ sizes }: Cluster): number[] {
  return sizes.map((size, at) => (2 ** size - 1) << sizes.slice(0, at).reduce((sum, each) => sum + each, 0));
}

/** Every choice of one token range's replicas, as one set per site. */
function placementsOf(cluster: Cluster): number[][] {
  return sitesOf(cluster).reduce<number[][]>(
    (all, site, at) =>
      subsetsOf(site)
        .filter((set) => sizeOf(set) === cluster.factors[at])
        .flatMap((set) => all.map((others) => [...others, set])),
    [[]],
  );
}

function isQuorum(level: string, nodes: number, replicas: readonly number[], client: number): boolean {
  const hasMajority = (set: number): boolean => sizeOf(nodes & set) >= majorityOf(set);
  if (level === 'EACH_QUORUM') return replicas.every(hasMajority);
  const scope = level.startsWith('LOCAL_') ? replicas[client]! : replicas.reduce((a, b) => a | b);
  if (level === 'ALL') return (nodes & scope) === scope;
  return level.endsWith('QUORUM') ? hasMajority(scope) : (nodes & scope) !== 0;
}

function holdsAtEverySite(cluster: Cluster, down: number, holds: (replicas: number[], client: number) => boolean) {
  const clients = sitesOf(cluster).flatMap((site, at) => ((site & ~down) === 0 ? [] : [at]));
  return placementsOf(cluster).every((replicas) => clients.every((client) => holds(replicas, client)));
}

function intersect(cluster: Cluster, left: string, right: string): boolean {
  return holdsAtEverySite(cluster, 0, (replicas, client) =>
    subsetsOf(replicas.reduce((a, b) => a | b)).every(
      (nodes) => !(isQuorum(left, nodes, replicas, client) && isQuorum(right, ~nodes, replicas, client)),
    ),
  );
}

function isAvailable(cluster: Cluster, level: string, down: number): boolean {
  return holdsAtEverySite(cluster, down, (replicas, client) => isQuorum(level, ~down, replicas, client));
}

function requestOf({ sizes, factors }: Cluster, write: string, read: string) {
  const datacenters = factors.map((factor, at) => `s${at}:${factor}`).join();
  const sites = Object.fromEntries(sizes.map((size, at) => [`s${at}`, size]));
  return { system: 'cassandra', sites, settings: { write, read, datacenters } };
}

const maskOf = (names: readonly string[]): number => names.reduce((set, name) => set | (1 << (+name.slice(1) - 1)), 0);

const CLUSTERS: readonly Cluster[] = [
  ...[
    [3, 1],
    [1, 3],
    [2, 2, 1],
    [1, 1],
    [3, 3],
    [2, 3],
  ].map((sizes) => ({ sizes, factors: sizes })),
  { sizes: [4, 1], factors: [3, 1] },
];
const LOCAL = ['LOCAL_ONE', 'LOCAL_QUORUM'];
const PAIRS = [...LOCAL, 'QUORUM', 'EACH_QUORUM', 'ALL']
  .flatMap((write) => [...LOCAL, 'QUORUM', 'ALL'].map((read) => [write, read] as const))
  .filter((levels) => levels.some((level) => LOCAL.includes(level)));

test.each(CLUSTERS)('intersection and restart batches cover every site of %j', async (cluster) => {
  for (const [write, read] of PAIRS) {
    const { verdict, intersection, restart } = await resultOf(requestOf(cluster, write, read));
    const isSafe = (batch: string[]) => [read, write].every((level) => isAvailable(cluster, level, maskOf(batch)));
    const unsafe = restart?.batches.filter((batch) => batch.length > 1 && !isSafe(batch));
    expect([verdict, intersection.write_write.holds, unsafe], `${write} ${read}`).toEqual([
      intersect(cluster, write, read) ? 'holds' : 'violated',
      intersect(cluster, write, write),
      [],
    ]);
  }
});

test('reads and writes are available only if they are at every site that is up', async () => {
  const cluster = { sizes: [3, 2], factors: [3, 1] };
  const names = ['n1', 'n2', 'n3', 'n4', 'n5'];
  for (const lost of subsetsOf(31).slice(1, -1)) {
    const down = names.filter((_, at) => (lost >> at) & 1);
    const { now } = await resultOf({ ...requestOf(cluster, 'LOCAL_QUORUM', 'LOCAL_ONE'), down });
    const [reads, writes] = LOCAL.map((level) => isAvailable(cluster, level, lost));
    expect(now, down.join()).toMatchObject({ reads, writes });
  }
});

test('a site with one node does not hide the stale reads of the default levels', async () => {
  expect(await resultOf({ system: 'cassandra', sites: { a: 3, b: 1 } })).toMatchObject({
    verdict: 'violated',
    intersection: { read_write: { holds: false } },
  });
});

test.each([
  ['QUORUM', 3, 'LOCAL_QUORUM'],
  ['EACH_QUORUM', 5, 'LOCAL_QUORUM'],
  ['SERIAL', 3, 'LOCAL_SERIAL'],
])('for %s in two sites of %i nodes, the advice is %s, which survives the loss of one', async (level, size, local) => {
  const summaryAt = async (consistency: string): Promise<string> => {
    const sites = { east: size, west: size };
    return (await resultOf({ system: 'cassandra', sites, settings: { consistency }, down: ['west'] })).summary;
  };
  const summary = await summaryAt(level);
  expect(summary).toMatch(new RegExp(`set write=${local} and read=${local}\\. .* can lose writes`));
  expect(summary).not.toContain('voter');
  expect(await summaryAt(local)).toContain('reads and writes continue');
});

test('a region that stops the cluster is named, and strict Patroni gets the reason and the remedy for a lost write', async () => {
  const etcd = await resultOf({ system: 'etcd', sites: { a: 3, b: 1, c: 1 }, survive: ['region'] });
  expect(etcd.summary).toMatch(/does not survive the loss of site a\. .*2 \+ 2 \+ 1/);
  const settings = { synchronous_mode: 'on', synchronous_mode_strict: true, synchronous_node_count: 2 };
  const sites = { 'us-east-1': 2, 'us-west-2': 2, 'eu-west-1': 1 };
  const { summary } = await resultOf({ system: 'patroni', sites, settings, survive: ['region'], no_write_loss: true });
  expect(summary).toContain('strict mode keeps only one');
  expect(summary).toContain('one node per region');
});

test('too many nodes at the sites are refused at that argument', async () => {
  const request = { system: 'cassandra', sites: { a: 400, b: 400, c: 400 } };
  expect(await toolCaller('analyze_quorum').failureOf(request)).toMatchObject({ path: 'sites', received: '1200' });
});

test('the loss of each site or host is refused above its limit, and only if it is required', async () => {
  const { failureOf } = toolCaller('analyze_quorum');
  const sites = (count: number) => Object.fromEntries(Array.from({ length: count }, (_, site) => [`dc${site}`, 1]));
  const etcd = { system: 'etcd', sites: sites(201) };
  expect(await failureOf({ ...etcd, survive: ['zone'] })).toMatchObject({
    code: 'input/too_large',
    received: '201 sites',
  });
  expect(await resultOf({ ...etcd, survive: ['node'] })).toMatchObject({ verdict: 'holds' });
  expect(await resultOf({ ...etcd, sites: sites(200), survive: ['zone'] })).toMatchObject({ verdict: 'holds' });
  expect(await failureOf({ system: 'kafka', sites: { a: 501 }, survive: ['host'] })).toMatchObject({
    code: 'input/too_large',
    received: '501 hosts',
  });
});
