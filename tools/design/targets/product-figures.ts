/** The latency and the durability of a product's deployment, from its replication rules. */
import { productById } from '../../../src/catalog/products/catalog.ts';
import { lossInFailover } from '../../../src/deployment/leader-loss.ts';
import { hasPlainMembers } from '../../../src/deployment/members.ts';
import { modelOf } from '../../../src/deployment/survival/build-model.ts';
import { productKeepsWrites } from '../../../src/deployment/survival/write-loss.ts';
import type { VerdictStatus } from '../../../src/kernel/verdict.ts';
import { deploymentOf, requestOf } from '../problem.ts';
import { dropsWrites, type Goal, quorumRequirements, verdictOn } from '../product/goals.ts';
import { acknowledgmentsOf, replicaSetOf, type SizedProblem } from '../product/write-latency.ts';
import { type Latency, latencyOf, unknownLatency } from './latency.ts';
import { type Durability, statedFailure } from './targets.ts';

/** With `isElected`, the leader may be at any site, even if the product can place it. */
export function productLatency(problem: SizedProblem, leaderSite?: string, isElected = false): Latency {
  const { product, problem_type: type } = problem;
  const acknowledgments = acknowledgmentsOf(problem);
  if (acknowledgments === undefined)
    return unknownLatency(`the model of ${product.title} does not say which replicas a write waits for`);
  if (!hasPlainMembers(deploymentOf(problem)))
    return unknownLatency('the latency is modeled only if every member votes, holds data and can lead');
  const isPlaced = !isElected && (product.hasFixedLeader ?? productById(product.id).leaderControl) !== undefined;
  const gap = type === 'transaction' ? `the transactions of ${product.title} are not modeled` : undefined;
  return latencyOf(problem, { ...acknowledgments, leader: isPlaced ? 'placed' : 'elected', gap }, leaderSite);
}

/** The rules of a product without elections take the first node for the leader, so its site must come first. */
export function withLeaderAt(problem: SizedProblem, leaderSite: string | undefined): SizedProblem {
  const { product, sites, members } = problem;
  const nodes = sites?.[leaderSite ?? ''];
  if (!product.hasFixedLeader || members !== undefined || leaderSite === undefined || nodes === undefined)
    return problem;
  return { ...problem, sites: { [leaderSite]: nodes, ...sites } };
}

export function productDurability(problem: SizedProblem): Durability {
  const { nodes, includesSite } = statedFailure(problem);
  const afterSite = includesSite ? keepsWrites(problem, ['sites'], 0) : 'holds';
  const afterNodes = keepsWrites(problem, ['failures'], nodes);
  let nodeFailures = afterNodes === 'holds' ? nodes : 0;
  while (nodeFailures + 1 < nodes && keepsWrites(problem, ['failures'], nodeFailures + 1) === 'holds') nodeFailures++;
  const status = [afterSite, afterNodes].includes('violated')
    ? 'violated'
    : afterSite === 'holds'
      ? afterNodes
      : afterSite;
  return {
    status,
    nodeFailures,
    lossyFailures: afterNodes === 'violated' ? nodes : undefined,
    isSiteSafe: includesSite && afterSite === 'holds',
    losesEveryCopy: replicaSetOf(problem).replicas <= nodes,
    ...(status === 'unknown' && {
      gap: `the model of ${problem.product.title} does not show that every acknowledged write survives`,
    }),
  };
}

/** Judges only the loss of writes. A failure that stops the cluster may still lose nothing. */
function keepsWrites(problem: SizedProblem, failure: readonly Goal[], failures: number): VerdictStatus {
  const request = requestOf(problem, quorumRequirements([...failure, 'writes'], failures));
  const { system, product } = modelOf(request);
  const isKept = product && productKeepsWrites(request, system, product);
  if (isKept === false || lossInFailover(problem.product, problem.nodes) !== undefined) return 'violated';
  if (isKept === undefined || dropsWrites(problem)) return 'unknown';
  // The full analysis also checks the flushes, and the settings that the caller omitted.
  const stops = verdictOn(problem, failure, failures) === 'violated';
  return verdictOn(problem, [...(stops ? [] : failure), 'writes'], failures) === 'holds' ? 'holds' : 'unknown';
}
