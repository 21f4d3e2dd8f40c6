/** The simulator's view of a deployment: the protocol that models its product, and what its voting rules say. */

import type { SimulationModel } from '../../src/catalog/products/replication.ts';
import {
  changedSettings,
  decidingSettings,
  omittedValues,
  settingsOfChoices,
} from '../../src/deployment/deciding-settings.ts';
import type { DeployedProduct, Deployment, Layout } from '../../src/deployment/deployment.ts';
import { DEFAULT_NODE_COUNT } from '../../src/deployment/members.ts';
import { analyzeDeployment, type DeploymentAnalysis } from '../../src/deployment/survival/analysis.ts';
import { modelOf } from '../../src/deployment/survival/build-model.ts';
import { type SurvivalRequest, survivalRequest } from '../../src/deployment/survival/request.ts';
import { needsMoreReplicas } from '../../src/deployment/survival/verdict.ts';
import type { SettingValues } from '../../src/engines/protocols/settings.ts';
import { attempt, type Result } from '../../src/kernel/failure.ts';
import type { Adjustment } from '../../src/kernel/input-rules.ts';
import { text } from '../../src/kernel/text.ts';
import type { SimulationToolRequest } from './schema.ts';

/** The protocol does not depend on the node count. */
export function simulationOf(
  product: DeployedProduct | undefined,
  nodes = DEFAULT_NODE_COUNT,
): SimulationModel | undefined {
  return product?.simulation?.(product.values, nodes);
}

/** The runs use the usual value of an omitted setting, so the analysis does too. */
function asSimulated(product: DeployedProduct, layout: Layout, down?: readonly string[]): SurvivalRequest {
  return survivalRequest({ ...layout, product: { ...product, isTypical: true } }, { down });
}

export function analyzeCrashes(
  product: DeployedProduct,
  layout: Layout,
  down?: readonly string[],
): Result<DeploymentAnalysis> {
  return attempt(() => analyzeDeployment(asSimulated(product, layout, down)));
}

/** The omitted settings that have another likely value, with which the runs could lose other writes. */
export function missingSettings({ deployment }: SimulationToolRequest, nodes: number): string[] {
  const { product } = deployment ?? {};
  const built = product && attempt(() => modelOf(asSimulated(product, { node_count: nodes })).product);
  if (product === undefined || built?.ok !== true || built.value === undefined) return [];
  const runsWith = (changed: SettingValues): string => {
    const model = attempt(() => product.simulation?.({ ...product.values, ...changed }, nodes));
    return JSON.stringify(model.ok && [model.value?.settings, model.value?.unmodeled]);
  };
  const omitted = omittedValues(product, {}, built.value, ({ decidesOnlyWriteLoss }) => decidesOnlyWriteLoss === true);
  const deciding = decidingSettings(omitted, (choices) => ({
    passes: runsWith(changedSettings(choices)) === runsWith({}),
    clause: '',
  }));
  return Object.keys(settingsOfChoices(deciding?.passing.choices ?? []));
}

/** The size that the analysis assumes, or the next odd one that has every named node. */
export function assumedSize(product: DeployedProduct, { down = [], faults = [] }: SimulationToolRequest): number {
  const model = attempt(() => modelOf(asSimulated(product, {})));
  const usual = (model.ok ? model.value.product?.members.length : undefined) ?? DEFAULT_NODE_COUNT;
  const targets = faults.flatMap(({ nodes = [], from = [], command_nodes: others = [] }) =>
    [nodes, from, others].flat(),
  );
  const highest = Math.max(0, ...[...down, ...targets].map((name) => Number(/^n(\d)$/.exec(name)?.[1] ?? 0)));
  return highest <= usual ? usual : highest + 1 - (highest % 2);
}

/** The simulated protocol would run with settings that contradict the members, or that need more of them. */
export function flagUnsuitedSettings({ product, ...layout }: Deployment): Adjustment<object> | undefined {
  if (product === undefined) return undefined;
  const model = attempt(() => modelOf(asSimulated(product, layout)));
  if (!model.ok)
    return needsMoreReplicas(model.failure)
      ? {
          remedy: model.failure.nextStep,
          undecided: { reason: text`Nothing was simulated, because ${model.failure.message}.` },
        }
      : undefined;
  const unmet = model.value.product?.rules.requires?.find(({ isMet }) => !isMet);
  const assumption = 'the settings suit the members';
  return unmet && { undecided: { reason: text`There is no verdict: ${unmet.missing}.`, assumption } };
}
