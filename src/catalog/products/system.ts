/**
 * A product that people run: its names, and one side for each kind of question, a file of its folder each:
 * `etcd/replication.ts`. A product of which one side is known has it beside its names.
 */
import type { ElectionSettings } from '../../engines/elections/election-system.ts';
import type { LogLines } from '../../engines/logs/log-format.ts';
import type { Recovery } from '../../engines/recovery/runbook.ts';
import type { Replication } from './replication.ts';

export interface Sides {
  readonly replication: Replication;
  readonly elections: ElectionSettings;
  readonly recovery: Recovery;
  readonly log: LogLines;
}

export type Side = keyof Sides;

export interface System extends Partial<Sides> {
  readonly title: string;
  /** Other names of the same product, as `plainName` writes them and without versions. */
  readonly aliases?: readonly string[];
  /**
   * Releases that its facts were compared with, oldest first. One alone is the release that they are of, and says
   * nothing of older ones.
   */
  readonly versions?: readonly string[];
  /** Names of other products for which a side holds too: PostgreSQL's elections are those of Patroni. */
  readonly alsoFor?: { readonly [side in Side]?: readonly string[] };
}

/** One side of a product, under its names. */
export type Known<S extends Side> = Sides[S] & {
  readonly id: string;
  readonly title: string;
  readonly versions: readonly string[];
};
