/**
 * Settles the model of a history and the question about it. What the caller left open is detected from the operations
 * and stated as an assumption.
 */

import type { Operation, Value } from '../../src/engines/histories/history.ts';
import type { ModelSpec } from '../../src/engines/histories/models/catalogue.ts';
import { guessInitial } from '../../src/engines/histories/models/guess-initial.ts';
import { guessBalances, guessModel } from '../../src/engines/histories/models/guess-model.ts';
import { asksForLosses } from '../../src/engines/histories/models/nothing-lost.ts';
import type { StateTable } from '../../src/engines/histories/models/table.ts';
import { OBJECT_MODELS, type ObjectModel } from '../../src/engines/histories/object-consistency/object-models.ts';
import type { Format } from '../../src/engines/histories/readers/format.ts';
import { ORDERED_BY_SESSION } from '../../src/engines/histories/readers/read-history.ts';
import type { TransactionQuestion } from '../../src/engines/histories/transactions/check-transactions.ts';
import { canonicalJson } from '../../src/kernel/canonical-json.ts';
import { defined } from '../../src/kernel/defined.ts';
import { fail } from '../../src/kernel/failure.ts';
import type { HistoryRequest } from './schema.ts';

interface Settled {
  /** As the caller names it. */
  readonly model: string;
  readonly consistency: string;
  readonly assumptions: readonly string[];
}

export type ObjectQuestion = Settled & {
  readonly kind: 'object';
  readonly spec: ModelSpec;
  readonly consistency: ObjectModel;
};
export type TransactionsQuestion = Settled & { readonly kind: 'transactions'; readonly asked: TransactionQuestion };
export type BankQuestion = Settled & { readonly kind: 'bank'; readonly allowsNegative: boolean };
export type LossQuestion = Settled & { readonly kind: 'losses' };
export type MessagesQuestion = Settled & { readonly kind: 'messages' };
export type Question = ObjectQuestion | TransactionsQuestion | BankQuestion | LossQuestion | MessagesQuestion;

/** What the source says, or its first operations do. */
export interface Known {
  readonly operations: readonly Operation[];
  readonly format: Format;
  readonly hasRealTime: boolean;
  readonly initial: Value;
}

const NOTHING: ReadonlySet<unknown> = new Set(['nil', 'null']);

type ModelName = NonNullable<HistoryRequest['model']>;

export function settleQuestion(known: Known, input: HistoryRequest): Question {
  const assumptions: string[] = [];
  const model = input.model ?? (input.table === undefined ? modelByOperations(known, assumptions) : 'table');
  if (model === 'log') return messagesQuestion(input.consistency, assumptions);
  if (input.consistency === 'nothing-lost' || (input.consistency === undefined && asksForLosses(known.operations))) {
    return lossQuestion(model, input.consistency, assumptions);
  }
  if (model === 'bank' && asksForTotal(input.consistency)) return bankQuestion(input.consistency, assumptions);
  const isWorkload = model === 'list-append' || model === 'rw-register';
  const consistency = input.consistency ?? defaultFor(isWorkload, known);
  if (input.consistency === undefined) assumptions.push(`${consistency} is checked, because consistency is not given`);
  const initial = NOTHING.has(input.initial) ? null : (input.initial ?? initialByOperations(model, known, assumptions));
  if (isOfObjects(consistency) && !(isWorkload && consistency === 'causal')) {
    if (consistency === 'linearizable' && !known.hasRealTime) failWithoutTime(model);
    return { kind: 'object', model, consistency, spec: specOf(model, initial, input, known), assumptions };
  }
  if (
    consistency === 'constant-total' ||
    consistency === 'nothing-lost' ||
    consistency === 'intact-log' ||
    (!isWorkload && model !== 'multi-register')
  ) {
    return failOnConsistency(model, consistency);
  }
  const { assume } = input;
  const isBySession = ORDERED_BY_SESSION.has(known.format);
  if (isBySession) assumptions.push('every model includes the order within a session, as usual for this format');
  const asked: TransactionQuestion = {
    workload: model === 'list-append' ? 'list-append' : 'rw-register',
    consistency,
    definitions: isBySession ? 'axiomatic' : 'adya',
    hasRealTime: known.hasRealTime,
    linearizableKeys: assume.includes('linearizable_keys'),
    sequentialKeys: assume.includes('sequential_keys'),
    writesFollowReads: assume.includes('writes_follow_reads'),
    initial,
  };
  return { kind: 'transactions', model, consistency, asked, assumptions };
}

const MAY_LOSE: ReadonlySet<ModelName> = new Set<ModelName>(['set', 'fifo-queue', 'unordered-queue']);

function lossQuestion(model: ModelName, asked: HistoryRequest['consistency'], assumptions: string[]): LossQuestion {
  if (!MAY_LOSE.has(model)) failOnConsistency(model, 'nothing-lost');
  if (asked === undefined)
    assumptions.push('what is checked is that nothing was lost, because consistency is not given');
  return { kind: 'losses', model, consistency: 'nothing-lost', assumptions };
}

function messagesQuestion(asked: HistoryRequest['consistency'], assumptions: string[]): MessagesQuestion {
  const consistency = 'intact-log';
  if (asked === undefined) {
    assumptions.push('what is checked is that messages stay, once and in order, because consistency is not given');
  } else if (asked !== consistency) failOnConsistency('log', asked);
  return { kind: 'messages', model: 'log', consistency, assumptions };
}

/** What is promised by these is that the total stays; weaker ones allow transfers to be lost. */
const KEEP_TOTALS = /snapshot-isolation$|serializable$|^constant-total$/;

function asksForTotal(consistency: HistoryRequest['consistency']): boolean {
  return consistency === undefined || KEEP_TOTALS.test(consistency);
}

function bankQuestion(asked: HistoryRequest['consistency'], assumptions: string[]): BankQuestion {
  const consistency = 'constant-total';
  if (asked === undefined) assumptions.push('the total is checked, as bank tests do, because consistency is not given');
  else if (asked !== consistency) assumptions.push(`of ${asked}, only the constant total is checked for a bank`);
  return { kind: 'bank', model: 'bank', consistency, allowsNegative: asked === consistency, assumptions };
}

function defaultFor(isWorkload: boolean, { hasRealTime }: Known): NonNullable<HistoryRequest['consistency']> {
  if (isWorkload) return 'serializable';
  return hasRealTime ? 'linearizable' : 'sequential';
}

function isOfObjects(consistency: string): consistency is ObjectModel {
  return (OBJECT_MODELS as readonly string[]).includes(consistency);
}

function modelByOperations({ operations }: Known, assumptions: string[]): ModelName {
  const guessed = guessModel(operations);
  const model = guessed === 'multi-register' ? 'rw-register' : guessed;
  assumptions.push(`the model is ${model}, judging by the operations`);
  return model;
}

/** Models of which single values are read. */
const HOLDS_VALUES: ReadonlySet<ModelName> = new Set<ModelName>([
  'register',
  'cas-register',
  'kv',
  'multi-register',
  'rw-register',
  'counter',
]);

function initialByOperations(model: ModelName, { operations, initial }: Known, assumptions: string[]): Value {
  if (initial !== null || !HOLDS_VALUES.has(model)) return initial;
  const guessed = guessInitial(operations);
  if (guessed === undefined || guessed.value === null) return initial;
  assumptions.push(`the initial value is ${canonicalJson(guessed.value)}, judging by the read in line ${guessed.line}`);
  return guessed.value;
}

function specOf(
  model: Exclude<ModelName, 'log'>,
  initial: Value,
  input: HistoryRequest,
  { operations }: Known,
): ModelSpec {
  const failedCasObserves = input.observe_failed_cas;
  switch (model) {
    case 'register':
      return { name: model, initial };
    case 'cas-register':
    case 'kv':
      return { name: model, initial, failedCasObserves };
    case 'multi-register':
    case 'rw-register':
      return { name: 'multi-register', initial };
    case 'counter':
      return typeof initial === 'number' ? { name: model, initial } : { name: model };
    case 'bank':
      return { name: model, ...defined({ initial: guessBalances(operations) }) };
    case 'table':
      return { name: model, ...tableOf(input) };
    default:
      return { name: model };
  }
}

function tableOf({ table }: HistoryRequest): StateTable {
  const { initial, rows } = table ?? failWithoutTable();
  return { initial, rows: rows.map((row) => defined(row)) };
}

function failWithoutTable(): never {
  return fail('input/missing', {
    message: 'model table needs a table',
    path: 'table',
    expected: 'states and operations',
    nextStep: 'for example: "table":{"initial":"free","rows":[{"from":"free","f":"take","to":"taken"}]}',
  });
}

function failWithoutTime(model: ModelName): never {
  const isWorkload = model === 'rw-register' || model === 'list-append' || model === 'multi-register';
  return fail('input/conflict', {
    message: 'the history does not say when operations began, so linearizability cannot be checked',
    path: 'consistency',
    received: 'linearizable',
    expected: 'a history with invocations and completions',
    nextStep: isWorkload
      ? 'set consistency to serializable, or record an invoke for each operation'
      : 'set consistency to sequential, or record an invoke for each operation',
  });
}

function failOnConsistency(model: ModelName, consistency: string): never {
  const special = { 'constant-total': 'a bank', 'nothing-lost': 'sets and queues', 'intact-log': 'a log' };
  const appliesTo = new Map(Object.entries(special)).get(consistency) ?? 'transactions and objects';
  return fail('input/conflict', {
    message: `${consistency} applies to ${appliesTo}, but this history is of a ${model}`,
    path: 'consistency',
    received: consistency,
    expected: `${OBJECT_MODELS.join(', ')}, or transactions (model list-append or rw-register)`,
    nextStep: 'leave consistency out, or set it to linearizable',
  });
}
