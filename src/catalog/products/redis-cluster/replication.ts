/**
 * Redis Cluster: only masters with slots vote, and each shard is a master with its replicas. Listed nodes without roles
 * are masters first. Counted nodes get their roles as from `redis-cli --cluster create`: masters are spread over the
 * sites, and each replica is at a different site than its master.
 */

import type { ReplicaGroup } from '../../../engines/audit/cluster.ts';
import { flag, integer, type SettingValues } from '../../../engines/protocols/settings.ts';
import { fact } from '../../../kernel/fact.ts';
import { fail, renderReceived } from '../../../kernel/failure.ts';
import { plural } from '../../../kernel/format.ts';
import { SYSTEM_NODES_MAX } from '../../../kernel/limits.ts';
import { arg, text } from '../../../kernel/text.ts';
import { byDefault, usually } from '../likely-values.ts';
import { REPLICAS_MAX } from '../placement.ts';
import { redisConsistency, WAIT } from '../redis/consistency.ts';
import { SHUTDOWN_OPTIONS, shutdownMechanisms, unsavedShutdown } from '../redis/shutdown.ts';
import type { Member, ProductRules, Replication } from '../replication.ts';
import { sameAs } from '../settings.ts';
import { atLeast, candidates, groupOf, hasMajority, majorityOf, majorityVote, running, STOPS } from '../voting.ts';
import { assumeMasters } from './layout.ts';

const SOURCE = 'https://redis.io/docs/latest/operate/oss_and_stack/reference/cluster-spec/';

const MASTERS_MIN = 3;
const LISTED_SHARDS_MAX = 5;

/** The members of a shard, master first. */
type Shard = readonly Member[];

export const replication: Replication = {
  settings: [
    integer('cluster-replicas', 1, [0, REPLICAS_MAX])('is the number of replicas per master'),
    integer('masters', 0, [0, SYSTEM_NODES_MAX])('is the number of masters, or 0 to derive it from cluster-replicas'),
    flag('cluster-require-full-coverage', true)('stops all shards while one is unavailable'),
    flag('cluster-allow-reads-when-down', false)('lets running nodes serve reads while the cluster is down'),
    WAIT,
  ],
  layoutRules: [assumeMasters],
  assumedDefaults: [{ name: 'cluster-replicas', impliedBy: ['masters'], values: () => [usually(1), byDefault(0)] }],
  spellings: {
    wait_replicas: sameAs('wait'),
    replicas: sameAs('cluster-replicas'),
    shards: sameAs('masters'),
    replication_factor: (factor) => ({ 'cluster-replicas': Number(factor) - 1 }),
  },
  roles: { master_without_slots: { isLeader: true, votes: 0 } },
  recommended: { 'cluster-replicas': 1 },
  rules,
  unmodeledEffects: ['wait'],
  ...redisConsistency,
  simulation: (settings, nodes) => ({
    protocol: 'primary-backup',
    settings: { mode: 'asynchronous' },
    ...((settings['cluster-replicas'] === 0 || settings.masters === nodes) && {
      settings: { mode: 'asynchronous', failover: 'none' },
      unmodeled: `A Redis Cluster master without a replica cannot fail over, so ${settings['cluster-require-full-coverage'] === true ? 'the whole cluster stops' : 'its slots are unavailable'} until that master returns. To simulate a failover, pass nodes=6 with one replica per master.`,
    }),
    options: SHUTDOWN_OPTIONS,
    mechanisms: (values) =>
      values.appendonly === true || shutdownMechanisms(values, undefined).shutdown_snapshot !== false
        ? {}
        : { shutdown_snapshot: false },
    undecidedShutdown: unsavedShutdown,
    differs: 'it covers one shard of the cluster',
  }),
  switchover: () =>
    'Before you restart a master, run CLUSTER FAILOVER on its replica, and repeat it if the replica is not the master after 6 s.',
  facts: [
    fact(SOURCE, 'The cluster needs a majority of its masters, and a replica for each master that has failed.'),
    fact(SOURCE, 'Replication is asynchronous: a failover loses writes that the promoted replica lacks.'),
  ],
};

/** One group per shard, and one for the masters, without whose majority no failover happens and every node stops. */
export function redisGroups(
  shards: readonly Shard[],
  nameOf: (shard: Shard) => string,
  settings: SettingValues,
): ReplicaGroup[] {
  const keepsReads = settings['cluster-allow-reads-when-down'] === true;
  const masters = shards.flatMap(([master]) => (master === undefined ? [] : [{ ...master, votes: 1 }]));
  return [
    groupOf('', 'master quorum', [], [majorityVote(masters, masters, keepsReads ? ['stops_writes'] : STOPS)]),
    ...shards.map((shard) =>
      groupOf(nameOf(shard), 'shard', shard, [
        atLeast(STOPS, 1, candidates(shard)),
        atLeast(['loses_data'], 1, shard),
        atLeast(['may_lose_writes'], 1, shard.slice(0, 1)),
      ]),
    ),
  ];
}

export function coverageRemark(settings: SettingValues): string {
  const extent =
    settings['cluster-allow-reads-when-down'] === true ? 'writes in the whole cluster' : 'the whole cluster';
  return settings['cluster-require-full-coverage'] === true
    ? `With cluster-require-full-coverage, the default, one unavailable shard stops ${extent}.`
    : 'Without cluster-require-full-coverage, an unavailable shard stops only its own slots.';
}

function rules(members: readonly Member[], settings: SettingValues): ProductRules {
  const hasRoles = members.some(
    ({ isLeader, replicaOf, votes }) => (isLeader ?? replicaOf) !== undefined || votes === 0,
  );
  const shards = hasRoles ? shardsByRole(members) : shardsOf(members, mastersOf(members.length, settings));
  const isPairingKnown =
    hasRoles && shards.every((shard) => shard.slice(1).every(({ replicaOf }) => replicaOf !== undefined));
  const listed = shards.slice(0, LISTED_SHARDS_MAX).map((shard) => shard.map(({ name }) => name).join('+'));
  const formula = `${majorityOf(shards.length)} of ${plural(shards.length, 'master')}, and a node of every shard`;
  return {
    groups: redisGroups(shards, ([master]) => master?.name ?? '', settings),
    restartsLast: shards.flatMap(([master]) => master?.index ?? []),
    isLed: true,
    formula,
    layout: `the cluster needs ${formula}`,
    ...describeOutage(shards, settings),
    scope: isPairingKnown
      ? []
      : [
          `the shards, master first, are ${listed.join(', ')}${shards.length > listed.length ? ' and so on' : ''} (if they differ, list the nodes with a role and replica_of)`,
        ],
    remarks: [...(canMastersConcentrate(shards) ? [MASTERS_MOVE] : []), coverageRemark(settings)],
  };
}

const MASTERS_MOVE =
  'The answer is only for the current roles: masters do not move back after a failover, and once one zone has half of them, losing it stops the cluster. ';

/** True if no site has half of the masters now, but failovers can put that many into one. */
function canMastersConcentrate(shards: readonly Shard[]): boolean {
  const hasHalf = (nodesOf: (shard: Shard) => readonly Member[]): boolean => {
    const sites = shards.flatMap((shard) => [...new Set(nodesOf(shard).flatMap(({ site }) => site ?? []))]);
    return Map.groupBy(sites, (site) => site)
      .values()
      .some(({ length }) => 2 * length >= shards.length);
  };
  return !hasHalf((shard) => shard.slice(0, 1)) && hasHalf(candidates);
}

function describeOutage(
  shards: readonly Shard[],
  settings: SettingValues,
): Pick<ProductRules, 'extent' | 'outageNote'> {
  const masters = shards.flatMap((shard) => shard.slice(0, 1));
  if (!hasMajority(masters)) {
    const isAssumed = masters.every(({ isLeader }) => isLeader === undefined);
    const down = masters.length - running(masters).length;
    const reads =
      settings['cluster-allow-reads-when-down'] === true
        ? ' Without READONLY, reads continue only for the slots of running masters.'
        : '';
    return {
      outageNote: `No replica is promoted, because the masters have lost their majority (${down} of ${masters.length} down${isAssumed ? ', if the roles are as assumed' : ''}).${reads}`,
    };
  }
  if (shards.every((shard) => running(shard).length > 0)) return {};
  return settings['cluster-require-full-coverage'] === true
    ? { outageNote: coverageRemark(settings) }
    : { extent: 'only for the slots of shards without a running node' };
}

/** Replicas without `replicaOf` are assigned to the masters in order. */
function shardsByRole(members: readonly Member[]): readonly Shard[] {
  const hasMasterRoles = members.some(({ isLeader }) => isLeader === true);
  const isMaster = ({ isLeader, replicaOf, votes }: Member): boolean =>
    isLeader ?? (!hasMasterRoles && replicaOf === undefined && votes > 0);
  const shards = members.filter((member) => isMaster(member) && member.votes > 0).map((master) => [master]);
  const unassigned = members.filter((member) => !isMaster(member) && member.replicaOf === undefined);
  if (shards.length === 0) failOnMaster('no node is a master with slots');
  for (const replica of members.filter(({ replicaOf }) => replicaOf !== undefined)) {
    const master = members.find((member) => member.name === replica.replicaOf && isMaster(member));
    if (master === undefined) failOnMaster(`replica_of of ${replica.name} is not a master`, replica.replicaOf);
    shards.find(([first]) => first === master)?.push(replica);
  }
  for (const replica of unassigned) shards.reduce((a, b) => (b.length < a.length ? b : a)).push(replica);
  return shards;
}

function failOnMaster(message: string, received?: string): never {
  return fail('input/invalid', {
    message,
    path: 'nodes',
    ...(received === undefined ? {} : { received: renderReceived(received) }),
    expected: 'masters, and replicas that name them',
    nextStep: 'For example: {"id":"m1","role":"master"}, {"id":"r1","role":"replica","replica_of":"m1"}.',
  });
}

function mastersOf(nodes: number, settings: SettingValues): number {
  const given = Number(settings.masters);
  if (given > nodes) failOnMaster(`settings.masters exceeds the ${plural(nodes, 'node')}`, String(given));
  if (given > 0) return given;
  const replicas = Number(settings['cluster-replicas']);
  const masters = Math.floor(nodes / (replicas + 1));
  if (masters >= MASTERS_MIN) return masters;
  return fail('input/conflict', {
    message: `redis-cli creates no Redis Cluster with fewer than ${MASTERS_MIN} masters`,
    path: 'settings.cluster-replicas',
    received: `${nodes} nodes with ${replicas} replicas for each master`,
    expected: `at least ${MASTERS_MIN * (replicas + 1)} nodes, or fewer replicas`,
    nextStep: text`Count the replicas too, or pass ${arg('settings', { 'cluster-replicas': 0 })} if there are none. For a smaller cluster, pass settings.masters.`,
  });
}

function shardsOf(members: readonly Member[], masterCount: number): readonly Shard[] {
  const isListed = members.some((member) => member.isListed === true);
  const ordered = isListed ? members : roundRobinBySite(members);
  const shards = ordered.slice(0, masterCount).map((master) => [master]);
  for (const [turn, replica] of ordered.slice(masterCount).entries()) shards[turn % masterCount]?.push(replica);
  for (const shard of shards) if (!isListed && shard.length > 1 && isAtOneSite(shard)) exchangeReplica(shard, shards);
  return shards;
}

/** Swaps the shard's replica with a replica of the first other shard for which both then span several sites. */
function exchangeReplica(shard: Member[], shards: readonly Member[][]): void {
  const [, replica] = shard;
  for (const other of shards) {
    const match = other.findIndex(
      ({ site }, index) => index > 0 && site !== replica?.site && !isAtOneSite(other.with(index, replica as Member)),
    );
    if (match === -1) continue;
    shard[1] = other[match] as Member;
    other[match] = replica as Member;
    return;
  }
}

function isAtOneSite(shard: readonly Member[]): boolean {
  return shard.every(({ site }) => site === shard[0]?.site);
}

/** Orders the members round-robin by site. */
function roundRobinBySite(members: readonly Member[]): readonly Member[] {
  const seen = new Map<string | undefined, number>();
  const rounds = members.map((member) => {
    const round = seen.get(member.site) ?? 0;
    if (member.site !== undefined) seen.set(member.site, round + 1);
    return { member, round };
  });
  return rounds.sort((a, b) => a.round - b.round || a.member.index - b.member.index).map(({ member }) => member);
}
