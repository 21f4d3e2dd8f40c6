/**
 * A value that is read before it is written either predates the recording or was fabricated by the store. If the
 * verdict depends on which, the result is unknown and asks the user.
 */

import {
  findPriorValues,
  findReadOfUnrecordedWrites,
  type PriorValue,
  withPriorValues,
} from '../../src/engines/histories/models/prior-values.ts';
import type { ParsedHistory } from '../../src/engines/histories/readers/read-history.ts';
import { show } from '../../src/engines/histories/values.ts';
import { mergeAdditions } from '../../src/kernel/answer.ts';
import { plural } from '../../src/kernel/format.ts';
import { arg, text } from '../../src/kernel/text.ts';
import { undecided } from './answer.ts';
import type { DraftAssessment } from './history-case.ts';
import type { HistoryReport, HistoryRequest } from './schema.ts';

/** The models whose keys can hold values from before the recording. */
export const MODELS_WITH_PRIOR_VALUES: ReadonlySet<string> = new Set([
  'register',
  'cas-register',
  'kv',
  'multi-register',
  'rw-register',
]);

type Assess = (history: ParsedHistory, recorded: ParsedHistory) => DraftAssessment;

export function assessWithPriorValues(
  history: ParsedHistory,
  { assume, initial }: HistoryRequest,
  assess: Assess,
): DraftAssessment {
  const isAssumed = assume.includes('prior_values');
  const baseline = isAssumed ? undefined : assess(history, history);
  const isAssumedEmpty = initial !== undefined || assume.includes('empty_store');
  if (baseline !== undefined) {
    const { verdict, model } = baseline.report;
    if (verdict !== 'violated' || isAssumedEmpty || !MODELS_WITH_PRIOR_VALUES.has(model)) return baseline;
    const unrecorded = findReadOfUnrecordedWrites(history.operations);
    if (unrecorded !== undefined) return { ...baseline, report: withUnrecordedWrites(baseline.report, unrecorded) };
  }
  const prior = history.hasRealTime ? findPriorValues(history.operations) : [];
  if (prior.length === 0) return baseline ?? assess(history, history);
  const withPrior = assess(withPriorValues(history, prior), history);
  // A violation that occurs with and without the prior values is definite.
  if (baseline !== undefined && withPrior.report.verdict !== 'violated') {
    return { ...baseline, report: withAmbiguousPriorValues(baseline.report, withPrior.report, prior) };
  }
  const conditions = [`Before the recording, ${describePriorValues(prior)}.`];
  return { ...withPrior, assumptions: mergeAdditions(withPrior.assumptions, { conditions }), hasPriorValues: true };
}

const INCONCLUSIVE = { claim: 'The history is inconclusive.', method: 'comparison of reads and writes' };

/** If the history does not record the written values, a violation would reflect the recorder rather than the store. */
function withUnrecordedWrites(baseline: HistoryReport, { value, line }: PriorValue): HistoryReport {
  const why = `no read returned a written value (for example ${show(value)} in line ${line})`;
  return undecided(baseline, {
    ...INCONCLUSIVE,
    why,
    outcome: `Undecided: ${why}.`,
    remedy: 'Record the value of each write in the same form that reads return it.',
    advice: 'record the value of each write in the same form that reads return it',
  });
}

function describePriorValues([first, ...others]: readonly PriorValue[]): string {
  if (first === undefined) return '';
  const { key, value, line } = first;
  const more = others.length === 0 ? '' : `, and similarly for ${plural(others.length, 'other key')}`;
  return `${key === null ? 'the store' : show(key)} held ${show(value)} (inferred from line ${line})${more}`;
}

function withAmbiguousPriorValues(
  baseline: HistoryReport,
  withPrior: HistoryReport,
  prior: readonly PriorValue[],
): HistoryReport {
  const [{ key, value, line }] = prior as [PriorValue];
  const where = key === null ? '' : ` from ${show(key)}`;
  const more = prior.length === 1 ? '' : `, and similarly for ${plural(prior.length - 1, 'other key')}`;
  const why = `line ${line} read ${show(value)}${where} before any write${more}`;
  const consequence =
    withPrior.verdict === 'holds' ? `the history is ${baseline.consistency}` : 'the verdict is unknown';
  const choice = text`${arg('assume', ['prior_values'])} if the store already had data, or with ${arg('assume', ['empty_store'])} if it was empty`;
  return undecided(baseline, {
    ...INCONCLUSIVE,
    why,
    outcome: `Undecided: ${why}.`,
    conditions: [
      `If the value predates the recording, ${consequence}. If the store was empty, the history is not ${baseline.consistency}.`,
    ],
    remedy: text`Check again with ${choice}.`,
    advice: text`check again with ${choice}`,
  });
}
