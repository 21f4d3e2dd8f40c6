/**
 * Cassandra and ScyllaDB. The nodes are the replicas of one partition, the sites are data centers, and the client is at
 * the first site.
 */

import { choice, type SettingValue } from '../../../engines/protocols/settings.ts';
import { allOf, type Expression } from '../../../engines/quorum/expressions/expression.ts';
import { fail, renderReceived } from '../../../kernel/failure.ts';
import type { Member, Replication } from '../replication.ts';
import { anyOfMembers, majorityOf } from '../voting.ts';

const LEVELS = [
  'LOCAL_ONE',
  'ONE',
  'TWO',
  'THREE',
  'QUORUM',
  'LOCAL_QUORUM',
  'EACH_QUORUM',
  'ALL',
  'SERIAL',
  'LOCAL_SERIAL',
  'ANY',
] as const;

export const replication: Replication = {
  settings: [
    choice('write', LEVELS)('is the consistency level of writes'),
    choice('read', LEVELS)('is the consistency level of reads'),
  ],
  quorums: (members, { write, read }) => {
    rejectAnyForReads(read);
    const reads = quorumOf(read, members);
    const writes = quorumOf(write, members);
    const local = members[0]?.site;
    const isLocal = [read, write].some((level) => String(level).startsWith('LOCAL_')) && countSites(members) > 1;
    return {
      reads,
      writes,
      formula: `writes ${String(write)}, reads ${String(read)}`,
      remarks: ['Timestamps decide which write wins: with clock skew or ties, a later write can be lost at any level.'],
      assumes: isLocal ? [`The client is at ${local}: LOCAL levels count replicas there only.`] : [],
    };
  },
  consistency: ({ write, read }, replicas) => ({
    replication: 'leaderless',
    writeQuorum: requiredReplicas(write, replicas),
    readQuorum: requiredReplicas(read, replicas),
    readRepair: 'background',
    versions: 'wall_clock',
  }),
  simulation: ({ write, read }, nodes) => ({
    protocol: 'dynamo',
    settings: { write_quorum: requiredReplicas(write, nodes), read_quorum: requiredReplicas(read, nodes) },
  }),
  source: 'https://cassandra.apache.org/doc/5.0/cassandra/architecture/dynamo.html#tunable-consistency',
};

const COUNTS: Readonly<Record<string, number>> = { ANY: 1, ONE: 1, LOCAL_ONE: 1, TWO: 2, THREE: 3 };

/** Returns the number of replicas that must respond in one data center. */
function requiredReplicas(level: SettingValue | undefined, replicas: number): number {
  const count = level === 'ALL' ? replicas : (COUNTS[String(level)] ?? majorityOf(replicas));
  return count <= replicas ? count : failOnCount(level, replicas);
}

function quorumOf(level: SettingValue | undefined, members: readonly Member[]): Expression {
  const sites = [...new Set(members.map(({ site }) => site))];
  const at = (site: string | undefined): readonly Member[] => members.filter((member) => member.site === site);
  const majority = (replicas: readonly Member[]): Expression => anyOfMembers(majorityOf(replicas.length), replicas);
  if (level === 'EACH_QUORUM') return allOf(sites.map((site) => majority(at(site))));
  const candidates = String(level).startsWith('LOCAL_') ? at(sites[0]) : members;
  return anyOfMembers(requiredReplicas(level, candidates.length), candidates);
}

function countSites(members: readonly Member[]): number {
  return new Set(members.map(({ site }) => site)).size;
}

function rejectAnyForReads(read: SettingValue | undefined): void {
  if (read !== 'ANY') return;
  fail('input/invalid', {
    message: 'ANY ConsistencyLevel is only supported for writes',
    path: 'settings.read',
    received: renderReceived(read),
    expected: 'another level, e.g. ONE',
    nextStep: 'Pass {"settings":{"read":"ONE"}}.',
  });
}

function failOnCount(level: SettingValue | undefined, replicas: number): never {
  return fail('input/conflict', {
    message: 'this consistency level needs more replicas than exist',
    path: 'settings',
    received: renderReceived(level),
    expected: `a level that ${replicas} replicas can meet`,
    nextStep: 'Pass e.g. {"settings":{"write":"QUORUM","read":"QUORUM"}}, or more nodes.',
  });
}
