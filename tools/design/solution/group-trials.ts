/**
 * The trials of a replica group: nodes down, a partition, clock skew, reordered messages, a slow leader, a crash during
 * recovery, and lying nodes if the fault model allows them.
 */
import { plural } from '../../../src/kernel/format.ts';
import { groupBed } from './group-bed.ts';
import { type Observation, observe } from './observe.ts';
import type { Work } from './plan.ts';
import type { ReplicaGroup } from './replica-group.ts';
import type { TestBed, Trial } from './test-bed.ts';

/** By name: `2 nodes down`, and those of `OTHER_TRIALS`. */
export type GroupTrials = ReadonlyMap<string, Observation>;

export const OTHER_TRIALS = {
  clock_skew: 'clock skew',
  message_reordering_and_duplication: 'reordering and duplication',
  slow_leader: 'slow leader',
  crash_during_recovery: 'crash during recovery',
} as const;
export const PARTITION = 'partition';
export const LIARS = 'lying nodes';

export function nodesDown(count: number): string {
  return `${plural(count, 'node')} down`;
}

/** The numbers of lost nodes to try: none, one, f, f + 1, and the smallest that prevents writes. */
export function lossesOf({ nodes, failures, writeQuorum, replicas }: ReplicaGroup): number[] {
  const counts = [0, 1, failures, failures + 1, ...(replicas < nodes ? [] : [nodes - writeQuorum + 1])];
  return [...new Set(counts)].filter((down) => down <= nodes).sort((a, b) => a - b);
}

/** Skips trials that the simulator cannot run, or for which the budget is too small. */
export function tryGroup(group: ReplicaGroup, { budget, progress, isBrief = false }: Work): GroupTrials {
  const bed = isBrief ? undefined : groupBed(group);
  const seen = new Map<string, Observation>();
  if (bed === undefined) return seen;
  const trials = trialsOf(group, bed);
  for (const [index, [name, trial, settings]] of trials.entries()) {
    const observation = observe({ ...bed, settings: { ...bed.settings, ...settings } }, trial, budget);
    if (observation !== undefined) seen.set(name, observation);
    progress(index + 1, trials.length, `${group.card.name}: ${name}`);
  }
  return seen;
}

type NamedTrial = readonly [name: string, trial: Trial, settings?: TestBed['settings']];

function trialsOf(group: ReplicaGroup, bed: TestBed): NamedTrial[] {
  const { failures, candidate } = group;
  const losses = lossesOf(group)
    .filter((count) => count <= bed.nodes)
    // Losing a single node matters most if it is the leader.
    .map(
      (count): NamedTrial => [nodesDown(count), count === 1 ? { kind: 'leader_down' } : { kind: 'nodes_down', count }],
    );
  const lying = failures === 0 ? undefined : candidate.lying?.(failures);
  return [
    ...losses,
    ...(failures === 0 ? [] : [[PARTITION, { kind: 'partition', count: failures }] as const]),
    [OTHER_TRIALS.clock_skew, { kind: 'clock_skew' }],
    [OTHER_TRIALS.message_reordering_and_duplication, { kind: 'reordering' }],
    [OTHER_TRIALS.slow_leader, { kind: 'slow_leader' }],
    [OTHER_TRIALS.crash_during_recovery, { kind: 'crash_during_recovery' }],
    ...(lying === undefined ? [] : [[LIARS, { kind: 'nodes_down', count: 0 }, lying] as const]),
  ];
}
