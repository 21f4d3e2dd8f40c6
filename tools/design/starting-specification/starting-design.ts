/**
 * A specification to start from: the heart of a recommended design in TLA+, with its numbers filled in. It is short on
 * purpose: whoever builds the design adds what is particular to it, and checks it with `check_specification`.
 */
import type { DistributedProblem } from '../../../src/runtime/schemas/problem.ts';
import type { DistributedSolution } from '../../../src/runtime/schemas/solution.ts';
import type { StartingSpecification } from '../../../src/runtime/schemas/starting-specification.ts';
import { byzantineConsensus, consensus, convergence, partitionMove } from './replicated-data.ts';
import type { Sizes, StartingDesign } from './template.ts';
import { atomicCommit, saga, versionedWrites } from './transactions.ts';

interface Outline {
  readonly design: (sizes: Sizes) => StartingDesign;
  /** With more nodes it takes longer than seconds, so that fewer stand for them. */
  readonly nodesMax: number;
  readonly fewer: Sizes;
}

const CONSENSUS: Outline = {
  design: consensus,
  nodesMax: 5,
  fewer: { nodes: 5, replicas: 5, quorum: 3, failures: 2 },
};
const BYZANTINE: Outline = {
  design: byzantineConsensus,
  nodesMax: 10,
  fewer: { nodes: 10, replicas: 10, quorum: 7, failures: 3 },
};
const CONVERGENCE: Outline = {
  design: convergence,
  nodesMax: 7,
  fewer: { nodes: 5, replicas: 5, quorum: 1, failures: 2 },
};
const PARTITION: Outline = {
  design: partitionMove,
  nodesMax: 6,
  fewer: { nodes: 5, replicas: 3, quorum: 2, failures: 1 },
};
/** They only count nodes. */
const countingNodes = (design: Outline['design']): Outline => ({
  design,
  nodesMax: Number.POSITIVE_INFINITY,
  fewer: CONSENSUS.fewer,
});

/** As arguments of `check_specification`. */
export function startingSpecification(
  problem: DistributedProblem,
  { protocol, configuration }: Pick<DistributedSolution, 'protocol' | 'configuration'>,
): StartingSpecification {
  const { nodes, replicas = nodes, quorum_size: quorum, failure_tolerance: failures } = configuration;
  const isAgreed = quorum + (configuration.read_quorum ?? quorum) > replicas;
  const { design, nodesMax, fewer } = outlineFor(problem, protocol, isAgreed, replicas < nodes);
  const isLarge = nodes > nodesMax;
  const { text, invariants, properties } = design(isLarge ? fewer : { nodes, replicas, quorum, failures });
  const remark = `\\* The design has ${nodes} nodes. Here are fewer, so that every state can be explored in seconds.`;
  return {
    specification: isLarge ? text.replace('\nEXTENDS', `\n${remark}\nEXTENDS`) : text,
    invariants: [...invariants],
    properties: [...properties],
    check_deadlock: false,
  };
}

function outlineFor(
  { problem_type: type, network_assumptions: network }: DistributedProblem,
  protocol: string,
  isAgreed: boolean,
  isPartitioned: boolean,
): Outline {
  if (network?.byzantine_tolerance === true) return BYZANTINE;
  if (type === 'transaction') return countingNodes(/^saga/i.test(protocol) ? saga : atomicCommit);
  if (!isAgreed) return CONVERGENCE;
  if (type === 'conflict') return countingNodes(versionedWrites);
  return type === 'partitioning' && isPartitioned ? PARTITION : CONSENSUS;
}
