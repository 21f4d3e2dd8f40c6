/**
 * Judges a history of transactions, and says which consistency models it rules out.
 */

import { minimiseTransactions } from '../../src/engines/histories/explanation/minimise-transactions.ts';
import type { Operation } from '../../src/engines/histories/history.ts';
import { checkLinearizability } from '../../src/engines/histories/linearizability/linearizability.ts';
import type { Anomaly, AnomalyType } from '../../src/engines/histories/transactions/anomaly.ts';
import {
  checkTransactions,
  type TransactionQuestion,
  type TransactionResult,
} from '../../src/engines/histories/transactions/check-transactions.ts';
import {
  type ConsistencyModel,
  ruleOut,
  ruleOutAxiomatic,
  strongest,
} from '../../src/engines/histories/transactions/consistency-models.ts';
import { decideEveryModel, type Verdicts } from '../../src/engines/histories/transactions/every-model.ts';
import { show } from '../../src/engines/histories/values.ts';
import { shareOf } from '../../src/kernel/budget.ts';
import { defined } from '../../src/kernel/defined.ts';
import { plural } from '../../src/kernel/format.ts';
import { drawnTransactions, titleOf } from './drawn-history.ts';
import type { HistoryCase, Judgement } from './history-case.ts';
import { levelsOf } from './levels.ts';
import type { TransactionsQuestion } from './question.ts';
import { reportedOperation } from './reading.ts';
import { cited } from './references.ts';
import type { HistoryReport } from './schema.ts';

/** What an answer shows of each list. */
const SHOWN = { concise: { anomalies: 8, transactions: 10 }, detailed: { anomalies: 30, transactions: 100 } };

type TransactionsCase = HistoryCase<TransactionsQuestion>;

export function judgeTransactions(asked: TransactionsCase): Judgement {
  const { history, question, input, context } = asked;
  const first = checkTransactions(history, question.asked, context.budget);
  const isInOrder = first.verdict === 'unknown' && haveRealTimeOrder(asked);
  const checked: TransactionResult = isInOrder ? { ...first, verdict: 'holds', unknownBecause: [] } : first;
  const { verdict, unknownBecause } = checked;
  const { consistency } = question.asked;
  const strongestKnown = { ...question.asked, consistency: isInOrder ? 'strict-serializable' : consistency } as const;
  const verdicts = decideEveryModel(history, strongestKnown, checked, context.budget);
  const result = { ...checked, ...rulingBy(verdicts, checked, question.asked) };
  const proof = verdict === 'violated' ? proofOf(result, asked) : undefined;
  const witness = proof?.anomaly;
  return {
    summary: summaryOf(result, witness, strongestHolding(verdicts)),
    verdict,
    draw: () => drawnTransactions(history, result),
    anomalies: anomaliesOf(result, witness).slice(0, SHOWN[input.response_format].anomalies),
    ...defined({
      witness: proof === undefined ? undefined : witnessOf(proof, asked),
      unknown: verdict === 'unknown' ? { because: [...unknownBecause], advice: adviceFor(asked) } : undefined,
    }),
    levels: levelsOf(verdicts),
    ruled_out: [...result.not],
    strongest_not_ruled_out: [...result.strongestNotRuledOut],
    evidence: [evidenceOf(result, isInOrder)],
    references: cited(['adya1999', 'kingsbury2020', 'biswas2019']),
    next_steps: nextSteps(verdicts),
  };
}

/** Steps for finding one order of everything. */
const ORDER_STEPS = 20_000_000;

/**
 * Whether one order of all transactions, in real time, explains every read: then every model holds. It also decides
 * histories whose values repeat, so that a read does not show which write it saw.
 */
function haveRealTimeOrder({ history, question, context }: TransactionsCase): boolean {
  const { workload, hasRealTime, initial } = question.asked;
  if (workload !== 'rw-register' || hasRealTime === false) return false;
  const spec = { name: 'multi-register', ...defined({ initial }) } as const;
  const share = shareOf(context.budget, ORDER_STEPS);
  return checkLinearizability(history, spec, { explain: false }, share).verdict === 'holds';
}

function rulingBy(verdicts: Verdicts, { not }: TransactionResult, { definitions }: TransactionQuestion) {
  const violated = [...verdicts].flatMap(([model, verdict]) => (verdict === 'violated' ? [model] : []));
  return (definitions === 'axiomatic' ? ruleOutAxiomatic : ruleOut)([...not, ...violated]);
}

/** Of the models that hold and are known by a plain name, those that no other of them implies. */
function strongestHolding(verdicts: Verdicts): readonly string[] {
  return strongest(
    [...verdicts].flatMap(([model, verdict]): ConsistencyModel[] =>
      verdict === 'holds' && !model.startsWith('strong-') ? [model] : [],
    ),
  );
}

function adviceFor({ question, context }: TransactionsCase): string {
  const part = 'check a shorter part of the history';
  return [
    ...(context.budget.exhausted === undefined ? [] : ['allow more time']),
    question.asked.workload === 'rw-register'
      ? `${part}, or record transactions that append to lists: their reads show the order of the writes`
      : part,
  ].join('; or ');
}

interface Proof {
  readonly anomaly: Anomaly;
  /** T1, T2, … of the anomaly, then others that it needs. */
  readonly operations: readonly Operation[];
  readonly isMinimal: boolean;
}

/** Steps for finding few transactions that still violate the model. */
const MINIMISING_STEPS = 20_000_000;
const PROOF_MAX = 100;

function proofOf(result: TransactionResult, { history, question, context }: TransactionsCase): Proof | undefined {
  const share = shareOf(context.budget, MINIMISING_STEPS);
  const { operations, isMinimal } = minimiseTransactions(history, question.asked, result, share);
  if (operations.length <= PROOF_MAX) {
    const again = checkTransactions({ ...history, operations }, question.asked, share);
    const anomaly = smallestForbidden(again);
    if (anomaly !== undefined) {
      const asRecorded = sameReadIn(result, anomaly, operations) ?? anomaly;
      return { anomaly: asRecorded, operations: inOrder(anomaly, operations), isMinimal };
    }
  }
  const anomaly = smallestForbidden(result);
  return anomaly && { anomaly, operations: inOrder(anomaly, history.operations, false), isMinimal: false };
}

/** The proof leaves out elements that others appended, but what is said of a read is what it returned. */
function sameReadIn(
  { anomalies }: TransactionResult,
  { type, cycle, transactions }: Anomaly,
  left: readonly Operation[],
) {
  const [reader = -1] = transactions;
  return cycle === undefined
    ? anomalies.find((each) => each.type === type && each.transactions[0] === left[reader]?.id)
    : undefined;
}

function inOrder({ transactions }: Anomaly, operations: readonly Operation[], withOthers = true): Operation[] {
  const named = transactions.flatMap((number) => operations[number] ?? []);
  return withOthers ? [...named, ...operations.filter((_, number) => !transactions.includes(number))] : named;
}

/** The one that takes fewest transactions to show; what has no name of its own only if there is no other. */
function smallestForbidden({ anomalies, forbidden }: TransactionResult): Anomaly | undefined {
  const cost = ({ type, transactions }: Anomaly): number =>
    transactions.length + (type === 'no-commit-order' ? 1000 : 0);
  return anomalies
    .filter(({ type }) => forbidden.includes(type))
    .reduce<Anomaly | undefined>(
      (best, each) => (best === undefined || cost(each) < cost(best) ? each : best),
      undefined,
    );
}

function summaryOf(result: TransactionResult, witness: Anomaly | undefined, holding: readonly string[]): string {
  const { verdict, consistency, transactions, unknownBecause } = result;
  const what = plural(transactions.committed, 'committed transaction');
  if (verdict === 'holds') return `${capitalized(consistency)}: nothing in ${what} contradicts it.`;
  if (verdict === 'unknown') {
    const [reason = '', ...others] = unknownBecause;
    const more = others.length === 0 ? '' : `, and ${plural(others.length, 'other reason')} like it`;
    return `Undecided whether ${what} can be ${consistency}: ${reason}${more}.`;
  }
  const left = holding.length === 0 ? '' : ` It does satisfy ${holding.join(' and ')}.`;
  const why = witness === undefined ? '' : ` ${titleOf(witness)}: ${witness.text}.`;
  return `Not ${consistency}.${why}${left}`;
}

function capitalized(text: string): string {
  return text.charAt(0).toUpperCase() + text.slice(1);
}

function anomaliesOf(
  { anomalies, anomalyCounts, forbidden }: TransactionResult,
  witness: Anomaly | undefined,
): HistoryReport['anomalies'] {
  const all = [...anomalyCounts].map(([type, count]) => ({
    type,
    count,
    forbidden: forbidden.includes(type),
    text: type === witness?.type ? 'see witness' : (anomalies.find((each) => each.type === type)?.text ?? ''),
  }));
  return all.sort((a, b) => Number(b.forbidden) - Number(a.forbidden));
}

function witnessOf(
  { anomaly, operations, isMinimal }: Proof,
  { history, input }: TransactionsCase,
): NonNullable<HistoryReport['witness']> {
  const { cycle, key, text } = anomaly;
  return {
    text: cycle === undefined ? `${titleOf(anomaly)}: ${text}` : `${titleOf(anomaly)}, a cycle of ${cycle.length}`,
    ...defined({ key: key === undefined ? undefined : show(key), cycle: cycle?.map(({ reason }) => reason) }),
    minimal_history: operations
      .slice(0, SHOWN[input.response_format].transactions)
      // As they were recorded: the proof leaves out what others did.
      .map((operation) => reportedOperation(history, history.operations[operation.id] ?? operation)),
    is_minimal: isMinimal,
  };
}

function evidenceOf(
  { verdict, consistency, forbidden, steps, openButObserved }: TransactionResult,
  isInOrder: boolean,
) {
  const found: readonly AnomalyType[] = forbidden;
  const observed =
    openButObserved === 0
      ? ''
      : `; ${plural(openButObserved, 'unanswered transaction')} known to have committed from reads`;
  return {
    kind: 'history' as const,
    claim: `The history is ${verdict === 'violated' ? 'not ' : ''}${consistency}.`,
    method: isInOrder
      ? 'one order of all transactions, in real time, that explains every read'
      : `anomalies of reads, cycles in the dependency graph, then the axioms of the model; ${steps} steps${observed}`,
    result: found.length === 0 ? verdict : `${verdict}: ${found.join(', ')}`,
  };
}

function nextSteps(verdicts: Verdicts): string[] {
  const open = [...verdicts].flatMap(([model, verdict]) => (verdict === 'unknown' ? [model] : []));
  const next = open.at(-1);
  return next === undefined ? [] : [`Not checked: ${open.join(', ')}. Ask for one, e.g. "consistency":"${next}".`];
}
