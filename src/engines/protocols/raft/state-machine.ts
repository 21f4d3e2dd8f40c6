/**
 * The replicated state machine: a key-value store, and each client's latest response for deduplicating retries
 * (dissertation 6.3).
 */
import { withItem } from '../kit/lists.ts';
import type { Request, Response } from '../protocol.ts';

export interface Session {
  readonly number: number;
  readonly response: Response;
}

export interface Machine {
  /** Index of the last entry that was applied. */
  readonly appliedIndex: number;
  readonly values: readonly (number | null)[];
  /** Indexed by client. */
  readonly sessions: readonly (Session | null)[];
}

const OK: Response = { status: 'ok' };

export const EMPTY_MACHINE: Machine = { appliedIndex: 0, values: [], sessions: [] };

/** Applies a client command at `index`. A duplicate only advances the applied index. */
export function applyRequest(machine: Machine, index: number, { client, number, command }: Request): Machine {
  const { values, sessions } = machine;
  if ((sessions[client]?.number ?? 0) >= number) return { appliedIndex: index, values, sessions };
  const key = command.key ?? 0;
  const current = values[key] ?? null;
  let response = OK;
  let changed = values;
  if (command.kind === 'read') response = { status: 'ok', value: current };
  else if (command.kind === 'write') changed = withItem(values, key, command.value ?? null, null);
  else if (command.kind === 'cas') {
    if (current === (command.expected ?? null)) changed = withItem(values, key, command.value ?? null, null);
    else response = { status: 'failed', reason: 'the current value does not match' };
  }
  return { appliedIndex: index, values: changed, sessions: withItem(sessions, client, { number, response }, null) };
}
