/** Reads `autopilot state` of Vault and Consul: the Raft peers, with their health as the leader sees it. */

import type { NodeState } from '../../../engines/audit/cluster.ts';
import { type Damage, missingRows } from '../../../engines/audit/status/account.ts';
import { isClientMessage } from '../../../engines/audit/status/noise.ts';
import { matchingLines, type Source } from '../../../engines/audit/status/source.ts';
import { type Findings, latestByKey } from '../../../engines/audit/status/status-format.ts';

export interface Peer {
  readonly name: string;
  readonly address: string;
  readonly isLeader: boolean;
  readonly isVoter: boolean;
  /** Absent if the output does not show the health. */
  readonly state?: NodeState | undefined;
}

interface Server {
  readonly id: string;
  readonly fields: Map<string, string>;
}

interface Report {
  readonly isHealthy: boolean;
  readonly leader: string;
  readonly voters: readonly string[];
  readonly servers: readonly Server[];
}

const AUTOPILOT_START = /^\s*Healthy:\s+(?:true|false)\s*$/;
const TOP_LEVEL =
  /^\s*(?:(?:Optimistic )?Failure Tolerance|Leader|Voters|Servers|Read Replicas|Redundancy Zones|Upgrade)/;
const STATUS = /^(?:leader|voter|non-voter|staging|none)$/;
const FIELD = /^\s*([A-Z][\w ]*):\s*(\S*)/;

export function readAutopilot(
  sources: readonly Source[],
  product: string,
  findings: Findings,
  unused: Damage[],
): Peer[] {
  const peers = matchingLines(sources, AUTOPILOT_START).flatMap(({ source, index }) => {
    if (source.isRead[index] === 1) return [];
    const lines = reportAt(source.lines, index);
    const { isHealthy, leader, voters, servers } = parseReport(lines.filter((text) => !isClientMessage(text)));
    if (productOf(servers) !== product) return [];
    source.isRead.fill(1, index, index + lines.length);
    const described = servers.filter(({ fields }) => fields.has('Address') && fields.has('Status'));
    const omitted = voters.filter((id) => !described.some((server) => server.id === id));
    const isCut = ({ fields }: Server): boolean =>
      healthOf(fields) === undefined || !STATUS.test(fields.get('Status') ?? '');
    if (omitted.length > 0 || servers.some(isCut))
      unused.push(missingRows('The autopilot state does not give the health of every server'));
    else if (!isHealthy && described.every(({ fields }) => healthOf(fields) === 'up'))
      unused.push(missingRows('The autopilot state is unhealthy, but lists only healthy servers'));
    return [
      ...described.map(peerOf),
      ...omitted.map((id): Peer => ({ name: id, address: id, isLeader: id === leader, isVoter: true })),
    ];
  });
  return [
    ...latestByKey(
      peers,
      ({ address }) => address,
      ({ state }) => state,
      findings,
    ).values(),
  ];
}

/** The report ends at the first unindented line that is not one of its headings. */
function reportAt(lines: readonly string[], start: number): readonly string[] {
  const indent = (lines[start] as string).search(/\S/);
  let end = start + 1;
  for (; end < lines.length; end++) {
    const text = lines[end] as string;
    const depth = text.search(/\S/);
    if (depth !== -1 && depth <= indent && !TOP_LEVEL.test(text) && !isClientMessage(text)) break;
  }
  return lines.slice(start, end);
}

function parseReport(lines: readonly string[]): Report {
  const indent = lines[0]?.search(/\S/);
  const voters: string[] = [];
  const servers: Server[] = [];
  let section = '';
  let leader = '';
  for (const text of lines) {
    const [, field, value = ''] = FIELD.exec(text) ?? [];
    const id = /^\s*([\w.:-]+)\s*$/.exec(text)?.[1];
    if (field === 'Leader') leader = value;
    if (field !== undefined && text.search(/\S/) === indent) section = field;
    else if (section === 'Servers' && field !== undefined) servers.at(-1)?.fields.set(field, value);
    else if (section === 'Servers' && id !== undefined) servers.push({ id, fields: new Map() });
    else if (section === 'Voters' && id !== undefined) voters.push(id);
  }
  return { isHealthy: lines[0]?.includes('true') === true, leader, voters, servers };
}

/** Only Consul prints the version directly after the address. */
function productOf(servers: readonly Server[]): string | undefined {
  const fields = servers.find((server) => server.fields.has('Address'))?.fields;
  if (fields === undefined) return undefined;
  const isConsul = [...fields.keys()].join().includes('Address,Version') || fields.get('Address')?.endsWith(':8300');
  return isConsul === true ? 'consul' : 'vault';
}

function peerOf({ id, fields }: Server): Peer {
  const status = fields.get('Status');
  return {
    name: fields.get('Name') ?? id,
    address: fields.get('Address') ?? '',
    isLeader: status === 'leader',
    isVoter: status === 'leader' || status === 'voter',
    state: healthOf(fields),
  };
}

/** An unhealthy server is unreachable or lags, and counts as down. */
function healthOf(fields: Server['fields']): NodeState | undefined {
  const health = fields.get('Healthy');
  return health === 'true' ? 'up' : health === 'false' ? 'down' : undefined;
}
