/**
 * A value that was read before anybody wrote it was there before the recording, or the store made it up. If the verdict
 * depends on it, the answer asks.
 */

import {
  findPriorValues,
  type PriorValue,
  readOfForeignValues,
  withPriorValues,
} from '../../src/engines/histories/models/prior-values.ts';
import type { ReadHistory } from '../../src/engines/histories/readers/read-history.ts';
import { show } from '../../src/engines/histories/values.ts';
import { plural } from '../../src/kernel/format.ts';
import type { Assessment } from './history-case.ts';
import { undecided } from './history-verdict.ts';
import type { HistoryReport, HistoryRequest } from './schema.ts';

/** The models whose keys can hold values from before the recording. */
export const HOLDS_VALUES: ReadonlySet<string> = new Set([
  'register',
  'cas-register',
  'kv',
  'multi-register',
  'rw-register',
]);

type Answer = (history: ReadHistory, recorded: ReadHistory) => Assessment;

export function answerWithPriorValues(
  history: ReadHistory,
  { assume, initial }: HistoryRequest,
  answer: Answer,
): Assessment {
  const isAssumed = assume.includes('prior_values');
  const usual = isAssumed ? undefined : answer(history, history);
  const isToldEmpty = initial !== undefined || assume.includes('empty_store');
  if (usual !== undefined) {
    const { verdict, model } = usual.report;
    if (verdict !== 'violated' || isToldEmpty || !HOLDS_VALUES.has(model)) return usual;
    const foreign = readOfForeignValues(history.operations);
    if (foreign !== undefined) return { ...usual, report: withoutWrites(usual.report, foreign) };
  }
  const prior = history.hasRealTime ? findPriorValues(history.operations) : [];
  if (prior.length === 0) return usual ?? answer(history, history);
  const { report: given, ...rest } = answer(withPriorValues(history, prior), history);
  // What is violated in both cases is violated.
  if (usual !== undefined && given.verdict !== 'violated') {
    return { ...usual, report: askedAbout(usual.report, given, prior) };
  }
  return {
    ...rest,
    report: { ...given, assumptions: [...given.assumptions, `before the recording, ${inWords(prior)}`] },
  };
}

const OPEN_VERDICT = { claim: 'The recording leaves the verdict open.', method: 'reads and writes compared' };

/** A verdict about a recording that does not hold what was written would be one about the recorder. */
function withoutWrites(usual: HistoryReport, { value, line }: PriorValue): HistoryReport {
  const why = `none of the values that were read is one that was written, such as ${show(value)} in line ${line}`;
  return undecided(usual, {
    ...OPEN_VERDICT,
    why,
    summary: `Undecided: ${why}. Does the recording hold what was written?`,
    advice: 'record what each write stored, in the form in which reads return it',
  });
}

function inWords([first, ...others]: readonly PriorValue[]): string {
  if (first === undefined) return '';
  const { key, value, line } = first;
  const more = others.length === 0 ? '' : `, and ${plural(others.length, 'other key')} likewise`;
  return `${key === null ? 'the store' : show(key)} held ${show(value)}, judging by line ${line}${more}`;
}

function askedAbout(usual: HistoryReport, given: HistoryReport, prior: readonly PriorValue[]): HistoryReport {
  const [{ key, value, line }] = prior as [PriorValue];
  const where = key === null ? '' : ` of ${show(key)}`;
  const more = prior.length === 1 ? '' : `, and ${plural(prior.length - 1, 'other key')} likewise`;
  const why = `line ${line} read ${show(value)}${where} before anybody had written there${more}`;
  const then = given.verdict === 'holds' ? `the history is ${usual.consistency}` : 'it is undecided';
  return undecided(usual, {
    ...OPEN_VERDICT,
    why,
    summary: `Undecided: ${why}. If that was there before the recording, ${then}; if the store was empty, it is not ${usual.consistency}. Which is it?`,
    advice: 'check again with assume ["prior_values"] if the store held values, or else with ["empty_store"]',
  });
}
