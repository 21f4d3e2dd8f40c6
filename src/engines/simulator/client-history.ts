/**
 * Checks a run's client history for linearizability, with one register per key (see `histories/linearizability`). If
 * several keys are violated, reports the earliest violation.
 */

import type { Budget } from '../../kernel/budget.ts';
import type { History, Operation as HistoryOperation } from '../histories/history.ts';
import type { OperationLabels } from '../histories/linearizability/explain-violation.ts';
import { checkLinearizability } from '../histories/linearizability/linearizability.ts';
import type { Operation } from './run/operation.ts';
import type { RunResult } from './run/run-result.ts';
import { US_PER_MS } from './run/schedule.ts';
import { countStaleReads } from './stale-reads.ts';

export interface HistoryFindings {
  /** The violation, or an empty list if there is none. */
  readonly violations: readonly { readonly text: string; readonly atUs: number }[];
  /** The number of reads that returned a definitely overwritten value. */
  readonly staleReads: number;
  /** The reason why the check was inconclusive. */
  readonly undecided: string | undefined;
}

const MODEL = { name: 'cas-register' } as const;

export function checkHistory({ operations }: Pick<RunResult, 'operations'>, budget: Budget): HistoryFindings {
  let first: { readonly text: string; readonly atUs: number } | undefined;
  let staleReads = 0;
  let undecided: string | undefined;
  for (const [key, keyOperations] of byKey(operations)) {
    const naming = namingOf(keyOperations);
    const { violation, unknown } = checkLinearizability(historyOf(key, keyOperations), MODEL, { naming }, budget);
    undecided ??= unknown?.sentence;
    if (violation === undefined) continue;
    // A stale read is itself a violation, so only violated keys can have any.
    staleReads += countStaleReads(keyOperations);
    const atUs = endUs(keyOperations[violation.culprit.id]);
    if (first === undefined || atUs < first.atUs) first = { text: violation.sentence, atUs };
  }
  if (first === undefined) return { violations: [], staleReads, undecided };
  const stale = staleReads > 1 ? `; ${staleReads} reads in the run are stale` : '';
  return { violations: [{ ...first, text: `${first.text}${stale}` }], staleReads, undecided: undefined };
}

function namingOf(operations: readonly Operation[]): OperationLabels {
  return {
    process: ({ process }) => `client ${process}`,
    location: ({ id }) => `at ${endUs(operations[id]) / US_PER_MS} ms`,
  };
}

/** The completion time, or the invocation time if the operation is still pending. */
function endUs(operation: Operation | undefined): number {
  return operation?.completedUs ?? operation?.invokedUs ?? 0;
}

/** Groups register operations by key, ignoring other commands such as membership changes. */
function byKey(operations: readonly Operation[]): ReadonlyMap<number, readonly Operation[]> {
  const groups = new Map<number, Operation[]>();
  for (const operation of operations) {
    const { kind, key } = operation.command;
    if (key === undefined || (kind !== 'read' && kind !== 'write' && kind !== 'cas')) continue;
    const group = groups.get(key);
    if (group === undefined) groups.set(key, [operation]);
    else group.push(operation);
  }
  return groups;
}

function historyOf(key: number, operations: readonly Operation[]): History {
  const name = `k${key}`;
  const events = numberEvents(operations);
  return {
    operations: operations.map(({ process, command, outcome, value }, id): HistoryOperation => {
      const { kind, value: written = null, expected = null } = command;
      return {
        id,
        process,
        f: kind,
        key: name,
        input: kind === 'cas' ? [expected, written] : written,
        output: kind === 'read' && outcome === 'ok' && typeof value === 'number' ? value : null,
        outcome,
        invoked: events.invoked[id] ?? 0,
        completed: outcome === 'open' ? Infinity : (events.completed[id] ?? Infinity),
        invokedLine: id + 1,
      };
    }),
    processes: [],
    remarks: [],
  };
}

/**
 * Numbers the invocation and completion events. At equal times invocations come first, so operations that share an
 * endpoint are concurrent. `operations` must be in invocation order.
 */
function numberEvents(operations: readonly Operation[]): { readonly invoked: number[]; readonly completed: number[] } {
  const completions = operations
    .flatMap(({ completedUs }, id) => (completedUs === undefined ? [] : [{ completedUs, id }]))
    .sort((a, b) => a.completedUs - b.completedUs);
  const invoked: number[] = [];
  const completed: number[] = [];
  let event = 0;
  for (const { completedUs, id } of completions) {
    while ((operations[invoked.length]?.invokedUs ?? Infinity) <= completedUs) invoked.push(event++);
    completed[id] = event++;
  }
  while (invoked.length < operations.length) invoked.push(event++);
  return { invoked, completed };
}
