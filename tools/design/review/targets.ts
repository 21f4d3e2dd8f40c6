/** Checks the write latency and the RPO of a solution with the models that `solve_problem` designs with. */
import { productsNamedIn } from '../../../src/catalog/products/catalog.ts';
import { quorumSizes } from '../../../src/engines/quorum/fault-model.ts';
import { spellText } from '../../../src/kernel/text.ts';
import type { VerdictStatus } from '../../../src/kernel/verdict.ts';
import { hasProduct } from '../problem.ts';
import { sizeOf } from '../product/search.ts';
import type { Figures } from '../targets/choice.ts';
import { genericFigures } from '../targets/generic-figures.ts';
import { describeLatency, describeLatencyScope, unknownLatency } from '../targets/latency.ts';
import { productDurability, productLatency, withLeaderAt } from '../targets/product-figures.ts';
import {
  describeDurability,
  latencyVerdict,
  rpoVerdict,
  statedFailure,
  unknownDurability,
} from '../targets/targets.ts';
import type { Check, Refutation, ReviewContext } from './check.ts';
import { ASYNCHRONOUS, COORDINATED, INDEPENDENT, MAJORITY, PRIMARY_BACKUP } from './protocol-names.ts';
import type { ClaimedText } from './texts.ts';

interface Finding extends Refutation {
  readonly verdict: VerdictStatus;
  /** A sentence that the verdict depends on, or an empty string. */
  readonly condition: string;
}

interface TargetChecks {
  readonly checks: readonly Check[];
  readonly unread: readonly ClaimedText[];
  readonly conditions: readonly string[];
}

/** The requirements of the problem, which the solution must meet even without a claim. */
export function checkTargets(protocol: string, context: ReviewContext): TargetChecks {
  const { max_write_latency_ms: limitMs, rpo_ms: rpoMs } = context.problem;
  const findings = [
    ...(limitMs === undefined
      ? []
      : [
          {
            path: 'problem.max_write_latency_ms',
            claim: `a write latency of ${limitMs} ms`,
            ...reviewLatency(limitMs, protocol, context),
          },
        ]),
    ...(rpoMs === undefined
      ? []
      : [{ path: 'problem.rpo_ms', claim: `an RPO of ${rpoMs} ms`, ...reviewRpo(rpoMs, protocol, context) }]),
  ];
  return {
    checks: findings.flatMap(({ path, claim, verdict, computed, evidence }) =>
      verdict === 'unknown'
        ? []
        : [{ path, claim, refutation: verdict === 'holds' ? undefined : { computed, evidence } }],
    ),
    conditions: findings.map(({ condition }) => condition),
    unread: findings.flatMap(({ path, verdict, computed }) =>
      verdict === 'unknown' ? [{ path, text: computed }] : [],
    ),
  };
}

export function reviewLatency(limitMs: number, protocol: string, context: ReviewContext): Finding {
  const { latency } = figuresOf(protocol, context);
  const { dataset, leaderSite, bestMs = Infinity, worstMs = Infinity } = latency;
  const verdict = latencyVerdict(latency, limitMs);
  const oneWayMs = context.problem.network_assumptions?.latency_ms;
  const isLeaderOpen = verdict === 'unknown' && leaderSite !== undefined && bestMs < worstMs;
  const hint =
    context.leaderSite === undefined
      ? `. With the leader in ${leaderSite}, it takes at most ${bestMs} ms: set configuration.leader_site`
      : `. No way to keep the leader in ${leaderSite} is known`;
  return {
    verdict,
    computed: `${spellText(describeLatency(latency))}${isLeaderOpen && latency.leader === 'elected' ? hint : ''}`,
    condition: spellText(describeLatencyScope(context.problem, latency, 'problem.client_sites')),
    evidence: `network time only, ${oneWayMs === undefined ? `by the round trips of ${dataset ?? 'the sites'}` : `with latency_ms ${oneWayMs} one way`}`,
  };
}

function reviewRpo(rpoMs: number, protocol: string, context: ReviewContext): Finding {
  const { durability } = figuresOf(protocol, context);
  return {
    verdict: rpoVerdict(durability, rpoMs),
    computed: spellText(describeDurability(durability, context.problem)),
    condition: durability.condition ?? '',
    evidence: 'the replicas that have a write when it is acknowledged',
  };
}

/** Without `configuration.leader_site`, the leader may be at any site. */
function figuresOf(protocol: string, context: ReviewContext): Figures {
  const { problem, settings, nodes, leaderSite, isIndependent } = context;
  const isAsynchronous = ASYNCHRONOUS.test(protocol);
  if (hasProduct(problem)) {
    if (isAsynchronous || settings.writeQuorum !== undefined)
      return unknownFigures(
        `the settings of ${problem.product.title} decide this: state the mode in configuration.settings`,
      );
    const sized = { ...problem, nodes: problem.nodes ?? settings.nodes?.value ?? sizeOf(problem) };
    return {
      latency: productLatency(sized, leaderSite, leaderSite === undefined),
      durability: productDurability(withLeaderAt(sized, leaderSite)),
    };
  }
  // Without sites, the latency is the same for any number of replicas above one.
  const replicas = nodes ?? 2 * statedFailure(problem).nodes + 1;
  const copies = copiesOf(protocol, replicas, context);
  const isSized = nodes !== undefined || (problem.sites ?? settings.writeQuorum ?? settings.quorum) === undefined;
  if (!isSized || replicas < 1 || replicas > (problem.nodes ?? replicas)) return unknownFigures(REPLICAS_UNKNOWN);
  if (copies === undefined || copies < 1 || copies > replicas)
    return unknownFigures(
      'the number of replicas that a write waits for is unknown. Set problem.system or configuration.write_quorum',
    );
  const isLeaderless = isIndependent && INDEPENDENT.test(protocol.replace(ASYNCHRONOUS, ''));
  const leader = isLeaderless ? 'none' : leaderSite === undefined ? 'elected' : 'placed';
  // An election can put the leader of a consensus group at any site, so only its latency depends on `leaderSite`.
  const anywhere = genericFigures(problem, { protocol, replicas, copies, leader });
  const placed = genericFigures(problem, { protocol, replicas, copies, leader, leaderSite });
  const { durability } = isLeaderless || MAJORITY.test(protocol) ? anywhere : placed;
  return {
    latency: placed.latency,
    durability: nodes === undefined && copies > 1 ? unknownDurability(REPLICAS_UNKNOWN) : durability,
  };
}

const REPLICAS_UNKNOWN = 'the number of replicas is unknown. Set configuration.replicas';

function copiesOf(protocol: string, replicas: number, { settings, faultModel }: ReviewContext): number | undefined {
  const stated = (settings.writeQuorum ?? settings.quorum)?.value;
  const isCoordinated = COORDINATED.test(protocol);
  // The other part of "Raft with asynchronous replicas" may or may not acknowledge writes.
  if (ASYNCHRONOUS.test(protocol)) return isCoordinated ? stated : (settings.writeQuorum?.value ?? 1);
  // The quorum of a product may be that of its elections.
  if (!isCoordinated && productsNamedIn(protocol, 'replication').length > 0) return settings.writeQuorum?.value;
  if (stated !== undefined || !isCoordinated || replicas < 1) return stated;
  return PRIMARY_BACKUP.test(protocol) ? replicas : quorumSizes({ faultModel, nodeCount: replicas }).quorumSize;
}

function unknownFigures(gap: string): Figures {
  return { latency: unknownLatency(gap), durability: unknownDurability(gap) };
}
