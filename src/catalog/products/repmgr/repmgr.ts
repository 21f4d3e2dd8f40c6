/** repmgr 4 and 5 and its daemon repmgrd, which identify a node as `"<name>" (ID: <number>)` or by number alone. */

import { fact } from '../../../kernel/fact.ts';
import { PRIMARY_REPLICA } from '../name-qualifiers.ts';
import type { Product } from '../product.ts';
import { configuration } from './configuration.ts';
import { replication } from './replication.ts';

export const repmgr: Product = {
  title: 'repmgr',
  aliases: ['repmgrd'],
  configuration,
  replication,
  log: {
    companions: ['postgresql'],
    lacksConsensus: true,
    supervises: 'postgresql',
    rows: [
      ['process_started', 'repmgrd (… starting up'],
      ['shutdown_requested', 'repmgrd terminating'],

      ['member_unreachable', 'unable to connect to upstream node "{about}"'],
      ['member_unreachable', 'unable to connect to primary node "{about}"'],
      ['member_unreachable', 'unable to connect to last known primary "{about}"'],
      ['member_unreachable', 'unable to reconnect to node "{about}" … attempts', { kind: 'retries_exhausted' }],
      ['member_unreachable', 'unable to reconnect to node {about} after', { kind: 'retries_exhausted' }],
      ['member_unreachable', 'connection to node "{about}" (ID: … lost'],
      ['member_unreachable', 'unable to ping "{reason}"'],
      ['failover_started', 'checking state of node "{about}" … attempts', { kind: 'health_check_retry' }],
      ['failover_started', 'checking state of node {about}, {have} of {need} attempts', { kind: 'health_check_retry' }],
      ['member_recovered', 'reconnected to node "{about}"'],
      ['member_recovered', 'reconnected to upstream node "{about}"'],
      ['member_recovered', 'reconnected to upstream node after'],
      ['member_recovered', 'reconnected to primary node after'],
      ['member_recovered', 'reconnected to local node'],
      ['member_recovered', 'upstream node {about} has recovered'],
      ['member_recovered', 'original primary "{about}" (ID: … reappeared', { kind: 'member_rejoined' }],
      ['member_recovered', 'original primary reappeared', { kind: 'member_rejoined' }],

      ['election_started', 'do_election(): electoral term is {term}'],
      ['election_started', 'election rerun will now commence', { kind: 'rerun' }],
      ['promotion', 'promotion candidate is "{about}"', { kind: 'failover_candidate' }],
      ['leader_elected', 'this node is the winner, will now promote itself', { kind: 'election_won' }],
      [
        'leader_elected',
        'this node is the only available candidate and will now promote itself',
        { kind: 'election_won' },
      ],
      ['leader_elected', 'this node is promotion candidate, promoting', { kind: 'election_won' }],
      ['promotion', 'promoting server "{about}"'],
      ['promotion', 'STANDBY PROMOTE successful'],
      ['leader_elected', 'notifying node "{peer}" (ID: … to follow node {about}', { kind: 'leader_announced' }],
      ['failover_completed', 'node "{about}" (ID: … promoted to primary; old primary "{peer}"'],
      ['became_follower', 'now following new upstream node "{about}"'],
      ['became_follower', 'is now following primary node "{about}"'],
      ['became_follower', 'STANDBY FOLLOW successful'],
      ['leadership_transfer', 'executing switchover on node "{about}"'],
      ['leadership_transfer', 'STANDBY SWITCHOVER has completed', { kind: 'completed' }],

      ['failover_aborted', '{have} nodes can see the primary', { kind: 'primary_visible_elsewhere' }],
      [
        'failover_aborted',
        'cancelling failover as some nodes can still see the primary',
        { kind: 'primary_visible_elsewhere' },
      ],
      ['failover_aborted', 'no failover will be carried out'],
      ['failover_aborted', 'automatic failover disabled for this node'],
      ['failover_aborted', 'repmgrd on this node is paused', { kind: 'paused' }],
      ['failover_aborted', 'promote command failed'],
      ['failover_aborted', 'STANDBY PROMOTE failed'],
      ['failover_aborted', 'failover validation command returned a non-zero value: {reason}'],
      [
        'failover_aborted',
        'monitoring upstream node "{about}" (ID: … in degraded state',
        { kind: 'degraded_monitoring' },
      ],
      ['failover_aborted', 'monitoring upstream node {about} in degraded state', { kind: 'degraded_monitoring' }],
      [
        'failover_aborted',
        'monitoring primary node "{about}" (ID: … in degraded state',
        { kind: 'degraded_monitoring' },
      ],
      ['election_failed', 'election cancelled'],
      ['quorum_lost', 'unable to reach a qualified majority of nodes'],
      ['partition_detected', 'no nodes from the primary location … visible - assuming network split'],
      ['no_leader', 'no notification received from new primary after'],

      ['replica_disconnected', 'node "{about}" (ID: … has disconnected'],
      ['replica_connected', 'node "{about}" (ID: … has reconnected'],
      ['replica_connected', 'new … "{about}" (ID: … has connected'],
      ['resync', 'executing pg_rewind', { kind: 'rewind' }],
      ['member_recovered', 'NODE REJOIN successful', { kind: 'member_rejoined' }],
      [
        'membership_mistake',
        "this node's system identifier is … follow target node's system identifier",
        { kind: 'cluster_id_mismatch' },
      ],
      ['data_inconsistency', 'this node is ahead of the follow target', { kind: 'timeline_diverged' }],
      ['data_inconsistency', 'forked off current database system timeline', { kind: 'timeline_diverged' }],

      ['identity', 'node "{same}" (ID: {same})'],
    ],
  },
  qualifiers: { all: `postgresql streaming ${PRIMARY_REPLICA}` },
  manages: 'postgresql',
  timeoutGuides: [
    {
      fact: fact(
        'https://github.com/EnterpriseDB/repmgr/blob/master/doc/repmgrd-configuration.xml',
        'repmgrd starts a failover after reconnect_attempts (6) failed connections, reconnect_interval (10 s) apart, and only with failover=automatic.',
      ),
    },
  ],
};
