/** The operations of a run in the form that the history checkers take. */

import { itemAt } from '../../../kernel/invariant.ts';
import { type History, MISMATCH_ERROR, type Operation } from '../../histories/history.ts';
import type { ParsedHistory } from '../../histories/readers/read-history.ts';
import type { ClientOperation } from '../operation-log.ts';
import type { Workload } from '../workloads/workload.ts';

const NS_PER_MS = 1_000_000;

/** The operations that the workload's history check sees. Operation `i` is line `i + 1` of the exported history. */
export function checkedOperations(
  { check }: Workload,
  operations: readonly ClientOperation[],
): readonly ClientOperation[] {
  const rewrite = check.history?.rewrite;
  return rewrite === undefined ? operations : operations.filter((operation) => rewrite(operation) !== undefined);
}

/** The history of the workload's check, with times from `zeroMs`. */
export function checkedHistory(
  workload: Workload,
  operations: readonly ClientOperation[],
  zeroMs: number,
): ParsedHistory {
  const rewrite = workload.check.history?.rewrite;
  return toHistory(rewrite === undefined ? operations : operations.flatMap((each) => rewrite(each) ?? []), zeroMs);
}

export function toHistory(recorded: readonly ClientOperation[], zeroMs: number): ParsedHistory {
  const processes = [...new Set(recorded.map(({ process }) => process))];
  const numbers = new Map(processes.map((name, index) => [name, index]));
  const inNs = (ms: number): number => Math.round((ms - zeroMs) * NS_PER_MS);
  // Event 2i is the invocation of operation i, and 2i + 1 its completion. At equal times, invocations come first.
  const times = recorded.flatMap(({ startMs, endMs = Infinity }) => [startMs, endMs]);
  const order = [...times.keys()]
    .filter((event) => times[event] !== Infinity)
    .sort((a, b) => itemAt(times, a) - itemAt(times, b) || (a % 2) - (b % 2));
  const positions = new Map(order.map((event, position) => [event, position]));
  const invocations = order.filter((event) => event % 2 === 0);
  const operations = invocations.map((event, id): Operation => {
    const { process, f, key, input, output = null, outcome, isMismatch, startMs, endMs } = itemAt(recorded, event / 2);
    const line = event / 2 + 1;
    return {
      id,
      process: numbers.get(process) as number,
      f,
      key,
      input,
      output: outcome === 'ok' ? output : null,
      outcome,
      invoked: positions.get(event) as number,
      completed: positions.get(event + 1) ?? Infinity,
      invokedLine: line,
      invokedNs: inNs(startMs),
      ...(isMismatch && { isMismatch }),
      ...(endMs !== undefined && { completedLine: line, completedNs: inNs(endMs) }),
    };
  });
  return { operations, processes, remarks: [], format: 'operation_json', hasRealTime: true, initial: null };
}

/** One operation per line, in a format that `check_history` reads. */
export function toJsonLines({ operations, processes }: History): string {
  const lineOf = ({ process, f, key, input, output, outcome, isMismatch, invokedNs, completedNs }: Operation): string =>
    JSON.stringify({
      process: processes[process],
      f,
      key,
      input,
      outcome,
      start_ns: invokedNs,
      ...(outcome === 'ok' && { output }),
      ...(isMismatch && { error: MISMATCH_ERROR }),
      end_ns: completedNs,
    });
  return operations.map(lineOf).join('\n');
}
