/** Analyzes a hash placement: balance, movement, hot keys and replicas, with advice. */

import { CAPABILITIES } from '../../src/engines/partitioning/algorithms/capabilities.ts';
import { type KeyTable, keyAt, keyTable } from '../../src/engines/partitioning/keys.ts';
import { placeAll } from '../../src/engines/partitioning/placement.ts';
import { expectedCv, typicalCvRange, virtualNodesFor } from '../../src/engines/partitioning/virtual-nodes.ts';
import type { Workload } from '../../src/engines/partitioning/workload.ts';
import { arg, type Text, text } from '../../src/kernel/text.ts';
import type { Evidence } from '../../src/runtime/schemas/common-fields.ts';
import type { Findings } from './answer.ts';
import { renderLoadChart, renderRingChart } from './charts.ts';
import type { Cluster } from './cluster.ts';
import { describeCluster } from './describe-cluster.ts';
import { percent, rounded } from './format.ts';
import { findHotKeys } from './hot-keys.ts';
import { KINESIS } from './kinesis.ts';
import { analyzeMovement, hasMovement, missingCount } from './movement.ts';
import { HAPROXY_CONSISTENT, isCassandra, isLoadBalancer, REDIS } from './products.ts';
import { analyzeReplicas } from './replicas.ts';
import type { RequestKeys } from './request-keys.ts';
import { limitEvidence, partitionsNeeded, type RequestLoad } from './request-load.ts';
import type { PartitionReport, PartitionRequest } from './schema.ts';
import { type Spread, spreadOf } from './spread.ts';

export interface ClusterAnalysis {
  readonly findings: Findings;
  readonly report: Pick<PartitionReport, 'placement' | 'balance' | 'movement' | 'hot_keys' | 'charts'>;

  readonly evidence: readonly Evidence[];
}

export function analyzeCluster(
  request: PartitionRequest,
  cluster: Cluster,
  keys: RequestKeys,
  load: RequestLoad,
): ClusterAnalysis {
  const { algorithm, placement, partitionsAsNodes } = cluster;
  const { nodes } = placement;
  const { workload, loadMax } = load;
  const needed = partitionsNeeded(load);
  const spread = spreadOf(placement, keys.table, workload);
  const owners = keys.names.length === 0 ? undefined : placeAll(placement, keys.table);
  const nodeOf = owners && ((key: number): string => nodes[owners[key] as number]?.id ?? '');
  const unit = partitionsAsNodes ? 'partition' : 'node';
  const hot = workload && findHotKeys(workload, { nodes: nodes.length, unit, loadMax, ...(nodeOf && { nodeOf }) });
  const { change } = request;
  const missing = change && missingCount(cluster, change);
  const movement =
    change && !(algorithm === KINESIS && (missing !== undefined || change.partitions !== undefined))
      ? analyzeMovement(request, change, cluster, distinctKeys(keys, workload))
      : undefined;
  // The summary omits a movement that is kept only as a field for backward compatibility.
  const isMeaningful =
    change !== undefined && missing === undefined && hasMovement(algorithm, change) && isApplicable(change, cluster);
  const stated = isMeaningful ? movement : undefined;
  const replicas =
    request.replicas > 1 && request.replicas <= nodes.length && !partitionsAsNodes
      ? analyzeReplicas(placement, request.replicas)
      : undefined;
  // Redis masters hold no replicas of each other.
  const statedReplicas = algorithm === REDIS ? undefined : replicas;
  const findings: Findings =
    missing === undefined
      ? describeCluster(request, cluster, spread, workload, stated, statedReplicas)
      : {
          results: [text`The movement is unknown: set ${arg(missing)} to the count before the change.`],
          conditions: [movement && 'The fields assume one partition per node.'],
        };
  const isSynthetic = spread.balance.of === 'requests' && workload?.requests === undefined;
  return {
    findings: {
      ...findings,
      details: [isSynthetic ? 'Key names are synthetic. Real keys would land on different nodes.' : undefined],
      nextSteps: [
        ...(needed === undefined ? [] : [needed.text, load.requestsNote]),
        // A load balancer cannot salt the key of a session or a URL.
        ...(hot === undefined || isLoadBalancer(algorithm) ? [] : hot.advice),
        ...adviceOnRing(cluster, spread),
        ...(stated?.advice ?? []),
        ...(statedReplicas?.advice.map((advice) => (change ? `Before the change: ${advice}` : advice)) ?? []),
      ],
    },
    report: {
      placement: {
        algorithm,
        nodes: nodes.map(({ id }, node) => ({ node: id, share: rounded(spread.shares[node] as number) })),
        ...(replicas && { copies: replicas.report }),
      },
      balance: spread.balance,
      ...(movement && { movement: movement.report }),
      ...(hot && { hot_keys: [...hot.rows] }),
      ...(request.charts && { charts: chartsOf(cluster, spread) }),
    },
    evidence: [
      ...limitEvidence(load),
      ...(isCassandra(algorithm) ? [] : [evidenceOf(cluster, spread)]),
      ...(stated
        ? [
            {
              kind: 'computation' as const,
              claim: `The change moves ${percent(stated.report.fraction)} of the keys.`,
              method: stated.method,
              result: `${percent(stated.report.needless)} needlessly`,
            },
          ]
        : []),
    ],
  };
}

/** A new partition count for an algorithm without partitions would be reported as a change that moves nothing. */
function isApplicable(
  { partitions, ...nodeChanges }: NonNullable<PartitionRequest['change']>,
  { algorithm, partitionsAsNodes }: Cluster,
): boolean {
  const hasPartitions = partitionsAsNodes || CAPABILITIES[algorithm]?.includes('partitions') === true;
  return partitions === undefined || hasPartitions || Object.keys(nodeChanges).length > 0;
}

/** Data moves once per key, regardless of how often the key is requested. */
function distinctKeys({ table }: RequestKeys, workload: Workload | undefined): KeyTable {
  if (workload?.requests === undefined || workload.firstRequests.length === table.count) return table;
  return keyTable(workload.firstRequests.map((first) => keyAt(table, first)));
}

/** Target cv when recommending more virtual nodes. */
const TARGET_CV = 0.05;

function adviceOnRing({ algorithm, placement: { ring, nodes } }: Cluster, { keySpace }: Spread): Text[] {
  if (ring === undefined || keySpace.cv <= 2 * TARGET_CV || algorithm !== 'consistent_hash') return [];
  const virtualNodes = virtualNodesFor(TARGET_CV, nodes.length);
  return [
    text`${arg('virtual_nodes', virtualNodes)} instead of ${Math.round(ring.positions.length / nodes.length)} would bring the cv of all keys from ${rounded(keySpace.cv)} to ${TARGET_CV} on average.`,
  ];
}

function evidenceOf({ algorithm, placement: { ring, nodes } }: Cluster, { keySpace }: Spread): Evidence {
  const { cv, cvInterval, keys } = keySpace;
  // HAProxy's nearest-point lookup has a lower variance than the formula for rings.
  const size = ring &&
    algorithm !== HAPROXY_CONSISTENT && { nodes: nodes.length, virtualNodes: ring.positions.length / nodes.length };
  const typical = size && typicalCvRange(size).map(rounded).join(' to ');
  return {
    kind: 'computation',
    claim: `All possible keys are spread with a cv of ${rounded(cv)}.`,
    method:
      keys === 0
        ? 'ring arc lengths or table entries'
        : `${keys} synthetic keys, interval from the noncentral chi-square distribution`,
    result:
      keys > 0
        ? `95% confidence: ${cvInterval.map(rounded).join(' to ')}`
        : size
          ? `exact; 95% of rings of this size have ${typical}, ${rounded(expectedCv(size))} on average`
          : 'exact',
  };
}

function chartsOf({ placement: { nodes, ring } }: Cluster, { shares, balance }: Spread): Record<string, string> {
  const ringSvg = ring && renderRingChart(nodes, ring);
  return {
    load_svg: renderLoadChart(nodes, shares, balance.of === 'requests'),
    ...(ringSvg !== undefined && { ring_svg: ringSvg }),
  };
}
