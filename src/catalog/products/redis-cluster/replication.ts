/**
 * Redis Cluster: only masters vote, and each shard is a master with its replicas. Roles are assigned as by
 * `redis-cli --cluster create`: masters are spread over the sites, and each replica is at a different site than its
 * master.
 */

import { integer } from '../../../engines/protocols/settings.ts';
import { allOf } from '../../../engines/quorum/expressions/expression.ts';
import { fail } from '../../../kernel/failure.ts';
import type { Member, Replication } from '../replication.ts';
import { anyOfMembers, majorityOf } from '../voting.ts';

const MASTERS_MIN = 3;
const REPLICAS_MAX = 50;

export const replication: Replication = {
  settings: [integer('cluster-replicas', 1, [0, REPLICAS_MAX])('is the number of replicas per master')],
  quorums: (members, { 'cluster-replicas': replicas }) => {
    const masterCount = mastersOf(members.length, Number(replicas));
    const shards = shardsOf(members, masterCount);
    const masters = shards.flatMap(([master]) => master ?? []);
    const available = allOf([
      anyOfMembers(majorityOf(masterCount), masters),
      ...shards.map((shard) => anyOfMembers(1, shard)),
    ]);
    const areSpread = new Set(members.map(({ site }) => site)).size > 1;
    return {
      reads: available,
      writes: available,
      isLed: true,
      formula: `${majorityOf(masterCount)} of ${masterCount} masters, and a node of every shard`,
      remarks: [
        'Only masters vote: if a majority of them fails together, there is no automatic failover.',
        'Replication is asynchronous: a failover loses writes that no replica had.',
      ],
      assumes: [
        areSpread
          ? `${masterCount} masters are spread over the sites; failovers may have moved them.`
          : `The first ${masterCount} nodes are the masters.`,
      ],
    };
  },
  consistency: () => ({ replication: 'asynchronous', reads: 'leader' }),
  simulation: () => ({
    protocol: 'primary-backup',
    settings: { mode: 'asynchronous' },
    differs: 'one shard of the cluster',
  }),
  source: 'https://redis.io/docs/latest/operate/oss_and_stack/reference/cluster-spec/',
};

function mastersOf(nodes: number, replicas: number): number {
  const masters = Math.floor(nodes / (replicas + 1));
  if (masters >= MASTERS_MIN) return masters;
  return fail('input/conflict', {
    message: `a Redis Cluster cannot have fewer than ${MASTERS_MIN} masters`,
    path: 'settings.cluster-replicas',
    received: `${nodes} nodes with ${replicas} replicas for each master`,
    expected: `at least ${MASTERS_MIN * (replicas + 1)} nodes, or fewer replicas`,
    nextStep: 'Count the replicas too, or pass {"settings":{"cluster-replicas":0}} if there are none.',
  });
}

/** Returns the members of each shard, master first. */
function shardsOf(members: readonly Member[], masterCount: number): readonly (readonly Member[])[] {
  const ordered = roundRobinBySite(members);
  const shards = ordered.slice(0, masterCount).map((master) => [master]);
  for (const [turn, replica] of ordered.slice(masterCount).entries()) shards[turn % masterCount]?.push(replica);
  for (const shard of shards) if (shard.length > 1 && isAtOneSite(shard)) exchangeReplica(shard, shards);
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
