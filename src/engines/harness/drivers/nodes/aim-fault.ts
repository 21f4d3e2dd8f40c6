/** Chooses the nodes and links of a fault on real Maelstrom nodes, within the targets that a test file allows. */

import { itemAt } from '../../../../kernel/invariant.ts';
import type { Prng } from '../../../../kernel/prng.ts';
import { rolesOf } from '../../checks/unused-roles.ts';
import { faultTargets, isOneGroup } from '../../deployment.ts';
import { chooseTarget, type FaultKind } from '../../faults/kinds.ts';
import type { PlannedFault } from '../../faults/schedule.ts';
import { allLinks, retarget, shuffle, type Target } from '../../faults/target.ts';
import type { LiveRun } from '../real-time/live-run.ts';
import { nodeGroupOf } from './node-group.ts';

/** The target is undefined if no node is left for the fault, as after the last upgrade. `rng` is the fault's own. */
export function aimFault(
  { kind, target, afterMs }: PlannedFault,
  run: LiveRun,
): { readonly target: Target | undefined; readonly rng: Prng } {
  const { plan, cluster, faults } = run;
  const nodes = plan.nodes.length;
  const leader = cluster.currentLeader() ?? run.rng.nextInt(nodes);
  const rng = run.rng.fork(`fault ${afterMs}`);
  if (target !== undefined) {
    const followsLeader = plan.workload.needsMajority && plan.deployment === undefined;
    return { rng, target: followsLeader ? retarget(target, leader) : target };
  }
  const candidates = candidatesFor(kind, run);
  if (candidates.length === 0) return { rng, target: undefined };
  const aimsAtLeader = isOneGroup(plan) && kind !== 'upgrade' && candidates.includes(leader);
  const at = aimsAtLeader ? leader : itemAt(candidates, rng.nextInt(candidates.length));
  const chosen = chooseTarget(kind, { nodes, at, before: faults.length, rng });
  return { rng, target: candidates.length === nodes ? chosen : restrict(kind, chosen, candidates, nodes, rng) };
}

function candidatesFor(kind: FaultKind, run: LiveRun): readonly number[] {
  const { plan, faults } = run;
  const group = nodeGroupOf(run);
  const targets = faultTargets(plan, kind);
  if (kind !== 'start' && kind !== 'upgrade') return targets.filter((node) => !group.isSpare(node));
  // Spare nodes join in the order of the broadcast topology.
  if (kind === 'start') return targets.filter((node) => group.isSpare(node)).slice(0, 1);
  // Every upgrade command should run, even if the run is too short for all nodes.
  const left = targets.filter((node) => group.canUpgrade(node));
  const begun = rolesOf(
    plan,
    faults.flatMap((fault) => (fault.kind === kind ? fault.target.processes : [])),
  );
  const fresh = left.filter((node) => !rolesOf(plan, [node]).some((role) => begun.includes(role)));
  return fresh.length > 0 ? fresh : left;
}

/** Keeps the processes that are candidates, and the links with a candidate at one end. */
function restrict(kind: FaultKind, target: Target, candidates: readonly number[], nodes: number, rng: Prng): Target {
  const isCandidate = (node: number): boolean => candidates.includes(node);
  if (kind !== 'cut') {
    const links = target.links.filter((link) => link.some(isCandidate));
    return { ...target, links, processes: target.processes.filter(isCandidate) };
  }
  const others = shuffle(
    candidates.filter((node) => node !== target.targetNode),
    rng,
  );
  const side = [target.targetNode, ...others.slice(0, rng.nextInt(Math.max(1, candidates.length >> 1)))];
  return { ...target, links: allLinks(nodes).filter(([from, to]) => side.includes(from) !== side.includes(to)) };
}
