/**
 * Judges one history of one kind of object by one consistency model at a time, with a reason and few operations that
 * show it.
 */
import { type Budget, shareOf } from '../../../kernel/budget.ts';
import { minimise, minimiseViolation } from '../explanation/minimise-history.ts';
import type { History, Operation } from '../history.ts';
import type { Judge } from '../linearizability/culprit.ts';
import { sourceNaming } from '../linearizability/explain-violation.ts';
import { checkLinearizability } from '../linearizability/linearizability.ts';
import { interpretAll } from '../linearizability/part.ts';
import { type ModelSpec, modelOf } from '../models/catalogue.ts';
import type { Model, PlacedAction } from '../models/model.ts';
import { explainConflict } from './explain-conflict.ts';
import type { OrderProblem } from './legal-order-search.ts';
import type { ObjectModel } from './object-models.ts';
import { SEARCHED_VIEWS, type SearchedView, searchSequentialOrder, searchViews, whyNoViews } from './object-views.ts';
import { certainSources, judgeRegisters, type RegisterConflict } from './reads-from-search.ts';
import { type RegisterTable, registerTable } from './register-table.ts';
import { findSequentialConflict, type ViewModel } from './register-views.ts';

export type Judgement =
  | { readonly verdict: 'holds' }
  | { readonly verdict: 'violated'; readonly sentence: string; readonly operations: readonly Operation[] }
  | { readonly verdict: 'unknown'; readonly because: string };

/**
 * What precedes what among reads and writes takes time that grows with the cube of their number, in seconds beyond
 * this; a search ends with its budget.
 */
const REGISTER_OPERATIONS_MAX = 2_000;
const OPERATIONS_MAX = 20_000;
const STEPS_TO_EXPLAIN = 200_000;
const STEPS_PER_CHECK = 10_000;

const DEEDS_SAID_MAX = 8;
const NO_SOURCES = 'which write a read saw is known only for reads and writes of single registers';

export class ObjectJudge {
  private readonly history: History;
  private readonly spec: ModelSpec;
  private readonly model: Model;
  private readonly actions: readonly PlacedAction[];
  private readonly table: RegisterTable | undefined;

  constructor(history: History, spec: ModelSpec) {
    this.history = history;
    this.spec = spec;
    this.model = modelOf(spec);
    this.actions = interpretAll(history.operations, this.model);
    this.table = registerTable(this.actions, this.model);
  }

  judge(model: ObjectModel, budget: Budget): Judgement {
    if (model === 'linearizable') return this.linearizable(budget);
    const { length } = this.actions;
    const most = this.table === undefined ? OPERATIONS_MAX : REGISTER_OPERATIONS_MAX;
    if (length > most) return unknown(`${length} operations are too many (at most ${most})`);
    if (model === 'sequential') return this.sequential(budget);
    return this.table === undefined ? this.views(model, budget) : this.registers(model, this.table, budget);
  }

  private linearizable(budget: Budget): Judgement {
    const found = checkLinearizability(this.history, this.spec, {}, budget);
    if (found.verdict === 'holds') return { verdict: 'holds' };
    if (found.violation === undefined) return unknown(found.unknown?.sentence);
    const { operations } = minimiseViolation(found.violation, this.spec, shareOf(budget, STEPS_TO_EXPLAIN));
    return { verdict: 'violated', sentence: found.violation.sentence, operations };
  }

  /** What is certain first: it refutes fast, and what it leaves open is easier to search. */
  private sequential(budget: Budget): Judgement {
    const { table, actions, model } = this;
    const order = table && this.certainOrder(table);
    if (order !== undefined && 'conflict' in order) return this.explained(order.conflict, table as RegisterTable);
    const pairs = order?.pairs ?? [];
    const found = searchSequentialOrder(actions, model, pairs, budget);
    if (found.verdict === 'unknown') return unknown(found.reason);
    if (found.verdict === 'holds') return { verdict: 'holds' };
    const judge: Judge = (some) => searchSequentialOrder(some, model, [], shareOf(budget, STEPS_PER_CHECK)).verdict;
    return this.reduced(actions, judge, budget, 'no order of these operations respects the order within each process');
  }

  private certainOrder(table: RegisterTable): { conflict: RegisterConflict } | { pairs: OrderProblem['pairs'] } {
    const { sources, unwritten } = certainSources(table);
    const common = { process: 0, sources, isOnlyChoice: true };
    if (unwritten !== undefined) return { conflict: { kind: 'unwritten', read: unwritten, ...common } };
    const found = findSequentialConflict(table, sources);
    if ('kind' in found) return { conflict: { ...found, ...common } };
    return { pairs: found.edges.map(({ from, to }) => [from, to]) };
  }

  private registers(wanted: ViewModel, table: RegisterTable, budget: Budget): Judgement {
    const { verdict, conflict, reason } = judgeRegisters(wanted, table, budget);
    if (conflict !== undefined) return this.explained(conflict, table);
    return verdict === 'holds' ? { verdict } : unknown(reason);
  }

  private explained(conflict: RegisterConflict, table: RegisterTable): Judgement {
    return { verdict: 'violated', ...explainConflict(conflict, table, this.history) };
  }

  private views(wanted: ViewModel, budget: Budget): Judgement {
    const { actions, model } = this;
    if (!isSearched(wanted)) return unknown(NO_SOURCES);
    const why = whyNoViews(actions, model);
    if (why !== undefined) return unknown(why);
    const found = searchViews(wanted, actions, model, budget);
    if (found.verdict === 'unknown') return unknown(found.reason);
    if (found.verdict === 'holds') return { verdict: 'holds' };
    const name = this.history.processes[found.process ?? -1] ?? found.process;
    const judge: Judge = (some) => searchViews(wanted, some, model, shareOf(budget, STEPS_PER_CHECK)).verdict;
    return this.reduced(actions, judge, budget, `no order of these operations explains what process ${name} observed`);
  }

  private reduced(actions: readonly PlacedAction[], judge: Judge, budget: Budget, what: string): Judgement {
    const { model } = this;
    const naming = sourceNaming(this.history);
    const { operations } = minimise(actions, undefined, model, judge, shareOf(budget, STEPS_TO_EXPLAIN));
    const deeds = interpretAll(operations, model)
      .slice(0, DEEDS_SAID_MAX)
      .map(
        ({ action, operation }) =>
          `${naming.process(operation)} ${model.describe(action)} (${naming.place(operation)})`,
      );
    const more = operations.length - deeds.length;
    return {
      verdict: 'violated',
      // Some of many would say nothing.
      sentence: more <= 0 ? `${what}: ${deeds.join('; ')}` : `${what}, ${operations.length} in all`,
      operations,
    };
  }
}

function unknown(because = ''): Judgement {
  return { verdict: 'unknown', because };
}

function isSearched(model: ViewModel): model is SearchedView {
  return SEARCHED_VIEWS.some((searched) => searched === model);
}
