/**
 * Answers `test_implementation`: tries the program as often as asked, judges each trial, and reports the worst: the first
 * that broke a promise, or else the first that could not be judged.
 */

import { withFasterClock } from '../../src/engines/harness/faster-clock.ts';
import type { TrialPlan } from '../../src/engines/harness/test-plan.ts';
import { runTrial } from '../../src/engines/harness/trial.ts';
import { type Budget, createBudget } from '../../src/kernel/budget.ts';
import { plural } from '../../src/kernel/format.ts';
import type { Programs } from '../../src/kernel/programs.ts';
import { type Verdict, withNotes } from '../../src/kernel/verdict.ts';
import type { HistoryContext } from '../check-history/history-case.ts';
import { drawTrial } from './draw-trial.ts';
import { argumentNotes } from './ignored-arguments.ts';
import { breachDetector } from './judge-recorded.ts';
import { type JudgedTrial, judgeTrial } from './judge-trial.ts';
import { planOf } from './plan-trial.ts';
import { reportTrials } from './report-trials.ts';
import type { TrialReport, TrialRequest } from './schema.ts';
import { shrinkFaults } from './shrink-faults.ts';
import { isWorse, verdictOfRun, verdictOfRuns } from './trial-verdict.ts';

export interface TrialContext extends HistoryContext {
  readonly programs: Programs;
  readonly signal: AbortSignal;
}

export async function answerTrials(request: TrialRequest, context: TrialContext): Promise<TrialReport> {
  const programs = withFasterClock(context.programs, request.clock_speed);
  const plan = planOf(request, programs.nowMs() - programs.calledMs);
  const judging = { consistency: request.consistency, availability: request.availability };
  const tryOnce = async (each: TrialPlan, done: number, total: number): Promise<JudgedTrial> => {
    const record = await runTrial(each, {
      ...context,
      programs,
      // Whoever asks for a duration gets all of it.
      isBroken: request.seconds === undefined ? breachDetector(each, request.consistency, context) : undefined,
      progress: (doneMs, totalMs, message) => {
        const run = total === 1 ? '' : `run ${done + 1} of ${total}, `;
        context.progress(Math.round(done * totalMs + doneMs), total * totalMs, `${run}${message}`);
      },
    });
    return judgeTrial({ plan: each, record }, judging, { ...context, budget: judgingBudget(context.programs) });
  };
  const { runs } = request;
  const verdicts: Verdict[] = [];
  const run = async (index: number): Promise<{ judged: JudgedTrial; verdict: Verdict }> => {
    const deadlineMs = deadlineOfRun(programs, runs - index);
    const judged = await tryOnce({ ...plan, seed: plan.seed + index, deadlineMs }, index, runs);
    const verdict = verdictOfRun(judged);
    verdicts.push(verdict);
    return { judged, verdict };
  };
  let worst = await run(0);
  while (verdicts.length < runs && !context.signal.aborted) {
    const next = await run(verdicts.length);
    if (isWorse(next.verdict, worst.verdict)) worst = next;
  }
  const isShrunk = request.shrink && worst.verdict.verdict === 'violated';
  const reported = isShrunk ? await shrinkFaults(worst.judged, tryOnce, context.signal) : worst.judged;
  const { length: faults } = reported.record.faults;
  const ofReported = isShrunk
    ? withNotes(verdictOfRun(reported), [`${plural(faults, 'fault')} ${faults === 1 ? 'is' : 'are'} enough.`])
    : worst.verdict;
  const verdict = verdictOfRuns(ofReported, { verdicts, isInterrupted: context.signal.aborted });
  const repeats = { failed: verdicts.filter((each) => each.verdict === 'violated').length, runs: verdicts.length };
  const report = reportTrials(withNotes(verdict, argumentNotes(request, reported)), reported, repeats, request);
  return { ...report, ...drawTrial(report, reported, request.include) };
}

/** Divides the time until the caller's deadline evenly among the remaining runs. */
function deadlineOfRun(programs: Programs, runsLeft: number): number | undefined {
  const nowMs = programs.nowMs();
  return programs.deadlineMs && nowMs + (programs.deadlineMs - nowMs) / runsLeft;
}

const JUDGING_MS_MAX = 20_000;

/** The time of the trial itself does not count. */
function judgingBudget(programs: Programs): Budget {
  const nowMs = (): number => programs.nowMs();
  const deadline = { nowMs, atMs: nowMs() + JUDGING_MS_MAX, limitMs: JUDGING_MS_MAX };
  return createBudget({ steps: Number.MAX_SAFE_INTEGER, deadline });
}
