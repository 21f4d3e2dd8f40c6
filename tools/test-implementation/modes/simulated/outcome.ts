/** The outcome of a simulated test, from which its verdict and its report are derived. */
import type { FaultSelection } from '../../../../src/engines/harness/drivers/simulated/fault-kinds.ts';
import type { Tally } from '../../../../src/engines/harness/drivers/simulated/tally.ts';
import type { CheckedSimulation } from './check-simulated-run.ts';
import type { Simulator } from './simulator.ts';

export interface SimulationOutcome {
  readonly simulator: Pick<Simulator, 'plan' | 'profile' | 'sizes' | 'pool' | 'isHealthy' | 'specification'>;
  readonly tally: Tally;
  /** The faults of a search; undefined for a scenario. */
  readonly faults: FaultSelection | undefined;
  /** The failing run, or else the run in which a scenario came furthest, or else the run without faults. */
  readonly run: CheckedSimulation;
  readonly shrinking?: { readonly stepsBefore: number; readonly isComplete: boolean } | undefined;
  readonly repeats: { readonly failed: number; readonly runs: number };
  readonly isInterrupted: boolean;
}
