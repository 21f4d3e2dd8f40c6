/**
 * Reads `nodetool status` of Cassandra and ScyllaDB. The output does not map token ranges to nodes, so the conditions
 * cover every placement that the racks allow.
 */

import type { Condition, Effect, NodeState, ReplicaGroup } from '../../../engines/audit/cluster.ts';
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
  type AssumedSetting,
  excerpt,
  type Findings,
  latestByKey,
  type StatusFormat,
} from '../../../engines/audit/status/status-format.ts';
import type { SettingValues } from '../../../engines/protocols/settings.ts';
import { plural } from '../../../kernel/format.ts';
import { byDefault, usually } from '../likely-values.ts';
import { acknowledgedCopies, membersBySite, placedCondition, USUAL_FACTOR } from '../placement.ts';
import type { Member } from '../replication.ts';
import { groupOf, plainMember } from '../voting.ts';
import { datacenterFactors, responsesFor } from './replication.ts';

interface SeenRow {
  readonly address: string;
  readonly code: string;
  readonly rack: string;
  readonly center: string;
  /** The share of the token ring of which the node has a replica; NaN if it is not shown. */
  readonly ownership: number;
  readonly line: Line;
}

interface Center {
  readonly name: string;
  readonly members: readonly Member[];
  readonly factor: number;
}

const LINE =
  /^\s*(?:Datacenter:\s*(\S+)|([UD][NLJM])\s+(\S+)\s.*\s[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}\s+(?:-?\d+\s+)?(\S+))\s*$/;
const WORST_RANGE = 'worst-placed token range';
const LEGEND = /^\s*(?:Status=Up\/Down|\|\/ State=|--\s+Address\s|Note: Non-system keyspaces)/;

const ASSUMED_WRITE_LEVEL: AssumedSetting = {
  name: 'write',
  assumed: usually('LOCAL_QUORUM'),
  other: byDefault('LOCAL_ONE'),
  decidesOnlyWriteLoss: true,
};

export const status: StatusFormat = {
  product: 'cassandra',
  commands: 'nodetool status',
  signature: /^\s*Status=Up\/Down/m,
  read: (sources, findings, settings) => {
    const unused: Damage[] = [];
    const rows = readRows(sources, findings, unused);
    if (rows.length === 0) return undefined;
    readLines(sources, LEGEND, () => true);
    unused.push(...malformedLines(sources, /^\s*(?:[UD?][NLJM]\s|Datacenter:)/));
    const { values, given } = settings();
    const byCenter = Map.groupBy(rows, ({ center }) => center);
    const factors = datacenterFactors(values);
    const shown = shownFactors(byCenter);
    const centers = [...byCenter].map(([name, all]): Center => {
      const members = all.flatMap((row) => addNode(row, byCenter.size > 1, findings));
      const common = Number(values.replication_factor) || (shown?.get(name) ?? Math.min(USUAL_FACTOR, members.length));
      return { name, members, factor: factors.size === 0 ? common : (factors.get(name) ?? 0) };
    });
    const unknown = [...factors.keys()].find((name) => !byCenter.has(name));
    if (unknown !== undefined)
      findings.gaps.push(
        `The keyspace names the data center ${excerpt(unknown)}, which the output lacks. Cassandra places no replicas there.`,
      );
    const levelOf = (name: string): string => (given.has(name) ? String(values[name]) : 'LOCAL_QUORUM');
    const levels = { read: levelOf('read'), write: levelOf('write') };
    findings.groups.push(
      ...groupsOf(
        centers.filter(({ factor }) => factor > 0),
        levels,
        values,
      ),
    );
    const isFactorGiven = given.has('replication_factor') || factors.size > 0;
    if (shown === undefined) reportOwnership(rows, isFactorGiven, findings, unused);
    if (!isFactorGiven && shown === undefined) {
      const assumed = usually(Math.max(...centers.map(({ factor }) => factor)));
      findings.assumedSettings.push({ name: 'replication_factor', assumed, other: byDefault(1) });
    }
    if (!given.has('class')) findings.gaps.push(...crowdedRacks(byCenter, shown));
    if (!given.has('write')) findings.assumedSettings.push(ASSUMED_WRITE_LEVEL);
    const factor = isFactorGiven
      ? 'the given replication factor'
      : shown === undefined
        ? `an assumed replication factor of up to ${USUAL_FACTOR}`
        : `replication factor ${[...new Set(shown.values())].join(' or ')} (from Owns)`;
    findings.provisos.push(
      `The answer is for the worst-placed token range, with reads at ${levels.read}, writes at ${levels.write} and ${factor}. Settings can give read, write and replication_factor.`,
    );
    findings.assumptions.push('Zones are racks. The output is the view of one node. Logins are not covered.');
    // Ownership also adds up without a whole data center, or without a node that owns 100%.
    return { unused, unproven: [LISTED_NODES] };
  },
};

function readRows(sources: readonly Source[], findings: Findings, unused: Damage[]): SeenRow[] {
  let center = '';
  let withoutRows: Line | undefined;
  // Without "(effective)", the column ignores replication.
  const isEffective = matchingLines(sources, /Owns \(effective\)/).length > 0;
  const rows = readLines(sources, LINE, ([text, name, code = '', address = '', rack = ''], line): SeenRow[] => {
    center = name ?? center;
    if (name !== undefined) unused.push(...damageAt(withoutRows));
    withoutRows = name === undefined ? undefined : line;
    const ownership = isEffective ? Number(/\s(\d+[.,]\d+)%/.exec(text)?.[1]?.replace(',', '.')) / 100 : Number.NaN;
    return name === undefined
      ? [{ address: excerpt(address), code, rack: excerpt(rack), center: excerpt(center), ownership, line }]
      : [];
  }).flat();
  unused.push(...damageAt(withoutRows), ...cutNames(rows.map(({ rack, line }) => ({ name: rack, line }))));
  return [
    ...latestByKey(
      rows,
      ({ address }) => address,
      ({ code }) => code,
      findings,
    ).values(),
  ];
}

/** The effective ownership of a data center's nodes adds up to its replication factor. */
function shownFactors(byCenter: ReadonlyMap<string, readonly SeenRow[]>): ReadonlyMap<string, number> | undefined {
  const sums = [...byCenter].map(([name, rows]) => [name, totalOwnership(rows)] as const);
  return [...byCenter.values()].every(hasWholeOwnership) && sums.some(([, sum]) => sum > ROUNDING_ERROR_MAX)
    ? new Map(sums.map(([name, sum]) => [name, Math.round(sum)]))
    : undefined;
}

/** With as many racks as replicas, NetworkTopologyStrategy gives no rack two replicas of a range. */
function crowdedRacks(
  byCenter: ReadonlyMap<string, readonly SeenRow[]>,
  factors: ReadonlyMap<string, number> | undefined,
): string[] {
  return [...byCenter].flatMap(([center, rows]) => {
    const racks = [...Map.groupBy(rows, ({ rack }) => rack)];
    const [rack, own = []] = racks.find(([, each]) => totalOwnership(each) > 1 + ROUNDING_ERROR_MAX) ?? [];
    return rack === undefined || racks.length < (factors?.get(center) ?? Number.POSITIVE_INFINITY)
      ? []
      : `Rack ${rack} owns ${Math.round(100 * totalOwnership(own))}%, so the replicas ignore the racks, as with SimpleStrategy. Pass the keyspace's class as a setting.`;
  });
}

/** Explains effective ownership that gives no replication factor per data center. */
function reportOwnership(rows: readonly SeenRow[], isFactorGiven: boolean, { gaps }: Findings, unused: Damage[]): void {
  const total = totalOwnership(rows);
  if (!(total > ROUNDING_ERROR_MAX)) return;
  if (!hasWholeOwnership(rows))
    unused.push(
      missingRows(`Owns adds up to ${Math.round(100 * total)}%, not a multiple of 100%, so the output lacks nodes`),
    );
  else if (!isFactorGiven)
    gaps.push(
      `Owns shows ${plural(Math.round(total), 'replica')} across the data centers, as with SimpleStrategy. Pass the keyspace's class and replication_factor as settings.`,
    );
}

function totalOwnership(rows: readonly SeenRow[]): number {
  return rows.filter(({ code }) => !code.endsWith('J')).reduce((sum, { ownership }) => sum + ownership, 0);
}

/** Each row is rounded to 0.1%. */
function hasWholeOwnership(rows: readonly SeenRow[]): boolean {
  const total = totalOwnership(rows);
  return Math.abs(total - Math.round(total)) < Math.max(ROUNDING_ERROR_MAX, 0.0005 * rows.length);
}

const ROUNDING_ERROR_MAX = 0.03;

/** A joining node owns no ranges yet, and so is not a member. */
function addNode({ address, code, rack, center }: SeenRow, hasCenters: boolean, { nodes }: Findings): Member[] {
  const state: NodeState = code.startsWith('U') ? 'up' : 'down';
  const zone = hasCenters ? `${center}/${rack}` : rack;
  const isJoining = code.endsWith('J');
  const index = nodes.push({ name: address, role: isJoining ? 'joining' : 'node', state, address, zone }) - 1;
  return isJoining ? [] : [{ ...plainMember(index, address), state, site: zone }];
}

function groupsOf(
  centers: readonly Center[],
  levels: Readonly<Record<'read' | 'write', string>>,
  values: SettingValues,
): ReplicaGroup[] {
  const condition = (effect: Effect, level: string, scope: readonly Center[]): Condition => {
    const members = scope.flatMap((center) => center.members);
    const replicas = scope.reduce((sum, center) => sum + Math.min(center.factor, center.members.length), 0);
    const responses = responsesFor(
      level,
      scope.reduce((sum, { factor }) => sum + factor, 0),
    );
    const needed = effect === 'may_lose_writes' ? acknowledgedCopies(responses, replicas).needed : responses;
    const isEven = scope.every(({ factor }) => factor === scope[0]?.factor);
    const spread = scope.length === 1 ? membersBySite(members) : scope.map((center) => center.members);
    return placedCondition(
      { effects: [effect], needed },
      values.class === 'SimpleStrategy' || !isEven ? [members] : spread,
      replicas,
    );
  };
  const effects = [
    ['stops_reads', levels.read],
    ['stops_writes', levels.write],
    // A loss that takes every copy of a quorum write also stops writes.
    ...(/QUORUM|SERIAL|ALL/.test(levels.write) ? [] : ([['may_lose_writes', levels.write]] as const)),
  ] as const;
  const conditionsOf = (scope: readonly Center[], isLocal: boolean): Condition[] =>
    effects
      .filter(([, level]) => /^(?:LOCAL|EACH)_/.test(level) === isLocal)
      .map(([effect, level]) => condition(effect, level, scope));
  const members = centers.flatMap((center) => center.members);
  const global = [...conditionsOf(centers, false), condition('loses_data', 'ONE', centers)];
  if (centers.length === 1) return [groupOf('', WORST_RANGE, members, [...conditionsOf(centers, true), ...global])];
  return [
    groupOf('', WORST_RANGE, members, global),
    ...centers.map((center) => groupOf(center.name, 'data center', center.members, conditionsOf([center], true))),
  ];
}
