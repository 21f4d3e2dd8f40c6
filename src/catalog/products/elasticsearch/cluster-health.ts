/** Reads `_cluster/health`, `_cat/health` and `_cat/indices`. None shows where shards are, so no loss of a node is called safe. */

import type { ReplicaGroup } from '../../../engines/audit/cluster.ts';
import { type Damage, malformedLines, truncatedDocument } from '../../../engines/audit/status/account.ts';
import { textAt } from '../../../engines/audit/status/relaxed-json.ts';
import { readDocuments, readLines, type Source } from '../../../engines/audit/status/source.ts';
import { excerpt, type Findings, latestByKey } from '../../../engines/audit/status/status-format.ts';
import { plural } from '../../../kernel/format.ts';
import { STOPS, stopped } from '../voting.ts';

export const HEALTH_SIGNATURE = /"number_of_data_nodes"\s*:/;

const RED = 'Red means that a primary shard is not active. The other shards still serve requests.';
const YELLOW = 'Yellow means that every primary is active, but a replica is not';
/** OpenSearch adds the column discovered_cluster_manager. */
const HEALTH_ROW =
  /^\s*\d{10}\s+\d\d:\d\d:\d\d\s+\S+\s+(green|yellow|red)\s+(\d+)\s+(\d+)\s+(?:(true|false)\s+)?(\d+)\s/;
const INDEX = /^\s*(green|yellow|red)\s+open\s+(\S+)\s+(?:\S+\s+)?\d+\s+\d+(?:\s|$)/;

export interface Health {
  readonly color: string;
  readonly nodes: number;
  readonly dataNodes: number;
  /** NaN if the output lacks it. */
  readonly activeShards: number;
  readonly hasMaster: boolean;
  readonly damage: readonly Damage[];
}

export function healthCaptures(sources: readonly Source[]): Health[] {
  const rows = readLines(sources, HEALTH_ROW, ([, color = '', nodes, dataNodes, hasMaster, activeShards]) => ({
    color,
    nodes: Number(nodes),
    dataNodes: Number(dataNodes),
    activeShards: Number(activeShards),
    hasMaster: hasMaster !== 'false',
    damage: [],
  }));
  if (rows.length > 0) readLines(sources, /^\s*epoch\s+timestamp\s/, () => true);
  const documents = readDocuments(sources, (document, source) => {
    const { value } = document;
    const color = textAt(value, 'status') ?? '';
    const [nodes = 0, dataNodes = 0] = ['number_of_nodes', 'number_of_data_nodes'].map((key) =>
      Number(textAt(value, key)),
    );
    const isHealth = /^(?:green|yellow|red)$/.test(color) && nodes >= 1 && dataNodes >= 0;
    const hasMaster = textAt(value, 'discovered_master') !== 'false';
    const activeShards = Number(textAt(value, 'active_shards'));
    return isHealth
      ? [{ color, nodes, dataNodes, activeShards, hasMaster, damage: truncatedDocument(document, source) }]
      : [];
  });
  return [...rows, ...documents];
}

export interface IndexHealth {
  readonly name: string;
  readonly color: string;
}

export function readIndices(sources: readonly Source[], findings: Findings, unused: Damage[]): IndexHealth[] {
  const rows = readLines(sources, INDEX, ([, color = '', name = '']) => ({ color, name: excerpt(name) }));
  if (rows.length === 0) return [];
  readLines(sources, /^\s*(?:health\s+status\s+index\b|(?:(?:green|yellow|red)\s+)?close\s)/, () => true);
  unused.push(...malformedLines(sources, /^\s*(?:green|yellow|red)\b/));
  const byName = latestByKey(
    rows,
    ({ name }) => name,
    ({ color }) => color,
    findings,
  );
  return [...byName.values()];
}

/** Adds the state that the colors show, for input without `_cat/shards`. */
export function addColors(captures: readonly Health[], indices: readonly IndexHealth[], findings: Findings): void {
  const health = captures.at(-1);
  if (captures.length > 1) findings.gaps.push('Pass one output of _cluster/health.');
  if (health !== undefined) {
    findings.groups.push(colorGroup(health.color, `${health.color} indices`));
    findings.headlines.push(...explainColor(health.color, health.dataNodes));
  }
  for (const color of ['red', 'yellow', 'green']) {
    const count = indices.filter((index) => index.color === color).length;
    const isCounted = health !== undefined && (color === health.color || color === 'green');
    if (count > 0 && !isCounted)
      findings.groups.push(colorGroup(color, count === 1 ? `${color} index` : `${count} ${color} indices`));
  }
  if (indices.some(({ color }) => color === 'red')) findings.headlines.push(RED);
  else if (health === undefined && indices.some(({ color }) => color === 'yellow'))
    findings.headlines.push(`${YELLOW}.`);
}

export function addMissingMaster({ groups }: Findings): void {
  groups.push({ name: '', kind: 'master quorum', missingReplicas: 0, conditions: [stopped(['stops_writes'])] });
}

function colorGroup(color: string, kind: string): ReplicaGroup {
  const conditions = color === 'red' ? [stopped(STOPS)] : [];
  return { name: '', kind, missingReplicas: Number(color !== 'green'), conditions };
}

function explainColor(color: string, dataNodes: number): string[] {
  if (color === 'green') return [];
  if (color === 'red') return [RED];
  return [
    dataNodes === 1
      ? 'Yellow is expected with 1 data node, because a replica is never placed with its primary.'
      : `${YELLOW}. ${plural(dataNodes, 'data node')} allow a number_of_replicas of at most ${Math.max(0, dataNodes - 1)}.`,
  ];
}
