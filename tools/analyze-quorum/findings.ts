import type { DecidingDefault } from '../../src/deployment/survival/alternatives.ts';
import type { SurvivalFindings } from '../../src/deployment/survival/properties.ts';
import type { Remedies } from '../../src/deployment/survival/remedy.ts';
import type { AvailabilityReport } from '../../src/engines/availability/availability.ts';
import type { StrategyResult } from '../../src/engines/quorum/strategies/strategy.ts';
import type { ChangeOrder } from './change-plan.ts';
import type { QuorumReport } from './schema.ts';

/** The results computed for a request, before formatting. */
export interface QuorumFindings extends SurvivalFindings {
  readonly order: ChangeOrder | undefined;
  readonly strategy: StrategyResult;
  /** True if the strategy avoids the nodes that are down or behind. */
  readonly isStrategyCurrent: boolean;
  readonly availability: AvailabilityReport | undefined;
  readonly durability: QuorumReport['durability'];
  readonly search: QuorumReport['search'];
  /** The omitted settings for which the verdict is withheld. */
  readonly decidingSettings: readonly string[];
  readonly defaults: readonly DecidingDefault[];
  readonly remedies: Remedies;
}
