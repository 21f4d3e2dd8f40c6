/**
 * Describes the effect of each failure on a replica group. The quorums determine whether the group stays available, the
 * protocol card explains why, and the simulation results are appended.
 */

import type { ScenarioId } from '../../../src/catalog/knowledge/entries.ts';
import { plural } from '../../../src/kernel/format.ts';
import type { SolutionResult } from '../../../src/runtime/schemas/solution.ts';
import { describeRuns } from './describe-results.ts';
import type { ReplicaGroup } from './replica-group.ts';
import {
  BYZANTINE_NODES,
  failureCountsOf,
  type GroupObservations,
  nodesDown,
  OTHER_SCENARIOS,
  PARTITION,
} from './simulate-group.ts';
import { lastNodes } from './simulation-request.ts';

type FailureScenario = SolutionResult['failure_scenarios'][number];

const OTHERS: readonly (readonly [keyof typeof OTHER_SCENARIOS, string])[] = [
  ['clock_skew', 'Clocks differ between nodes'],
  ['message_reordering_and_duplication', 'Messages are reordered or duplicated'],
  ['slow_leader', 'The leader is slow but alive'],
  ['crash_during_recovery', 'A node crashes while it recovers'],
];

export function describeScenarios(group: ReplicaGroup, observations: GroupObservations): FailureScenario[] {
  const others = OTHERS.flatMap(([id, scenario]): FailureScenario[] => {
    const cardBehavior = group.card.behaviors[id];
    if (cardBehavior === undefined) return [];
    const { behavior, recovery } = cardBehavior;
    const name = id === 'slow_leader' && group.sizes === undefined ? 'A node is slow but alive' : scenario;
    return [
      { scenario: name, behavior: `${behavior}${describeRuns(observations.get(OTHER_SCENARIOS[id]))}`, recovery },
    ];
  });
  return [
    ...failureCountsOf(group).map((down) => nodeLoss(group, down, observations)),
    ...partition(group, observations),
    ...others,
    ...byzantineScenarios(group, observations),
  ];
}

/** A group on some of the nodes is described by its own replicas, because the other groups may be unaffected. */
function formatMembers(nodes: number, replicas: number): string {
  return replicas < nodes ? `a key’s ${plural(replicas, 'replica')}` : plural(nodes, 'node');
}

export function lossScenario(down: number, nodes: number, replicas = nodes): string {
  return `${down} of ${formatMembers(nodes, replicas)} down`;
}

/** Names one side of a partition by its size. */
export function sideScenario(count: number, nodes: number, replicas: number, side = 'the side'): string {
  return `Partition: ${side} with ${count} of ${formatMembers(nodes, replicas)}`;
}

function nodeLoss(group: ReplicaGroup, down: number, observations: GroupObservations): FailureScenario {
  const { card, nodes, replicas } = group;
  const { behavior, recovery = 'Restart the nodes.' } = card.behaviors[scenarioOf(down, group)] ?? {};
  const outcome = outcomeOf(group, replicas - down, `${replicas - down} up, `);
  const explanation = behavior === undefined || down === replicas ? '' : ` ${behavior}`;
  return {
    scenario: lossScenario(down, nodes, replicas),
    outcome,
    behavior: `${outcome}${explanation}${describeRuns(observations.get(nodesDown(down)))}`,
    recovery,
  };
}

/** States whether writes continue on `up` connected replicas, and how many they need. */
function outcomeOf({ nodes, replicas, writeQuorum, sizes, isSticky }: ReplicaGroup, up: number, count = ''): string {
  const needs = `${count}${sizes === undefined ? 'a write' : 'a quorum'} needs ${writeQuorum}`;
  if (up < writeQuorum)
    return `Stops accepting writes${replicas < nodes ? ' to the keys of these replicas' : ''}: ${needs}.`;
  if (up === replicas) return `Continues: ${needs}.`;
  if (isSticky) return `Continues only for the clients of these replicas: ${needs}.`;
  return `Continues${sizes !== undefined && up === writeQuorum ? ' with quorum' : ''}: ${needs}.`;
}

function scenarioOf(down: number, { failures }: ReplicaGroup): ScenarioId {
  if (down === 0) return 'none_down';
  if (down > failures) return 'more_than_f_down';
  return down === 1 ? 'one_down' : 'f_down';
}

/** Splits the group into f replicas and the rest. Omitted if f = 0, since neither side could continue. */
function partition(group: ReplicaGroup, observations: GroupObservations): FailureScenario[] {
  const { card, nodes, replicas, failures } = group;
  if (failures === 0) return [];
  const minorityNodes = new Set(lastNodes(failures, replicas));
  const observation = observations.get(PARTITION);
  const { minority_partition: minority, majority_partition: majority } = card.behaviors;
  const side = (count: number, cardBehavior: typeof minority, isIn: (node: number) => boolean): FailureScenario => {
    const sideOutcome = outcomeOf(group, count);
    const { behavior = '', recovery = 'None needed.' } = cardBehavior ?? {};
    return {
      // With an even number of nodes, both sides may have the same size.
      scenario: sideScenario(
        count,
        nodes,
        replicas,
        count === failures && cardBehavior === majority ? 'the other side' : undefined,
      ),
      outcome: sideOutcome,
      behavior: `${sideOutcome} ${behavior}${describeRuns(observation, isIn)}`,
      recovery,
    };
  };
  return [
    side(failures, minority, (node) => minorityNodes.has(node)),
    side(replicas - failures, majority, (node) => !minorityNodes.has(node)),
  ];
}

function byzantineScenarios(
  { card, nodes, replicas, failures }: ReplicaGroup,
  observations: GroupObservations,
): FailureScenario[] {
  const observation = observations.get(BYZANTINE_NODES);
  if (observation === undefined) return [];
  return [
    {
      scenario: `${failures} of ${formatMembers(nodes, replicas)} ${failures === 1 ? 'is' : 'are'} Byzantine`,
      behavior: `Continues: any two quorums of ${card.name} share an honest node, so no two honest nodes decide differently.${describeRuns(observation)}`,
      recovery: 'Replace the nodes that equivocated; their signed messages are the proof.',
    },
  ];
}
