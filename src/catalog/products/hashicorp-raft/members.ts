/** Reads `consul members` and `nomad server members`: the gossip state of each server, not the Raft peer set. */

import type { NodeState } from '../../../engines/audit/cluster.ts';
import { type Damage, malformedLines } from '../../../engines/audit/status/account.ts';
import { readLines, type Source } from '../../../engines/audit/status/source.ts';
import { excerpt, type Findings, hostOf, latestByKey } from '../../../engines/audit/status/status-format.ts';
import { type Row, readTables } from '../../../engines/audit/status/tables.ts';
import { hasMajority, majorityGroup, plainMember, voters } from '../voting.ts';

export const MEMBERS_HEADER = /^\s*Node\s+Address\s+Status\s+Type\b/m;

const MEMBER_LINE = /^\s*(\S+)\s+(\S+:\d+)\s+(alive|leaving|left|failed)\s+(server|client)\s+\d\S*\s+\d+\s+(\S+)/;

const NOMAD_HEADER = /^\s*Name\s+Addr(?:ess)?\s+Port\s+Status\b/;
const NOMAD_LINE =
  /^\s*(\S+)\s+(\S+)\s+\d+\s+(alive|leaving|left|failed)\s+(?:(true|false)\s+)?\d\s+\d\S*\s+\S+\s+(\S+)\s*$/;

export interface GossipServer {
  readonly name: string;
  readonly host: string | undefined;
  readonly state: NodeState;
  readonly hasLeft: boolean;
  /** Only Nomad shows the leader. */
  readonly isLeader: boolean;
  /** True for a line without the header, as after grep, which may have dropped other servers too. */
  readonly isFiltered: boolean;
}

export function readConsulServers(sources: readonly Source[], findings: Findings, unused: Damage[]): GossipServer[] {
  const listed = readTables(sources, MEMBERS_HEADER, ({ status = '', type = '' }) =>
    /^(?:alive|leaving|left|failed) (?:server|client)$/.test(`${status} ${type}`),
  ).flatMap((table) => table.rows);
  const filtered = readLines(
    sources,
    MEMBER_LINE,
    ([, node, address, status, type, dc]): Row => ({ node, address, status, type, dc }),
  );
  const rows = [...listed, ...filtered];
  if (rows.length > 0) unused.push(...malformedLines(sources, /:830[12]\b/));
  return serversOf(rows, listed.length === 0, 'data centers', findings);
}

export function readNomadServers(sources: readonly Source[], findings: Findings, unused: Damage[]): GossipServer[] {
  const rows = readLines(
    sources,
    NOMAD_LINE,
    ([, node, address, status, leader, dc]): Row => ({ node, address, status, leader, dc, type: 'server' }),
  );
  if (rows.length === 0) return [];
  const hasHeader = readLines(sources, NOMAD_HEADER, () => true).length > 0;
  unused.push(...malformedLines(sources, /\s4648\b/));
  if (hasHeader && rows.every(({ leader }) => leader === 'false'))
    findings.headlines.push('No server is shown as the leader.');
  return serversOf(rows, !hasHeader, 'regions', findings);
}

function serversOf(rows: readonly Row[], isFiltered: boolean, scopes: string, findings: Findings): GossipServer[] {
  const servers = [
    ...latestByKey(
      rows,
      ({ node = '' }) => node,
      ({ status }) => status,
      findings,
    ).values(),
  ].filter(({ type }) => type === 'server');
  if (new Set(servers.map(({ dc }) => dc)).size > 1)
    findings.gaps.push(
      `The servers are in several ${scopes}, each with its own Raft cluster. Pass the members of one.`,
    );
  return servers.map(({ node = '', address = '', status, leader }) => ({
    name: excerpt(node),
    host: hostOf(address),
    state: status === 'alive' ? 'up' : 'down',
    hasLeft: status === 'left',
    isLeader: leader === 'true',
    isFiltered,
  }));
}

/** Without the peer set, a lost quorum can be shown, but a working one cannot. */
export function addGossipServers(product: string, servers: readonly GossipServer[], findings: Findings): void {
  if (servers.length === 0) return;
  const members = servers.map(({ name, host, state, hasLeft }) => {
    const index = findings.nodes.push({ name, role: hasLeft ? 'left' : 'server', state, address: host }) - 1;
    return { ...plainMember(index, name), state, votes: Number(!hasLeft) };
  });
  const leader = servers.find(({ isLeader, state }) => isLeader && state === 'up');
  const peers = voters(members);
  // A leader without a gossip majority means that the failed servers are no longer peers.
  if (!servers.some(({ isFiltered }) => isFiltered) && (leader === undefined || hasMajority(peers)))
    findings.groups.push(majorityGroup('', 'Raft cluster', peers));
  if (leader !== undefined)
    findings.headlines.push(`${leader.name} is shown as the leader, so the quorum appears to work.`);
  if (servers.some(({ hasLeft }) => hasLeft))
    findings.headlines.push(
      'A server that left is not counted here. If it is still a Raft peer, it counts toward the quorum until it is removed.',
    );
  findings.gaps.push(
    `${product === 'nomad' ? 'nomad server' : product} members shows gossip only: ${leader === undefined ? 'servers can be alive without a leader, and ' : ''}the Raft peer set can differ. Add ${product} operator raft list-peers -stale.`,
  );
}
