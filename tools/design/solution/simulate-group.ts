/**
 * Simulates a replica group under each fault scenario: node failures, a partition, clock skew, message reordering, a
 * slow leader, a crash during recovery, and Byzantine nodes if the fault model allows them.
 */
import { plural } from '../../../src/kernel/format.ts';
import { groupClusterConfig } from './group-cluster-config.ts';
import { type Observation, observe } from './observe.ts';
import type { SolveContext } from './plan.ts';
import type { ReplicaGroup } from './replica-group.ts';
import type { ClusterConfig, FaultScenario } from './simulation-request.ts';

/** Keyed by scenario name, such as `2 nodes down` or a value of `OTHER_SCENARIOS`. */
export type GroupObservations = ReadonlyMap<string, Observation>;

export const OTHER_SCENARIOS = {
  clock_skew: 'clock skew',
  message_reordering_and_duplication: 'reordering and duplication',
  slow_leader: 'slow leader',
  crash_during_recovery: 'crash during recovery',
} as const;
export const PARTITION = 'partition';
export const BYZANTINE_NODES = 'Byzantine nodes';

export function nodesDown(count: number): string {
  return `${plural(count, 'node')} down`;
}

/** The numbers of failed replicas to simulate: 0, 1, f, f + 1, and the smallest number that prevents writes. */
export function failureCountsOf({ failures, writeQuorum, replicas }: ReplicaGroup): number[] {
  const counts = [0, 1, failures, failures + 1, replicas - writeQuorum + 1];
  return [...new Set(counts)].filter((down) => down <= replicas).sort((a, b) => a - b);
}

/** Skips scenarios that the simulator does not support or that exceed the budget. */
export function simulateGroup(
  group: ReplicaGroup,
  { budget, progress, isBrief = false }: SolveContext,
): GroupObservations {
  const cluster = isBrief ? undefined : groupClusterConfig(group);
  const observations = new Map<string, Observation>();
  if (cluster === undefined) return observations;
  const scenarios = scenariosOf(group);
  for (const [index, [name, scenario, settings]] of scenarios.entries()) {
    const observation = observe({ ...cluster, settings: { ...cluster.settings, ...settings } }, scenario, budget);
    if (observation !== undefined) observations.set(name, observation);
    progress(index + 1, scenarios.length, `${group.card.name}: ${name}`);
  }
  return observations;
}

type NamedScenario = readonly [name: string, scenario: FaultScenario, settings?: ClusterConfig['settings']];

function scenariosOf(group: ReplicaGroup): NamedScenario[] {
  const { failures, candidate } = group;
  const losses = failureCountsOf(group)
    // Losing a single node matters most if it is the leader.
    .map(
      (count): NamedScenario => [
        nodesDown(count),
        count === 1 ? { kind: 'leader_down' } : { kind: 'nodes_down', count },
      ],
    );
  const byzantineSettings = failures === 0 ? undefined : candidate.byzantineSettings?.(failures);
  return [
    ...losses,
    ...(failures === 0 ? [] : [[PARTITION, { kind: 'partition', count: failures }] as const]),
    [OTHER_SCENARIOS.clock_skew, { kind: 'clock_skew' }],
    [OTHER_SCENARIOS.message_reordering_and_duplication, { kind: 'reordering' }],
    [OTHER_SCENARIOS.slow_leader, { kind: 'slow_leader' }],
    [OTHER_SCENARIOS.crash_during_recovery, { kind: 'crash_during_recovery' }],
    ...(byzantineSettings === undefined
      ? []
      : [[BYZANTINE_NODES, { kind: 'nodes_down', count: 0 }, byzantineSettings] as const]),
  ];
}
