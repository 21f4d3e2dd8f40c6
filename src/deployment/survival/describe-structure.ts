/**
 * The structural part of a quorum report: minimal quorums, intersection and resilience. Each has its own share of the
 * budget, so intersection and resilience are still computed for a family that is too large to list.
 */

import { currentRisk } from '../../engines/audit/impact.ts';
import type { Expression, NodeSet } from '../../engines/quorum/expressions/expression.ts';
import { renderExpression } from '../../engines/quorum/expressions/render-expression.ts';
import { type Intersection, intersections } from '../../engines/quorum/intersections/intersection.ts';
import type { QuorumSystem } from '../../engines/quorum/quorum-system.ts';
import { countMinimalQuorums, minimalQuorums } from '../../engines/quorum/quorums/minimal-quorums.ts';
import { smallestQuorum } from '../../engines/quorum/quorums/smallest-quorum.ts';
import {
  outerZoneResilience,
  type Resilience,
  resilience,
  type ZoneResilience,
  zoneResilience,
} from '../../engines/quorum/resilience.ts';
import { LISTED_QUORUMS_DEFAULT } from '../../kernel/argument-defaults.ts';
import { type Budget, subBudget } from '../../kernel/budget.ts';
import { defined } from '../../kernel/defined.ts';
import type { IntersectionReport, Quorums, ResilienceReport } from '../../runtime/schemas/cluster.ts';
import type { QuorumModel } from './quorum-model.ts';

const STEPS_PER_PART = 2_000_000;
const STEPS_FOR_COUNT = 30_000;
const STEPS_FOR_SMALLEST = 300_000;
const EXPRESSION_CHARACTERS_MAX = 2_000;

export interface QuorumStructure {
  readonly quorum_size: number;
  readonly failure_tolerance?: number;
  readonly read_quorums: Quorums;
  readonly write_quorums: Quorums;
  readonly intersection: IntersectionReport;
  readonly resilience: ResilienceReport;
}

/** Without `listLimit`, the answer shows no list, and only a small family is expanded for its count. */
export function describeStructure(model: QuorumModel, listLimit: number | undefined, budget: Budget): QuorumStructure {
  const system = model.oneGroup ?? model.system;
  const list = (side: Expression): Quorums => describeQuorums(system, side, listLimit, budget);
  const writes = list(system.writes);
  const resilienceReport = describeResilience(model.system, budget);
  const intersection = describeIntersections({ ...model, system }, budget);
  return {
    quorum_size: model.product?.rules.quorumSize ?? writes.smallest,
    ...defined({
      failure_tolerance: failureTolerance(
        model,
        resilienceReport.overall ?? marginOfProduct(model),
        intersection.byzantine.smallest,
      ),
    }),
    read_quorums: list(system.reads),
    write_quorums: writes,
    intersection,
    resilience: resilienceReport,
  };
}

/**
 * With Byzantine faults, the tolerance is the lower of the crash resilience and the limit set by the quorum overlap.
 */
function failureTolerance(
  { toleranceOf, byzantineFaults, requestedTolerance }: QuorumModel,
  crashResilience: number | undefined,
  shared: number | undefined,
): number | undefined {
  if (crashResilience === undefined || (byzantineFaults === 0 && requestedTolerance === 0)) return crashResilience;
  // A cluster that is too small for one Byzantine node has no Byzantine faults, and tolerates none.
  if (byzantineFaults === 0) return Math.min(crashResilience, toleranceOf(0));
  return shared === undefined ? undefined : Math.min(crashResilience, toleranceOf(shared));
}

/** A product's conditions give the tolerance directly, where the expression is too large to search. */
function marginOfProduct({ product }: QuorumModel): number | undefined {
  if (product === undefined) return undefined;
  const nodes = product.members.map(({ name, state }) => ({ name, state, role: '' }));
  return currentRisk({ nodes, groups: product.rules.groups, isIncomplete: false }).margin;
}

function describeQuorums(system: QuorumSystem, side: Expression, limit: number | undefined, budget: Budget): Quorums {
  const steps = limit === undefined ? STEPS_FOR_COUNT : STEPS_PER_PART;
  const listed = minimalQuorums(side, { limit: limit ?? LISTED_QUORUMS_DEFAULT, budget: subBudget(budget, steps) });
  const count = listed.complete
    ? BigInt(listed.quorums.length)
    : countMinimalQuorums(side, limit === undefined ? steps : undefined);
  // A list that its small budget cut short may lack the smallest quorum. The search for it is exponential.
  const isCut = limit === undefined && !listed.complete;
  const searched = isCut ? smallestQuorum(side, () => 1, subBudget(budget, STEPS_FOR_SMALLEST)) : undefined;
  const smallest = (searched?.nodes ?? listed.quorums[0])?.length ?? 0;
  const exact = count !== undefined && count > BigInt(Number.MAX_SAFE_INTEGER);
  return {
    expression: truncate(renderExpression(side, idsOf(system))),
    ...defined({ count: count === undefined ? undefined : Number(count) }),
    ...(exact ? { count_exact: String(count) } : {}),
    smallest,
    minimal: listed.quorums.map((quorum) => nameNodes(system, quorum)),
    complete: listed.complete,
  };
}

/** The result for quorums that are not required to intersect. */
const NOT_REQUIRED = { required: 0, holds: true } as const;

function describeIntersections(
  { system, requiredIntersection, byzantineFaults, isLed }: QuorumModel,
  budget: Budget,
): IntersectionReport {
  if (isLed === true) return { read_write: NOT_REQUIRED, write_write: NOT_REQUIRED, byzantine: NOT_REQUIRED };
  const { readWrite, writeWrite, byzantine } = intersections(system, {
    byzantineFaults,
    requiredByzantine: requiredIntersection,
    budget: subBudget(budget, STEPS_PER_PART),
  });
  const describe = (intersection: Intersection): IntersectionReport['read_write'] =>
    describeIntersection(system, intersection);
  return { read_write: describe(readWrite), write_write: describe(writeWrite), byzantine: describe(byzantine) };
}

function describeIntersection(
  system: QuorumSystem,
  { required, holds, smallest, counterexample }: Intersection,
): IntersectionReport['read_write'] {
  const names = (nodes: NodeSet): string[] => nameNodes(system, nodes);
  return {
    ...defined({ holds, smallest }),
    required,
    ...(counterexample === undefined
      ? {}
      : {
          counterexample: {
            left: names(counterexample.left),
            right: names(counterexample.right),
            common: names(counterexample.common),
          },
        }),
  };
}

function describeResilience(system: QuorumSystem, budget: Budget): ResilienceReport {
  const read = resilience(system.reads, { budget: subBudget(budget, STEPS_PER_PART) });
  const write = resilience(system.writes, { budget: subBudget(budget, STEPS_PER_PART) });
  const zones =
    system.zones.length > 0 ? zoneResilience(system, { budget: subBudget(budget, STEPS_PER_PART) }) : undefined;
  const outer = outerZoneResilience(system, { budget: subBudget(budget, STEPS_PER_PART) });
  const namesOf = (result: ZoneResilience | undefined): string[] | undefined =>
    result?.fatal.map((zone) => system.zones[zone]?.id ?? '');
  return {
    ...defined({ read: read.failures, write: write.failures, zones: zones?.failures }),
    ...weakerSide(system, read, write),
    ...defined({ fatal_zones: namesOf(zones), outer_zones: outer?.failures, fatal_outer_zones: namesOf(outer) }),
  };
}

/** The resilience of the less resilient side; undefined if either side is undecided. */
function weakerSide(
  system: QuorumSystem,
  read: Resilience,
  write: Resilience,
): Pick<ResilienceReport, 'overall' | 'fatal'> {
  if (read.failures === undefined || write.failures === undefined) return { fatal: [] };
  const weaker = read.failures < write.failures ? read : write;
  return { ...defined({ overall: weaker.failures }), fatal: nameNodes(system, weaker.fatal) };
}

export function nameNodes({ nodes }: QuorumSystem, set: NodeSet): string[] {
  return set.map((index) => nodes[index]?.id ?? '');
}

export function idsOf({ nodes }: QuorumSystem): string[] {
  return nodes.map(({ id }) => id);
}

function truncate(text: string): string {
  return text.length <= EXPRESSION_CHARACTERS_MAX
    ? text
    : `${text.slice(0, EXPRESSION_CHARACTERS_MAX)}… (${text.length} characters)`;
}
