/** Finds the majority of Maelstrom nodes that a fault leaves running and connected, which must keep serving requests. */
import type { ClientOperation } from '../operation-log.ts';
import type { TestPlan } from '../test-plan.ts';
import type { InjectedFault } from '../test-record.ts';
import { WORKLOADS } from '../workloads/catalog.ts';

interface Run {
  readonly plan: Pick<TestPlan, 'command' | 'workload' | 'nodes' | 'expects'>;
  readonly record: { readonly operations: readonly ClientOperation[] };
}

/** Under the other kinds, such as a partial partition or message loss, even a correct Raft may make no progress. */
const CLEAN_FAULTS: ReadonlySet<string> = new Set(['cut', 'pause', 'kill']);

/** The healthy majority during the fault, if it has not served a request yet. */
export function silentMajority(fault: InjectedFault, { plan, record }: Run): number[] | undefined {
  const isExpected = Array.isArray(plan.command) && WORKLOADS[plan.workload].needsMajority && plan.expects.failover;
  if (!isExpected || !CLEAN_FAULTS.has(fault.kind)) return undefined;
  const { links, processes } = fault.target;
  const running = plan.nodes.map((_, node) => node).filter((node) => !processes.includes(node));
  const majority = running
    .map((from) => running.filter((to) => !links.some((link) => link[0] === from && link[1] === to)))
    .find((group) => 2 * group.length > plan.nodes.length);
  const hasServed = ({ node, outcome, isRejected, startMs, endMs = Infinity }: ClientOperation): boolean =>
    (outcome === 'ok' || isRejected === true) &&
    startMs >= fault.fromMs &&
    endMs <= fault.toMs &&
    majority?.includes(node) === true;
  return record.operations.some(hasServed) ? undefined : majority;
}
