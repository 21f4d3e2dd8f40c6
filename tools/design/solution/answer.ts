/** The answer of a generic design, and the assumptions that a named product shares with it. */

import type { DeploymentAnalysis } from '../../../src/deployment/survival/analysis.ts';
import { type Answer, minor } from '../../../src/kernel/answer.ts';
import { formatPercent, plural } from '../../../src/kernel/format.ts';
import { roundSignificant } from '../../../src/kernel/rounding.ts';
import type { Text } from '../../../src/kernel/text.ts';
import type { Shortfall } from '../../../src/kernel/verdict.ts';
import type { Problem } from '../problem.ts';
import { describeAssumedDistance, describeGivenDistance } from './distances.ts';
import { fewerVoters, nextSteps } from './next-steps.ts';
import { type Plan, scopeOf } from './plan.ts';
import type { ReplicaGroup } from './replica-group.ts';
import type { Requirements } from './requirements.ts';

export function designAnswer(
  problem: Problem,
  plan: Plan,
  requirements: Requirements,
  situation: DeploymentAnalysis | undefined,
): Answer {
  const { group, layer } = plan;
  const [headline, behavior] = describeDesign(plan);
  // An outage or a site loss is the more urgent question.
  const [outcome = headline, ...results] = describeDeployment(problem, group, situation);
  // A voter that adds no tolerance only makes the quorum larger.
  const hasExtraVoters = group.replicas > Math.min(VOTERS_MAX, group.candidate.replicasPerFailure * group.failures + 1);
  const [voterAdvice] = group.sizes !== undefined && hasExtraVoters ? fewerVoters(group, requirements.failures) : [];
  return {
    outcome,
    facts: [headline, behavior, describeGivenDistance(problem)],
    conditions: [
      ...results,
      layer?.summary,
      ...(layer?.conditions ?? []),
      voterAdvice,
      ...describeGuarantees(plan, requirements),
      ...describePartitions(problem, plan),
      describeAssumedDistance(problem),
    ],
    details: detailsOf(designAssumptions(plan, requirements, situation)),
    nextSteps: [...(layer?.nextSteps ?? []), ...nextSteps(group, requirements)].map(minor),
  };
}

/** `runsDesign` is true if the product runs the protocol of the design, whose assumptions then apply. */
export function productDetails(
  plan: Plan,
  requirements: Requirements,
  situation: DeploymentAnalysis,
  runsDesign: boolean,
): Answer['details'] {
  return detailsOf(
    runsDesign ? designAssumptions(plan, requirements, situation) : [...situation.assumptions, INDEPENDENCE],
  );
}

/** The design is violated if it stops in the given outage, or else after the loss of a site. */
export function designShortfall(
  { sites = {}, down }: Problem,
  { nodes, replicas, writeQuorum, sizes }: ReplicaGroup,
  situation: DeploymentAnalysis | undefined,
): Shortfall {
  if (situation === undefined) return undefined;
  const { isWritable, sitesSurvived, nodesDown } = situation;
  const lost = down === undefined ? replicasPerSite(sites, replicas) : nodesDown;
  const isOneGroup = sizes !== undefined && replicas === nodes;
  const continues = isOneGroup ? (isWritable ?? sitesSurvived !== 0) : lost <= replicas - writeQuorum;
  return continues ? undefined : 'violated';
}

/** The most replicas of one group at a site, if the groups are spread as evenly as the sites allow. */
export function replicasPerSite(sites: NonNullable<Problem['sites']>, replicas: number): number {
  const sizes = Object.values(sites);
  const fits = (most: number): boolean => sizes.reduce((sum, size) => sum + Math.min(size, most), 0) >= replicas;
  return Array.from({ length: replicas + 1 }, (_, most) => most).find(fits) ?? Math.max(0, ...sizes);
}

const INDEPENDENCE = 'Nodes fail independently of each other.';

function designAssumptions(
  plan: Plan,
  { nodes, defaults }: Requirements,
  situation: DeploymentAnalysis | undefined,
): Text[] {
  const { group, layer } = plan;
  const used = [...(nodes === undefined ? [`nodes ${group.nodes}`] : []), ...defaults];
  return [
    ...(used.length === 0 ? [] : [`Defaults used: ${used.join(', ')}.`]),
    ...(situation?.assumptions ?? []),
    INDEPENDENCE,
    ...group.card.liveness.map((condition) => `Liveness${scopeOf(plan, 'of')} requires: ${condition}`),
    ...(layer?.assumptions ?? []),
  ];
}

/** A brief result has room only for the first, most specific assumption. */
function detailsOf([first, ...others]: readonly Text[]): Answer['details'] {
  return [first, ...others.map(minor)];
}

/** True if the named product runs the protocol of the design. */
export function productUsesProtocol({ product }: Problem, { candidate, nodes }: ReplicaGroup): boolean {
  return (product?.simulation?.(product.values, nodes).protocol ?? product?.protocol) === candidate.id;
}

/**
 * The deployment analysis assumes one consensus group on all nodes. Other designs are judged by their own quorums, with
 * each group spread over the sites.
 */
function describeDeployment(
  { sites, down }: Problem,
  { nodes, replicas, writeQuorum, sizes, isSticky }: ReplicaGroup,
  situation: DeploymentAnalysis | undefined,
): readonly string[] {
  if (situation === undefined) return [];
  if (sizes !== undefined && replicas === nodes) return situation.sentences;
  const outcome = (lost: number): string => {
    if (lost <= replicas - writeQuorum)
      return `writes continue${isSticky ? ' for the clients of the other nodes' : ''}`;
    return replicas === nodes || nodes - lost < writeQuorum
      ? 'writes stop'
      : `writes stop for data with more than ${plural(replicas - writeQuorum, 'replica')} on the lost nodes`;
  };
  const perSite = replicasPerSite(sites ?? {}, replicas);
  const isSpread = perSite <= replicas - writeQuorum && perSite < Math.max(...Object.values(sites ?? {}));
  const placement = isSpread ? `, if each group has at most ${plural(perSite, 'replica')} per site` : '';
  return [
    ...(down === undefined
      ? []
      : [`With ${plural(situation.nodesDown, 'node')} down, ${outcome(situation.nodesDown)}.`]),
    ...(sites === undefined ? [] : [`After the loss of the largest site, ${outcome(perSite)}${placement}.`]),
  ];
}

function describeGuarantees({ group, layer }: Plan, { consistency, type }: Requirements): (string | undefined)[] {
  const { sizes, nodes, writeQuorum, isSticky, candidate } = group;
  // Consensus reports the requirement as ignored.
  if (sizes !== undefined)
    return consistency === 'causal' && type !== 'consensus'
      ? ['Each group is linearizable, which implies causal consistency.']
      : [];
  if (nodes === 1) return [];
  return [
    `The loss of ${plural(writeQuorum, 'disk')} can lose an acknowledged write that has not spread yet.`,
    layer === undefined && candidate.restriction !== undefined ? 'The data types must be mergeable.' : undefined,
    isSticky
      ? 'Reads are causally consistent because replicas exchange their whole state and each client stays with one replica, even while it is down.'
      : undefined,
  ];
}

/** Smaller figures would overstate the assumption of independent failures. */
const SHARE_MIN = 1e-6;

function describePartitions({ network_assumptions: network }: Problem, plan: Plan): string[] {
  const probability = network?.partition_probability;
  if (probability === undefined) return [];
  const share = 1 - plan.group.availability.write;
  const unavailable =
    share < SHARE_MIN ? `less than ${formatPercent(SHARE_MIN)}` : formatPercent(roundSignificant(share));
  return [
    `If each node is partitioned from clients and peers ${formatPercent(probability)} of the time, independently, writes${scopeOf(plan, 'to')} are unavailable ${unavailable} of the time.`,
  ];
}

/** Few systems run more voters. */
const VOTERS_MAX = 9;

/** The sizes of the design, and its behavior beyond them. */
function describeDesign({ protocol, group }: Plan): [headline: string, behavior?: string] {
  const { nodes, replicas, writeQuorum, failures, sizes, timeouts, candidate } = group;
  const kind = candidate.faultModel === 'byzantine' ? 'Byzantine failure' : 'node failure';
  const subject = `${protocol} on ${plural(nodes, 'node')}`;
  if (nodes === 1) return [`${subject}: no replication, so the system is unavailable whenever the node is down.`];
  if (sizes === undefined)
    return [
      `${subject}: a write waits for ${plural(writeQuorum, 'replica')}, a read for 1.`,
      writeQuorum === 1 && replicas === nodes
        ? 'Both sides of a partition continue, and replicas converge afterwards.'
        : `In a partition, a side can write a key if it has ${writeQuorum} of the key’s ${plural(replicas, 'replica')}.`,
    ];
  const timer = candidate.id === 'pbft' ? 'view-change timeout' : 'election timeout';
  const range = `${timer} ${timeouts?.election_timeout_min_ms}–${timeouts?.election_timeout_max_ms} ms`;
  const headline = `${subject}: quorum ${writeQuorum}${replicas === nodes ? '' : ` of ${replicas}`}, survives ${plural(failures, kind)}, ${range}.`;
  return replicas === nodes
    ? [headline, `With ${nodes - writeQuorum + 1} down it stops accepting writes and loses nothing committed.`]
    : [headline];
}
