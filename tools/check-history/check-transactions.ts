/** Checks a transactional history, and reports which consistency models it rules out. */

import { minimizeTransactions } from '../../src/engines/histories/explanation/minimize-transactions.ts';
import type { Operation } from '../../src/engines/histories/history.ts';
import { checkLinearizability } from '../../src/engines/histories/linearizability/linearizability.ts';
import type { Anomaly, AnomalyType } from '../../src/engines/histories/transactions/anomaly.ts';
import {
  checkTransactions,
  type TransactionCheckOptions,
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
import { subBudget } from '../../src/kernel/budget.ts';
import { defined } from '../../src/kernel/defined.ts';
import { capitalize, formatList, plural } from '../../src/kernel/format.ts';
import { arg, type Text, text } from '../../src/kernel/text.ts';
import type { TransactionsPlan } from './check-plan.ts';
import type { Findings, HistoryCase } from './history-case.ts';
import { titleOf, transactionsDiagram } from './history-diagram.ts';
import { reportedOperation } from './input-summary.ts';
import { levelsOf } from './levels.ts';
import { citedReferences } from './references.ts';
import type { HistoryReport } from './schema.ts';

/** Maximum list lengths for each response format. */
const LIST_LIMITS = { concise: { anomalies: 8, transactions: 20 }, detailed: { anomalies: 30, transactions: 100 } };

const SESSION_ORDER = 'Every model includes session order, as is conventional for this format.';

type TransactionsCase = HistoryCase<TransactionsPlan>;

export function checkTransactionHistory(historyCase: TransactionsCase): Findings {
  const { history, plan, input, context } = historyCase;
  const first = checkTransactions(history, plan.options, context.budget);
  const isStrictlySerializable = first.verdict === 'unknown' && hasLinearization(historyCase);
  const checked: TransactionResult = isStrictlySerializable
    ? { ...first, verdict: 'holds', unknownBecause: [] }
    : first;
  const { verdict, unknownBecause } = checked;
  const { consistency } = plan.options;
  const strongestKnown = {
    ...plan.options,
    consistency: isStrictlySerializable ? 'strict-serializable' : consistency,
  } as const;
  const verdicts = decideEveryModel(history, strongestKnown, checked, context.budget);
  const result = { ...checked, ...ruledOutBy(verdicts, checked, plan.options) };
  const counterexample = verdict === 'violated' ? counterexampleOf(result, historyCase) : undefined;
  const witness = counterexample?.anomaly;
  const satisfied = verdict === 'violated' ? strongestSatisfied(verdicts) : [];
  const sessionOrder = plan.options.definitions === 'axiomatic' ? [SESSION_ORDER] : [];
  return {
    answer: {
      outcome: outcomeOf(result, witness),
      facts: satisfied.length === 0 ? [] : [`It does satisfy ${satisfied.join(' and ')}.`],
      // Session order can only turn a valid history into a violation.
      ...(verdict === 'violated' ? { conditions: sessionOrder } : { details: sessionOrder }),
      nextSteps: nextSteps(verdicts),
    },
    verdict,
    toDiagram: () => transactionsDiagram(history, result),
    anomalies: anomaliesOf(result, witness).slice(0, LIST_LIMITS[input.response_format].anomalies),
    ...defined({
      witness: counterexample === undefined ? undefined : witnessOf(counterexample, historyCase),
      unknown: verdict === 'unknown' ? { because: [...unknownBecause], advice: adviceFor(historyCase) } : undefined,
    }),
    levels: levelsOf(verdicts),
    ruled_out: [...result.not],
    strongest_not_ruled_out: [...result.strongestNotRuledOut],
    evidence: [evidenceOf(result, isStrictlySerializable)],
    references: citedReferences(['adya1999', 'kingsbury2020', 'biswas2019']),
  };
}

/** Step limit for the linearizability fallback. */
const ORDER_STEPS = 20_000_000;

/**
 * Whether the transactions are linearizable, in which case every model holds. This also decides histories with repeated
 * values, where a read does not identify its write.
 */
function hasLinearization({ history, plan, context }: TransactionsCase): boolean {
  const { workload, hasRealTime, initial } = plan.options;
  if (workload !== 'rw-register' || hasRealTime === false) return false;
  const spec = { name: 'multi-register', ...defined({ initial }) } as const;
  const share = subBudget(context.budget, ORDER_STEPS);
  return checkLinearizability(history, spec, { explain: false }, share).verdict === 'holds';
}

function ruledOutBy(verdicts: Verdicts, { not }: TransactionResult, { definitions }: TransactionCheckOptions) {
  const violated = [...verdicts].flatMap(([model, verdict]) => (verdict === 'violated' ? [model] : []));
  return (definitions === 'axiomatic' ? ruleOutAxiomatic : ruleOut)([...not, ...violated]);
}

/** The strongest satisfied models, excluding the `strong-` variants. */
function strongestSatisfied(verdicts: Verdicts): readonly string[] {
  return strongest(
    [...verdicts].flatMap(([model, verdict]): ConsistencyModel[] =>
      verdict === 'holds' && !model.startsWith('strong-') ? [model] : [],
    ),
  );
}

function adviceFor({ plan, context }: TransactionsCase): string {
  const part = 'check a shorter part of the history';
  return [
    ...(context.budget.exhausted === undefined ? [] : ['allow more time']),
    plan.options.workload === 'rw-register'
      ? `${part}, or record transactions that append to lists: their reads reveal the version order`
      : part,
  ].join(', or ');
}

interface Counterexample {
  readonly anomaly: Anomaly;
  /** The anomaly's transactions T1, T2, …, followed by the others that it needs. */
  readonly operations: readonly Operation[];
  readonly isMinimal: boolean;
}

/** Step limit for minimizing a violation. */
const MINIMIZATION_STEPS = 20_000_000;
const COUNTEREXAMPLE_MAX = 100;

function counterexampleOf(
  result: TransactionResult,
  { history, plan, context }: TransactionsCase,
): Counterexample | undefined {
  const share = subBudget(context.budget, MINIMIZATION_STEPS);
  const { operations, isMinimal } = minimizeTransactions(history, plan.options, result, share);
  if (operations.length <= COUNTEREXAMPLE_MAX) {
    const recheck = checkTransactions({ ...history, operations }, plan.options, share);
    const anomaly = smallestForbidden(recheck);
    if (anomaly !== undefined) {
      const asRecorded = findOriginalAnomaly(result, anomaly, operations) ?? anomaly;
      return { anomaly: asRecorded, operations: inOrder(anomaly, operations), isMinimal };
    }
  }
  const anomaly = smallestForbidden(result);
  return anomaly && { anomaly, operations: inOrder(anomaly, history.operations, false), isMinimal: false };
}

/**
 * Minimization removes elements from list reads, so messages use the original anomaly, which quotes the recorded read.
 */
function findOriginalAnomaly(
  { anomalies }: TransactionResult,
  { type, cycle, transactions }: Anomaly,
  remaining: readonly Operation[],
) {
  const [reader = -1] = transactions;
  return cycle === undefined
    ? anomalies.find((each) => each.type === type && each.transactions[0] === remaining[reader]?.id)
    : undefined;
}

function inOrder({ transactions }: Anomaly, operations: readonly Operation[], withOthers = true): Operation[] {
  const named = transactions.flatMap((index) => operations[index] ?? []);
  return withOthers ? [...named, ...operations.filter((_, index) => !transactions.includes(index))] : named;
}

/** The forbidden anomaly with the fewest transactions. `no-commit-order` is the last resort. */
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

function outcomeOf(result: TransactionResult, witness: Anomaly | undefined): string {
  const { verdict, consistency, transactions, unknownBecause } = result;
  const scope = plural(transactions.committed, 'committed transaction');
  if (verdict === 'holds') {
    const exception = result.not.length === 0 ? '' : `, but not ${formatList(result.not, 'or')}`;
    return `${capitalize(consistency)}${exception}: no violation${exception === '' ? '' : ` of ${consistency}`} in ${scope}.`;
  }
  if (verdict === 'unknown') {
    const [reason = '', ...others] = unknownBecause;
    const more = others.length === 0 ? '' : `, and ${plural(others.length, 'similar reason')}`;
    return `Undecided whether ${scope} are ${consistency}: ${reason}${more}.`;
  }
  return `Not ${consistency}${witness === undefined ? '' : `, due to ${titleOf(witness)}. ${capitalize(witness.text)}`}.`;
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
  { anomaly, operations, isMinimal }: Counterexample,
  { history, input }: TransactionsCase,
): NonNullable<HistoryReport['witness']> {
  const { cycle, key, text } = anomaly;
  const listedMax = LIST_LIMITS[input.response_format].transactions;
  return {
    text: cycle === undefined ? `${titleOf(anomaly)}: ${text}` : `${titleOf(anomaly)}, a cycle of ${cycle.length}`,
    ...defined({ key: key === undefined ? undefined : show(key), cycle: cycle?.map(({ reason }) => reason) }),
    minimal_history: operations
      .slice(0, listedMax)
      // Report the recorded operations, since minimization alters their reads.
      .map((operation, index) => ({
        label: `T${index + 1}`,
        ...reportedOperation(history, history.operations[operation.id] ?? operation),
      })),
    ...(operations.length > listedMax ? { minimal_history_length: operations.length } : { is_minimal: isMinimal }),
  };
}

function evidenceOf(
  { verdict, consistency, forbidden, steps, openButObserved }: TransactionResult,
  isStrictlySerializable: boolean,
) {
  const forbiddenTypes: readonly AnomalyType[] = forbidden;
  const observed =
    openButObserved === 0 ? '' : `; ${plural(openButObserved, 'open transaction')} proved committed by reads`;
  return {
    kind: 'history' as const,
    claim: `The history is ${verdict === 'violated' ? 'not ' : ''}${consistency}.`,
    method: isStrictlySerializable
      ? 'a linearization of all transactions'
      : `read anomalies, cycles in the dependency graph, then the axioms of the model; ${steps} steps${observed}`,
    result: forbiddenTypes.length === 0 ? verdict : `${verdict}: ${forbiddenTypes.join(', ')}`,
  };
}

function nextSteps(verdicts: Verdicts): Text[] {
  const open = [...verdicts].flatMap(([model, verdict]) => (verdict === 'unknown' ? [model] : []));
  const next = open.at(-1);
  return next === undefined
    ? []
    : [text`Not checked: ${open.join(', ')}. To check one, set e.g. ${arg('consistency', next)}.`];
}
