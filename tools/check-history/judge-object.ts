/**
 * Judges a history of one object, or of several that are independent, for linearizability, and says why not.
 */

import { type MinimalHistory, minimiseViolation } from '../../src/engines/histories/explanation/minimise-history.ts';
import type { Operation } from '../../src/engines/histories/history.ts';
import type { Ruling } from '../../src/engines/histories/lattice.ts';
import { findClockSlack } from '../../src/engines/histories/linearizability/clock-slack.ts';
import { checkLinearizability } from '../../src/engines/histories/linearizability/linearizability.ts';
import type { LinearizabilityResult, Violation } from '../../src/engines/histories/linearizability/result.ts';
import { checkObjectConsistency } from '../../src/engines/histories/object-consistency/check-object-consistency.ts';
import {
  OBJECT_MODELS,
  type ObjectModel,
  ruleOut,
} from '../../src/engines/histories/object-consistency/object-models.ts';
import { show } from '../../src/engines/histories/values.ts';
import { shareOf } from '../../src/kernel/budget.ts';
import { defined } from '../../src/kernel/defined.ts';
import { plural } from '../../src/kernel/format.ts';
import { timeText } from '../../src/kernel/time-text.ts';
import { drawnLinearizability } from './drawn-history.ts';
import type { Judgement } from './history-case.ts';
import { objectLevels } from './levels.ts';
import { type ObjectCase, objectName, wordsFor } from './object-case.ts';
import { couldHaveHappened } from './outcomes.ts';
import { cited } from './references.ts';
import type { HistoryReport, ReportedOperation } from './schema.ts';

/** Steps for making a violation small, beside those for finding it. */
const MINIMISING_STEPS = 50_000_000;
/** What a concise answer shows of each list. */
const SHOWN = {
  concise: { states: 4, operations: 20, last: 3 },
  detailed: { states: 100, operations: 500, last: 500 },
};

export function judgeObject(asked: ObjectCase): Judgement {
  const { history, question, input, context } = asked;
  const { budget, progress } = context;
  const linearize = input.include.some((part) => part !== 'outcomes');
  const result = checkLinearizability(history, question.spec, { linearize }, budget, progress);
  const { verdict, violation, unknown, linearizations } = result;
  const weaker = violation === undefined ? undefined : weakerModels(violation, asked);
  const minimal =
    violation === undefined
      ? undefined
      : minimiseViolation(violation, question.spec, shareOf(budget, MINIMISING_STEPS));
  const witness = violation === undefined || minimal === undefined ? undefined : witnessOf(violation, minimal, asked);
  return {
    summary: summaryOf(result, asked),
    verdict,
    draw: () => drawnLinearizability(history, result, question.spec, minimal),
    objects: result.parts,
    anomalies: violation === undefined ? [] : [anomalyOf(violation)],
    ...defined({
      witness,
      unknown: unknown === undefined ? undefined : { because: [unknown.sentence], advice: unknown.advice },
      order:
        linearizations === undefined || !input.include.includes('order') ? undefined : ordersOf(linearizations, asked),
      outcomes: input.include.includes('outcomes') ? couldHaveHappened(asked) : undefined,
    }),
    ...defined({ levels: verdict === 'unknown' ? undefined : (weaker?.levels ?? objectLevels(ruleOut([]), [])) }),
    ruled_out: [...(weaker?.not ?? [])],
    strongest_not_ruled_out: [...(weaker?.strongestNotRuledOut ?? ['linearizable'])],
    evidence: [evidenceOf(result)],
    references: cited(['herlihy1990', ...result.decidedBy.flatMap(({ algorithm }) => SOURCES[algorithm])]),
    next_steps: nextSteps(result, witness?.clock_slack_ns, asked),
  };
}

/** The first operations of a long proof; the culprit is always among them. */
function proofOf(
  { operations, isMinimal }: MinimalHistory,
  culprit: Operation,
  operationsMax: number,
  inWords: (operation: Operation) => ReportedOperation,
): Pick<NonNullable<HistoryReport['witness']>, 'minimal_history' | 'minimal_history_length' | 'is_minimal'> {
  if (operations.length <= operationsMax) return { minimal_history: operations.map(inWords), is_minimal: isMinimal };
  const others = operations.filter(({ invokedLine }) => invokedLine !== culprit.invokedLine);
  const listed = [...others.slice(0, operationsMax - 1), culprit];
  return { minimal_history: listed.map(inWords), minimal_history_length: operations.length };
}

/** Steps for finding out what the history keeps, where it is not linearizable. */
const WEAKER_STEPS = 200_000;

/** More take long where there are several objects. */
const TOGETHER_MAX = 5_000;

/**
 * Of the violated object alone: what it breaks is broken, and that is found sooner than what all objects break
 * together. What it keeps, all of them may break.
 */
function weakerModels(
  { operations }: Violation,
  { history, question, context }: ObjectCase,
): Ruling<ObjectModel> & Pick<HistoryReport, 'levels'> {
  const asked = { model: question.spec, consistency: 'linearizable' } as const;
  const check = (checked: readonly Operation[]) =>
    checkObjectConsistency({ ...history, operations: checked }, asked, shareOf(context.budget, WEAKER_STEPS));
  const alone = check(operations);
  const isAll = operations.length === history.operations.length;
  const all = isAll ? alone : history.operations.length > TOGETHER_MAX ? undefined : check(history.operations);
  // Known already, whatever the share was enough for.
  const ruling = ruleOut([...alone.not, ...(all?.not ?? []), 'linearizable']);
  const open = all === undefined ? OBJECT_MODELS : all.undecided.map(({ model }) => model);
  return { ...ruling, levels: objectLevels(ruling, open) };
}

type DecidedBy = LinearizabilityResult['decidedBy'][number]['algorithm'];

const METHODS: Readonly<Record<DecidedBy, string>> = {
  zones: 'zones of unique writes',
  growing_order: 'the order shown by growing reads',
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

function summaryOf(
  { verdict, operations, parts, violation, unknown }: LinearizabilityResult,
  asked: ObjectCase,
): string {
  const { model } = asked.question;
  const what = `${plural(operations, 'operation')} on ${parts === 1 ? `one ${model}` : `${parts} parts of a ${model}`}`;
  if (violation !== undefined) return `Not linearizable: ${violation.sentence}.`;
  if (verdict === 'holds') return `Linearizable: an order of ${what} explains every result.`;
  return `Undecided: ${what}, ${unknown?.sentence ?? 'the budget is used up'}.`;
}

function anomalyOf({ culprit }: Violation): HistoryReport['anomalies'][number] {
  const text = `no order has a place for the operation in line ${culprit.invokedLine}`;
  return { type: 'not-linearizable', count: 1, forbidden: true, text };
}

function witnessOf(
  violation: Violation,
  minimal: MinimalHistory,
  asked: ObjectCase,
): NonNullable<HistoryReport['witness']> {
  const { input } = asked;
  const { culprit, states, key, sentence, longestPrefix } = violation;
  const shown = SHOWN[input.response_format];
  const inWords = wordsFor(asked);
  return {
    text: sentence,
    ...defined({ key: key === undefined ? undefined : show(key) }),
    culprit: inWords(culprit),
    possible_states: states.slice(0, shown.states).map(({ state, why }) => ({ state, why_not: why })),
    ...proofOf(minimal, culprit, shown.operations, inWords),
    ...defined({
      clock_slack_ns: slackOf(violation, minimal, asked),
      longest_valid_prefix:
        longestPrefix === undefined
          ? undefined
          : { operations: longestPrefix.length, last: byNumber(longestPrefix.slice(-shown.last), asked) },
    }),
  };
}

/** Steps for finding out whether inexact clocks may be to blame. */
const SLACK_STEPS = 2_000_000;

function slackOf(
  { operations }: Violation,
  { operations: proof }: MinimalHistory,
  { history, question, context }: ObjectCase,
): number | undefined {
  const share = shareOf(context.budget, SLACK_STEPS);
  const slack = findClockSlack({ ...history, operations }, question.spec, share, proof);
  return slack.outcome === 'holds_from' ? slack.slackNs : undefined;
}

function byNumber(numbers: readonly number[], asked: ObjectCase): ReportedOperation[] {
  const { operations } = asked.history;
  return numbers.flatMap((number) => operations[number] ?? []).map(wordsFor(asked));
}

function ordersOf(linearizations: readonly (readonly number[])[], asked: ObjectCase): HistoryReport['order'] {
  return linearizations.map((numbers) => {
    const keys = new Set(numbers.map((number) => asked.history.operations[number]?.key));
    const [key] = keys;
    return { object: keys.size === 1 ? objectName(key) : 'several', operations: byNumber(numbers, asked) };
  });
}

function evidenceOf({ verdict, decidedBy, peakConfigurations, operations }: LinearizabilityResult) {
  const methods = decidedBy.map(({ algorithm, parts }) => `${METHODS[algorithm]} (${plural(parts, 'part')})`);
  const search = peakConfigurations > 0 ? `, at most ${plural(peakConfigurations, 'configuration')} at a time` : '';
  return {
    kind: 'history' as const,
    claim: verdict === 'violated' ? 'The history is not linearizable.' : 'The history is linearizable.',
    method: `${methods.join('; ') || 'just-in-time linearization and depth-first search in turns'}${search}`,
    result: `${verdict}, from ${plural(operations, 'operation')} with a known effect or result`,
  };
}

function nextSteps(
  { verdict, unknown, violation }: LinearizabilityResult,
  slackNs: number | undefined,
  { history, question, input }: ObjectCase,
): string[] {
  const { operations } = history;
  const refused = operations.filter(({ f, outcome }) => f === 'cas' && outcome === 'failed').length;
  const steps: string[] = [];
  if (unknown !== undefined) steps.push(`${unknown.advice}.`);
  if (verdict !== 'violated' && refused > 0 && !input.observe_failed_cas && question.model !== 'register') {
    steps.push(
      `${plural(refused, 'refused compare-and-set')} said nothing; if the store refuses only mismatches, check again with observe_failed_cas true.`,
    );
  }
  if (violation?.isUnwritten === true) {
    steps.push('If the value is left over from an earlier run, empty the store before the test or set initial to it.');
  }
  if (verdict === 'violated') {
    steps.push('Find the operations of minimal_history in the logs of the store: one of them returned a wrong result.');
  }
  if (slackNs !== undefined) {
    const off = slackNs < 1000 ? `${slackNs} ns` : timeText(slackNs / 1000);
    steps.push(`If the clients ran on several machines whose clocks may be off by ${off}, this may be no violation.`);
  }
  return steps;
}
