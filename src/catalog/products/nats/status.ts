/** Reads the meta group of `nats server report jetstream`, and the streams of `nats stream report`. */

import type { NodeState, ReplicaGroup } from '../../../engines/audit/cluster.ts';
import { readLines } from '../../../engines/audit/status/source.ts';
import {
  excerpt,
  type Findings,
  latestByKey,
  type StatusFormat,
  unseenQuorumAdvice,
} from '../../../engines/audit/status/status-format.ts';
import { type Row, readTables, type Table } from '../../../engines/audit/status/tables.ts';
import { plural } from '../../../kernel/format.ts';
import type { Member } from '../replication.ts';
import { inSync, majorityGroup, majorityOf, plainMember, STOPS, stopped } from '../voting.ts';

interface Peer {
  readonly name: string;
  readonly isLeader: boolean;
  /** `unknown`: offline or not current, which the stream report does not distinguish. */
  readonly state: NodeState;
}

interface RaftGroup {
  readonly name: string;
  readonly peers: readonly Peer[];
}

const META_HEADER = /\bName *[│|] (?:ID *[│|] )?Leader *[│|] Current *[│|] Online\b/;
const STREAM_HEADER = /\bStream *[│|] Storage\b.{0,300}[│|] Replicas\b/;
/** The first table of the server report shows only the usage of each server. */
const USAGE_HEADER = /\bServer *[│|] (?:Cluster|Domain|Streams) *[│|]/;
/** The number of entries by which a current peer may trail the leader. */
const LAG_MAX = 1_000;
const TITLE = /^\s*[│|] *(?:RAFT Meta Group Information|Stream Report|JetStream Summary)\b|^Obtaining Stream stats/;
const META_COMMAND = 'nats server report jetstream';

export const status: StatusFormat = {
  product: 'nats',
  commands: `${META_COMMAND} and nats stream report`,
  signature: new RegExp(`${META_HEADER.source}|${STREAM_HEADER.source}`),
  listsGroups: true,
  read: (sources, findings) => {
    const metaTables = readTables(sources, META_HEADER, () => false);
    const metaRows = metaTables.flatMap(({ rows }) => rows.map(metaPeer));
    const streamTables = readTables(sources, STREAM_HEADER, () => false);
    const streams = readStreams(streamTables, findings);
    if (metaRows.length + streams.length === 0) return undefined;
    readLines(sources, TITLE, () => true);
    readTables(sources, USAGE_HEADER, () => false);
    const meta = [
      ...latestByKey(
        metaRows,
        ({ name }) => name,
        (peer) => peer,
        findings,
      ).values(),
    ];
    const indexOf = addServers(meta, streams, findings);
    // A majority of a truncated member list means nothing.
    if (meta.length > 0 && metaTables.every(({ damage }) => damage.length === 0)) {
      const group = groupOf({ name: '', peers: meta }, 'meta quorum', indexOf, findings);
      findings.groups.push({ ...group, controls: 'changes to streams and consumers' });
    }
    for (const stream of streams) findings.groups.push(groupOf(stream, 'stream', indexOf, findings));
    describeCoverage(meta.length > 0, streams.length > 0, findings);
    return {
      unused: [...metaTables, ...streamTables].flatMap(({ damage }) => damage),
      // The report covers one account, and the command can filter it.
      unproven: streams.length > 0 ? [{ groups: plural(streams.length, 'listed stream') }] : [],
    };
  },
};

function metaPeer({ name, connection_name: connection, leader, current, online, lag = '' }: Row): Peer {
  const isCurrent = current === 'true' && Number(lag.replaceAll(',', '')) <= LAG_MAX;
  const state = online !== 'true' ? 'down' : isCurrent ? 'up' : 'behind';
  return { name: excerpt(name ?? connection ?? ''), isLeader: leader === 'yes', state };
}

/** The report appends `*` to the leader, and `!` to a replica that is offline or not current. */
function readStreams(tables: readonly Table[], findings: Findings): RaftGroup[] {
  const streams = tables
    .flatMap(({ rows }) => rows)
    .map(({ stream = '', replicas = '' }) => ({
      name: excerpt(stream),
      peers: replicas
        .split(',')
        .map((text) => text.trim())
        .filter((text) => text !== '')
        .map(
          (text): Peer => ({
            name: excerpt(text.replace(/[*!]$/, '')),
            isLeader: text.endsWith('*'),
            state: text.endsWith('!') ? 'unknown' : 'up',
          }),
        ),
    }));
  const unplaced = streams.find(({ peers }) => peers.length === 0);
  if (unplaced !== undefined && streams.some(({ peers }) => peers.length > 0))
    findings.gaps.push(`The report lists no server for stream ${unplaced.name}. Check it with nats stream info.`);
  const placed = streams.filter(({ peers }) => peers.length > 0);
  const byName = latestByKey(
    placed,
    ({ name }) => name,
    ({ peers }) => peers,
    findings,
  );
  return [...byName.values()];
}

/** Adds each server once, and returns its node index by any of its names. */
function addServers(
  meta: readonly Peer[],
  streams: readonly RaftGroup[],
  findings: Findings,
): ReadonlyMap<string, number> {
  const streamPeers = streams.flatMap(({ peers }) => peers);
  const names = new Set([...meta, ...streamPeers].map(({ name }) => name));
  const active = new Set(streamPeers.filter(({ state }) => state === 'up').map(({ name }) => shortName(name, names)));
  const metaByName = new Map(meta.map((peer) => [shortName(peer.name, names), peer]));
  const indices = new Map<string, number>();
  for (const listed of names) {
    const name = shortName(listed, names);
    const peer = metaByName.get(name);
    if (peer === undefined && meta.length > 0)
      findings.gaps.push(`${name} has a stream replica but is not in the meta group. Pass reports of one cluster.`);
    const state = peer?.state ?? (active.has(name) ? 'up' : 'unknown');
    const node = { name, role: 'server', state, isLeader: peer?.isLeader === true };
    const index = indices.get(name) ?? findings.nodes.push(node) - 1;
    indices.set(name, index).set(listed, index);
  }
  return indices;
}

/** The CLI removes the domain suffix that the names of one row share, so a server can appear under several names. */
function shortName(name: string, names: ReadonlySet<string>): string {
  const prefixes = [...name.matchAll(/\./g)].map(({ index }) => name.slice(0, index));
  return prefixes.find((prefix) => names.has(prefix)) ?? name;
}

function groupOf(
  { name, peers }: RaftGroup,
  kind: string,
  indexOf: ReadonlyMap<string, number>,
  { gaps }: Findings,
): ReplicaGroup {
  const members = peers.map(
    (peer): Member => ({
      ...plainMember(indexOf.get(peer.name) as number, peer.name),
      isLeader: peer.isLeader,
      state: peer.state === 'unknown' ? 'behind' : peer.state,
    }),
  );
  const group = majorityGroup(name, kind, members);
  const leaders = peers.filter(({ isLeader }) => isLeader).length;
  if (leaders === 0) return { ...group, conditions: [stopped(STOPS)] };
  const current = inSync(members).filter(({ state }) => state !== 'down').length;
  if (leaders === 1 && current >= majorityOf(members.length)) return group;
  // Followers that lag briefly are not current either, so a group with a leader may still commit.
  const problem = leaders === 1 ? 'a leader but no majority of current replicas' : 'several leaders';
  gaps.push(`${name === '' ? 'The meta group' : `Stream ${name}`} has ${problem}. Capture the report again.`);
  return { ...group, conditions: [] };
}

function describeCoverage(hasMeta: boolean, hasStreams: boolean, findings: Findings): void {
  if (!hasStreams) {
    findings.scopes.push({ covered: 'the meta quorum', gap: 'Streams are not shown. Add nats stream report.' });
    return;
  }
  findings.scopes.push({ covered: hasMeta ? 'the meta quorum and the listed streams' : 'the listed streams' });
  findings.assumptions.push('Consumers and the streams of other accounts are not covered.');
  if (hasMeta) return;
  findings.unseenQuorums.push(META_COMMAND);
  findings.caveats.push(
    `The meta group is not covered: ${unseenQuorumAdvice(findings.nodes.length)}, or add ${META_COMMAND}.`,
  );
}
