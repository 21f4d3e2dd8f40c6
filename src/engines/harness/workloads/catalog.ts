import { gCounter, pnCounter } from './counters.ts';
import { echo, uniqueIds } from './echo-and-ids.ts';
import { kafka } from './kafka.ts';
import { linKv } from './lin-kv.ts';
import { broadcast, gSet } from './sets.ts';
import { txnListAppend, txnRwRegister } from './transactions.ts';
import type { Workload } from './workload.ts';

/** The workloads, under Maelstrom's names. */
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
} as const satisfies Readonly<Record<string, Workload>>;

export type WorkloadName = keyof typeof WORKLOADS;
