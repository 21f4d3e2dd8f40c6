/**
 * Builds the quorum system of a request from sizes, votes, expressions, a named construction or a membership change,
 * and records the assumptions made for missing input.
 */

import type { ReferenceId } from '../../catalog/knowledge/knowledge.generated.ts';
import { construct } from '../../engines/quorum/constructions/constructions.ts';
import { dual } from '../../engines/quorum/expressions/dual.ts';
import { choose, type Expression, node, weighted } from '../../engines/quorum/expressions/expression.ts';
import { collectedNames, knownNames } from '../../engines/quorum/expressions/node-names.ts';
import { parseExpression } from '../../engines/quorum/expressions/parse-expression.ts';
import { type QuorumSizes, type QuorumSizesRequest, quorumSizes } from '../../engines/quorum/fault-model.ts';
import { analyzeMembershipChange } from '../../engines/quorum/membership-change.ts';
import { createQuorumSystem, type QuorumNodeSpec, type QuorumSystem } from '../../engines/quorum/quorum-system.ts';
import { withDataHolder } from '../../engines/quorum/witness.ts';
import { attempt, fail, renderReceived } from '../../kernel/failure.ts';
import { invariant } from '../../kernel/invariant.ts';
import { suggestCall } from '../../kernel/suggested-call.ts';
import { arg, text } from '../../kernel/text.ts';
import { faultsOf } from './faults.ts';
import { countedNodes, nodesOfRequest, requireNodeCount, specOf, withRolesApplied } from './nodes.ts';
import { productChangeOf } from './product-change.ts';
import { modelOfProduct } from './product-model.ts';
import { MODEL_DEFAULTS, type QuorumModel } from './quorum-model.ts';
import type { SurvivalRequest } from './request.ts';

export function modelOf(given: SurvivalRequest): QuorumModel {
  const request = withRolesApplied(given);
  if ((request.product ?? request.replication_factor) !== undefined && request.membership_change === undefined) {
    return modelOfProduct(request);
  }
  if (request.membership_change !== undefined) return modelOfMembershipChange(request, request.membership_change);
  if (request.reads !== undefined || request.writes !== undefined) return modelOfExpressions(request);
  if (request.construction !== undefined) return modelOfConstruction(request, request.construction);
  if (request.nodes?.some(({ votes }) => (votes ?? 1) !== 1) === true) return modelOfVotes(request, request.nodes);
  return modelOfSizes(request);
}

/** Derives a threshold system from the node count and the fault model. */
function modelOfSizes(request: SurvivalRequest): QuorumModel {
  const listed = nodesOfRequest(request);
  const copies = request.durability?.copies;
  if (listed === undefined && request.failure_tolerance === undefined && copies === undefined) {
    return fail('input/missing', {
      message: 'the request does not specify a quorum system',
      path: 'node_count',
      expected: `node_count, nodes, failure_tolerance, reads, writes, construction or membership_change`,
      ...suggestCall('For example', 'analyze_quorum', { node_count: 5 }),
    });
  }
  const onlyCopies = listed === undefined && request.failure_tolerance === undefined;
  const { sizes, missingNodes } = sizesOf({
    faultModel: request.fault_model,
    nodeCount: onlyCopies ? copies : listed?.length,
    failureTolerance: request.failure_tolerance,
    byzantineFailures: request.byzantine_failures,
    byzantineQuorums: request.byzantine_quorums,
  });
  const nodes = listed ?? countedNodes(sizes.nodeCount, request);
  const quorums = choose(
    sizes.quorumSize,
    nodes.map((_, index) => node(index)),
  );
  return {
    system: systemOf(request, nodes, quorums, quorums),
    formula: sizes.formula,
    requestedTolerance: request.failure_tolerance,
    missingNodes,
    byzantineFaults: sizes.byzantineFaults,
    requiredIntersection: sizes.requiredIntersection,
    toleranceOf: () => sizes.failureTolerance,
    membership: undefined,
    assumptions: [
      ...(onlyCopies ? [text`${arg('node_count')} was not given, so one node per copy is assumed.`] : []),
      ...witnessAssumptions(nodes),
    ],
    references: referencesOfFaults(request),
  };
}

/** Too few nodes for the requested tolerance are a violation, so they get the quorums that tolerate the most. */
function sizesOf(request: QuorumSizesRequest): { readonly sizes: QuorumSizes; readonly missingNodes?: number } {
  const requested = attempt(() => quorumSizes(request));
  if (requested.ok) return { sizes: requested.value };
  const sizes = quorumSizes({ ...request, failureTolerance: undefined });
  return { sizes, missingNodes: quorumSizes({ ...request, nodeCount: undefined }).nodeCount - sizes.nodeCount };
}

/** Weighted majority: reads and writes both need more than half of all votes. */
function modelOfVotes(request: SurvivalRequest, listed: NonNullable<SurvivalRequest['nodes']>): QuorumModel {
  if (request.fault_model !== 'crash') {
    fail('input/conflict', {
      message: 'weighted votes are analyzed for crash failures only',
      path: 'fault_model',
      received: renderReceived(request.fault_model),
      expected: '"crash", or nodes with one vote each',
      nextStep: text`Remove votes, or define the quorums with ${arg('reads')} and ${arg('writes')}.`,
    });
  }
  const nodes = nodesOfRequest(request) ?? [];
  const voters = listed.flatMap(({ votes = 1 }, index) => (votes > 0 ? [{ index, votes }] : []));
  const total = voters.reduce((sum, { votes }) => sum + votes, 0);
  if (total === 0) return failOnNoVotes();
  const needed = Math.floor(total / 2) + 1;
  const quorums = weighted(
    needed,
    voters.map(({ index }) => node(index)),
    voters.map((voter) => voter.votes),
  );
  return {
    ...MODEL_DEFAULTS,
    system: systemOf(request, nodes, quorums, quorums),
    formula: `${total} votes: a quorum needs more than half, ${needed}`,
    requestedTolerance: request.failure_tolerance,
    assumptions: witnessAssumptions(nodes),
    references: ['gifford1979', 'garciamolina1985'],
  };
}

function failOnNoVotes(): never {
  return fail('quorum/infeasible', {
    message: 'no node has a vote',
    path: 'nodes',
    expected: 'at least one node with votes above 0',
    nextStep: 'Give at least one node a vote, or omit votes to default to one each.',
  });
}

function modelOfExpressions(request: SurvivalRequest): QuorumModel {
  const listed = nodesOfRequest(request);
  const names = listed === undefined ? collectedNames() : knownNames(listed.map(({ id }) => id));
  const parse = (path: 'reads' | 'writes'): Expression | undefined => {
    const text = request[path];
    return text === undefined ? undefined : parseExpression(text, { path, names });
  };
  const explicitReads = parse('reads');
  const writes = parse('writes');
  const reads = explicitReads ?? (writes === undefined ? undefined : dual(writes));
  invariant(reads !== undefined, 'reads or writes must be set');
  const nodes = listed ?? names.names.map((id) => specOf({ id }, request));
  const faults = faultsOf(request);
  return {
    ...MODEL_DEFAULTS,
    system: systemOf(request, nodes, reads, writes),
    formula:
      request.reads === undefined
        ? 'reads are the dual of writes: the minimal sets that intersect every write quorum'
        : writes === undefined
          ? 'writes are the dual of reads: the minimal sets that intersect every read quorum'
          : 'reads and writes as given',
    requestedTolerance: request.failure_tolerance,
    ...faults,
    assumptions: [...faults.assumptions, ...witnessAssumptions(nodes)],
    references: ['whittaker2021', 'naor1998', ...(request.fault_model === 'crash' ? [] : (['malkhi1998'] as const))],
  };
}

function modelOfConstruction(
  request: SurvivalRequest,
  construction: NonNullable<SurvivalRequest['construction']>,
): QuorumModel {
  const listed = nodesOfRequest(request);
  const built = construct({
    construction,
    nodeCount: listed?.length,
    shape: request.shape,
    votes: listed?.map(({ votes }) => votes ?? 1),
  });
  if (listed !== undefined) requireNodeCount(listed, built.nodeCount, construction);
  const nodes = listed ?? countedNodes(built.nodeCount, request);
  const faults = faultsOf(request);
  return {
    ...MODEL_DEFAULTS,
    system: systemOf(request, nodes, built.reads, built.writes),
    formula: built.formula,
    requestedTolerance: request.failure_tolerance,
    ...faults,
    assumptions: [...built.assumptions, ...faults.assumptions, ...witnessAssumptions(nodes)],
    references: [built.reference, 'naor1998'],
  };
}

/** During the change, a decision needs a majority of both the old and the new members. */
function modelOfMembershipChange(
  request: SurvivalRequest,
  change: NonNullable<SurvivalRequest['membership_change']>,
): QuorumModel {
  const { joint, members, oneStepIsSafe, disjointMajorities, rule, jointQuorum } = analyzeMembershipChange(change);
  const product = productChangeOf(request);
  const specs = new Map((request.nodes ?? []).map((spec) => [spec.id, spec]));
  rejectNonMembers([...specs.keys()], members);
  const details = nodesOfRequest({ ...request, nodes: members.map((id) => specs.get(id) ?? { id }) }) ?? [];
  const faults = faultsOf(request);
  return {
    ...MODEL_DEFAULTS,
    system: systemOf(request, details, joint, joint),
    formula: 'during the change: a majority of the old members and a majority of the new',
    requestedTolerance: request.failure_tolerance,
    ...faults,
    assumptions: [...faults.assumptions, ...witnessAssumptions(details)],
    membership: {
      one_step_is_safe: product?.isOneStep ?? oneStepIsSafe,
      ...(disjointMajorities === undefined
        ? {}
        : { disjoint_majorities: { old: [...disjointMajorities.old], new: [...disjointMajorities.new] } }),
      joint_quorum: jointQuorum,
      rule: product === undefined ? rule : `Follow the manual of ${product.title} for adding and removing members.`,
    },
    references: ['ongaro2014dissertation'],
  };
}

function rejectNonMembers(listed: readonly string[], members: readonly string[]): void {
  const nonMember = listed.find((id) => !members.includes(id));
  if (nonMember === undefined) return;
  fail('input/conflict', {
    message: 'a listed node is in neither the old nor the new configuration',
    path: 'nodes',
    received: renderReceived(nonMember),
    expected: `only ${members.slice(0, 20).join(', ')}`,
    nextStep: text`Remove the node, or add it to ${arg('membership_change.from')} or ${arg('membership_change.to')}.`,
  });
}

function systemOf(
  { zones }: SurvivalRequest,
  nodes: readonly QuorumNodeSpec[],
  reads: Expression,
  writes: Expression = dual(reads),
): QuorumSystem {
  return createQuorumSystem({ nodes, zones, reads: withData(reads, nodes), writes: withData(writes, nodes) });
}

/** Requires a data node in every quorum, because witnesses hold no data. */
function withData(votes: Expression, nodes: readonly QuorumNodeSpec[]): Expression {
  const holders = nodes.flatMap(({ witness }, index) => (witness === true ? [] : [index]));
  if (holders.length > 0) return withDataHolder(votes, holders);
  return fail('quorum/infeasible', {
    message: 'every node is a witness, so none holds data',
    path: 'nodes',
    expected: 'at least one node that is not a witness',
    nextStep: 'Remove "witness" from the nodes that hold data.',
  });
}

function witnessAssumptions(nodes: readonly QuorumNodeSpec[]): string[] {
  return nodes.some(({ witness }) => witness === true)
    ? [
        'A witness votes but holds no data. Each quorum also needs a data node, whose replica is assumed to be up to date.',
      ]
    : [];
}

function referencesOfFaults({ fault_model: model, nodes }: SurvivalRequest): ReferenceId[] {
  const witnesses = nodes?.some(({ witness }) => witness === true) === true ? (['paris1986'] as const) : [];
  const faults = { crash: 'lamport1998', byzantine: 'malkhi1998', hybrid: 'clement2009' } as const;
  return [faults[model], 'naor1998', ...witnesses];
}
