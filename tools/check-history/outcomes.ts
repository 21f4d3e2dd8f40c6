/**
 * What could have happened: the possible results of reads that were never answered, and the possible final states.
 */

import { possibleFinalStates, possibleResults } from '../../src/engines/histories/linearizability/possible-outcomes.ts';
import { READING_WORDS } from '../../src/engines/histories/meaning/words.ts';
import {
  sequentialFinalStates,
  sequentialResults,
} from '../../src/engines/histories/object-consistency/sequential-outcomes.ts';
import { show } from '../../src/engines/histories/values.ts';
import { shareOf } from '../../src/kernel/budget.ts';
import { type ObjectCase, objectName, wordsFor } from './object-case.ts';
import type { HistoryReport } from './schema.ts';

const READS_MAX = 10;
const OBJECTS_MAX = 100;
const STATES_MAX = 50;
/** For each question by itself, so that a hard one does not take all. */
const STEPS = 20_000_000;

/** Under linearizability, or sequential consistency where that is asked. */
export function couldHaveHappened(asked: ObjectCase): HistoryReport['outcomes'] {
  const { history, question, context } = asked;
  const { budget } = context;
  const isSequential = question.consistency === 'sequential';
  const resultsOf = isSequential ? sequentialResults : possibleResults;
  const finalStatesOf = isSequential ? sequentialFinalStates : possibleFinalStates;
  const openReads = history.operations.filter(({ f, outcome }) => outcome === 'open' && READING_WORDS.has(f));
  const reads = openReads.slice(0, READS_MAX).map((read) => {
    const { results, isComplete } = resultsOf(history, question.spec, read.id, shareOf(budget, STEPS));
    return { read: wordsFor(asked)(read), may_return: results.map(show), isComplete };
  });
  const finals = finalStatesOf(history, question.spec, shareOf(budget, STEPS)).slice(0, OBJECTS_MAX);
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
