/** The built-in workloads. Those that Maelstrom has too keep its names. */
import { bank } from './bank.ts';
import { log, set } from './collections.ts';
import { gCounter, pnCounter } from './counters.ts';
import { echo, uniqueIds } from './echo-and-ids.ts';
import { kafka } from './kafka.ts';
import { linKv, linKvRw } from './lin-kv.ts';
import { lock } from './lock.ts';
import { queue } from './queue.ts';
import { broadcast, gSet } from './sets.ts';
import { txnListAppend, txnRwRegister } from './transactions.ts';
import type { Workload } from './workload.ts';

export const WORKLOADS = {
  'lin-kv': linKv,
  echo,
  'unique-ids': uniqueIds,
  broadcast,
  'g-set': gSet,
  'g-counter': gCounter,
  'pn-counter': pnCounter,
  kafka,
  'txn-list-append': txnListAppend,
  'txn-rw-register': txnRwRegister,
  set,
  log,
  lock,
  queue,
  bank,
  'lin-kv-rw': linKvRw,
} as const satisfies Readonly<Record<string, Workload>>;

export type WorkloadName = keyof typeof WORKLOADS;

export function workloadNames(isSelected: (workload: Workload) => boolean = () => true): WorkloadName[] {
  return (Object.keys(WORKLOADS) as WorkloadName[]).filter((name) => isSelected(WORKLOADS[name]));
}
