/**
 * Failures that a system names outright: where a line says what happened, the finding repeats it with its place and
 * its figures. Whether that is the cause or a consequence of something else is decided by ranking.
 */

import { defined } from '../../../kernel/defined.ts';
import { largest } from '../analysis/time-index.ts';
import type { EventDetails, EventType } from '../event.ts';
import type { FailureMode } from '../failure-modes.ts';
import type { CitedLine } from '../key-lines.ts';
import { TOLD_MIN_MS } from '../thresholds.ts';
import type { IncidentEvent } from '../timeline/incident.ts';
import { type Finding, type Situation, spanOf } from './finding.ts';
import { lengthOf, nameList } from './wording.ts';

interface Statement {
  readonly mode: FailureMode;
  readonly types: readonly EventType[];
  /** Only these kinds; all if absent. */
  readonly kinds?: readonly string[];
  readonly notKinds?: readonly string[];
  /** Only what nodes say of themselves. */
  readonly ofItself?: true;
  /** It befell the node that the line is about, and not the one that logged it. */
  readonly isOfOther?: true;
  /** It says what came of something else, or less than what it is taken for. */
  readonly isHint?: true;
  /** How many it takes to mean something. */
  readonly atLeast?: number;
  readonly score: number;
  /** Behind the names of the nodes. */
  readonly says: string;
  /** What would tell the cause behind it; the logs of the other nodes by default. */
  readonly wouldDecide?: string;
}

const STORE = 'the logs of that store for the same time';

const STATEMENTS: readonly Statement[] = [
  {
    mode: 'partial_partition',
    types: ['failover_aborted'],
    kinds: ['primary_visible_elsewhere'],
    score: 0.82,
    says: 'lost sight of the primary while other nodes still saw it',
  },
  {
    mode: 'deadlock',
    types: ['deadlock'],
    score: 0.95,
    says: 'reported a deadlock between transactions',
  },
  {
    mode: 'deadlock',
    types: ['conflict_abort'],
    score: 0.6,
    isHint: true,
    says: 'aborted transactions because of conflicting ones',
  },
  {
    mode: 'deadlock',
    types: ['lock_wait'],
    score: 0.5,
    isHint: true,
    says: 'reported transactions that waited a long time for a lock',
  },
  {
    mode: 'node_crash',
    types: ['process_crashed'],
    kinds: ['out_of_memory', 'oom-kill'],
    score: 0.9,
    says: 'was killed because memory ran out',
  },
  {
    mode: 'node_crash',
    types: ['process_crashed'],
    ofItself: true,
    isHint: true,
    score: 0.7,
    says: 'died, or could not start, by its own account',
  },
  {
    mode: 'data_divergence',
    types: ['data_inconsistency'],
    score: 0.93,
    says: 'found that copies of the data differ',
  },
  {
    mode: 'data_divergence',
    types: ['log_lost'],
    score: 0.93,
    says: 'lacks log entries that the others count as stored there: its data was deleted, replaced or damaged',
  },
  {
    mode: 'data_divergence',
    types: ['log_truncated'],
    kinds: ['rollback'],
    score: 0.7,
    isHint: true,
    says: 'rolled back entries that others do not have',
  },
  {
    mode: 'disk_full_quota',
    types: ['alarm_raised', 'process_crashed'],
    kinds: ['NOSPACE', 'disk_full', 'storage'],
    score: 0.96,
    says: 'ran out of disk space or quota',
  },
  {
    mode: 'disk_error',
    types: ['disk_error'],
    notKinds: ['read_only', 'disk'],
    score: 0.96,
    says: 'got errors from its disk or file system',
  },
  {
    mode: 'disk_error',
    types: ['disk_error', 'process_crashed'],
    kinds: ['read_only', 'disk'],
    score: 0.7,
    isHint: true,
    says: 'could not write to its disk',
  },
  {
    mode: 'resource_alarm',
    types: ['alarm_raised'],
    notKinds: ['NOSPACE', 'disk_full', 'storage', 'CORRUPT'],
    score: 0.85,
    says: 'raised an alarm because a resource was running out',
  },
  {
    mode: 'membership_mistake',
    types: ['membership_mistake', 'member_unreachable', 'no_leader'],
    kinds: ['cluster_id_mismatch', 'duplicate_id', 'not_in_configuration', 'stale_state', 'unknown_member'],
    score: 0.96,
    says: 'found mismatched identities or members',
  },
  {
    mode: 'membership_mistake',
    types: ['member_left'],
    ofItself: true,
    score: 0.75,
    says: 'kept running after being removed from the cluster',
  },
  {
    mode: 'no_failover',
    types: ['failover_aborted'],
    kinds: ['no_good_replica', 'not_elected', 'timeout'],
    score: 0.76,
    isHint: true,
    says: 'gave up replacing the primary',
  },
  {
    mode: 'unsafe_bootstrap',
    types: ['membership_mistake'],
    kinds: ['unsafe_bootstrap'],
    score: 0.94,
    says: 'bootstrapped a second cluster beside an existing one',
  },
  {
    mode: 'dns_failure',
    types: ['member_unreachable', 'replication_error', 'request_failed', 'dcs_unreachable'],
    kinds: ['dns'],
    score: 0.88,
    says: 'could not resolve the names of other nodes',
  },
  {
    mode: 'auth_failure',
    types: ['member_unreachable', 'replication_error', 'dcs_unreachable'],
    kinds: ['auth'],
    score: 0.85,
    says: 'failed to authenticate to other nodes',
  },
  {
    mode: 'auth_failure',
    types: ['member_unreachable'],
    kinds: ['wrong_key'],
    score: 0.85,
    says: 'could not decrypt messages from other nodes: the keys differ',
  },
  {
    mode: 'timestamp_oracle_fallback',
    types: ['clock_jump', 'clock_skew'],
    kinds: ['timestamp_oracle'],
    score: 0.8,
    says: 'found the last issued timestamp ahead of its clock',
  },
  {
    mode: 'clock_skew',
    types: ['clock_skew'],
    notKinds: ['timestamp_oracle'],
    score: 0.8,
    says: 'reported that clocks differ',
  },
  {
    mode: 'network_partition',
    types: ['member_unreachable', 'request_failed'],
    kinds: ['timeout'],
    atLeast: 2,
    score: 0.5,
    isHint: true,
    says: 'timed out waiting for other nodes',
  },
  {
    mode: 'dns_failure',
    types: ['member_unreachable', 'replication_error'],
    kinds: ['auth', 'forbidden'],
    score: 0.5,
    isHint: true,
    says: 'failed to authenticate, perhaps because an address resolves to a name other than the certified one',
  },
  {
    mode: 'auth_failure',
    types: ['member_unreachable', 'replication_error', 'dcs_unreachable'],
    kinds: ['forbidden'],
    score: 0.65,
    isHint: true,
    says: 'refused other nodes, or was refused, without saying what is wrong with them',
  },
  {
    mode: 'clock_jump',
    types: ['clock_jump'],
    notKinds: ['timestamp_oracle', 'tilt'],
    score: 0.75,
    says: 'saw its clock jump',
  },
  {
    mode: 'replication_lag',
    types: ['replication_error'],
    kinds: ['wal_segment_missing', 'slot_invalidated'],
    score: 0.86,
    says: 'reported a replica so far behind that the log it needs is gone: it must be copied again',
  },
  {
    mode: 'replication_lag',
    types: ['replication_error', 'replica_disconnected', 'member_left'],
    kinds: ['catchup_stalled', 'replication_lag', 'node_lagging'],
    score: 0.85,
    isOfOther: true,
    says: 'could not keep up',
  },
  {
    mode: 'replication_lag',
    types: ['replica_disconnected'],
    kinds: ['output_buffer_exceeded'],
    score: 0.85,
    isOfOther: true,
    says: 'took changes more slowly than they came, until the output buffer for it was full and it was disconnected',
  },
  {
    mode: 'replication_topology_error',
    types: ['replication_error'],
    kinds: ['wrong_master'],
    score: 0.8,
    says: 'followed the wrong node',
  },
  {
    mode: 'state_transfer_failure',
    types: ['replication_error'],
    kinds: ['state_transfer_failed', 'snapshot'],
    score: 0.92,
    says: 'could not be brought up to date',
  },
  {
    mode: 'replica_lost',
    types: ['isr_change', 'replication_error'],
    notKinds: [
      'auth',
      'catchup_stalled',
      'dns',
      'forbidden',
      'isr_expand',
      'partial_resync_refused',
      'replication_lag',
      'slot_invalidated',
      'state_transfer_failed',
      'wal_segment_missing',
      'wrong_master',
    ],
    score: 0.6,
    isHint: true,
    says: 'reported replicas that dropped out',
  },
  {
    mode: 'dcs_unavailable',
    types: ['leader_stepped_down'],
    kinds: ['dcs_unreachable'],
    score: 0.82,
    isHint: true,
    says: 'gave up leadership because it could not renew its lock in the coordination store',
    wouldDecide: STORE,
  },
  {
    mode: 'dcs_unavailable',
    types: ['dcs_unreachable', 'lock_renew_failed', 'lease_lost'],
    notKinds: ['dns', 'auth', 'forbidden'],
    score: 0.8,
    isHint: true,
    says: 'could not renew its lock, lease or session, or could not reach the store that keeps it',
    wouldDecide: STORE,
  },
  {
    mode: 'overload',
    types: ['overload'],
    score: 0.75,
    isHint: true,
    says: 'received more work than could be handled',
  },
  { mode: 'stale_read', types: ['stale_read'], score: 0.7, isHint: true, says: 'reported reads of old data' },
  {
    mode: 'stale_leader',
    types: ['stale_leader'],
    score: 0.5,
    isHint: true,
    says: 'saw a node act as leader that no longer was',
  },
  {
    mode: 'data_loss_risk',
    types: ['data_loss'],
    kinds: ['rollback'],
    score: 0.76,
    says: 'rolled back writes that it had accepted as leader and the next leader does not have; they are kept in files under rollback/',
  },
  { mode: 'data_loss_risk', types: ['data_loss'], score: 0.75, says: 'reported that data was lost' },
  {
    mode: 'leadership_transfer',
    types: ['leadership_transfer'],
    notKinds: ['failed'],
    score: 0.72,
    says: 'handed leadership over on purpose',
  },
];

/**
 * What the lines tell beyond the words of the row: how long, how far, how many, and why if the row has a word for it.
 */
function figuresOf(evidence: readonly IncidentEvent[]): string {
  const most = (figure: (details: EventDetails) => number | undefined): number =>
    largest(evidence, ({ details }) => Math.abs(figure(details) ?? 0));
  const durationMs = most(({ durationMs: each }) => each);
  const offsetMs = most(({ offsetMs: each }) => each);
  const votes = evidence.find(({ details: { have, need } }) => have !== undefined && need !== undefined)?.details;
  const told = [
    ...(durationMs >= TOLD_MIN_MS ? [lengthOf(durationMs)] : []),
    ...(offsetMs >= TOLD_MIN_MS ? [`${lengthOf(offsetMs)} apart`] : []),
    ...(votes === undefined ? [] : [`${votes.have} of ${votes.need}`]),
  ];
  return told.length === 0 ? '' : ` (${told.join(', ')})`;
}

/** The line that says why goes with it: `Cannot open channel to 2` is nothing without `UnknownHostException`. */
function withReason(event: IncidentEvent): readonly CitedLine[] {
  const { reasonLine: line } = event;
  return line === undefined ? [event] : [event, { ...event, line }];
}

const TYPES_STATED: ReadonlySet<EventType> = new Set(STATEMENTS.flatMap(({ types }) => types));

export function detectStated({ events: all, names }: Situation): readonly Finding[] {
  // Few of many events say more than who leads, and each row looks at all of these.
  const events = all.filter(({ type }) => TYPES_STATED.has(type));
  return STATEMENTS.flatMap(
    ({ mode, types, kinds, notKinds, ofItself, isOfOther, isHint, atLeast = 1, score, says, wouldDecide }) => {
      const evidence = events.filter(
        ({ type, node, about, details: { kind = '' } }) =>
          types.includes(type) &&
          (kinds === undefined || kinds.includes(kind)) &&
          notKinds?.includes(kind) !== true &&
          (ofItself !== true || node === about),
      );
      if (evidence.length < atLeast) return [];
      const nodes = evidence.map(({ node, about }) => (isOfOther === true ? about : node));
      return [
        {
          mode,
          basis: isHint === true ? 'hint' : 'line',
          score,
          cause: `${nameList(nodes, names)} ${says}${figuresOf(evidence)}`,
          nodes: [...new Set(nodes)],
          ...spanOf(evidence),
          evidence: evidence.slice(0, 5).flatMap(withReason),
          ...defined({ wouldDecide }),
        },
      ];
    },
  );
}
