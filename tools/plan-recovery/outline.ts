/** Declines a request for which no commands are known to be safe, and says why. */

import { findProduct, isUnmodeledProduct } from '../../src/catalog/products/catalog.ts';
import { RUNBOOK_LIBRARY } from '../../src/catalog/products/runbook-library.ts';
import { JOINED_NAMES } from '../../src/engines/recovery/cluster.ts';
import { escalateIfAllDown, type PlanRequest, planRecovery } from '../../src/engines/recovery/plan-recovery.ts';
import { REBUILDS } from '../../src/engines/recovery/scenarios.ts';
import { attempt } from '../../src/kernel/failure.ts';
import { formatList } from '../../src/kernel/format.ts';
import { arg, type Text, text } from '../../src/kernel/text.ts';
import type { Refusal } from './answer.ts';
import { noHealthyCopyReport, noRunbookReport } from './fixed-outlines.ts';
import { isSingleNode } from './read-scenario.ts';
import type { AnsweredRecoveryReport } from './schema.ts';
import { hasSingleNodeRunbook, isExcluded } from './scope.ts';

/** Returns undefined if the request has a runbook, or an error that the caller must fix. */
export function outlineReport(request: PlanRequest): AnsweredRecoveryReport | undefined {
  if (rebuildsEveryNode(request)) return noHealthyCopyReport(request);
  const refusal = reasonToDecline(request);
  return refusal && noRunbookReport(request, refusal);
}

function reasonToDecline(request: PlanRequest): Refusal | undefined {
  const { system, deployment, version, topology } = request;
  if (lacksSingleNodeRunbook(request))
    return {
      reason: 'a single node has no peer to recover from, so no runbook applies',
      remedy: text`If there are more members, list them all in ${arg('topology.nodes')}.`,
    };
  if (isUnmodeledProduct(system, 'recovery')) return { reason: `there is no runbook for ${system}` };
  const otherDeployment = (covered: Text = ''): Refusal => ({
    reason: `no runbook covers this case in this deployment (${deployment ?? system}), and commands for another deployment could destroy data`,
    remedy: text`Prefer the procedure of your distribution or operator${covered}.`,
  });
  if (isExcluded(request)) return otherDeployment();
  const product = findProduct(system, 'recovery');
  const plan = attempt(() => planRecovery(request, RUNBOOK_LIBRARY));
  if (plan.ok || product === undefined) return undefined;
  const { code, path, message } = plan.failure;
  if (message === JOINED_NAMES)
    return {
      reason: 'a node name contains a comma, so the number of nodes is unclear',
      remedy: text`List each node separately in ${arg('topology.nodes')}.`,
    };
  if (path === 'scenario')
    return product.runbooks.some(({ scenario }) => scenario === request.scenario)
      ? otherDeployment()
      : {
          reason: `there is no runbook for the scenario "${request.scenario}" in ${product.title}${deployment === undefined ? '' : ` under ${deployment}`}`,
        };
  if (path === 'system' || path === 'deployment')
    return otherDeployment(
      text`. Commands exist for ${arg('deployment')} ${formatList(Object.keys(product.deployments), 'or')}`,
    );
  if (path === 'version' && /\d/.test(version ?? ''))
    return {
      reason: `there is no runbook for ${product.title} ${version}, because the commands require ${product.versions[0]} or newer`,
    };
  if (path !== 'topology.affected') return undefined;
  if (code === 'input/missing')
    return { reason: 'the runbook depends on which node is affected', remedy: text`Set ${arg('topology.affected')}.` };
  return topology?.nodes.length === 2
    ? { reason: `the runbook needs a majority of healthy nodes, and ${message}` }
    : undefined;
}

/** A misspelled product is excluded, because it must remain an error. */
export function lacksSingleNodeRunbook(request: PlanRequest): boolean {
  const { system, scenario, topology } = request;
  const isProduct = isUnmodeledProduct(system, 'recovery') || attempt(() => RUNBOOK_LIBRARY.resolveProduct(system)).ok;
  return isSingleNode(request) && isProduct && !hasSingleNodeRunbook(system, escalateIfAllDown(scenario, topology));
}

export function rebuildsEveryNode({ scenario, topology }: PlanRequest): boolean {
  if (topology === undefined || topology.nodes.length < 2) return false;
  return REBUILDS.includes(scenario) && topology.nodes.every(({ name }) => topology.affected.includes(name));
}
