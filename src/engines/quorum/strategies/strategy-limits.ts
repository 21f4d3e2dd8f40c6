/**
 * Explains infeasibility: finds a limit that cannot be met and its minimum feasible value.
 *
 * Uses elastic relaxation, one limit at a time: drop the limit and minimize its quantity subject to the other limits.
 * If that is feasible, the optimum is the minimum value for the limit. If two limits are each infeasible alone,
 * dropping one does not help, so each quantity is then minimized with no limits at all.
 */
import type { InfeasibleStrategy, Objective, StrategyGoal, StrategyProblem } from './strategy-problem.ts';

type LimitName = 'loadLimit' | 'networkLimit' | 'latencyLimitMs';

const LIMITS: readonly { readonly name: LimitName; readonly measure: Objective; readonly label: string }[] = [
  { name: 'loadLimit', measure: 'load', label: 'load (seconds per operation)' },
  { name: 'networkLimit', measure: 'network', label: 'nodes contacted per operation' },
  { name: 'latencyLimitMs', measure: 'latency', label: 'mean latency (milliseconds)' },
];

type Outcome = { readonly status: 'optimal'; readonly value: number } | { readonly status: 'infeasible' | 'undecided' };

export function explainInfeasible(
  problem: StrategyProblem,
  { because }: { readonly because?: string },
  solve: (changed: StrategyProblem) => Outcome,
): InfeasibleStrategy {
  if (because !== undefined) return { feasible: false, because };
  const activeLimits = LIMITS.filter(({ name }) => problem[name] !== undefined);
  for (const others of [activeLimits.map(({ name }) => name), []]) {
    for (const { name, measure, label } of activeLimits) {
      const kept = others.filter((other) => other !== name);
      const outcome = solve({ ...withLimits(problem, kept), optimize: measure });
      const limit = problem[name] ?? 0;
      if (outcome.status !== 'optimal' || outcome.value <= limit) continue;
      const under = kept.length === 0 ? '' : ` while ${kept.join(' and ')} hold${kept.length === 1 ? 's' : ''}`;
      return {
        feasible: false,
        because: `${name} is ${limit}, but the minimum achievable ${label}${under} is ${outcome.value}`,
        limit: { name, requested: limit, minimum: outcome.value },
      };
    }
  }
  return { feasible: false, because: 'no strategy meets all limits simultaneously' };
}

/** The problem with only the `kept` limits. */
function withLimits(problem: StrategyProblem, kept: readonly LimitName[]): StrategyProblem {
  const { loadLimit, networkLimit, latencyLimitMs, ...rest } = problem;
  const limits: Pick<StrategyGoal, LimitName> = { loadLimit, networkLimit, latencyLimitMs };
  return { ...rest, ...Object.fromEntries(kept.map((name) => [name, limits[name]])) };
}
