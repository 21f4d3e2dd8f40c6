/**
 * Judges the claims that a solution makes in fields: numbers against the quorums, the latency and the availability of
 * the nodes, qualities against what is known of the protocol (`qualities.ts`).
 */

import { protocolCards } from '../../../src/catalog/knowledge/protocol-cards.ts';
import { availability } from '../../../src/engines/availability/availability.ts';
import { choose, node } from '../../../src/engines/quorum/expressions/expression.ts';
import { quorumSizes } from '../../../src/engines/quorum/fault-model.ts';
import { createQuorumSystem } from '../../../src/engines/quorum/quorum-system.ts';
import { stepBudget } from '../../../src/kernel/budget.ts';
import { fail } from '../../../src/kernel/failure.ts';
import { formatNumber, formatPercent, plural } from '../../../src/kernel/format.ts';
import type { VerdictStatus } from '../../../src/kernel/verdict.ts';
import type { ClaimKind, ProposedClaim } from '../../../src/runtime/schemas/claim.ts';
import type { ProposedSolution } from '../../../src/runtime/schemas/solution.ts';
import type { Situation } from '../../analyze-quorum/situation.ts';
import type { Refutation, ReviewSetting } from './check.ts';
import { productFact } from './products.ts';
import { MODULO, RING } from './protocol-names.ts';
import { QUALITIES } from './qualities.ts';
import { refuteIndependentLoss, refuteOutage, refuteStop, refuteTolerance } from './sizes.ts';

export interface JudgedClaim {
  /** Path into the solution, e.g. `claims[0]`. */
  readonly path: string;
  /** "survives_failures 2" */
  readonly claim: string;
  readonly verdict: VerdictStatus;
  /** What is true, or why it cannot be said. */
  readonly computed: string;
  readonly evidence: string;
}

type Judgement = Pick<JudgedClaim, 'verdict' | 'computed' | 'evidence'>;
type Judge = (value: number, setting: ReviewSetting, protocol: string) => Judgement;

/** The kinds that state a number, with the member that holds it. */
const NUMBERS: Partial<Record<ClaimKind, readonly ['failures' | 'latency_ms' | 'share', Judge]>> = {
  survives_failures: ['failures', judgeSurvival],
  stops_at_failures: ['failures', judgeStop],
  commits_within: ['latency_ms', judgeLatency],
  available: ['share', judgeAvailability],
  moves_keys: ['share', judgeMovement],
};

export function numberFieldOf(kind: ClaimKind): string | undefined {
  return NUMBERS[kind]?.[0];
}

/** The kinds about where nodes stand and what is down. */
const SITUATIONS: Partial<Record<ClaimKind, (situation: Situation | undefined) => Judgement>> = {
  survives_site_loss: (situation) => {
    if (situation?.sitesSurvived === undefined) return notChecked('give problem.sites, e.g. {"paris":3,"rome":2}');
    const computed = situation.sentences.join(' ').replace(/\.$/, '');
    return decided(situation.sitesSurvived > 0, computed, 'quorums left by each site');
  },
  writable_now: (situation) => {
    if (situation?.isWritable === undefined) return notChecked('give problem.down, e.g. ["n1"]');
    const computed = (situation.sentences[0] ?? '').replace(/\.$/, '');
    return decided(situation.isWritable, computed, 'quorums among the nodes that are up');
  },
};

export function judgeClaims({ claims = [], protocol }: ProposedSolution, setting: ReviewSetting): JudgedClaim[] {
  return claims.map((claim, index) => {
    const path = `claims[${index}]`;
    const judgeHere = SITUATIONS[claim.kind];
    if (judgeHere !== undefined) return { path, claim: claim.kind, ...judgeHere(setting.situation) };
    const [member, judge] = NUMBERS[claim.kind] ?? [];
    if (member === undefined || judge === undefined) {
      return { path, claim: claim.kind, ...judgeQuality(claim.kind, protocol, setting) };
    }
    const value = claim[member] ?? failForNumber(claim, `solution.${path}.${member}`, member);
    return { path, claim: `${claim.kind} ${formatNumber(value)}`, ...judge(value, setting, protocol) };
  });
}

const EXAMPLES = { failures: 2, latency_ms: 10, share: 0.999 } as const;

function failForNumber({ kind }: ProposedClaim, path: string, member: keyof typeof EXAMPLES): never {
  return fail('input/missing', {
    message: `${kind} needs a number`,
    path,
    expected: member,
    nextStep: `Write {"kind":"${kind}","${member}":${EXAMPLES[member]}}.`,
  });
}

function judgeQuality(kind: ClaimKind, protocol: string, { problem, nodes }: ReviewSetting): Judgement {
  const product = productFact(kind, protocol, problem, nodes);
  const known = QUALITIES[kind]?.find(
    ({ about, except }) => (about?.test(protocol) ?? true) && except?.test(protocol) !== true,
  );
  // `etcd with asynchronous copies` keeps no more than asynchronous copies do.
  if (product?.decides === true && !(product.holds && known?.holds === false)) {
    const evidence = `how ${product.title} replicates with these settings; analyze_consistency shows the history`;
    return decided(product.holds, product.because, evidence);
  }
  if (product?.holds === false && known?.holds !== false) {
    return notChecked(`${product.title} does not: ${product.because}; ${GIVE_PRODUCT}`);
  }
  if (known === undefined) return notChecked(`nothing is known here about ${kind} of ${protocol}`);
  return decided(known.holds, known.computed, known.evidence);
}

const GIVE_PRODUCT = 'name it in solution.protocol and problem.system, with other settings in problem.settings';

function decided(holds: boolean, computed: string, evidence: string): Judgement {
  return { verdict: holds ? 'holds' : 'violated', computed, evidence };
}

function notChecked(why: string): Judgement {
  return { verdict: 'unknown', computed: `not checked: ${why}`, evidence: '' };
}

function judged(refutation: Refutation | undefined, computed: string, evidence: string): Judgement {
  return refutation === undefined ? decided(true, computed, evidence) : { verdict: 'violated', ...refutation };
}

const NODES_UNKNOWN = notChecked('it is unknown how many nodes hold the same data; give configuration.replicas');

/** All failed nodes may be in one group. */
function judgeSurvival(failures: number, setting: ReviewSetting): Judgement {
  const { nodes, faultModel, isIndependent, settings, problem, situation } = setting;
  if (nodes === undefined || nodes < 1) return NODES_UNKNOWN;
  if (problem.system !== undefined && situation?.failuresSurvived !== undefined) {
    const computed = `${problem.system} with ${plural(nodes, 'node')} and these settings survives ${plural(situation.failuresSurvived, 'failure')}`;
    const evidence = 'its own rules for votes and acknowledgements';
    return decided(failures <= situation.failuresSurvived, computed, evidence);
  }
  const writes = (settings.writeQuorum ?? settings.quorum)?.value ?? 1;
  const isByCount = isIndependent || settings.writeQuorum !== undefined;
  const refutation = isByCount
    ? refuteIndependentLoss({ nodes, down: failures }, writes)
    : refuteTolerance(nodes, failures, faultModel);
  const needed = isByCount ? writes : quorumSizes({ faultModel, nodeCount: nodes }).quorumSize;
  return judged(refutation, `${nodes - failures} of ${nodes} nodes are left, and ${needed} are needed`, 'n - f >= q');
}

function judgeStop(down: number, setting: ReviewSetting): Judgement {
  const { nodes, faultModel, isIndependent, hasSeveralGroups, settings } = setting;
  if (nodes === undefined || nodes < 1) return NODES_UNKNOWN;
  if (hasSeveralGroups) return notChecked('which groups stop depends on which nodes are down');
  const writes = settings.writeQuorum ?? (isIndependent ? settings.quorum : undefined);
  if (isIndependent && writes === undefined) return notChecked('give configuration.write_quorum');
  const loss = { down: Math.min(down, nodes), nodes };
  const refutation = writes === undefined ? refuteOutage(loss, faultModel) : refuteStop(loss, writes.value);
  return judged(refutation, `${nodes - loss.down} of ${nodes} nodes are left, too few for a write`, 'n - f < q');
}

/** Only the network: disks, queues and clients come on top. */
function judgeLatency(latencyMs: number, { problem, isIndependent }: ReviewSetting, protocol: string): Judgement {
  const oneWayMs = problem.network_assumptions?.latency_ms;
  if (oneWayMs === undefined) return notChecked('give problem.network_assumptions.latency_ms');
  if (isIndependent) return notChecked('a replica answers without waiting for the network');
  const card = protocolCards().find(({ name }) => name === protocol);
  const roundTrips = card !== undefined && 'roundTripsPerCommit' in card.performance ? card.performance : undefined;
  const neededMs = 2 * oneWayMs * Number(roundTrips?.roundTripsPerCommit ?? 1);
  const refutation = {
    computed: `a write takes at least ${neededMs} ms`,
    evidence: `latency_ms is ${oneWayMs} one way`,
  };
  return judged(
    latencyMs < neededMs ? refutation : undefined,
    `messages between nodes take ${neededMs} ms; disks and queues come on top`,
    refutation.evidence,
  );
}

const NODES_COMPUTED_MAX = 200;

function judgeAvailability(share: number, setting: ReviewSetting): Judgement {
  const { problem, nodes, faultModel, isIndependent, settings } = setting;
  const cutOff = problem.network_assumptions?.partition_probability;
  if (share === 1) return decided(false, 'nodes fail, so sometimes too few are up', 'no cluster is always up');
  if (nodes === undefined || nodes < 1) return NODES_UNKNOWN;
  if (nodes > NODES_COMPUTED_MAX) return notChecked(`only up to ${NODES_COMPUTED_MAX} nodes`);
  if (cutOff === undefined) return notChecked('give problem.network_assumptions.partition_probability');
  const quorum = isIndependent
    ? ((settings.writeQuorum ?? settings.quorum)?.value ?? 1)
    : quorumSizes({ faultModel, nodeCount: nodes }).quorumSize;
  const up = quorumUp(nodes, Math.min(nodes, quorum), 1 - cutOff);
  const computed = `${plural(quorum, 'node')} of ${nodes} are up ${formatPercent(up)} of the time`;
  const evidence = `each node is up ${formatPercent(1 - cutOff)} of the time, independently`;
  return judged(share <= up ? undefined : { computed, evidence }, computed, evidence);
}

function quorumUp(nodes: number, quorum: number, nodeUp: number): number {
  const indices = Array.from({ length: nodes }, (_, index) => index);
  const quorums = choose(quorum, indices.map(node));
  const ids = indices.map((index) => ({ id: `n${index}` }));
  const system = createQuorumSystem({ nodes: ids, reads: quorums, writes: quorums });
  return availability({ system, defaultAvailability: nodeUp, budget: stepBudget(10_000_000) }).write;
}

/** When one node joins or leaves: modulo n moves n/(n+1) of the keys, a ring about 1/n. */
function judgeMovement(share: number, { problem, settings }: ReviewSetting, protocol: string): Judgement {
  const nodes = settings.nodes?.value ?? problem.nodes;
  if (nodes === undefined || nodes < 2) return NODES_UNKNOWN;
  if (MODULO.test(protocol) === RING.test(protocol))
    return notChecked('the protocol names no hashing; see plan_partitions');
  const moved = MODULO.test(protocol) ? nodes / (nodes + 1) : 1 / nodes;
  const computed = `about ${formatPercent(Number(moved.toPrecision(2)))} of the keys move when a node joins or leaves`;
  const evidence = 'Karger et al. 1997; plan_partitions measures it';
  const isNear = share >= moved / 2 && share <= 2 * moved;
  return judged(isNear ? undefined : { computed, evidence }, computed, evidence);
}
