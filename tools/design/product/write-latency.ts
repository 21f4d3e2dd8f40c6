/** The replicas that a product's leader waits for before it acknowledges a write. */
import { productById } from '../../../src/catalog/products/catalog.ts';
import { majorityOf } from '../../../src/catalog/products/voting.ts';
import { modelOf } from '../../../src/deployment/survival/build-model.ts';
import { type ProductProblem, requestOf } from '../problem.ts';
import type { Acknowledgments } from '../solution/replica-wait.ts';

const MAJORITY_PROTOCOLS = ['raft', 'zab', 'multi-paxos'];

export type SizedProblem = ProductProblem & { readonly nodes: number };

/** The replicas of one item, and whether the product spreads them over the sites. */
export function replicaSetOf(problem: SizedProblem): { replicas: number; isSpread: boolean; isLed: boolean } {
  const { product, isLed = false } = modelOf(requestOf(problem));
  const placement = product?.rules.groups[0]?.conditions.find((each) => each.placement)?.placement;
  return { replicas: placement?.replicas ?? problem.nodes, isSpread: (placement?.domains.length ?? 0) > 1, isLed };
}

/** Undefined if the model does not say which replicas a write waits for. */
export function acknowledgmentsOf(problem: SizedProblem): Acknowledgments | undefined {
  const { product } = problem;
  const { isLed, ...set } = replicaSetOf(problem);
  const { replicas } = set;
  const model = product.simulation?.(product.values, replicas);
  // These settings replace the product's consensus protocol, as an external storage backend does.
  if (model === undefined && isLed) return undefined;
  const { protocol = product.protocol ?? '', settings: { write_copies: copies, acks, mode } = {} } = model ?? {};
  if (MAJORITY_PROTOCOLS.includes(protocol))
    return { ...set, count: Math.min(replicas, Number(copies ?? majorityOf(replicas))) - 1, areNearest: true };
  if (protocol === 'isr-log') return { ...set, count: acks === 'all' ? replicas - 1 : 0, areNearest: false };
  if (protocol !== 'primary-backup') return undefined;
  const count = mode === 'asynchronous' ? 0 : Math.min(replicas - 1, Number(acks ?? 1));
  const { quorumCommit = {}, designsQuorumCommit: designed } = productById(product.id);
  const isDesigned = designed !== undefined && product.stated[designed]?.spelling === undefined;
  const areNearest = isDesigned || Object.entries(quorumCommit).some(([name, value]) => product.values[name] === value);
  return { ...set, count, areNearest };
}
