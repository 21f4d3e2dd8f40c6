/**
 * Describes a product's leader election: its settings, under their documented names, and the durations derived from
 * them. Names, defaults and limits come from the cited documentation page or source file.
 */

import type { Fact } from '../../kernel/fact.ts';

/** A duration as a linear combination of settings: setting name to multiplier. The key `ms` adds a constant. */
export type DurationFormula = Readonly<Record<string, number>>;

export interface Setting {
  readonly name: string;
  /** Its names in other interfaces of the product, such as a configuration file. */
  readonly aliases?: readonly string[];
  readonly defaultValue: number;
  /** The value recommended for production, if it differs from the default. */
  readonly production?: number;
  /** Milliseconds per unit (default 1), or the name of the setting that defines the tick length. */
  readonly unit?: number | string;
  readonly min?: number;
  readonly max?: number;
  /** The highest value that tuning recommends, if the vendor advises against values up to `max`. */
  readonly advisedMax?: number;
  /** Whether the setting scales with network latency. Counts and ratios do not. */
  readonly scalesWithLatency: boolean;
  /** The product rejects larger values. */
  readonly atMost?: DurationFormula | undefined;
}

/** A required or recommended constraint: a setting must be at least (or, if `strictly`, above) a sum of others. */
export interface Rule {
  readonly setting: string;
  readonly atLeast: DurationFormula;
  readonly strictly?: boolean;
  readonly isRecommendation?: true;
  readonly source: string;
}

/**
 * One phase of a failover, as a minimum and maximum multiple of a setting, the maximum heartbeat interval
 * (`heartbeat`), a round trip (`round_trip`) or a millisecond (`ms`).
 */
export interface WindowPart {
  readonly part: string;
  readonly of: string;
  readonly times: readonly [number, number];
  /** The setting that the maximum multiplies; defaults to `of`. */
  readonly upTo?: string;
  /** A periodic check that starts with the phase ends it, so the duration is rounded up to a multiple of this. */
  readonly checkPeriodMs?: number;
}

export interface FailoverWindow {
  readonly until: string;
  readonly parts: readonly WindowPart[];
}

/** The maximum round-trip times that the vendor recommends. */
export interface NetworkLimit {
  readonly medianMs: number;
  readonly p99Ms?: number;
  /** The vendor's advice for slower networks. */
  readonly otherwise: string;
  readonly source: string;
}

export interface ElectionSettings {
  readonly network?: NetworkLimit;
  /** The highest 99th percentile of disk writes that the vendor recommends. */
  readonly writeP99MaxMs?: number;
  /** An external coordinator decides the failover, so two members are enough. */
  readonly hasExternalCoordinator?: true;
  /** The nodes are not the voters of one majority, so two of them may be able to fail over. */
  readonly hasOwnQuorumRule?: true;
  /** A crashed process is detected without a timeout, so the windows apply only to an unresponsive host. */
  readonly detectsClosedConnections?: true;
  /** The shortest write outage after the leader falls silent, if it exceeds the time to an election. */
  readonly silentOutageMs?: (timeoutMs: number) => number;
  /** A leader steps down this long after its last contact with a majority or its coordinator. */
  readonly stepsDownAfter?: DurationFormula;
  /** Replication renews that contact at least this often, however rare the heartbeats are. */
  readonly contactIntervalMaxMs?: number;
  /** The setting that users call the timeout, if it is only one term of `timeout` or another setting. */
  readonly mainSetting?: string;
  /** The system whose timeout users mean if they give milliseconds with the bare product name. */
  readonly usualTimeout?: string;
  /** The product accepts fractions of the units of its settings, so it has a lower minimum than the model. */
  readonly acceptsFractions?: true;
  /** Heartbeats are not blocked by disk writes. */
  readonly heartbeatsBypassDisk?: true;
  /** Heartbeats are sent in the background, and this setting limits the processing time instead of the timeout. */
  readonly processingLimit?: {
    readonly setting: string;
    readonly defaultMs: number;
    /** The configuration line, with `{ms}` for the value. */
    readonly configText: string;
  };
  readonly settings: readonly Setting[];
  /** Maximum interval between heartbeats. */
  readonly heartbeat: DurationFormula;
  /** Other messages prove that the leader is alive at least this often, however rare the heartbeats are. */
  readonly heartbeatMax?: DurationFormula;
  /** The detector pings once per heartbeat interval (or per timeout, if shorter) and times out individual responses. */
  readonly pings?: true;
  /** Minimum silence after which a node is suspected. */
  readonly timeout: DurationFormula;
  /** Maximum timeout, if timeouts are randomized; split votes are then possible. */
  readonly timeoutMax?: DurationFormula;
  /** The time for which an isolated leader keeps serving. */
  readonly lease?: DurationFormula;
  /** The time after a heartbeat during which followers will not vote; defaults to the timeout. */
  readonly voteHoldoff?: DurationFormula;
  /** Set if the first window is a Raft election, which is then simulated. */
  readonly election?: 'raft' | 'raft-with-pre-vote';
  /** Followers poll the time of the last heartbeat, and reject candidates until they time out themselves. */
  readonly pollsLastContact?: true;
  /** The first release with pre-vote, if elections in earlier releases are much slower. */
  readonly preVoteSince?: string;
  /** The failover windows; the first is the downtime that clients see. */
  readonly windows: readonly [FailoverWindow, ...FailoverWindow[]];
  readonly rules: readonly Rule[];
  readonly config: { readonly file: string; readonly text: string };
  readonly detector: 'fixed' | 'phi_accrual';
  /** Documented behavior that limits the model. */
  readonly facts?: readonly Fact[];
  /** The URL of the names, defaults and limits of the settings. */
  readonly source: string;
}

export interface ElectionSystem extends ElectionSettings {
  readonly title: string;
}

/** The setting that users call the timeout. */
export function timeoutSettingOf({ mainSetting, timeout, settings }: ElectionSettings): Setting | undefined {
  const name = mainSetting ?? Object.keys(timeout)[0];
  return settings.find((setting) => setting.name === name);
}
