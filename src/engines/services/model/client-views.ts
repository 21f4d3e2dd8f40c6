/** The rows of `quorate.attempts`, which the clients of the actions fill. */
import type { Json } from '../../../kernel/canonical-json.ts';
import type { ResponseRow } from '../../../kernel/services/testbed.ts';

/** `step` and `attempt` count from 1. `status` is null for a command, and for an attempt without a response. */
export type AttemptRow = ResponseRow &
  Readonly<{ step: number; attempt: number; method: string; path: string; status: number | null; body: Json }>;
