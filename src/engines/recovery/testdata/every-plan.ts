/** Generates the plan for every combination of product, deployment, scenario and version. */
import { fitsProduct } from '../select-runbook.ts';
import { RUNBOOK_LIBRARY } from '../../../catalog/products/runbook-library.ts';
import { productsWith } from '../../../catalog/products/catalog.ts';
import { planRecovery, type RecoveryPlan } from '../plan-recovery.ts';
import { SCENARIOS, type Scenario } from '../scenarios.ts';

export interface NamedPlan extends Pick<RecoveryPlan, 'steps' | 'templates' | 'isGeneric'> {
  readonly name: string;
  readonly system: string;
  readonly scenario: Scenario;
  readonly deployment: string;
}

let cached: readonly NamedPlan[] | undefined;

/** Cached, because several tests use the plans. */
export function everyPlan(): readonly NamedPlan[] {
  cached ??= allPlans();
  return cached;
}

function allPlans(): readonly NamedPlan[] {
  return productsWith('recovery').flatMap((system) =>
    Object.keys(system.deployments).flatMap((deployment) =>
      (Object.keys(SCENARIOS) as Scenario[])
        .filter(
          (scenario) =>
            system.runbooks.some((each) => each.scenario === scenario && each.deployments.includes(deployment)) ||
            RUNBOOK_LIBRARY.generic.runbooks.some(
              (each) => each.scenario === scenario && fitsProduct(each, system, deployment),
            ),
        )
        .flatMap((scenario) =>
          [undefined, ...system.versions].map((version) => ({
            ...planRecovery({ system: system.id, scenario, version, deployment }, RUNBOOK_LIBRARY),
            name: `${system.id} ${scenario}, ${deployment}, ${version ?? 'any version'}`,
            system: system.id,
            scenario,
            deployment,
          })),
        ),
    ),
  );
}
