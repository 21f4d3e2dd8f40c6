/** Runs the audit of a cluster: the current risk, the impact of each loss, and the restart plan. */

import { outageTopics, volatileSettings } from '../../src/catalog/products/decisive-settings.ts';
import { createNameResolver } from '../../src/deployment/domain-names.ts';
import { flagInvalidTimers } from '../../src/deployment/failover.ts';
import { parseSteps } from '../../src/deployment/plan/read-steps.ts';
import type { ClusterStatus } from '../../src/deployment/read-status.ts';
import { settingNamed, splitTimers } from '../../src/deployment/timers.ts';
import { decisiveAmong } from '../../src/deployment/unmodeled-settings.ts';
import {
  type CurrentRisk,
  createLossEvaluator,
  currentRisk,
  DOMAIN_KINDS,
  type DomainKind,
  type FailureDomain,
  failureDomains,
  type Impact,
  isOutage,
} from '../../src/engines/audit/impact.ts';
import { changesMembers } from '../../src/engines/audit/plan/plan-model.ts';
import { planRestart, type RestartPlan } from '../../src/engines/audit/restart-batches.ts';
import { type Budget, subBudget } from '../../src/kernel/budget.ts';
import { type Maintenance, planMaintenance } from './maintenance.ts';
import type { AuditRequest } from './schema.ts';

export interface Loss extends FailureDomain, Impact {}

interface Impacts {
  /** Domains whose nodes are all down are omitted. */
  readonly losses: Readonly<Record<DomainKind, readonly Loss[]>>;
  readonly ifDown: Impact | undefined;
}

export interface Audit extends ClusterStatus, Impacts {
  readonly now: CurrentRisk;
  /** The unmodeled settings that can change the effect of a loss. */
  readonly decisiveSettings: readonly string[];
  readonly unusedSettings: readonly string[];
  /** The settings with which a restart can lose data. */
  readonly volatileSettings: readonly string[];
  /** The impacts on `coveredPart` alone; without it, the same as for the cluster. */
  readonly onCoveredPart: Impacts;
  readonly restart: RestartPlan | undefined;
  readonly maintenance: Maintenance | undefined;
  /** The names in `down`, each with the node that it was assumed to mean, if it matched only by its number. */
  readonly downLabels: readonly string[];
}

/** Bounds the search for a plan with fewer batches than the greedy one. */
const RESTART_STEPS = 5_000_000;

/** `earlier` is the audit of the same input with other settings. */
export function audit(status: ClusterStatus, request: AuditRequest, budget: Budget, earlier?: Audit): Audit {
  const { down = [] } = request;
  const { cluster, coveredPart } = status;
  const evaluate = createLossEvaluator(coveredPart === undefined ? cluster : { ...cluster, isIncomplete: false });
  const domains = DOMAIN_KINDS.flatMap((kind) => failureDomains(cluster, kind));
  const lossesOf = (kind: DomainKind): Loss[] =>
    domains
      .filter((domain) => domain.kind === kind && domain.nodes.some((node) => cluster.nodes[node]?.state !== 'down'))
      .map((domain) => ({ ...domain, ...evaluate(domain.nodes, domain.unplaced) }));
  const resolve = createNameResolver(cluster);
  const requested = down.map((name, position) => resolve(name, `down[${position}]`));
  const stopped = requested.flatMap((each) => each.domains);
  const stoppedNodes = stopped.flatMap(({ nodes }) => nodes);
  const losses = { node: lossesOf('node'), host: lossesOf('host'), zone: lossesOf('zone') };
  const ifDown =
    down.length === 0
      ? undefined
      : evaluate(
          stoppedNodes,
          stopped.flatMap(({ unplaced }) => unplaced),
        );
  const onCluster = <Each extends Impact>(impact: Each, lost: readonly number[]): Each => {
    const isUncertain =
      cluster.isIncomplete ||
      mayBreakQuorum(status, new Set(lost).size) ||
      lost.some((node) => cluster.nodes[node]?.hasUnknownLoad === true);
    return isUncertain && !isOutage(impact.outcome) ? { ...impact, outcome: 'unknown' } : impact;
  };
  const lossesOnCluster = (kind: DomainKind): Loss[] => losses[kind].map((loss) => onCluster(loss, loss.nodes));
  const settings = sortSettings(status, request);
  return {
    ...status,
    ...settings,
    now: currentRisk(cluster),
    onCoveredPart: { losses, ifDown },
    losses: { node: lossesOnCluster('node'), host: lossesOnCluster('host'), zone: lossesOnCluster('zone') },
    ifDown: ifDown && onCluster(ifDown, stoppedNodes),
    maintenance: planMaintenance(status, request, budget, earlier?.maintenance),
    downLabels: requested.map(({ label }) => label),
    restart:
      settings.volatileSettings.length > 0 || status.products.some(flagInvalidTimers)
        ? undefined
        : safeRestartPlan(status, budget),
  };
}

function sortSettings(
  { unmodeledSettings, products }: ClusterStatus,
  request: AuditRequest,
): Pick<Audit, 'decisiveSettings' | 'unusedSettings' | 'volatileSettings'> {
  const topics = outageTopics(request.no_write_loss);
  if (parseSteps(request.plan ?? []).some(changesMembers)) topics.push('reconfiguration');
  const decisive = new Set(
    [...unmodeledSettings].flatMap(([id, settings]) =>
      decisiveAmong(products.find((each) => each.id === id) ?? { id }, settings, topics).map(({ name }) => name),
    ),
  );
  for (const product of products.filter(flagInvalidTimers))
    for (const name of Object.keys(splitTimers(product.detector, product.otherSettings).timers)) decisive.add(name);
  const all = new Set([...unmodeledSettings.values()].flatMap(Object.keys));
  const volatile = new Set([...unmodeledSettings].flatMap(([id, settings]) => volatileSettings(id, settings)));
  const boundsPauses = (name: string): boolean =>
    (request.plan ?? request.drain) !== undefined &&
    products.some(({ detector }) => detector && settingNamed(detector, name));
  return {
    decisiveSettings: [...decisive],
    volatileSettings: [...volatile],
    unusedSettings: [...all].filter((name) => !decisive.has(name) && !volatile.has(name) && !boundsPauses(name)),
  };
}

function safeRestartPlan(status: ClusterStatus, budget: Budget): RestartPlan | undefined {
  const { cluster } = status;
  if (cluster.isIncomplete || cluster.nodes.every(({ state }) => state === 'unknown')) return undefined;
  const plan = planRestart(cluster, subBudget(budget, RESTART_STEPS));
  return plan.batches.some((batch) => mayBreakQuorum(status, batch.length)) ? undefined : plan;
}

/** A quorum that the input omits may consist of the listed nodes. */
export function mayBreakQuorum({ cluster, unseenQuorums }: ClusterStatus, failures: number): boolean {
  return unseenQuorums.length > 0 && 2 * failures >= cluster.nodes.length;
}
