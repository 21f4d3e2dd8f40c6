/**
 * Every line that sounds like trouble is accounted for: explained by a finding, or left over. Only where nothing is
 * left over may a log be called healthy.
 */
import { BRINGS } from './brings.ts';
import type { Finding, Situation } from './detectors/finding.ts';
import type { EventType } from './event.ts';
import type { FailureMode } from './failure-modes.ts';
import type { KindOfLine } from './key-lines.ts';
import { NOTE_STRENGTH_MIN, START_MS } from './thresholds.ts';

/** What happens to others when a node is away, whatever the reason. */
const OF_ABSENCE: readonly FailureMode[] = [
  'node_crash',
  'node_crash_leader_failover',
  'quorum_loss',
  'process_pause',
  'network_partition',
  'partial_partition',
  'split_brain',
  'leader_flapping',
  'membership_flapping',
  'disk_stall',
  'disk_error',
  'disk_full_quota',
  'no_failover',
  'dcs_unavailable',
  'membership_mistake',
  'unsafe_bootstrap',
  'clock_skew',
  'clock_jump',
  'overload',
  'dns_failure',
  'auth_failure',
  'planned_restart',
  'leadership_transfer',
  'state_transfer_failure',
  'data_divergence',
];

/** Which findings explain an event that is not an absence; what is in neither list is harmless. */
const EXPLAINED_BY: Partial<Record<EventType, readonly FailureMode[]>> = {
  process_crashed: OF_ABSENCE,
  membership_mistake: ['membership_mistake', 'unsafe_bootstrap', 'configuration_mistake'],
  partition_detected: ['split_brain', 'network_partition', 'partial_partition', 'process_pause'],
  partial_partition_detected: ['split_brain', 'network_partition', 'partial_partition'],
  data_inconsistency: [
    'data_divergence',
    'disk_error',
    'data_loss_risk',
    'split_brain',
    'network_partition',
    'deadlock',
  ],
  log_lost: ['data_divergence', 'data_loss_risk', 'node_crash'],
  apply_failed: ['data_divergence', 'disk_error', 'deadlock', 'disk_full_quota', 'split_brain'],
  data_loss: ['data_loss_risk', 'data_divergence', 'split_brain', 'network_partition', 'node_crash_leader_failover'],
  stale_read: ['stale_read', 'split_brain', 'stale_leader', 'network_partition'],
  disk_error: ['disk_error', 'disk_full_quota'],
  slow_disk: ['disk_stall', 'disk_error', 'disk_full_quota', 'overload'],
  clock_skew: ['clock_skew', 'clock_jump', 'timestamp_oracle_fallback', 'disk_stall'],
  clock_jump: ['clock_jump', 'clock_skew', 'process_pause', 'timestamp_oracle_fallback', 'disk_stall'],
  process_pause: ['process_pause', 'disk_stall', 'overload'],
  alarm_raised: ['disk_full_quota', 'resource_alarm', 'overload', 'data_divergence'],
  deadlock: ['deadlock'],
};

/** Trouble in which a node does not answer another. */
const ABSENCE: ReadonlySet<EventType> = new Set<EventType>([
  'leader_lost',
  'election_failed',
  'no_leader',
  'failover_aborted',
  'suspected_down',
  'confirmed_down',
  'member_unreachable',
  'quorum_lost',
  'replica_disconnected',
  'replication_error',
  'dcs_unreachable',
  'lock_renew_failed',
  'lease_lost',
]);

/** Kinds of lines that sound like trouble and that none of the findings explains, the most telling first. */
export function unexplainedLines(
  { kinds, events, reigns }: Situation,
  findings: readonly Finding[],
): readonly KindOfLine[] {
  // Before there was a leader nodes could only fail to find one.
  const settledMs = (reigns[0]?.fromMs ?? Number.NEGATIVE_INFINITY) + START_MS;
  const laterTypes = new Set(events.filter(({ timeMs }) => timeMs > settledMs).map(({ type }) => type));
  const isSettling = (type: EventType): boolean => ABSENCE.has(type) && !laterTypes.has(type);
  const modes = new Set(findings.map(({ mode }) => mode));
  const sure = findings.filter(({ basis }) => basis === 'line' || basis === 'logs');
  const sureModes = [...new Set(sure.map(({ mode }) => mode))];
  const cited = new Set(sure.flatMap(({ evidence }) => evidence.map(({ source, line }) => `${source}:${line}`)));
  return kinds.filter((kind) => {
    if (cited.has(`${kind.source}:${kind.line}`)) return false;
    const types = [...kind.types].filter((type) => type !== 'identity');
    if (types.length === 0) return isTrouble(kind) && !isExplained(kind, sureModes);
    // While nodes start, they miss each other.
    if (types.every((type) => isSettling(type) || (kind.isOfStart && ABSENCE.has(type)))) return false;
    return types.some((type) => {
      const causes = ABSENCE.has(type) ? OF_ABSENCE : EXPLAINED_BY[type];
      return causes !== undefined && !causes.some((mode) => modes.has(mode));
    });
  });
}

/** Whether a finding, or what it brings about, is what the words of an unknown line suggest. */
function isExplained({ reading }: KindOfLine, modes: readonly FailureMode[]): boolean {
  if (reading === undefined) return false;
  return modes.some(
    (mode) =>
      mode === reading.mode ||
      BRINGS[mode]?.includes(reading.mode) ||
      (reading.isOfOther === true && OF_ABSENCE.includes(mode)),
  );
}

/** Whether a line that no format knows could be what somebody is looking for. */
export function isTrouble({ level, isOfStart, reading }: KindOfLine): boolean {
  if (level >= 2) return true;
  if (isOfStart || reading === undefined) return false;
  return level === 1 || reading.strength >= NOTE_STRENGTH_MIN;
}
