/**
 * RabbitMQ 3.6 to 4: cluster membership, alarms, and the Raft groups behind quorum queues, streams and (since version
 * 4) the metadata store.
 */
import type { FormatRow, LogLines } from '../../../engines/logs/model/log-format.ts';
import { failedStart } from '../log-causes.ts';
import * as explained from './log-explanations.ts';

export const log: LogLines = {
  companions: ['erlang'],
  lacksConsensus: true,
  rows: [
    ['identity', ' node           : {self}'],
    ['process_started', 'Starting RabbitMQ … on Erlang'],
    ['process_started', 'Server startup complete', { kind: 'ready' }],
    ['shutdown_requested', 'is asked to stop...'],
    ['shutdown_requested', 'Gracefully halting Erlang VM', { kind: 'stopped' }],
    ['process_crashed', 'required feature flag not enabled', failedStart(explained.FEATURE_FLAG)],
    ['process_crashed', 'disabled_required_feature_flag', failedStart(explained.FEATURE_FLAG)],
    ['process_crashed', 'BOOT FAILED', { kind: 'startup_failed' }],
    // A starting node waits for the nodes that stopped after it.
    [
      'quorum_lost',
      'Error while waiting for Mnesia tables: {reason}',
      { kind: 'waiting_for_members', explanation: explained.WAITING_FOR_TABLES },
    ],

    ['confirmed_down', 'rabbit on node {about} down'],
    ['member_joined', 'rabbit on node {about} up'],
    ['member_unreachable', 'node {about} down: {error}'],
    ['member_recovered', 'node {about} up'],
    ['member_joined', 'Node {about} has joined the cluster'],
    ['member_left', 'Removing node {about} from cluster', { kind: 'member_removed' }],
    ['member_restarted', 'Node {about} was restarted'],
    [
      'membership_mistake',
      "Node {about} thinks it's clustered with node",
      { kind: 'stale_state', explanation: explained.INCONSISTENT_CLUSTER },
    ],
    ['view_change', 'Starting as a blank standalone node', { kind: 'cluster_bootstrap' }],

    ['partial_partition_detected', 'Partial partition detected', { explanation: explained.PARTIAL_PARTITION }],
    ['partial_partition_detected', 'Partial partition disconnect from {about}'],
    [
      'member_paused',
      'We will therefore intentionally disconnect from {about}',
      { kind: 'member_disconnected_on_purpose' },
    ],
    ['member_paused', 'We will therefore pause until the *entire* cluster recovers', { kind: 'pause_minority' }],
    ['member_paused', 'Cluster minority/secondary status detected - awaiting recovery', { kind: 'pause_minority' }],
    ['failover_started', 'Autoheal request sent to {peer}', { kind: 'autoheal_requested' }],
    ['failover_started', 'Autoheal request received from {peer}', { kind: 'autoheal_requested' }],
    ['failover_started', 'Autoheal decision', { kind: 'autoheal_winner' }],
    ['failover_started', 'Autoheal: I am the winner', { kind: 'autoheal_winner' }],
    ['member_restarted', 'Autoheal: we were selected to restart; winner is {peer}', { kind: 'member_restarting' }],
    ['failover_completed', 'Autoheal finished according to winner {peer}', { kind: 'autoheal' }],
    ['failover_aborted', 'Autoheal: aborting - {reason}', { kind: 'autoheal' }],

    [
      'alarm_raised',
      'memory resource limit alarm set on node {about}',
      { kind: 'memory', explanation: explained.MEMORY_ALARM, setting: 'vm_memory_high_watermark' },
    ],
    [
      'alarm_raised',
      'disk resource limit alarm set on node {about}',
      { kind: 'disk', explanation: explained.DISK_ALARM, setting: 'disk_free_limit' },
    ],
    ['alarm_raised', '{kind} resource limit alarm set on node {about}'],
    ['alarm_cleared', '{kind} resource limit alarm cleared on node {about}'],
    ['alarm_cleared', '{kind} resource limit alarm cleared across the cluster'],
    ['alarm_cleared', '{kind} resource limit alarm cleared for dead node {about}'],
    ['alarm_raised', 'file descriptor limit alarm set', { kind: 'file_descriptors', setting: 'ulimit -n' }],
    ['alarm_cleared', 'file descriptor limit alarm cleared', { kind: 'file_descriptors' }],
    [
      'alarm_raised',
      'vm_memory_high_watermark set',
      { kind: 'memory_watermark', explanation: explained.MEMORY_ALARM, setting: 'vm_memory_high_watermark' },
    ],
    ['alarm_cleared', 'vm_memory_high_watermark clear', { kind: 'memory_watermark' }],
    [
      'request_failed',
      'missed heartbeats from client',
      { kind: 'timeout', explanation: explained.MISSED_HEARTBEATS, setting: 'heartbeat' },
    ],
    ['overload', 'connection refused for user … limit … is reached', { kind: 'connections' }],

    ['member_paused', 'This node is being put into maintenance', { kind: 'maintenance' }],
    ['member_recovered', 'This node is being revived from maintenance', { kind: 'member_resumed' }],
    ['leadership_transfer', 'Successfully transferred leadership of queue {group} to node {about}'],
    ['promotion', 'Promoting mirror {about} to leader'],
    ['promotion', 'Promoting slave {about} to master'],
    ['replica_disconnected', 'of queue … detected replica {about} to be down'],
    ['replica_disconnected', 'Detected a non-responsive classic queue mirror'],
    [
      'data_loss',
      'Stopping all nodes on master shutdown since no synchronised',
      { kind: 'no_synchronised_replica', explanation: explained.NO_SYNCHRONIZED_MIRROR },
    ],

    ...raftGroupRows('leader_elected', 'candidate -> leader in term: {term}', 'became_leader'),
    ...raftGroupRows('leader_elected', 'detected a new leader {…,{about}} in term {term}'),
    ...raftGroupRows('leader_stepped_down', 'leader -> follower in term: {term}'),
    ...raftGroupRows('leader_stepped_down', 'from … for term {term} abdicates term'),
    ...raftGroupRows('election_started', 'pre_vote election called for in term {term}', 'pre_vote'),
    ...raftGroupRows('election_started', 'election called for in term {term}'),
    ...raftGroupRows('vote_granted', 'pre_vote granted … for term {term} votes', 'pre_vote'),
    ...raftGroupRows('vote_granted', 'vote granted for term {term} votes'),
    ...raftGroupRows('vote_granted', 'granting vote for {…,{peer}} with last indexterm … for term {term}'),
    ...raftGroupRows('vote_rejected', 'declining vote for {…,{peer}} for term {term}'),
    ...raftGroupRows('vote_rejected', 'declining pre-vote for {…,{peer}} for term {term}', 'pre_vote'),
    ...raftGroupRows('vote_rejected', 'declining vote to {…,{peer}} for term {term}'),
    ...raftGroupRows('term_advanced', 'with higher term received … -> {term}'),
    ...raftGroupRows('suspected_down', 'Leader node {about} may be down'),
    ...raftGroupRows('leader_lost', 'Leader monitor down with'),
    ...raftGroupRows('member_recovered', 'Leader node {about} is back up'),
    ...raftGroupRows('leadership_transfer', 'transfer leadership to {…,{about}} requested'),
    ['data_inconsistency', 'WAL: record failed CRC check', { kind: 'checksum', explanation: explained.WAL_CHECKSUM }],
    ['request_failed', 'delivery acknowledgement on channel … timed out', { explanation: explained.ACK_TIMEOUT }],
  ],
};

/** Returns the rows for a Raft group message, with and without the quorum queue prefix. */
function raftGroupRows(type: FormatRow[0], message: string, kind?: string): readonly FormatRow[] {
  const constants = kind === undefined ? {} : { kind };
  return [
    [type, `queue '{group}' in vhost … ${message}`, constants],
    [type, message, constants],
  ];
}
