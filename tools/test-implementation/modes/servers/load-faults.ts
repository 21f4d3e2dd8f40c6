/** Loads the fault schedule of a test file of servers, and checks it against the cluster. */

import type { DeployedCluster } from '../../../../src/engines/harness/deployment.ts';
import { isRollout, mayHit } from '../../../../src/engines/harness/drivers/servers/fault-schedule.ts';
import type { FaultStep, ServerPlan } from '../../../../src/engines/harness/drivers/servers/server-plan.ts';
import {
  FAULTS,
  type FaultKind,
  preferredFaultName,
  resolveFaultName,
} from '../../../../src/engines/harness/faults/kinds.ts';
import { TARGET_NAMES } from '../../../../src/engines/harness/faults/target.ts';
import { nodesNamed } from '../../../../src/engines/harness/roles.ts';
import { closestName } from '../../../../src/kernel/closest-name.ts';
import { fail, renderReceived } from '../../../../src/kernel/failure.ts';
import { namedTargets, rejectFaultsWithoutTargets } from '../../roles/role-targets.ts';
import { toCommand } from './server-spec.ts';
import type { FileFault, TestFileContent } from './test-file-schema.ts';

export function loadFaults(
  { faults, roles = {} }: TestFileContent,
  fileName: string,
): Pick<ServerPlan, 'schedule' | 'commandFaults'> {
  const schedule = faults?.map((entry) => [entry].flat().map((fault) => toStep(fault, Object.keys(roles), fileName)));
  return { schedule, commandFaults: commandFaultsOf(faults?.flat() ?? [], schedule?.flat() ?? [], fileName) };
}

function toStep(fault: FileFault, roles: readonly string[], fileName: string): FaultStep {
  if (typeof fault === 'string') return { kind: resolveFaultName(fault) };
  const { role, seconds } = fault;
  const kind = 'name' in fault ? 'command' : resolveFaultName(fault.kind);
  const target = TARGET_NAMES.find((name) => name === fault.target);
  const named = target === undefined ? fault.target : undefined;
  const reject = (key: 'role' | 'target', choices: readonly string[]): never =>
    fail('input/conflict', {
      message: `${fileName} gives the fault ${'name' in fault ? fault.name : fault.kind} a ${key} that it cannot have`,
      path: 'field faults',
      received: `${fault[key]}`,
      expected: choices.length === 0 ? `no ${key}` : `one of ${choices.join(', ')}`,
      nextStep: `Remove the ${key}.`,
    });
  const targets: readonly string[] = isRollout(kind) ? roles : (FAULTS[kind].targets ?? TARGET_NAMES);
  if (target !== undefined && !targets.includes(target)) reject('target', targets);
  // Leader churn moves from server to server.
  if (kind === 'succession' && named !== undefined && !roles.includes(named)) reject('target', [...targets, ...roles]);
  if (role !== undefined && (named !== undefined || !roles.includes(role)))
    reject('role', named === undefined ? roles : []);
  const command = 'name' in fault ? fault.name : undefined;
  return { kind, command, target, scope: named ?? role, durationMinMs: seconds && seconds * 1_000 };
}

function commandFaultsOf(
  faults: readonly FileFault[],
  steps: readonly FaultStep[],
  fileName: string,
): ServerPlan['commandFaults'] {
  const scopesOf = (name: string): FaultStep['scope'][] =>
    steps.filter(({ command }) => command === name).map(({ scope }) => scope);
  const entries = faults.flatMap((fault) =>
    typeof fault === 'object' && 'name' in fault
      ? [
          [
            fault.name,
            { start: toCommand(fault.start), end: fault.end && toCommand(fault.end), scopes: scopesOf(fault.name) },
          ] as const,
        ]
      : [],
  );
  const commands = Object.fromEntries(entries);
  const [clash] = entries.find(([name, each]) => JSON.stringify(each) !== JSON.stringify(commands[name])) ?? [];
  if (clash === undefined) return commands;
  return fail('input/conflict', {
    message: `${fileName} has two different faults with the same name`,
    path: 'field faults',
    received: renderReceived(clash),
    nextStep: 'Rename one of them.',
  });
}

/** The argument `faults` replaces the kinds of the file, and keeps the roles and servers that the file names for them. */
export function scheduleFor(kinds: readonly FaultKind[], { schedule = [] }: ServerPlan): FaultStep[][] {
  return kinds.flatMap((kind) => {
    const steps = schedule.flat().filter((step) => step.kind === kind);
    return steps.some(({ scope }) => scope !== undefined) ? steps.map((step) => [step]) : [[{ kind }]];
  });
}

/** Rejects a fault that no server can be the target of. */
export function checkFaultTargets({ schedule = [], roles = [] }: ServerPlan, cluster: DeployedCluster): void {
  for (const step of schedule.flat()) {
    const { kind, scope } = step;
    if (scope === undefined) rejectFaultsWithoutTargets(cluster, [kind], 'server');
    else checkName(scope, kind, cluster);
    if (roles.length === 0 || roles.some((role) => mayHit(step, role))) continue;
    fail('input/conflict', {
      message: `the fault ${preferredFaultName(kind)} acts within one role, and its targets have too few servers`,
      path: 'faults',
      received: scope ?? preferredFaultName(kind),
      expected: `a role with a count of at least ${FAULTS[kind].nodesMin}`,
      nextStep: 'Raise count, or remove the fault.',
    });
  }
}

function checkName(name: string, kind: FaultKind, cluster: DeployedCluster): void {
  const closest = nodesNamed(cluster, name).length === 0 ? closestName(name, TARGET_NAMES) : undefined;
  if (closest !== undefined) {
    fail('input/invalid', {
      message: 'the test file has a fault with an unknown target',
      path: 'field faults',
      received: renderReceived(name),
      expected: `${TARGET_NAMES.join(', ')}, or the name of a server or role`,
      nextStep: `For example: target: ${closest}`,
    });
  }
  namedTargets(cluster, kind, name, 'the test file', 'server');
}
