/** One client operation, from invocation to completion. */
import type { NodeIndex } from '../../../kernel/units.ts';
import type { Command, ResponseValue } from '../../protocols/protocol.ts';

export interface Operation {
  /** From 1, in order of invocation. */
  readonly sequence: number;
  readonly client: number;
  /** The request number, counted per client. */
  readonly number: number;
  /** After abandoning an operation, a client continues as a new process, as in Jepsen histories. */
  readonly process: number;
  readonly command: Command;
  /** The first node that the client contacted. */
  readonly contact: NodeIndex;
  readonly isWrite: boolean;
  readonly invokedUs: number;
  completedUs: number | undefined;
  /** `open` means indeterminate: the operation may or may not take effect. */
  outcome: 'ok' | 'failed' | 'open';
  value: ResponseValue | undefined;
  attempts: number;
  /** The node that responded. */
  node: NodeIndex | undefined;
}
