/** Loads a test file of Maelstrom nodes, and merges it with the arguments of the call. */

import {
  type DeployedCluster,
  type DeployedNode,
  type Deployment,
  faultTargets,
  isClientName,
} from '../../../src/engines/harness/deployment.ts';
import { type FaultKind, preferredFaultName, resolveFaultName } from '../../../src/engines/harness/faults/kinds.ts';
import { clientNodes, nodesNamed, type Role } from '../../../src/engines/harness/roles.ts';
import { CLIENT, FOLLOWER, LEADER } from '../../../src/engines/harness/scenario.ts';
import { createServices } from '../../../src/engines/harness/services.ts';
import { closestName } from '../../../src/kernel/closest-name.ts';
import { defined } from '../../../src/kernel/defined.ts';
import { fail, renderReceived } from '../../../src/kernel/failure.ts';
import { createPrng } from '../../../src/kernel/prng.ts';
import type { Programs } from '../../../src/kernel/programs.ts';
import type { TestFile } from '../../../src/kernel/server-services.ts';
import { splitShellWords } from '../../../src/kernel/shell-words.ts';
import { checkDocument } from '../../../src/runtime/registry/check-input.ts';
import { workloadBeside } from '../load-workload.ts';
import { NODES_MAX, type TestRequest } from '../schema.ts';
import { describesNodes } from './describes-nodes.ts';
import { NODE_FILE_ARGUMENTS, type NodeFileContent, nodeFileSchema } from './node-file-schema.ts';

export interface NodeFile {
  readonly cluster: DeployedCluster & { readonly deployment: Deployment };
  /** The arguments that the file sets. */
  readonly settings: Partial<TestRequest>;
}

/** With `nodeFile`, the request has the file's first command as `program`, and no `file`. */
export interface NodeRequest extends TestRequest {
  readonly nodeFile?: NodeFile | undefined;
}

const EXAMPLE = 'roles: { front: { program: ./front.mjs }, shard: { program: ./shard.mjs, count: 2, clients: false } }';

/** Returns any other request unchanged, also one whose file describes servers. */
export async function loadNodeFile(
  request: TestRequest,
  { programs, providedArguments = [] }: { readonly programs: Programs; readonly providedArguments?: readonly string[] },
): Promise<NodeRequest> {
  const { file, program, server, client, store, scenario, replay, schedules } = request;
  if (file === undefined || (program ?? server ?? client ?? store) !== undefined) return request;
  const source = await programs.servers?.readTestFile({ file });
  if (source === undefined || !describesNodes(source.document)) return request;
  const content = checkDocument(nodeFileSchema, source.document, {
    name: source.name,
    nextStep: `For example: ${EXAMPLE}`,
  });
  const cluster = clusterOf(content, source);
  const nodes = cluster.nodes.length;
  const requested = (scenario ?? replay?.simulation?.scenario)?.nodes;
  rejectOtherSize(requested ?? (providedArguments.includes('nodes') ? request.nodes : nodes), nodes, source.name);
  const settings: Partial<TestRequest> = defined(
    Object.fromEntries(NODE_FILE_ARGUMENTS.map((name) => [name, content[name]])),
  );
  if (content.workload !== undefined) settings.workload = workloadBeside(source, content.workload);
  const isSearch = (scenario ?? replay) === undefined;
  const isInherited = (name: string): boolean =>
    !providedArguments.includes(name) && (name !== 'seconds' || (isSearch && schedules === undefined));
  const fileFaults = content.faults?.map((fault) => (typeof fault === 'string' ? fault : fault.kind));
  return {
    ...request,
    ...Object.fromEntries(Object.entries(settings).filter(([name]) => isInherited(name))),
    faults: request.faults ?? (isSearch ? fileFaults && [...new Set(fileFaults)] : undefined),
    file: undefined,
    program: [...(cluster.deployment.commands[0] ?? [])],
    nodes,
    nodes_min: nodes,
    nodeFile: { cluster, settings },
  };
}

function clusterOf(content: NodeFileContent, { name: fileName, directory }: TestFile): NodeFile['cluster'] {
  const commands: string[][] = [];
  const indexOf = (command: NodeFileContent['roles'][string]['program']): number => {
    const words = typeof command === 'string' ? [...splitShellWords(command)] : command.map(String);
    const index = commands.findIndex((each) => JSON.stringify(each) === JSON.stringify(words));
    return index >= 0 ? index : commands.push(words) - 1;
  };
  const nodes: string[] = [];
  const deployed: DeployedNode[] = [];
  const roles = Object.entries(content.roles).map(([name, role]): Role => {
    const { count, spare, program, upgrade } = role;
    if (spare > count)
      failOnRoles(
        `${fileName} gives ${name} more spare nodes than nodes`,
        `spare: ${spare}`,
        `count includes the spare nodes, e.g. count: ${count + spare}, spare: ${spare}`,
      );
    const commandIndexes = { program: indexOf(program), upgrade: upgrade === undefined ? undefined : indexOf(upgrade) };
    const indexes = Array.from({ length: count }, (_, index) => {
      deployed.push({ ...commandIndexes, isSpare: index >= count - spare });
      return nodes.push(`${name}${index}`) - 1;
    });
    return { name, nodes: indexes, servesClients: role.clients, isFaultTarget: role.faults };
  });
  const cluster = { nodes, roles, deployment: { directory, commands, nodes: deployed, targets: {} } };
  validateCluster(cluster, fileName);
  return { ...cluster, deployment: { ...cluster.deployment, targets: targetsOf(content, cluster, fileName) } };
}

function validateCluster(cluster: NodeFile['cluster'], fileName: string): void {
  const { nodes, roles = [], deployment } = cluster;
  if (nodes.length > NODES_MAX)
    failOnRoles(`${fileName} has too many nodes`, String(nodes.length), `at most ${NODES_MAX} nodes in all roles`);
  if (clientNodes(cluster).every((node) => deployment.nodes[node]?.isSpare))
    failOnRoles(
      `${fileName} has no node that serves clients from the start`,
      undefined,
      'a role without clients: false, with more nodes than spare nodes',
    );
  const reserved = [LEADER, FOLLOWER, CLIENT, ...createServices(createPrng(0)).keys()];
  const names = [...roles.map(({ name }) => name), ...nodes];
  for (const [index, name] of names.entries()) {
    if (reserved.includes(name) || isClientName(name, cluster))
      failOnRoles(
        `${fileName} uses a reserved name`,
        renderReceived(name),
        `a role name other than ${reserved.join(', ')} and c, whose nodes would be named like clients`,
      );
    if (names.indexOf(name) < index)
      failOnRoles(
        `${fileName} gives two nodes or roles the same name`,
        renderReceived(name),
        'role names that do not end in a digit, because a node is named after its role and its index',
      );
  }
}

function failOnRoles(message: string, received: string | undefined, expected: string): never {
  return fail('input/invalid', {
    message,
    path: 'field roles',
    ...defined({ received }),
    expected,
    nextStep: `For example: ${EXAMPLE}`,
  });
}

/** The entries of one kind add up. An entry without a target stands for the default targets. */
function targetsOf(
  { faults = [] }: NodeFileContent,
  cluster: DeployedCluster,
  fileName: string,
): Deployment['targets'] {
  const entries = faults.map((fault) => (typeof fault === 'string' ? { kind: fault, target: undefined } : fault));
  const targets: Partial<Record<FaultKind, readonly number[]>> = {};
  for (const { kind: name, target } of entries) {
    const kind = resolveFaultName(name);
    const nodes = target === undefined ? faultTargets(cluster, kind) : namedTargets(cluster, kind, target, fileName);
    targets[kind] = [...new Set([...(targets[kind] ?? []), ...nodes])].sort((a, b) => a - b);
  }
  return targets;
}

function namedTargets(cluster: DeployedCluster, kind: FaultKind, target: string, fileName: string): readonly number[] {
  const isPossible = (node: number): boolean =>
    (kind !== 'start' && kind !== 'upgrade') || faultTargets(cluster, kind).includes(node);
  const nodes = nodesNamed(cluster, target);
  if (nodes.some(isPossible)) return nodes;
  const names = [...(cluster.roles ?? []).map(({ name }) => name), ...cluster.nodes];
  const possible = names.filter((name) => nodesNamed(cluster, name).some(isPossible));
  const lack = kind === 'start' ? 'has no spare node' : 'has no upgrade command';
  const example = closestName(target, possible) ?? possible[0];
  return fail('input/invalid', {
    message: `${fileName} has a fault whose target ${nodes.length === 0 ? 'is no node and no role' : lack}`,
    path: 'field faults',
    received: renderReceived(target),
    ...(example !== undefined && { expected: `one of ${possible.join(', ')}` }),
    nextStep:
      example === undefined
        ? `For example: ${ROLE_EXAMPLES[kind === 'start' ? kind : 'upgrade']}`
        : `For example: target: ${example}`,
  });
}

const ROLE_EXAMPLES = {
  start: 'roles: { node: { program: ./node.mjs, count: 4, spare: 1 } }',
  upgrade: 'roles: { node: { program: ./v1.mjs, count: 3, upgrade: ./v2.mjs } }',
} as const;

function rejectOtherSize(requested: number, nodes: number, fileName: string): void {
  if (requested === nodes) return;
  fail('input/conflict', {
    message: `the test has ${requested} nodes, but the roles of ${fileName} have ${nodes}`,
    path: 'nodes',
    received: String(requested),
    expected: String(nodes),
    nextStep: 'Remove nodes from the call or the scenario, and set count in each role.',
  });
}

/** Rejects a requested fault that no node of the cluster can be the target of. */
export function rejectFaultsWithoutTargets(cluster: DeployedCluster, kinds: readonly FaultKind[]): void {
  const kind = kinds.find((each) => faultTargets(cluster, each).length === 0);
  if (kind === undefined) return;
  const name = preferredFaultName(kind);
  const isDeclared = kind === 'start' || kind === 'upgrade';
  const need = kind === 'start' ? 'a spare node' : 'an upgrade command';
  fail('input/conflict', {
    message: isDeclared
      ? `the fault ${name} needs a test file with ${need}`
      : `every role is spared from the fault ${name}`,
    path: 'faults',
    received: name,
    nextStep: isDeclared
      ? `For example: ${ROLE_EXAMPLES[kind]}`
      : `Name a target in the test file: faults: [{ kind: ${name}, target: ${cluster.nodes[0]} }]`,
  });
}
