/** Checks one or several independent objects for linearizability, and explains violations. */

import { type MinimalHistory, minimizeViolation } from '../../src/engines/histories/explanation/minimize-history.ts';
import type { Operation } from '../../src/engines/histories/history.ts';
import type { RuledOutModels } from '../../src/engines/histories/lattice.ts';
import { findClockSlack } from '../../src/engines/histories/linearizability/clock-slack.ts';
import {
  checkLinearizability,
  explanationBudget,
} from '../../src/engines/histories/linearizability/linearizability.ts';
import type { LinearizabilityResult, Violation } from '../../src/engines/histories/linearizability/result.ts';
import { checkObjectConsistency } from '../../src/engines/histories/object-consistency/check-object-consistency.ts';
import { OPERATIONS_MAX } from '../../src/engines/histories/object-consistency/object-checker.ts';
import {
  OBJECT_MODELS,
  type ObjectModel,
  ruleOut,
} from '../../src/engines/histories/object-consistency/object-models.ts';
import { show } from '../../src/engines/histories/values.ts';
import type { Additions } from '../../src/kernel/answer.ts';
import { subBudget } from '../../src/kernel/budget.ts';
import { defined } from '../../src/kernel/defined.ts';
import { plural } from '../../src/kernel/format.ts';
import { formatTime } from '../../src/kernel/format-time.ts';
import { arg, type Text, text } from '../../src/kernel/text.ts';
import type { Findings } from './history-case.ts';
import { linearizabilityDiagram } from './history-diagram.ts';
import { objectLevels } from './levels.ts';
import { type ObjectCase, objectName, operationFormatter } from './object-case.ts';
import { possibleOutcomes } from './outcomes.ts';
import { citedReferences } from './references.ts';
import type { HistoryReport, ReportedOperation } from './schema.ts';

/** Step limit for minimizing a violation. */
const MINIMIZATION_STEPS = 50_000_000;
/** Maximum list lengths for each response format. */
const LIST_LIMITS = {
  concise: { states: 4, operations: 20, last: 3 },
  detailed: { states: 100, operations: 500, last: 500 },
};

export function checkLinearizable(historyCase: ObjectCase): Findings {
  const { history, plan, input, context } = historyCase;
  const { budget, progress } = context;
  const linearize = input.include.some((part) => part !== 'outcomes');
  const result = checkLinearizability(history, plan.spec, { linearize }, budget, progress);
  const { verdict, violation, unknown, linearizations } = result;
  const weaker = violation === undefined ? undefined : weakerModels(violation, historyCase);
  const minimal =
    violation?.isLocated !== true
      ? undefined
      : minimizeViolation(violation, plan.spec, explanationBudget(budget, history, MINIMIZATION_STEPS));
  const witness =
    violation === undefined || minimal === undefined ? undefined : witnessOf(violation, minimal, historyCase);
  return {
    answer: { outcome: outcomeOf(result, historyCase), ...adviceFor(result, witness?.clock_slack_ns, historyCase) },
    verdict,
    toDiagram: () => linearizabilityDiagram(history, result, plan.spec, minimal),
    objects: result.partitions,
    anomalies: violation === undefined ? [] : [anomalyOf(violation)],
    ...defined({
      witness,
      unknown: unknown === undefined ? undefined : { because: [unknown.sentence], advice: unknown.advice },
      order:
        linearizations === undefined || !input.include.includes('order')
          ? undefined
          : ordersOf(linearizations, historyCase),
      outcomes: input.include.includes('outcomes') ? possibleOutcomes(historyCase) : undefined,
    }),
    ...defined({ levels: verdict === 'unknown' ? undefined : (weaker?.levels ?? objectLevels(ruleOut([]), [])) }),
    ruled_out: [...(weaker?.not ?? [])],
    strongest_not_ruled_out: [...(weaker?.strongestNotRuledOut ?? ['linearizable'])],
    evidence: [evidenceOf(result)],
    references: citedReferences(['herlihy1990', ...result.decidedBy.flatMap(({ algorithm }) => SOURCES[algorithm])]),
  };
}

/** Truncates a long counterexample to the culprit and the latest other operations, which set the state that it saw. */
function counterexampleOf(
  { operations, isMinimal }: MinimalHistory,
  culprit: Operation,
  operationsMax: number,
  format: (operation: Operation) => ReportedOperation,
): Pick<NonNullable<HistoryReport['witness']>, 'minimal_history' | 'minimal_history_length' | 'is_minimal'> {
  if (operations.length <= operationsMax) return { minimal_history: operations.map(format), is_minimal: isMinimal };
  const others = operations.filter(({ invokedLine }) => invokedLine !== culprit.invokedLine);
  const listed = [...others.slice(1 - operationsMax), culprit];
  return { minimal_history: listed.map(format), minimal_history_length: operations.length };
}

/** Step limit for checking the weaker models on a non-linearizable history. */
const WEAKER_STEPS = 200_000;

/** Above this size, checking all objects together against the weaker models is too slow. */
const COMBINED_OPERATIONS_MAX = 5_000;

/**
 * Checks the violated object on its own first, which is faster, and any violation there applies to the whole history.
 * Confirming that a model holds requires checking all objects together.
 */
function weakerModels(
  { operations }: Violation,
  { history, plan, context }: ObjectCase,
): RuledOutModels<ObjectModel> & Pick<HistoryReport, 'levels'> {
  const options = { model: plan.spec, consistency: 'linearizable' } as const;
  const check = (checked: readonly Operation[], operationsMax: number) =>
    checked.length > operationsMax
      ? undefined
      : checkObjectConsistency({ ...history, operations: checked }, options, subBudget(context.budget, WEAKER_STEPS));
  const partitionResult = check(operations, OPERATIONS_MAX);
  const isAll = operations.length === history.operations.length;
  const all = isAll ? partitionResult : check(history.operations, COMBINED_OPERATIONS_MAX);
  // Linearizability is already known to be violated, even if the recheck ran out of budget.
  const ruledOut = ruleOut([...(partitionResult?.not ?? []), ...(all?.not ?? []), 'linearizable']);
  const open = all === undefined ? OBJECT_MODELS : all.undecided.map(({ model }) => model);
  return { ...ruledOut, levels: objectLevels(ruledOut, open) };
}

type DecidedBy = LinearizabilityResult['decidedBy'][number]['algorithm'];

const METHODS: Readonly<Record<DecidedBy, string>> = {
  zones: 'zones of unique writes',
  growing_order: 'the order implied by reads of a grow-only object',
  queue_order: 'the order of unique elements',
  stack_order: 'the nesting of unique elements',
  frontier: 'just-in-time linearization',
  depth_first: 'depth-first search of orders',
};
const SOURCES: Readonly<Record<DecidedBy, readonly string[]>> = {
  zones: ['gibbons1997'],
  growing_order: [],
  queue_order: [],
  stack_order: [],
  frontier: ['lowe2017'],
  depth_first: ['wing1993'],
};

function outcomeOf(
  { verdict, operations, partitions, violation, unknown }: LinearizabilityResult,
  historyCase: ObjectCase,
): string {
  const { model } = historyCase.plan;
  const scope = `${plural(operations, 'operation')} on ${partitions === 1 ? `one ${model}` : `${partitions} partitions of a ${model}`}`;
  if (violation !== undefined) return `Not linearizable: ${violation.sentence}.`;
  if (verdict === 'holds') return `Linearizable: an order of ${scope} explains every result.`;
  return `Undecided: ${scope}, ${unknown?.sentence ?? 'the budget is exhausted'}.`;
}

function anomalyOf({ culprit, isLocated, sentence }: Violation): HistoryReport['anomalies'][number] {
  const text = isLocated ? `the operation in line ${culprit.invokedLine} cannot be linearized` : sentence;
  return { type: 'not-linearizable', count: 1, forbidden: true, text };
}

function witnessOf(
  violation: Violation,
  minimal: MinimalHistory,
  historyCase: ObjectCase,
): NonNullable<HistoryReport['witness']> {
  const { input } = historyCase;
  const { culprit, states, key, sentence, longestPrefix } = violation;
  const limits = LIST_LIMITS[input.response_format];
  const format = operationFormatter(historyCase);
  return {
    text: sentence,
    ...defined({ key: key === undefined ? undefined : show(key) }),
    culprit: format(culprit),
    possible_states: states.slice(0, limits.states).map(({ state, why }) => ({ state, why_not: why })),
    ...counterexampleOf(minimal, culprit, limits.operations, format),
    ...defined({
      clock_slack_ns: slackOf(violation, minimal, historyCase),
      longest_valid_prefix:
        longestPrefix === undefined
          ? undefined
          : { operations: longestPrefix.length, last: operationsById(longestPrefix.slice(-limits.last), historyCase) },
    }),
  };
}

/** Step limit for testing whether clock skew could explain the violation. */
const SLACK_STEPS = 4_000_000;

function slackOf(
  { operations }: Violation,
  { operations: counterexample }: MinimalHistory,
  { history, plan, context }: ObjectCase,
): number | undefined {
  const share = explanationBudget(context.budget, history, SLACK_STEPS);
  const slack = findClockSlack({ ...history, operations }, plan.spec, share, counterexample);
  return slack.outcome === 'holds_from' ? slack.slackNs : undefined;
}

function operationsById(ids: readonly number[], historyCase: ObjectCase): ReportedOperation[] {
  const { operations } = historyCase.history;
  return ids.flatMap((id) => operations[id] ?? []).map(operationFormatter(historyCase));
}

function ordersOf(linearizations: readonly (readonly number[])[], historyCase: ObjectCase): HistoryReport['order'] {
  return linearizations.map((ids) => {
    const keys = new Set(ids.map((id) => historyCase.history.operations[id]?.key));
    const [key] = keys;
    return { object: keys.size === 1 ? objectName(key) : 'several', operations: operationsById(ids, historyCase) };
  });
}

function evidenceOf({ verdict, decidedBy, peakConfigurations, operations }: LinearizabilityResult) {
  const methods = decidedBy.map(
    ({ algorithm, partitions }) => `${METHODS[algorithm]} (${plural(partitions, 'partition')})`,
  );
  const search = peakConfigurations > 0 ? `, at most ${plural(peakConfigurations, 'configuration')} at a time` : '';
  return {
    kind: 'history' as const,
    claim: verdict === 'violated' ? 'The history is not linearizable.' : 'The history is linearizable.',
    method: `${methods.join('; ') || 'interleaved just-in-time linearization and depth-first search'}${search}`,
    result: `${verdict}, from ${plural(operations, 'operation')} with a known effect or result`,
  };
}

function adviceFor(
  { verdict, unknown, violation }: LinearizabilityResult,
  slackNs: number | undefined,
  { history, plan, input, context }: ObjectCase,
): Additions {
  const { operations } = history;
  const failedCasCount = operations.filter(
    ({ f, outcome, isMismatch }) => f === 'cas' && outcome === 'failed' && !isMismatch,
  ).length;
  const steps: Text[] = [];
  const conditions: Text[] = [];
  if (unknown !== undefined) steps.push(`To get a verdict: ${unknown.advice}.`);
  if (verdict !== 'violated' && failedCasCount > 0 && !input.observe_failed_cas && plan.model !== 'register') {
    conditions.push(
      text`Ignored ${plural(failedCasCount, 'failed compare-and-set')}. If they fail only on a mismatch, check again with ${arg('observe_failed_cas', true)}.`,
    );
  }
  if (violation?.isUnwritten === true) {
    steps.push(
      text`If the value is left over from an earlier run, empty the store before the test or set ${arg('initial')} to it.`,
    );
  }
  if (violation?.isLocated === false) {
    steps.push(text`To find the operation, raise ${arg('time_limit_ms')}, or check a shorter part of the history.`);
  } else if (verdict === 'violated') {
    steps.push("Look up the operations of minimal_history in the store's logs: one of them returned a wrong result.");
  }
  if (slackNs !== undefined) {
    const skew = slackNs < 1000 ? `${slackNs} ns` : formatTime(slackNs / 1000);
    conditions.push(`If the clients ran on different machines, a clock skew of ${skew} could explain this violation.`);
  }
  // Our own recorder has one clock, and knows why a compare-and-set failed.
  return { nextSteps: steps, conditions: context.isOwnRecording === true ? [] : conditions };
}
