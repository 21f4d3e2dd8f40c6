/**
 * NATS servers with JetStream. `group` is a stream or consumer (`account > stream > consumer`), or `meta` for the group
 * that assigns them to servers.
 */
import { fact } from '../../../kernel/fact.ts';
import type { Product } from '../product.ts';
import { configuration } from './configuration.ts';
import { consistencyRules } from './consistency-rules.ts';
import * as explained from './log-explanations.ts';
import { replication } from './replication.ts';

const META = { group: 'meta' } as const;

export const nats: Product = {
  title: 'NATS',
  aliases: ['jetstream'],
  configuration,
  replication: { ...replication, consistencyRules },
  log: {
    rows: [
      ['process_started', 'Starting nats-server'],
      ['identity', '[INF]   Name:     {self}'],
      ['identity', '[INF]   Node:     {self}'],
      ['identity', 'Listening for route connections on {self}'],
      ['shutdown_requested', 'Initiating Shutdown'],
      ['shutdown_requested', 'Entering lame duck mode', { kind: 'lame_duck' }],
      ['shutdown_requested', 'Trapped "{kind}" signal'],

      ['leader_elected', 'Self is new JetStream cluster metadata leader', META],
      ['leader_elected', 'JetStream cluster new metadata leader: {about}', META],
      ['no_leader', 'JetStream cluster no metadata leader', META],
      ['no_leader', 'JetStream has not established contact with a meta leader', META],
      ['leader_elected', "JetStream cluster new stream leader for '{group}'"],
      ['leader_elected', "JetStream cluster new consumer leader for '{group}'"],
      ['leadership_transfer', "Transfer of stream leader for '{group}' to '{about}'"],
      ['leadership_transfer', "Transfer of consumer leader for '{group}' to '{about}'"],
      ['quorum_lost', "JetStream cluster stream '{group}' has NO quorum"],
      ['quorum_lost', "JetStream cluster consumer '{group}' has NO quorum"],
      [
        'leader_stepped_down',
        'RAFT [{self} - {group}] Detected another leader with higher term',
        { kind: 'higher_term' },
      ],
      ['leader_stepped_down', 'RAFT [{self} - {group}] Stepping down', { kind: 'higher_term' }],
      ['election_started', 'RAFT [{self} - {group}] Switching to candidate'],
      ['leader_elected', 'RAFT [{self} - {group}] Switching to leader'],
      ['apply_failed', 'RAFT [{self} - {group}] Critical write error: {reason}'],
      ['overload', 'RAFT [{self} - {group}] {have} append entries pending'],
      ['resync', "Catchup for stream '{group}' complete"],
      ['resync', "Catchup for stream '{group}' stalled", { kind: 'catchup_stalled' }],
      ['data_loss', "Detected orphaned stream '{group}'", { explanation: explained.ORPHANED_STREAM }],
      ['member_left', 'JetStream being DISABLED, our server was removed from the cluster'],

      [
        'member_unreachable',
        'Error trying to connect to route (attempt …lookup for host "{about}": {reason}',
        { kind: 'dns' },
      ],
      ['member_unreachable', 'Error trying to connect to route (attempt …dial tcp {about}: {reason}'],
      ['member_unreachable', 'Error trying to connect to route'],
      ['membership_mistake', '{about} - rid:…Duplicate Server Name', { kind: 'duplicate_id' }],
      ['membership_mistake', 'Remote server has a duplicate name', { kind: 'duplicate_id' }],
      ['member_unreachable', '{about} - rid:…Router connection closed: {reason}', { unless: 'Duplicate Route' }],
      ['member_unreachable', '{about} - rid:…Stale Client Connection', { kind: 'timeout' }],
      ['member_recovered', '{about} - rid:…Route connection created'],
      [
        'overload',
        'Slow Consumer',
        {
          kind: 'slow_consumer',
          unless: 'Recovered',
          explanation: explained.SLOW_CONSUMER,
          setting: 'max_pending or write_deadline',
        },
      ],
      ['slow_apply', 'Readloop processing time: {durationMs}'],
      ['slow_apply', 'Internal subscription on …took too long: {durationMs}'],
      [
        'alarm_raised',
        'JetStream resource limits exceeded for',
        {
          kind: 'storage',
          explanation: explained.RESOURCE_LIMIT,
          setting: 'max_file_store, max_memory_store or the limits of the account',
        },
      ],
      // Before 2.9.16, NATS logs this after any critical write error, so the message does not prove a full disk.
      ['disk_error', 'JetStream out of resources, will be DISABLED', { kind: 'disk', explanation: explained.DISABLED }],
      ['alarm_raised', 'JetStream out of …will be DISABLED', { kind: 'storage' }],
      ['overload', 'maximum connections exceeded', { setting: 'max_connections' }],
    ],
  },
  qualifiers: { all: 'kv replicas raft' },
  timeoutGuides: [
    {
      fact: fact(
        'https://github.com/nats-io/nats-server/blob/main/server/raft.go',
        'JetStream sends a Raft heartbeat every second and has an election timeout of 4 to 9 s. Both are constants of the server, not settings.',
      ),
    },
  ],
};
