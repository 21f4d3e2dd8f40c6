/** The fault schedule for real servers: the steps of a plan, and the servers that each step targets. */

import { itemAt } from '../../../../kernel/invariant.ts';
import type { Prng } from '../../../../kernel/prng.ts';
import { canInject, chooseTarget, isNetworkFault } from '../../faults/kinds.ts';
import type { PlannedFault } from '../../faults/schedule.ts';
import type { Target } from '../../faults/target.ts';
import { retarget } from '../../faults/target.ts';
import type { TestPlan } from '../../test-plan.ts';
import type { InjectedFault } from '../../test-record.ts';
import type { FaultStep, ServerPlan } from './server-plan.ts';

export interface Schedule {
  /** The faults of an inner list overlap. */
  readonly groups: readonly (readonly FaultStep[])[];
  /** A replay runs once; other schedules repeat until the run's duration has passed. */
  readonly isReplay: boolean;
}

export function scheduleOf({ faults, nodes }: Pick<TestPlan, 'faults' | 'nodes'>, { schedule }: ServerPlan): Schedule {
  const kinds = faults.filter((fault) => typeof fault === 'string');
  if (kinds.length === 0)
    return { groups: replayedGroups(faults.filter((fault) => typeof fault !== 'string')), isReplay: true };
  const groups = (schedule ?? kinds.map((kind) => [{ kind }]))
    .map((group) => group.filter(({ kind }) => canInject(kind, nodes.length)))
    .filter((group) => group.length > 0);
  return { groups, isReplay: false };
}

/** A fault that began before the previous one ended joins its group. */
function replayedGroups(faults: readonly PlannedFault[]): FaultStep[][] {
  const groups: FaultStep[][] = [];
  let isOverlapping = false;
  for (const [index, { kind, afterMs, forMs, target }] of faults.entries()) {
    const untilNextMs = (faults[index + 1]?.afterMs ?? Infinity) - afterMs;
    if (!isOverlapping) groups.push([]);
    groups.at(-1)?.push({ kind, replayed: target, durationMinMs: Math.min(forMs, untilNextMs) });
    isOverlapping = untilNextMs < forMs;
  }
  return groups;
}

export interface Aim {
  readonly nodes: number;
  readonly leader: number | undefined;
  /** The servers that no active fault affects. */
  readonly healthy: readonly number[];
  /** The number of earlier faults of this kind. */
  readonly before: number;
  readonly rng: Prng;
}

export function targetOf({ kind, target: name, command, replayed }: FaultStep, aim: Aim): Target {
  const { nodes, leader, healthy, rng } = aim;
  const all = Array.from({ length: nodes }, (_, node) => node);
  const pick = (candidates: readonly number[]): number => itemAt(candidates, rng.nextInt(candidates.length));
  const isFollower = (name === 'follower' || replayed?.isFollower === true) && nodes > 1;
  const followers = [healthy, all]
    .map((each) => each.filter((node) => node !== leader))
    .find(({ length }) => length > 0);
  const isLeaderHit = !isFollower && leader !== undefined && (healthy.includes(leader) || healthy.length === 0);
  const at = isLeaderHit ? leader : pick(followers ?? all);
  if (replayed !== undefined) return retarget(replayed, at);
  const labels = { ...(isFollower && { isFollower }), ...(command !== undefined && { command }) };
  if (name === undefined && command === undefined) return chooseTarget(kind, { ...aim, at });
  // An even count makes a partition isolate the largest minority, and an odd count the target alone.
  if (isNetworkFault(kind)) {
    const before = kind === 'cut' ? Number(name !== 'minority') : aim.before;
    return { ...chooseTarget(kind, { ...aim, at, before }), ...labels };
  }
  const count = name === 'all' ? nodes : name === 'minority' ? Math.max(1, Math.floor((nodes - 1) / 2)) : 1;
  const processes = all.slice(0, count).map((offset) => (at + offset) % nodes);
  return { targetNode: at, links: [], processes, ...labels };
}

/** The servers that none of the faults stops, or separates together with its target from the rest. */
export function unaffectedNodes(faults: readonly InjectedFault[], nodes: number): number[] {
  const isAffected = ({ kind, target: { targetNode, links, processes } }: InjectedFault, node: number): boolean =>
    node === targetNode ||
    processes.includes(node) ||
    (kind === 'cut' && !links.some(([from, to]) => from === targetNode && to === node));
  return Array.from({ length: nodes }, (_, node) => node).filter(
    (node) => !faults.some((fault) => isAffected(fault, node)),
  );
}
