/** The events of a search. Its record, and with it the verdict, the checkpoint and every report, derive from them. */

import type { RunnerEvent } from '../execution/confirmation/runner.ts';
import type { DeviationKind, ServiceRun } from '../model/schedule.ts';
import type { ServicePlan } from '../model/service-plan.ts';
import type { OracleEvent } from '../oracles/race-oracle.ts';
import type { Candidate } from './frontier.ts';

export type SearchEvent =
  | RunnerEvent
  | OracleEvent
  /** The first serial order has run. */
  | { readonly type: 'began'; readonly run: ServiceRun }
  /** `delegated` has the kinds of deviation that the plan assigns to other shards. */
  | { readonly type: 'planned'; readonly digest: string; readonly delegated: readonly DeviationKind[] }
  | { readonly type: 'replaying'; readonly runs: number }
  /** A schedule has its result. `cost` is the number of its preemptions and faults. */
  | {
      readonly type: 'schedule';
      readonly run: ServiceRun;
      readonly cost: number;
      readonly index: number;
      readonly candidate?: Candidate;
      /** No other schedule within the bound descends from it. */
      readonly isLeaf?: boolean;
    }
  | { readonly type: 'exhausted'; readonly cost: number }
  /** A serial order changed data after this quiet period. */
  | { readonly type: 'horizon'; readonly ms: number }
  /** A confirmed violation, without its needless faults. */
  | {
      readonly type: 'finding';
      readonly run: ServiceRun;
      readonly serialResults: ServicePlan['serialResults'];
    }
  /** A violation that needs no confirmation, because its cause is known. */
  | { readonly type: 'recurrence'; readonly run: ServiceRun };

export type Emit = (event: SearchEvent) => void;
