/** The record of one test run: the history, the injected faults and the logs. */
import type { ClientHabit } from './client-habit.ts';
import type { OddAnswer, TrialOperation } from './clients.ts';
import type { LogLine, Misstep } from './cluster.ts';
import type { PlannedFault, Target } from './faults.ts';

export interface StruckFault extends PlannedFault {
  /** Includes any extension, so that a replay lasts as long. */
  forMs: number;
  readonly target: Target;
  readonly fromMs: number;
  toMs: number;
  /** Lost, repeated or delayed by it. */
  messagesStruck: number;
  /** Who last acknowledged a change, before and at the end. */
  readonly acknowledgedBefore: number | undefined;
  acknowledgedAfter: number | undefined;
}

export interface TrialRecord {
  readonly operations: readonly TrialOperation[];
  readonly faults: readonly StruckFault[];
  readonly missteps: readonly Misstep[];
  readonly oddAnswers: readonly OddAnswer[];
  readonly log: readonly LogLine[];
  /** Between nodes, and between nodes and services, while the clients worked; undefined where nobody counts them. */
  readonly messages: number | undefined;
  /** Messages between nodes, or connections to the relays between servers. */
  readonly peerTraffic: number;
  /** No request succeeded after the faults and the load had ended, although the run waited for one. */
  readonly isStalled?: boolean;
  /** When the clients began. All times are of this clock. */
  readonly startMs: number;
  /** By which our own timers were late at most: so long, nobody can tell a slow program from a busy machine. */
  readonly latenessMs?: number;
  /** Other than 1, nobody knows whether the program's clock kept up. */
  readonly clockSpeed?: number;
  /** A mistake of the user's client programs. */
  readonly clientHabit?: ClientHabit | undefined;
  /** The last answers of the nodes, where the workload asks for them. */
  readonly lastAnswers: readonly TrialOperation[];
}
