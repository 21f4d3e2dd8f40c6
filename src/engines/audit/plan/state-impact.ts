/**
 * Evaluates a state of a plan, alone or with a further loss. The conditions of a cluster name the nodes that have each
 * role before the plan. After a role has moved, a node is therefore evaluated in the place of the role's first holder.
 */
import { type Cluster, EFFECTS, type GroupMember } from '../cluster.ts';
import { createLossEvaluator, currentRisk, type Impact, OUTCOMES } from '../impact.ts';
import { canLead, type PlanModel, type PlanState, stateOfNode } from './plan-model.ts';

export type StateEvaluator = (state: PlanState) => (further?: readonly number[]) => Impact;

export function createStateEvaluator(model: PlanModel): StateEvaluator {
  const { cluster, voting } = model;
  const ofCluster = createLossEvaluator(cluster);
  const others = cluster.groups.filter((group) => voting?.replaces.includes(group) !== true);
  const ofOthers =
    others.length === cluster.groups.length ? ofCluster : createLossEvaluator({ ...cluster, groups: others });
  return (state) => {
    const away = [...state.away.keys()].filter((node) => state.away[node] !== undefined);
    const changed = state.isReconfigured ? reconfiguredCluster(model, state) : undefined;
    const ofChanged = changed && { now: currentRisk(changed), evaluate: createLossEvaluator(changed) };
    return (further = []) => {
      const lost = [...away, ...further].filter((node) => state.seats[node] !== 'outside');
      const maybe = state.maybeDown.filter((node) => state.seats[node] !== 'outside');
      const places = placesOf(model, state, lost);
      if (ofChanged === undefined) return ofCluster(places, maybe);
      return worstOf([ofOthers(places, maybe), ofChanged.evaluate(lost, maybe), ofChanged.now]);
    };
  };
}

/** The voting group alone. A member that the plan has stopped is up here, because it acknowledged writes until then. */
export function reconfiguredCluster(model: PlanModel, state: PlanState): Cluster {
  const { cluster, ledGroups, voting } = model;
  const stateOf = (node: number): GroupMember['state'] =>
    stateOfNode(model, state.away[node] === 'down' ? { ...state, away: [] } : state, node);
  const leader = state.leaders[voting?.led ?? -1];
  const members = (ledGroups[voting?.led ?? -1]?.members ?? [])
    .filter(({ index }) => state.seats[index] !== 'outside')
    .map((member) => ({
      ...member,
      state: stateOf(member.index),
      votes: state.seats[member.index] === 'member' ? member.votes || 1 : 0,
      isLeader: leader === undefined ? undefined : member.index === leader,
    }));
  const nodes = cluster.nodes.map((node, index) => ({ ...node, state: stateOf(index) }));
  return { ...cluster, nodes, groups: voting?.groupsWith(members) ?? [] };
}

/** A role whose holder is unknown goes to a lost node, which is the worst case. */
function placesOf(model: PlanModel, state: PlanState, lost: readonly number[]): readonly number[] {
  if (!state.haveRolesMoved.includes(true)) return lost;
  const places = new Map<number, number>();
  for (const [group, { members }] of model.ledGroups.entries()) {
    if (state.haveRolesMoved[group] !== true) continue;
    const peers = members.filter((member) => member.state === 'up' && canLead(model, state, member));
    const roleRank = ({ isLeader, isSynchronous }: GroupMember): number => (isLeader ? 0 : isSynchronous ? 1 : 2);
    const nodeRank = ({ index }: GroupMember): number =>
      index === state.leaders[group] ? 0 : lost.includes(index) ? 1 : 2;
    const roles = peers.toSorted((a, b) => roleRank(a) - roleRank(b));
    for (const [at, { index }] of peers.toSorted((a, b) => nodeRank(a) - nodeRank(b)).entries())
      places.set(index, (roles[at] as GroupMember).index);
  }
  return lost.map((node) => places.get(node) ?? node);
}

function worstOf(impacts: readonly Impact[]): Impact {
  const groups = EFFECTS.map((effect) => [effect, [...new Set(impacts.flatMap((each) => each.groups[effect]))]]);
  // `unknown` hides a possible outage, so it outranks a loss of the latest writes.
  const order = OUTCOMES.toSorted((a, b) => Number(/^(?:may|safe)/.test(a)) - Number(/^(?:may|safe)/.test(b)));
  return {
    outcome: order.find((outcome) => impacts.some((each) => each.outcome === outcome)) ?? 'safe',
    groups: Object.fromEntries(groups),
  };
}
