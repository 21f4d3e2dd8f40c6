/**
 * Checks the structured claims of a solution. Numeric claims are checked against the quorums, latency and node
 * availability, and qualitative claims against known properties of the protocol (`qualities.ts`).
 */

import { productsNamedIn } from '../../../src/catalog/products/catalog.ts';
import { unconfigured } from '../../../src/deployment/deployment.ts';
import type { DeploymentAnalysis } from '../../../src/deployment/survival/analysis.ts';
import { withholdAssumed } from '../../../src/deployment/survival/assumed-values.ts';
import type { SurvivalRequirements } from '../../../src/deployment/survival/request.ts';
import { assumingVerdict } from '../../../src/deployment/survival/verdict.ts';
import { availability } from '../../../src/engines/availability/availability.ts';
import { choose, node } from '../../../src/engines/quorum/expressions/expression.ts';
import { quorumSizes } from '../../../src/engines/quorum/fault-model.ts';
import { createQuorumSystem } from '../../../src/engines/quorum/quorum-system.ts';
import { stepBudget } from '../../../src/kernel/budget.ts';
import { attempt, fail } from '../../../src/kernel/failure.ts';
import { formatNumber, formatPercent, plural } from '../../../src/kernel/format.ts';
import { spellText } from '../../../src/kernel/text.ts';
import type { VerdictStatus } from '../../../src/kernel/verdict.ts';
import { type ClaimKind, findClaimKind, type ProposedClaim } from '../../../src/runtime/schemas/claim.ts';
import type { ProposedSolution } from '../../../src/runtime/schemas/solution.ts';
import { requestOf, situationOf } from '../problem.ts';
import { verdictOn } from '../product/goals.ts';
import type { Refutation, ReviewContext } from './check.ts';
import { productFact } from './products.ts';
import { COORDINATED, hasSeveralParts, INDEPENDENT, MAJORITY, MODULO, PRIMARY_BACKUP, RING } from './protocol-names.ts';
import { QUALITIES } from './qualities.ts';
import { refuteIndependentLoss, refuteOutage, refuteTolerance, refuteWriteOutage } from './sizes.ts';
import { reviewLatency } from './targets.ts';

export interface CheckedClaim {
  /** Path into the solution, e.g. `claims[0]`. */
  readonly path: string;
  /** For example, "survives_failures 2". */
  readonly claim: string;
  readonly verdict: VerdictStatus;
  /** The computed fact, or the reason why the claim could not be checked. */
  readonly computed: string;
  /** Whole sentences that qualify the computed fact. */
  readonly remarks?: readonly string[];
  readonly evidence: string;
}

type ClaimResult = Pick<CheckedClaim, 'verdict' | 'computed' | 'remarks' | 'evidence'>;
type NumericCheck = (value: number, context: ReviewContext, protocol: string) => ClaimResult;

/** Claim kinds that state a number, with the field that holds the number and the function that checks it. */
const NUMERIC_CLAIMS: Partial<Record<ClaimKind, readonly ['failures' | 'latency_ms' | 'share', NumericCheck]>> = {
  survives_failures: ['failures', checkSurvival],
  stops_at_failures: ['failures', checkOutage],
  commits_within: ['latency_ms', checkLatency],
  available: ['share', checkAvailability],
  moves_keys: ['share', checkMovement],
};

export function numberFieldOf(name: string): string | undefined {
  const kind = findClaimKind(name);
  return kind === undefined ? undefined : NUMERIC_CLAIMS[kind]?.[0];
}

/** Claim kinds that depend on node placement and on which nodes are down. */
const TOPOLOGY_CLAIMS: Partial<Record<ClaimKind, (situation: DeploymentAnalysis | undefined) => ClaimResult>> = {
  survives_site_loss: (situation) => {
    if (situation?.sitesSurvived === undefined) return notChecked('set problem.sites, e.g. {"paris":3,"rome":2}');
    const { clause, remarks } = situation.siteLoss;
    return {
      ...claimResult(situation.sitesSurvived > 0, clause, 'quorums that remain after the loss of each site'),
      remarks,
    };
  },
  writable_now: (situation) => {
    if (situation?.isWritable === undefined) return notChecked('set problem.down, e.g. ["n1"]');
    const { clause, remarks } = situation.outage;
    return { ...claimResult(situation.isWritable, clause, 'quorums among the nodes that are up'), remarks };
  },
};

export function checkClaims({ claims = [], protocol }: ProposedSolution, context: ReviewContext): CheckedClaim[] {
  return claims.map((claim, index) => {
    const path = `claims[${index}]`;
    const kind = findClaimKind(claim.kind);
    if (kind === undefined) return { path, claim: claim.kind, ...notChecked('the kind is unknown') };
    const checkTopology = TOPOLOGY_CLAIMS[kind];
    if (checkTopology !== undefined) {
      const result =
        withoutMajority(context, protocol) ?? unlessAssumed(checkTopology(context.situation), kind, context);
      return { path, claim: kind, ...result };
    }
    const [field, check] = NUMERIC_CLAIMS[kind] ?? [];
    if (field === undefined || check === undefined) {
      return { path, claim: kind, ...unlessAssumed(checkQuality(kind, protocol, context), kind, context) };
    }
    const value = claim[field] ?? failMissingNumber(claim, `solution.${path}.${field}`, field);
    const result =
      withoutQuorum(kind, protocol, context) ??
      unlikeProduct(kind, protocol, context) ??
      unlessAssumed(check(value, context, protocol), kind, context, value);
    return { path, claim: `${kind} ${formatNumber(value)}`, ...result };
  });
}

/** Without a product, the loss of nodes is computed for majorities. */
function withoutMajority({ problem, isIndependent }: ReviewContext, protocol: string): ClaimResult | undefined {
  return problem.product === undefined && isIndependent && INDEPENDENT.test(protocol)
    ? notChecked('the protocol needs no majority')
    : undefined;
}

/** A claim about a product's availability or durability has no verdict where `analyze_quorum` withholds one. */
function unlessAssumed(
  result: ClaimResult,
  kind: ClaimKind,
  { problem, settings }: ReviewContext,
  failures = 0,
): ClaimResult {
  const requirements: Partial<Record<ClaimKind, SurvivalRequirements>> = {
    survives_failures: { failure_tolerance: failures },
    survives_site_loss: { survive: ['zone'] },
    writable_now: { down: problem.down },
    ...(result.verdict === 'holds' && { loses_nothing: { failure_tolerance: 1, no_write_loss: true } }),
  };
  const requirement = requirements[kind];
  if (problem.product === undefined || requirement === undefined || result.verdict === 'unknown') return result;
  const request = requestOf(
    { ...problem, nodes: problem.sites ? undefined : (settings.nodes?.value ?? problem.nodes) },
    requirement,
  );
  const budget = stepBudget(Infinity);
  const reason = withholdAssumed(request, budget)[0]?.undecided?.reason;
  if (reason !== undefined)
    return { ...notChecked('problem.settings lacks a value that decides it'), remarks: [spellText(reason)] };
  const verdict = assumingVerdict(request, budget);
  // The clients of a lost site can stop, although the product survives that loss.
  if (verdict === 'holds' && kind === 'survives_site_loss') return { ...result, verdict };
  const isOpen = result.verdict === 'holds' && verdict === 'unknown';
  return isOpen ? notChecked('analyze_quorum has no verdict on these settings, and says why') : result;
}

const QUORUM_CLAIMS: ReadonlySet<ClaimKind> = new Set(['survives_failures', 'stops_at_failures', 'available']);

/** Quorum arithmetic says nothing about a protocol that uses no quorum, such as primary-backup or two-phase commit. */
function withoutQuorum(kind: ClaimKind, protocol: string, context: ReviewContext): ClaimResult | undefined {
  const { problem, settings, isIndependent, faultModel } = context;
  const hasQuorum =
    (COORDINATED.test(protocol) && !PRIMARY_BACKUP.test(protocol)) ||
    MAJORITY.test(protocol) ||
    problem.problem_type === 'consensus' ||
    faultModel === 'byzantine' ||
    (problem.product ?? settings.quorum ?? settings.writeQuorum) !== undefined;
  if (!QUORUM_CLAIMS.has(kind) || hasQuorum) return undefined;
  if (problem.problem_type === 'transaction')
    return notChecked(
      'the protocol names no replication, and a transaction needs every participant, not a quorum. plan_transaction simulates each crash',
    );
  if (isIndependent || productsNamedIn(protocol, 'replication').length > 0) return undefined;
  return notChecked(
    'the protocol is not known to use a quorum. Without one, failover needs an external coordinator or an operator that fences the old primary. Set problem.system or configuration.quorum_size',
  );
}

/** Majority arithmetic does not decide a claim about a named product whose voting rules give another tolerance. */
function unlikeProduct(kind: ClaimKind, protocol: string, context: ReviewContext): ClaimResult | undefined {
  const { problem, nodes, faultModel } = context;
  const usesMajority =
    kind === 'stops_at_failures' ||
    kind === 'available' ||
    (kind === 'survives_failures' && problem.product === undefined);
  // An explicit write quorum replaces the product's default.
  if (!usesMajority || context.settings.writeQuorum !== undefined || nodes === undefined || nodes < 1) return undefined;
  const generic = quorumSizes({ faultModel, nodeCount: nodes }).failureTolerance;
  for (const named of productsNamedIn(protocol, 'replication')) {
    const { title } = named;
    const { product = unconfigured(named), members } = problem.product?.id === named.id ? problem : {};
    const analysis = attempt(() => situationOf({ problem_type: 'replication', product, members, nodes }));
    const tolerance = analysis.ok ? analysis.value?.failuresSurvived : undefined;
    if (tolerance === undefined || tolerance === generic) continue;
    return notChecked(
      `${title} on ${plural(nodes, 'node')} survives ${plural(tolerance, 'failure')} with ${product.isTypical ? 'its default' : 'these'} settings, unlike one majority quorum. Use analyze_quorum`,
    );
  }
  return undefined;
}

const EXAMPLES = { failures: 2, latency_ms: 10, share: 0.999 } as const;

function failMissingNumber({ kind }: ProposedClaim, path: string, field: keyof typeof EXAMPLES): never {
  return fail('input/missing', {
    message: `${kind} needs a number`,
    path,
    expected: field,
    nextStep: `Write {"kind":"${kind}","${field}":${EXAMPLES[field]}}.`,
  });
}

function checkQuality(kind: ClaimKind, protocol: string, context: ReviewContext): ClaimResult {
  const { problem, nodes } = context;
  const product = productFact(kind, protocol, problem, nodes);
  const [rule, ...others] = (QUALITIES[kind] ?? []).filter(
    ({ pattern, except }) => (pattern?.test(protocol) ?? true) && except?.test(protocol) !== true,
  );
  // `etcd with asynchronous copies` guarantees no more than asynchronous replication does.
  if (product?.isDecisive === true && !(product.holds && rule?.holds === false)) {
    const evidence = `how ${product.title} replicates with these settings; analyze_consistency shows the history`;
    return claimResult(product.holds, product.because, evidence);
  }
  if (product?.holds === false && rule?.holds !== false) {
    return notChecked(`${product.title} does not guarantee this: ${product.because}; ${PRODUCT_HINT}`);
  }
  if (rule === undefined) {
    const durability = kind === 'loses_nothing' ? confirmDurability(protocol, context) : undefined;
    return durability ?? notChecked(`there is no rule for ${kind} with ${protocol}`);
  }
  if (rule.holds && others.some(({ holds }) => !holds) && hasSeveralParts(protocol))
    return notChecked('only a part of the protocol has this property. Name just the part that the claim is about');
  return claimResult(rule.holds, rule.computed, rule.evidence);
}

/** Undefined unless the solution uses the problem's product, and `analyze_quorum` confirms `no_write_loss` for it. */
function confirmDurability(protocol: string, { problem, situation, settings }: ReviewContext): ClaimResult | undefined {
  const { product } = problem;
  const failures = situation?.failuresSurvived ?? 0;
  const isUsed = productsNamedIn(protocol, 'replication').some(({ id }) => id === product?.id);
  if (product === undefined || !isUsed || failures === 0) return undefined;
  const deployment = { ...problem, product, nodes: settings.nodes?.value ?? problem.nodes };
  if (verdictOn(deployment, ['failures', 'writes'], failures) !== 'holds') return undefined;
  const computed = `with these settings, every acknowledged write survives ${plural(failures, 'node failure')}`;
  return claimResult(true, computed, "the product's rules for votes and acknowledgments");
}

const PRODUCT_HINT =
  'name the product in solution.protocol and problem.system, and put non-default settings in problem.settings';

function claimResult(holds: boolean, computed: string, evidence: string): ClaimResult {
  return { verdict: holds ? 'holds' : 'violated', computed, evidence };
}

function notChecked(reason: string): ClaimResult {
  return { verdict: 'unknown', computed: `not checked: ${reason}`, evidence: '' };
}

function fromRefutation(refutation: Refutation | undefined, computed: string, evidence: string): ClaimResult {
  return refutation === undefined ? claimResult(true, computed, evidence) : { verdict: 'violated', ...refutation };
}

const NODES_UNKNOWN = notChecked('the number of replicas is unknown. Set configuration.replicas');

/** Assumes the worst case, in which all failed nodes are in the same group. */
function checkSurvival(failures: number, context: ReviewContext): ClaimResult {
  const { nodes, faultModel, isIndependent, settings, problem, situation } = context;
  if (nodes === undefined || nodes < 1) return NODES_UNKNOWN;
  if (problem.product !== undefined && situation?.failuresSurvived !== undefined) {
    const scope = situation.scopeClauses.map((clause) => `. Assumed: ${clause}`).join('');
    const size = settings.nodes?.value ?? problem.nodes ?? nodes;
    const computed = `${problem.product.name} with ${plural(size, 'node')} and these settings survives ${plural(situation.failuresSurvived, 'failure')}${scope}`;
    const evidence = "the product's rules for votes and acknowledgments";
    return claimResult(failures <= situation.failuresSurvived, computed, evidence);
  }
  const writes = (settings.writeQuorum ?? settings.quorum)?.value ?? 1;
  const { quorumSize } = quorumSizes({ faultModel, nodeCount: nodes });
  const usesWriteQuorum = isIndependent || settings.writeQuorum !== undefined || writes > quorumSize;
  const refutation = usesWriteQuorum
    ? refuteIndependentLoss({ nodes, down: failures }, writes)
    : refuteTolerance(nodes, failures, faultModel);
  const needed = usesWriteQuorum ? writes : quorumSize;
  return fromRefutation(
    refutation,
    `${nodes - failures} of ${nodes} nodes are left, and ${needed} are needed`,
    'n - f >= q',
  );
}

function checkOutage(down: number, context: ReviewContext): ClaimResult {
  const { nodes, faultModel, isIndependent, hasSeveralGroups, settings } = context;
  if (nodes === undefined || nodes < 1) return NODES_UNKNOWN;
  if (hasSeveralGroups) return notChecked('which groups stop depends on which nodes are down');
  const writes = settings.writeQuorum ?? (isIndependent ? settings.quorum : undefined);
  if (isIndependent && writes === undefined) return notChecked('set configuration.write_quorum');
  const loss = { down: Math.min(down, nodes), nodes };
  const refutation = writes === undefined ? refuteOutage(loss, faultModel) : refuteWriteOutage(loss, writes.value);
  return fromRefutation(
    refutation,
    `${nodes - loss.down} of ${nodes} nodes are left, too few for a write`,
    'n - f < q',
  );
}

function checkLatency(latencyMs: number, context: ReviewContext, protocol: string): ClaimResult {
  const { verdict, computed, evidence, condition } = reviewLatency(latencyMs, protocol, context);
  return verdict === 'unknown' ? notChecked(computed) : { verdict, computed, evidence, remarks: [condition] };
}

const NODES_COMPUTED_MAX = 200;

function checkAvailability(share: number, context: ReviewContext): ClaimResult {
  const { problem, nodes, faultModel, isIndependent, settings } = context;
  const partitionProbability = problem.network_assumptions?.partition_probability;
  if (share === 1)
    return claimResult(false, 'nodes can fail, so 100% availability is impossible', 'no cluster is always up');
  if (nodes === undefined || nodes < 1) return NODES_UNKNOWN;
  if (nodes > NODES_COMPUTED_MAX) return notChecked(`availability is computed for at most ${NODES_COMPUTED_MAX} nodes`);
  if (partitionProbability === undefined) return notChecked('set problem.network_assumptions.partition_probability');
  const smallest = isIndependent ? 1 : quorumSizes({ faultModel, nodeCount: nodes }).quorumSize;
  const quorum = Math.max(smallest, (settings.writeQuorum ?? settings.quorum)?.value ?? 1);
  const up = quorumAvailability(nodes, Math.min(nodes, quorum), 1 - partitionProbability);
  const computed = `${plural(quorum, 'node')} of ${nodes} are up ${formatPercent(up)} of the time`;
  const evidence = `each node is up ${formatPercent(1 - partitionProbability)} of the time, independently`;
  return fromRefutation(share <= up ? undefined : { computed, evidence }, computed, evidence);
}

function quorumAvailability(nodes: number, quorum: number, nodeAvailability: number): number {
  const indices = Array.from({ length: nodes }, (_, index) => index);
  const quorums = choose(quorum, indices.map(node));
  const ids = indices.map((index) => ({ id: `n${index}` }));
  const system = createQuorumSystem({ nodes: ids, reads: quorums, writes: quorums });
  return availability({ system, defaultAvailability: nodeAvailability, budget: stepBudget(10_000_000) }).write;
}

/** Adding or removing a node moves n/(n+1) of the keys with modulo hashing, and about 1/n with a ring. */
function checkMovement(share: number, { problem, settings }: ReviewContext, protocol: string): ClaimResult {
  const nodes = settings.nodes?.value ?? problem.nodes;
  if (nodes === undefined || nodes < 2) return NODES_UNKNOWN;
  if (MODULO.test(protocol) === RING.test(protocol))
    return notChecked('the protocol does not identify a hashing scheme. See plan_partitions');
  const moved = MODULO.test(protocol) ? nodes / (nodes + 1) : 1 / nodes;
  const computed = `about ${formatPercent(Number(moved.toPrecision(2)))} of the keys move when a node joins or leaves`;
  const evidence = 'Karger et al. 1997; plan_partitions measures it';
  const isWithinFactorOfTwo = share >= moved / 2 && share <= 2 * moved;
  return fromRefutation(isWithinFactorOfTwo ? undefined : { computed, evidence }, computed, evidence);
}
