/** Checks the caller's plan for one consensus group, or finds the safest order of a membership change. */

import { plainMember } from '../../src/catalog/products/voting.ts';
import { withSettings } from '../../src/deployment/deployment.ts';
import { describedNodes, traitsOfNode } from '../../src/deployment/members.ts';
import { drawCluster } from '../../src/deployment/picture/draw-cluster.ts';
import { describePlan } from '../../src/deployment/plan/describe-plan.ts';
import {
  type JudgedPlan,
  judgePlan,
  planReport,
  SEARCH_STEPS,
  statusOf,
} from '../../src/deployment/plan/judge-plan.ts';
import { planDiagram } from '../../src/deployment/plan/plan-diagram.ts';
import { lossesOf, type PlanSubject, subjectOfMembers } from '../../src/deployment/plan/plan-subject.ts';
import { newcomersOf, parseSteps, resolveSteps } from '../../src/deployment/plan/read-steps.ts';
import { modelOf } from '../../src/deployment/survival/build-model.ts';
import { statesOf } from '../../src/deployment/survival/current-state.ts';
import { domainNames, requiredFailures, requiredKinds } from '../../src/deployment/survival/requirements.ts';
import { listNames } from '../../src/deployment/wording.ts';
import { type Checker, createChecker, type FurtherLoss, fails } from '../../src/engines/audit/plan/check-plan.ts';
import { CHANGED_MEMBERS_MAX, orderChange } from '../../src/engines/audit/plan/membership-order.ts';
import type { Seat } from '../../src/engines/audit/plan/plan-model.ts';
import { mergeAdditions, present } from '../../src/kernel/answer.ts';
import { type Budget, subBudget } from '../../src/kernel/budget.ts';
import { fail, renderReceived } from '../../src/kernel/failure.ts';
import { suggestCall } from '../../src/kernel/suggested-call.ts';
import { arg, text } from '../../src/kernel/text.ts';
import { holdsIfExercised, type Requirement, violated } from '../../src/kernel/verdict.ts';
import type { DescribedNode } from '../../src/runtime/schemas/cluster.ts';
import { fieldsWithoutQuorums, type ReportWithoutQuorums } from './reports-without-quorums.ts';
import type { QuorumRequest } from './schema.ts';

export interface ChangeOrder extends JudgedPlan {
  readonly isOptimal: boolean;
  /** A clause, if the request lacks a domain that `survive` needs. */
  readonly unplaced: string | undefined;
}

interface Group {
  readonly subject: PlanSubject;
  readonly checker: Checker;
  readonly unplaced: string | undefined;
}

/** Undefined if the change is no sequence of single changes of a majority, or if no order completes it. */
export function orderOfChange(request: QuorumRequest, budget: Budget): ChangeOrder | undefined {
  const { membership_change: { from = [], to = [] } = {}, product, fault_model: faults } = request;
  rejectLearners(request, from);
  const names = [...new Set([...from, ...to])];
  const isChanged = names.length > Math.min(from.length, to.length);
  if (
    !isChanged ||
    names.length > CHANGED_MEMBERS_MAX ||
    faults !== 'crash' ||
    product?.reconfiguration?.changesSeveral
  )
    return undefined;
  const group = groupOf(
    request,
    names,
    to.filter((name) => !from.includes(name)),
  );
  const goal = names.map((name): Seat => (to.includes(name) ? 'member' : 'outside'));
  const order = orderChange(group.checker, goal, subBudget(budget, SEARCH_STEPS));
  return order && { ...group, ...order };
}

export function reportOfPlan(request: QuorumRequest, plan: readonly string[], budget: Budget): ReportWithoutQuorums {
  const written = parseSteps(plan);
  const added = newcomersOf(written);
  const names = [...new Set([...(describedNodes(request) ?? failOnNoNodes()).map(({ id }) => id), ...added])];
  if (names.length === added.length) failOnNoNodes();
  const judge = (each: QuorumRequest): JudgedPlan & Group => {
    const group = groupOf(each, names, added);
    return {
      ...group,
      ...judgePlan(group.subject, group.checker, resolveSteps(group.subject.model, written).steps, budget),
    };
  };
  const judged = judge(request);
  const { product } = request;
  const members = judged.subject.model.ledGroups[0]?.members.filter(({ index }) => !added.includes(names[index] ?? ''));
  const { openSettings = [], scope = [] } = product?.rules(members as never, product.values) ?? {};
  const open = openSettings.filter(({ name }) => product?.stated[name] === undefined);
  const requires: [Requirement, ...Requirement[]] = [
    {
      isMet: judged.unplaced === undefined,
      missing: `The plan stops no writes, but ${judged.unplaced}`,
      remedy: 'list every node with it',
    },
    ...open.map(({ name, other }) => ({
      isMet:
        product === undefined ||
        statusOf(judge({ ...request, product: withSettings(product, { [name]: other.value }) }).steps) === 'holds',
      missing: `The plan passes with the default of ${name}, but not with ${name}=${other.value}`,
      remedy: `pass ${name} as a setting`,
    })),
  ];
  const described = describePlan(judged);
  const hasNoOrder = judged.steps.some(fails) && described.remedy === undefined;
  const notes = mergeAdditions(described, {
    remedy: hasNoOrder ? 'No order was found that works: bring every member in sync first, or add members.' : undefined,
    conditions: [
      product === undefined ? 'Assumed: writes need a majority of the voters.' : '',
      ...present(scope).map((each) => `Assumed: ${each}.`),
    ],
  });
  const evidence = {
    ...notes,
    outcome: described.outcome,
    basis: 'proof',
    exercised: { nodes: names.length, steps: judged.steps.length },
  } as const;
  return {
    ...(statusOf(judged.steps) === 'violated'
      ? violated(evidence)
      : holdsIfExercised({ ...evidence, requires, unused: [] })),
    ...fieldsWithoutQuorums(request),
    node_count: names.length,
    formula: 'in each state, a majority of its voters',
    plan: planReport(judged),
    draw: drawCluster(() => planDiagram(judged)),
  };
}

function groupOf(given: QuorumRequest, names: readonly string[], added: readonly string[]): Group {
  const { product, no_write_loss: keepsWrites } = given;
  const listed = new Map(
    describedNodes(given.plan === undefined ? { nodes: given.nodes } : given)?.map((node) => [node.id, node]),
  );
  const nodes = names.map((id): DescribedNode => listed.get(id) ?? { id });
  const request = { ...given, nodes, membership_change: { from: [...names], to: [...names] } };
  const { system } = modelOf(request);
  const states = statesOf(system, request);
  const members = nodes.map((node, index) => ({
    ...plainMember(index, node.id),
    ...traitsOfNode(node, index, product),
    priority: node.priority,
    // The answer says that a new member must run first.
    state: added.includes(node.id) ? 'up' : (states[index] ?? 'up'),
  }));
  // A learner that is listed has already been added.
  const isNew = ({ name, votes }: (typeof members)[number]): boolean =>
    added.includes(name) && (votes > 0 || given.plan !== undefined);
  const subject = subjectOfMembers(
    product,
    members,
    nodes.map(({ host, zone }) => ({ host, zone })),
    members.filter(isNew).map(({ index }) => index),
  );
  const places = {
    region: domainNames('region', system, request),
    host: nodes.map(({ host }) => host),
    zone: nodes.map(({ zone }) => zone),
  };
  const { cluster } = subject.model;
  const lossesIn = (kind: keyof typeof places): FurtherLoss[] =>
    lossesOf({ ...cluster, nodes: cluster.nodes.map((node, at) => ({ ...node, zone: places[kind][at] })) }, 'zone').map(
      (loss) => (loss.kind === 'zone' ? { ...loss, kind } : loss),
    );
  const kinds = requiredKinds(request);
  const losses = [...kinds.flatMap(lossesIn), ...(requiredFailures(request) > 0 ? lossesOf(cluster, 'node') : [])];
  const lacking = kinds.find((kind) => places[kind].includes(undefined));
  const unplaced =
    lacking && `the ${lacking} of ${listNames(names.filter((_, at) => places[lacking][at] === undefined))} is unknown`;
  return { subject, checker: createChecker(subject.model, { losses, keepsWrites }), unplaced };
}

function rejectLearners({ nodes = [], product }: QuorumRequest, voters: readonly string[]): void {
  const learner = nodes.find(
    (node, index) => voters.includes(node.id) && traitsOfNode(node, index, product).votes === 0,
  );
  if (learner === undefined) return;
  fail('input/conflict', {
    message: 'a member without a vote is listed as a voter',
    path: 'membership_change.from',
    received: renderReceived(learner.id),
    expected: 'only the members that vote',
    nextStep: text`To promote it, list it only in ${arg('membership_change.to')}. If it stays without a vote, omit it from both lists and from ${arg('nodes')}.`,
  });
}

function failOnNoNodes(): never {
  return fail('input/missing', {
    message: 'a plan needs the members that it starts with',
    path: 'nodes',
    expected: 'nodes, sites or node_count',
    ...suggestCall('For example', 'analyze_quorum', {
      system: 'etcd',
      nodes: ['a', 'b', 'c'],
      plan: ['restart a', 'wait', 'restart b'],
    }),
  });
}

/** A product that changes one voter at a time passes through these states, and not through a joint quorum. */
export function exposedChecks({ steps }: ChangeOrder): Record<string, false> {
  return Object.fromEntries(
    steps.flatMap(({ exposedTo }) => exposedTo.map(({ kind }) => [`survives_${kind}_loss`, false])),
  );
}
