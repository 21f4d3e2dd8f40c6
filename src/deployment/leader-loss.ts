/** Decides from a product's rules whether writes resume after the loss of the leader, and whether any are lost. */

import { outageTopics } from '../catalog/products/decisive-settings.ts';
import { type Explanation, explainLoss } from '../catalog/products/outage-causes.ts';
import { stringifySettings } from '../engines/protocols/settings.ts';
import { stepBudget } from '../kernel/budget.ts';
import { attempt } from '../kernel/failure.ts';
import type { VerdictStatus } from '../kernel/verdict.ts';
import type { WriteOutage } from '../runtime/schemas/outage.ts';
import { type DeployedProduct, type Deployment, statedSettings } from './deployment.ts';
import { guaranteeOf } from './guarantees.ts';
import { DEFAULT_NODE_COUNT, describedNodes, hasPlainMembers } from './members.ts';
import { analyzeDeployment } from './survival/analysis.ts';
import { survivalVerdict } from './survival/assumed-values.ts';
import { survivalRequest } from './survival/request.ts';
import { needsMoreReplicas } from './survival/verdict.ts';
import { splitTimers } from './timers.ts';
import { decisiveAmong } from './unmodeled-settings.ts';

const ANALYSIS_STEPS = 2_000_000;

/** True if the given settings or members survive no failure. An omitted setting has its usual value. */
export function mayNotResume({ product, ...layout }: Deployment): boolean {
  if (product === undefined) return false;
  if (layout.nodes === undefined && Object.keys(statedSettings(product, ['given'])).length === 0) return false;
  const usual = { ...layout, product: { ...product, isTypical: true } };
  const analysis = attempt(() => analyzeDeployment(survivalRequest(usual, {})));
  return analysis.ok ? analysis.value.failuresSurvived === 0 : needsMoreReplicas(analysis.failure);
}

/** With several sites, the leader may fail together with its site. */
export function lostWritesOf(deployment: Deployment): WriteOutage['lost_writes'] {
  const { product, sites = {} } = deployment;
  if (product === undefined) return 'unknown';
  const nodes = describedNodes(deployment)?.length ?? DEFAULT_NODE_COUNT;
  if (lossInFailover(product, nodes) !== undefined) return 'possible';
  if (hasPlainMembers(deployment) && guaranteeOf('loses_nothing', product, nodes)?.holds === false) return 'possible';
  const { others } = splitTimers(product.detector, product.otherSettings);
  if (decisiveAmong(product, others, outageTopics(true)).length > 0) return 'unknown';
  const loss = { failure_tolerance: 1, survive: Object.keys(sites).length > 1 ? (['zone'] as const) : undefined };
  const verdictWith = (isKept: boolean): VerdictStatus | undefined =>
    survivalVerdict(survivalRequest(deployment, { ...loss, no_write_loss: isKept }), stepBudget(ANALYSIS_STEPS));
  const verdict = verdictWith(true);
  if (verdict === 'holds') return 'none';
  return verdict === 'violated' && verdictWith(false) === 'holds' ? 'possible' : 'unknown';
}

export function lossInFailover(product: DeployedProduct, nodes: number): Explanation | undefined {
  const model = product.simulation?.(product.values, nodes);
  if (model === undefined || Number(model.settings.write_copies) > nodes / 2) return undefined;
  return explainLoss(product.id, stringifySettings(model.settings));
}
