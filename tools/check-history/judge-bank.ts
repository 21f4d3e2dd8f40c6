/**
 * Judges a bank by its total, as bank tests do, at snapshot isolation and above.
 */

import type { Operation } from '../../src/engines/histories/history.ts';
import { type BankTotals, bankTotals, totalOf } from '../../src/engines/histories/models/bank-totals.ts';
import type { ReadHistory } from '../../src/engines/histories/readers/read-history.ts';
import { lineOf, sameValue } from '../../src/engines/histories/values.ts';
import { plural } from '../../src/kernel/format.ts';
import { drawn, placesOf } from './drawn-history.ts';
import type { CountedJudgement, HistoryCase } from './history-case.ts';
import type { BankQuestion } from './question.ts';
import { reportedOperation } from './reading.ts';
import { type Exercise, requireWrite } from './requirements.ts';
import type { HistoryReport } from './schema.ts';

export function judgeBank({ history, question }: HistoryCase<BankQuestion>): CountedJudgement {
  const found = bankTotals(history.operations);
  const sentence = violationOf(found, question);
  const culprit = found.wrong ?? found.overdrawn?.read;
  const proof = sentence === undefined ? [] : [found.first, culprit].flatMap((each) => each ?? []);
  const deed = (read: Operation) =>
    reportedOperation(history, read, `read a total of ${totalOf(read)}: ${JSON.stringify(read.output)}`);
  const verdict = sentence === undefined ? 'holds' : 'violated';
  const finding = { verdict, sentence: sentence ?? 'the total is constant', isMinimal: true } as const;
  return {
    summary: sentence === undefined ? `The total is ${found.total} in all ${found.reads} reads.` : `${sentence}.`,
    verdict,
    exercise: exerciseOf(history, found),
    draw: () => drawn(history, { ...finding, proof: placesOf(proof) }),
    anomalies: sentence === undefined ? [] : [anomalyOf(found)],
    ...(sentence !== undefined &&
      culprit !== undefined && {
        witness: { text: sentence, culprit: deed(culprit), minimal_history: proof.map(deed), is_minimal: true },
      }),
    ruled_out: found.wrong === undefined ? [] : ['constant-total', 'snapshot-isolation', 'serializable'],
    strongest_not_ruled_out: found.wrong === undefined ? ['linearizable'] : [],
    evidence: [
      {
        kind: 'history',
        claim: `The total is ${found.wrong === undefined ? '' : 'not '}constant.`,
        method: 'the sum of the balances of each read',
        result: `${plural(found.reads, 'read')}, ${plural(found.wrongReads, 'other total')}`,
      },
    ],
    references: [],
    next_steps: nextSteps(found, sentence !== undefined),
  };
}

function exerciseOf({ operations, hasRealTime }: ReadHistory, { reads }: BankTotals): Exercise {
  const answered = operations.filter(({ outcome }) => outcome === 'ok');
  const transfers = answered.filter(({ f }) => f === 'transfer');
  const snapshots = answered.filter(({ f }) => f !== 'transfer');
  const lastRead = snapshots.reduce((last, { completed }) => Math.max(last, completed), -1);
  // Balances that differ show that a transfer took effect, even one that timed out or was not recorded.
  const hasMoved = snapshots.some(({ output }) => !sameValue(output, snapshots[0]?.output ?? null));
  return {
    counts: { acknowledged_writes: transfers.length, reads },
    requires: [
      requireWrite(transfers.length > 0 || hasMoved, 'transfer'),
      {
        isMet: reads > 1,
        missing: `${reads === 0 ? 'No read' : 'Only one read'} of the accounts was answered, so there are no totals to compare`,
        remedy: 'read all accounts before, during and after the transfers',
      },
      {
        isMet: hasMoved || !hasRealTime || transfers.some(({ invoked }) => invoked < lastRead),
        missing: 'Every read finished before the first acknowledged transfer began',
        remedy: 'read all accounts during and after the transfers',
      },
    ],
  };
}

function violationOf(found: BankTotals, { allowsNegative }: BankQuestion): string | undefined {
  const { wrong, total, first, wrongReads, reads, least, most, overdrawn } = found;
  if (wrong !== undefined) {
    const range =
      wrongReads > 1 ? `; ${wrongReads} of ${reads} reads are off, with totals from ${least} to ${most}` : '';
    return `The total is not constant: it was ${total} in line ${lineOf(first)} and ${totalOf(wrong)} in line ${lineOf(wrong)}${range}`;
  }
  if (overdrawn === undefined || allowsNegative) return undefined;
  const { read, account, balance } = overdrawn;
  return `Account ${account} is overdrawn: ${balance} in line ${lineOf(read)}, although the total of ${total} is kept`;
}

function anomalyOf({ wrong, wrongReads }: BankTotals): HistoryReport['anomalies'][number] {
  return wrong === undefined
    ? { type: 'overdrawn', count: 1, forbidden: true, text: 'see witness' }
    : { type: 'wrong-total', count: wrongReads, forbidden: true, text: 'see witness' };
}

function nextSteps({ wrong }: BankTotals, isViolated: boolean): string[] {
  if (!isViolated) return ['To include real time and every balance, check "consistency":"linearizable".'];
  if (wrong === undefined)
    return ['If accounts may be overdrawn, check the total alone: "consistency":"constant-total".'];
  return ['Look for transfers that overlapped the first wrong read: one was seen half, or was lost.'];
}
