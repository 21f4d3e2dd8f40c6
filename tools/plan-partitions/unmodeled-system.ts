/** The answer for a product whose placement is not modeled: only the facts that hold for any placement. */

import { evenMovement } from '../../src/engines/partitioning/movement.ts';
import type { PlacementNode } from '../../src/engines/partitioning/placement.ts';
import { greatestCommonDivisor } from '../../src/engines/quorum/strategies/rational.ts';
import { present } from '../../src/kernel/answer.ts';
import { plural } from '../../src/kernel/format.ts';
import { arg, text } from '../../src/kernel/text.ts';
import { declined } from '../../src/kernel/verdict.ts';
import { answerOf } from './answer.ts';
import { describeAssignment, describeEmptyTargets } from './describe-cluster.ts';
import { percent, rounded } from './format.ts';
import { describeKeyLimit, findHotKeys } from './hot-keys.ts';
import { nodesAfter, reportMovement } from './movement.ts';
import { describeAssumedDistribution, describeRandomTokens } from './product-notes.ts';
import { SEQUENTIAL_CAVEAT } from './ranges.ts';
import { describeConstrainedMovement, describeShortage } from './replicas.ts';
import { limitEvidence, partitionsNeeded, type RequestLoad } from './request-load.ts';
import { ALGORITHM_DEFAULT, type PartitionReport, type PartitionRequest } from './schema.ts';
import { requestPartitions } from './settings.ts';

export function reportUnplaced(
  name: string,
  request: PartitionRequest,
  nodes: readonly PlacementNode[],
  load: RequestLoad,
): PartitionReport {
  const { change, data_gb: dataGb, replicas } = request;
  const { system, workload, loadMax } = load;
  const after = change === undefined || nodes.length === 0 ? nodes : nodesAfter(change, nodes, ALGORITHM_DEFAULT);
  const partitions = change?.partitions ?? requestPartitions(request);
  const minimum = evenMovement(nodes, after);
  // Whole partitions cannot give a share to more nodes than they have replicas.
  const canSpread = partitions === undefined || partitions * replicas >= after.length;
  // An unknown product may copy nothing (shared storage) or one replica per node (replica sets).
  const timed = system === undefined ? { ...request, data_gb: undefined } : request;
  const movement =
    change && canSpread && rounded(minimum.ideal) > 0
      ? reportMovement(timed, change, ALGORITHM_DEFAULT, minimum, true)
      : undefined;
  const constraint = movement && describeConstrainedMovement(after, replicas, false);
  const targets = partitions ?? (after.length || partitionsNeeded(load)?.count);
  const unit = partitions === undefined && after.length > 0 ? 'node' : 'partition';
  const hot = workload && targets ? findHotKeys(workload, { nodes: targets, unit, loadMax }) : undefined;
  const virtualNodes = request.virtual_nodes ?? request.vnodes;
  const isModulo = request.algorithm === 'modulo';
  const modulo = remappedNodeShare(nodes, after);
  const isBound = movement !== undefined && system === undefined && !isModulo && constraint === undefined;
  const results = [
    describeLimits(load),
    isModulo && modulo !== undefined && `Hash modulo the node count remaps ${modulo} of the keys.`,
    ...(constraint ?? movement?.results ?? []),
    ...describeRepartitioning(name, requestPartitions(request), change?.partitions, load),
    partitions !== undefined && after.length >= replicas && describeAssignment(partitions, after.length, replicas),
    partitions !== undefined &&
      dataGb !== undefined &&
      `With ${plural(partitions, 'partition')}, the average one holds ${rounded(dataGb / partitions)} GB.`,
    virtualNodes !== undefined &&
      after.length > 1 &&
      `${describeRandomTokens(after.length, virtualNodes)}. That applies to ${name} only if it uses such a ring.`,
    workload &&
      partitions !== undefined &&
      system === undefined &&
      describeEmptyTargets(workload, partitions, 'partition'),
    describeHottest(hot?.rows[0], load),
  ].filter((sentence) => sentence !== false);
  const comparison =
    modulo !== undefined && partitions === undefined
      ? `. For comparison, hash modulo the node count remaps ${modulo}`
      : '';
  const conditions = [
    system === undefined
      ? `The placement and limits of ${name} are not modeled, so no key is mapped to a node, and the other arguments had no effect.`
      : `The placement of ${system.title} is not modeled.`,
    load.requestsNote,
    isBound &&
      `The movement depends on how ${name} places keys, and the movement field shows only the minimum${comparison}.`,
    movement && system === undefined && 'Check whether the product moves existing data by itself.',
    ...(system !== undefined && system.isHashed !== true
      ? [`${system.title} partitions by key range.`, SEQUENTIAL_CAVEAT]
      : []),
    (hot?.rows[0] !== undefined || loadMax !== Infinity) && describeAssumedDistribution(request),
  ].filter((sentence) => sentence !== false);
  const needsInput = change === undefined && hot === undefined && loadMax === Infinity;
  const failures = present([describeKeyLimit(load), describeShortage(after.length, request)]);
  const conclusion = answerOf({ failures, results, conditions, nextSteps: needsInput ? [MORE_INPUT] : hot?.advice });
  return {
    ...(failures.length + present(results).length === 0 ? declined(conclusion.answer) : conclusion),
    ...(movement && !isModulo && constraint === undefined && { movement: movement.report }),
    ...(hot !== undefined && hot.rows.length > 0 && { hot_keys: [...hot.rows] }),
    lookups: [],
    evidence: limitEvidence(load),

    references: [],
  };
}

const MORE_INPUT = text`For a partition count, set ${arg('requests_per_second')} and ${arg('limit_per_second')}. For hot keys, add ${arg('partitions')} and a key sample.`;

function describeHottest(hottest: { readonly share: number } | undefined, load: RequestLoad): string | false {
  return (
    hottest !== undefined &&
    describeKeyLimit(load) === undefined &&
    `The hottest key gets ${percent(hottest.share)} of the requests.`
  );
}

function describeRepartitioning(
  name: string,
  before: number | undefined,
  after: number | undefined,
  { system }: RequestLoad,
): string[] {
  if (before === undefined || after === undefined || before === after || system !== undefined) return [];
  const larger = Math.max(before, after);
  return [
    `For an even spread, at least ${percent(Math.abs(after - before) / larger)} of the keys change partition. With hash modulo the partition count, ${percent(remappedByModulo(before, after))} do.`,
    `Check whether ${name} can change the count, and whether it moves existing data.`,
  ];
}

function remappedByModulo(before: number, after: number): number {
  return 1 - Number(greatestCommonDivisor(BigInt(before), BigInt(after))) / Math.max(before, after);
}

/** The exact fraction holds only if the remaining nodes keep their positions. */
function remappedNodeShare(before: readonly PlacementNode[], after: readonly PlacementNode[]): string | undefined {
  if (before.length === after.length || [...before, ...after].some(({ weight }) => weight !== 1)) return undefined;
  const keepsOrder = before.slice(0, after.length).every(({ id }, index) => id === after[index]?.id);
  return keepsOrder ? percent(remappedByModulo(before.length, after.length)) : 'half or more';
}

function describeLimits(load: RequestLoad): string | undefined {
  const { system, sizeMax, loadMax } = load;
  if (Math.min(sizeMax, loadMax) === Infinity) return undefined;
  if (system === undefined) return `The request rate needs at least ${plural(Math.ceil(1 / loadMax), 'partition')}.`;
  return partitionsNeeded(load)?.text ?? `The given load is within the limits of one partition of ${system.title}.`;
}
