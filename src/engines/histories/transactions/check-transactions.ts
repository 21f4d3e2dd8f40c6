/**
 * Checks a transactional history against a consistency model, and reports which other models it rules out.
 *
 * A linear pass first finds read anomalies and then cycles in the dependency graph (Adya 1999; Elle, Kingsbury and
 * Alvaro, VLDB 2020). If that does not refute the requested model, the model is decided exactly: read committed, read
 * atomic and causal by their axioms in polynomial time (`visibility-axioms.ts`); prefix consistency, snapshot isolation
 * and serializability by a search over version orders (`commit-order-search.ts`). List-append histories rarely need the
 * search, because their reads reveal the version order.
 *
 * Models that involve predicates are not supported.
 */
import type { Budget } from '../../../kernel/budget.ts';
import type { History } from '../history.ts';
import { type Anomaly, type AnomalyType, logAnomaly } from './anomaly.ts';
import { type CommitAxiom, commitProblem } from './commit-order-problem.ts';
import { searchCommitOrder } from './commit-order-search.ts';
import { type ConsistencyModel, implies, modelsForbidding, ruleOut, ruleOutAxiomatic } from './consistency-models.ts';
import { cyclesOf } from './cycle-search.ts';
import { PROCESS, REALTIME, rowsOf } from './edge-list.ts';
import { explainCycle, stepsOf } from './edge-reasons.ts';
import { explainCommitCycle, explainRefutation, explainVisibility } from './inferred-reasons.ts';
import { observeListAppend } from './list-append.ts';
import { findLostUpdates } from './lost-updates.ts';
import type { Observations } from './observations.ts';
import { addProcessEdges, addRealtimeEdges } from './precedence.ts';
import type { RegisterOptions } from './register-options.ts';
import { observeRegisters } from './rw-register.ts';
import { hasSerialOrder } from './serial-order.ts';
import { strongComponents } from './strong-components.ts';
import { OPEN, tabulate, type Workload } from './transaction-table.ts';
import { checkVisibility, type VisibilityAxiom } from './visibility-axioms.ts';

/** The models that can be requested. */
export const DECIDED_MODELS = [
  'read-uncommitted',
  'read-committed',
  'read-atomic',
  'causal',
  'prefix',
  'snapshot-isolation',
  'repeatable-read',
  'serializable',
  'strong-session-read-uncommitted',
  'strong-session-read-committed',
  'strong-session-prefix',
  'strong-session-snapshot-isolation',
  'strong-session-serializable',
  'strong-read-uncommitted',
  'strong-read-committed',
  'strong-snapshot-isolation',
  'strict-serializable',
] as const satisfies readonly ConsistencyModel[];

export type DecidedModel = (typeof DECIDED_MODELS)[number];

export interface TransactionCheckOptions extends RegisterOptions {
  readonly workload: Workload;
  readonly consistency: DecidedModel;
  /**
   * `adya` (default): dependency cycles; session order applies only to `causal` and the `strong-session` models.
   * `axiomatic`: Biswas and Enea 2019; every model respects session order, and reads within a transaction are monotonic
   * even under read committed.
   */
  readonly definitions?: 'adya' | 'axiomatic';
}

export interface TransactionResult {
  readonly verdict: 'holds' | 'violated' | 'unknown';
  readonly consistency: DecidedModel;
  /** The first few of each type; a cycle is the shortest of its type in its component. */
  readonly anomalies: readonly Anomaly[];
  readonly anomalyCounts: ReadonlyMap<AnomalyType, number>;
  /** The detected anomaly types that the requested model forbids. */
  readonly forbidden: readonly AnomalyType[];
  /** The weakest models ruled out, the stronger models ruled out by implication, and the strongest remaining models. */
  readonly not: readonly ConsistencyModel[];
  readonly alsoNot: readonly ConsistencyModel[];
  readonly strongestNotRuledOut: readonly ConsistencyModel[];
  readonly unknownBecause: readonly string[];
  readonly transactions: { readonly committed: number; readonly failed: number; readonly open: number };
  /** Number of open transactions whose commit was proved by a read. */
  readonly openButObserved: number;
  readonly steps: number;
}

type Order = 0 | typeof PROCESS | typeof REALTIME;
type Rule =
  | { readonly kind: 'cycles' }
  | { readonly kind: 'visibility'; readonly axiom: VisibilityAxiom; readonly withSessions: boolean }
  | { readonly kind: 'commit-order'; readonly axiom: CommitAxiom; readonly order: Order };

const CYCLES: Rule = { kind: 'cycles' };
const visibilityRule = (axiom: VisibilityAxiom, withSessions: boolean): Rule => ({
  kind: 'visibility',
  axiom,
  withSessions,
});
const commitOrderRule = (axiom: CommitAxiom, order: Order): Rule => ({ kind: 'commit-order', axiom, order });

const RULES: Readonly<Record<DecidedModel, Rule>> = {
  'read-uncommitted': CYCLES,
  'read-committed': CYCLES,
  'read-atomic': visibilityRule('read-atomic', false),
  causal: visibilityRule('causal', true),
  prefix: commitOrderRule('prefix', 0),
  'snapshot-isolation': commitOrderRule('snapshot-isolation', 0),
  'repeatable-read': commitOrderRule('serializable', 0),
  serializable: commitOrderRule('serializable', 0),
  'strong-session-read-uncommitted': CYCLES,
  'strong-session-read-committed': CYCLES,
  'strong-session-prefix': commitOrderRule('prefix', PROCESS),
  'strong-session-snapshot-isolation': commitOrderRule('snapshot-isolation', PROCESS),
  'strong-session-serializable': commitOrderRule('serializable', PROCESS),
  'strong-read-uncommitted': CYCLES,
  'strong-read-committed': CYCLES,
  'strong-snapshot-isolation': commitOrderRule('snapshot-isolation', REALTIME),
  'strict-serializable': commitOrderRule('serializable', REALTIME),
};

/** The model that each plain name denotes under the axiomatic definitions. */
const WITH_SESSIONS: Partial<Record<DecidedModel, DecidedModel>> = {
  prefix: 'strong-session-prefix',
  'snapshot-isolation': 'strong-session-snapshot-isolation',
  'repeatable-read': 'strong-session-serializable',
  serializable: 'strong-session-serializable',
};

export function checkTransactions(
  history: History,
  options: TransactionCheckOptions,
  budget: Budget,
): TransactionResult {
  const observations = observe(history, options);
  const unknownReasons = new Set<string>();
  const isWithinBudget = budget.spend(observations.edges.count + history.operations.length);
  if (!isWithinBudget) unknownReasons.add(budget.exhausted?.reason ?? '');
  const graph = isWithinBudget ? graphOf(observations, options.hasRealTime !== false) : NO_GRAPH;
  if (!graph.isSerial && isWithinBudget && findCycles(observations, graph.barriers, budget))
    unknownReasons.add('there are too many dependency cycles to examine them all');
  return conclude(options, observations, graph, unknownReasons, budget);
}

interface Graph {
  /** Whether the history is strictly serializable, which implies every model. */
  readonly isSerial: boolean;
  readonly barriers: number;
}

const NO_GRAPH: Graph = { isSerial: false, barriers: 0 };

/** Adds process and real-time edges, unless the cheaper serial-order check already succeeds. */
function graphOf(observations: Observations, hasRealTime: boolean): Graph {
  const { table, committed, edges, anomalies } = observations;
  const isAnomalyFreeList = table.workload === 'list-append' && anomalies.counts.size === 0;
  if (isAnomalyFreeList && hasRealTime && hasSerialOrder(observations)) return { isSerial: true, barriers: 0 };
  addProcessEdges(table, committed, edges);
  return { isSerial: false, barriers: hasRealTime ? addRealtimeEdges(table, committed, edges) : 0 };
}

function observe(history: History, options: TransactionCheckOptions): Observations {
  const table = tabulate(history, options.workload);
  const observations = options.workload === 'list-append' ? observeListAppend(table) : observeRegisters(table, options);
  findLostUpdates(observations);
  return observations;
}

/**
 * Logs the shortest cycle of each class in each component. Returns true if a search ran out of budget without a result.
 */
function findCycles(observations: Observations, barriers: number, budget: Budget): boolean {
  const { edges, table, anomalies } = observations;
  const nodes = table.size + barriers;
  const rows = rowsOf(edges, nodes, ~0);
  const { cyclic } = strongComponents(edges, rows);
  if (cyclic.length === 0) return false;
  const local = new Int32Array(nodes).fill(-1);
  let isIncomplete = false;
  for (const component of cyclic) {
    const result = cyclesOf(edges, rows, component, local, table.size, budget);
    isIncomplete ||= result.isIncomplete;
    for (const { type, edges: cycle } of result.cycles) {
      logAnomaly(anomalies, type, () => explainCycle(observations, stepsOf(edges, cycle, table.size)));
    }
  }
  return isIncomplete;
}

function conclude(
  options: TransactionCheckOptions,
  observations: Observations,
  graph: Graph,
  unknownReasons: Set<string>,
  budget: Budget,
): TransactionResult {
  const { anomalies } = observations;
  const model = effectiveModel(options);
  const types = [...anomalies.counts.keys()];
  const forbidden: AnomalyType[] = types.filter((type) => isForbidden(model, type));
  if (options.definitions === 'axiomatic' && observations.missesOwnWrites && model !== 'read-uncommitted') {
    if (!forbidden.includes('internal')) forbidden.push('internal');
  }
  const ruledOut = types.flatMap((type) => (type === 'no-commit-order' ? [] : modelsForbidding(type)));
  let verdict: 'holds' | 'violated' | 'unknown' = 'violated';
  if (forbidden.length === 0) {
    const rule = ruleOf(model, options);
    verdict = unknownReasons.size > 0 ? 'unknown' : decide(rule, observations, graph, unknownReasons, budget);
    if (verdict === 'holds') for (const caveat of observations.caveats) unknownReasons.add(caveat);
    if (verdict === 'holds' && unknownReasons.size > 0) verdict = 'unknown';
    if (verdict === 'unknown' && budget.exhausted === undefined) {
      const weaker = polynomialRuleOf(rule, model);
      if (decide(weaker, observations, graph, new Set(), budget) === 'violated') verdict = 'violated';
    }
    if (verdict === 'violated') {
      forbidden.push('no-commit-order');
      ruledOut.push(model);
    }
  }
  return {
    verdict,
    consistency: options.consistency,
    anomalies: anomalies.kept,
    anomalyCounts: anomalies.counts,
    forbidden,
    ...(options.definitions === 'axiomatic' ? ruleOutAxiomatic : ruleOut)(ruledOut),
    unknownBecause: verdict === 'unknown' ? [...unknownReasons] : [],
    ...countTransactions(observations),
    steps: budget.stepsSpent,
  };
}

function effectiveModel({ consistency, definitions }: TransactionCheckOptions): DecidedModel {
  return definitions === 'axiomatic' ? (WITH_SESSIONS[consistency] ?? consistency) : consistency;
}

function ruleOf(model: DecidedModel, { definitions }: TransactionCheckOptions): Rule {
  if (definitions === 'axiomatic') {
    if (model === 'read-committed' || model === 'read-atomic') return visibilityRule(model, true);
  }
  return RULES[model];
}

/** The strongest rule that `rule` implies and that needs no search. It can refute a history above a size limit. */
function polynomialRuleOf(rule: Rule, model: DecidedModel): Rule {
  if (rule.kind !== 'commit-order') return rule;
  return implies(model, 'causal') ? RULES.causal : RULES['read-atomic'];
}

function isForbidden(model: DecidedModel, type: AnomalyType): boolean {
  return type === 'no-commit-order' || modelsForbidding(type).some((weakest) => implies(model, weakest));
}

function decide(
  rule: Rule,
  observations: Observations,
  graph: Graph,
  unknownReasons: Set<string>,
  budget: Budget,
): 'holds' | 'violated' | 'unknown' {
  const { anomalies } = observations;
  if (graph.isSerial || rule.kind === 'cycles') return 'holds';
  if (rule.kind === 'visibility') {
    const result = checkVisibility(rule.axiom, observations, rule.withSessions, budget);
    if (result.verdict === 'violated') {
      logAnomaly(anomalies, 'no-commit-order', () => explainVisibility(observations, result, budget));
    }
    if (result.unknownBecause !== undefined) unknownReasons.add(result.unknownBecause);
    return result.verdict;
  }
  // List reads reveal the version order, and unread appends may go in any serial order. All cycles were already found.
  if (rule.axiom === 'serializable' && observations.table.workload === 'list-append') return 'holds';
  const problem = commitProblem(rule.axiom, observations, observations.edges, graph.barriers, rule.order);
  const outcome = searchCommitOrder(problem, budget);
  if (outcome.verdict === 'unknown') unknownReasons.add(outcome.reason);
  if (outcome.verdict === 'violated') {
    logAnomaly(anomalies, 'no-commit-order', () =>
      'cycle' in outcome ? explainCommitCycle(problem, outcome) : explainRefutation(problem, outcome),
    );
  }
  return outcome.verdict;
}

function countTransactions({
  table,
  committed,
}: Observations): Pick<TransactionResult, 'transactions' | 'openButObserved'> {
  const counts = [0, 0, 0];
  let openButObserved = 0;
  for (let t = 0; t < table.size; t++) {
    const outcome = table.outcome[t] as number;
    counts[outcome] = (counts[outcome] as number) + 1;
    if (outcome === OPEN && committed[t]) openButObserved++;
  }
  const [failed = 0, ok = 0, open = 0] = counts;
  return { transactions: { committed: ok, failed, open }, openButObserved };
}
