/**
 * etcd 3 in the old text format (capnslog) and in zap's JSON and console formats. The Raft library's messages are the
 * same in all of them, and in programs that embed etcd.
 */
import type { LogLines } from '../../../engines/logs/model/log-format.ts';
import { failedStart } from '../log-causes.ts';
import * as explained from './log-explanations.ts';

const OTHER_CLUSTER = { kind: 'cluster_id_mismatch', explanation: explained.OTHER_CLUSTER } as const;

const NO_SPACE = { kind: 'NOSPACE', setting: '--quota-backend-bytes' } as const;

export const log: LogLines = {
  companions: ['kubernetes-lease'],
  needsOwnProcedure: ['clock_skew', 'NOSPACE'],
  failover: {
    except: ['cockroachdb', 'tikv'],
    takeover: 'leader_elected',
    timedOut: 'leader_lost',
    isRandomized: true,
  },
  remedies: {
    // Measured: with pre-vote, no rejoining member deposed the leader (bench/outages).
    rejoin: 'Enable --pre-vote on every member (etcd 3.4 or later), and find why that member lost contact',
    // https://talos.dev/v1.7/advanced/etcd-maintenance
    NOSPACE: 'Compact the history and defragment each member, or raise the quota. Then disarm the alarm',
  },
  rows: [
    ['process_started', 'etcd Version:'],
    ['timeout_configured', 'embed: election = {durationMs}'],
    ['timeout_configured', 'etcdserver: election = {durationMs}'],
    ['process_started', 'starting an etcd server… name={self} …election-timeout={durationMs} '],
    ['process_started', 'starting an etcd server… name={self} '],
    ['identity', 'embed: name = {self}'],
    ['identity', 'starting local member…local-member-id={self}'],
    ['identity', 'restarting local member…local-member-id={self}'],
    ['identity', 'starting member {self} in cluster'],
    ['identity', 'restarting member {self} in cluster'],
    ['identity', 'published {Name:{self} ClientURLs:'],
    ['identity', 'published local member…local-member-id={self} local-member-attributes={Name:{self} ClientURLs:'],
    ['identity', 'added member {same} [{same}] to cluster'],
    ['identity', 'added member…added-peer-id={same} added-peer-peer-urls={same}'],

    ['leader_elected', '{self} became leader at term {term}', { kind: 'became_leader' }],
    ['leader_elected', 'raft.node: {self} elected leader {about} at term {term}'],
    ['leader_elected', 'raft.node: {self} changed leader from {peer} to {about} at term {term}'],
    ['leader_lost', 'raft.node: {self} lost leader {about} at term {term}'],
    ['leader_stepped_down', '{self} stepped down to follower since quorum is not active', { kind: 'quorum_lost' }],
    ['leadership_transfer', '[term {term}] starts to transfer leadership to {about}'],
    ['leadership_transfer', '[term {term}] received MsgTimeoutNow from {peer} and starts an election'],
    ['leadership_transfer', 'starts leadership transfer from {peer} to {about}'],
    ['leadership_transfer', 'leadership transfer starting…transferee-member-id={about}'],
    ['election_started', '{self} is starting a new election at term {term}'],
    ['election_started', '{self} became candidate at term {term}', { kind: 'became_candidate' }],
    ['election_started', '{self} became pre-candidate at term {term}', { kind: 'pre_vote' }],
    ['vote_granted', '{self} [logterm: …cast MsgVote for {peer} […at term {term}'],
    ['vote_granted', '{self} [logterm: …cast MsgPreVote for {peer} […at term {term}', { kind: 'pre_vote' }],
    ['vote_rejected', '{self} [logterm: …rejected MsgVote from {peer} […at term {term}', { kind: 'stale_log' }],
    ['vote_rejected', '{self} [logterm: …rejected MsgPreVote from {peer} […at term {term}', { kind: 'pre_vote' }],
    ['vote_rejected', '{self} [logterm: …ignored MsgVote from {peer} […at term {term}', { kind: 'have_leader' }],
    ['vote_rejected', '{self} [logterm: …ignored MsgPreVote from {peer} […at term {term}', { kind: 'have_leader' }],
    ...['MsgAppResp', 'MsgHeartbeatResp'].map(
      (message) =>
        [
          'term_advanced',
          `{self} [term: …] received a ${message} message with higher term from {peer} [term: {term}]`,
          { kind: 'response' },
        ] as const,
    ),
    ['term_advanced', '{self} [term: …] received a …message with higher term from {peer} [term: {term}]'],
    ['log_truncated', 'found conflict at index…conflicting term: {term}]'],
    ['log_lost', 'tocommit(…is out of range [lastIndex(', { kind: 'entries_missing' }],
    ['log_lost', 'state.commit … is out of range [', { kind: 'entries_missing' }],
    ['resync', 'sent snapshot[index: …] to {about}', { kind: 'snapshot' }],
    ['resync', 'sent merged snapshot…remote-peer-id={about}', { kind: 'snapshot' }],
    ['resync', 'restored snapshot [index: …, term: {term}]', { kind: 'snapshot' }],

    ['member_unreachable', 'health check for peer {about} could not connect: {reason}'],
    ['member_unreachable', 'prober detected unhealthy status…remote-peer-id={about} …error={reason}'],
    ['member_unreachable', 'lost the TCP streaming connection with peer {about} ('],
    ['member_unreachable', 'lost TCP streaming connection with remote peer…remote-peer-id={about} error={reason}'],
    ['member_unreachable', 'lost TCP streaming connection with remote peer…remote-peer-id={about}'],
    ['member_unreachable', 'peer {about} became inactive'],
    ['member_unreachable', 'peer became inactive…peer-id={about} error={reason}'],
    ['member_unreachable', 'the connection with {about} became inactive'],
    ['member_unreachable', 'the connection to peer {about} is unhealthy'],
    ['member_unreachable', 'failed to read {about} on …({reason})'],
    ['member_unreachable', 'failed to dial {about} on …({reason})'],
    ['member_unreachable', 'failed to write {about} on …({reason})'],
    ['member_unreachable', 'failed to reach the peerURL({same}) of member {about} ({reason})'],
    ['member_unreachable', 'failed to reach the peer URL…remote-member-id={about} error={reason}'],
    [
      'member_unreachable',
      'rejected connection…first record does not look like a TLS handshake',
      { kind: 'auth', explanation: explained.PLAINTEXT_CLIENT },
    ],
    [
      'member_unreachable',
      'rejected connection…does not match any of DNSNames',
      { kind: 'auth', explanation: explained.PEER_NAME },
    ],
    [
      'member_unreachable',
      'rejected connection…x509: certificate specifies an incompatible key usage',
      { kind: 'auth', explanation: explained.KEY_USAGE },
    ],
    [
      'member_unreachable',
      'rejected connection…x509: certificate signed by unknown authority',
      {
        kind: 'auth',
        explanation: explained.UNKNOWN_AUTHORITY,
        setting: '--trusted-ca-file or --peer-trusted-ca-file',
      },
    ],
    [
      'member_unreachable',
      'rejected connection…x509: certificate has expired or is not yet valid',
      { kind: 'auth', explanation: explained.VALIDITY_PERIOD },
    ],
    // Load balancers and probes reset connections before the handshake.
    ['request_failed', 'rejected connection…connection reset by peer'],
    // The remote address has an ephemeral port, so it does not name a member.
    ['request_failed', 'rejected connection…i/o timeout', { kind: 'timeout' }],
    [
      'member_unreachable',
      'rejected connection from "{about}" (error "{reason}"',
      { unless: 'error "EOF"', explanation: explained.TLS_REJECTED },
    ],
    [
      'member_unreachable',
      'rejected connection…remote-addr={about} …error={reason}',
      { unless: 'error=EOF', explanation: explained.TLS_REJECTED },
    ],
    ['member_recovered', 'peer {about} became active'],
    ['member_recovered', 'peer became active…peer-id={about}'],
    ['member_recovered', 'the connection with {about} became active'],
    [
      'heartbeat_late',
      'failed to send out heartbeat on time (exceeded the … for {durationMs}, to {peer})',
      { setting: '--heartbeat-interval' },
    ],
    [
      'heartbeat_late',
      'failed to send out heartbeat on time (exceeded the … for {durationMs})',
      { setting: '--heartbeat-interval' },
    ],
    [
      'heartbeat_late',
      'failed to send out heartbeat on time (deadline exceeded for {durationMs})',
      { setting: '--heartbeat-interval' },
    ],
    [
      'heartbeat_late',
      'failed to send out heartbeat on time… to={peer} …exceeded-duration={durationMs}',
      { setting: '--heartbeat-interval' },
    ],

    ['member_left', 'removed member {about} from cluster', { kind: 'member_removed' }],
    ['member_left', 'removed member…removed-remote-peer-id={about}', { kind: 'member_removed' }],
    ['member_left', 'has been permanently removed from the cluster', { explanation: explained.REMOVED }],
    ['member_left', 'server has been permanently removed', { explanation: explained.REMOVED }],
    [
      'membership_mistake',
      'member {about} has already been bootstrapped',
      { kind: 'stale_state', explanation: explained.ALREADY_BOOTSTRAPPED, setting: '--initial-cluster-state' },
    ],
    ['membership_mistake', 'cluster ID mismatch: peer[{about}]', OTHER_CLUSTER],
    ['membership_mistake', 'cluster ID mismatch…remote-peer-id={about}', OTHER_CLUSTER],
    ['membership_mistake', 'request…cluster ID mismatch', OTHER_CLUSTER],
    // Other products use these words too, so the rows have no etcd commands. TiKV has its own row.
    ['membership_mistake', 'cluster ID mismatch', { kind: 'cluster_id_mismatch', unless: 'correct PD' }],
    ['membership_mistake', 'cluster-id mismatch', { kind: 'cluster_id_mismatch' }],
    ['membership_mistake', 'member count is unequal', { explanation: explained.MEMBER_COUNT }],
    ['membership_mistake', 'unmatched member while checking PeerURLs', { setting: '--initial-cluster' }],

    ['slow_disk', 'sync duration of {durationMs}, expected less than'],
    ['slow_disk', 'slow fdatasync…took={durationMs}'],
    ['slow_apply', 'apply entries took too long [{durationMs} for', { explanation: explained.SLOW_REQUEST }],
    ['slow_apply', 'took too long ({durationMs}) to execute', { explanation: explained.SLOW_REQUEST }],
    ['slow_apply', 'apply request took too long…took={durationMs}', { explanation: explained.SLOW_REQUEST }],
    ['slow_apply', 'waiting for ReadIndex response took too long', { kind: 'read_index' }],
    ['request_failed', 'timed out waiting for read index response', { kind: 'read_index' }],
    ['request_failed', 'publish error: {reason}'],
    ['request_failed', 'failed to apply request…no space'],
    ['request_failed', 'failed to publish local member…error={reason}'],
    ['request_failed', 'etcdserver: request timed out', { kind: 'timeout' }],
    ['overload', 'server is likely overloaded', { explanation: explained.LATE_HEARTBEAT }],
    [
      'overload',
      'dropped internal …to {peer} since …sending buffer is full',
      { kind: 'messages_dropped', explanation: explained.SEND_BUFFER_FULL },
    ],
    [
      'overload',
      'dropped …message since sending buffer is full…remote-peer-id={peer}',
      { kind: 'messages_dropped', explanation: explained.SEND_BUFFER_FULL },
    ],

    ['clock_skew', 'clock difference against peer {about} is too high [{offsetMs} >'],
    ['clock_skew', 'prober found high clock drift…remote-peer-id={about} clock-drift={offsetMs}'],

    ['data_inconsistency', 'alarm CORRUPT raised by peer {about}'],
    ['data_inconsistency', 'alarm raised alarm=CORRUPT from={about}'],
    ['data_inconsistency', 'found data inconsistency with peers'],
    ['data_inconsistency', 'found different hash values from remote peer…remote-peer-id={about}'],
    ['data_inconsistency', 'found hash mismatch'],
    ['data_inconsistency', 'revision from follower must be less than or equal to leader…follower-peer-id={about}'],
    ['data_inconsistency', 'same compact revision then hashes must match…follower-peer-id={about}'],
    ['alarm_raised', 'alarm NOSPACE raised by peer {about}', NO_SPACE],
    ['alarm_raised', 'alarm raised alarm=NOSPACE from={about}', NO_SPACE],
    ['alarm_raised', 'alarm {kind} raised by peer {about}'],
    ['alarm_raised', 'alarm raised alarm={kind} from={about}'],
    ['alarm_raised', 'database space exceeded', NO_SPACE],
    ['alarm_cleared', 'alarm {kind} disarmed'],
    ['alarm_cleared', 'alarm disarmed alarm={kind} '],

    ['shutdown_requested', 'received {kind} signal, shutting down'],
    ['shutdown_requested', 'received signal; shutting down signal={kind}'],
    ['process_crashed', 'failed to find database snapshot file', failedStart(explained.CORRUPT_BACKEND)],

    ['process_crashed', 'walpb: crc mismatch', failedStart(explained.WAL_CHECKSUM)],
    ['process_crashed', 'discovery failed…error={reason}'],
    ['process_crashed', 'failed to start etcd…error={reason}'],
  ],
};
