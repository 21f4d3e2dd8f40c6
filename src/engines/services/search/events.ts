/** The events of a search. Its record, and with it the verdict, the checkpoint and every report, derive from them. */

import type { Reason } from '../../../kernel/reason-codes.ts';
import type { DeviationKind, ServiceRun } from '../model/schedule.ts';
import type { ServicePlan } from '../model/service-plan.ts';
import type { DataSample } from '../oracles/data-changes.ts';
import type { NoteReason } from '../oracles/notes.ts';
import type { Comparison } from '../oracles/serial-outcomes.ts';
import type { Candidate } from './frontier.ts';

export type SearchEvent =
  /** The first serial order has run. */
  | { readonly type: 'began'; readonly run: ServiceRun; readonly data: readonly (DataSample | undefined)[] }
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
  | { readonly type: 'compared'; readonly comparison: Comparison | undefined; readonly doubtfulKeys: readonly string[] }
  | { readonly type: 'note'; readonly run: ServiceRun; readonly reason: NoteReason }
  | { readonly type: 'suspected'; readonly run: ServiceRun }
  /** `artifact` names the shortcut that caused the violation, if one did. */
  | { readonly type: 'decided'; readonly run: ServiceRun; readonly artifact?: 'reuse' | 'clock' | undefined }
  /** A confirmed violation, without its needless faults. */
  | {
      readonly type: 'finding';
      readonly run: ServiceRun;
      readonly needsTwoReplicas: boolean;
      readonly serialResults: ServicePlan['serialResults'];
    }
  /** A violation that needs no confirmation, because its cause is known. */
  | { readonly type: 'recurrence'; readonly run: ServiceRun }
  /** `reason` is a clause. A permanent one applies to every further schedule. */
  | { readonly type: 'restart'; readonly reason: string; readonly isPermanent: boolean }
  /** The search cannot continue. The message is a sentence. */
  | { readonly type: 'obstacle'; readonly reason: Reason; readonly run?: ServiceRun };

export type Emit = (event: SearchEvent) => void;
