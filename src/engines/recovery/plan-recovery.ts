/**
 * From a system, its version, what went wrong and who its nodes are to the commands that bring it back.
 *
 * Nothing is found out here: the procedures are data (`recovery.yaml` of each system), chosen by scenario, cut to the version
 * and filled in for the nodes. Where the version decides and is unknown, the steps of all versions are given, each with
 * those that it is for. A system without a procedure of its own for a scenario gets the general one with its own
 * service, ports and checks.
 */

import { fail, renderReceived } from '../../kernel/failure.ts';
import { invariant } from '../../kernel/invariant.ts';
import { assembleCluster, type Cluster, type ClusterNode, type Topology } from './cluster.ts';
import { type DeployedSystem, deploySystem } from './deployments.ts';
import { fillTemplate } from './fill-template.ts';
import type { Runbook, RunbookLibrary, RunbookSource, RunbookStep, SystemRunbooks } from './runbook.ts';
import { findScenario, isNamedScenario, type Scenario } from './scenarios.ts';
import { isNewerThanKnown, isWithin, readVersion } from './versions.ts';

export interface RecoveryQuestion {
  readonly system: string;
  readonly scenario: string;
  readonly version?: string | undefined;
  /** What runs the servers, e.g. `kubeadm`. */
  readonly deployment?: string | undefined;
  readonly topology?: Topology | undefined;
}

export interface PlannedStep {
  /** Names of the nodes on which it is run, in this order. */
  readonly on: readonly string[];
  readonly action: string;
  readonly kind: RunbookStep['kind'];
  readonly command: string;
  readonly check?: string;
  readonly expect: string;
  /** If the check passes, the steps after it are not needed. */
  readonly endsHere?: true;
  readonly mayFail?: true;
  readonly waitSeconds?: number;
  /** What is expected may be seen without a leader. */
  readonly seesOutage?: true;
  readonly danger?: string;
  /** Releases that it is for, where the version is not known. */
  readonly versions?: string;
}

export interface RecoveryPlan {
  readonly system: SystemRunbooks;
  readonly deployed: DeployedSystem;
  readonly scenario: Scenario;
  /** It was taken from a description, and may be another. */
  readonly isScenarioGuessed: boolean;
  readonly runbook: Runbook;
  readonly isGeneral: boolean;
  readonly steps: readonly PlannedStep[];
  readonly sources: readonly (RunbookSource & { readonly id: string })[];
  readonly cluster: Cluster;
  /** The steps depend on the version, and it was not given. */
  readonly asksForVersion: boolean;
  readonly isNewerThanKnown: boolean;
  /** A survivor was chosen for lack of a better knowledge of who is the most up to date. */
  readonly asksForLeader: boolean;
}

export function planRecovery(question: RecoveryQuestion, library: RunbookLibrary): RecoveryPlan {
  const { generic, failureModeScenarios } = library;
  const deployed = deploySystem(library, question.system, question.deployment);
  const { system } = deployed;
  const scenario = unlessAllAreDown(findScenario(question.scenario, failureModeScenarios), question.topology);
  const version = question.version === undefined ? undefined : readVersion(question.version, system);
  const cluster = assembleCluster(system, scenario, question.topology);
  const own = findRunbook(deployed, scenario);
  const home = own === undefined ? generic : system;
  const runbook = own ?? generalRunbook(generic, deployed, scenario);
  const all = [...stepsOf(home, runbook, deployed.name), ...rebuildOf(deployed, runbook)];
  const steps = all.filter(
    ({ versions }) => versions === undefined || version === undefined || isWithin(version, versions),
  );
  const planned = joinAlike(steps.flatMap((step) => forEachNode(step, system, cluster, version === undefined)));
  return {
    system,
    deployed,
    scenario,
    isScenarioGuessed: !isNamedScenario(question.scenario, failureModeScenarios),
    runbook,
    isGeneral: own === undefined,
    steps: atWorkstation(deployed, [...findPlace(planned, system, cluster), ...planned]),
    sources: runbook.sources.map((id) => ({ id, ...(home.sources[id] as RunbookSource) })),
    cluster,
    asksForVersion: version === undefined && all.some(({ versions }) => versions !== undefined),
    isNewerThanKnown: version !== undefined && isNewerThanKnown(version, system),
    asksForLeader:
      question.topology?.leader === undefined && cluster.groups.healthy.length > 1 && all.some(needsLeader),
  };
}

/** Shell variables that a command refuses to run without. */
const VARIABLE = '\\$\\{[A-Z_]+:\\?\\}';

/** Where the service and its data are is looked up before anything else, on every node whose commands need to know. */
function findPlace(steps: readonly PlannedStep[], system: SystemRunbooks, cluster: Cluster): readonly PlannedStep[] {
  const { place, place_shows: expect, place_needed_by: others = VARIABLE } = system.phrases;
  const needsPlace = new RegExp(`${VARIABLE}|${others}`);
  const needing = new Set(steps.flatMap(({ on, command, check = '' }) => (needsPlace.test(command + check) ? on : [])));
  if (place === undefined || expect === undefined || needing.size === 0) return [];
  const nodes = new Map([...cluster.groups.members, ...cluster.groups.replacement].map((node) => [node.name, node]));
  return joinAlike(
    [...needing].flatMap((name) => {
      const node = nodes.get(name) as ClusterNode;
      const fill = (text: string): string => fillTemplate(text, node, system, cluster);
      const action = 'Find the service and its data; set what this prints in the same shell before the next steps';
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

/** Some clusters are managed from anywhere, by `kubectl` for one. */
function atWorkstation(
  { deployment: { runsAt } }: DeployedSystem,
  steps: readonly PlannedStep[],
): readonly PlannedStep[] {
  return runsAt === undefined
    ? steps
    : joinAlike(
        steps.map((step) => ({ ...step, on: [runsAt] })),
        1,
      );
}

/** Without a survivor there is no majority to replace: the disks are what is left. */
function unlessAllAreDown(scenario: Scenario, topology: Topology | undefined): Scenario {
  const isAllDown = topology?.nodes.every(({ name }) => topology.affected.includes(name)) ?? false;
  return scenario === 'quorum-lost' && isAllDown ? 'all-down' : scenario;
}

function findRunbook({ system, name }: DeployedSystem, scenario: string): Runbook | undefined {
  return system.runbooks.find((each) => each.scenario === scenario && each.deployments.includes(name));
}

/** The general ones are for services on machines; what an operator or a chart looks after needs its own. */
function generalRunbook(generic: SystemRunbooks, { system, name }: DeployedSystem, scenario: Scenario): Runbook {
  const found = generic.runbooks.find((each) => each.scenario === scenario);
  invariant(found !== undefined, `there is no general runbook for ${scenario}`);
  if (found.deployments.includes(name)) return { ...found, never: [...(system.generalNever ?? []), ...found.never] };
  const known = [...system.runbooks, ...generic.runbooks]
    .filter(({ deployments }) => deployments.includes(name))
    .map((each) => each.scenario);
  return fail('input/invalid', {
    message: `there is no runbook for ${scenario} of ${system.title} under ${name}`,
    path: 'scenario',
    received: renderReceived(scenario),
    expected: `one of ${[...new Set(known)].join(', ')}`,
    nextStep: `Call it again with scenario="${known[0]}" if that is what happened.`,
  });
}

function stepsOf(home: SystemRunbooks, { steps, continuesWith }: Runbook, deployment: string): readonly RunbookStep[] {
  if (continuesWith === undefined) return steps;
  const next = home.runbooks.find((each) => each.scenario === continuesWith && each.deployments.includes(deployment));
  invariant(next !== undefined, `${home.id} has no runbook for ${continuesWith} under ${deployment}`);
  return [...steps, ...stepsOf(home, next, deployment)];
}

/** How the affected node is filled anew after a general runbook. */
function rebuildOf({ system, name }: DeployedSystem, { rebuild = [] }: Runbook): readonly RunbookStep[] {
  const own = system.runbooks.find(({ replacesNode, deployments }) => replacesNode && deployments.includes(name));
  return rebuild.length === 0 || own === undefined ? rebuild : own.steps;
}

/** Only what changes something turns on the right choice of the survivor. */
function needsLeader({ for: group = 'survivor', kind }: RunbookStep): boolean {
  return group === 'survivor' && kind === 'destroy';
}

function forEachNode(
  step: RunbookStep,
  system: SystemRunbooks,
  cluster: Cluster,
  tellsVersions: boolean,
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
      ...(versions === undefined || !tellsVersions ? {} : { versions }),
    };
  });
}

/** One step for all nodes on which the same is done; `nodesMax` limits how many are named. */
function joinAlike(steps: readonly PlannedStep[], nodesMax = Number.POSITIVE_INFINITY): readonly PlannedStep[] {
  const joined: PlannedStep[] = [];
  for (const step of steps) {
    const last = joined.at(-1);
    const isAlike = last !== undefined && JSON.stringify({ ...last, on: [] }) === JSON.stringify({ ...step, on: [] });
    if (isAlike) joined[joined.length - 1] = { ...last, on: [...last.on, ...step.on].slice(0, nodesMax) };
    else joined.push(step);
  }
  return joined;
}
