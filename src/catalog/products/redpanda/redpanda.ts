/** Redpanda speaks the Kafka protocol, but each partition is a Raft group: it has no ISR, and ignores min.insync.replicas. */

import { choice, flag, integer } from '../../../engines/protocols/settings.ts';
import { fact } from '../../../kernel/fact.ts';
import { byDefault, OPEN_ACKS, usually } from '../likely-values.ts';
import { fewerReplicasThanNodes, multiRaftRules, REPLICAS_MAX, requireNodesFor, USUAL_FACTOR } from '../placement.ts';
import type { Product } from '../product.ts';
import { sameAs } from '../settings.ts';
import { asynchronousCopies, groupOf } from '../voting.ts';
import { configuration } from './configuration.ts';

export const redpanda: Product = {
  title: 'Redpanda',
  configuration,
  replication: {
    settings: [
      choice('acks', ['all', '1', '0'])(
        'is the replicas that must acknowledge a record: a majority, the leader, or none',
      ),
      integer('replication.factor', 0, [0, REPLICAS_MAX])('is the number of replicas per partition, or 0 if unknown'),
      integer('min.insync.replicas', 1, [1, REPLICAS_MAX])('is accepted for compatibility with Kafka'),
      flag('enable_rack_awareness', false)('spreads the replicas of a partition over the racks'),
    ],
    spellings: {
      acks: (value) => ({ acks: value === '-1' ? 'all' : value }),
      default_topic_replications: sameAs('replication.factor'),
    },
    assumedDefaults: [
      {
        name: 'replication.factor',
        productDefault: 1,
        values: (brokers) => [usually(factorOf(0, brokers)), byDefault(1)],
      },
      { name: 'acks' },
    ],
    alternatives: [{ settings: { enable_rack_awareness: true }, isPlacement: true }],
    rules: (members, { acks, 'replication.factor': given, enable_rack_awareness: isZoneAware }) => {
      const factor = factorOf(Number(given), members.length);
      const rules = multiRaftRules({
        kind: 'partition',
        members,
        replicas: factor,
        isZoneAware: isZoneAware === true,
      });
      const leaders = acks === 'all' ? [] : [groupOf('', 'partition leader', [], [asynchronousCopies(members)])];
      return {
        ...rules,
        groups: [...rules.groups, ...leaders],
        openSettings: [OPEN_ACKS],
        requires: [
          {
            isMet: factor % 2 === 1,
            missing: `Redpanda rejects a topic with ${factor} replicas, because the replication factor must be odd`,
            remedy: `use ${factor + 1}, on at least ${factor + 1} brokers`,
          },
          requireNodesFor(factor, members.length, 'topic'),
        ],
        scope: [given === 0 ? `replication.factor=${factor}` : '', ...(rules.scope ?? [])],
      };
    },
    simulation: ({ acks, 'replication.factor': factor, enable_rack_awareness: isSpread }, nodes) => ({
      protocol: 'raft',
      settings: { pre_vote: true, ...(acks !== 'all' && { write_copies: 1, reads: 'local' }) },
      differs: `it covers one partition${acks === '0' ? ', and acks=0 runs as acks=1, which loses fewer records' : ''}`,
      partition: { replicas: factorOf(Number(factor), nodes), isSpread: isSpread === true },
      ...fewerReplicasThanNodes(factorOf(Number(factor), nodes), nodes),
    }),
    facts: [
      fact(
        'https://docs.redpanda.com/current/get-started/architecture/',
        'Each partition is a Raft group, and a write with acks=all needs a majority of its replicas.',
      ),
    ],
  },
  qualifiers: { all: 'broker brokers raft' },
};

function factorOf(given: number, brokers: number): number {
  return given || (brokers < USUAL_FACTOR ? 1 : USUAL_FACTOR);
}
