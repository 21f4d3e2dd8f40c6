/** Loads the roles of a test file of servers. */

import { deployedNode } from '../../../../src/engines/harness/deployment.ts';
import type { ServerRole } from '../../../../src/engines/harness/drivers/servers/server-plan.ts';
import { renderReceived } from '../../../../src/kernel/failure.ts';
import { itemAt } from '../../../../src/kernel/invariant.ts';
import type { TestFile } from '../../../../src/kernel/server-services.ts';
import { failOnRoles, layOutRoles, type RoleLayout } from '../../roles/role-layout.ts';
import { type ReadTemplate, toCommands, toProcesses, toSpec } from './server-spec.ts';
import type { FileRole, TestFileContent } from './test-file-schema.ts';

const EXAMPLE =
  'roles: { shard: { server: "./shard {port}", count: 2, clients: false }, ' +
  'front: { server: "./front {port} {role(shard):{cluster}}", client: "./client {address}" } }';

type Reject = (problem: string, received: string, expected: string) => never;

export function loadRoles(
  content: TestFileContent,
  { name: fileName, directory }: TestFile,
  readTemplate: ReadTemplate,
): { readonly layout: RoleLayout; readonly roles: ServerRole[] } | undefined {
  if (content.roles === undefined) return undefined;
  const file = { fileName, example: EXAMPLE };
  const reject: Reject = (problem, received, expected) =>
    failOnRoles(file, problem, renderReceived(received), expected);
  const layout = layOutRoles(content.roles, {
    ...file,
    directory,
    commands: [],
    reserved: ['minority', 'all'],
    commandsOf: ({ upgrade }) => ({ program: 0, upgrade: upgrade === undefined ? undefined : 1 }),
  });
  const fields = new Map(Object.entries(content.roles).map(([name, own]) => [name, inherit(content, own)]));
  for (const [name, own] of fields) validateRole(name, own, fields, reject);
  const stages = startStages(fields, reject);
  const roles = [...fields.values()].map((own, index): ServerRole => {
    const role = itemAt(layout.roles, index);
    return {
      ...role,
      ...toSpec(own, readTemplate),
      names: role.nodes.map((node) => itemAt(layout.nodes, node)),
      spareNodes: role.nodes.filter((node) => deployedNode(layout, node).isSpare),
      startOrder: stages.findIndex((names) => names.includes(role.name)),
      upgrade: own.upgrade === undefined ? undefined : toProcesses(own.upgrade),
      join: own.join && toCommands(own.join),
    };
  });
  return { layout, roles };
}

/** The file's `setup` runs once for the whole cluster, so no role inherits it. */
function inherit(file: TestFileContent, own: FileRole): FileRole {
  return {
    ...file,
    ...own,
    setup: own.setup,
    files: { ...file.files, ...own.files },
    env: { ...file.env, ...own.env },
    ports: { ...file.ports, ...own.ports },
  };
}

function validateRole(name: string, role: FileRole, roles: ReadonlyMap<string, FileRole>, reject: Reject): void {
  if (role.server === undefined)
    reject('has a role without a server command', name, 'server, in the role or at the top');
  if (role.clients && role.client === undefined)
    reject('has a role without a client command', name, 'client, in the role or at the top, or else clients: false');
  if (role.join !== undefined && role.spare === 0)
    reject('has join in a role without spare servers', name, 'spare: 1, or setup to form the initial cluster');
  if (role.setup !== undefined && role.spare === role.count)
    reject('has setup in a role whose servers are all spare', name, 'join, which runs when a spare server starts');
  for (const other of role.depends_on) {
    const dependency = roles.get(other);
    if (dependency === undefined)
      reject(`makes ${name} depend on an unknown role`, other, `one of ${[...roles.keys()].join(', ')}`);
    if ((dependency.ready ?? dependency.setup) === undefined || dependency.spare === dependency.count)
      reject(
        `makes ${name} depend on a role that cannot be awaited`,
        other,
        'a role with ready or setup, and a server that is not spare',
      );
  }
}

/** Sorts the roles topologically, into lists that start together. */
function startStages(roles: ReadonlyMap<string, FileRole>, reject: Reject): string[][] {
  const waiting = new Map(roles);
  const stages: string[][] = [];
  while (waiting.size > 0) {
    const stage = [...waiting].flatMap(([name, role]) =>
      role.depends_on.some((each) => waiting.has(each)) ? [] : name,
    );
    if (stage.length === 0)
      reject('has a cycle in depends_on', [...waiting.keys()].join(', '), 'roles that can start in some order');
    for (const name of stage) waiting.delete(name);
    stages.push(stage);
  }
  return stages;
}
