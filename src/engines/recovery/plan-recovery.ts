/**
 * Turns a product, version, scenario and topology into recovery commands.
 *
 * The procedures are data (each product's `recovery.yaml`): they are selected by scenario, filtered by version and
 * filled in for the nodes. If the version matters but is unknown, the steps for all versions are returned, each labeled
 * with its version range. A product without a runbook for the scenario gets the generic one, with its own service,
 * ports and checks.
 */

import { fail, renderReceived } from '../../kernel/failure.ts';
import { invariant } from '../../kernel/invariant.ts';
import { assembleCluster, type Cluster, type ClusterNode, type Topology } from './cluster.ts';
import { type DeployedSystem, resolveDeployment } from './deployments.ts';
import { fillTemplate } from './fill-template.ts';
import type { Runbook, RunbookLibrary, RunbookSource, RunbookStep, SystemRunbooks } from './runbook.ts';
import { findScenario, isNamedScenario, type Scenario } from './scenarios.ts';
import { isNewerThanKnown, isWithin, readVersion } from './versions.ts';

export interface PlanRequest {
  readonly system: string;
  readonly scenario: string;
  readonly version?: string | undefined;
  /** How the servers are deployed, e.g. `kubeadm`. */
  readonly deployment?: string | undefined;
  readonly topology?: Topology | undefined;
}

export interface PlannedStep {
  /** Names of the nodes on which to run the step, in order. */
  readonly on: readonly string[];
  readonly action: string;
  readonly kind: RunbookStep['kind'];
  readonly command: string;
  readonly check?: string;
  readonly expect: string;
  /** If the check passes, the remaining steps are unnecessary. */
  readonly endsHere?: true;
  readonly mayFail?: true;
  readonly waitSeconds?: number;
  /** The expected output can appear even without a leader. */
  readonly seesOutage?: true;
  readonly danger?: string;
  /** The version range of the step; set only if the version is unknown. */
  readonly versions?: string;
}

export interface RecoveryPlan {
  readonly system: SystemRunbooks;
  readonly deployed: DeployedSystem;
  readonly scenario: Scenario;
  /** Whether the scenario was inferred from a free-form description. */
  readonly isScenarioGuessed: boolean;
  readonly runbook: Runbook;
  readonly isGeneric: boolean;
  readonly steps: readonly PlannedStep[];
  readonly sources: readonly (RunbookSource & { readonly id: string })[];
  readonly cluster: Cluster;
  /** The steps depend on the version, and it was not given. */
  readonly needsVersion: boolean;
  readonly isNewerThanKnown: boolean;
  /** Whether the survivor was chosen arbitrarily, because the most up-to-date node is unknown. */
  readonly needsLeaderName: boolean;
}

export function planRecovery(request: PlanRequest, library: RunbookLibrary): RecoveryPlan {
  const { generic, failureModeScenarios } = library;
  const deployed = resolveDeployment(library, request.system, request.deployment);
  const { system } = deployed;
  const scenario = escalateIfAllDown(findScenario(request.scenario, failureModeScenarios), request.topology);
  const version = request.version === undefined ? undefined : readVersion(request.version, system);
  const cluster = assembleCluster(system, scenario, request.topology);
  const productRunbook = findRunbook(deployed, scenario);
  const owner = productRunbook === undefined ? generic : system;
  const runbook = productRunbook ?? genericRunbook(generic, deployed, scenario);
  const all = [...stepsOf(owner, runbook, deployed.name), ...rebuildOf(deployed, runbook)];
  const steps = all.filter(
    ({ versions }) => versions === undefined || version === undefined || isWithin(version, versions),
  );
  const planned = mergeIdenticalSteps(
    steps.flatMap((step) => forEachNode(step, system, cluster, version === undefined)),
  );
  return {
    system,
    deployed,
    scenario,
    isScenarioGuessed: !isNamedScenario(request.scenario, failureModeScenarios),
    runbook,
    isGeneric: productRunbook === undefined,
    steps: retargetRemoteSteps(deployed, [...discoverySteps(planned, system, cluster), ...planned]),
    sources: runbook.sources.map((id) => ({ id, ...(owner.sources[id] as RunbookSource) })),
    cluster,
    needsVersion: version === undefined && all.some(({ versions }) => versions !== undefined),
    isNewerThanKnown: version !== undefined && isNewerThanKnown(version, system),
    needsLeaderName:
      request.topology?.leader === undefined && cluster.groups.healthy.length > 1 && all.some(needsLeader),
  };
}

/** Matches a required shell variable, such as `${DATA_DIR:?}`. */
const VARIABLE = '\\$\\{[A-Z_]+:\\?\\}';

/** Returns the initial step that locates the service and its data, for every node whose commands need them. */
function discoverySteps(
  steps: readonly PlannedStep[],
  system: SystemRunbooks,
  cluster: Cluster,
): readonly PlannedStep[] {
  const { place, place_shows: expect, place_needed_by: others = VARIABLE } = system.phrases;
  const needsDiscovery = new RegExp(`${VARIABLE}|${others}`);
  const nodeNames = new Set(
    steps.flatMap(({ on, command, check = '' }) => (needsDiscovery.test(command + check) ? on : [])),
  );
  if (place === undefined || expect === undefined || nodeNames.size === 0) return [];
  const nodes = new Map([...cluster.groups.members, ...cluster.groups.replacement].map((node) => [node.name, node]));
  return mergeIdenticalSteps(
    [...nodeNames].flatMap((name) => {
      const node = nodes.get(name) as ClusterNode;
      const fill = (text: string): string => fillTemplate(text, node, system, cluster);
      const action = 'Find the service and its data; set the printed variables in this shell before continuing';
      return {
        on: [name],
        action,
        kind: 'look' as const,
        command: fill(place).trim(),
        expect: fill(expect),
        seesOutage: true as const,
      };
    }),
  );
}

/** Retargets the steps for deployments that are managed remotely, for example with `kubectl`. */
function retargetRemoteSteps(
  { deployment: { runsAt } }: DeployedSystem,
  steps: readonly PlannedStep[],
): readonly PlannedStep[] {
  return runsAt === undefined
    ? steps
    : mergeIdenticalSteps(
        steps.map((step) => ({ ...step, on: [runsAt] })),
        1,
      );
}

/** Without any survivor, quorum loss becomes `all-down`: only the disks remain. */
function escalateIfAllDown(scenario: Scenario, topology: Topology | undefined): Scenario {
  const isAllDown = topology?.nodes.every(({ name }) => topology.affected.includes(name)) ?? false;
  return scenario === 'quorum-lost' && isAllDown ? 'all-down' : scenario;
}

function findRunbook({ system, name }: DeployedSystem, scenario: string): Runbook | undefined {
  return system.runbooks.find((each) => each.scenario === scenario && each.deployments.includes(name));
}

/** Generic runbooks assume services on machines. Operators and Helm charts need product-specific runbooks. */
function genericRunbook(generic: SystemRunbooks, { system, name }: DeployedSystem, scenario: Scenario): Runbook {
  const runbook = generic.runbooks.find((each) => each.scenario === scenario);
  invariant(runbook !== undefined, `there is no generic runbook for ${scenario}`);
  if (runbook.deployments.includes(name))
    return { ...runbook, never: [...(system.generalNever ?? []), ...runbook.never] };
  const available = [...system.runbooks, ...generic.runbooks]
    .filter(({ deployments }) => deployments.includes(name))
    .map((each) => each.scenario);
  return fail('input/invalid', {
    message: `there is no runbook for ${scenario} of ${system.title} under ${name}`,
    path: 'scenario',
    received: renderReceived(scenario),
    expected: `one of ${[...new Set(available)].join(', ')}`,
    nextStep: `Call it again with scenario="${available[0]}" if that is what happened.`,
  });
}

function stepsOf(owner: SystemRunbooks, { steps, continuesWith }: Runbook, deployment: string): readonly RunbookStep[] {
  if (continuesWith === undefined) return steps;
  const next = owner.runbooks.find((each) => each.scenario === continuesWith && each.deployments.includes(deployment));
  invariant(next !== undefined, `${owner.id} has no runbook for ${continuesWith} under ${deployment}`);
  return [...steps, ...stepsOf(owner, next, deployment)];
}

/** Returns the steps that rebuild the affected node after a generic runbook. */
function rebuildOf({ system, name }: DeployedSystem, { rebuild = [] }: Runbook): readonly RunbookStep[] {
  const productRunbook = system.runbooks.find(
    ({ replacesNode, deployments }) => replacesNode && deployments.includes(name),
  );
  return rebuild.length === 0 || productRunbook === undefined ? rebuild : productRunbook.steps;
}

/** The choice of survivor matters only for destructive steps. */
function needsLeader({ for: group = 'survivor', kind }: RunbookStep): boolean {
  return group === 'survivor' && kind === 'destroy';
}

function forEachNode(
  step: RunbookStep,
  system: SystemRunbooks,
  cluster: Cluster,
  labelVersions: boolean,
): PlannedStep[] {
  const { for: group = 'survivor', atSurvivor = false, action, kind, command, check, expect, danger, versions } = step;
  const [survivor] = cluster.groups.survivor;
  return cluster.groups[group].map((node) => {
    const fill = (text: string): string => fillTemplate(text, node, system, cluster);
    return {
      on: [atSurvivor ? (survivor?.name ?? '') : node.name],
      action: fill(action),
      kind,
      command: fill(command).trim(),
      expect: fill(expect),
      ...(check === undefined ? {} : { check: fill(check).trim() }),
      ...(step.endsHere ? { endsHere: true as const } : {}),
      ...(step.mayFail ? { mayFail: true as const } : {}),
      ...(step.waitSeconds === undefined ? {} : { waitSeconds: step.waitSeconds }),
      ...(step.seesOutage ? { seesOutage: true as const } : {}),
      ...(danger === undefined ? {} : { danger: fill(danger) }),
      ...(versions === undefined || !labelVersions ? {} : { versions }),
    };
  });
}

/** Merges consecutive steps that differ only in their nodes. `nodesMax` limits the nodes listed per step. */
function mergeIdenticalSteps(
  steps: readonly PlannedStep[],
  nodesMax = Number.POSITIVE_INFINITY,
): readonly PlannedStep[] {
  const merged: PlannedStep[] = [];
  for (const step of steps) {
    const last = merged.at(-1);
    const isIdentical =
      last !== undefined && JSON.stringify({ ...last, on: [] }) === JSON.stringify({ ...step, on: [] });
    if (isIdentical) merged[merged.length - 1] = { ...last, on: [...last.on, ...step.on].slice(0, nodesMax) };
    else merged.push(step);
  }
  return merged;
}
