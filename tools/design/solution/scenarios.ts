/**
 * Describes the effect of each failure on a replica group. The quorums determine whether the group stays available, the
 * protocol card explains why, and the simulation results are appended.
 */

import type { ScenarioId } from '../../../src/catalog/knowledge/entries.ts';
import { formatNumber, plural } from '../../../src/kernel/format.ts';
import type { SolutionResult } from '../../../src/runtime/schemas/solution.ts';
import { describeRuns, medianOf } from './describe-results.ts';
import type { Observation } from './observe.ts';
import type { ReplicaGroup } from './replica-group.ts';
import {
  BYZANTINE_NODES,
  failureCountsOf,
  type GroupObservations,
  nodesDown,
  OTHER_SCENARIOS,
  PARTITION,
} from './simulate-group.ts';
import { lastNodes, slowNodeDelayMs } from './simulation-request.ts';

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
    const observation = observations.get(OTHER_SCENARIOS[id]);
    const failoverNote = id === 'slow_leader' ? describeFailover(group, observation) : '';
    return [{ scenario: name, behavior: `${behavior}${failoverNote}${describeRuns(observation)}`, recovery }];
  });
  return [
    ...failureCountsOf(group).map((down) => nodeLoss(group, down, observations)),
    ...partition(group, observations),
    ...others,
    ...byzantineScenarios(group, observations),
  ];
}

/** Writes that beat the slow leader's delay must have gone through a new leader. */
function describeFailover({ sizes, noticeMs, replicas }: ReplicaGroup, observation: Observation | undefined): string {
  const slowByMs = slowNodeDelayMs(noticeMs);
  const latencyMs =
    observation?.runs.flatMap(({ writesDuringFault }) => writesDuringFault.map((write) => write.latencyMs)) ?? [];
  if (sizes === undefined || replicas === 1 || latencyMs.length === 0 || medianOf(latencyMs) >= slowByMs) return '';
  return ` With ${slowByMs} ms added to each message its heartbeats came too late, and another node took over.`;
}

export function lossScenario(down: number, nodes: number): string {
  return `${down} of ${plural(nodes, 'node')} down`;
}

/** Names one side of a partition by its size. */
export function sideScenario(count: number, replicas: number, side = 'the side'): string {
  return `Partition: ${side} with ${count} of ${plural(replicas, 'node')}`;
}

function nodeLoss(group: ReplicaGroup, down: number, observations: GroupObservations): FailureScenario {
  const { behavior = '', recovery = 'Restart the nodes.' } = group.card.behaviors[scenarioOf(down, group)] ?? {};
  return {
    scenario: lossScenario(down, group.nodes),
    outcome: outcome(group, down),
    behavior: `${outcome(group, down)} ${behavior}${describeRuns(observations.get(nodesDown(down)))}`,
    recovery,
  };
}

/** States whether writes continue with `down` nodes down, with the number of live nodes and the number required. */
function outcome(group: ReplicaGroup, down: number): string {
  const { nodes, replicas, failures, writeQuorum, sizes } = group;
  if (sizes !== undefined && replicas < nodes) {
    return down <= failures
      ? `Continues: every group of ${replicas} keeps its quorum of ${writeQuorum}.`
      : `Groups with more than ${failures} of their ${replicas} replicas down stop (${formatNumber(Number((100 * unavailableGroupFraction(group, down)).toPrecision(3)))}% of them if replicas are spread at random); the other groups continue.`;
  }
  const up = nodes - down;
  const needs = sizes === undefined ? `a write needs ${writeQuorum}` : `a quorum needs ${writeQuorum}`;
  if (up < writeQuorum) return `Stops accepting writes: ${up} up, ${needs}.`;
  const isLast = sizes !== undefined && up === writeQuorum && down > 0;
  return `Continues${isLast ? ' with quorum' : ''}: ${up} up, ${needs}.`;
}

/** The chance that more than `failures` of a group's replicas are among the nodes that are down (hypergeometric). */
function unavailableGroupFraction({ nodes, replicas, failures }: ReplicaGroup, down: number): number {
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

/** Splits the group into f replicas and the rest. Omitted if f = 0, since neither side could continue. */
function partition(group: ReplicaGroup, observations: GroupObservations): FailureScenario[] {
  const { card, replicas, failures, sizes, writeQuorum } = group;
  if (failures === 0) return [];
  const minorityNodes = new Set(lastNodes(failures, replicas));
  const observation = observations.get(PARTITION);
  const { minority_partition: minority, majority_partition: majority } = card.behaviors;
  const side = (count: number, cardBehavior: typeof minority, isIn: (node: number) => boolean): FailureScenario => {
    const needs = `${sizes === undefined ? 'a write' : 'a quorum'} needs ${writeQuorum}`;
    const continues = sizes === undefined ? 'Continues' : 'Continues with quorum';
    const sideOutcome = `${count < writeQuorum ? 'Stops accepting writes' : continues}: ${needs}.`;
    const { behavior = '', recovery = 'None needed.' } = cardBehavior ?? {};
    return {
      // With an even number of nodes, both sides may have the same size.
      scenario: sideScenario(
        count,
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
  { card, nodes, failures }: ReplicaGroup,
  observations: GroupObservations,
): FailureScenario[] {
  const observation = observations.get(BYZANTINE_NODES);
  if (observation === undefined) return [];
  return [
    {
      scenario: `${failures} of ${plural(nodes, 'node')} ${failures === 1 ? 'is' : 'are'} Byzantine`,
      behavior: `Continues: any two quorums of ${card.name} share an honest node, so no two honest nodes decide differently.${describeRuns(observation)}`,
      recovery: 'Replace the nodes that equivocated; their signed messages are the proof.',
    },
  ];
}
