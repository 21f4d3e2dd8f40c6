/** Checks the constant-total invariant of a bank test, which holds at snapshot isolation and above. */

import type { Operation } from '../../src/engines/histories/history.ts';
import { type BankTotals, bankTotals, totalOf } from '../../src/engines/histories/models/bank-totals.ts';
import type { ParsedHistory } from '../../src/engines/histories/readers/read-history.ts';
import { lineOf, sameValue } from '../../src/engines/histories/values.ts';
import { plural } from '../../src/kernel/format.ts';
import { arg, type Text, text } from '../../src/kernel/text.ts';
import type { BankPlan } from './check-plan.ts';
import type { FindingsWithCoverage, HistoryCase } from './history-case.ts';
import { highlightsOf, historyDiagram } from './history-diagram.ts';
import { reportedOperation } from './input-summary.ts';
import { type Exercise, requireWrite } from './requirements.ts';
import type { HistoryReport } from './schema.ts';

export function checkBank({ history, plan }: HistoryCase<BankPlan>): FindingsWithCoverage {
  const totals = bankTotals(history.operations);
  const sentence = violationOf(totals, plan);
  const culprit = totals.wrong ?? totals.overdrawn?.read;
  const proof = sentence === undefined ? [] : [totals.first, culprit].flatMap((each) => each ?? []);
  const describeRead = (read: Operation) =>
    reportedOperation(history, read, `read a total of ${totalOf(read)}: ${JSON.stringify(read.output)}`);
  const verdict = sentence === undefined ? 'holds' : 'violated';
  const finding = { verdict, sentence: sentence ?? 'the total is constant', isMinimal: true } as const;
  return {
    answer: {
      outcome: sentence === undefined ? `The total is ${totals.total} in all ${totals.reads} reads.` : `${sentence}.`,
      nextSteps: [nextStep(totals, sentence !== undefined)],
    },
    verdict,
    exercise: exerciseOf(history, totals),
    toDiagram: () => historyDiagram(history, { ...finding, proof: highlightsOf(proof) }),
    anomalies: sentence === undefined ? [] : [anomalyOf(totals)],
    ...(sentence !== undefined &&
      culprit !== undefined && {
        witness: {
          text: sentence,
          culprit: describeRead(culprit),
          minimal_history: proof.map(describeRead),
          is_minimal: true,
        },
      }),
    ruled_out: totals.wrong === undefined ? [] : ['constant-total', 'snapshot-isolation', 'serializable'],
    strongest_not_ruled_out: totals.wrong === undefined ? ['linearizable'] : [],
    evidence: [
      {
        kind: 'history',
        claim: `The total is ${totals.wrong === undefined ? '' : 'not '}constant.`,
        method: 'the sum of the balances of each read',
        result: `${plural(totals.reads, 'read')}, ${plural(totals.wrongReads, 'wrong total')}`,
      },
    ],
    references: [],
  };
}

function exerciseOf({ operations, hasRealTime }: ParsedHistory, { reads }: BankTotals): Exercise {
  const completed = operations.filter(({ outcome }) => outcome === 'ok');
  const transfers = completed.filter(({ f }) => f === 'transfer');
  const snapshots = completed.filter(({ f }) => f !== 'transfer');
  const lastRead = snapshots.reduce((last, { completed }) => Math.max(last, completed), -1);
  // Differing balances prove that a transfer took effect, even one that timed out or was not recorded.
  const hasMoved = snapshots.some(({ output }) => !sameValue(output, snapshots[0]?.output ?? null));
  return {
    counts: { acknowledged_writes: transfers.length, reads },
    requires: [
      requireWrite(transfers.length > 0 || hasMoved, 'transfer'),
      {
        isMet: reads > 1,
        missing: `${reads === 0 ? 'No read' : 'Only one read'} of the accounts completed, so there are no totals to compare`,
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

function violationOf(totals: BankTotals, { allowsNegative }: BankPlan): string | undefined {
  const { wrong, total, first, wrongReads, reads, min, max, overdrawn } = totals;
  if (wrong !== undefined) {
    const range =
      wrongReads > 1 ? `. In all, ${wrongReads} of ${reads} reads are wrong, with totals from ${min} to ${max}` : '';
    return `The total is not constant: it was ${total} in line ${lineOf(first)} and ${totalOf(wrong)} in line ${lineOf(wrong)}${range}`;
  }
  if (overdrawn === undefined || allowsNegative) return undefined;
  const { read, account, balance } = overdrawn;
  return `Account ${account} is overdrawn: ${balance} in line ${lineOf(read)}, although the total of ${total} is preserved`;
}

function anomalyOf({ wrong, wrongReads }: BankTotals): HistoryReport['anomalies'][number] {
  return wrong === undefined
    ? { type: 'overdrawn', count: 1, forbidden: true, text: 'see witness' }
    : { type: 'wrong-total', count: wrongReads, forbidden: true, text: 'see witness' };
}

function nextStep({ wrong }: BankTotals, isViolated: boolean): Text {
  if (!isViolated) return text`To include real time and every balance, set ${arg('consistency', 'linearizable')}.`;
  if (wrong === undefined)
    return text`If accounts may be overdrawn, check only the total: ${arg('consistency', 'constant-total')}.`;
  return 'Look for transfers concurrent with the first wrong read: one was partially visible or lost.';
}
