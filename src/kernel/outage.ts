/**
 * One interval without an acknowledged write that survives, for clients that try every server. Simulations, logs and
 * tests of real servers return the same record. A source omits each field that it cannot show.
 */

export const OUTAGE_TRIGGERS = [
  'crash',
  'pause',
  'partition',
  /** The node lost its link to one peer, and kept the others. */
  'cut_link',
  /** The node returned after a fault, and disrupted the cluster. */
  'rejoin',
  'restart_all',
  /** The node restarted without its data. */
  'empty_restart',
  /** The node lost its connection to the store that holds the leader lock. */
  'coordinator_lost',
] as const;

export type OutageTrigger = (typeof OUTAGE_TRIGGERS)[number];

export interface Outage {
  /** Seconds since the start of the run, or since the first log line. */
  readonly start_s: number;
  /** The start in ISO 8601, if the source has a wall clock. */
  readonly started_at?: string;
  /** The measured length, the median of a simulation's runs, or the estimate from logs. */
  readonly length_s?: number;
  /** The range of a simulation's runs, or the bounds that logs prove. */
  readonly min_length_s?: number;
  readonly max_length_s?: number;
  /** For an outage that repeats: the sum of its lengths, of which `length_s` is the longest. */
  readonly total_s?: number;
  /** Writes had not resumed when the run or the logs ended. */
  readonly ongoing?: boolean;
  readonly trigger?: OutageTrigger;
  readonly node?: string;
  readonly leader_before?: string;
  readonly leader_after?: string;
  /** The number of acknowledged writes that were lost, or `possible` if the source cannot count them. */
  readonly lost_writes?: number | 'possible';
}

/** Orders outages by harm: lost writes, then no recovery, then length. */
export function worstFirst<Each extends Outage>(outages: readonly Each[]): Each[] {
  const losesWrites = ({ lost_writes = 0 }: Outage): number => Number(lost_writes !== 0);
  const isOngoing = ({ ongoing = false }: Outage): number => Number(ongoing);
  const totalOf = (outage: Outage): number => outage.total_s ?? lengthOf(outage);
  return outages.toSorted(
    (a, b) => losesWrites(b) - losesWrites(a) || isOngoing(b) - isOngoing(a) || totalOf(b) - totalOf(a),
  );
}

/** The length in seconds, or its lower bound. */
export function lengthOf(outage: Outage): number {
  return outage.length_s ?? outage.min_length_s ?? 0;
}

/** `0.35 s`, `6.9 s`, `61 s`. */
export function formatSeconds(seconds: number): string {
  return `${seconds >= 10 ? Math.round(seconds) : Number(seconds.toPrecision(2))} s`;
}

/** How a write can fail during an outage. `timeout` is a hang, and `not_leader` includes a read-only error. */
export const OUTAGE_ERRORS = ['connect_failure', 'connection_reset', 'timeout', 'unavailable', 'not_leader'] as const;
export type OutageError = (typeof OUTAGE_ERRORS)[number];
