/** Shortens a counterexample for a brief result. The concise result has the full trace. */
import type { BriefResult } from '../../src/kernel/brief-result.ts';
import type { SpecificationResult } from './schema.ts';

type Counterexample = NonNullable<SpecificationResult['counterexample']>;
type Step = Counterexample['steps'][number];
type BriefStep = { action: string; times?: number | undefined } & BriefResult<Pick<Step, 'with' | 'changes' | 'alias'>>;

/** A longer path keeps only its actions, its initial state and the changes of its last step. */
const STEPS_IN_FULL = 12;
/** Beyond this many steps in a row, repetitions are merged, and then the middle is omitted. */
const ACTIONS_MAX = 40;
const RUNS_MAX = 20;

export function briefCounterexample({ steps, ...example }: Counterexample): BriefResult<Counterexample> {
  if (steps.length <= STEPS_IN_FULL) return { ...example, steps };
  const last = steps.length - 1;
  const { loop_from: loopFrom } = example;
  // The first step of the loop keeps its own entry, so that loop_from can point to it.
  const anchors = [...new Set([0, loopFrom ?? 0, last])];
  const brief: BriefStep[] = [];
  let loopEntry = 0;
  for (const [position, anchor] of anchors.entries()) {
    const step = steps[anchor] as Step;
    if (anchor === loopFrom) loopEntry = brief.length;
    brief.push(anchor === 0 || anchor === last ? step : actionOf(step));
    brief.push(...compress(steps.slice(anchor + 1, anchors[position + 1]).map(actionOf)));
  }
  return { ...example, ...(loopFrom !== undefined && { loop_from: loopEntry }), steps: brief };
}

/** The first runs that were not accepted. The summary covers a single run. */
export function briefRuns(runs: SpecificationResult['runs'] = []): SpecificationResult['runs'] {
  const failed = runs.filter(({ status }) => status !== 'holds');
  return runs.length > 1 && failed.length > 0 ? failed.slice(0, RUNS_MAX) : undefined;
}

/** The summary counts the other mutants. */
export function briefMutants(
  mutants: SpecificationResult['mutants'] = [],
): BriefResult<SpecificationResult>['mutants'] {
  const undetected = mutants
    .filter(({ status, adds }) => adds !== undefined || status === 'unknown')
    .map(({ action, mutation, guard, status, detail, line }) => ({ action, mutation, guard, status, detail, line }));
  return undetected.length === 0 ? undefined : undetected;
}

function actionOf(step: Step): BriefStep {
  return { action: step.action, with: step.with };
}

function compress(steps: readonly BriefStep[]): readonly BriefStep[] {
  if (steps.length <= ACTIONS_MAX) return steps;
  const runs: BriefStep[] = [];
  for (const step of steps) {
    const run = runs.at(-1);
    if (run?.action === step.action && JSON.stringify(run.with) === JSON.stringify(step.with))
      run.times = (run.times ?? 1) + 1;
    else runs.push({ ...step });
  }
  if (runs.length <= ACTIONS_MAX) return runs;
  const kept = ACTIONS_MAX / 2;
  const times = runs.slice(kept, -kept).reduce((sum, run) => sum + (run.times ?? 1), 0);
  return [...runs.slice(0, kept), { action: '(omitted)', times }, ...runs.slice(-kept)];
}
