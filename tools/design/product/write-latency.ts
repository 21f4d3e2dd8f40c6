/** The replicas that a product's leader waits for before it acknowledges a write. */
import { majorityOf } from '../../../src/catalog/products/voting.ts';
import type { ProductProblem } from '../problem.ts';
import type { Acknowledgments } from '../solution/replica-wait.ts';

const MAJORITY_PROTOCOLS = ['raft', 'zab', 'multi-paxos'];

/** `replicas` is that of one item. Undefined if the model does not say which replicas a write waits for. */
export function acknowledgmentsOf({ product }: ProductProblem, replicas: number): Acknowledgments | undefined {
  const model = product.simulation?.(product.values, replicas);
  const { protocol = product.protocol ?? '', settings: { write_copies: copies, acks, mode } = {} } = model ?? {};
  if (MAJORITY_PROTOCOLS.includes(protocol))
    return { replicas, count: Math.min(replicas, Number(copies ?? majorityOf(replicas))) - 1, areNearest: true };
  if (protocol === 'isr-log') return { replicas, count: acks === 'all' ? replicas - 1 : 0, areNearest: false };
  if (protocol !== 'primary-backup') return undefined;
  const count = mode === 'asynchronous' ? 0 : Math.min(replicas - 1, Number(acks ?? 1));
  return { replicas, count, areNearest: false };
}
