/** Resolves the named targets of faults, and rejects faults that have no target. */

import { type DeployedCluster, faultTargets } from '../../../src/engines/harness/deployment.ts';
import { type FaultKind, preferredFaultName } from '../../../src/engines/harness/faults/kinds.ts';
import { nodesNamed } from '../../../src/engines/harness/roles.ts';
import { closestName } from '../../../src/kernel/closest-name.ts';
import { fail, renderReceived } from '../../../src/kernel/failure.ts';

/** The key of a role's command, for the examples in errors. */
type CommandKey = 'program' | 'server';

export function namedTargets(
  cluster: DeployedCluster,
  kind: FaultKind,
  target: string,
  fileName: string,
  key: CommandKey,
): readonly number[] {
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
    nextStep: example === undefined ? `For example: ${exampleRole(kind, key)}` : `For example: target: ${example}`,
  });
}

/** Rejects a requested fault that no node of the cluster can be the target of. */
export function rejectFaultsWithoutTargets(
  cluster: DeployedCluster,
  kinds: readonly FaultKind[],
  key: CommandKey = 'program',
): void {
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
      ? `For example: ${exampleRole(kind, key)}`
      : `Name a target in the test file: faults: [{ kind: ${name}, target: ${cluster.nodes[0]} }]`,
  });
}

function exampleRole(kind: FaultKind, key: CommandKey): string {
  return kind === 'start'
    ? `roles: { node: { ${key}: ./node.mjs, count: 4, spare: 1 } }`
    : `roles: { node: { ${key}: ./v1.mjs, count: 3, upgrade: ./v2.mjs } }`;
}
