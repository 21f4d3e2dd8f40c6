/**
 * The checks that need no search, for a history whose exact check reached a limit. They find some violations and prove
 * no model. See `register-suspects.ts` and `object-conflicts.ts`.
 */
import { type Budget, stepBudget } from '../../../kernel/budget.ts';
import type { ActionEntry, Model } from '../models/model.ts';
import type { OrderProblem } from './legal-order-search.ts';
import { findObjectConflicts } from './object-conflicts.ts';
import type { ObjectModel } from './object-models.ts';
import { checkRegisters, type RegisterConflict, unambiguousSources } from './reads-from-search.ts';
import { suspectTables } from './register-suspects.ts';
import { type RegisterTable, registerTable } from './register-table.ts';
import { findSequentialConflict } from './register-views.ts';

/** A compare-and-set cannot read its own write, so three writes leave at least two candidates. */
const WRITES_TO_SHOW_AMBIGUITY = 3;
const STEPS_PER_PART = 200_000;

/** Returns a few entries that rule out linearizability, in invocation order. */
export function findLinearConflict(actions: readonly ActionEntry[], model: Model): readonly ActionEntry[] | undefined {
  const sessions = inRealTimeSessions(actions);
  const parts = registerSuspects(sessions, model);
  const entries =
    parts === undefined
      ? findObjectConflicts(sessions, model)[0]?.entries
      : parts.find((part) => conflictIn(part, 'sequential') !== undefined)?.steps.map(({ entry }) => entry);
  if (entries === undefined) return undefined;
  const ids = new Set(entries.map(({ operation }) => operation.id));
  return actions.filter(({ operation }) => ids.has(operation.id));
}

/**
 * The scans rely on process order, but a linearization may reorder operations of one process that overlap, as they do
 * with equal timestamps or clock slack. Such an operation therefore starts a new process.
 */
function inRealTimeSessions(actions: readonly ActionEntry[]): ActionEntry[] {
  const latest = new Map<number, ActionEntry['operation']>();
  return actions.map(({ action, operation }, index) => {
    const previous = latest.get(operation.process);
    const process = previous !== undefined && previous.completed < operation.invoked ? previous.process : index;
    const renumbered = { ...operation, process };
    latest.set(operation.process, renumbered);
    return { action, operation: renumbered };
  });
}

/** Undefined unless the history has only registers. By default the scan has its own budget, linear in the history. */
export function registerSuspects(
  actions: readonly ActionEntry[],
  model: Model,
  budget: Budget = stepBudget(100_000 + 4 * actions.length),
): readonly RegisterTable[] | undefined {
  const table = registerTable(actions, model, WRITES_TO_SHOW_AMBIGUITY);
  return table && suspectTables(table, budget);
}

export function forcedOrder(table: RegisterTable): { conflict: RegisterConflict } | { pairs: OrderProblem['pairs'] } {
  const { sources, unwritten } = unambiguousSources(table);
  const common = { process: 0, sources, isOnlyChoice: true };
  if (unwritten !== undefined) return { conflict: { kind: 'unwritten', read: unwritten, ...common } };
  const result = findSequentialConflict(table, sources);
  if ('kind' in result) return { conflict: { ...result, ...common } };
  return { pairs: result.edges.map(({ from, to }) => [from, to]) };
}

/** Each read of `part` has at most one candidate write, so no search is needed. */
export function conflictIn(
  part: RegisterTable,
  model: Exclude<ObjectModel, 'linearizable'>,
): RegisterConflict | undefined {
  if (model !== 'sequential') return checkRegisters(model, part, stepBudget(STEPS_PER_PART)).conflict;
  const order = forcedOrder(part);
  return 'conflict' in order ? order.conflict : undefined;
}
