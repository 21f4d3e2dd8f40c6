/** A problem after its deployment has been read, and what that deployment survives. */

import { nodesAtSites } from '../../src/catalog/products/nodes-at-sites.ts';
import { completeLayout } from '../../src/deployment/complete-layout.ts';
import {
  type DeployedProduct,
  type Deployment,
  statedSettings,
  withoutSettings,
  withSettings,
} from '../../src/deployment/deployment.ts';
import { analyzeDeployment, type DeploymentAnalysis } from '../../src/deployment/survival/analysis.ts';
import {
  type SurvivalRequest,
  type SurvivalRequirements,
  survivalRequest,
} from '../../src/deployment/survival/request.ts';
import type { SettingValues } from '../../src/engines/protocols/settings.ts';
import { attempt } from '../../src/kernel/failure.ts';
import type { DescribedNode } from '../../src/runtime/schemas/cluster.ts';
import type { DistributedProblem } from '../../src/runtime/schemas/problem.ts';

export type Problem = Omit<DistributedProblem, 'system' | 'settings'> & {
  readonly product?: DeployedProduct | undefined;
  /** The members with their roles. They do not apply to a design of another size. */
  /** The sentences in which the reader states its assumptions. A solution to this problem may repeat them. */
  readonly readingNotes?: readonly string[];
  readonly members?: DescribedNode[] | undefined;
};

export type ProductProblem = Problem & { readonly product: DeployedProduct };

export function hasProduct<Each extends Problem>(problem: Each): problem is Each & ProductProblem {
  return problem.product !== undefined;
}

export function deploymentOf({ product, members, nodes, sites }: Problem): Deployment {
  const size = nodesAtSites(sites, nodes, 'nodes');
  const listed = members?.length === size ? members : undefined;
  return completeLayout({ product, nodes: listed, node_count: nodes, sites }).deployment;
}

export function requestOf(
  problem: Problem,
  requirements: SurvivalRequirements = { down: problem.down },
): SurvivalRequest {
  const isByzantine = problem.product === undefined && problem.network_assumptions?.byzantine_tolerance === true;
  return { ...survivalRequest(deploymentOf(problem), requirements), ...(isByzantine && { fault_model: 'byzantine' }) };
}

/** Undefined if the problem has no sites, failed nodes or product. */
export function situationOf(problem: Problem): DeploymentAnalysis | undefined {
  return (problem.sites ?? problem.down ?? problem.product) === undefined
    ? undefined
    : analyzeDeployment(requestOf(problem));
}

/** As the product's configuration file has them, if the tools read that form as the same settings. */
export function nativeSettingsOf({ product }: ProductProblem): SettingValues | undefined {
  const stated = statedSettings(product, ['given', 'implied']);
  const native = product.nativeSettings?.(stated) ?? stated;
  const isSame = attempt(
    () =>
      JSON.stringify(withSettings(withoutSettings(product, Object.keys(stated)), native).values) ===
      JSON.stringify(product.values),
  );
  const all = { ...(isSame.ok && isSame.value ? native : stated), ...product.otherSettings };
  return Object.keys(all).length === 0 ? undefined : all;
}
