/** Converts checker results to the input of the timeline diagram. */

import type { MinimalHistory } from '../../src/engines/histories/explanation/minimize-history.ts';
import type { History, Operation, Value } from '../../src/engines/histories/history.ts';
import type { RuledOutModels } from '../../src/engines/histories/lattice.ts';
import { prefixOf } from '../../src/engines/histories/linearizability/culprit.ts';
import { interpretAll } from '../../src/engines/histories/linearizability/partition.ts';
import type { LinearizabilityResult, Violation } from '../../src/engines/histories/linearizability/result.ts';
import { type ModelSpec, modelOf } from '../../src/engines/histories/models/catalog.ts';
import type { ActionEntry, Model } from '../../src/engines/histories/models/model.ts';
import type { Anomaly } from '../../src/engines/histories/transactions/anomaly.ts';
import type { TransactionResult } from '../../src/engines/histories/transactions/check-transactions.ts';
import { defined } from '../../src/kernel/defined.ts';
import { formatThousands } from '../../src/kernel/format-time.ts';
import { summaryOf } from '../../src/kernel/render-answer.ts';
import type { Verdict } from '../../src/kernel/verdict.ts';
import type { DiagramEffect, DiagramFinding, DiagramHistory } from '../../src/render/diagrams/history-data.ts';

const NO_DETAILS = { proof: [], isMinimal: false, orders: [], states: [], edges: [], notes: [] };

/** Combines a history with a finding. Omitted details default to empty. */
export function historyDiagram(
  { processes, operations }: History,
  finding: Pick<DiagramFinding, 'verdict' | 'sentence'> & Partial<DiagramFinding>,
): DiagramHistory {
  return { processes, operations, finding: { ...NO_DETAILS, ...finding } };
}

/** A checker's finding is replaced if the report overruled it, e.g. because the history exercised nothing. */
export function withFinalVerdict(history: DiagramHistory, report: Verdict): DiagramHistory {
  const { verdict } = report;
  if (history.finding.verdict === verdict) return history;
  return { ...history, finding: { ...NO_DETAILS, verdict, sentence: summaryOf(report) } };
}

export function highlightsOf(operations: readonly Operation[]): DiagramFinding['proof'] {
  return operations.map(({ id }) => ({ operation: id }));
}

/** `minimal` is the result of `minimizeViolation`. Without it, only the culprit is highlighted. */
export function linearizabilityDiagram(
  history: History,
  { verdict, violation, unknown, linearizations = [], operations }: LinearizabilityResult,
  spec: ModelSpec,
  minimal?: MinimalHistory,
): DiagramHistory {
  const model = modelOf(spec);
  if (violation !== undefined)
    return historyDiagram(history, { verdict, ...violationFinding(violation, model, minimal) });
  if (unknown !== undefined) {
    const notes = [{ name: 'Suggestion', text: unknown.advice }];
    return historyDiagram(history, { verdict, sentence: unknown.sentence, notes });
  }
  const actions = linearizations.length === 0 ? [] : interpretAll(history.operations, model);
  const sentence = `All ${formatThousands(operations)} operations can be linearized`;
  return historyDiagram(history, {
    verdict,
    sentence,
    orders: linearizations.map((order) => effectsOf(order, actions, model)),
  });
}

function violationFinding(violation: Violation, model: Model, minimal: MinimalHistory | undefined) {
  const { culprit, sentence, states, longestPrefix = [], operations } = violation;
  if (!violation.isLocated) return { sentence };
  const prefix = prefixOf(interpretAll(operations, model), model, culprit.completed);
  return {
    sentence,
    culprit: culprit.id,
    proof: highlightsOf(minimal?.operations ?? [culprit]),
    isMinimal: minimal?.isMinimal === true,
    orders: [effectsOf(longestPrefix, prefix, model)],
    states: states.map(({ state, why, writers }) => ({ state, why, leftBy: writers.map(({ id }) => id) })),
  };
}

/** Annotates an order with the state after each step. States are omitted from the first illegal step on. */
function effectsOf(order: readonly number[], actions: readonly ActionEntry[], model: Model): readonly DiagramEffect[] {
  const byOperation = new Map(actions.map(({ action, operation }) => [operation.id, action]));
  let state: Value | undefined = model.initial;
  return order.map((operation) => {
    const action = byOperation.get(operation);
    state = state === undefined || action === undefined ? undefined : model.step(state, action);
    return { operation, ...defined({ state: state === undefined ? undefined : model.describeState(state) }) };
  });
}

/**
 * Highlights `featured`, by default the first forbidden anomaly (preferring a cycle), and lists the others as notes.
 */
export function transactionsDiagram(
  history: History,
  result: TransactionResult,
  featured = firstForbidden(result),
): DiagramHistory {
  const { verdict, consistency, anomalies, unknownBecause } = result;
  return historyDiagram(history, {
    verdict,
    sentence:
      featured === undefined
        ? verdictSentence(result)
        : `${consistency} is violated by ${titleOf(featured)}: ${featured.text}`,
    proof: (featured?.transactions ?? []).map((operation, index) => ({ operation, name: `T${index + 1}` })),
    isMinimal: featured?.cycle !== undefined,
    edges: featured?.cycle ?? [],
    notes: [
      ...anomalies.filter((anomaly) => anomaly !== featured).map((anomaly) => noteOf(anomaly, history.operations)),
      ...unknownBecause.map((text) => ({ name: 'Undecided', text })),
      ...ruledOutNotes(result),
    ],
  });
}

function firstForbidden({ anomalies, forbidden }: TransactionResult): Anomaly | undefined {
  const violations = anomalies.filter(({ type }) => forbidden.includes(type));
  return violations.find(({ cycle }) => cycle !== undefined) ?? violations[0];
}

function verdictSentence({ verdict, consistency, forbidden, transactions }: TransactionResult): string {
  if (verdict === 'unknown') return `Undecided whether the history satisfies ${consistency}`;
  if (verdict === 'violated') return `${consistency} is violated by ${forbidden.join(', ')}`;
  return `${formatThousands(transactions.committed)} committed transactions satisfy ${consistency}`;
}

export function titleOf({ type, pattern }: Anomaly): string {
  return pattern === undefined ? type : `${type} (${pattern.replace('-', ' ')})`;
}

/** T1, T2, … are local to each anomaly, so the note gives their lines. */
function noteOf(anomaly: Anomaly, operations: readonly Operation[]): DiagramFinding['notes'][number] {
  const lines = anomaly.transactions.map((id, index) => `T${index + 1} is in line ${operations[id]?.invokedLine}`);
  return { name: titleOf(anomaly), text: `${anomaly.text} (${lines.join(', ')})` };
}

function ruledOutNotes({ not, alsoNot, strongestNotRuledOut }: RuledOutModels): DiagramFinding['notes'] {
  const lists = [
    { name: 'Models ruled out', text: [...not, ...alsoNot].join(', ') },
    { name: 'Strongest models not ruled out', text: strongestNotRuledOut.join(', ') },
  ];
  return lists.filter(({ text }) => text !== '');
}
