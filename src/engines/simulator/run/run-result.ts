import type { Fault } from '../../protocols/kit/fault.ts';
import type { Trace } from '../trace.ts';
import type { Violation } from './monitors.ts';
import type { Operation } from './operation.ts';

export interface RunResult {
  readonly violations: readonly Violation[];
  /** `sometimes` properties that were reached. */
  readonly reached: readonly string[];
  /**
   * `eventually` properties that had not come true at the end; undefined when the run was not brought to its end, or
   * nothing need come true after what failed.
   */
  readonly pending: readonly { readonly property: string; readonly text: string }[] | undefined;
  readonly endUs: number;
  /** End of the time with faults. */
  readonly healUs: number;
  /** Messages, timers, requests, answers, disk writes and faults that took effect. */
  readonly events: number;
  readonly messages: { readonly sent: number; readonly lost: number; readonly bytes: number };
  readonly operations: readonly Operation[];
  /** Acknowledged writes that were lost at the end; undefined where no property is about them. */
  readonly lostWrites: number | undefined;
  readonly shed: number;
  readonly leaderlessUs: number;
  readonly elections: number;
  readonly failovers: readonly { readonly lostUs: number; readonly tookUs: number | undefined }[];
  /** Kinds of faults that affected a node, a message or a disk write. */
  readonly effectiveFaults: readonly Fault['kind'][];
  /** Nodes that crashed for good. */
  readonly downForGood: number;
  readonly hash: string;
  /** Why the run ended early, in words. */
  readonly exhausted: string | undefined;
  readonly trace: Trace | undefined;
}
