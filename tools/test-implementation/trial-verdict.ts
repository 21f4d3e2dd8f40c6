/**
 * The verdict of `test_implementation`: for one run, and for all runs together.
 */

import { answered, answeredDuring, tookEffect, writeRequests } from '../../src/engines/harness/coverage.ts';
import { describeFault } from '../../src/engines/harness/describe-fault.ts';
import { blamedFor, type Finding, type Trial } from '../../src/engines/harness/findings/finding.ts';
import { WORKLOADS } from '../../src/engines/harness/workloads/catalogue.ts';
import { plural } from '../../src/kernel/format.ts';
import {
  type Exercised,
  holdsIfExercised,
  unknown,
  type Verdict,
  violated,
  withNotes,
} from '../../src/kernel/verdict.ts';
import { PROMISES } from './judge-recorded.ts';
import type { JudgedTrial } from './judge-trial.ts';
import { coverageNotes, requirementsOf } from './requirements.ts';

export function verdictOfRun(judged: JudgedTrial): Verdict {
  const evidence = { basis: 'observed', exercised: exercisedBy(judged) } as const;
  const [first] = judged.findings;
  if (first !== undefined) {
    const construct = judged.verdict === 'violated' ? violated : unknown;
    return construct({ ...evidence, summary: findingsSummary(first, judged) });
  }
  const verdict = holdsIfExercised({ ...evidence, summary: holdsSummary(judged), requires: requirementsOf(judged) });
  if (verdict.verdict !== 'holds') return verdict;
  if (judged.history === 'holds') return withNotes(verdict, coverageNotes(judged));
  return unknown({ ...evidence, summary: `The history checker reached no verdict. ${judged.historyReport?.summary}` });
}

export interface Runs {
  /** The verdict of each run that was started. */
  readonly verdicts: readonly Verdict[];
  readonly isInterrupted: boolean;
}

const SEVERITY = { holds: 0, unknown: 1, violated: 2 } as const;

export function isWorse(a: Verdict, b: Verdict): boolean {
  return SEVERITY[a.verdict] > SEVERITY[b.verdict];
}

/** `worst` supplies the summary; it is the verdict of the worst run, or of that run after shrinking. */
export function verdictOfRuns(worst: Verdict, { verdicts, isInterrupted }: Runs): Verdict {
  const runs = verdicts.length;
  const count = (status: Verdict['verdict']): number => verdicts.filter(({ verdict }) => verdict === status).length;
  const tally = `Of ${runs} runs, ${count('holds')} held, ${count('violated')} failed and ${count('unknown')} had no verdict.`;
  const { summary } = withNotes(worst, runs > 1 ? [tally] : []);
  const evidence = { summary, basis: 'observed', exercised: { runs, ...sumOf(verdicts) } } as const;
  if (worst.verdict === 'violated') return violated(evidence);
  if (worst.verdict === 'unknown') return unknown(evidence);
  return holdsIfExercised({
    ...evidence,
    summary: `${summary} Other schedules may still fail.`,
    requires: [{ isMet: !isInterrupted, missing: `The test was interrupted in run ${runs}`, remedy: 'run it again' }],
  });
}

function sumOf(verdicts: readonly Verdict[]): Exercised {
  const sums: Record<string, number> = {};
  for (const [name, count] of verdicts.flatMap(({ exercised }) => Object.entries(exercised))) {
    sums[name] = (sums[name] ?? 0) + count;
  }
  return sums;
}

function exercisedBy(trial: Trial): Exercised {
  const { operations } = trial.record;
  const faults = trial.record.faults.filter(tookEffect);
  return {
    answers: answered(operations).length,
    acknowledged_writes: answered(writeRequests(trial)).length,
    faults: faults.length,
    answers_during_faults: new Set(faults.flatMap((fault) => answeredDuring(fault, operations))).size,
  };
}

function holdsSummary({ plan, record: { operations, faults }, historyReport }: JudgedTrial): string {
  const checked = historyReport?.consistency;
  const isDefault = checked === PROMISES[plan.workload]?.consistency;
  const property = isDefault ? WORKLOADS[plan.workload].property : `the consistency model ${checked}`;
  const effect =
    faults.length === 0
      ? 'without faults'
      : `and ${faults.filter(tookEffect).length} of ${plural(faults.length, 'fault')} took effect`;
  return (
    `No violation of ${property} was observed: ${answered(operations).length} of ` +
    `${plural(operations.length, 'request')} succeeded on ${plural(plan.nodes.length, 'node')}, ${effect}.`
  );
}

function findingsSummary(first: Finding, { findings: [, second, ...others], record, plan }: JudgedTrial): string {
  const active = record.faults.filter(tookEffect).find(({ fromMs, toMs }) => fromMs <= first.atMs && first.atMs < toMs);
  const during =
    active === undefined ? '' : ` Fault at that time: ${describeFault(active.kind, active.target, plan.nodes)}.`;
  const isBusy = blamedFor(first, record) === 'surroundings' && first.kind !== 'not-ready';
  const reason = (record.clockSpeed ?? 1) === 1 ? 'this machine was too busy' : 'the clock ran too fast';
  const doubt = isBusy ? `, but ${reason} to tell whose fault that is` : '';
  // The second finding often explains the first: a stale read, and the node that answered it alone.
  const also = second === undefined ? '' : ` Also: ${second.text}.`;
  const more = others.length === 0 ? '' : ` ${plural(others.length, 'more finding')}.`;
  return `${asSentence(first.text, plan.nodes)}${doubt}.${during}${also}${more}`;
}

/** Capitalizes the text unless it begins with the name of a node. */
function asSentence(text: string, names: readonly string[]): string {
  const [word = ''] = text.split(/[ :,]/, 1);
  return names.includes(word) ? text : `${text.charAt(0).toUpperCase()}${text.slice(1)}`;
}
