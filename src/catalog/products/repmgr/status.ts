/** Reads `repmgr cluster show`, which lists the nodes that one node has registered and tries to connect to each. */

import type { NodeState } from '../../../engines/audit/cluster.ts';
import {
  cutNames,
  type Damage,
  damageAt,
  LISTED_NODES,
  malformedLines,
  missingRows,
} from '../../../engines/audit/status/account.ts';
import { type Line, matchingLines, readLines, type Source } from '../../../engines/audit/status/source.ts';
import {
  excerpt,
  type Findings,
  latestByKey,
  type ProductSettings,
  type StatusFormat,
} from '../../../engines/audit/status/status-format.ts';
import type { Member } from '../replication.ts';
import { dataHolders, plainMember, STOPS, stopped } from '../voting.ts';
import { replication } from './replication.ts';

interface RepmgrNode {
  readonly name: string;
  readonly role: string;
  readonly status: string;
  readonly upstream: string;
  readonly location: string;
  readonly priority: string;
  readonly timeline: number;
  readonly host: string | undefined;
  readonly line: Line;
}

const HEADER = /^[ \t]*ID *\| Name *\| Role *\| Status *\| Upstream *\| Location\b/m;
/** The last column of the full or the compact table. */
const HEADER_END = /\| (?:Connection string|Prio\.|TLI)\s*$/;
const ROW_START = /^\s*\d+ *\|[^|]*\| (?:primary|standby|witness)\b/;

export const status: StatusFormat = {
  product: 'repmgr',
  commands: 'repmgr cluster show',
  signature: HEADER,
  read: (sources, findings, readSettings) => {
    const rows = readRows(sources);
    if (rows.length === 0) return undefined;
    const unused = [
      ...damageAt(readLines(sources, HEADER, (_, line) => line).find(({ text }) => !HEADER_END.test(text))),
      ...malformedLines(sources, ROW_START),
      ...cutNames(rows.map(({ host, line }) => ({ name: host, line }))),
      ...unlistedNodes(sources, rows),
    ];
    const byName = latestByKey(
      rows,
      ({ name }) => name,
      (row) => [row.role, row.status],
      findings,
    );
    addCluster([...byName.values()], readSettings(), findings, unused.length === 0);
    return { unused, unproven: [LISTED_NODES] };
  },
};

/** The column Upstream and the warnings below the table name nodes, each of which must have a row. */
function unlistedNodes(sources: readonly Source[], rows: readonly RepmgrNode[]): Damage[] {
  const named = [
    ...rows.map(({ upstream }) => upstream.replace(/^[!?] ?/, '')),
    ...readLines(sources, /^\s*- .*?\bnode "([^"]+)"/, ([, name = '']) => excerpt(name)),
  ];
  const absent = named.find((name) => name !== '' && !rows.some((row) => row.name === name));
  return absent === undefined ? [] : [missingRows(`The output names the node ${absent}, but has no row for it`)];
}

function readRows(sources: readonly Source[]): RepmgrNode[] {
  const [header] = matchingLines(sources, HEADER);
  if (header === undefined) return [];
  const cellsOf = (text: string): string[] => text.split('|').map((cell) => cell.trim());
  const columns = cellsOf(header.text);
  return readLines(sources, ROW_START, (_, line) => {
    const cells = cellsOf(line.text);
    if (cells.length !== columns.length) return undefined;
    const cell = (column: string): string => excerpt(cells[columns.indexOf(column)] ?? '');
    return {
      name: cell('Name'),
      role: cell('Role'),
      status: cell('Status'),
      upstream: cell('Upstream'),
      location: cell('Location'),
      // --compact abbreviates these columns.
      priority: cell('Priority') || cell('Prio.'),
      timeline: Number(cell('Timeline') || cell('TLI') || Number.NaN),
      host: /\bhost=([\w.-]+)/.exec(cell('Connection string'))?.[1],
      line,
    };
  });
}

/** The role is only the registered one. The status shows a different actual role. */
function runsAsPrimary({ role, status: text }: RepmgrNode): boolean {
  return text.endsWith('as primary') || (role === 'primary' && text.endsWith('running'));
}

function stateOf(node: RepmgrNode): NodeState {
  if (/^(?:\? unreachable|- failed)$/.test(node.status)) return 'down';
  if (node.status === '! running as primary') return 'up';
  // Other marks mean a rejected connection, an inactive record, or a standby that is not attached to its upstream.
  return /^(?:\* )?running$/.test(node.status) && !node.upstream.startsWith('!') ? 'up' : 'unknown';
}

function addCluster(
  nodes: readonly RepmgrNode[],
  { values, given }: ProductSettings,
  findings: Findings,
  isIntact: boolean,
): void {
  const primaries = nodes.filter(runsAsPrimary);
  const [primary] = primaries;
  const members = nodes.map((node): Member => {
    const { name, role, priority, host } = node;
    const state = stateOf(node);
    const isLeader = node === primary;
    const index = findings.nodes.push({ name, role, state, isLeader, restartsLast: isLeader, address: host }) - 1;
    return { ...plainMember(index, name), state, isLeader, holdsData: role !== 'witness', canLead: priority !== '0' };
  });
  const gap = findGap(nodes, primaries, values.failover === 'automatic');
  if (gap !== undefined) findings.gaps.push(gap);
  const isLeaderless = primary === undefined && isIntact && findings.gaps.length === 0;
  if (isLeaderless) findings.headlines.push('No node that repmgr could reach runs as primary.');
  if (primary !== undefined) findings.headlines.push(...explainStandbys(nodes, primary));
  if (!given.has('failover'))
    findings.caveats.push('failover is assumed manual, the default. If repmgrd promotes, set failover=automatic.');
  findings.assumptions.push('The output shows no lag, and replication is assumed asynchronous.');
  // repmgrd does not count inactive nodes in an election.
  const active = members.filter((_, at) => nodes[at]?.status !== '- failed');
  // The rules presume exactly one primary.
  const isModeled = primary !== undefined && gap === undefined;
  for (const group of replication.rules(active, values).groups) {
    const conditions = isModeled ? group.conditions : isLeaderless ? [stopped(STOPS)] : [];
    findings.groups.push({
      ...group,
      conditions,
      missingReplicas: dataHolders(members).filter(({ state }) => state === 'down').length,
    });
  }
}

function findGap(
  nodes: readonly RepmgrNode[],
  primaries: readonly RepmgrNode[],
  isAutomatic: boolean,
): string | undefined {
  const [primary, second] = primaries;
  if (second !== undefined)
    return 'Several nodes appear to run as primary. Check pg_is_in_recovery() on each for a split brain.';
  if (!nodes.some(({ role }) => role === 'primary'))
    return 'No node is registered as primary. Pass the complete output.';
  if (primary === undefined) {
    const unclear = nodes.find(({ role, status: text }) => role !== 'witness' && /^\? running|unknown/.test(text));
    return unclear && `repmgr could not query the role of ${unclear.name}. Fix its connection and run it again.`;
  }
  if (primary.role !== 'primary')
    return `${primary.name} runs as primary but is registered as a standby. Run the command on ${primary.name}, whose records may be newer.`;
  return isAutomatic && !isFlat(nodes, primary)
    ? 'Automatic failover is not modeled for several locations or cascading standbys.'
    : undefined;
}

function isFlat(nodes: readonly RepmgrNode[], primary: RepmgrNode): boolean {
  return nodes.every(
    ({ location, role, upstream }) =>
      location === primary.location && (role !== 'standby' || upstream.replace(/^[!?] /, '') === primary.name),
  );
}

function explainStandbys(nodes: readonly RepmgrNode[], primary: RepmgrNode): string[] {
  const standbys = nodes.filter((node) => node.role === 'standby' && !runsAsPrimary(node));
  const detached = standbys.find(({ upstream }) => upstream.startsWith('!'));
  if (detached !== undefined)
    return [`${detached.name} is not attached to its registered upstream. Check pg_stat_wal_receiver on it.`];
  const older = standbys.find(({ timeline }) => timeline < primary.timeline);
  return older === undefined
    ? []
    : [
        `The last checkpoint of ${older.name} shows timeline ${older.timeline}, and that of the primary ${primary.timeline}. pg_stat_wal_receiver shows whether the standby is streaming.`,
      ];
}
