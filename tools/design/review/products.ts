/**
 * The guarantees of the product behind a solution, derived from its rules for acknowledgments, failover and reads. The
 * protocol name is not enough: Patroni with etcd elects its leader by consensus, yet can lose commits in a failover.
 */

import { productsNamedIn } from '../../../src/catalog/products/catalog.ts';
import { unconfigured } from '../../../src/deployment/deployment.ts';
import { guaranteeOf } from '../../../src/deployment/guarantees.ts';
import { hasPlainMembers } from '../../../src/deployment/members.ts';
import type { ClaimKind } from '../../../src/runtime/schemas/claim.ts';
import { deploymentOf, type Problem } from '../problem.ts';

export interface ProductFact {
  /** For example, `Patroni`. */
  readonly title: string;
  readonly holds: boolean;
  readonly because: string;
  /**
   * Whether this fact decides the claim: the problem names the product, so its settings are known, and the solution
   * uses it. With `system: etcd`, a gossip-based solution is still checked as gossip.
   */
  readonly isDecisive: boolean;
}

const REPLICAS_ASSUMED = 3;

/**
 * The least favorable fact about the named products. Undefined if no product is named or the catalog has no such fact.
 */
export function productFact(
  kind: ClaimKind,
  protocol: string,
  problem: Problem,
  replicas = problem.nodes ?? REPLICAS_ASSUMED,
): ProductFact | undefined {
  const named = productsNamedIn(protocol, 'replication');
  const products = problem.product === undefined ? named.map(unconfigured) : [problem.product];
  // The guarantees are those of members that all vote and hold data.
  const isPlain = problem.members === undefined || hasPlainMembers(deploymentOf(problem));
  const facts = products.flatMap((product): ProductFact[] => {
    const guarantee = isPlain ? guaranteeOf(kind, product, replicas) : undefined;
    const isDecisive = product === problem.product && named.some(({ id }) => id === product.id);
    return guarantee === undefined ? [] : [{ title: product.title, isDecisive, ...guarantee }];
  });
  return facts.find(({ holds }) => !holds) ?? facts[0];
}
