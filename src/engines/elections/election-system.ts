/**
 * What is known of a system's elections: its settings as its documentation names them, and which durations follow from
 * them. Names, defaults and limits are those of the page or source file that stands with each.
 */

/** A duration as a sum: how many times each setting. `ms` is a millisecond, for what a system has fixed. */
export type Sum = Readonly<Record<string, number>>;

export interface Setting {
  readonly name: string;
  /** The system's default. */
  readonly standard: number;
  /** What its documentation advises for production, where that is not the default. */
  readonly production?: number;
  /** Milliseconds of one unit, default 1; or the name of the setting whose ticks are counted. */
  readonly unit?: number | string;
  readonly min?: number;
  readonly max?: number;
  /** Whether it grows with slower networks; the others are counts and ratios. */
  readonly grows: boolean;
  /** The system refuses more than this. */
  readonly atMost?: Sum;
}

/** What the system demands, or only advises: one setting at least as long as a sum of others, or longer than it. */
export interface Rule {
  readonly setting: string;
  readonly atLeast: Sum;
  readonly strictly?: boolean;
  readonly isAdvice?: true;
  readonly source: string;
}

/**
 * A stretch of a failover: so many times a setting, the longest time between signs of life (`heartbeat`), a round trip
 * (`round_trip`) or a millisecond (`ms`), at the least and the most.
 */
export interface WindowPart {
  readonly part: string;
  readonly of: string;
  readonly times: readonly [number, number];
  /** The setting that the second number counts, where it is another. */
  readonly upTo?: string;
}

export interface FailoverWindow {
  readonly until: string;
  readonly parts: readonly WindowPart[];
}

/** Round trips below which the makers want their system to run. */
export interface NetworkLimit {
  readonly medianMs: number;
  readonly p99Ms: number;
  /** What they advise otherwise. */
  readonly otherwise: string;
  readonly source: string;
}

export interface ElectionSettings {
  readonly network?: NetworkLimit;
  /** Who takes over is decided by others than the members, so that two of them are enough. */
  readonly decidedElsewhere?: true;
  /** Sends heartbeats although a write to disk is under way. */
  readonly heartbeatsBypassDisk?: true;
  readonly settings: readonly Setting[];
  /** Longest time between two signs of life. */
  readonly heartbeat: Sum;
  /** Asks every heartbeat, or every timeout if that is shorter, and times each answer instead of the silence. */
  readonly pings?: true;
  /** Shortest silence after which somebody is suspected. */
  readonly timeout: Sum;
  /** Longest, where it is drawn at random; then votes can split. */
  readonly timeoutMax?: Sum;
  /** How long a leader goes on that hears from nobody. */
  readonly lease?: Sum;
  /** For how long the others keep quiet, where that is not the timeout. */
  readonly quiet?: Sum;
  /** Set where the first window is an election as Raft holds it, which is then simulated. */
  readonly election?: 'raft' | 'raft-with-pre-vote';
  /** What a failover is made of; the first is the one that clients feel. */
  readonly windows: readonly [FailoverWindow, ...FailoverWindow[]];
  readonly rules: readonly Rule[];
  readonly config: { readonly file: string; readonly text: string };
  readonly detector: 'fixed' | 'phi_accrual';
  readonly notes: readonly string[];
  readonly source: string;
}

export interface ElectionSystem extends ElectionSettings {
  readonly title: string;
}
