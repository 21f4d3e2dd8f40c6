/**
 * What each failure does to a replica group. Its quorums determine whether it continues, the protocol how and why; the
 * results of simulated runs are added at the end.
 */

import type { ScenarioId } from '../../../src/catalog/knowledge/entries.ts';
import { formatNumber, plural } from '../../../src/kernel/format.ts';
import type { DistributedSolution } from '../../../src/runtime/schemas/solution.ts';
import { type GroupTrials, LIARS, lossesOf, nodesDown, OTHER_TRIALS, PARTITION } from './group-trials.ts';
import type { Observation } from './observe.ts';
import { medianOf, whatRunsShowed } from './observed-in-words.ts';
import type { ReplicaGroup } from './replica-group.ts';
import { lastNodes, slownessMs } from './test-bed.ts';

type FailureScenario = DistributedSolution['failure_scenarios'][number];

const OTHERS: readonly (readonly [keyof typeof OTHER_TRIALS, string])[] = [
  ['clock_skew', 'Clocks differ between nodes'],
  ['message_reordering_and_duplication', 'Messages are reordered or duplicated'],
  ['slow_leader', 'The leader is slow but alive'],
  ['crash_during_recovery', 'A node crashes while it recovers'],
];

export function describeScenarios(group: ReplicaGroup, trials: GroupTrials): FailureScenario[] {
  const others = OTHERS.flatMap(([id, scenario]): FailureScenario[] => {
    const known = group.card.behaviors[id];
    if (known === undefined) return [];
    const { behavior, recovery } = known;
    const node = id === 'slow_leader' && group.sizes === undefined ? 'A node is slow but alive' : scenario;
    const seen = trials.get(OTHER_TRIALS[id]);
    const replaced = id === 'slow_leader' ? whetherReplaced(group, seen) : '';
    return [{ scenario: node, behavior: `${behavior}${replaced}${whatRunsShowed(seen)}`, recovery }];
  });
  return [
    ...lossesOf(group).map((down) => nodeLoss(group, down, trials)),
    ...partition(group, trials),
    ...others,
    ...liars(group, trials),
  ];
}

/** Writes faster than the slow leader went through a new one. */
function whetherReplaced({ sizes, noticeMs, replicas }: ReplicaGroup, seen: Observation | undefined): string {
  const slowByMs = slownessMs(noticeMs);
  const tookMs = seen?.runs.flatMap(({ meanwhile }) => meanwhile.map((write) => write.tookMs)) ?? [];
  if (sizes === undefined || replicas === 1 || tookMs.length === 0 || medianOf(tookMs) >= slowByMs) return '';
  return ` With ${slowByMs} ms added to each message its heartbeats came too late, and another node took over.`;
}

export function lossScenario(down: number, nodes: number): string {
  return `${down} of ${plural(nodes, 'node')} down`;
}

/** One side of a partition, by the nodes on it. */
export function sideScenario(count: number, replicas: number): string {
  return `Partition: the side with ${count} of ${plural(replicas, 'node')}`;
}

function nodeLoss(group: ReplicaGroup, down: number, trials: GroupTrials): FailureScenario {
  const { behavior = '', recovery = 'Restart the nodes.' } = group.card.behaviors[scenarioOf(down, group)] ?? {};
  return {
    scenario: lossScenario(down, group.nodes),
    behavior: `${outcome(group, down)} ${behavior}${whatRunsShowed(trials.get(nodesDown(down)))}`,
    recovery,
  };
}

/** Whether writes continue with this many nodes down, and the count that decides it. */
function outcome(group: ReplicaGroup, down: number): string {
  const { nodes, replicas, failures, writeQuorum, sizes } = group;
  if (sizes !== undefined && replicas < nodes) {
    return down <= failures
      ? `Continues: every group of ${replicas} keeps its quorum of ${writeQuorum}.`
      : `Groups with more than ${failures} of their ${replicas} replicas down stop (${formatNumber(Number((100 * shareStopped(group, down)).toPrecision(3)))}% of them if replicas are spread at random); the other groups continue.`;
  }
  const up = nodes - down;
  const needs = sizes === undefined ? `a write needs ${writeQuorum}` : `a quorum needs ${writeQuorum}`;
  if (up < writeQuorum) return `Stops accepting writes: ${up} up, ${needs}.`;
  const isLast = sizes !== undefined && up === writeQuorum && down > 0;
  return `Continues${isLast ? ' with quorum' : ''}: ${up} up, ${needs}.`;
}

/** The chance that more than `failures` of a group's replicas are among the nodes that are down (hypergeometric). */
function shareStopped({ nodes, replicas, failures }: ReplicaGroup, down: number): number {
  let share = 0;
  for (let lost = failures + 1; lost <= Math.min(replicas, down); lost++) {
    share += (binomial(down, lost) * binomial(nodes - down, replicas - lost)) / binomial(nodes, replicas);
  }
  return share;
}

function binomial(n: number, k: number): number {
  if (k < 0 || k > n) return 0;
  let value = 1;
  for (let index = 1; index <= k; index++) value = (value * (n - k + index)) / index;
  return value;
}

function scenarioOf(down: number, { failures }: ReplicaGroup): ScenarioId {
  if (down === 0) return 'none_down';
  if (down > failures) return 'more_than_f_down';
  return down === 1 ? 'one_down' : 'f_down';
}

/** A group splits into a side of f replicas and the rest; without tolerance no side could continue. */
function partition(group: ReplicaGroup, trials: GroupTrials): FailureScenario[] {
  const { card, replicas, failures, sizes, writeQuorum } = group;
  if (failures === 0) return [];
  const cutOff = new Set(lastNodes(failures, replicas));
  const seen = trials.get(PARTITION);
  const { minority_partition: minority, majority_partition: majority } = card.behaviors;
  const side = (count: number, known: typeof minority, isIn: (node: number) => boolean): FailureScenario => {
    const needs = `${sizes === undefined ? 'a write' : 'a quorum'} needs ${writeQuorum}`;
    const goesOn = sizes === undefined ? 'Continues' : 'Continues with quorum';
    const outcomeThere = `${count < writeQuorum ? 'Stops accepting writes' : goesOn}: ${needs}.`;
    const { behavior = '', recovery = 'None needed.' } = known ?? {};
    const name = sideScenario(count, replicas);
    return {
      // With an even number of nodes, both sides may have the same size.
      scenario: count === failures && known === majority ? name.replace('the side', 'the other side') : name,
      behavior: `${outcomeThere} ${behavior}${whatRunsShowed(seen, isIn)}`,
      recovery,
    };
  };
  return [
    side(failures, minority, (node) => cutOff.has(node)),
    side(replicas - failures, majority, (node) => !cutOff.has(node)),
  ];
}

function liars({ card, nodes, failures }: ReplicaGroup, trials: GroupTrials): FailureScenario[] {
  const seen = trials.get(LIARS);
  if (seen === undefined) return [];
  return [
    {
      scenario: `${failures} of ${plural(nodes, 'node')} ${failures === 1 ? 'lies' : 'lie'}`,
      behavior: `Continues: any two quorums of ${card.name} share an honest node, so no two honest nodes decide differently.${whatRunsShowed(seen)}`,
      recovery: 'Replace the nodes that contradicted themselves; their signed messages prove it.',
    },
  ];
}
