/** Combines the shards of a service search. Together they cover its bound only if they divided the same plan. */
import type { CodedRequirement } from '../../kernel/services/coded-verdict.ts';
import type { JobOutcome } from './job-outcome.ts';

export function shardRequirements(outcomes: readonly JobOutcome[]): CodedRequirement[] {
  const plans = new Set(outcomes.filter(({ verdict }) => verdict === 'holds').map(({ search }) => search?.plan));
  return [
    {
      isMet: !plans.has(undefined),
      code: 'shards/incomplete',
      missing: 'The jobs were not the search of a service',
      remedy: 'omit --shards',
    },
    {
      isMet: plans.size <= 1,
      code: 'shards/different_plans',
      missing: `The shards had ${plans.size} different plans, so a schedule may have run in none of them`,
      remedy:
        'give all workers the same code, packages and environment, and make the service send the same statements in every run',
    },
  ];
}

/** Every shard runs the serial orders, which count once here. */
export function coveredByShards(outcomes: readonly JobOutcome[]): string[] {
  return [...new Set(outcomes.flatMap(({ search }) => search?.covered ?? []))].sort();
}

export function describeShardedBound(outcomes: readonly JobOutcome[]): string {
  const { length } = coveredByShards(outcomes);
  const bound = outcomes.some(({ search }) => search?.depth === 'quick')
    ? `the ${length} distinct quick schedules; a full search also covers the other round trips`
    : `all ${length} distinct schedules with at most one preemption or fault`;
  return `The shards had the same plan, and together passed ${bound}.`;
}
