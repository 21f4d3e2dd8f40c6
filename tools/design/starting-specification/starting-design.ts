/**
 * A starter specification: the core of a recommended design in TLA+, with its sizes filled in. It is deliberately
 * short, so that users can add the details of their system and check it with `check_specification`.
 */
import type { Design } from '../../../src/runtime/schemas/solution.ts';
import type { StartingSpecification } from '../../../src/runtime/schemas/starting-specification.ts';
import type { Problem } from '../problem.ts';
import { byzantineConsensus, consensus, convergence, partitionMove } from './replicated-data.ts';
import type { Sizes, StartingDesign } from './template.ts';
import { atomicCommit, saga, versionedWrites } from './transactions.ts';

interface Template {
  readonly design: (sizes: Sizes) => StartingDesign;
  /** Larger clusters take more than a few seconds to check, so they use `reducedSizes` instead. */
  readonly nodesMax: number;
  readonly reducedSizes: Sizes;
}

const CONSENSUS: Template = {
  design: consensus,
  nodesMax: 5,
  reducedSizes: { nodes: 5, replicas: 5, quorum: 3, failures: 2 },
};
const BYZANTINE: Template = {
  design: byzantineConsensus,
  nodesMax: 10,
  reducedSizes: { nodes: 10, replicas: 10, quorum: 7, failures: 3 },
};
const CONVERGENCE: Template = {
  design: convergence,
  nodesMax: 7,
  reducedSizes: { nodes: 5, replicas: 5, quorum: 1, failures: 2 },
};
const PARTITION: Template = {
  design: partitionMove,
  nodesMax: 6,
  reducedSizes: { nodes: 5, replicas: 3, quorum: 2, failures: 1 },
};
/** For templates that model the nodes only as a count, and so have no size limit. */
const countOnlyTemplate = (design: Template['design']): Template => ({
  design,
  nodesMax: Number.POSITIVE_INFINITY,
  reducedSizes: CONSENSUS.reducedSizes,
});

/** Returns arguments for `check_specification`. */
export function startingSpecification(problem: Problem, { protocol, configuration }: Design): StartingSpecification {
  const { nodes, replicas = nodes, quorum_size: quorum, failure_tolerance: failures } = configuration;
  const quorumsIntersect = quorum + (configuration.read_quorum ?? quorum) > replicas;
  const { design, nodesMax, reducedSizes } = templateFor(problem, protocol, quorumsIntersect, replicas < nodes);
  const isLarge = nodes > nodesMax;
  const { text, invariants, properties } = design(isLarge ? reducedSizes : { nodes, replicas, quorum, failures });
  const sizeComment = `\\* The design has ${nodes} nodes. This model uses fewer so that every state can be explored in seconds.`;
  return {
    specification: isLarge ? text.replace('\nEXTENDS', `\n${sizeComment}\nEXTENDS`) : text,
    invariants: [...invariants],
    properties: [...properties],
    check_deadlock: false,
  };
}

function templateFor(
  { problem_type: type, network_assumptions: network }: Problem,
  protocol: string,
  quorumsIntersect: boolean,
  isPartitioned: boolean,
): Template {
  if (network?.byzantine_tolerance === true) return BYZANTINE;
  if (type === 'transaction') return countOnlyTemplate(/^saga/i.test(protocol) ? saga : atomicCommit);
  if (!quorumsIntersect) return CONVERGENCE;
  if (type === 'conflict') return countOnlyTemplate(versionedWrites);
  return type === 'partitioning' && isPartitioned ? PARTITION : CONSENSUS;
}
