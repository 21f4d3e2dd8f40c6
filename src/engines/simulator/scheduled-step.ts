/**
 * One step of an explicit schedule, as plain data. A schedule describes a model checker path and depends on neither a
 * seed nor timing.
 */
import type { NodeIndex } from '../../kernel/units.ts';
import type { Command } from '../protocols/protocol.ts';

export type ScheduledStep =
  /**
   * `nth` is the zero-based index among all messages from `from` to `to`. A delivered message may be delivered again.
   */
  | { readonly kind: 'deliver' | 'lose'; readonly from: NodeIndex; readonly to: NodeIndex; readonly nth: number }
  | ({ readonly kind: 'fire'; readonly node: NodeIndex; readonly timer: string } & WithChoices)
  | ({
      readonly kind: 'ask';
      readonly node: NodeIndex;
      readonly client: number;
      readonly number: number;
      readonly command: Command;
    } & WithChoices)
  | { readonly kind: 'crash'; readonly node: NodeIndex; readonly losesDisk: boolean }
  | ({ readonly kind: 'restart'; readonly node: NodeIndex } & WithChoices)
  /**
   * Partitions `nodes` from the rest: new messages across the partition are dropped, and in-flight messages wait. An
   * empty list heals the network.
   */
  | { readonly kind: 'cut'; readonly nodes: readonly NodeIndex[] };

/** The node's nondeterministic choices during the step, in order. Missing choices default to 0. */
interface WithChoices {
  readonly choices?: readonly number[];
}
