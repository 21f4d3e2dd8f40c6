import type { ProductRemedy } from '../../src/deployment/consistency-remedy.ts';
import type { DeployedProduct } from '../../src/deployment/deployment.ts';
import type { Guarantees, ViolatedModel } from '../../src/engines/consistency/guarantees/analyze-guarantees.ts';
import type { PricedConfig } from '../../src/engines/consistency/guarantees/cheapest-config.ts';
import type { ReplicationConfig } from '../../src/engines/consistency/guarantees/replication-config.ts';
import type { ObjectModel } from '../../src/engines/histories/object-consistency/object-models.ts';
import type { Timing } from './timing.ts';

/** The analysis results from which the summary, evidence and next steps are written. */
export interface Findings {
  readonly config: ReplicationConfig;
  readonly analysis: Guarantees;
  readonly required: readonly ObjectModel[];
  /** The required models that the configuration violates. */
  readonly missing: readonly ViolatedModel[];
  readonly cheapest: readonly PricedConfig[];
  /** Undefined if no product is named. */
  readonly product: (DeployedProduct & { readonly remedy: ProductRemedy | undefined }) | undefined;
  readonly timing: Timing | undefined;
}
