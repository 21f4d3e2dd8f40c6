/** The answer for a named product: what its design changes, what it survives, and which requirement it cannot meet. */
import { mainCaveatOf, resolveProduct } from '../../../src/catalog/products/catalog.ts';
import { type Answer, present } from '../../../src/kernel/answer.ts';
import { formatList, plural } from '../../../src/kernel/format.ts';
import { arg, call, type Text, text } from '../../../src/kernel/text.ts';
import type { Shortfall } from '../../../src/kernel/verdict.ts';
import type { SolutionConfiguration } from '../../../src/runtime/schemas/solution.ts';
import { formatSettings } from '../../analyze-quorum/alternatives.ts';
import type { DeploymentAnalysis } from '../../analyze-quorum/deployment.ts';
import { detectorOf } from '../../tune-timeouts/scope.ts';
import { ruleText } from '../../tune-timeouts/warnings.ts';
import { describeAssumedDistance } from '../solution/distances.ts';
import type { Deployment } from './deployment-rules.ts';
import { type Failover, formatOutage } from './failover.ts';
import { dropsWrites, failuresOf, type Goal, unmetConsistency, verdictOn } from './goals.ts';
import { otherProductFor, type ProductDesign } from './search.ts';
import { formatLatency } from './write-latency.ts';

export interface ProductFindings {
  /** As the caller gave it. */
  readonly problem: Deployment;
  readonly design: ProductDesign;
  readonly situation: DeploymentAnalysis;
  readonly configuration: SolutionConfiguration;
  /** Undefined unless the design fails over. */
  readonly failover: Failover | undefined;
}

export function productAnswer(findings: ProductFindings, details: Answer['details'] = []): Answer {
  const { problem, design, situation, configuration } = findings;
  const { system = '', settings, down } = design.deployment;
  const { title } = resolveProduct(system, 'replication');
  const shortfall = describeShortfall(findings);
  const distance = describeAssumedDistance(design.deployment);
  const [outcome = `The fault tolerance of ${title} is undecided.`, ...conditions] = present([
    problem.network_assumptions?.byzantine_tolerance ? `${title} tolerates only crashes, not Byzantine failures.` : '',
    shortfall,
    situation.isWritable === false ? situation.sentences[0] : '',
    shortfall === undefined && isUndecided(findings) ? `Whether ${title} meets every requirement is undecided.` : '',
    describeProductScope(title, problem),
    describeChanges(findings, shortfall !== undefined),
    describeTolerance(title, findings),
    ...situation.sentences,
    shortfall && describeOtherProduct(problem),
    ...(down === undefined ? describeFigures(findings) : []),
    describeUnconfirmed(findings),
    ...describeBrokenRules(system, findings.failover),
    // The scope decides the result of an outage too. The general caveat would only repeat its explanation.
    situation.scope ?? (down === undefined ? mainCaveatOf(system, settings, configuration.nodes) : ''),
    down === undefined ? distance : '',
  ]);
  // The summary of an outage has no figure that depends on the distance.
  return { outcome, conditions, details: [...details, down === undefined ? undefined : distance] };
}

export function productShortfall(findings: ProductFindings): Shortfall {
  const { problem, situation } = findings;
  const isByzantine = problem.network_assumptions?.byzantine_tolerance === true;
  if (isByzantine || situation.isWritable === false || describeShortfall(findings) !== undefined) return 'violated';
  return isUndecided(findings) ? 'unknown' : undefined;
}

function isUndecided({ problem, design, situation }: ProductFindings): boolean {
  return situation.isWritable !== false && design.unmet.some((goal) => isRequired(problem, goal));
}

/** The caller of an outage asks about that outage, and not about any site. */
function isRequired({ down, failure_tolerance: failures }: Deployment, goal: Goal): boolean {
  return !(goal === 'sites' && down !== undefined) && !(goal === 'failures' && failures === undefined);
}

const TOOLS: Partial<Record<Deployment['problem_type'], string>> = {
  transaction: 'plan_transaction',
  partitioning: 'plan_partitions',
  conflict: 'resolve_conflict',
};

/** Only the replication of a product is modeled, which does not answer these problem types. */
function describeProductScope(title: string, { problem_type: type }: Deployment): Text | undefined {
  const tool = TOOLS[type];
  return (
    tool && text`This answer covers only the replication of ${title}. Ask ${call(tool)} about the ${type} problem.`
  );
}

/** Says "does not meet" only of a goal that the design is shown to violate. */
function describeShortfall({ problem, design, configuration }: ProductFindings): string | undefined {
  const { deployment, met, unmet, isSearched } = design;
  const { title } = resolveProduct(problem.system ?? '', 'replication');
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
  const [reason] = present(unmet.map(reasonFor));
  if (reason === undefined) return undefined;
  const isLimited = (problem.nodes ?? problem.down) !== undefined;
  const subject = isSearched
    ? `With any of its modeled settings${isLimited ? ' on these nodes' : ''}`
    : 'With these settings';
  return `${subject}, ${title} does not meet ${reason}.`;
}

function describeChanges({ problem, design }: ProductFindings, isPartial: boolean): string | undefined {
  const { deployment, changed, met, unmet } = design;
  const product = resolveProduct(problem.system ?? '', 'replication');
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
  const purpose =
    isPartial || unmet.length > 0 ? 'For the closest design' : `For ${product.title} to meet the requirements`;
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

function describeOtherProduct(problem: Deployment): Text | undefined {
  const system = otherProductFor(problem)?.deployment.system;
  if (system === undefined) return undefined;
  return text`${resolveProduct(system, 'replication').title} can meet every requirement: pass ${arg('system', system)}.`;
}

/** The parts of a consistency requirement that the product's model does not decide. */
function describeUnconfirmed({ problem, design, configuration }: ProductFindings): string | undefined {
  const { deployment, met, unmet } = design;
  const { title, consistency } = resolveProduct(problem.system ?? '', 'replication');
  if ((problem.consistency_requirement ?? 'eventual') === 'eventual') return undefined;
  const verdict = (): unknown =>
    verdictOn({ ...deployment, nodes: configuration.nodes }, [...met, 'writes'], failuresOf(problem));
  const open = present([
    consistency === undefined ? 'reads are current' : '',
    unmet.includes('writes') && verdict() !== 'violated' ? 'every acknowledged write survives' : '',
  ]);
  return open.length === 0 ? undefined : `The model of ${title} does not show whether ${formatList(open, 'or')}.`;
}

function describeBrokenRules(system: string, failover: Failover | undefined): string[] {
  const detector = detectorOf(resolveProduct(system, 'replication').id);
  const broken = failover?.violatedRules.filter(({ isRecommendation }) => !isRecommendation) ?? [];
  return detector === undefined ? [] : broken.map((rule) => `Correct the timeouts. ${ruleText(detector, rule)}.`);
}

function describeFigures({ design, configuration, failover }: ProductFindings): (string | undefined)[] {
  const { write_latency_ms: latency, sites = {} } = configuration;
  const subject = design.met.includes('sites') ? 'the leader’s site' : 'the leader';
  const basis = failover?.calibration === undefined ? ' (not calibrated)' : '';
  const hasDistances = Object.keys(sites).length > 1 || design.deployment.network_assumptions?.latency_ms !== undefined;
  return [
    failover && `If ${subject} fails, writes stop for ${formatOutage(failover)}${basis}.`,
    hasDistances && latency?.max
      ? `Replication adds ${formatLatency({ minMs: latency.min, maxMs: latency.max })} to a write.`
      : undefined,
  ];
}
