/**
 * What a history says of every model that can be asked for, where only one was: each that the verdicts so far leave
 * open is decided by itself, the strongest first, since what it implies holds with it.
 */
import { type Budget, shareOf } from '../../../kernel/budget.ts';
import type { History } from '../history.ts';
import {
  checkTransactions,
  DECIDED_MODELS,
  type DecidedModel,
  type TransactionQuestion,
  type TransactionResult,
} from './check-transactions.ts';
import { implies } from './consistency-models.ts';

export type Verdicts = ReadonlyMap<DecidedModel, TransactionResult['verdict']>;

/** Longer histories take seconds for each model. */
const TRANSACTIONS_MAX = 50_000;
/** For all of them, and for each. */
const STEPS_OF_ALL = 10_000_000;
const STEPS_OF_EACH = 2_000_000;

/** With the order of sessions in every model, these are all that differ. */
const AXIOMATIC: readonly DecidedModel[] = [
  'read-uncommitted',
  'read-committed',
  'read-atomic',
  'causal',
  'prefix',
  'snapshot-isolation',
  'serializable',
];
const OF_REAL_TIME = /^strong-(?!session)|^strict/;

export function decideEveryModel(
  history: History,
  question: TransactionQuestion,
  first: TransactionResult,
  budget: Budget,
): Verdicts {
  const { consistency, hasRealTime, definitions } = question;
  const models = definitions === 'axiomatic' ? AXIOMATIC : DECIDED_MODELS;
  const verdicts = new Map<DecidedModel, TransactionResult['verdict']>();
  const settle = (model: DecidedModel, verdict: TransactionResult['verdict']): void => {
    for (const other of models) {
      const follows = verdict === 'holds' ? implies(model, other) : verdict === 'violated' && implies(other, model);
      if (follows || other === model) verdicts.set(other, verdict);
    }
  };
  for (const model of models) if ([...first.not, ...first.alsoNot].includes(model)) settle(model, 'violated');
  settle(consistency, first.verdict);
  const share = shareOf(budget, STEPS_OF_ALL);
  for (const model of models.toReversed()) {
    if (verdicts.has(model)) continue;
    const isUntold = hasRealTime === false && OF_REAL_TIME.test(model);
    if (isUntold || history.operations.length > TRANSACTIONS_MAX || share.exhausted !== undefined) continue;
    const asked = { ...question, consistency: model };
    settle(model, checkTransactions(history, asked, shareOf(share, STEPS_OF_EACH)).verdict);
  }
  return new Map(models.map((model) => [model, verdicts.get(model) ?? 'unknown']));
}
