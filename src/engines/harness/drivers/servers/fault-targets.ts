/** Chooses the servers and links of a fault. A fault is aimed within one role, as if that role were the whole cluster. */

import { itemAt } from '../../../../kernel/invariant.ts';
import type { Prng } from '../../../../kernel/prng.ts';
import { chooseTarget, type FaultKind, isNetworkFault } from '../../faults/kinds.ts';
import type { Link, Target } from '../../faults/target.ts';
import { allLinks, retarget } from '../../faults/target.ts';
import type { InjectedFault } from '../../test-record.ts';
import type { FaultStep } from './server-plan.ts';

export interface Aim {
  /** The number of servers in all roles. */
  readonly nodes: number;
  /** The servers among which the fault chooses. */
  readonly members: readonly number[];
  /** The server that the fault must hit, whichever one leads. */
  readonly pinned: number | undefined;
  readonly leader: number | undefined;
  /** The members that no active fault affects. */
  readonly healthy: readonly number[];
  /** The number of earlier faults of this kind on the members. */
  readonly before: number;
  readonly rng: Prng;
}

export function targetOf(step: FaultStep, aim: Aim): Target {
  const { kind, command, replayed } = step;
  const { members, pinned, leader, healthy, rng } = aim;
  const pick = (candidates: readonly number[]): number => itemAt(candidates, rng.nextInt(candidates.length));
  const wantsFollower = (step.target === 'follower' || replayed?.isFollower === true) && members.length > 1;
  const isFollower = pinned === undefined ? wantsFollower : leader !== undefined && leader !== pinned;
  const followers = [healthy, members]
    .map((each) => each.filter((node) => node !== leader))
    .find(({ length }) => length > 0);
  const isLeaderHit = !isFollower && leader !== undefined && (healthy.includes(leader) || healthy.length === 0);
  const at = pinned ?? (isLeaderHit ? leader : pick(followers ?? members));
  if (replayed !== undefined) return { ...retarget(replayed, at), isFollower };
  const labels = { ...(isFollower && { isFollower }), ...(command !== undefined && { command }) };
  // A pinned server is hit alone, as a leader is.
  const name = pinned === undefined ? step.target : 'leader';
  if (name === undefined && command === undefined) return chooseInRole(kind, at, aim);
  // An even count makes a partition isolate the largest minority, and an odd count the target alone.
  if (isNetworkFault(kind)) {
    const before = kind === 'cut' ? Number(name !== 'minority') : aim.before;
    return { ...chooseInRole(kind, at, { ...aim, before }), ...labels };
  }
  const { length } = members;
  const count = name === 'all' ? length : name === 'minority' ? Math.max(1, Math.floor((length - 1) / 2)) : 1;
  const processes = members
    .slice(0, count)
    .map((_, offset) => itemAt(members, (members.indexOf(at) + offset) % length));
  return { targetNode: at, links: [], processes, ...labels };
}

/** Whether the fault also separates its target from the other roles, so that it can hit a role of one server. */
export function crossesRoles(kind: FaultKind): boolean {
  return kind === 'cut' || kind === 'one-way';
}

function chooseInRole(kind: FaultKind, at: number, aim: Aim): Target {
  const { nodes, members } = aim;
  if (kind === 'one-way') return chooseTarget(kind, { ...aim, at });
  const chosen = chooseTarget(kind, { ...aim, nodes: members.length, at: members.indexOf(at) });
  const links = chosen.links.map(([from, to]): Link => [itemAt(members, from), itemAt(members, to)]);
  const target = { targetNode: at, links, processes: chosen.processes.map((index) => itemAt(members, index)) };
  if (!crossesRoles(kind)) return target;
  const side = members.filter((node) => !links.some(([from, to]) => from === at && to === node));
  return { ...target, links: allLinks(nodes).filter(([from, to]) => side.includes(from) !== side.includes(to)) };
}

/** The servers that none of the faults stops, or separates together with its target from the rest. */
export function unaffectedNodes(faults: readonly InjectedFault[], nodes: readonly number[]): number[] {
  const isAffected = ({ kind, target: { targetNode, links, processes } }: InjectedFault, node: number): boolean =>
    node === targetNode ||
    processes.includes(node) ||
    (kind === 'cut' && !links.some(([from, to]) => from === targetNode && to === node));
  return nodes.filter((node) => !faults.some((fault) => isAffected(fault, node)));
}
