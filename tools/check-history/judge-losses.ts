/**
 * Judges a queue that was drained, or a set that spreads between nodes, by whether anything was lost.
 */

import type { Operation } from '../../src/engines/histories/history.ts';
import { findLosses, type Losses } from '../../src/engines/histories/models/nothing-lost.ts';
import { lineOf, show } from '../../src/engines/histories/values.ts';
import { plural } from '../../src/kernel/format.ts';
import type { VerdictStatus } from '../../src/kernel/verdict.ts';
import { drawn, placesOf } from './drawn-history.ts';
import type { CountedJudgement, HistoryCase } from './history-case.ts';
import type { LossQuestion } from './question.ts';
import { reportedOperation } from './reading.ts';
import { type Exercise, requireWrite } from './requirements.ts';

const SHOWN_MAX = 10;

export function judgeLosses({ history }: HistoryCase<LossQuestion>): CountedJudgement {
  const found = findLosses(history.operations);
  const { lost, unexpected, openTakes, acknowledged, answered } = found;
  const culprits: readonly Operation[] = unexpected.length > 0 ? unexpected.map(({ operation }) => operation) : lost;
  const verdict = verdictOf(found);
  const sentence = sentenceOf(found, verdict);
  const shown = culprits.slice(0, SHOWN_MAX);
  return {
    summary: `${sentence}.`,
    verdict,
    exercise: exerciseOf(found),
    draw: () => drawn(history, { verdict, sentence, proof: verdict === 'violated' ? placesOf(shown) : [] }),
    anomalies: [
      ...(lost.length > openTakes ? [anomaly('lost-element', lost.length)] : []),
      ...(unexpected.length > 0 ? [anomaly('unwritten-read', unexpected.length)] : []),
    ],
    ...(verdict === 'violated' && {
      witness: { text: sentence, minimal_history: shown.map((operation) => reportedOperation(history, operation)) },
    }),
    ...(verdict === 'unknown' && { unknown: { because: [sentence], advice: ADVICE } }),
    ruled_out: verdict === 'violated' ? ['nothing-lost'] : [],
    strongest_not_ruled_out: verdict === 'violated' ? [] : ['linearizable'],
    evidence: [
      {
        kind: 'history',
        claim: `${verdict === 'violated' ? 'Something' : 'Nothing'} acknowledged was lost.`,
        method: 'what was put in, compared with what came out',
        result: `${plural(acknowledged, 'acknowledged element')}, ${plural(answered, 'answered read')}`,
      },
    ],
    references: [],
    next_steps:
      verdict === 'holds' ? ['Order and duplicates were not checked: "consistency":"linearizable" asks for them.'] : [],
  };
}

function exerciseOf({ acknowledged, answered, unverified }: Losses): Exercise {
  const [first] = unverified;
  return {
    counts: { acknowledged_writes: acknowledged, reads: answered },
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

const ADVICE = 'drain the queue at the end of the test, and give every dequeue the time to be answered';

function verdictOf({ lost, unexpected, openTakes, isDrained }: Losses): VerdictStatus {
  if (unexpected.length > 0 || lost.length > openTakes) return 'violated';
  return lost.length > 0 || !isDrained ? 'unknown' : 'holds';
}

function sentenceOf({ lost, unexpected, acknowledged, openTakes, isDrained }: Losses, verdict: string): string {
  const [strange] = unexpected;
  if (strange !== undefined) {
    const { element, operation } = strange;
    return `Line ${lineOf(operation)} returned ${show(element)}, which nobody put in`;
  }
  const [first] = lost;
  const what = plural(acknowledged, 'acknowledged element');
  if (first === undefined) return isDrained ? `None of ${what} was lost` : `${what}, but the queue was not drained`;
  const names = lost.slice(0, SHOWN_MAX).map(({ input }) => show(input));
  const are = `${lost.length} of ${what} never came out again: ${names.join(', ')}${lost.length > SHOWN_MAX ? ', …' : ''}`;
  return verdict === 'violated' ? are : `${are}; ${plural(openTakes, 'unanswered dequeue')} may have taken them`;
}

function anomaly(type: string, count: number) {
  return { type, count, forbidden: true, text: 'see witness' };
}
