/**
 * Everything that is known of a placement by hash: balance, movement, hot keys, copies, and what to do about them.
 */

import { type KeyTable, keyAt, keyTable } from '../../src/engines/partitioning/keys.ts';
import { placeAll } from '../../src/engines/partitioning/placement.ts';
import { expectedCv, usualCvs, virtualNodesFor } from '../../src/engines/partitioning/virtual-nodes.ts';
import type { Workload } from '../../src/engines/partitioning/workload.ts';
import { plural } from '../../src/kernel/format.ts';
import type { Evidence } from '../../src/runtime/schemas/answer.ts';
import type { AskedKeys } from './asked-keys.ts';
import { type AskedLoad, limitEvidence, partitionsNeeded } from './asked-load.ts';
import { drawLoads, drawRing } from './charts.ts';
import type { Cluster } from './cluster.ts';
import { findCopies } from './copies.ts';
import { percent, rounded } from './figures.ts';
import { findHotKeys } from './hot-keys.ts';
import { findMovement } from './movement.ts';
import type { PartitionReport, PartitionRequest } from './schema.ts';
import { type Spread, spreadOf } from './spread.ts';

export interface Examined {
  readonly summary: string;
  readonly report: Pick<PartitionReport, 'placement' | 'balance' | 'movement' | 'hot_keys' | 'charts'>;
  readonly advice: readonly string[];
  readonly evidence: readonly Evidence[];
  readonly assumptions: readonly string[];
}

export function examineCluster(
  request: PartitionRequest,
  cluster: Cluster,
  keys: AskedKeys,
  load: AskedLoad,
): Examined {
  const { algorithm, placement, isOfPartitions } = cluster;
  const { nodes } = placement;
  const { workload, loadMax } = load;
  const needed = partitionsNeeded(load);
  const spread = spreadOf(placement, keys.table, workload);
  const owners = keys.names.length === 0 ? undefined : placeAll(placement, keys.table);
  const nodeOf = owners && ((key: number): string => nodes[owners[key] as number]?.id ?? '');
  const hot = workload && findHotKeys(workload, { nodes: nodes.length, loadMax, ...(nodeOf && { nodeOf }) });
  const movement = request.change && findMovement(request, request.change, cluster, distinctKeys(keys, workload));
  const copies = request.replicas > 1 && !isOfPartitions ? findCopies(placement, request.replicas) : undefined;
  const { peak_to_mean: peak, cv } = spread.balance;
  const moves = movement
    ? ` The change moves ${percent(movement.report.fraction)} of the keys; the ideal is ${percent(movement.report.ideal)}.`
    : '';
  return {
    summary: `over ${plural(nodes.length, isOfPartitions ? 'partition' : 'node')} the fullest has ${rounded(peak)} times its fair share of ${spread.balance.of}, cv ${rounded(cv)}.${moves}`,
    report: {
      placement: {
        algorithm,
        nodes: nodes.map(({ id }, node) => ({ node: id, share: rounded(spread.shares[node] as number) })),
        ...(copies && { copies: copies.report }),
      },
      balance: spread.balance,
      ...(movement && { movement: movement.report }),
      ...(hot && { hot_keys: [...hot.rows] }),
      ...(request.charts && { charts: chartsOf(cluster, spread) }),
    },
    advice: [
      ...(needed === undefined ? [] : [needed.text]),
      ...(hot?.advice ?? []),
      ...adviceOnRing(cluster, spread),
      ...(movement?.advice ?? []),
      ...(copies?.advice ?? []),
    ],
    evidence: [
      ...limitEvidence(load),
      evidenceOf(cluster, spread),
      ...(movement
        ? [
            {
              kind: 'computation' as const,
              claim: `The change moves ${percent(movement.report.fraction)} of the keys.`,
              method: movement.method,
              result: `${percent(movement.report.needless)} needlessly`,
            },
          ]
        : []),
    ],
    assumptions: [
      ...(placement.assumes === undefined ? [] : [placement.assumes]),
      ...(spread.balance.of === 'requests' && workload?.requests === undefined
        ? ['Keys have made-up names: others would land on other nodes.']
        : []),
    ],
  };
}

/** Data moves once, however often it is asked for. */
function distinctKeys({ table }: AskedKeys, workload: Workload | undefined): KeyTable {
  if (workload?.requests === undefined || workload.firsts.length === table.count) return table;
  return keyTable(workload.firsts.map((first) => keyAt(table, first)));
}

/** Rings that vary more than this can be evened out. */
const CV_WANTED = 0.05;

function adviceOnRing({ algorithm, placement: { ring, nodes } }: Cluster, { keySpace }: Spread): string[] {
  if (ring === undefined || keySpace.cv <= 2 * CV_WANTED || algorithm !== 'consistent_hash') return [];
  const virtualNodes = virtualNodesFor(CV_WANTED, nodes.length);
  return [
    `virtual_nodes=${virtualNodes} instead of ${Math.round(ring.positions.length / nodes.length)} would bring the cv of all keys from ${rounded(keySpace.cv)} to ${CV_WANTED} on average.`,
  ];
}

function evidenceOf({ placement: { ring, nodes } }: Cluster, { keySpace }: Spread): Evidence {
  const { cv, cvInterval, keys } = keySpace;
  const size = ring && { nodes: nodes.length, virtualNodes: ring.positions.length / nodes.length };
  const usual = size && usualCvs(size).map(rounded).join(' to ');
  return {
    kind: 'computation',
    claim: `All possible keys are spread with a cv of ${rounded(cv)}.`,
    method:
      keys === 0
        ? 'lengths of arcs, or entries of the table'
        : `${keys} made-up keys, interval by noncentral chi-square`,
    result:
      keys > 0
        ? `95% confidence: ${cvInterval.map(rounded).join(' to ')}`
        : size
          ? `exact; 95% of rings of this size have ${usual}, ${rounded(expectedCv(size))} on average`
          : 'exact',
  };
}

function chartsOf({ placement: { nodes, ring } }: Cluster, { shares, balance }: Spread): Record<string, string> {
  const drawn = ring && drawRing(nodes, ring);
  return {
    load_svg: drawLoads(nodes, shares, balance.of === 'requests'),
    ...(drawn !== undefined && { ring_svg: drawn }),
  };
}
