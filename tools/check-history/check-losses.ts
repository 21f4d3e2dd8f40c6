/** Checks a drained queue or a replicated set for lost elements. */

import type { Operation } from '../../src/engines/histories/history.ts';
import { findLosses, type Losses } from '../../src/engines/histories/models/nothing-lost.ts';
import { lineOf, show } from '../../src/engines/histories/values.ts';
import { plural } from '../../src/kernel/format.ts';
import { arg, text } from '../../src/kernel/text.ts';
import type { VerdictStatus } from '../../src/kernel/verdict.ts';
import type { LossPlan } from './check-plan.ts';
import type { FindingsWithCoverage, HistoryCase } from './history-case.ts';
import { highlightsOf, historyDiagram } from './history-diagram.ts';
import { reportedOperation } from './input-summary.ts';
import { type Exercise, requireWrite } from './requirements.ts';

const LISTED_MAX = 10;
const CHECK_ORDER = text`Order and duplicates were not checked: ${arg('consistency', 'linearizable')} checks them.`;

export function checkLosses({ history }: HistoryCase<LossPlan>): FindingsWithCoverage {
  const losses = findLosses(history.operations);
  const { lost, unexpected, openTakes, acknowledged, completedReads } = losses;
  const culprits: readonly Operation[] = unexpected.length > 0 ? unexpected.map(({ operation }) => operation) : lost;
  const verdict = verdictOf(losses);
  const sentence = sentenceOf(losses, verdict);
  const listed = culprits.slice(0, LISTED_MAX);
  return {
    answer: { outcome: `${sentence}.`, nextSteps: verdict === 'holds' ? [CHECK_ORDER] : [] },
    verdict,
    exercise: exerciseOf(losses),
    toDiagram: () =>
      historyDiagram(history, { verdict, sentence, proof: verdict === 'violated' ? highlightsOf(listed) : [] }),
    anomalies: [
      ...(lost.length > openTakes ? [anomaly('lost-element', lost.length)] : []),
      ...(unexpected.length > 0 ? [anomaly('unwritten-read', unexpected.length)] : []),
    ],
    ...(verdict === 'violated' && {
      witness: { text: sentence, minimal_history: listed.map((operation) => reportedOperation(history, operation)) },
    }),
    ...(verdict === 'unknown' && { unknown: { because: [sentence], advice: ADVICE } }),
    ruled_out: verdict === 'violated' ? ['nothing-lost'] : [],
    strongest_not_ruled_out: verdict === 'violated' ? [] : ['linearizable'],
    evidence: [
      {
        kind: 'history',
        claim: `${verdict === 'violated' ? 'An' : 'No'} acknowledged element was lost.`,
        method: 'comparison of added and observed elements',
        result: `${plural(acknowledged, 'acknowledged element')}, ${plural(completedReads, 'completed read')}`,
      },
    ],
    references: [],
  };
}

function exerciseOf({ acknowledged, completedReads, unverified }: Losses): Exercise {
  const [first] = unverified;
  return {
    counts: { acknowledged_writes: acknowledged, reads: completedReads },
    requires: [
      requireWrite(acknowledged > 0),
      {
        isMet: first === undefined,
        missing: `No final read covers ${unverified.length} of ${plural(acknowledged, 'acknowledged element')} (first: line ${lineOf(first)})`,
        remedy: 'end the run with a read of the whole set, or a drain of the queue, after the last write',
      },
    ],
  };
}

const ADVICE = 'drain the queue at the end of the test, and give every dequeue time to complete';

function verdictOf({ lost, unexpected, openTakes, isDrained }: Losses): VerdictStatus {
  if (unexpected.length > 0 || lost.length > openTakes) return 'violated';
  return lost.length > 0 || !isDrained ? 'unknown' : 'holds';
}

function sentenceOf({ lost, unexpected, acknowledged, openTakes, isDrained }: Losses, verdict: string): string {
  const [firstUnexpected] = unexpected;
  if (firstUnexpected !== undefined) {
    const { element, operation } = firstUnexpected;
    return `Line ${lineOf(operation)} returned ${show(element)}, which was never added`;
  }
  const [first] = lost;
  const elements = plural(acknowledged, 'acknowledged element');
  if (first === undefined)
    return isDrained ? `None of ${elements} was lost` : `${elements}, but the queue was not drained`;
  const names = lost.slice(0, LISTED_MAX).map(({ input }) => show(input));
  const description = `${lost.length} of ${elements} went missing: ${names.join(', ')}${lost.length > LISTED_MAX ? ', …' : ''}`;
  return verdict === 'violated'
    ? description
    : `${description}, but ${plural(openTakes, 'open dequeue')} may have consumed them`;
}

function anomaly(type: string, count: number) {
  return { type, count, forbidden: true, text: 'see witness' };
}
