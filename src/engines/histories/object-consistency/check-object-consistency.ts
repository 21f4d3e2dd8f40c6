/**
 * Checks a history of operations on objects (registers, counters, sets, queues, …) against a consistency model, and
 * reports which other models the history rules out.
 *
 * Linearizability and sequential consistency are checked first, because they imply all weaker models and are often fast
 * to confirm. Otherwise the models are checked from the weakest up. For registers this takes polynomial time if written
 * values are unique, and a search over reads-from relations if not (`reads-from-search.ts`). Sequential consistency,
 * and every model on other objects, requires a search for a legal order (`legal-order-search.ts`). Only linearizability
 * is checked per object, because no weaker model is local.
 *
 * If a check reaches a limit, linear scans still find violations (`linear-checks.ts`).
 *
 * Causal models are decided only for reads and writes: for other objects it is unknown which update an operation
 * observed.
 */
import { type Budget, subBudget } from '../../../kernel/budget.ts';
import type { History, Operation } from '../history.ts';
import type { RuledOutModels } from '../lattice.ts';
import type { ModelSpec } from '../models/catalog.ts';
import { type ModelResult, ObjectChecker } from './object-checker.ts';
import { implies, OBJECT_MODELS, type ObjectModel, ruleOut } from './object-models.ts';

export interface ObjectCheckOptions {
  /** The data type of the objects. */
  readonly model: ModelSpec;
  readonly consistency: ObjectModel;
  /**
   * False if the history does not order events across processes, so that linearizability cannot be checked. Default
   * true.
   */
  readonly hasRealTime?: boolean;
}

export interface ObjectResult extends RuledOutModels<ObjectModel> {
  readonly verdict: 'holds' | 'violated' | 'unknown';
  readonly consistency: ObjectModel;
  /** Present if the verdict is `violated`. */
  readonly violation?: ObjectViolation;
  /** The models that could not be decided, including the requested one if the verdict is `unknown`. */
  readonly undecided: readonly { readonly model: ObjectModel; readonly reason: string }[];
  readonly steps: number;
}

export interface ObjectViolation {
  /** The weakest violated model among those that the requested model implies. */
  readonly model: ObjectModel;
  /** An explanation that names the operations. */
  readonly sentence: string;
  /** A small counterexample, in invocation order. */
  readonly operations: readonly Operation[];
}

/** Step limit for each model other than the requested one. */
const SECONDARY_MODEL_STEPS = 200_000;

export const NO_REAL_TIME = 'the history does not order the events of different processes';
/** The weakest models are also the cheapest to check. */
const WEAKEST_FIRST: readonly ObjectModel[] = OBJECT_MODELS.toReversed();

export function checkObjectConsistency(history: History, options: ObjectCheckOptions, budget: Budget): ObjectResult {
  const { consistency, model: spec, hasRealTime = true } = options;
  const checker = new ObjectChecker(history, spec);
  const checkModel = (model: ObjectModel): ModelResult =>
    checker.check(model, model === consistency ? budget : subBudget(budget, SECONDARY_MODEL_STEPS));
  const results = new Map<ObjectModel, ModelResult>();
  const linearizable = checker.isOversized ? checkOversized(checker, consistency, budget) : checkModel('linearizable');
  results.set('linearizable', hasRealTime ? linearizable : { verdict: 'unknown', reason: NO_REAL_TIME });
  // A linearization respects process order, so it proves sequential consistency even without real-time information.
  const sequential =
    linearizable.verdict === 'holds'
      ? linearizable
      : checker.check('sequential', subBudget(budget, SECONDARY_MODEL_STEPS));
  if (sequential.verdict !== 'unknown') results.set('sequential', sequential);
  const implied = WEAKEST_FIRST.filter((model) => implies(consistency, model));
  for (const model of new Set([...implied, ...WEAKEST_FIRST])) {
    if (results.has(model)) continue;
    if (sequential.verdict === 'holds') results.set(model, sequential);
    else if (!isRuledOut(model, results)) results.set(model, checkModel(model));
  }
  return conclude(consistency, results, budget);
}

/**
 * Returns the result for linearizability. Only a linearization can prove the requested model, so its search gets the
 * whole budget. The linear checks therefore run first, and their violation also rules out linearizability.
 */
function checkOversized(checker: ObjectChecker, consistency: ObjectModel, budget: Budget): ModelResult {
  const refuted = checker.check(consistency, budget);
  return refuted.verdict === 'violated' || consistency === 'linearizable'
    ? refuted
    : checker.check('linearizable', budget);
}

function isRuledOut(model: ObjectModel, results: ReadonlyMap<ObjectModel, ModelResult>): boolean {
  return [...results].some(([weaker, { verdict }]) => verdict === 'violated' && implies(model, weaker));
}

function conclude(
  consistency: ObjectModel,
  results: ReadonlyMap<ObjectModel, ModelResult>,
  budget: Budget,
): ObjectResult {
  const violated = WEAKEST_FIRST.filter((model) => results.get(model)?.verdict === 'violated');
  const satisfied = [...results].flatMap(([model, { verdict }]) => (verdict === 'holds' ? [model] : []));
  const undecided = [...results].flatMap(([model, result]) => {
    const isSettled = isRuledOut(model, results) || satisfied.some((stronger) => implies(stronger, model));
    return result.verdict === 'unknown' && !isSettled ? [{ model, reason: result.reason }] : [];
  });
  const violation = violationOf(consistency, results);
  const isUndecided = undecided.some(({ model }) => model === consistency);
  return {
    verdict: violation === undefined ? (isUndecided ? 'unknown' : 'holds') : 'violated',
    consistency,
    ...(violation === undefined ? {} : { violation }),
    ...ruleOut(violated),
    undecided,
    steps: budget.stepsSpent,
  };
}

/** Reports the weakest violated model, whose counterexample is the easiest to understand. */
function violationOf(
  consistency: ObjectModel,
  results: ReadonlyMap<ObjectModel, ModelResult>,
): ObjectViolation | undefined {
  for (const model of WEAKEST_FIRST) {
    const result = results.get(model);
    if (result?.verdict !== 'violated' || !implies(consistency, model)) continue;
    return { model, sentence: result.sentence, operations: result.operations };
  }
  return undefined;
}
