/** Checks one history against one consistency model at a time, and explains violations with a small counterexample. */
import { type Budget, subBudget } from '../../../kernel/budget.ts';
import { minimize, minimizeViolation } from '../explanation/minimize-history.ts';
import type { History, Operation } from '../history.ts';
import type { CheckFunction } from '../linearizability/culprit.ts';
import { sourceLabels } from '../linearizability/explain-violation.ts';
import { checkLinearizability } from '../linearizability/linearizability.ts';
import { interpretAll } from '../linearizability/partition.ts';
import { type ModelSpec, modelOf } from '../models/catalog.ts';
import type { ActionEntry, Model } from '../models/model.ts';
import { explainConflict } from './explain-conflict.ts';
import { conflictIn, forcedOrder, registerSuspects } from './linear-checks.ts';
import { findObjectConflicts, type ObjectConflict } from './object-conflicts.ts';
import { implies, type ObjectModel } from './object-models.ts';
import {
  SEARCHED_VIEWS,
  type SearchedView,
  searchSequentialOrder,
  searchViews,
  viewsUnsupportedReason,
} from './object-views.ts';
import { checkRegisters, type RegisterConflict } from './reads-from-search.ts';
import { hasOnlyRegisters, type RegisterTable, registerTable } from './register-table.ts';
import type { ViewModel } from './register-views.ts';

export type ModelResult =
  | { readonly verdict: 'holds' }
  | { readonly verdict: 'violated'; readonly sentence: string; readonly operations: readonly Operation[] }
  | { readonly verdict: 'unknown'; readonly reason: string };

/**
 * Computing the precedence order of reads and writes takes cubic time, which reaches seconds above this size. The
 * searches are bounded by their budget instead.
 */
const REGISTER_OPERATIONS_MAX = 2_000;
export const OPERATIONS_MAX = 20_000;
const STEPS_TO_EXPLAIN = 200_000;
const STEPS_PER_CHECK = 10_000;

const LISTED_OPERATIONS_MAX = 8;
const NO_SOURCES = 'the reads-from relation is known only for reads and writes of single registers';

export class ObjectChecker {
  /** True if the history has too many operations to prove a model other than linearizability. */
  readonly isOversized: boolean;
  private readonly history: History;
  private readonly spec: ModelSpec;
  private readonly model: Model;
  private readonly actions: readonly ActionEntry[];
  private readonly hasOnlyRegisters: boolean;
  private readonly operationsMax: number;
  /** Absent above the limit. */
  private readonly table: RegisterTable | undefined;
  private suspects: readonly RegisterTable[] | undefined;
  private conflicts: readonly ObjectConflict[] | undefined;

  constructor(history: History, spec: ModelSpec) {
    this.history = history;
    this.spec = spec;
    this.model = modelOf(spec);
    this.actions = interpretAll(history.operations, this.model);
    this.hasOnlyRegisters = hasOnlyRegisters(this.actions, this.model);
    this.operationsMax = this.hasOnlyRegisters ? REGISTER_OPERATIONS_MAX : OPERATIONS_MAX;
    this.isOversized = this.actions.length > this.operationsMax;
    this.table = this.isOversized ? undefined : registerTable(this.actions, this.model);
  }

  check(model: ObjectModel, budget: Budget): ModelResult {
    if (model === 'linearizable') return this.linearizable(budget);
    const result = this.checkExactly(model, budget);
    if (result.verdict !== 'unknown') return result;
    return this.refuteRegisters(model, budget) ?? this.refuteObjects(model) ?? result;
  }

  private checkExactly(model: Exclude<ObjectModel, 'linearizable'>, budget: Budget): ModelResult {
    if (this.isOversized)
      return unknown(`${this.actions.length} operations are too many (at most ${this.operationsMax})`);
    if (model === 'sequential') return this.sequential(budget);
    return this.table === undefined ? this.views(model, budget) : this.registers(model, this.table, budget);
  }

  /** The first call scans the history, and later calls use that scan. */
  private refuteRegisters(model: Exclude<ObjectModel, 'linearizable'>, budget: Budget): ModelResult | undefined {
    // Below the size limit, a search has already exhausted the budget.
    this.suspects ??= registerSuspects(this.actions, this.model, this.isOversized ? budget : undefined) ?? [];
    for (const part of this.suspects) {
      const conflict = conflictIn(part, model);
      if (conflict !== undefined) return this.toViolation(conflict, part);
    }
    return undefined;
  }

  private refuteObjects(model: ObjectModel): ModelResult | undefined {
    // The checks of registers already find an unwritten value.
    this.conflicts ??= this.hasOnlyRegisters ? [] : findObjectConflicts(this.actions, this.model);
    const conflict = this.conflicts.find(({ violates }) => violates.some((weaker) => implies(model, weaker)));
    return (
      conflict &&
      this.listedViolation(
        conflict.headline,
        conflict.entries.map(({ operation }) => operation),
      )
    );
  }

  private linearizable(budget: Budget): ModelResult {
    const { history, spec } = this;
    const { verdict, violation, unknown: undecided } = checkLinearizability(history, spec, {}, budget);
    if (verdict === 'holds') return { verdict };
    if (violation === undefined) return unknown(undecided?.sentence);
    return {
      verdict: 'violated',
      sentence: violation.sentence,
      // Minimization runs on demand, so that it does not spend the budget of the weaker models.
      get operations() {
        return minimizeViolation(violation, spec, subBudget(budget, STEPS_TO_EXPLAIN)).operations;
      },
    };
  }

  /** Derives the forced orderings first: they refute quickly, and otherwise constrain the search. */
  private sequential(budget: Budget): ModelResult {
    const { table, actions, model } = this;
    const order = table && forcedOrder(table);
    if (order !== undefined && 'conflict' in order) return this.toViolation(order.conflict, table as RegisterTable);
    const pairs = order?.pairs ?? [];
    const result = searchSequentialOrder(actions, model, pairs, budget);
    if (result.verdict === 'unknown') return unknown(result.reason);
    if (result.verdict === 'holds') return { verdict: 'holds' };
    const check: CheckFunction = (subset) =>
      searchSequentialOrder(subset, model, [], subBudget(budget, STEPS_PER_CHECK)).verdict;
    return this.minimizedViolation(
      actions,
      check,
      budget,
      'no order of these operations respects the order within each process',
    );
  }

  private registers(viewModel: ViewModel, table: RegisterTable, budget: Budget): ModelResult {
    const { verdict, conflict, reason } = checkRegisters(viewModel, table, budget);
    if (conflict !== undefined) return this.toViolation(conflict, table);
    return verdict === 'holds' ? { verdict } : unknown(reason);
  }

  private toViolation(conflict: RegisterConflict, table: RegisterTable): ModelResult {
    return { verdict: 'violated', ...explainConflict(conflict, table, this.history) };
  }

  private views(viewModel: ViewModel, budget: Budget): ModelResult {
    const { actions, model } = this;
    if (!isSearched(viewModel)) return unknown(NO_SOURCES);
    const reason = viewsUnsupportedReason(actions, model);
    if (reason !== undefined) return unknown(reason);
    const result = searchViews(viewModel, actions, model, budget);
    if (result.verdict === 'unknown') return unknown(result.reason);
    if (result.verdict === 'holds') return { verdict: 'holds' };
    const name = this.history.processes[result.process ?? -1] ?? result.process;
    const check: CheckFunction = (subset) =>
      searchViews(viewModel, subset, model, subBudget(budget, STEPS_PER_CHECK)).verdict;
    return this.minimizedViolation(
      actions,
      check,
      budget,
      `no order of these operations explains what process ${name} observed`,
    );
  }

  private minimizedViolation(
    actions: readonly ActionEntry[],
    check: CheckFunction,
    budget: Budget,
    headline: string,
  ): ModelResult {
    const { operations } = minimize(actions, undefined, this.model, check, subBudget(budget, STEPS_TO_EXPLAIN));
    return this.listedViolation(headline, operations);
  }

  private listedViolation(headline: string, operations: readonly Operation[]): ModelResult {
    const { model } = this;
    const labels = sourceLabels(this.history);
    const descriptions = interpretAll(operations, model)
      .slice(0, LISTED_OPERATIONS_MAX)
      .map(
        ({ action, operation }) =>
          `${labels.process(operation)} ${model.describe(action)} (${labels.location(operation)})`,
      );
    const more = operations.length - descriptions.length;
    return {
      verdict: 'violated',
      // A partial list would not prove anything.
      sentence: more <= 0 ? `${headline}: ${descriptions.join('; ')}` : `${headline} (${operations.length} operations)`,
      operations,
    };
  }
}

function unknown(reason = ''): ModelResult {
  return { verdict: 'unknown', reason };
}

function isSearched(model: ViewModel): model is SearchedView {
  return SEARCHED_VIEWS.some((searched) => searched === model);
}
