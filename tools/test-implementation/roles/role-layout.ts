/** Names and numbers the nodes of the roles in a test file, for Maelstrom nodes and servers alike. */

import {
  type DeployedCluster,
  type DeployedNode,
  type Deployment,
  isClientName,
} from '../../../src/engines/harness/deployment.ts';
import { clientNodes, type Role } from '../../../src/engines/harness/roles.ts';
import { CLIENT, FOLLOWER, LEADER } from '../../../src/engines/harness/scenario.ts';
import { defined } from '../../../src/kernel/defined.ts';
import { fail, renderReceived } from '../../../src/kernel/failure.ts';
import { NODES_MAX } from '../../testing/schema.ts';
import type { RoleFields } from './role-fields.ts';

export interface RoleLayout extends DeployedCluster {
  readonly roles: readonly Role[];
  readonly deployment: Deployment;
}

interface FileOptions extends Pick<Deployment, 'directory' | 'commands'> {
  readonly fileName: string;
  /** A valid `roles` field, for errors. */
  readonly example: string;
  /** The names that this kind of file reserves, in addition to those of scenarios. */
  readonly reserved: readonly string[];
}

export function layOutRoles<Fields extends RoleFields>(
  fields: Readonly<Record<string, Fields>>,
  options: FileOptions & { readonly commandsOf: (role: Fields) => Omit<DeployedNode, 'isSpare'> },
): RoleLayout {
  const { directory, commands, commandsOf } = options;
  const nodes: string[] = [];
  const deployed: DeployedNode[] = [];
  const roles = Object.entries(fields).map(([name, role]): Role => {
    const { count, spare } = role;
    if (spare > count)
      failOnRoles(
        options,
        `gives ${name} more spare nodes than nodes`,
        `spare: ${spare}`,
        `count includes the spare nodes, e.g. count: ${count + spare}, spare: ${spare}`,
      );
    const commandIndexes = commandsOf(role);
    const indexes = Array.from({ length: count }, (_, index) => {
      deployed.push({ ...commandIndexes, isSpare: index >= count - spare });
      return nodes.push(`${name}${index}`) - 1;
    });
    return { name, nodes: indexes, servesClients: role.clients, isFaultTarget: role.faults };
  });
  const cluster = { nodes, roles, deployment: { directory, commands, nodes: deployed, targets: {} } };
  validateCluster(cluster, options);
  return cluster;
}

function validateCluster(cluster: RoleLayout, options: FileOptions): void {
  const { nodes, roles, deployment } = cluster;
  if (nodes.length > NODES_MAX)
    failOnRoles(options, 'has too many nodes', String(nodes.length), `at most ${NODES_MAX} nodes in all roles`);
  if (clientNodes(cluster).every((node) => deployment.nodes[node]?.isSpare))
    failOnRoles(
      options,
      'has no node that serves clients from the start',
      undefined,
      'a role without clients: false, with more nodes than spare nodes',
    );
  const reserved = [LEADER, FOLLOWER, CLIENT, ...options.reserved];
  const names = [...roles.map(({ name }) => name), ...nodes];
  for (const [index, name] of names.entries()) {
    if (reserved.includes(name) || isClientName(name, cluster))
      failOnRoles(
        options,
        'uses a reserved name',
        renderReceived(name),
        `a role name other than ${reserved.join(', ')} and c, whose nodes would be named like clients`,
      );
    if (names.indexOf(name) < index)
      failOnRoles(
        options,
        'gives two nodes or roles the same name',
        renderReceived(name),
        'role names that do not end in a digit, because a node is named after its role and its index',
      );
  }
}

export function failOnRoles(
  { fileName, example }: Pick<FileOptions, 'fileName' | 'example'>,
  problem: string,
  received: string | undefined,
  expected: string,
): never {
  return fail('input/invalid', {
    message: `${fileName} ${problem}`,
    path: 'field roles',
    ...defined({ received }),
    expected,
    nextStep: `For example: ${example}`,
  });
}

export function rejectOtherSize(requested: number, nodes: number, fileName: string): void {
  if (requested === nodes) return;
  fail('input/conflict', {
    message: `the test has ${requested} nodes, but the roles of ${fileName} have ${nodes}`,
    path: 'nodes',
    received: String(requested),
    expected: String(nodes),
    nextStep: 'Remove nodes from the call or the scenario, and set count in each role.',
  });
}
