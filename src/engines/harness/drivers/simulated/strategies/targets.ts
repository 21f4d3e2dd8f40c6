/** The strategies aim faults at any node. This filter moves each fault to the nodes that a test file allows it to affect. */
import { itemAt } from '../../../../../kernel/invariant.ts';
import { rolesOf } from '../../../checks/unused-roles.ts';
import { faultTargets } from '../../../deployment.ts';
import type { Step } from '../../../scenario.ts';
import { type FaultSelection, faultKindOf, type SimulatedFaultKind } from '../fault-kinds.ts';
import type { World } from '../world.ts';
import type { Dice } from './dice.ts';
import type { Steps } from './nemesis.ts';

export function* withinTargets(steps: Steps, world: World, dice: Dice, faults: FaultSelection): Steps {
  const { cluster } = world;
  for (const step of steps) {
    const kind = faultKindOf(step);
    if (kind === undefined || kind === 'start' || kind === 'upgrade') {
      yield step;
      continue;
    }
    const targets = targetsOf(kind, world, faults).map((node) => itemAt(cluster.names, node));
    if (targets.length === cluster.names.length) yield step;
    else if (targets.length > 0) yield* retarget(step, targets, cluster.names, dice);
  }
}

function targetsOf(kind: SimulatedFaultKind, { plan, cluster }: World, faults: FaultSelection): number[] {
  // Leader churn consists of partitions.
  const selected = kind === 'cut' && !faults.kinds.includes(kind) ? 'succession' : kind;
  const tolerant = faults.tolerantRoles?.[kind];
  return cluster
    .withoutSpares(faultTargets(plan, selected))
    .filter((node) => tolerant === undefined || rolesOf(plan, [node]).some((role) => tolerant.includes(role)));
}

/** Every node that the result names as a victim, and one end of every link that it affects, is a target. */
function retarget(step: Step, targets: readonly string[], all: readonly string[], dice: Dice): Step[] {
  const { node, nodes, groups, from, to } = step;
  const someOf = (names: readonly string[]): string[] => {
    const kept = names.filter((name) => targets.includes(name));
    return kept.length > 0 ? kept : [oneOf(targets, undefined, dice)];
  };
  if (step.do === 'elect' || step.do === 'timeout') return targets.includes(node ?? '') ? [step] : [];
  if (node !== undefined) return [{ ...step, node: oneOf(targets, node, dice) }];
  if (step.do === 'crash') return [{ ...step, nodes: someOf(nodes ?? all) }];
  if (groups === undefined) {
    const isInbound = to !== undefined || (from === undefined && dice.chance(0.5));
    return [{ ...step, ...(isInbound ? { to: oneOf(targets, to, dice) } : { from: oneOf(targets, from, dice) }) }];
  }
  const [first = [], second] = groups;
  if (second === undefined) return [{ ...step, groups: [someOf(first)] }];
  const near = someOf(first.filter((name) => !second.includes(name)));
  const far = second.filter((name) => !first.includes(name) && !near.includes(name));
  const without = (names: readonly string[]): string[] => all.filter((name) => !names.includes(name));
  return far.length === 0 ? [] : [{ ...step, groups: [without(far), without(near)] }];
}

function oneOf(names: readonly string[], preferred: string | undefined, dice: Dice): string {
  return preferred !== undefined && names.includes(preferred)
    ? preferred
    : itemAt(names, dice.between(0, names.length - 1));
}
