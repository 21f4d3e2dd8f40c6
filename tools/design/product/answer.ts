/** The answer for a named product: what its design changes, what it survives, and which requirement it cannot meet. */

import { formatSettings } from '../../../src/catalog/products/settings.ts';
import type { Failover } from '../../../src/deployment/failover.ts';
import { mainCaveatOf } from '../../../src/deployment/guarantees.ts';
import type { DeploymentAnalysis } from '../../../src/deployment/survival/analysis.ts';
import { modelOf } from '../../../src/deployment/survival/build-model.ts';
import { type Answer, present } from '../../../src/kernel/answer.ts';
import { formatList, plural, toSentence } from '../../../src/kernel/format.ts';
import { arg, call, type Text, text } from '../../../src/kernel/text.ts';
import type { Shortfall } from '../../../src/kernel/verdict.ts';
import type { SolutionConfiguration } from '../../../src/runtime/schemas/solution.ts';
import { type ProductProblem, requestOf } from '../problem.ts';
import { productFact } from '../review/products.ts';
import { describeAssumedDistance, describeGivenDistance } from '../solution/distances.ts';
import { formatLeaders, formatWait, type Wait } from '../solution/replica-wait.ts';
import { meetsTargets } from '../targets/product-options.ts';
import { hasTargets } from '../targets/targets.ts';
import { formatOutage } from './failover.ts';
import { dropsWrites, failuresOf, type Goal, hasUncheckedReads, unmetConsistency, verdictOn } from './goals.ts';
import { otherProductsFor, type ProductDesign } from './search.ts';

export interface ProductFindings {
  /** As the caller gave it. */
  readonly problem: ProductProblem;
  readonly design: ProductDesign;
  readonly situation: DeploymentAnalysis;
  readonly configuration: SolutionConfiguration;
  /** Undefined unless the design fails over. */
  readonly failover: Failover | undefined;
  /** The wait for the replicas, if it is known. */
  readonly wait: Wait | undefined;
  /** Undefined if the model does not say which replicas a write waits for. */
  readonly latency: string | undefined;
}

/** `missedTargets` is the verdict on the write latency and the RPO. */
export function productAnswer(findings: ProductFindings, details: Answer['details'], missedTargets: Shortfall): Answer {
  const { problem, design, situation, configuration } = findings;
  const { product, down } = design.deployment;
  const { title } = product;
  const shortfall = describeShortfall(findings);
  const verdict = productShortfall(findings);
  const distance = describeAssumedDistance(design.deployment);
  const [outcome = `The fault tolerance of ${title} is undecided.`, ...conditions] = present([
    problem.network_assumptions?.byzantine_tolerance ? `${title} tolerates only crashes, not Byzantine failures.` : '',
    shortfall?.sentence,
    design.isTooDistant
      ? `No timeouts of ${title} are long enough for these round trips, so it would suspect live members.`
      : '',
    situation.isWritable === false ? situation.sentences[0] : '',
    verdict === 'unknown' ? describeUndecided(title, findings) : '',
    describeProductScope(title, problem),
    describeChanges(findings, (verdict ?? missedTargets) !== undefined),
    describeTolerance(title, findings),
    ...situation.sentences,
    shortfall?.goal === 'writes' ? '' : describeLoss(findings),
    shortfall !== undefined || missedTargets === 'violated' ? describeOtherProduct(problem) : '',
    ...(down === undefined ? describeFigures(findings) : []),
    // The scope decides the result of an outage too. The general caveat would only repeat its explanation.
    situation.scope ?? (down === undefined ? mainCaveatOf(product, configuration.nodes) : ''),
    down === undefined ? distance : '',
  ]);
  // The summary of an outage has no figure that depends on the distance.
  const facts = [down === undefined ? describeGivenDistance(problem) : undefined];
  return { outcome, facts, conditions, details: [...present(details), down === undefined ? undefined : distance] };
}

export function productShortfall(findings: ProductFindings): Shortfall {
  const { problem, situation, design } = findings;
  const isByzantine = problem.network_assumptions?.byzantine_tolerance === true;
  if (isByzantine || design.isTooDistant || situation.isWritable === false || describeShortfall(findings) !== undefined)
    return 'violated';
  return isUndecided(findings) ? 'unknown' : undefined;
}

function isUndecided({ problem, design }: ProductFindings): boolean {
  return hasUncheckedReads(problem) || design.unmet.some((goal) => isRequired(problem, goal));
}

function describeUndecided(title: string, { problem, design }: ProductFindings): string {
  const open = present([
    hasUncheckedReads(problem) ? 'reads are current' : '',
    design.unmet.includes('writes') ? 'every acknowledged write survives' : '',
  ]);
  const reason = open.length === 0 ? '' : `, because its model does not show whether ${formatList(open, 'or')}`;
  return `Whether ${title} meets every requirement is undecided${reason}.`;
}

/** The caller of an outage asks about that outage, and not about any site. */
function isRequired({ down, failure_tolerance: failures }: ProductProblem, goal: Goal): boolean {
  return !(goal === 'sites' && down !== undefined) && !(goal === 'failures' && failures === undefined);
}

const TOOLS: Partial<Record<ProductProblem['problem_type'], string>> = {
  transaction: 'plan_transaction',
  partitioning: 'plan_partitions',
  conflict: 'resolve_conflict',
};

/** Only the replication of a product is modeled, which does not answer these problem types. */
function describeProductScope(title: string, { problem_type: type }: ProductProblem): Text | undefined {
  const tool = TOOLS[type];
  return (
    tool && text`This answer covers only the replication of ${title}. Ask ${call(tool)} about the ${type} problem.`
  );
}

/** Says "does not meet" only of a goal that the design is shown to violate. */
function describeShortfall({
  problem,
  design,
  configuration,
}: ProductFindings): { goal: Goal; sentence: string } | undefined {
  const { deployment, met, unmet, isSearched } = design;
  const { title } = problem.product;
  const sized = { ...deployment, nodes: configuration.nodes };
  const failures = failuresOf(problem);
  const reasonFor = (goal: Goal): string | undefined => {
    if (goal === 'consistency' || goal === 'fresh_reads') {
      const because = unmetConsistency(sized, goal);
      return because && `the consistency requirement: ${because}`;
    }
    if (!isRequired(problem, goal) || verdictOn(sized, [...met, goal], failures) !== 'violated') return undefined;
    if (goal === 'writes') return 'the consistency requirement: a failure can lose acknowledged writes';
    return `the requirement to survive ${goal === 'sites' ? 'the loss of a site' : plural(failures, 'node failure')}`;
  };
  const goal = unmet.find((each) => reasonFor(each) !== undefined);
  if (goal === undefined) return undefined;
  const isLimited = (problem.nodes ?? problem.down) !== undefined;
  const subject = isSearched
    ? `With any of its recommended settings${isLimited ? ' on these nodes' : ''}`
    : 'With these settings';
  return { goal, sentence: `${subject}, ${title} does not meet ${reasonFor(goal)}.` };
}

function describeChanges({ problem, design }: ProductFindings, isPartial: boolean): string | undefined {
  const { deployment, changed, met, unmet } = design;
  const { product } = problem;
  const placement = Object.entries(deployment.sites ?? {}).map(([site, count]) => `${count} in ${site}`);
  const isMoved = Object.entries(deployment.sites ?? {}).some(([site, count]) => problem.sites?.[site] !== count);
  const steps = present([
    Object.keys(changed).length > 0 ? `set ${formatSettings(product.nativeSettings?.(changed) ?? changed)}` : '',
    isMoved ? `place the nodes as ${formatList(placement)}` : '',
  ]);
  const scope = unmet.includes('sites') ? ' if a node fails' : '';
  const keepsWrites =
    met.includes('writes') && !dropsWrites(deployment) ? `It loses no acknowledged write${scope}.` : '';
  if (steps.length === 0) return unmet.length > 0 ? keepsWrites : undefined;
  const subject = problem.problem_type in TOOLS ? `the replication of ${product.title}` : product.title;
  // With targets, the answer names other nearest designs too.
  const partial = hasTargets(problem) ? 'For the returned design' : 'For the closest design';
  const purpose = isPartial || unmet.length > 0 ? partial : `For ${subject} to meet the requirements`;
  return present([`${purpose}, ${steps.join(', and ')}.`, unmet.length > 0 ? keepsWrites : '']).join(' ');
}

function describeTolerance(title: string, { problem, situation, configuration }: ProductFindings): string | undefined {
  const { problem_type: type, failure_tolerance: required = 0 } = problem;
  const failures = situation.failuresSurvived;
  if (failures === undefined) return undefined;
  // An outage, the sites and an assumption fill the summary, and the configuration has the tolerance.
  if (situation.scope !== undefined && situation.sentences.length > 1 && failures >= required) return undefined;
  // A model without a layout has one majority quorum over all nodes.
  const layout = situation.layout ?? (type === 'partitioning' ? 'one replica group, not sharded' : '');
  const outcome =
    failures === 0
      ? 'tolerates no node failure in the worst case'
      : `keeps accepting writes after ${plural(failures, 'node failure')}`;
  const shortfall = failures < required ? `, fewer than the required ${required}` : '';
  return `${title} on ${plural(configuration.nodes, 'node')}${layout === '' ? '' : ` (${layout})`} ${outcome}${shortfall}.`;
}

function describeOtherProduct(problem: ProductProblem): Text | undefined {
  const other = otherProductsFor(problem).find(meetsTargets)?.product;
  return other && text`${other.title} can meet every requirement: pass ${arg('system', other.id)}.`;
}

/** A design says that it can lose commits, even if no requirement forbids that. An outage of writes comes first. */
function describeLoss({ problem, design, situation, configuration: { nodes } }: ProductFindings): string {
  const { deployment, met } = design;
  if (nodes === 1 || situation.isWritable === false) return '';
  const sized = { ...deployment, nodes };
  const fact = productFact('loses_nothing', '', sized);
  if (fact?.holds === false) return toSentence(fact.because);
  if (modelOf(requestOf(sized)).product?.rules.flushesWrites?.isMet === false)
    return 'A crash of the operating system can lose acknowledged writes.';
  const violates = (goals: readonly Goal[]): boolean => verdictOn(sized, goals, failuresOf(problem)) === 'violated';
  return violates([...met, 'writes']) && !violates(met) ? 'A failure can lose acknowledged writes.' : '';
}

function describeFigures({ design, configuration, failover, wait }: ProductFindings): (string | undefined)[] {
  const { sites = {} } = configuration;
  const subject = design.met.includes('sites') ? 'the leader’s site' : 'the leader';
  const basis = failover?.calibration === undefined ? ' (not calibrated)' : '';
  const hasDistances = Object.keys(sites).length > 1 || design.deployment.network_assumptions?.latency_ms !== undefined;
  return [
    failover && `If ${subject} fails, writes stop for ${formatOutage(failover)}${basis}.`,
    // With targets, the answer has the latency for the chosen leader instead.
    hasDistances && wait?.maxMs && !hasTargets(design.deployment)
      ? `Replication adds ${formatWait(wait)} to a write${formatLeaders(wait)}.`
      : undefined,
  ];
}
