/** The roles and named fault targets that a test of servers did not exercise, and the leaders of each role. */

import { formatList } from '../../../../kernel/format.ts';
import type { UnusedInput } from '../../../../kernel/verdict.ts';
import { unusedRolesInRun } from '../../checks/unused-roles.ts';
import { successes } from '../../operation-log.ts';
import type { TestRun } from '../../test-plan.ts';
import type { InjectedFault } from '../../test-record.ts';
import type { ServerRole } from './server-plan.ts';
import { isKnownToClients, isReplicaGroup, serverRoles } from './server-roles.ts';

export interface RoleHistory {
  readonly role: ServerRole;
  /** The successive results of its `leader` command. */
  readonly leaders: readonly number[];
  readonly faults: readonly InjectedFault[];
}

export function roleHistories(testRun: TestRun): RoleHistory[] {
  const { servers, faults } = testRun.record;
  return rolesOfRun(testRun).map((role) => ({
    role,
    leaders: servers?.leaders.filter((node) => role.nodes.includes(node)) ?? [],
    faults: faults.filter(({ target }) => role.nodes.includes(target.targetNode)),
  }));
}

export function unusedServerInput(testRun: TestRun): UnusedInput[] {
  const { plan, record } = testRun;
  const { omittedFaults = [], failure } = record.servers ?? {};
  // The requirements already say why such a run ended early.
  if (failure !== undefined || successes(record.operations).length === 0) return [];
  const unused = unusedRolesInRun(testRun, (name) => describeIdleRole(name, rolesOfRun(testRun)));
  if (omittedFaults.length === 0) return unused;
  const what = `The run ended without ${formatList([...new Set(omittedFaults)])}`;
  const remedy = 'let the test run to its end, and include start if the target is spare';
  return [
    ...unused,
    plan.expects.everyFault ? { what, remedy } : { what, harmlessBecause: 'the faults were defaults' },
  ];
}

/** Sentences for the summary of `holds`. */
export function roleNotes(testRun: TestRun): string[] {
  const roles = rolesOfRun(testRun);
  return roleHistories(testRun)
    .filter(({ role, faults }) => faults.length > 0 && role.nodes.length > 1 && !isReplicaGroup(role, roles))
    .map(({ role }) => `The role ${role.name} has no leader command, so its faults did not wait for a failover.`);
}

function describeIdleRole(name: string, roles: readonly ServerRole[]): UnusedInput {
  const what = `The role ${name} got no request, and had no traffic with another role`;
  // The network cannot tell the traffic of a client from that of a `ready` command.
  if (roles.some((role) => role.name === name && isKnownToClients(role, roles)))
    return { what, harmlessBecause: 'the client command names it, and may connect to it directly' };
  return { what, remedy: `give its addresses to another role with {role(${name}):{each:{advertised}}}, or remove it` };
}

function rolesOfRun({ plan: { command, nodes } }: TestRun): readonly ServerRole[] {
  return 'server' in command ? serverRoles(command, nodes) : [];
}
