/** Runs the `check` function of a user's workload over a history. */

import { itemAt } from '../../../kernel/invariant.ts';
import { describeValue, isPlainObject } from '../../../kernel/javascript-values.ts';
import type { Definition } from './module-definition.ts';
import type { ModuleGuard } from './module-guard.ts';
import type { CheckResult, TimedOperation } from './request.ts';

interface CheckedHistory {
  readonly operations: readonly TimedOperation[];
  readonly final: readonly TimedOperation[];
  readonly nodes: readonly string[];
}

const TEXT_LENGTH_MAX = 500;

export function runModuleCheck(
  definition: Definition,
  guard: ModuleGuard,
  { operations, final, nodes }: CheckedHistory,
): CheckResult {
  // The model decides alone.
  if (definition.check === undefined) return { hasExamined: true };
  let hasExamined = false;
  const finalMs = final[0]?.startMs ?? Infinity;
  const history = operations.map((operation) =>
    entryOf(operation, nodes, finalMs, () => {
      hasExamined = true;
    }),
  );
  const finalSet = new Set(final);
  const run = {
    history,
    final: history.filter((_, index) => finalSet.has(itemAt(operations, index))),
    nodes: [...nodes],
  };
  const positions = new Map<unknown, number>(history.map((entry, index) => [entry, index]));
  const result = guard.call('check', () => unlessAssertionFails(() => definition.check?.(run), guard), 'history');
  if (result === undefined || result === null || result === true) return { hasExamined };
  const { message, operation } = describeViolation(result, guard);
  const text = message.replace(/\s+/g, ' ').trim().replace(/\.$/, '').slice(0, TEXT_LENGTH_MAX);
  return { hasExamined, violation: { text, operation: positions.get(operation) } };
}

/** `Entry` of `quorate/test`. */
function entryOf(operation: TimedOperation, nodes: readonly string[], finalMs: number, onRead: () => void): object {
  const { f: type, input, output, session, node, startMs, endMs = Infinity, error } = operation;
  // The final reads cannot be expected to show a request that was still in progress when they began.
  const overlapsFinal = startMs < finalMs && endMs > finalMs;
  const outcome = operation.outcome === 'open' || overlapsFinal ? 'unknown' : operation.outcome;
  const response = outcome === 'ok' ? structuredClone(output) : undefined;
  return {
    type,
    request: { type, ...structuredClone(input as object) },
    session,
    node: itemAt(nodes, node),
    startMs,
    endMs: outcome === 'unknown' ? Infinity : endMs,
    error,
    late: operation.isTimedOut === true,
    get outcome() {
      onRead();
      return outcome;
    },
    get response() {
      onRead();
      return response;
    },
  };
}

/** A failed assertion is a violation. Any other exception is a bug in the workload. */
function unlessAssertionFails(check: () => unknown, guard: ModuleGuard): unknown {
  try {
    return check();
  } catch (error) {
    const { name, message } = (error ?? {}) as Partial<Error>;
    if (name !== 'AssertionError') throw error;
    return `the assertion in ${guard.module.placeOf(error) ?? guard.fileName} failed: ${message}`;
  }
}

function describeViolation(
  result: unknown,
  guard: ModuleGuard,
): { readonly message: string; readonly operation?: unknown } {
  if (result === false) return { message: `the check in ${guard.fileName} returned false` };
  const { message, operation } =
    isPlainObject(result) || result instanceof Error
      ? (result as Record<string, unknown>)
      : { message: result, operation: undefined };
  if (typeof message === 'string' && message.trim() !== '') return { message, operation };
  if (result instanceof Promise) result.catch(() => {});
  return guard.reject(
    `check returned ${describeValue(result)}, which is neither a success nor a violation`,
    'Return nothing if the history is right, and otherwise a message or { message, operation }.',
  );
}
