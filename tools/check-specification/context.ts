/** The services that `check_specification` uses, and the result that each of its modes hands to the handler. */
import type { Finding } from '../../src/engines/tla/check/finding.ts';
import type { Model } from '../../src/engines/tla/check/model.ts';
import type { ExportedBehavior } from '../../src/engines/tla/export/export-behavior.ts';
import type { Budget, Progress } from '../../src/kernel/budget.ts';
import type { TextFiles, Threads } from '../../src/kernel/call-services.ts';
import type { CheckpointContext } from '../check-model/checkpoints.ts';
import type { SpecificationReport } from './schema.ts';

export const BYTES_PER_MB = 1024 ** 2;

export interface SpecificationContext extends CheckpointContext {
  readonly budget: Budget;
  readonly progress: Progress;
  readonly elapsedMs: () => number;
  readonly files: TextFiles;
  /** Absent where the check may only use the calling thread. */
  readonly threads?: Threads | undefined;
  readonly showPage?: ((html: string) => void) | undefined;
}

/** A behavior whose values are in the store of `model`. */
export interface ModelBehavior extends ExportedBehavior {
  readonly model: Model;
}

export interface CheckResult {
  readonly report: SpecificationReport;
  readonly counterexample?: { readonly model: Model; readonly finding: Finding } | undefined;
  /** The behaviors to export if there is no counterexample. They may be computed on demand, and throw a `LimitError`. */
  readonly samples?: Iterable<ModelBehavior>;
}
