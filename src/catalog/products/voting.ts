/** Builds the conditions of a replica group whose members are known. */

import { affectsAvailability, type Condition, type Effect, type ReplicaGroup } from '../../engines/audit/cluster.ts';
import { isMet } from '../../engines/audit/conditions.ts';
import type { Fact } from '../../kernel/fact.ts';
import type { Member, ProductRules, Replication } from './replication.ts';

export const STOPS: readonly Effect[] = ['stops_reads', 'stops_writes'];

/** A condition that is never met, for a group that status output shows to be stopped. */
export function stopped(effects: readonly Effect[]): Condition {
  return { effects, nodes: [], needed: 1, isObserved: true };
}

/** `count` voting members with data, n1, n2, …. */
export function plainMembers(count: number): Member[] {
  return Array.from({ length: count }, (_, index) => plainMember(index, `n${index + 1}`));
}

export function plainMember(index: number, name: string): Member {
  return { index, name, state: 'up', votes: 1, holdsData: true, site: undefined };
}

export function voters(members: readonly Member[]): readonly Member[] {
  return members.filter(({ votes }) => votes > 0);
}

/** A single member without data is taken for a tiebreaker. */
const DEDICATED_VOTERS_MIN = 2;

/**
 * The voters of a failover service such as Sentinel or Patroni's DCS. Servers with data also run one, unless they have
 * roles and enough dedicated voters are listed.
 */
export function serviceVoters(members: readonly Member[]): readonly Member[] {
  const dedicated = members.filter(({ holdsData }) => !holdsData);
  if (members.some(({ runsService }) => runsService === true))
    return voters(members.filter(({ holdsData, runsService }) => !holdsData || runsService === true));
  const haveRoles = dataHolders(members).every(({ isLeader }) => isLeader !== undefined);
  return voters(haveRoles && dedicated.length >= DEDICATED_VOTERS_MIN ? dedicated : members);
}

export function dataHolders(members: readonly Member[]): readonly Member[] {
  return members.filter(({ holdsData }) => holdsData);
}

export function inSync(members: readonly Member[]): readonly Member[] {
  return members.filter(({ state }) => state !== 'behind');
}

/** The members that lead or may be promoted. */
export function candidates(members: readonly Member[]): readonly Member[] {
  return members.filter(({ canLead, isLeader }) => canLead !== false || isLeader === true);
}

export function majorityOf(count: number): number {
  return Math.floor(count / 2) + 1;
}

export function groupOf(
  name: string,
  kind: string,
  members: readonly Member[],
  conditions: readonly Condition[],
): ReplicaGroup {
  const missing = members.filter(({ state }) => state === 'down' || state === 'behind');
  return { name, kind, missingReplicas: missing.length, conditions, members };
}

/** Members that are behind do not count. */
export function atLeast(effects: readonly Effect[], needed: number, members: readonly Member[]): Condition {
  return { effects, needed, nodes: inSync(members).map(({ index }) => index) };
}

/** Met while the leader is up, or else `needed` of the followers. The leader's weight alone reaches the threshold. */
export function leaderOrAtLeast(
  effects: readonly Effect[],
  leader: Member | undefined,
  needed: number,
  followers: readonly Member[],
): Condition {
  const condition = atLeast(effects, needed, followers);
  if (leader === undefined) return condition;
  return {
    ...condition,
    nodes: [leader.index, ...condition.nodes],
    weights: [needed, ...condition.nodes.map(() => 1)],
  };
}

/** More than half of all votes must be among `counted`. By default that includes members that are behind. */
export function majorityVote(members: readonly Member[], counted = members, effects = STOPS): Condition {
  const voting = voters(counted);
  return {
    effects,
    needed: majorityOf(members.reduce((sum, { votes }) => sum + votes, 0)),
    nodes: voting.map(({ index }) => index),
    weights: voting.some(({ votes }) => votes > 1) ? voting.map(({ votes }) => votes) : undefined,
  };
}

/** The conditions for data loss, where a write is acknowledged once `acks` of `ackers` have it, the leader included. */
export function copyConditions(holders: readonly Member[], acks: number, ackers: readonly Member[]): Condition[] {
  const active = running(inSync(ackers));
  const leader = active.find(({ isLeader }) => isLeader === true);
  const survivors = Math.max(1, active.length - acks + 1);
  const followers = active.filter((member) => member !== leader);
  return [atLeast(['loses_data'], 1, holders), leaderOrAtLeast(['may_lose_writes'], leader, survivors, followers)];
}

/** With asynchronous replication, the latest writes may be only on the leader. Without roles, any member may lead. */
export function asynchronousCopies(holders: readonly Member[]): Condition {
  const known = holders.filter(({ isLeader }) => isLeader === true);
  const leaders = inSync(known.length > 0 ? known : holders.filter(({ isLeader }) => isLeader !== false));
  return atLeast(['may_lose_writes'], Math.max(1, leaders.length), leaders);
}

/** Reads and writes need a majority that has caught up, as in Raft, Zab and Paxos. */
export function majorityGroup(name: string, kind: string, members: readonly Member[]): ReplicaGroup {
  const voting = voters(members);
  return groupOf(name, kind, members, [
    majorityVote(members, inSync(members)),
    atLeast(STOPS, 1, candidates(dataHolders(voting))),
    ...copyConditions(dataHolders(members), majorityOf(voting.length), dataHolders(voting)),
  ]);
}

export function majorityRules(members: readonly Member[]): ProductRules {
  const count = voters(members).length;
  return { groups: [majorityGroup('', 'cluster', members)], formula: `a majority of ${count}: ${majorityOf(count)}` };
}

/** The facet of a product that is one Raft group. `scope` says which of its nodes are the members. */
export function singleRaftGroup(scope: string, rule: Fact): Replication {
  return {
    settings: [],
    rules: (members) => ({ ...majorityRules(members), scope: [scope] }),
    protocol: 'raft',
    facts: [rule],
  };
}

/** Lets any member with data serve reads, for a read mode that needs no quorum. */
export function withLocalReads(rules: ProductRules, members: readonly Member[]): ProductRules {
  const groups = rules.groups.map((group) => ({
    ...group,
    conditions: group.conditions.map((condition) => ({
      ...condition,
      effects: condition.effects.filter((effect) => effect !== 'stops_reads'),
    })),
  }));
  const readers = dataHolders(members).map(({ index }) => index);
  return {
    ...rules,
    groups: [...groups, groupOf('', 'reader', [], [{ effects: ['stops_reads'], nodes: readers, needed: 1 }])],
    isLed: true,
    layout: `a write needs ${rules.formula}, and any member serves reads, which may be stale`,
  };
}

export function running(members: readonly Member[]): readonly Member[] {
  return members.filter(({ state }) => state !== 'down');
}

export function hasMajority(members: readonly Member[]): boolean {
  return running(members).length >= majorityOf(members.length);
}

/** True if the members that are down stop some of the groups, but not all. */
export function isPartialOutage(groups: readonly ReplicaGroup[], members: readonly Member[]): boolean {
  const down = Uint8Array.from(members, ({ state }) => Number(state === 'down'));
  const available = groups.filter(({ conditions }) =>
    conditions.filter(affectsAvailability).every((condition) => isMet(condition, down)),
  );
  return available.length > 0 && available.length < groups.length;
}
