/**
 * Analyzes user-supplied Raft states: which nodes can be elected, which entries are safe, and how the logs are
 * repaired.
 *
 * Voting follows sections 5.2 and 5.4.1. An entry can be lost if a node without it can lead. That node may be elected
 * by any majority of the members, either now or after current leaders have overwritten some logs, so each node's log is
 * either its own or that of such a leader. These choices are independent, so a candidate only has to beat the least
 * up-to-date log that each voter can have. If no node without the entry can win, then by induction none ever will,
 * because a new leader's first entry is replicated together with the rest of its log. It follows that an entry from an
 * earlier term is not safe merely because a majority has it (section 5.4.2, Figure 8), and the report points this out.
 *
 * Assumptions: unreachable nodes may recover, no message is in flight, and one message brings a follower fully up to
 * date. O(entries n^2) over the distinct sets of holders.
 */
import type { NodeIndex } from '../../../kernel/units.ts';
import { describeRepair } from './given-repair.ts';
import type { GivenNode } from './given-state.ts';
import { isWitness, type RaftConfig } from './raft-state.ts';

export interface GivenFindings {
  readonly electable: readonly string[];
  readonly entries: readonly string[];
  readonly repair: readonly string[];
}

/** Expects states that `givenRaftSteps` has validated. */
export function analyzeGivenStates(config: RaftConfig, given: readonly GivenNode[]): GivenFindings {
  const cluster: GivenCluster = { config, given, majority: majorityOf(config) };
  const elections = given.map((_, node) => nextElection(cluster, node));
  const first = firstCandidate(cluster, elections);
  return {
    electable: given.map((_, node) => describeElection(cluster, node, elections[node])),
    entries: describeEntries(cluster),
    repair: describeRepair(config, given, first),
  };
}

/** Names of the nodes that can win an election now. */
export function electableNodes(config: RaftConfig, given: readonly GivenNode[]): readonly string[] {
  const cluster: GivenCluster = { config, given, majority: majorityOf(config) };
  return given.flatMap((_, node) => (nextElection(cluster, node) === undefined ? [] : [name(node)]));
}

function majorityOf({ members: count }: RaftConfig): number {
  return (count >> 1) + 1;
}

interface GivenCluster {
  readonly config: RaftConfig;
  readonly given: readonly GivenNode[];
  readonly majority: number;
}

interface Election {
  readonly term: number;
  readonly votes: readonly NodeIndex[];
}

/** The earliest term that the node can win with the votes of reachable nodes. */
function nextElection(cluster: GivenCluster, candidate: NodeIndex): Election | undefined {
  const { given, majority } = cluster;
  const nodeState = given[candidate];
  if (nodeState === undefined || !nodeState.reachable || !mayLead(cluster, candidate)) return undefined;
  const first = nodeState.role === 'candidate' ? nodeState.term : nodeState.term + 1;
  const terms = [first, ...given.flatMap(({ term, reachable }) => (reachable ? [term, term + 1] : []))];
  for (const term of [...new Set(terms)].sort((a, b) => a - b)) {
    const votes = term < first ? [] : votesFor(cluster, candidate, term);
    if (votes.length >= majority) return { term, votes };
  }
  return undefined;
}

function mayLead({ config }: GivenCluster, node: NodeIndex): boolean {
  return node < config.members && !isWitness(config, node);
}

function votesFor({ given, config }: GivenCluster, candidate: NodeIndex, term: number): readonly NodeIndex[] {
  const log = given[candidate]?.log ?? [];
  return members(config).filter((node) => {
    const voter = given[node];
    if (voter === undefined || !voter.reachable) return false;
    if (node === candidate) return true;
    return canVoteIn(voter, term, candidate) && isUpToDate(log, voter.log);
  });
}

function members(config: RaftConfig): NodeIndex[] {
  return Array.from({ length: config.members }, (_, node) => node);
}

/** Whether the voter can still vote for the candidate in `term`. A leader or candidate has voted for itself. */
function canVoteIn({ term: voterTerm, votedFor, role }: GivenNode, term: number, candidate: NodeIndex): boolean {
  if (voterTerm !== term) return voterTerm < term;
  return role === 'follower' && (votedFor === null || votedFor === candidate);
}

/** Section 5.4.1. */
function isUpToDate(log: readonly number[], voterLog: readonly number[]): boolean {
  const last = log.at(-1) ?? 0;
  const other = voterLog.at(-1) ?? 0;
  return last > other || (last === other && log.length >= voterLog.length);
}

/**
 * The node that campaigns if there is no leader: an existing candidate, or else the node that can win the earliest
 * term.
 */
function firstCandidate({ given }: GivenCluster, elections: readonly (Election | undefined)[]): NodeIndex | undefined {
  const eligible = given.flatMap((_, node) => (elections[node] === undefined ? [] : [node]));
  const existing = eligible.find((node) => given[node]?.role === 'candidate');
  return existing ?? eligible.sort((a, b) => (elections[a]?.term ?? 0) - (elections[b]?.term ?? 0))[0];
}

function describeElection(cluster: GivenCluster, node: NodeIndex, election: Election | undefined): string {
  const { given, majority, config } = cluster;
  const nodeState = given[node];
  const leads = nodeState?.role === 'leader' ? `, which leads term ${nodeState.term},` : '';
  if (election !== undefined)
    return `${name(node)}${leads} can be elected in term ${election.term} by ${formatNodes(election.votes)}.`;
  const prefix = `${name(node)}${leads} cannot be elected`;
  if (nodeState?.reachable !== true) return `${prefix}: it cannot be reached.`;
  if (!mayLead(cluster, node)) return `${prefix}: it is a ${node < config.members ? 'witness' : 'non-voting node'}.`;
  const votes = votesFor(cluster, node, Number.POSITIVE_INFINITY);
  const newer = members(config).filter((other) => given[other]?.reachable === true && !votes.includes(other));
  const unreachable = members(config).filter((other) => given[other]?.reachable !== true);
  const reasons = [
    ...(newer.length === 0
      ? []
      : [
          unreachable.length === 0
            ? 'the other logs are more up to date'
            : `the logs of ${formatNodes(newer)} are more up to date`,
        ]),
    ...(unreachable.length === 0 ? [] : [`${formatNodes(unreachable)} cannot be reached`]),
  ];
  return `${prefix}: only ${formatNodes(votes)} would vote for it, and it needs ${majority} of ${config.members} votes; ${reasons.join(', ')}.`;
}

interface EntryDescription {
  readonly index: number;
  readonly term: number;
  readonly text: string;
}

/** Consecutive entries with the same description share a line. */
function describeEntries(cluster: GivenCluster): readonly string[] {
  const lines: { first: EntryDescription; last: EntryDescription }[] = [];
  const byHolders = new Map<string, EntryOutlook>();
  for (const entry of distinctEntries(cluster)) {
    const key = entry.holders.join();
    const outlook = byHolders.get(key) ?? outlookOf(cluster, entry.holders);
    byHolders.set(key, outlook);
    const described = { ...entry, text: describeOutlook(cluster, entry, outlook) };
    const line = lines.find(({ last }) => last.index + 1 === entry.index && last.text === described.text);
    if (line === undefined) lines.push({ first: described, last: described });
    else line.last = described;
  }
  return lines.map(({ first, last }) => `${formatRange(first, last)}: ${first.text}`);
}

function formatRange(first: EntryDescription, last: EntryDescription): string {
  const from = `${first.index}:${first.term}`;
  return first === last ? from : `${from} to ${last.index}:${last.term}`;
}

interface HeldEntry {
  readonly index: number;
  readonly term: number;
  readonly holders: readonly NodeIndex[];
}

/** Sorted by index, then term. */
function distinctEntries({ given }: GivenCluster): readonly HeldEntry[] {
  const longest = Math.max(...given.map(({ log }) => log.length));
  return Array.from({ length: longest }, (_, at) => {
    const terms = [...new Set(given.flatMap(({ log }) => log[at] ?? []))].sort((a, b) => a - b);
    return terms.map((term): HeldEntry => {
      const holders = given.flatMap(({ log }, node) => (log[at] === term ? [node] : []));
      return { index: at + 1, term, holders };
    });
  }).flat();
}

interface Leadership {
  readonly leader: NodeIndex;
  /** The nodes that vote for or still follow this leader. */
  readonly by: readonly NodeIndex[];
  readonly isElected: boolean;
}

interface EntryOutlook {
  /** A possible leader that has the entry. `lost` is a possible leader that lacks it. */
  readonly kept: Leadership | undefined;
  readonly lost: Leadership | undefined;
}

function outlookOf(cluster: GivenCluster, holders: readonly NodeIndex[]): EntryOutlook {
  const { given, config } = cluster;
  const eligible = members(config).filter((node) => mayLead(cluster, node));
  const lacking = eligible.filter((node) => !holders.includes(node));
  const direct = lacking.flatMap((node) => [
    ...currentLeadership(cluster, node),
    ...possibleElection(cluster, node, given[node]?.log ?? []),
  ]);
  const byLeaders = eligible.flatMap((node) => {
    const logs = logsOf(cluster, node).filter(({ from }) => !holders.includes(from));
    return logs.flatMap(({ from, log }) => possibleElection(cluster, node, withNextEntry(cluster, from, log)));
  });
  const eligibleHolders = eligible.filter((node) => holders.includes(node));
  const keeping = eligibleHolders.flatMap((node) => [
    ...currentLeadership(cluster, node),
    ...possibleElection(cluster, node, given[node]?.log ?? []),
  ]);
  return { kept: mostLikely(cluster, keeping), lost: mostLikely(cluster, [...direct, ...byLeaders]) };
}

interface PossibleLog {
  readonly from: NodeIndex;
  readonly log: readonly number[];
}

/** The logs that the node may have when it votes or campaigns: its own, or that of any leader it would still follow. */
function logsOf({ given }: GivenCluster, node: NodeIndex): readonly PossibleLog[] {
  const term = given[node]?.term ?? 0;
  return given.flatMap((each, from) =>
    from === node || (each.role === 'leader' && each.term >= term) ? [{ from, log: each.log }] : [],
  );
}

/** A leader can still append an entry in its term, which makes its log more up to date. */
function withNextEntry({ given }: GivenCluster, from: NodeIndex, log: readonly number[]): readonly number[] {
  const leader = given[from];
  return leader?.role === 'leader' ? [...log, leader.term] : log;
}

/** The election that the node wins with this log in a term above all others, if a majority can vote for it. */
function possibleElection(cluster: GivenCluster, leader: NodeIndex, log: readonly number[]): readonly Leadership[] {
  const by = members(cluster.config).filter(
    (voter) => voter === leader || logsOf(cluster, voter).some((possible) => isUpToDate(log, possible.log)),
  );
  return by.length >= cluster.majority ? [{ leader, by, isElected: true }] : [];
}

/** The node's current leadership, if a majority has not moved to a later term. */
function currentLeadership({ given, majority, config }: GivenCluster, leader: NodeIndex): readonly Leadership[] {
  const nodeState = given[leader];
  if (nodeState?.role !== 'leader') return [];
  const by = members(config).filter((node) => (given[node]?.term ?? 0) <= nodeState.term);
  return by.length >= majority ? [{ leader, by, isElected: false }] : [];
}

/** Prefers a leadership that needs no unreachable node. */
function mostLikely(cluster: GivenCluster, leaderships: readonly Leadership[]): Leadership | undefined {
  return leaderships.find((each) => unreachableNeededBy(cluster, each).length === 0) ?? leaderships[0];
}

/** The unreachable nodes that must recover first: the leader, and its voters if too few others are reachable. */
function unreachableNeededBy({ given, majority }: GivenCluster, { leader, by }: Leadership): readonly NodeIndex[] {
  const isUnreachable = (node: NodeIndex): boolean => given[node]?.reachable !== true;
  const unreachable = by.filter((node) => isUnreachable(node));
  const isEnough = by.length - unreachable.length >= majority;
  return isEnough && !isUnreachable(leader) ? [] : unreachable.filter((node) => node === leader || !isEnough);
}

function describeOutlook(
  cluster: GivenCluster,
  { index, term, holders }: HeldEntry,
  { kept, lost }: EntryOutlook,
): string {
  const { given, majority } = cluster;
  const on = `on ${formatNodes(holders)}`;
  const committedOn = holders.filter((node) => (given[node]?.commitIndex ?? 0) >= index);
  if (lost === undefined) {
    const evidence =
      committedOn.length === 0
        ? ', though no commit index covers it yet'
        : `, as recorded by ${formatNodes(committedOn)}`;
    return `committed for certain${evidence}: ${on}, and no node without it can be elected.`;
  }
  const lossScenario = describeLeadership(cluster, lost, `without it`);
  if (committedOn.length > 0)
    return `marked as committed by ${formatNodes(committedOn)}, but only ${on}, and ${lossScenario}: these states are unreachable in correct Raft.`;
  const votingHolders = holders.filter((node) => node < cluster.config.members);
  const isOld = given.every((each) => each.role !== 'leader' || each.term !== term);
  const caveat =
    votingHolders.length >= majority && isOld
      ? ' A majority has it, but it is from an earlier term and is not safe until a current-term entry follows it on a majority (section 5.4.2).'
      : '';
  if (kept === undefined) return `can only be lost: ${on}, and no node that has it can lead. ${lossScenario}.${caveat}`;
  return `can still commit: ${on}, and ${describeLeadership(cluster, kept, 'with it')}. It can be lost: ${lossScenario}.${caveat}`;
}

function describeLeadership(cluster: GivenCluster, leadership: Leadership, qualifier: string): string {
  const { leader, by, isElected } = leadership;
  const unreachable = unreachableNeededBy(cluster, leadership);
  const once = unreachable.length === 0 ? '' : `, once ${formatNodes(unreachable)} can be reached`;
  return isElected
    ? `${name(leader)} can be elected ${qualifier} by ${formatNodes(by)}${once}`
    : `${name(leader)} leads term ${cluster.given[leader]?.term ?? 0} ${qualifier}, and ${formatNodes(by)} have not moved to a later term${once}`;
}

function name(node: NodeIndex): string {
  return `n${node + 1}`;
}

function formatNodes(nodes: readonly NodeIndex[]): string {
  return nodes.map(name).join(', ');
}
