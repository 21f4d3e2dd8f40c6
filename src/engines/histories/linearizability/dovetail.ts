/**
 * Decides several parts by two searches each, all in turns: nobody knows beforehand which part is hard, which is
 * violated, and which of the searches is lucky. Turns double in length, so that a decision costs at most a small
 * multiple of what the best choice would have cost. Smallest parts first; the first violation ends it. Turns are
 * counted in steps, not in time, so the same history always takes the same way.
 */
import type { Budget } from '../../../kernel/budget.ts';
import type { Model, PlacedAction } from '../models/model.ts';
import { DepthFirstSearch } from './depth-first-search.ts';
import { type Decision, FrontierSearch } from './frontier-search.ts';
import { decisionProblem, type SearchProblem } from './search-problem.ts';

export type Algorithm = 'frontier' | 'depth_first';

export interface Decided {
  readonly problem: SearchProblem;
  readonly decision: Decision;
  readonly by: Algorithm;
  /** Place of an event that the operation without a place completes at or after. */
  readonly violatedFrom: number;
}

/** How much the frontier search had in hand, as far as it came. */
interface Peaks {
  readonly configurations: number;
  /** Most operations under way at a time, and how many of those that stay open. */
  readonly running: number;
  readonly open: number;
}

export interface Undecided {
  readonly problem: SearchProblem;
  /** `memory` when both searches needed more than there is. */
  readonly cause: 'budget' | 'memory';
  readonly peaks: Peaks;
}

export interface DovetailResult {
  readonly decided: readonly Decided[];
  readonly undecided: readonly Undecided[];
  readonly peakConfigurations: number;
}

const FIRST_TURN = 2_000;
const LAST_TURN = 1_000_000;
/** Parts in hand at a time; the next comes in when one is decided. */
const IN_HAND_MAX = 32;

interface Work {
  readonly problem: SearchProblem;
  frontier: FrontierSearch | undefined;
  depthFirst: DepthFirstSearch | undefined;
  peaks: Peaks;
}

export function dovetail(
  parts: readonly (readonly PlacedAction[])[],
  model: Model,
  bytesMax: number,
  budget: Budget,
  onDecided: (decided: Decided) => void = () => undefined,
): DovetailResult {
  const decided: Decided[] = [];
  const undecided: Undecided[] = [];
  let inHand: Work[] = [];
  let admitted = 0;
  let peakConfigurations = 0;
  const giveUp = (works: readonly Work[], cause: Undecided['cause']): void => {
    undecided.push(...works.map(({ problem, peaks }) => ({ problem, cause, peaks })));
  };
  for (let turn = FIRST_TURN; ; turn = Math.min(2 * turn, LAST_TURN)) {
    while (inHand.length < IN_HAND_MAX && admitted < parts.length) inHand.push(begin(parts[admitted++] ?? [], model));
    if (inHand.length === 0) return { decided, undecided, peakConfigurations };
    const left: Work[] = [];
    for (const work of inHand) {
      const found = takeTurn(work, turn, budget);
      peakConfigurations = Math.max(peakConfigurations, work.peaks.configurations);
      if (found === undefined) {
        left.push(work);
        if (budget.exhausted === undefined) limitMemory(left, bytesMax);
        continue;
      }
      decided.push(found);
      onDecided(found);
      if (found.decision === 'violated') return { decided, undecided, peakConfigurations };
    }
    const hasSearch = ({ frontier, depthFirst }: Work): boolean => (frontier ?? depthFirst) !== undefined;
    giveUp(
      left.filter((work) => !hasSearch(work)),
      'memory',
    );
    inHand = left.filter(hasSearch);
    if (budget.exhausted === undefined) continue;
    giveUp(inHand, 'budget');
    return { decided, undecided, peakConfigurations };
  }
}

function begin(actions: readonly PlacedAction[], model: Model): Work {
  const problem = decisionProblem(actions, model);
  const peaks = { configurations: 0, running: 0, open: 0 };
  return { problem, frontier: new FrontierSearch(problem), depthFirst: new DepthFirstSearch(problem), peaks };
}

function takeTurn(work: Work, steps: number, budget: Budget): Decided | undefined {
  const { problem, frontier, depthFirst } = work;
  if (depthFirst !== undefined) {
    const decision = depthFirst.advance(steps);
    budget.spend(steps - depthFirst.unusedSteps);
    if (decision !== undefined) return { problem, decision, by: 'depth_first', violatedFrom: depthFirst.furthest };
  }
  if (frontier === undefined) return undefined;
  const decision = budget.exhausted === undefined ? frontier.advance(steps) : undefined;
  budget.spend(steps - frontier.unusedSteps);
  const { peakConfigurations: configurations, running, eventAt } = frontier;
  work.peaks = { configurations, running: running.peak, open: running.open };
  return decision && { problem, decision, by: 'frontier', violatedFrom: eventAt };
}

/** The search that holds most gives up, until the rest fits. */
function limitMemory(all: readonly Work[], bytesMax: number): void {
  const searches = all.flatMap((work) =>
    (['depthFirst', 'frontier'] as const).map((name) => ({ work, name, bytes: work[name]?.bytes ?? 0 })),
  );
  let bytes = searches.reduce((sum, search) => sum + search.bytes, 0);
  for (const search of searches.sort((a, b) => b.bytes - a.bytes)) {
    if (bytes <= bytesMax) return;
    search.work[search.name] = undefined;
    bytes -= search.bytes;
  }
}
