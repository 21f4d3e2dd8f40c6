/**
 * What happened according to a log, in words that all systems share. A format translates its system's messages into
 * these types; the timeline and the detectors know nothing else of any system.
 */

/** Every type with what it means. Types are public: they are added, never renamed. */
export const EVENT_TYPES = {
  process_started: 'a process started, or recovers its state',
  shutdown_requested: 'a process was asked to stop, or stops in an orderly way',
  process_crashed: 'a process died, was killed, or could not start',
  member_restarted: 'another member is known to have restarted',

  leader_elected: 'a node became leader, primary or master, or learned who is',
  leader_lost: 'a follower lost its leader',
  leader_stepped_down: 'a leader gave up or was demoted',
  election_started: 'a node stands for election',
  election_failed: 'an election ended without a winner, or timed out',
  vote_granted: 'a vote or pre-vote was given',
  vote_rejected: 'a vote or pre-vote was refused',
  term_advanced: 'a node moved to a higher term, epoch or view because of a message',
  leadership_transfer: 'leadership is handed over on purpose',
  no_leader: 'there is no leader to turn to',
  became_follower: 'a node follows a leader',
  promotion: 'a replica is chosen or told to become primary',
  stale_leader: 'somebody acts or is labelled as leader who is not, or is no more',

  failover_started: 'replacing a primary was begun',
  failover_completed: 'a primary was replaced',
  failover_aborted: 'replacing a primary was given up, put off or refused',
  member_paused: 'a member serves nothing or only reads, on purpose',

  suspected_down: 'one observer takes a member for dead',
  confirmed_down: 'enough observers take a member for dead',
  member_unreachable: 'a member cannot be reached or its connection broke',
  member_recovered: 'a member can be reached again',
  heartbeat_late: 'heartbeats were sent or came too late',

  view_change: 'the membership or the state of the cluster changed',
  member_joined: 'a member was added, joined or is in step',
  member_left: 'a member was removed, left or was expelled',
  membership_mistake: 'identities, addresses or the set of members are wrong',

  quorum_lost: 'too few members are there to decide anything',
  quorum_regained: 'enough members are there again',
  partition_detected: 'the cluster is or was split into sides',
  partial_partition_detected: 'some members do not see each other although others see both',

  replica_disconnected: 'replication to or from a node broke',
  replica_connected: 'replication to or from a node works',
  replication_error: 'replication cannot go on as it is',
  isr_change: 'the set of replicas in step changed',
  resync: 'a replica is brought up to date, in full or in part',
  timeline_switch: 'a new timeline of the log began',
  log_truncated: 'entries of a log were thrown away or rolled back',

  data_inconsistency: 'copies of the data differ',
  log_lost: 'entries that had been acknowledged are missing from a log',
  apply_failed: 'a replicated change could not be applied',
  data_loss: 'data or messages were lost',
  stale_read: 'a read may have returned old data',

  slow_disk: 'writing to disk took too long',
  disk_error: 'reading from a disk or writing to it failed',
  slow_apply: 'applying or answering requests took too long',
  process_pause: 'a process stood still',
  overload: 'more is asked of a node than it can do',
  request_failed: 'a request failed or timed out',

  clock_skew: 'clocks of two nodes differ',
  clock_jump: 'the clock of a node jumped',

  alarm_raised: 'a resource is nearly or wholly used up',
  alarm_cleared: 'a resource is available again',

  dcs_unreachable: 'the coordination store (etcd, ZooKeeper, Consul) cannot be reached',
  lock_renew_failed: 'a lock or lease could not be renewed or released',
  lease_lost: 'a lock, lease or session was lost',

  deadlock: 'transactions waited for each other',
  lock_wait: 'a transaction waited long for a lock',
  conflict_abort: 'a transaction was aborted because of a conflicting one',
} as const;

export type EventType = keyof typeof EVENT_TYPES;

/**
 * What a message says beyond its type. Names of nodes are as the log has them; `timeline/names.ts` finds out who is
 * meant.
 */
export interface EventDetails {
  /**
   * Finer than the type: `pre_vote`, `dns`, `split_brain`. Formats share these words, and detectors know some of
   * them.
   */
  readonly kind?: string | undefined;
  /**
   * Whom the event is about where that is not the node that logged it: who became leader, who was suspected, whose
   * link broke.
   */
  readonly about?: string | undefined;
  /** The other end: candidate of a vote, old leader, sender of a message. */
  readonly peer?: string | undefined;
  /** Term, epoch, view, timeline or ballot. */
  readonly term?: number | undefined;
  /** Raft group, partition, stream, table or master name, where a log speaks of several. */
  readonly group?: string | undefined;
  /** The cause as the message gives it. */
  readonly reason?: string | undefined;
  readonly durationMs?: number | undefined;
  /** A clock offset or jump; its sign as the log has it. */
  readonly offsetMs?: number | undefined;
  /** Members or votes there are, and there should be. */
  readonly have?: number | undefined;
  readonly need?: number | undefined;
}

/**
 * Details that say nothing. All others are copies of it: objects with the same members in the same order are read and
 * written several times as fast.
 */
export const NO_DETAILS: EventDetails = {
  kind: undefined,
  about: undefined,
  peer: undefined,
  term: undefined,
  group: undefined,
  reason: undefined,
  durationMs: undefined,
  offsetMs: undefined,
  have: undefined,
  need: undefined,
};

/** The statement of what no format knows, and its form tells all the same. */
export const BY_ITS_FORM = 'known by its form';
/** The same for a start. */
export const STARTED_AGAIN = 'what the log began with, again';

export interface LogEvent {
  readonly type: EventType;
  readonly system: string;
  /** Number of the source among the sources, and of the writer among those of the source. */
  readonly source: number;
  readonly writer: number;
  /** Line of the source, from 1. */
  readonly line: number;
  /** By the clock that wrote the line, in ms since 1970 UTC; undefined before the first time stamp. */
  readonly atMs: number | undefined;
  readonly details: EventDetails;
  /** The pattern that the message matched: what the line says, without its values. */
  readonly statement: string;
  /** Where many alike followed: how many this one stands for, and the line of the last. */
  readonly count?: number;
  readonly lastLine?: number;
  /** Where a later line says why. */
  readonly reasonLine?: number;
}

/** Whether it says who leads. Who was elected to carry out a fail-over leads nothing else. */
export function namesLeader({ type, details }: Pick<LogEvent, 'type' | 'details'>): boolean {
  return type === 'leader_elected' && details.kind !== 'failover_leader_elected';
}
