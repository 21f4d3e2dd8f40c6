/** NATS JetStream: each stream is a Raft group, and all JetStream servers form the meta group. */

import { integer } from '../../../engines/protocols/settings.ts';
import { fact } from '../../../kernel/fact.ts';
import { byDefault, usually } from '../likely-values.ts';
import { multiRaftRules, requireNodesFor } from '../placement.ts';
import type { Member, Replication } from '../replication.ts';
import { sameAs } from '../settings.ts';
import { majorityGroup, majorityOf, voters } from '../voting.ts';

const REPLICAS_MAX = 5;

export const replication: Replication = {
  settings: [
    integer('num_replicas', 1, [1, REPLICAS_MAX])('is the number of replicas per stream'),
    {
      name: 'allow_direct',
      kind: 'boolean',
      default: true,
      description: 'lets followers serve gets, as key-value buckets do by default',
    },
    {
      name: 'unique_tag',
      kind: 'text',
      default: 'none',
      form: 'a tag prefix such as "az:", or "none"',
      description: 'keeps the replicas of a stream in different zones',
    },
    {
      name: 'sync_interval',
      kind: 'text',
      default: '2m',
      form: 'a duration such as "2m", or "always"',
      description: 'is the time between two flushes to disk',
    },
  ],
  spellings: {
    replication_factor: sameAs('num_replicas'),
    replicas: sameAs('num_replicas'),
    sync: sameAs('sync_interval'),
  },
  impliedByName: { stream: {}, streams: {} },
  assumedDefaults: [{ name: 'num_replicas', values: () => [byDefault(1), usually(3)] }],
  alternatives: [{ settings: { num_replicas: 3 } }, { settings: { unique_tag: 'az:' }, isPlacement: true }],
  recommended: { num_replicas: 3, sync_interval: 'always' },
  unmodeledEffects: ['allow_direct'],
  rules: (members, { num_replicas: replicas, unique_tag: tag, sync_interval: interval }) => {
    const rules = multiRaftRules({ kind: 'stream', members, replicas: Number(replicas), isZoneAware: tag !== 'none' });
    return {
      ...rules,
      groups: [...rules.groups, majorityGroup('JetStream', 'meta group', members)],
      requires: [requireNodesFor(Number(replicas), members.length, 'stream')],
      flushesWrites: {
        isMet: String(interval).toLowerCase() === 'always',
        missing: `With sync_interval=${interval}, a server acknowledges before it flushes, and one OS crash can lose acknowledged writes`,
        remedy: 'set sync_interval=always',
      },
      outageNote: metaGroupOutage(voters(members)),
      remarks: [...metaGroupPlacement(voters(members)), ...(rules.remarks ?? [])],
      assumes: ['The answer is about JetStream. Core NATS needs no quorum.'],
    };
  },
  consistency: ({ allow_direct: isDirect }) => ({
    replication: 'consensus',
    reads: isDirect === true ? 'any' : 'leader',
  }),
  protocol: 'raft',
  facts: [
    fact(
      'https://docs.nats.io/running-a-nats-service/configuration/clustering/jetstream_clustering',
      'Each stream is a Raft group, and all JetStream servers form the meta group. Each group needs a majority.',
    ),
    fact(
      'https://github.com/nats-io/nats-server/issues/7567',
      'With the default sync_interval, a server that restarts after an OS crash lacks writes that it acknowledged, and the stream can lose them.',
    ),
  ],
};

function metaGroupOutage(servers: readonly Member[]): string | undefined {
  const needed = majorityOf(servers.length);
  if (servers.filter(({ state }) => state !== 'down').length >= needed) return undefined;
  return `The meta group needs ${needed} of ${servers.length} servers, so the JetStream API is unavailable whatever num_replicas is.`;
}

function metaGroupPlacement(servers: readonly Member[]): string[] {
  const sites = new Set(servers.map(({ site }) => site));
  return sites.size === 2 && !sites.has(undefined)
    ? ['With two sites, losing one can leave the meta group without a majority. Use three sites.']
    : [];
}
