/**
 * Reads `operator raft list-peers` of Vault, Consul and Nomad. The table lists dead servers as followers, so the state of a
 * follower comes from `autopilot state` or `consul members`.
 */

import type { NodeState } from '../../../engines/audit/cluster.ts';
import {
  type Damage,
  damageAt,
  LISTED_NODES,
  malformedLines,
  missingRows,
} from '../../../engines/audit/status/account.ts';
import { matchingLines, readLines, type Source } from '../../../engines/audit/status/source.ts';
import {
  excerpt,
  type Findings,
  hostOf,
  latestByKey,
  type StatusFormat,
} from '../../../engines/audit/status/status-format.ts';
import { type Row, readTables } from '../../../engines/audit/status/tables.ts';
import { formatList, plural } from '../../../kernel/format.ts';
import type { Member } from '../replication.ts';
import { inSync, majorityGroup, majorityOf, plainMember, running, STOPS, stopped, voters } from '../voting.ts';
import { type Peer, readAutopilot } from './autopilot.ts';
import { addGossipServers, type GossipServer, MEMBERS_HEADER, readConsulServers, readNomadServers } from './members.ts';

/** Nomad prints the same table as Consul, and differs only in its port. */
const NOMAD_ADDRESS = /:4647$/;
const PEERS_WITH_IDS = /^\s*Node\s+ID\s+Address\s+State\s+Voter\b/m;
/** The error of list-peers and of nomad server members. */
const NO_LEADER = /^\s*(?:Error (?:getting peers|determining leaders): |\* Region ).*No cluster leader/;
/** The name of a peer whose address no gossip member has. */
const NOT_IN_GOSSIP = '(unknown)';
/** The column Trails Leader By of Consul. */
const LAG = /\s(\S+:\d+)\s+follower\s.*\s(\d+) commits?\s*$/;
const LAG_END = /\s(?:\d+ commits?|-)(?:\s|$)/;
/** The default of Consul's max_trailing_logs, above which autopilot considers a server unhealthy. */
const TRAILING_LOGS_MAX = 250;
const LOOPBACK = /^(?:127\.|localhost:)/;

export const vaultStatus: StatusFormat = {
  ...peerStatus('vault', /^\s*Node\s+Address\s+State\s+Voter\s*$/m, 'add vault operator raft autopilot state'),
  commands: 'vault operator raft list-peers or autopilot state',
};
export const nomadStatus: StatusFormat = {
  ...peerStatus('nomad', PEERS_WITH_IDS, 'add nomad server members', readNomadServers),
  commands: 'nomad operator raft list-peers and nomad server members',
};
export const consulStatus: StatusFormat = {
  ...peerStatus('consul', PEERS_WITH_IDS, 'add consul operator autopilot state, or consul members', readConsulServers),
  commands: 'consul operator raft list-peers and consul members',
  signature: new RegExp(`${PEERS_WITH_IDS.source}|${MEMBERS_HEADER.source}`, 'm'),
};

function peerStatus(
  product: string,
  header: RegExp,
  remedy: string,
  readGossip?: typeof readConsulServers,
): Omit<StatusFormat, 'commands'> {
  return {
    product,
    signature: header,
    read: (sources, findings) => {
      const unused: Damage[] = [];
      const listed = readPeers(sources, header, product, findings, unused);
      const gossip = readGossip?.(sources, findings, unused) ?? [];
      const monitored = readAutopilot(sources, product, findings, unused);
      if (listed.length + gossip.length + monitored.length === 0) return undefined;
      // Only the autopilot state has a second list, of the voters, and the health of all servers together.
      const account = {
        unused,
        unproven: monitored.length > 0 && listed.length <= monitored.length ? [] : [LISTED_NODES],
      };
      if (product === 'vault')
        findings.assumptions.push('Each restarted server is unsealed before the next one stops.');
      const peers = listed.length > 0 ? listed : monitored;
      if (![...peers, ...gossip].some(({ isLeader }) => isLeader)) reportNoLeader(sources, findings);
      if (peers.length === 0) {
        addGossipServers(product, gossip, findings);
        return account;
      }
      if (
        monitored.some(({ address, state }) => state !== undefined && !peers.some((peer) => peer.address === address))
      )
        findings.gaps.push('A server of the autopilot state is not a peer. Pass complete output of one cluster.');
      const stranger = gossip.find(
        ({ host, state }) => state === 'up' && !peers.some(({ address }) => hostOf(address) === host),
      );
      if (stranger !== undefined && peers.some((peer) => gossipState(gossip, peer) !== undefined))
        unused.push(missingRows(`The list of peers lacks ${stranger.name}, which is an alive server`));
      const stateOf = (peer: Peer): NodeState =>
        monitored.find(({ address }) => address === peer.address)?.state ??
        peer.state ??
        gossipState(gossip, peer) ??
        (peer.isLeader ? 'up' : 'unknown');
      const members = addPeers(peers, stateOf, findings);
      findings.headlines.push(...explainPeers(peers, members));
      const count = voters(members).length;
      if (count > 0) findings.provisos.push(`The quorum is ${majorityOf(count)} of ${plural(count, 'voter')}.`);
      if (monitored.length > 0) return account;
      if (members.some(({ state }) => state === 'unknown'))
        findings.caveats.push(`list-peers also lists dead servers as followers: ${remedy}.`);
      else if (gossip.length > 0)
        findings.caveats.push('Servers that are alive in gossip are assumed to be caught up.');
      return account;
    },
  };
}

function readPeers(
  sources: readonly Source[],
  header: RegExp,
  product: string,
  findings: Findings,
  unused: Damage[],
): Peer[] {
  const lagging = matchingLines(sources, LAG).flatMap(({ text }) => {
    const [, address, commits] = LAG.exec(text) ?? [];
    return Number(commits) > TRAILING_LOGS_MAX ? [address] : [];
  });
  const showsLag = matchingLines(sources, header).some(({ text }) => /RaftProtocol\s+\S/.test(text));
  const tables = readTables(sources, header, (row) => isPeer(row, product));
  if (tables.length === 0) return [];
  const withoutLag = tables
    .flatMap(({ lines }) => lines)
    .find(({ text }) => showsLag && /\sfollower\s/.test(text) && !LAG_END.test(text));
  unused.push(
    ...tables.flatMap(({ damage }) => damage),
    ...malformedLines(sources, /\S:\d+\s+(?:lea|fol)/),
    ...damageAt(withoutLag),
  );
  const rows = latestByKey(
    tables.flatMap((table) => table.rows),
    // Redacted addresses can be identical.
    ({ node = '', address = '' }) => (node === NOT_IN_GOSSIP ? address : `${node} at ${address}`),
    ({ state, voter }) => [state, voter],
    findings,
  );
  return [...rows.values()].map(({ node = '', address = '', state, voter }) => ({
    name: node,
    address,
    isLeader: state === 'leader',
    isVoter: voter === 'true',
    state: lagging.includes(address) ? 'behind' : undefined,
  }));
}

function reportNoLeader(sources: readonly Source[], { groups, headlines }: Findings): void {
  if (readLines(sources, NO_LEADER, () => true).length === 0) return;
  groups.push({ name: '', kind: 'clients of the queried server', missingReplicas: 0, conditions: [stopped(STOPS)] });
  headlines.push('The queried server reports "No cluster leader".');
}

/** A leader steps down when it loses contact with a majority, so its presence shows a working quorum. */
function addPeers(peers: readonly Peer[], stateOf: (peer: Peer) => NodeState, findings: Findings): Member[] {
  const reported = peers.map((peer, at) => ({
    ...plainMember(findings.nodes.length + at, nameOf(peer)),
    state: stateOf(peer),
    isLeader: peer.isLeader,
    votes: Number(peer.isVoter),
  }));
  const [leader, ...rivals] = reported.filter(({ isLeader }) => isLeader);
  const voting = voters(reported);
  const isContradicted =
    leader !== undefined && (leader.state === 'down' || running(inSync(voting)).length < majorityOf(voting.length));
  const members = reported.map((member) =>
    isContradicted && member.state !== 'up' ? { ...member, state: 'unknown' as const } : member,
  );
  for (const [at, { name, state, isLeader, votes }] of members.entries()) {
    const role = votes === 0 ? 'non-voter' : isLeader ? 'leader' : 'follower';
    findings.nodes.push({ name, role, state, isLeader, address: hostOf(peers[at]?.address ?? '') });
  }
  if (leader === undefined)
    findings.gaps.push('No peer is shown as the leader: the queried server knows none, or the output is incomplete.');
  else if (rivals.length > 0) findings.gaps.push('Several peers are leaders. Pass one capture of one cluster.');
  else if (isContradicted)
    findings.gaps.push(
      `${leader.name} is the leader, although it or its quorum is reported as failed or lagging. Capture again, and check the network between the servers.`,
    );
  findings.groups.push({ ...majorityGroup('', 'Raft cluster', members), isSeenAvailable: leader !== undefined });
  return members;
}

function nameOf({ name, address }: Peer): string {
  return excerpt(name === NOT_IN_GOSSIP ? address : name);
}

function explainPeers(peers: readonly Peer[], members: readonly Member[]): string[] {
  const namesOf = (matches: (peer: Peer) => boolean): string => excerpt(formatList(peers.filter(matches).map(nameOf)));
  const count = voters(members).length;
  const isLoopback = ({ address }: Peer): boolean => LOOPBACK.test(address);
  const isStale = ({ name, isVoter }: Peer): boolean => name === NOT_IN_GOSSIP && isVoter;
  const sentences = [
    peers.some(isLoopback) &&
      peers.some((peer) => !isLoopback(peer) && peer.address.includes(':')) &&
      `Other hosts cannot reach the loopback Raft address of ${namesOf(isLoopback)}. Advertise a routable address, and correct the peer list.`,
    peers.some(isStale) &&
      `Not in gossip, but still counted as a voter: ${namesOf(isStale)}. Remove such a peer if it is gone for good.`,
    count < peers.length && `Non-voters add no fault tolerance: ${namesOf(({ isVoter }) => !isVoter)}.`,
  ];
  return sentences.filter((sentence) => sentence !== false);
}

function isPeer({ address = '', state = '', voter = '' }: Row, product: string): boolean {
  return (
    /^(?:leader|follower)$/.test(state) &&
    /^(?:true|false)$/.test(voter) &&
    NOMAD_ADDRESS.test(address) === (product === 'nomad')
  );
}

/** Matches by address, because a server that moved leaves a stale peer with its name. */
function gossipState(gossip: readonly GossipServer[], { name: node, address }: Peer): NodeState | undefined {
  const atHost = gossip.filter(({ host }) => host === hostOf(address));
  return (atHost.find(({ name }) => name === node) ?? (atHost.length === 1 ? atHost[0] : undefined))?.state;
}
