/** Checks a lin-kv history without serializing it or explaining it, for searches that check thousands of histories. */
import type { Budget } from '../../../kernel/budget.ts';
import type { Operation } from '../../histories/history.ts';
import { checkLinearizability } from '../../histories/linearizability/linearizability.ts';
import type { ClientOperation } from '../operation-log.ts';

/** Whether the history is linearizable and a read in it saw a write. If not, the full checker says why. */
export function isClearlyLinearizable(recorded: readonly ClientOperation[], budget: Budget): boolean {
  if (!recorded.some(({ f, output = null }) => f === 'read' && output !== null)) return false;
  // Every invocation and completion has a unique timestamp.
  const times = Float64Array.from(
    recorded.flatMap(({ startMs, endMs }) => (endMs === undefined ? startMs : [startMs, endMs])),
  ).sort();
  const events = new Map(Array.from(times, (ms, index) => [ms, index]));
  const operations = recorded.map(
    ({ f, key, input, output = null, outcome, startMs, endMs = Infinity }, id): Operation => ({
      id,
      process: id,
      f,
      key,
      input,
      output,
      outcome,
      invoked: events.get(startMs) ?? 0,
      completed: events.get(endMs) ?? Infinity,
      invokedLine: id + 1,
    }),
  );
  const history = { operations, processes: recorded.map(({ process }) => process), remarks: [] };
  return checkLinearizability(history, { name: 'kv' }, { explain: false }, budget).verdict === 'holds';
}
