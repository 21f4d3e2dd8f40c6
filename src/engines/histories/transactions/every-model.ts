/**
 * Extends the verdict for one model to all supported models. Undecided models are checked strongest first, because a
 * model that holds also decides every model it implies.
 */
import { type Budget, subBudget } from '../../../kernel/budget.ts';
import type { History } from '../history.ts';
import {
  checkTransactions,
  DECIDED_MODELS,
  type DecidedModel,
  type TransactionCheckOptions,
  type TransactionResult,
} from './check-transactions.ts';
import { implies } from './consistency-models.ts';

export type Verdicts = ReadonlyMap<DecidedModel, TransactionResult['verdict']>;

/** Longer histories take seconds per model. */
const TRANSACTIONS_MAX = 50_000;
/** Step limits in total and per model. */
const TOTAL_STEPS = 10_000_000;
const STEPS_PER_MODEL = 2_000_000;

/** The models that remain distinct when every model includes session order. */
const AXIOMATIC: readonly DecidedModel[] = [
  'read-uncommitted',
  'read-committed',
  'read-atomic',
  'causal',
  'prefix',
  'snapshot-isolation',
  'serializable',
];
const REAL_TIME_MODEL = /^strong-(?!session)|^strict/;

export function decideEveryModel(
  history: History,
  options: TransactionCheckOptions,
  first: TransactionResult,
  budget: Budget,
): Verdicts {
  const { consistency, hasRealTime, definitions } = options;
  const models = definitions === 'axiomatic' ? AXIOMATIC : DECIDED_MODELS;
  const verdicts = new Map<DecidedModel, TransactionResult['verdict']>();
  const record = (model: DecidedModel, verdict: TransactionResult['verdict']): void => {
    for (const other of models) {
      const follows = verdict === 'holds' ? implies(model, other) : verdict === 'violated' && implies(other, model);
      if (follows || other === model) verdicts.set(other, verdict);
    }
  };
  for (const model of models) if ([...first.not, ...first.alsoNot].includes(model)) record(model, 'violated');
  record(consistency, first.verdict);
  const share = subBudget(budget, TOTAL_STEPS);
  for (const model of models.toReversed()) {
    if (verdicts.has(model)) continue;
    const lacksRealTime = hasRealTime === false && REAL_TIME_MODEL.test(model);
    if (lacksRealTime || history.operations.length > TRANSACTIONS_MAX || share.exhausted !== undefined) continue;
    const modelOptions = { ...options, consistency: model };
    record(model, checkTransactions(history, modelOptions, subBudget(share, STEPS_PER_MODEL)).verdict);
  }
  return new Map(models.map((model) => [model, verdicts.get(model) ?? 'unknown']));
}
