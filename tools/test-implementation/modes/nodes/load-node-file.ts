/** Loads a test file of Maelstrom nodes, and merges it with the arguments of the call. */

import { type DeployedCluster, type Deployment, faultTargets } from '../../../../src/engines/harness/deployment.ts';
import { type FaultKind, resolveFaultName } from '../../../../src/engines/harness/faults/kinds.ts';
import { createServices } from '../../../../src/engines/harness/maelstrom-services.ts';
import { defined } from '../../../../src/kernel/defined.ts';
import { createPrng } from '../../../../src/kernel/prng.ts';
import type { TestFile } from '../../../../src/kernel/server-services.ts';
import { splitShellWords } from '../../../../src/kernel/shell-words.ts';
import { checkDocument } from '../../../../src/runtime/registry/check-input.ts';
import type { TestRequest } from '../../../testing/schema.ts';
import { workloadBeside } from '../../load-workload.ts';
import { layOutRoles, type RoleLayout, rejectOtherSize } from '../../roles/role-layout.ts';
import { namedTargets } from '../../roles/role-targets.ts';
import { NODE_FILE_ARGUMENTS, type NodeFileContent, nodeFileSchema } from './node-file-schema.ts';

export interface NodeFile {
  readonly cluster: RoleLayout;
  /** The arguments that the file sets. */
  readonly settings: Partial<TestRequest>;
}

/** With `nodeFile`, the request has the file's first command as `program`, and no `file`. */
export interface NodeRequest extends TestRequest {
  readonly nodeFile?: NodeFile | undefined;
}

const EXAMPLE = 'roles: { front: { program: ./front.mjs }, shard: { program: ./shard.mjs, count: 2, clients: false } }';

export function loadNodeFile(
  source: TestFile,
  request: TestRequest,
  providedArguments: readonly string[] = [],
): NodeRequest {
  const { scenario, replay, schedules } = request;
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
  const cluster = layOutRoles(content.roles, {
    fileName,
    directory,
    commands,
    example: EXAMPLE,
    reserved: [...createServices(createPrng(0)).keys()],
    commandsOf: ({ program, upgrade }) => ({
      program: indexOf(program),
      upgrade: upgrade === undefined ? undefined : indexOf(upgrade),
    }),
  });
  return { ...cluster, deployment: { ...cluster.deployment, targets: targetsOf(content, cluster, fileName) } };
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
    const nodes =
      target === undefined ? faultTargets(cluster, kind) : namedTargets(cluster, kind, target, fileName, 'program');
    targets[kind] = [...new Set([...(targets[kind] ?? []), ...nodes])].sort((a, b) => a - b);
  }
  return targets;
}
