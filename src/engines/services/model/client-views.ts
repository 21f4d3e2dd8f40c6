/** The views that the clients of the actions fill. */
import type { Json } from '../../../kernel/canonical-json.ts';
import type { ResponseRow } from '../../../kernel/testbed.ts';

/** `step` and `attempt` count from 1. `status` is null for a command, and for an attempt without a response. */
export type AttemptRow = ResponseRow &
  Readonly<{ step: number; attempt: number; method: string; path: string; status: number | null; body: Json }>;

export interface ClientViews {
  /** The last attempt of each request. */
  readonly responses: readonly ResponseRow[];
  readonly attempts: readonly AttemptRow[];
}
