/** The strategy part of a quorum report: the requested workload and limits, and the optimum with its certificate. */

import { nameNodes, type QuorumStructure } from '../../src/deployment/survival/describe-structure.ts';
import type { QuorumSystem } from '../../src/engines/quorum/quorum-system.ts';
import {
  optimizeStrategy,
  type StrategyProblem,
  type StrategyResult,
} from '../../src/engines/quorum/strategies/strategy.ts';
import { minor, type Note } from '../../src/kernel/answer.ts';
import { LISTED_QUORUMS_DEFAULT } from '../../src/kernel/argument-defaults.ts';
import type { Budget } from '../../src/kernel/budget.ts';
import { defined } from '../../src/kernel/defined.ts';
import { fail } from '../../src/kernel/failure.ts';
import { formatNumber, plural } from '../../src/kernel/format.ts';
import { suggestCall } from '../../src/kernel/suggested-call.ts';
import { arg, spellText, type Text, text } from '../../src/kernel/text.ts';
import { roundFloatError } from './round-float-error.ts';
import type { QuorumReport, QuorumRequest } from './schema.ts';

const READ_FRACTION_DEFAULT = 0.5;

export type StrategyGoal = Omit<StrategyProblem, 'system' | 'budget'>;

/** The objective, workload and limits of a request. */
export function goalOf(request: QuorumRequest): StrategyGoal {
  const { workload, read_fraction: fraction } = request;
  if (workload !== undefined && fraction !== undefined) {
    fail('input/conflict', {
      message: 'read_fraction and workload both set the fraction of reads',
      path: 'read_fraction',
      expected: 'one of the two',
      nextStep: text`Remove ${arg('read_fraction')}, or use it as the only entry of ${arg('workload')}.`,
    });
  }
  return {
    workload: workload?.map(({ read_fraction, weight }) => ({ readFraction: read_fraction, weight })) ?? [
      { readFraction: fraction ?? READ_FRACTION_DEFAULT, weight: 1 },
    ],
    optimize: request.optimize,
    resilientTo: request.resilient_to,
    loadLimit: request.load_limit,
    networkLimit: request.network_limit,
    latencyLimitMs: request.latency_limit_ms,
  };
}

/** Latency can be optimized or limited only if every node has a latency. */
export function requireLatencies(
  nodes: readonly { readonly latencyMs?: number | undefined }[],
  goal: StrategyGoal,
): void {
  if (goal.optimize !== 'latency' && goal.latencyLimitMs === undefined) return;
  const missing = nodes.findIndex(({ latencyMs }) => latencyMs === undefined);
  if (missing < 0) return;
  fail('input/missing', {
    message: 'optimizing or limiting latency requires a latency for every node',
    path: `nodes[${missing}].latency_ms`,
    expected: 'latency_ms on every node',
    ...suggestCall('For example', 'analyze_quorum', {
      nodes: [
        { id: 'a', latency_ms: 1 },
        { id: 'b', latency_ms: 2 },
      ],
      optimize: 'latency',
    }),
  });
}

export function strategyOf(system: QuorumSystem, request: QuorumRequest, budget: Budget): StrategyResult {
  const goal = goalOf(request);
  requireLatencies(system.nodes, goal);
  return optimizeStrategy({ system, ...goal, budget });
}

/** Formats the strategy for the report. The concise format omits the least used quorums and nodes with a zero price. */
export function describeStrategy(
  system: QuorumSystem,
  result: StrategyResult,
  { response_format: format, list_limit: limit = LISTED_QUORUMS_DEFAULT }: QuorumRequest,
): Pick<QuorumReport, 'feasible' | 'no_strategy_because' | 'strategy' | 'certificate'> {
  if (result.feasible !== true)
    return {
      ...defined({ feasible: result.feasible }),
      no_strategy_because: spellText(describeNoStrategy(result)),
    };
  const detailed = format === 'detailed';
  const named = (quorums: typeof result.reads): { quorum: string[]; probability: number }[] =>
    (detailed ? quorums : [...quorums].sort((a, b) => b.probability - a.probability).slice(0, limit)).map(
      ({ quorum, probability }) => ({ quorum: nameNodes(system, quorum), probability }),
    );
  const { certificate } = result;
  return roundFloatError({
    feasible: true,
    strategy: {
      objective: result.objective,
      value: result.value,
      ...defined({ exact: result.exact, latency_ms: result.latencyMs }),
      load: result.load,
      capacity: result.capacity,
      capacity_at_mean_load: result.capacityAtMeanLoad,
      network_load: result.networkLoad,
      reads: named(result.reads),
      writes: named(result.writes),
      node_load: system.nodes.map(({ id }, index) => ({ node: id, load: result.nodeLoad[index] ?? 0 })),
    },
    certificate: {
      method: certificate.method,
      bound: certificate.bound,
      // Rounding error may put the bound slightly above the value.
      gap: Math.max(0, certificate.gap),
      verified: certificate.verified,
      node_prices: system.nodes
        .map(({ id }, index) => ({ node: id, price: certificate.nodePrices[index] ?? 0 }))
        .filter(({ price }) => detailed || price > 0),
    },
  });
}

const LIMIT_NAMES = { loadLimit: 'load_limit', networkLimit: 'network_limit', latencyLimitMs: 'latency_limit_ms' };

/** Describes the infeasible limit using the request's argument names. */
export function describeNoStrategy(result: Exclude<StrategyResult, { feasible: true }>): Text {
  if (result.feasible === undefined || result.limit === undefined) return result.because;
  const { name, requested, minimum } = result.limit;
  return text`${arg(LIMIT_NAMES[name])} ${formatNumber(requested)} cannot be met: the lowest possible value is ${formatNumber(minimum)}`;
}

/** The defaults assumed for the workload and capacities. */
export function goalAssumptions(
  request: QuorumRequest,
  { read_quorums: reads, write_quorums: writes }: QuorumStructure,
): Note[] {
  const { workload, read_fraction: fraction, nodes = [] } = request;
  const withoutCapacity = nodes.filter((node) => !hasCapacity(node)).length;
  const halfReads = text`Half of the operations are reads: ${arg('read_fraction')} was not given.`;
  // The fraction affects the results only if reads and writes differ.
  const isRelevant = !isStrategyOptional(request) && (reads.expression !== writes.expression || hasCapacities(request));
  const assumptions = (workload ?? fraction) === undefined ? [isRelevant ? halfReads : minor(halfReads)] : [];
  if (withoutCapacity === nodes.length)
    return [...assumptions, minor('Every node serves 1 operation per second: no capacity was given.')];
  if (withoutCapacity === 0) return assumptions;
  return [...assumptions, `${plural(withoutCapacity, 'node')} without a capacity: counted as 1 operation per second.`];
}

/** Without capacities, load is a fraction of the operations and a throughput figure would be meaningless. */
export function hasCapacities({ nodes = [] }: QuorumRequest): boolean {
  return nodes.some(hasCapacity);
}

function hasCapacity(node: NonNullable<QuorumRequest['nodes']>[number]): boolean {
  return (node.capacity ?? node.read_capacity ?? node.write_capacity) !== undefined;
}

/** True if the request concerns the distribution of operations over quorums. */
export function asksForStrategy(request: QuorumRequest): boolean {
  const { load_limit: load, network_limit: network, latency_limit_ms: latencyMs } = request;
  const hasGoal = [request.read_fraction, request.workload, load, network, latencyMs].some(
    (each) => each !== undefined,
  );
  return hasGoal || request.search || request.optimize !== 'load' || request.resilient_to > 0 || hasCapacities(request);
}

/** True if load is of interest. Custom quorums and named constructions are usually chosen for their load. */
export function asksForLoad(request: QuorumRequest): boolean {
  const { reads, writes, construction } = request;
  return asksForStrategy(request) || [reads, writes, construction].some((each) => each !== undefined);
}

/** True if the concise format omits quorums that the strategy uses. */
export function omitsQuorums(
  { response_format: format, list_limit: limit = LISTED_QUORUMS_DEFAULT }: QuorumRequest,
  { reads, writes }: Extract<StrategyResult, { feasible: true }>,
): boolean {
  return format !== 'detailed' && Math.max(reads.length, writes.length) > limit;
}

/** A product chooses its own replicas, so an optimal strategy is only an extra unless the request asks for one. */
export function isStrategyOptional(request: QuorumRequest): boolean {
  return request.product !== undefined && request.membership_change === undefined && !asksForLoad(request);
}
