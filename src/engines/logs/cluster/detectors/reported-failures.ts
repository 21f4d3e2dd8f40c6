/**
 * Detects failures that a system reports explicitly. The finding restates the line with its location and measurements.
 * Ranking later decides whether it is a cause or a consequence.
 */

import { defined } from '../../../../kernel/defined.ts';
import type { EventDetails, EventType } from '../../model/event.ts';
import type { FailureMode } from '../../model/failure-modes.ts';
import { MEASUREMENT_MIN_MS } from '../../model/thresholds.ts';
import { largest } from '../../model/time-index.ts';
import type { IncidentEvent } from '../../table/timeline/incident.ts';
import { type Finding, type Situation, spanOf, withReason } from './finding.ts';
import { formatNodes, formatSpan } from './wording.ts';

interface Rule {
  readonly mode: FailureMode;
  readonly types: readonly EventType[];
  /** Event kinds to match. Default: all. */
  readonly kinds?: readonly string[];
  readonly exceptKinds?: readonly string[];
  /** Matches only events whose reason fits. */
  readonly reason?: RegExp;
  /** Matches only events that a node logs about itself. */
  readonly isAboutSelf?: true;
  /** The affected node is the subject of the line, not the node that logged it. */
  readonly isAboutPeer?: true;
  /** The event is only a symptom, or is weak evidence for this failure mode. */
  readonly isHint?: true;
  /** Minimum number of matching events. */
  readonly atLeast?: number;
  readonly score: number;
  /** Text that follows the node names in the finding. */
  readonly description: string;
  /** The evidence that would reveal the underlying cause. Default: the logs of the other nodes. */
  readonly confirmWith?: string;
}

const STORE_LOGS = 'the logs of that store for the same time';

const RULES: readonly Rule[] = [
  {
    mode: 'partial_partition',
    types: ['failover_aborted'],
    kinds: ['primary_visible_elsewhere'],
    score: 0.82,
    description: 'lost contact with the primary while other nodes still reached it',
  },
  {
    mode: 'deadlock',
    types: ['deadlock'],
    score: 0.95,
    description: 'reported a deadlock between transactions',
  },
  {
    mode: 'deadlock',
    types: ['conflict_abort'],
    score: 0.6,
    isHint: true,
    description: 'aborted transactions because of conflicts',
  },
  {
    mode: 'deadlock',
    types: ['lock_wait'],
    score: 0.5,
    isHint: true,
    description: 'reported transactions that waited a long time for a lock',
    confirmWith: 'which session held the lock, because a wait alone is not a deadlock',
  },
  {
    mode: 'node_crash',
    types: ['process_crashed'],
    kinds: ['out_of_memory', 'oom-kill'],
    score: 0.9,
    description: 'ran out of memory',
  },
  {
    mode: 'node_crash',
    types: ['process_crashed'],
    kinds: ['recovery'],
    isHint: true,
    score: 0.65,
    description: 'recovered from an unclean shutdown',
    confirmWith: 'how its previous run ended, because a start from a backup or a state transfer logs this too',
  },
  {
    mode: 'node_crash',
    types: ['process_crashed'],
    exceptKinds: ['recovery'],
    isAboutSelf: true,
    isHint: true,
    score: 0.7,
    description: 'logged a crash or a failure to start',
    confirmWith: 'the error in that line and in the lines just before it',
  },
  {
    mode: 'data_divergence',
    types: ['data_inconsistency'],
    score: 0.93,
    description: 'found that replicas have diverged',
  },
  {
    mode: 'data_divergence',
    types: ['log_lost'],
    score: 0.93,
    description: 'is missing log entries that it had acknowledged: its data was deleted, replaced or corrupted',
  },
  {
    mode: 'data_divergence',
    types: ['log_truncated'],
    kinds: ['rollback'],
    score: 0.7,
    isHint: true,
    description: 'rolled back entries that other nodes do not have',
  },
  {
    mode: 'disk_full_quota',
    types: ['alarm_raised', 'process_crashed'],
    kinds: ['NOSPACE', 'disk_full', 'storage'],
    score: 0.96,
    isAboutPeer: true,
    description: 'ran out of disk space or quota',
  },
  {
    mode: 'disk_error',
    types: ['disk_error'],
    exceptKinds: ['read_only', 'disk'],
    score: 0.96,
    description: 'got errors from its disk or file system',
  },
  {
    mode: 'disk_error',
    types: ['disk_error', 'process_crashed'],
    kinds: ['read_only', 'disk'],
    score: 0.7,
    isHint: true,
    description: 'could not write to its disk',
    confirmWith: 'the error for that path, its mount options and permissions, and the kernel log',
  },
  {
    mode: 'resource_alarm',
    types: ['alarm_raised'],
    exceptKinds: ['NOSPACE', 'disk_full', 'storage', 'CORRUPT', 'disk'],
    score: 0.85,
    description: 'raised an alarm because a resource was running out',
  },
  {
    mode: 'resource_alarm',
    types: ['alarm_raised'],
    kinds: ['disk'],
    score: 0.7,
    isHint: true,
    description: 'warned that a disk is nearly full',
    confirmWith: 'the free space on that disk, and whether writes failed',
  },
  {
    mode: 'membership_mistake',
    types: ['membership_mistake'],
    kinds: ['already_registered'],
    score: 0.96,
    isHint: true,
    description: 'found its id still registered, by one of its own earlier sessions or by another node',
    confirmWith: 'whether the node starts once its earlier session has expired',
  },
  {
    mode: 'unsafe_bootstrap',
    types: ['membership_mistake'],
    kinds: ['bootstrap_refused'],
    score: 0.94,
    description:
      'refused to bootstrap the cluster, because it is not marked as the last node to leave and may lack updates',
  },
  {
    mode: 'membership_mistake',
    types: ['membership_mistake', 'member_unreachable', 'no_leader'],
    kinds: ['cluster_id_mismatch', 'duplicate_id', 'not_in_configuration', 'stale_state', 'unknown_member'],
    score: 0.96,
    description: 'found mismatched identities or members',
  },
  {
    mode: 'membership_mistake',
    types: ['member_left'],
    isAboutSelf: true,
    score: 0.75,
    isHint: true,
    description: 'left the cluster',
    confirmWith: 'whether that was intended',
  },
  {
    mode: 'no_failover',
    types: ['failover_aborted'],
    kinds: ['no_good_replica', 'not_elected', 'timeout'],
    score: 0.76,
    isHint: true,
    description: 'aborted a failover',
  },
  {
    mode: 'unsafe_bootstrap',
    types: ['membership_mistake'],
    kinds: ['unsafe_bootstrap'],
    score: 0.94,
    description: 'bootstrapped a second cluster beside an existing one',
  },
  {
    mode: 'dns_failure',
    types: ['member_unreachable', 'replication_error', 'request_failed', 'dcs_unreachable'],
    kinds: ['dns'],
    score: 0.88,
    // In Kubernetes, the name of a node that is down does not resolve either.
    isHint: true,
    confirmWith: 'whether the nodes with these names were running',
    description: 'could not resolve the names of other nodes',
  },
  {
    mode: 'auth_failure',
    types: ['member_unreachable', 'replication_error', 'dcs_unreachable'],
    kinds: ['auth'],
    score: 0.85,
    description: 'failed to authenticate to other nodes',
  },
  {
    mode: 'auth_failure',
    types: ['member_unreachable'],
    kinds: ['wrong_key'],
    score: 0.85,
    description: 'could not decrypt messages from other nodes: the keys differ',
  },
  {
    mode: 'timestamp_oracle_fallback',
    types: ['clock_jump', 'clock_skew'],
    kinds: ['timestamp_oracle'],
    score: 0.8,
    description: 'found the last issued timestamp ahead of its clock',
  },
  {
    mode: 'clock_skew',
    types: ['clock_skew'],
    exceptKinds: ['timestamp_oracle'],
    score: 0.8,
    description: 'reported clock skew',
  },
  {
    mode: 'dns_failure',
    types: ['member_unreachable', 'replication_error'],
    kinds: ['forbidden'],
    score: 0.5,
    isHint: true,
    description: 'was denied access, perhaps because an address resolves to an unexpected name',
  },
  {
    mode: 'auth_failure',
    types: ['member_unreachable', 'replication_error', 'dcs_unreachable'],
    kinds: ['forbidden'],
    score: 0.65,
    isHint: true,
    description: 'denied access to other nodes, or was denied access, without a reason',
  },
  {
    mode: 'clock_jump',
    types: ['clock_jump'],
    exceptKinds: ['timestamp_oracle', 'tilt'],
    score: 0.75,
    description: 'saw its clock jump',
  },
  {
    mode: 'replication_lag',
    types: ['replication_error'],
    kinds: ['binlog_unreadable'],
    reason: /purged/,
    score: 0.86,
    description: 'needs binary logs that its source no longer has',
  },
  {
    mode: 'replication_lag',
    types: ['replication_error'],
    kinds: ['wal_segment_missing', 'slot_invalidated'],
    score: 0.86,
    description: 'reported a replica so far behind that its source no longer has the log that it needs',
  },
  {
    mode: 'replication_lag',
    types: ['replication_error', 'replica_disconnected', 'member_left'],
    kinds: ['catchup_stalled', 'replication_lag', 'node_lagging'],
    score: 0.85,
    isAboutPeer: true,
    description: 'could not keep up',
  },
  {
    mode: 'replication_lag',
    types: ['replica_disconnected'],
    kinds: ['output_buffer_exceeded'],
    score: 0.85,
    isAboutPeer: true,
    description:
      'overflowed its output buffer, during a full resync or because it read too slowly, and was disconnected',
  },
  {
    mode: 'replication_topology_error',
    types: ['replication_error'],
    kinds: ['wrong_master'],
    score: 0.8,
    description: 'followed the wrong node',
  },
  {
    mode: 'replica_lost',
    types: ['isr_change', 'replication_error'],
    exceptKinds: [
      'auth',
      'catchup_stalled',
      'dns',
      'forbidden',
      'isr_expand',
      'isr_proposed',
      'isr_updated',
      'partial_resync_refused',
      'replication_lag',
      'slot_invalidated',
      'snapshot',
      'state_transfer_failed',
      'state_transfer_script_failed',
      'state_transfer_send_failed',
      'not_yet_valid',
      'wal_segment_missing',
      'wrong_master',
    ],
    score: 0.6,
    isHint: true,
    description: 'reported a replication error or a replica that dropped out',
  },
  {
    mode: 'dcs_unavailable',
    types: ['leader_stepped_down'],
    kinds: ['dcs_unreachable'],
    score: 0.82,
    isHint: true,
    description: 'gave up leadership because it could not renew its lock in the coordination store',
    confirmWith: STORE_LOGS,
  },
  {
    mode: 'dcs_unavailable',
    types: ['dcs_unreachable', 'lock_renew_failed', 'lease_lost'],
    exceptKinds: ['dns', 'auth', 'forbidden'],
    score: 0.8,
    isHint: true,
    description: 'could not renew its lock, lease or session, or could not reach the coordination store',
    confirmWith: STORE_LOGS,
  },
  {
    mode: 'overload',
    types: ['overload'],
    score: 0.75,
    isHint: true,
    description: 'was overloaded',
    confirmWith: 'the limit or queue that the line names, and the load on that node',
  },
  {
    mode: 'configuration_mistake',
    types: ['request_failed'],
    kinds: ['poll_interval'],
    score: 0.8,
    description:
      'left its consumer group because it did not poll within max.poll.interval.ms, which must exceed the longest processing time',
  },
  { mode: 'stale_read', types: ['stale_read'], score: 0.7, isHint: true, description: 'reported stale reads' },
  {
    mode: 'stale_leader',
    types: ['stale_leader'],
    // A replica that is not the leader redirects requests as a matter of routine.
    exceptKinds: ['not_leader_error'],
    score: 0.5,
    isHint: true,
    description: 'saw a deposed leader still acting as leader',
  },
  {
    mode: 'data_loss_risk',
    types: ['data_loss'],
    kinds: ['rollback'],
    score: 0.76,
    description:
      'rolled back writes that it had accepted as leader and the next leader does not have, and kept them in files under rollback/',
  },
  { mode: 'data_loss_risk', types: ['data_loss'], score: 0.75, description: 'reported that data may be lost' },
  {
    mode: 'leadership_transfer',
    types: ['leadership_transfer'],
    exceptKinds: ['failed'],
    score: 0.72,
    description: 'logged an intentional leadership transfer',
  },
];

/** Formats the measurements in the events: duration, clock offset and vote count. */
function formatMeasurements(evidence: readonly IncidentEvent[]): string {
  const maxOf = (measure: (details: EventDetails) => number | undefined): number =>
    largest(evidence, ({ details }) => Math.abs(measure(details) ?? 0));
  const durationMs = maxOf(({ durationMs: each }) => each);
  const offsetMs = maxOf(({ offsetMs: each }) => each);
  const votes = evidence.find(({ details: { have, need } }) => have !== undefined && need !== undefined)?.details;
  const parts = [
    ...(durationMs >= MEASUREMENT_MIN_MS ? [formatSpan(durationMs)] : []),
    ...(offsetMs >= MEASUREMENT_MIN_MS ? [`${formatSpan(offsetMs)} apart`] : []),
    ...(votes === undefined ? [] : [`${votes.have} of ${votes.need}`]),
  ];
  return parts.length === 0 ? '' : ` (${parts.join(', ')})`;
}

/** Moves the first event of each message to the front, because a repeat adds little to a short list of quotes. */
function distinctFirst(events: readonly IncidentEvent[]): readonly IncidentEvent[] {
  const firsts = [...Map.groupBy(events, ({ statement }) => statement).values()].flatMap((same) => same.slice(0, 1));
  return [...new Set([...firsts, ...events])];
}

/** Moves crashes to the back if their node came up afterward, because the failure that persists matters most. */
function unresolvedFirst(
  events: readonly IncidentEvent[],
  lastReadyMs: ReadonlyMap<number, number>,
): readonly IncidentEvent[] {
  const isResolved = ({ type, node, timeMs }: IncidentEvent): boolean =>
    type === 'process_crashed' && timeMs < (lastReadyMs.get(node) ?? 0);
  return [...events.filter((event) => !isResolved(event)), ...events.filter(isResolved)];
}

const RULE_EVENT_TYPES: ReadonlySet<EventType> = new Set(RULES.flatMap(({ types }) => types));

export function detectReportedFailures({ events: all, names }: Situation): readonly Finding[] {
  // Filter once up front: most events match no rule, and every rule scans the list.
  const events = all.filter(({ type }) => RULE_EVENT_TYPES.has(type));
  const lastReadyMs = new Map(
    all.filter(({ details }) => details.kind === 'ready').map(({ node, timeMs }) => [node, timeMs]),
  );
  return RULES.flatMap(
    ({
      mode,
      types,
      kinds,
      exceptKinds,
      reason,
      isAboutSelf,
      isAboutPeer,
      isHint,
      atLeast = 1,
      score,
      description,
      confirmWith,
    }) => {
      const evidence = events.filter(
        ({ type, node, about, details: { kind = '', reason: text = '' } }) =>
          types.includes(type) &&
          (kinds === undefined || kinds.includes(kind)) &&
          exceptKinds?.includes(kind) !== true &&
          reason?.test(text) !== false &&
          (isAboutSelf !== true || node === about),
      );
      if (evidence.length < atLeast) return [];
      const nodes = evidence.map(({ node, about }) => (isAboutPeer === true ? about : node));
      return [
        {
          mode,
          basis: isHint === true ? 'hint' : 'line',
          isRestated: true,
          score,
          cause: `${formatNodes(nodes, names)} ${description}${formatMeasurements(evidence)}`,
          nodes: [...new Set(nodes)],
          ...spanOf(evidence),
          evidence: distinctFirst(unresolvedFirst(evidence, lastReadyMs)).slice(0, 5).flatMap(withReason),
          ...defined({ confirmWith }),
        },
      ];
    },
  );
}
