/** The possible results of open reads, and the possible final states. */

import { READ_FUNCTIONS } from '../../src/engines/histories/interpretation/function-names.ts';
import { possibleFinalStates, possibleResults } from '../../src/engines/histories/linearizability/possible-outcomes.ts';
import {
  sequentialFinalStates,
  sequentialResults,
} from '../../src/engines/histories/object-consistency/sequential-outcomes.ts';
import { show } from '../../src/engines/histories/values.ts';
import { subBudget } from '../../src/kernel/budget.ts';
import { type ObjectCase, objectName, operationFormatter } from './object-case.ts';
import type { HistoryReport } from './schema.ts';

const READS_MAX = 10;
const OBJECTS_MAX = 100;
const STATES_MAX = 50;
/** Step limit per query, so that one hard query cannot exhaust the budget. */
const STEPS = 20_000_000;

/** Uses sequential consistency if that is the checked model, and linearizability otherwise. */
export function possibleOutcomes(historyCase: ObjectCase): HistoryReport['outcomes'] {
  const { history, plan, context } = historyCase;
  const { budget } = context;
  const isSequential = plan.consistency === 'sequential';
  const resultsOf = isSequential ? sequentialResults : possibleResults;
  const finalStatesOf = isSequential ? sequentialFinalStates : possibleFinalStates;
  const openReads = history.operations.filter(({ f, outcome }) => outcome === 'open' && READ_FUNCTIONS.has(f));
  const reads = openReads.slice(0, READS_MAX).map((read) => {
    const { results, isComplete } = resultsOf(history, plan.spec, read.id, subBudget(budget, STEPS));
    return { read: operationFormatter(historyCase)(read), may_return: results.map(show), isComplete };
  });
  const finals = finalStatesOf(history, plan.spec, subBudget(budget, STEPS)).slice(0, OBJECTS_MAX);
  return {
    open_reads: reads.map(({ read, may_return }) => ({ read, may_return })),
    final_states: finals.map(({ key, states }) => ({
      object: objectName(key),
      states: states.slice(0, STATES_MAX).map(({ text }) => text),
    })),
    complete:
      openReads.length <= READS_MAX &&
      reads.every(({ isComplete }) => isComplete) &&
      finals.length < OBJECTS_MAX &&
      finals.every(({ outcome, states }) => outcome !== 'unknown' && states.length <= STATES_MAX),
  };
}
