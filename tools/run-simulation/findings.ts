import type { Known } from '../../src/catalog/products/system.ts';
import type { Counterexample } from '../../src/engines/simulator/counterexample.ts';
import type { measure } from '../../src/engines/simulator/measures.ts';
import type { Prepared } from '../../src/engines/simulator/prepare.ts';
import type { RunSummary } from '../../src/engines/simulator/summary.ts';
import type { JudgedProperty } from './invariants.ts';

export interface Findings {
  readonly prepared: Prepared;
  readonly runs: readonly RunSummary[];
  readonly measures: ReturnType<typeof measure>;
  readonly invariants: readonly JudgedProperty[];
  readonly example: Counterexample | undefined;
  /** The product that was asked about. */
  readonly product: Known<'replication'> | undefined;
}
