/** The workload-independent facts inferred from a history's reads, on which all transactional checks build. */
import type { AnomalyLog } from './anomaly.ts';
import type { EdgeList } from './edge-list.ts';
import type { TransactionTable } from './transaction-table.ts';

/** In `readVersion`, the initial state of the key. */
export const INITIAL = -1;

export interface Observations {
  readonly table: TransactionTable;
  /** 1 for transactions that completed ok, and for open transactions that a read observed. */
  readonly committed: Uint8Array;
  /** The external reads in program order: reader, key and observed version. */
  readonly readBy: ArrayLike<number>;
  readonly readKey: ArrayLike<number>;
  readonly readVersion: ArrayLike<number>;
  /** The ww, wr and rw edges, which hold under every model. */
  readonly edges: EdgeList;
  readonly anomalies: AnomalyLog;
  /** Whether a transaction missed its own last write, which is a violation even if non-repeatable reads are allowed. */
  readonly missesOwnWrites: boolean;
  /** Reasons that some information could not be used. Any entry turns a `holds` verdict into `unknown`. */
  readonly caveats: readonly string[];
}
