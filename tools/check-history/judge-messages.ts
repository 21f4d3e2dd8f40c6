/**
 * Judges the messages of a partitioned log such as Kafka's: whether any was lost, stored twice or delivered out of
 * order.
 */

import { type Fault, findMessageFaults, type MessageFaults } from '../../src/engines/histories/messages/find-faults.ts';
import { lineOf } from '../../src/engines/histories/values.ts';
import { plural } from '../../src/kernel/format.ts';
import { groupBy } from '../../src/kernel/group-by.ts';
import { drawn, placesOf } from './drawn-history.ts';
import type { CountedJudgement, HistoryCase } from './history-case.ts';
import type { MessagesQuestion } from './question.ts';
import { reportedOperation } from './reading.ts';
import { requireWrite } from './requirements.ts';
import type { HistoryReport } from './schema.ts';

const SHOWN_MAX = 10;

export function judgeMessages({ history }: HistoryCase<MessagesQuestion>): CountedJudgement {
  const found = findMessageFaults(history.operations, history.hasRealTime);
  const { acknowledged, polled } = found;
  const certain = found.faults.filter(({ doubt }) => doubt === undefined);
  const doubts = doubtsIn(found);
  const [first] = certain;
  const verdict = first !== undefined ? 'violated' : doubts.length > 0 ? 'unknown' : 'holds';
  const counts = `${plural(acknowledged, 'acknowledged message')}, ${polled} polled`;
  const sentence = first?.text ?? doubts[0]?.because ?? `none of ${counts} was lost, doubled or out of order`;
  const proof = (first?.operations ?? []).slice(0, SHOWN_MAX);
  return {
    summary: `${sentence.charAt(0).toUpperCase()}${sentence.slice(1)}${othersIn(certain)}.`,
    verdict,
    exercise: {
      counts: { acknowledged_writes: acknowledged, polled_messages: polled },
      requires: [requireWrite(acknowledged > 0, 'send')],
    },
    draw: () => drawn(history, { verdict, sentence, proof: placesOf(proof) }),
    anomalies: anomaliesIn(certain),
    ...(first !== undefined && {
      witness: { text: sentence, minimal_history: proof.map((operation) => reportedOperation(history, operation)) },
    }),
    ...(verdict === 'unknown' && {
      unknown: { because: doubts.map(({ because }) => because).slice(0, SHOWN_MAX), advice: doubts[0]?.advice ?? '' },
    }),
    ruled_out: verdict === 'violated' ? ['intact-log'] : [],
    strongest_not_ruled_out: verdict === 'violated' ? [] : ['intact-log'],
    evidence: [
      {
        kind: 'history',
        claim: { violated: 'The log is not intact.', unknown: 'Undecided.', holds: 'The log is intact.' }[verdict],
        method: 'what was sent, compared with what was polled',
        result: counts,
      },
    ],
    references: [],
    next_steps:
      first?.kind === 'unwritten-read' ? ['If it is left over from an earlier run, use a new topic for each run.'] : [],
  };
}

const RECORD_PLACES =
  'record where each message is stored, for sends and polls: {"partition":0,"offset":5,"value":"a"}';
const READ_ALL = 'at the end of the test, read each partition from its beginning until nothing more comes';

function doubtsIn({
  faults,
  unread,
  acknowledged,
  polled,
}: MessageFaults): { readonly because: string; readonly advice: string }[] {
  if (polled === 0) return [{ because: 'nothing was checked: no poll returned a message', advice: READ_ALL }];
  const doubts = faults.flatMap(({ text, doubt }) =>
    doubt === undefined ? [] : [{ because: `${text}; but ${doubt}`, advice: RECORD_PLACES }],
  );
  const [first] = unread;
  if (first === undefined) return doubts;
  const because =
    `${unread.length} of ${plural(acknowledged, 'acknowledged message')} ${unread.length === 1 ? 'was' : 'were'} never ` +
    `polled, the first from line ${lineOf(first)}; consumers may have begun after it or stopped before it`;
  return [...doubts, { because, advice: READ_ALL }];
}

function othersIn(certain: readonly Fault[]): string {
  return certain.length > 1 ? `; ${plural(certain.length - 1, 'more fault')}` : '';
}

function anomaliesIn(certain: readonly Fault[]): HistoryReport['anomalies'] {
  return [...groupBy(certain, ({ kind }) => kind)].map(([type, all]) => ({
    type,
    count: all.length,
    forbidden: true,
    text: all[0]?.text ?? '',
  }));
}
