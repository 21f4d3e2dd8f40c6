/**
 * Checks several partitions by dovetailing two searches on each, because it is not known in advance which partition is
 * hard, which is violated, or which search is faster. Time slices double up to a limit, so the total cost is within a small
 * factor of the best choice. Small partitions go first, and the first violation ends the run. Slices are counted in
 * steps rather than time, which keeps the check deterministic.
 */
import type { Budget } from '../../../kernel/budget.ts';
import type { ActionEntry, Model } from '../models/model.ts';
import { DepthFirstSearch } from './depth-first-search.ts';
import { type Decision, FrontierSearch } from './frontier-search.ts';
import { decisionProblem, type SearchProblem } from './search-problem.ts';

export type Algorithm = 'frontier' | 'depth_first';

export interface DecidedPartition {
  readonly problem: SearchProblem;
  readonly decision: Decision;
  readonly algorithm: Algorithm;
  /** Index of an event at or before the culprit's completion. */
  readonly violatedFrom: number;
}

/** High-water marks of the frontier search. */
interface Peaks {
  readonly configurations: number;
  /** Maximum number of concurrent operations, and the number of open operations. */
  readonly running: number;
  readonly open: number;
}

export interface UndecidedPartition {
  readonly problem: SearchProblem;
  /** `memory` if both searches exceeded the memory limit. */
  readonly cause: 'budget' | 'memory';
  readonly peaks: Peaks;
}

export interface DovetailResult {
  readonly decided: readonly DecidedPartition[];
  readonly undecided: readonly UndecidedPartition[];
  readonly peakConfigurations: number;
}

const FIRST_SLICE_STEPS = 2_000;
/** The clock is read only between slices, so this bounds how far a search overruns the time limit. */
const SLICE_STEPS_MAX = 32_000;
/** Maximum number of partitions searched at a time. */
const ACTIVE_PARTITIONS_MAX = 32;

interface SearchTask {
  readonly problem: SearchProblem;
  frontier: FrontierSearch | undefined;
  depthFirst: DepthFirstSearch | undefined;
  peaks: Peaks;
}

export function dovetail(
  partitions: readonly (readonly ActionEntry[])[],
  model: Model,
  bytesMax: number,
  budget: Budget,
  onDecided: (decided: DecidedPartition) => void = () => undefined,
): DovetailResult {
  const decided: DecidedPartition[] = [];
  const undecided: UndecidedPartition[] = [];
  let active: SearchTask[] = [];
  let admitted = 0;
  let peakConfigurations = 0;
  // Without a budget only the first slice runs, which does not repay indexing a long partition.
  if (budget.exhausted !== undefined && partitions.some(({ length }) => length > FIRST_SLICE_STEPS))
    return { decided, undecided, peakConfigurations };
  const giveUp = (tasks: readonly SearchTask[], cause: UndecidedPartition['cause']): void => {
    undecided.push(...tasks.map(({ problem, peaks }) => ({ problem, cause, peaks })));
  };
  for (let sliceSteps = FIRST_SLICE_STEPS; ; sliceSteps = Math.min(2 * sliceSteps, SLICE_STEPS_MAX)) {
    const taskCount = Math.min(ACTIVE_PARTITIONS_MAX, active.length + partitions.length - admitted);
    if (taskCount === 0) return { decided, undecided, peakConfigurations };
    const unfinished: SearchTask[] = [];
    for (let index = 0; index < taskCount; index++) {
      // A task is created at its first slice, so that an early violation saves the setup of the other partitions.
      const task = active[index] ?? createTask(partitions[admitted++] ?? [], model);
      const result = runSlice(task, sliceSteps, budget);
      peakConfigurations = Math.max(peakConfigurations, task.peaks.configurations);
      if (result === undefined) {
        unfinished.push(task);
        if (budget.exhausted === undefined) limitMemory(unfinished, bytesMax);
        continue;
      }
      decided.push(result);
      onDecided(result);
      if (result.decision === 'violated') return { decided, undecided, peakConfigurations };
    }
    const hasSearch = ({ frontier, depthFirst }: SearchTask): boolean => (frontier ?? depthFirst) !== undefined;
    giveUp(
      unfinished.filter((task) => !hasSearch(task)),
      'memory',
    );
    active = unfinished.filter(hasSearch);
    if (budget.exhausted === undefined) continue;
    giveUp(active, 'budget');
    return { decided, undecided, peakConfigurations };
  }
}

function createTask(actions: readonly ActionEntry[], model: Model): SearchTask {
  const problem = decisionProblem(actions, model);
  const peaks = { configurations: 0, running: 0, open: 0 };
  return { problem, frontier: new FrontierSearch(problem), depthFirst: new DepthFirstSearch(problem), peaks };
}

function runSlice(task: SearchTask, steps: number, budget: Budget): DecidedPartition | undefined {
  const { problem, frontier, depthFirst } = task;
  if (depthFirst !== undefined) {
    const decision = depthFirst.advance(steps);
    budget.spend(steps - depthFirst.unusedSteps);
    if (decision !== undefined)
      return { problem, decision, algorithm: 'depth_first', violatedFrom: depthFirst.furthest };
  }
  if (frontier === undefined) return undefined;
  const decision = budget.exhausted === undefined ? frontier.advance(steps) : undefined;
  budget.spend(steps - frontier.unusedSteps);
  const { peakConfigurations: configurations, running, eventAt } = frontier;
  task.peaks = { configurations, running: running.peak, open: running.open };
  return decision && { problem, decision, algorithm: 'frontier', violatedFrom: eventAt };
}

/** Drops the largest searches until the rest fit in `bytesMax`. */
function limitMemory(all: readonly SearchTask[], bytesMax: number): void {
  const searches = all.flatMap((task) =>
    (['depthFirst', 'frontier'] as const).map((name) => ({ task, name, bytes: task[name]?.bytes ?? 0 })),
  );
  let bytes = searches.reduce((sum, search) => sum + search.bytes, 0);
  for (const search of searches.sort((a, b) => b.bytes - a.bytes)) {
    if (bytes <= bytesMax) return;
    search.task[search.name] = undefined;
    bytes -= search.bytes;
  }
}
