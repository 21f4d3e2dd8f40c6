import { describe, expect, it } from 'vitest';
import { stepBudget } from '../../../kernel/budget.ts';
import { attempt } from '../../../kernel/failure.ts';
import type { Expression, NodeSet } from '../expressions/expression.ts';
import { nodesOf } from '../expressions/expression.ts';
import { intersections } from '../intersections/intersection.ts';
import { createQuorumSystem } from '../quorum-system.ts';
import { countMinimalQuorums, minimalQuorums } from '../quorums/minimal-quorums.ts';
import { resilience } from '../resilience.ts';
import { allMinimalQuorums, range } from '../testdata/brute-force.ts';
import { type ConstructionName, construct, type NamedConstructionRequest } from './constructions.ts';
import { FIELD_ORDERS, finiteField } from './finite-field.ts';

const LARGE_BUDGET = 20_000_000;

interface Metrics {
  readonly nodeCount: number;
  /** Number of minimal quorums, their minimum and maximum size, and resilience. */
  readonly reads: readonly [count: number, smallest: number, largest: number, resilience: number];
  readonly writes: readonly [count: number, smallest: number, largest: number, resilience: number];
}

const symmetric = (nodeCount: number, ...metrics: Metrics['reads']): Metrics => ({
  nodeCount,
  reads: metrics,
  writes: metrics,
});

describe('published results', () => {
  it.each<[NamedConstructionRequest, Metrics]>([
    [{ construction: 'majority', nodeCount: 5 }, symmetric(5, 10, 3, 3, 2)],
    [{ construction: 'majority', nodeCount: 1 }, symmetric(1, 1, 1, 1, 0)],
    [
      { construction: 'read_one_write_all', nodeCount: 3 },
      { nodeCount: 3, reads: [3, 1, 1, 2], writes: [1, 3, 3, 0] },
    ],
    // Gifford 1979, examples 1 and 2.
    [{ construction: 'weighted_voting', votes: [1, 0, 0], shape: [1, 1] }, symmetric(3, 1, 1, 1, 0)],
    [
      { construction: 'weighted_voting', votes: [2, 1, 1], shape: [2, 3] },
      { nodeCount: 3, reads: [2, 1, 2, 1], writes: [2, 2, 2, 0] },
    ],
    [
      { construction: 'weighted_voting', votes: [1, 1, 1], shape: [1, 3] },
      { nodeCount: 3, reads: [3, 1, 1, 2], writes: [1, 3, 3, 0] },
    ],
    // Howard et al. 2016: with an even number of nodes, half of them are enough to replicate.
    [
      { construction: 'flexible_paxos', nodeCount: 4 },
      { nodeCount: 4, reads: [4, 3, 3, 1], writes: [6, 2, 2, 2] },
    ],
    [
      { construction: 'flexible_paxos', nodeCount: 10, shape: [8, 3] },
      { nodeCount: 10, reads: [45, 8, 8, 2], writes: [120, 3, 3, 7] },
    ],
    [
      { construction: 'grid', shape: [3, 3] },
      { nodeCount: 9, reads: [27, 3, 3, 2], writes: [27, 5, 5, 2] },
    ],
    [
      { construction: 'grid', nodeCount: 6 },
      { nodeCount: 6, reads: [9, 2, 2, 2], writes: [6, 4, 4, 1] },
    ],
    // Maekawa 1985: 2 sqrt(n) - 1.
    [{ construction: 'maekawa_grid', shape: [3, 3] }, symmetric(9, 9, 5, 5, 2)],
    [{ construction: 'maekawa_grid', nodeCount: 16 }, symmetric(16, 16, 7, 7, 3)],
    // Agrawal, El Abbadi 1991.
    [{ construction: 'tree', nodeCount: 3 }, symmetric(3, 3, 2, 2, 1)],
    [{ construction: 'tree', nodeCount: 7 }, symmetric(7, 15, 3, 4, 2)],
    // Kumar 1991.
    [{ construction: 'hierarchical', shape: [3, 3] }, symmetric(9, 27, 4, 4, 3)],
    [{ construction: 'hierarchical', nodeCount: 9 }, symmetric(9, 27, 4, 4, 3)],
    // Peleg, Wool 1997.
    [{ construction: 'crumbling_wall', shape: [1, 2, 3] }, symmetric(6, 10, 3, 3, 2)],
    [{ construction: 'crumbling_wall', nodeCount: 6 }, symmetric(6, 10, 3, 3, 2)],
    [{ construction: 'wheel', nodeCount: 6 }, symmetric(6, 6, 2, 5, 1)],
    [{ construction: 'crumbling_wall', shape: [1, 5] }, symmetric(6, 6, 2, 5, 1)],
    // Maekawa 1985; the plane of order 2 is the Fano plane.
    [{ construction: 'projective_plane', nodeCount: 7 }, symmetric(7, 7, 3, 3, 2)],
    [{ construction: 'projective_plane', shape: [3] }, symmetric(13, 13, 4, 4, 3)],
  ])('%o', (request, metrics) => {
    const { nodeCount, reads, writes } = construct(request);
    expect({ nodeCount, reads: metricsOf(reads), writes: metricsOf(writes) }).toEqual(metrics);
  });

  it('grid: a read takes one node per row, a write one full row and one node of every other row', () => {
    const { reads, writes } = construct({ construction: 'grid', shape: [2, 2] });
    expect(allMinimalQuorums(reads, 4)).toEqual([
      [0, 2],
      [0, 3],
      [1, 2],
      [1, 3],
    ]);
    expect(allMinimalQuorums(writes, 4)).toEqual([
      [0, 1, 2],
      [0, 1, 3],
      [0, 2, 3],
      [1, 2, 3],
    ]);
  });

  it('crumbling wall: a quorum is one full row and one node of every row below it', () => {
    const { reads } = construct({ construction: 'crumbling_wall', shape: [1, 2, 2] });
    const expected = [
      [1, 2, 3],
      [1, 2, 4],
      [0, 1, 3],
      [0, 1, 4],
      [0, 2, 3],
      [0, 2, 4],
      [3, 4],
    ];
    expect(new Set(allMinimalQuorums(reads, 5).map(String))).toEqual(new Set(expected.map(String)));
  });
});

describe('every construction', () => {
  const requests: NamedConstructionRequest[] = [
    ...range(12).flatMap((index) =>
      (
        [
          'majority',
          'read_one_write_all',
          'weighted_voting',
          'flexible_paxos',
          'hierarchical',
          'crumbling_wall',
        ] as const
      ).map((construction) => ({ construction, nodeCount: index + 1 })),
    ),
    ...[3, 4, 7, 12].map((nodeCount) => ({ construction: 'wheel' as const, nodeCount })),
    ...[1, 3, 7, 15].map((nodeCount) => ({ construction: 'tree' as const, nodeCount })),
    ...[2, 4, 6, 9, 12, 16].flatMap((nodeCount) =>
      (['grid', 'maekawa_grid'] as const).map((construction) => ({ construction, nodeCount })),
    ),
    ...[2, 3, 4, 5, 7, 8, 9].map((order) => ({ construction: 'projective_plane' as const, shape: [order] })),
  ];

  it.each(requests)('has intersecting read and write quorums, and a size formula: %o', (request) => {
    const { nodeCount, reads, writes, formula } = construct(request);
    const nodes = range(nodeCount).map((index) => ({ id: `n${index}` }));
    const result = intersections(createQuorumSystem({ nodes, reads, writes }), {
      byzantineFaults: 0,
      budget: stepBudget(LARGE_BUDGET),
    });
    expect(result.readWrite.holds).toBe(true);
    if (request.construction !== 'flexible_paxos') expect(result.writeWrite.holds).toBe(true);
    expect(nodesOf(reads).every((index) => index < nodeCount)).toBe(true);
    expect(nodesOf(writes)).toEqual(range(nodeCount));
    expect(formula).not.toBe('');
  });

  it.each([16, 25, 27, 31])('planes of order %i have lines that pairwise share exactly one point', (order) => {
    const { nodeCount, reads } = construct({ construction: 'projective_plane', shape: [order] });
    const lines = minimalQuorums(reads, { limit: 2_000, budget: stepBudget(LARGE_BUDGET) }).quorums.map(
      (line) => new Set(line),
    );
    expect(lines).toHaveLength(nodeCount);
    const sharesOne = (left: ReadonlySet<number>, right: ReadonlySet<number>): boolean =>
      [...left].filter((point) => right.has(point)).length === 1;
    const violations = lines
      .slice(0, 20)
      .flatMap((left) => lines.filter((right) => left !== right && !sharesOne(left, right)));
    expect(violations).toEqual([]);
  });
});

describe('finite fields', () => {
  it.each(FIELD_ORDERS)('of order %i have an inverse for every nonzero element', (order) => {
    const field = finiteField(order);
    for (let element = 1; element < order; element++) {
      const products = range(order).map((other) => field?.multiply(element, other));
      expect(new Set(products).size).toBe(order);
      expect(products).toContain(1);
    }
  });
});

describe('invalid sizes are rejected with a valid alternative', () => {
  it.each<[NamedConstructionRequest, string]>([
    [{ construction: 'weighted_voting', votes: [2, 1, 1], shape: [1, 3] }, '[2,3]'],
    [{ construction: 'weighted_voting', votes: [2, 1, 1], shape: [3, 2] }, '[2,3]'],
    [{ construction: 'weighted_voting', votes: [0, 0] }, 'nodes with at least one vote'],
    [{ construction: 'weighted_voting', votes: [1, 1], shape: [3, 2] }, 'numbers from 1 to 2'],
    [{ construction: 'flexible_paxos', nodeCount: 10, shape: [7, 3] }, '[8,3]'],
    [{ construction: 'flexible_paxos', nodeCount: 3, shape: [4, 1] }, 'sizes from 1 to 3'],
    [{ construction: 'grid', nodeCount: 7 }, '6 nodes (2 x 3) or 8 nodes (2 x 4)'],
    [{ construction: 'grid', nodeCount: 8, shape: [3, 3] }, '9'],
    [{ construction: 'maekawa_grid', shape: [100, 100] }, 'at most 1000 nodes'],
    [{ construction: 'tree', nodeCount: 9 }, '7 or 15 nodes'],
    [{ construction: 'hierarchical', nodeCount: 8, shape: [3, 3] }, '9'],
    [{ construction: 'crumbling_wall', nodeCount: 7, shape: [1, 2, 3] }, '6'],
    [{ construction: 'wheel', nodeCount: 2 }, '3 nodes or more'],
    [{ construction: 'projective_plane', shape: [6] }, `an order of ${FIELD_ORDERS.join(', ')}`],
    [
      { construction: 'projective_plane', nodeCount: 8 },
      `one of ${FIELD_ORDERS.map((q) => q * q + q + 1).join(', ')} nodes`,
    ],
  ])('%o: %s', (request, expected) => {
    expect(attempt(() => construct(request))).toMatchObject({
      ok: false,
      failure: { code: 'quorum/infeasible', expected },
    });
  });

  it.each<ConstructionName>(['majority', 'grid', 'tree', 'hierarchical', 'crumbling_wall', 'wheel', 'flexible_paxos'])(
    '%s requires a node count',
    (construction) => {
      expect(attempt(() => construct({ construction }))).toMatchObject({
        ok: false,
        failure: { code: 'input/missing' },
      });
    },
  );

  it('rejects a shape of the wrong length', () => {
    const result = attempt(() => construct({ construction: 'grid', nodeCount: 9, shape: [3] }));
    expect(result).toMatchObject({ ok: false, failure: { code: 'input/invalid', path: 'shape' } });
  });
});

function metricsOf(expression: Expression): Metrics['reads'] {
  const { quorums, complete } = minimalQuorums(expression, { limit: 10_000, budget: stepBudget(LARGE_BUDGET) });
  expect(complete).toBe(true);
  expect(countMinimalQuorums(expression)).toBe(BigInt(quorums.length));
  const sizes = quorums.map((quorum: NodeSet) => quorum.length);
  const { failures } = resilience(expression, { budget: stepBudget(LARGE_BUDGET) });
  return [quorums.length, Math.min(...sizes), Math.max(...sizes), failures ?? Number.NaN];
}
