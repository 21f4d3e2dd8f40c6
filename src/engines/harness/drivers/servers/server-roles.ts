/** The roles of a server plan, and the templates that belong to each. */

import { invariant } from '../../../../kernel/invariant.ts';
import { splitByRole } from './placeholders.ts';
import type { ServerPlan, ServerRole } from './server-plan.ts';

/** The servers of a plan without roles, `names`, form one unnamed role. */
export function serverRoles(plan: ServerPlan, names: readonly string[] = []): readonly ServerRole[] {
  const role = { name: '', names, nodes: [...names.keys()], servesClients: true, isFaultTarget: true };
  return plan.roles ?? [{ ...plan, ...role, setup: undefined, spareNodes: [], startOrder: 0 }];
}

export function roleOf(roles: readonly ServerRole[], node: number): ServerRole {
  const role = roles.find(({ nodes }) => nodes.includes(node));
  invariant(role !== undefined, 'every server has a role');
  return role;
}

/** Whether the name is that of the role or of one of its servers. */
export function hasName(role: ServerRole, name: string): boolean {
  return role.name === name || role.names.includes(name);
}

/** Whether the servers of the role can take over from each other, unlike shards. */
export function isReplicaGroup(role: ServerRole, roles: readonly ServerRole[]): boolean {
  return roles.length === 1 || role.leader !== undefined;
}

/** The first role that serves clients from the start. */
export function firstClientRole(roles: readonly ServerRole[]): ServerRole {
  const role = roles.find(
    ({ servesClients, nodes, spareNodes }) =>
      servesClients && (spareNodes.length === 0 || spareNodes.length < nodes.length),
  );
  invariant(role !== undefined, 'some role serves clients');
  return role;
}

export function allTemplates(plan: ServerPlan): string[] {
  return serverRoles(plan).flatMap((role) => commandTemplates(plan, role));
}

/** The parts of all templates whose placeholders refer to this role. */
export function templatesAbout(plan: ServerPlan, role: ServerRole): string[] {
  return serverRoles(plan).flatMap((owner) => partsAbout(role, commandTemplates(plan, owner), owner));
}

/** The templates that determine how a server of the role runs, without the parts about other roles. */
export function serverTemplates(role: ServerRole): string[] {
  return partsAbout(role, processTemplates(role), role);
}

/** Whether the client of another role gets a placeholder of this one. */
export function isKnownToClients(role: ServerRole, roles: readonly ServerRole[]): boolean {
  const others = roles.filter((owner) => owner !== role && owner.servesClients);
  return others.some((owner) => partsAbout(role, [owner.client ?? []].flat(), owner).length > 0);
}

function partsAbout(role: ServerRole, templates: readonly string[], owner: ServerRole): string[] {
  const parts = templates.flatMap((template) => splitByRole(template, owner.name));
  return parts.flatMap(({ name, text }) => (hasName(role, name) ? text : []));
}

function processTemplates({ server, upgrade = {}, init = [], files, env }: ServerRole): string[] {
  return [init, ...[server, upgrade, files, env].flatMap((each) => Object.values(each))].flat();
}

/** The templates that are expanded for the servers of a role. */
function commandTemplates(plan: ServerPlan, role: ServerRole): string[] {
  const { client, setup, ready, leader, join } = role;
  const faults = Object.values(plan.commandFaults).flatMap(({ start, end, scopes }) =>
    plan.roles === undefined ||
    scopes.some((scope) => (scope === undefined ? role.isFaultTarget : hasName(role, scope)))
      ? [start, end]
      : [],
  );
  const clusterSetup = firstClientRole(serverRoles(plan)).name === role.name ? plan.setup : undefined;
  const commands = [client, setup, clusterSetup, ready, leader, join?.before, join?.after, ...faults];
  return [...processTemplates(role), ...commands.flatMap((command) => command ?? [])];
}
