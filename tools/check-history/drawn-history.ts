/**
 * What the checkers found in a history, as the timeline draws it.
 */

import type { MinimalHistory } from '../../src/engines/histories/explanation/minimise-history.ts';
import type { History, Operation, Value } from '../../src/engines/histories/history.ts';
import type { Ruling } from '../../src/engines/histories/lattice.ts';
import { prefixOf } from '../../src/engines/histories/linearizability/culprit.ts';
import { interpretAll } from '../../src/engines/histories/linearizability/part.ts';
import type { LinearizabilityResult, Violation } from '../../src/engines/histories/linearizability/result.ts';
import { type ModelSpec, modelOf } from '../../src/engines/histories/models/catalogue.ts';
import type { Model, PlacedAction } from '../../src/engines/histories/models/model.ts';
import type { Anomaly } from '../../src/engines/histories/transactions/anomaly.ts';
import type { TransactionResult } from '../../src/engines/histories/transactions/check-transactions.ts';
import { defined } from '../../src/kernel/defined.ts';
import { grouped } from '../../src/kernel/time-text.ts';
import type { Verdict } from '../../src/kernel/verdict.ts';
import type { DrawnEffect, DrawnFinding, DrawnHistory } from '../../src/render/diagrams/drawn-history.ts';

const NO_DETAILS = { proof: [], isMinimal: false, orders: [], states: [], edges: [], notes: [] };

/** The history with what was found in it; what `found` leaves out is empty. */
export function drawn(
  { processes, operations }: History,
  found: Pick<DrawnFinding, 'verdict' | 'sentence'> & Partial<DrawnFinding>,
): DrawnHistory {
  return { processes, operations, finding: { ...NO_DETAILS, ...found } };
}

/** A checker's finding is replaced if the report overruled it, e.g. because the history exercised nothing. */
export function withFinalVerdict(history: DrawnHistory, { verdict, summary }: Verdict): DrawnHistory {
  if (history.finding.verdict === verdict) return history;
  return { ...history, finding: { ...NO_DETAILS, verdict, sentence: summary } };
}

export function placesOf(operations: readonly Operation[]): DrawnFinding['proof'] {
  return operations.map(({ id }) => ({ operation: id }));
}

/** `minimal` is what `minimiseViolation` made of the violation; without it only the culprit stands out. */
export function drawnLinearizability(
  history: History,
  { verdict, violation, unknown, linearizations = [], operations }: LinearizabilityResult,
  spec: ModelSpec,
  minimal?: MinimalHistory,
): DrawnHistory {
  const model = modelOf(spec);
  if (violation !== undefined) return drawn(history, { verdict, ...violationFinding(violation, model, minimal) });
  if (unknown !== undefined) {
    const notes = [{ name: 'What would help', text: unknown.advice }];
    return drawn(history, { verdict, sentence: unknown.sentence, notes });
  }
  const actions = linearizations.length === 0 ? [] : interpretAll(history.operations, model);
  const sentence = `All ${grouped(operations)} operations have an order that explains their results`;
  return drawn(history, { verdict, sentence, orders: linearizations.map((order) => effectsOf(order, actions, model)) });
}

function violationFinding(violation: Violation, model: Model, minimal: MinimalHistory | undefined) {
  const { culprit, sentence, states, longestPrefix = [], operations } = violation;
  const known = prefixOf(interpretAll(operations, model), model, culprit.completed);
  return {
    sentence,
    culprit: culprit.id,
    proof: placesOf(minimal?.operations ?? [culprit]),
    isMinimal: minimal?.isMinimal === true,
    orders: [effectsOf(longestPrefix, known, model)],
    states: states.map(({ state, why, leftBy }) => ({ state, why, leftBy: leftBy.map(({ id }) => id) })),
  };
}

/**
 * The order with what the object is after each step; an order of operations that do not fit the model has no states.
 */
function effectsOf(order: readonly number[], actions: readonly PlacedAction[], model: Model): readonly DrawnEffect[] {
  const byOperation = new Map(actions.map(({ action, operation }) => [operation.id, action]));
  let state: Value | undefined = model.initial;
  return order.map((operation) => {
    const action = byOperation.get(operation);
    state = state === undefined || action === undefined ? undefined : model.step(state, action);
    return { operation, ...defined({ state: state === undefined ? undefined : model.describeState(state) }) };
  });
}

/**
 * Draws `shown`, or else the first anomaly that the model forbids, one with a cycle if there is any, and names the
 * others.
 */
export function drawnTransactions(
  history: History,
  result: TransactionResult,
  shown = firstForbidden(result),
): DrawnHistory {
  const { verdict, consistency, anomalies, unknownBecause } = result;
  return drawn(history, {
    verdict,
    sentence:
      shown === undefined ? verdictSentence(result) : `${consistency} is violated by ${titleOf(shown)}: ${shown.text}`,
    proof: (shown?.transactions ?? []).map((operation, index) => ({ operation, name: `T${index + 1}` })),
    isMinimal: shown?.cycle !== undefined,
    edges: shown?.cycle ?? [],
    notes: [
      ...anomalies.filter((anomaly) => anomaly !== shown).map((anomaly) => noteOf(anomaly, history.operations)),
      ...unknownBecause.map((text) => ({ name: 'Undecided', text })),
      ...rulingNotes(result),
    ],
  });
}

function firstForbidden({ anomalies, forbidden }: TransactionResult): Anomaly | undefined {
  const wrong = anomalies.filter(({ type }) => forbidden.includes(type));
  return wrong.find(({ cycle }) => cycle !== undefined) ?? wrong[0];
}

function verdictSentence({ verdict, consistency, forbidden, transactions }: TransactionResult): string {
  if (verdict === 'unknown') return `Undecided whether the history satisfies ${consistency}`;
  if (verdict === 'violated') return `${consistency} is violated by ${forbidden.join(', ')}`;
  return `${grouped(transactions.committed)} committed transactions satisfy ${consistency}`;
}

export function titleOf({ type, pattern }: Anomaly): string {
  return pattern === undefined ? type : `${type} (${pattern.replace('-', ' ')})`;
}

/** Within another anomaly T1, T2, … are other transactions: it says by their lines which. */
function noteOf(anomaly: Anomaly, operations: readonly Operation[]): DrawnFinding['notes'][number] {
  const lines = anomaly.transactions.map((id, index) => `T${index + 1} is in line ${operations[id]?.invokedLine}`);
  return { name: titleOf(anomaly), text: `${anomaly.text} (${lines.join(', ')})` };
}

function rulingNotes({ not, alsoNot, strongestNotRuledOut }: Ruling): DrawnFinding['notes'] {
  const lists = [
    { name: 'Models ruled out', text: [...not, ...alsoNot].join(', ') },
    { name: 'Strongest models not ruled out', text: strongestNotRuledOut.join(', ') },
  ];
  return lists.filter(({ text }) => text !== '');
}
