/** The fault schedule for real servers: the steps of a plan, and the roles and servers that each step may hit. */

import { canInject, type FaultKind } from '../../faults/kinds.ts';
import type { PlannedFault } from '../../faults/schedule.ts';
import type { TestPlan } from '../../test-plan.ts';
import { isDamage } from './disk-faults.ts';
import { crossesRoles } from './fault-targets.ts';
import type { ServerGroup } from './server-group.ts';
import type { FaultStep, ServerRole } from './server-plan.ts';
import { hasName, isReplicaGroup } from './server-roles.ts';

export interface Schedule {
  /** The faults of an inner list overlap. */
  readonly groups: readonly (readonly FaultStep[])[];
  /** A replay runs once; other schedules repeat until the run's duration has passed. */
  readonly isReplay: boolean;
}

export function scheduleOf({ faults, nodes }: Pick<TestPlan, 'faults' | 'nodes'>, group: ServerGroup): Schedule {
  const kinds = faults.filter((fault) => typeof fault === 'string');
  if (kinds.length === 0) {
    const replayed = faults.filter((fault) => typeof fault !== 'string');
    return { groups: replayedGroups(replayed, (fault) => replayedScope(fault, nodes, group)), isReplay: true };
  }
  const groups = (group.plan.schedule ?? kinds.map((kind) => [{ kind }]))
    .map((steps) => steps.filter(({ kind }) => canInject(kind, nodes.length)))
    .flatMap((steps) => repeatForRoles(steps, group.roles))
    .filter((steps) => steps.length > 0);
  return { groups, isReplay: false };
}

/** A fault that began before the previous one ended joins its group. */
function replayedGroups(
  faults: readonly PlannedFault[],
  scopeOf: (fault: PlannedFault) => string | undefined,
): FaultStep[][] {
  const groups: FaultStep[][] = [];
  let isOverlapping = false;
  for (const [index, fault] of faults.entries()) {
    const { kind, afterMs, forMs, target } = fault;
    const untilNextMs = (faults[index + 1]?.afterMs ?? Infinity) - afterMs;
    if (!isOverlapping) groups.push([]);
    groups.at(-1)?.push({ kind, scope: scopeOf(fault), replayed: target, durationMinMs: Math.min(forMs, untilNextMs) });
    isOverlapping = untilNextMs < forMs;
  }
  return groups;
}

/** A replayed fault follows the leader of its role, unless the leader did not determine its target. */
function replayedScope(
  { kind, target }: PlannedFault,
  names: readonly string[],
  group: ServerGroup,
): string | undefined {
  if (target === undefined) return undefined;
  const name = names[target.targetNode];
  const role = group.roleOf(target.targetNode);
  const isNamed = group.plan.schedule?.flat().some((step) => step.kind === kind && step.scope === name) === true;
  if (isNamed || isRollout(kind) || !isReplicaGroup(role, group.roles)) return name;
  return group.plan.roles === undefined ? undefined : role.name;
}

/** Faults that name no role run once for each role that they may hit. */
function repeatForRoles(steps: readonly FaultStep[], roles: readonly ServerRole[]): (readonly FaultStep[])[] {
  const open = steps.filter(
    ({ kind, scope, target }) => scope === undefined && !isRollout(kind) && (target !== 'all' || isDamage(kind)),
  );
  if (roles.length === 1 || open.length === 0) return [steps];
  return roles
    .filter((role) => open.some((step) => mayHit(step, role)))
    .map((role) =>
      steps
        .filter((step) => !open.includes(step) || mayHit(step, role))
        .map((step) => (open.includes(step) ? { ...step, scope: role.name } : step)),
    );
}

/** Whether the fault changes each of its servers once. */
export function isRollout(kind: FaultKind): boolean {
  return kind === 'start' || kind === 'upgrade';
}

/** Whether the step may choose the role, when `size` of its servers have been started. */
export function mayHit({ kind, scope }: FaultStep, role: ServerRole, size = role.nodes.length): boolean {
  const isInScope = scope === undefined ? role.isFaultTarget || isRollout(kind) : hasName(role, scope);
  return isInScope && (isRollout(kind) || crossesRoles(kind) || canInject(kind, size));
}

/** The servers that the step can hit now. */
export function candidatesOf(step: FaultStep, group: ServerGroup): number[] {
  const { kind, scope } = step;
  const nodes = group.roles
    .filter((role) => mayHit(step, role, group.membersOf(role).length))
    .flatMap(({ name, names, nodes: all }) =>
      all.filter((_, index) => [undefined, name, names[index]].includes(scope)),
    );
  if (kind === 'start') return nodes.filter((node) => group.isSpare(node)).slice(0, 1);
  return nodes.filter((node) => (kind === 'upgrade' ? group.canUpgrade(node) : !group.isSpare(node)));
}
