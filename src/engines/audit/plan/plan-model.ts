/** A maintenance plan, the cluster that it changes, and the state after each of its steps. */
import type { Cluster, GroupMember, ReplicaGroup } from '../cluster.ts';

export interface PlanModel {
  /** Its nodes include those that the plan adds. */
  readonly cluster: Cluster;
  /** The members of each group that has one leader. */
  readonly ledGroups: readonly LedGroup[];
  /** The group whose members the plan may change. */
  readonly voting?: VotingGroup | undefined;
}

export interface LedGroup {
  readonly members: readonly GroupMember[];
  /** True if an operator can move the leadership to a chosen member. */
  readonly canTransfer: boolean;
}

export interface VotingGroup {
  /** Its index in `ledGroups`, whose members include the newcomers. */
  readonly led: number;
  readonly newcomers: readonly number[];
  /** The groups of the cluster that `groupsWith` replaces. */
  readonly replaces: readonly ReplicaGroup[];
  readonly groupsWith: (members: readonly GroupMember[]) => readonly ReplicaGroup[];
  /** `automatic`: a new member votes once it has caught up. `manual`: a learner votes once it is promoted. */
  readonly promotion: 'none' | 'automatic' | 'manual';
  readonly learnersMax: number;
  readonly votersMax: number;
  readonly addsOnlyIfHealthy: boolean;
  readonly keepsLeader: boolean;
}

export type Action = 'stop' | 'start' | 'wait' | 'add' | 'add-learner' | 'promote' | 'remove' | 'move-leader';

/** A node, host or zone. */
export interface Target {
  readonly name: string;
  readonly nodes: readonly number[];
  /** Running nodes whose host or zone is unknown, so that they may belong to the target. */
  readonly unplaced?: readonly number[];
}

export interface Step {
  readonly action: Action;
  /** A `wait` without targets covers all nodes that are away. */
  readonly targets: readonly Target[];
  /** The caller's word for the action, such as `drain`. */
  readonly verb?: string;
}

/** A `joining` member becomes a voter without a further step. */
export type Seat = 'member' | 'learner' | 'joining' | 'outside';

export interface PlanState {
  /** For each node that the plan has stopped or added, until a `wait`. */
  readonly away: readonly ('down' | 'behind' | undefined)[];
  readonly seats: readonly Seat[];
  /** For each led group. Undefined if any candidate may lead. */
  readonly leaders: readonly (number | undefined)[];
  /** For each led group: true once a failover or a switchover may have chosen other synchronous standbys. */
  readonly haveRolesMoved: readonly boolean[];
  readonly isReconfigured: boolean;
  /** The nodes that the plan has added, whose earlier state no longer matters. */
  readonly added: readonly number[];
  /** The nodes that were stopped for their removal, and that no `wait` brings back. */
  readonly retired: readonly number[];
  /** The nodes that may be on a host or in a zone that is stopped. */
  readonly maybeDown: readonly number[];
}

/** Why the product refuses a step. */
export type Rejection =
  | 'voter_away'
  | 'too_many_learners'
  | 'too_many_voters'
  | 'not_in_sync'
  | 'cannot_lead'
  | 'not_synchronous'
  | 'is_leader';

export function nodesOf({ targets }: Step): number[] {
  return targets.flatMap(({ nodes }) => nodes);
}

export function stepOn({ cluster }: PlanModel, action: Action, node: number): Step {
  return { action, targets: [{ name: cluster.nodes[node]?.name ?? '', nodes: [node] }] };
}

export const WAIT: Step = { action: 'wait', targets: [] };

export function changesMembers({ action }: Pick<Step, 'action'>): boolean {
  return /^(?:add|promote|remove)/.test(action);
}

export function initialState({ cluster, ledGroups, voting }: PlanModel): PlanState {
  const seats = cluster.nodes.map((): Seat => 'member');
  for (const { index, votes } of ledGroups[voting?.led ?? -1]?.members ?? []) if (votes === 0) seats[index] = 'learner';
  for (const node of voting?.newcomers ?? []) seats[node] = 'outside';
  return {
    away: cluster.nodes.map(() => undefined),
    seats,
    leaders: ledGroups.map(({ members }) => members.find(({ isLeader }) => isLeader === true)?.index),
    haveRolesMoved: ledGroups.map(() => false),
    isReconfigured: voting?.replaces.length === 0,
    added: [],
    retired: [],
    maybeDown: [],
  };
}

/** `later` are the steps that follow. A node that they remove next is stopped for good. */
export function applyStep(model: PlanModel, state: PlanState, step: Step, later: readonly Step[] = []): PlanState {
  const next = changeState(model, state, step, later);
  if (step.action === 'move-leader') return next;
  const isOutranked = (leader: number | undefined, group: number): boolean =>
    leader !== undefined && outranking(model, next, group, leader).length > 0;
  return { ...next, leaders: next.leaders.map((leader, group) => (isOutranked(leader, group) ? undefined : leader)) };
}

/** The members that take the leadership over from `node` at some time, because of their priority. */
export function outranking(model: PlanModel, state: PlanState, group: number, node: number): number[] {
  const led = model.ledGroups[group] as LedGroup;
  const { priority: own = 1 } = led.members.find(({ index }) => index === node) ?? {};
  return successorsIn(model, state, led).flatMap(({ index, priority = 1 }) => (priority > own ? index : []));
}

function changeState(model: PlanModel, state: PlanState, step: Step, later: readonly Step[]): PlanState {
  const nodes = new Set(nodesOf(step));
  const set = <Value>(values: readonly Value[], value: Value): Value[] =>
    values.map((each, node) => (nodes.has(node) ? value : each));
  const { away, seats } = state;
  switch (step.action) {
    case 'stop': {
      const maybeDown = [...state.maybeDown, ...step.targets.flatMap(({ unplaced = [] }) => unplaced)];
      const isRetired = (node: number): boolean =>
        step.verb !== 'restart' &&
        step.verb !== 'reboot' &&
        later.find((each) => nodesOf(each).includes(node))?.action === 'remove';
      const retired = [...state.retired, ...[...nodes].filter(isRetired)];
      return { ...withoutRoles(model, state, nodes), away: set(away, 'down'), maybeDown, retired };
    }
    case 'start':
      return { ...state, away: away.map((each, node) => (nodes.has(node) && each === 'down' ? 'behind' : each)) };
    case 'wait': {
      const returns = (node: number): boolean =>
        step.targets.length === 0 ? !state.retired.includes(node) : nodes.has(node);
      const next = away.map((each, node) => (returns(node) ? undefined : each));
      return {
        ...state,
        away: next,
        seats: seats.map((seat, node) => (seat === 'joining' && returns(node) ? 'member' : seat)),
        maybeDown: step.targets.length === 0 ? [] : state.maybeDown,
      };
    }
    case 'add':
    case 'add-learner': {
      const isAutomatic = model.voting?.promotion === 'automatic';
      const seat = step.action === 'add-learner' ? 'learner' : isAutomatic ? 'joining' : 'member';
      const added = [...state.added, ...nodes].sort((a, b) => a - b);
      return { ...state, away: set(away, 'behind'), seats: set(seats, seat), added, isReconfigured: true };
    }
    case 'promote':
      return { ...state, seats: set(seats, 'member'), isReconfigured: true };
    case 'remove':
      return {
        ...withoutRoles(model, state, nodes),
        away: set(away, undefined),
        seats: set(seats, 'outside'),
        retired: state.retired.filter((node) => !nodes.has(node)),
        isReconfigured: true,
      };
    case 'move-leader': {
      const targets = model.ledGroups.map(({ members }) => members.find(({ index }) => nodes.has(index))?.index);
      return {
        ...state,
        leaders: state.leaders.map((leader, group) => targets[group] ?? leader),
        haveRolesMoved: state.haveRolesMoved.map((hasMoved, group) => hasMoved || targets[group] !== undefined),
      };
    }
  }
}

function withoutRoles({ ledGroups }: PlanModel, state: PlanState, nodes: ReadonlySet<number>): PlanState {
  const hasRole = ({ index, isLeader, isSynchronous }: GroupMember): boolean =>
    nodes.has(index) && (isLeader === true || isSynchronous === true);
  return {
    ...state,
    leaders: state.leaders.map((leader) => (leader !== undefined && nodes.has(leader) ? undefined : leader)),
    haveRolesMoved: ledGroups.map(
      ({ members }, group) => state.haveRolesMoved[group] === true || members.some(hasRole),
    ),
  };
}

/** A member that lags or is down before the plan never counts, unless the plan adds it anew. */
export function stateOfNode({ cluster }: PlanModel, state: PlanState, node: number): GroupMember['state'] {
  const before = state.added.includes(node) ? 'up' : (cluster.nodes[node]?.state ?? 'unknown');
  return before === 'up' || state.away[node] === 'down' ? (state.away[node] ?? 'up') : before;
}

/** The members to which the leadership of a group can move now. */
export function successorsIn(model: PlanModel, state: PlanState, { members }: LedGroup): GroupMember[] {
  return members.filter((member) => canLead(model, state, member) && stateOfNode(model, state, member.index) === 'up');
}

export function canLead({ ledGroups, voting }: PlanModel, { seats }: PlanState, member: GroupMember): boolean {
  const mayBePromoted = ledGroups[voting?.led ?? -1]?.members.includes(member) === true;
  return (
    member.holdsData &&
    (member.canSwitchOver ?? member.canLead) !== false &&
    seats[member.index] === 'member' &&
    (member.votes > 0 || mayBePromoted)
  );
}

export function rejectionOf(model: PlanModel, state: PlanState, step: Step): Rejection | undefined {
  const nodes = nodesOf(step);
  const isInSync = (node: number): boolean => stateOfNode(model, state, node) === 'up';
  if (step.action === 'move-leader') return rejectionOfSwitchover(model, state, nodes[0] ?? -1);
  const { voting } = model;
  if (voting === undefined || !changesMembers(step)) return undefined;
  if (step.action === 'remove')
    return voting.keepsLeader && state.leaders[voting.led] === nodes[0] ? 'is_leader' : undefined;
  const members = (model.ledGroups[voting.led]?.members ?? []).map(({ index }) => index);
  const seated = (...seats: Seat[]): number[] => members.filter((node) => seats.includes(state.seats[node] as Seat));
  if (step.action !== 'add-learner' && seated('member', 'joining').length >= voting.votersMax) return 'too_many_voters';
  if (step.action === 'promote') return nodes.every(isInSync) ? undefined : 'not_in_sync';
  // A voter that was added or started may not be connected yet.
  const isAway = (node: number): boolean =>
    state.away[node] !== undefined || stateOfNode(model, state, node) === 'down';
  if (voting.addsOnlyIfHealthy && seated('member').some(isAway)) return 'voter_away';
  return step.action === 'add-learner' && seated('learner').length >= voting.learnersMax
    ? 'too_many_learners'
    : undefined;
}

export function rejectionOfSwitchover(model: PlanModel, state: PlanState, node: number): Rejection | undefined {
  const at = model.ledGroups.findIndex(({ members }) => members.some(({ index }) => index === node));
  const group = model.ledGroups[at] as LedGroup;
  if (stateOfNode(model, state, node) !== 'up') return 'not_in_sync';
  const successors = successorsIn(model, state, group);
  const successor = successors.find(({ index }) => index === node);
  if (successor === undefined) return 'cannot_lead';
  const synchronous = group.members.filter(({ isSynchronous }) => isSynchronous === true).length;
  // Once the roles have moved, a standby is known to be synchronous only if all of them are.
  const isSynchronous = state.haveRolesMoved[at] ? group.members.length - 1 <= synchronous : successor.isSynchronous;
  return synchronous === 0 || isSynchronous || state.leaders[at] === node ? undefined : 'not_synchronous';
}
