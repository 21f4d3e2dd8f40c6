/** Compares the engine with enumeration on random clusters of up to seven nodes. */
import { expect, test } from 'vitest';
import { stepBudget } from '../../kernel/budget.ts';
import { createPrng, type Prng } from '../../kernel/prng.ts';
import { isSatisfied } from '../quorum/expressions/expression.ts';
import { type Cluster, type Condition, EFFECTS, type NodeState } from './cluster.ts';
import { createLossEvaluator, currentRisk, failureDomains, isOutage } from './impact.ts';
import { quorumExpression } from './quorum-expression.ts';
import { planRestart } from './restart-batches.ts';
import { fewestBatches, groupsOn, hasEffect, stops, subsets } from './testdata/brute-force.ts';

const STEPS = 1_000_000;

function randomCondition(prng: Prng, all: readonly number[], isHealthy: boolean): Condition {
  const chosen = EFFECTS.filter(() => prng.nextInt(3) === 0);
  const effects = chosen.length === 0 ? (['stops_reads', 'stops_writes'] as const) : chosen;
  if (prng.nextInt(3) === 0) {
    const zones = all.map(() => prng.nextInt(3));
    const domains = [0, 1, 2]
      .map((zone) => all.filter((node) => zones[node] === zone))
      .filter(({ length }) => length > 0);
    const replicas = 1 + prng.nextInt(all.length);
    const nodes = all.filter(() => isHealthy || prng.nextInt(12) > 0);
    return { effects, nodes, needed: 1 + prng.nextInt(Math.ceil(replicas * 0.6)), placement: { replicas, domains } };
  }
  const first = prng.nextInt(all.length);
  const nodes = all.filter((node) => node === first || prng.nextInt(2) === 0);
  const weights = prng.nextInt(4) === 0 ? nodes.map(() => 1 + prng.nextInt(3)) : undefined;
  const votes = weights?.reduce((sum, weight) => sum + weight, 0) ?? nodes.length;
  return { effects, nodes, weights, needed: Math.max(1, votes - 1 - prng.nextInt(2)) };
}

function randomCluster(seed: number, isHealthy = false): Cluster {
  const prng = createPrng(seed);
  const all = Array.from({ length: 3 + prng.nextInt(5) }, (_, index) => index);
  const state = (): NodeState => (isHealthy ? 'up' : ((['down', 'unknown'] as const)[prng.nextInt(16)] ?? 'up'));
  return {
    nodes: all.map((node) => ({
      name: `n${node}`,
      role: '',
      state: state(),
      zone: ['a', 'b', 'a', 'b', 'c'][prng.nextInt(6)],
    })),
    groups: Array.from({ length: 1 + prng.nextInt(4) }, (_, index) => ({
      name: `g${index}`,
      kind: 'group',
      missingReplicas: 0,
      conditions: Array.from({ length: 1 + prng.nextInt(2) }, () => randomCondition(prng, all, isHealthy)),
    })),
    isIncomplete: false,
  };
}

const SEEDS = Array.from({ length: 300 }, (_, seed) => seed);
const inState = ({ nodes }: Cluster, ...states: NodeState[]): number[] =>
  nodes.flatMap(({ state }, node) => (states.includes(state) ? [node] : []));

test('the margin is one less than the smallest set of failures that stops a group', () => {
  for (const cluster of SEEDS.map((seed) => randomCluster(seed))) {
    const down = inState(cluster, 'down');
    const fatal = subsets(inState(cluster, 'up', 'unknown')).filter((lost) =>
      cluster.groups.some((group) => stops(group, [...down, ...lost])),
    );
    if (fatal.length > 0) expect(currentRisk(cluster).margin).toBe(Math.min(...fatal.map(({ length }) => length)) - 1);
  }
});

test('a loss has the enumerated effects, and is safe only if no unknown state or zone could make it stop a group', () => {
  const outcomes = new Set<string>();
  for (const cluster of SEEDS.map((seed) => randomCluster(seed))) {
    const evaluate = createLossEvaluator(cluster);
    const [down, unknown] = [inState(cluster, 'down'), inState(cluster, 'unknown')];
    for (const { nodes, unplaced } of [...failureDomains(cluster, 'node'), ...failureDomains(cluster, 'zone')]) {
      const { outcome, groups } = evaluate(nodes, unplaced);
      const expected = EFFECTS.map((effect) =>
        groupsOn(cluster, nodes).flatMap((group) =>
          hasEffect(group, effect, [...down, ...nodes]) ? [group.name] : [],
        ),
      );
      expect(EFFECTS.map((effect) => groups[effect].map(({ name }) => name))).toEqual(expected);
      const suspects = [...nodes, ...unplaced];
      const mayStop = groupsOn(cluster, suspects).some((group) => stops(group, [...down, ...unknown, ...suspects]));
      if (!isOutage(outcome))
        expect(outcome === 'unknown').toBe(mayStop || suspects.some((node) => unknown.includes(node)));
      outcomes.add(outcome);
    }
  }
  expect(outcomes.size).toBe(EFFECTS.length + 2);
});

test('the restart plan is safe, covers every node that can restart, and has the fewest batches', () => {
  const counts = new Set<number>();
  for (const cluster of SEEDS.map((seed) => randomCluster(seed))) {
    const unavailable = inState(cluster, 'down', 'unknown');
    const dependsOn = (batch: readonly number[]) =>
      cluster.groups.filter(({ conditions }) =>
        conditions.some(
          ({ effects, nodes }) =>
            effects.some((effect) => effect.startsWith('stops')) && nodes.some((node) => batch.includes(node)),
        ),
      );
    const isSafe = (batch: readonly number[]): boolean =>
      !dependsOn(batch).some((group) => stops(group, [...unavailable, ...batch]));
    const restartable = inState(cluster, 'up').filter((node) => isSafe([node]));
    const { batches, lowerBound } = planRestart(cluster, stepBudget(STEPS));
    const fewest = fewestBatches(restartable, isSafe);
    expect([batches.flat().sort((a, b) => a - b), batches.length, lowerBound]).toEqual([restartable, fewest, fewest]);
    expect(batches.every(isSafe)).toBe(true);
    const hurried = planRestart(cluster, stepBudget(0));
    expect([hurried.batches.every(isSafe), hurried.lowerBound <= fewest]).toEqual([true, true]);
    counts.add(fewest);
  }
  expect(counts.size).toBeGreaterThan(5);
});

test('an odd cycle needs three batches, which only the search proves', () => {
  const ring = [0, 1, 2, 3, 4];
  const cluster: Cluster = {
    nodes: ring.map((node) => ({ name: `n${node}`, role: '', state: 'up' })),
    groups: ring.map((node) => ({
      name: `g${node}`,
      kind: 'group',
      missingReplicas: 0,
      conditions: [{ effects: ['stops_writes'], nodes: [node, (node + 1) % 5], needed: 1 }],
    })),
    isIncomplete: false,
  };
  const plans = [0, STEPS].map((steps) => planRestart(cluster, stepBudget(steps)));
  expect(plans.map(({ batches, lowerBound }) => [batches.length, lowerBound])).toEqual([
    [3, 2],
    [3, 3],
  ]);
});

test('the quorum expression accepts exactly the sets of nodes that keep every group writable', () => {
  for (const { nodes, groups } of SEEDS.map((seed) => randomCluster(seed, true))) {
    if (!groups.some(({ conditions }) => conditions.some(({ effects }) => effects.includes('stops_writes')))) continue;
    const expression = quorumExpression(groups, 'stops_writes');
    const wrong = subsets([...nodes.keys()]).filter(
      (lost) =>
        isSatisfied(expression, (node) => !lost.includes(node)) ===
        groups.some((group) => hasEffect(group, 'stops_writes', lost)),
    );
    expect(wrong).toEqual([]);
  }
});
