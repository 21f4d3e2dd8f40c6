import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import type { Json } from '../../../kernel/canonical-json.ts';
import { orderVersions } from '../versions/order-versions.ts';
import type { Relation } from './clock-kind.ts';

const NODES = ['A', 'B', 'C'];

interface Write {
  readonly node: string;
  /** Positions of the writes that the writer had seen: what all clocks are judged by. */
  readonly seen: ReadonlySet<number>;
  readonly clocks: Readonly<Record<'vector' | 'dotted' | 'history' | 'lamport' | 'hybrid', Json>>;
}

/** Nodes write, or take over all that another one has; wall clocks are up to 20 ms apart. */
function play(moves: readonly (readonly [number, number])[]): Write[] {
  const writes: Write[] = [];
  const nodes = NODES.map(() => ({
    seen: new Set<number>(),
    vector: {} as Record<string, number>,
    lamport: 0,
    hybrid: [0, 0],
  }));
  for (const [time, [at, from]] of moves.entries()) {
    const node = nodes[at];
    const other = nodes[from];
    if (node === undefined || other === undefined) continue;
    if (at !== from) {
      for (const write of other.seen) node.seen.add(write);
      for (const [name, count] of Object.entries(other.vector))
        node.vector[name] = Math.max(node.vector[name] ?? 0, count);
      node.lamport = Math.max(node.lamport, other.lamport);
      node.hybrid = later(node.hybrid, other.hybrid);
      continue;
    }
    const name = NODES[at] ?? '';
    const context = { ...node.vector };
    node.vector[name] = (node.vector[name] ?? 0) + 1;
    node.lamport += 1;
    const physical = time + at * 10;
    node.hybrid = physical > (node.hybrid[0] ?? 0) ? [physical, 0] : [node.hybrid[0] ?? 0, (node.hybrid[1] ?? 0) + 1];
    writes.push({
      node: name,
      seen: new Set(node.seen),
      clocks: {
        vector: { ...node.vector },
        dotted: { dot: [name, node.vector[name]], context },
        history: [...node.seen].map((write) => `w${write}`),
        lamport: node.lamport,
        hybrid: { physical: node.hybrid[0] ?? 0, logical: node.hybrid[1] ?? 0 },
      },
    });
    node.seen.add(writes.length - 1);
  }
  return writes;
}

function later(one: number[], other: number[]): number[] {
  return ((one[0] ?? 0) - (other[0] ?? 0) || (one[1] ?? 0) - (other[1] ?? 0)) >= 0 ? one : other;
}

const moves = fc.array(fc.tuple(fc.nat(2), fc.nat(2)), { minLength: 2, maxLength: 30 });

/** What a relation leaves open. */
const POSSIBLE: Readonly<Record<Relation, readonly string[]>> = {
  before: ['before'],
  after: ['after'],
  concurrent: ['concurrent'],
  equal: [],
  before_or_concurrent: ['before', 'concurrent'],
  after_or_concurrent: ['after', 'concurrent'],
  unknown: [],
};

function expectTrue(writes: readonly Write[], kind: keyof Write['clocks'], title: string): void {
  const versions = writes.map(({ node, clocks }, index) => ({
    id: `w${index}`,
    value: index,
    node,
    clock: clocks[kind],
  }));
  if (versions.length === 0) return;
  const order = orderVersions(versions);
  expect(order.kind?.title).toBe(title);
  for (const [one, { seen }] of writes.entries()) {
    for (const [other, write] of writes.entries()) {
      if (one === other) continue;
      const truth = write.seen.has(one) ? 'before' : seen.has(other) ? 'after' : 'concurrent';
      expect(POSSIBLE[order.relate(one, other)]).toContain(truth);
      if (kind === 'vector' || kind === 'dotted' || kind === 'history') expect(order.relate(one, other)).toBe(truth);
    }
  }
}

test.each([
  ['vector', 'vector clocks'],
  ['dotted', 'dotted version vectors'],
  ['history', 'causal histories'],
  ['lamport', 'Lamport clocks'],
  ['hybrid', 'hybrid logical clocks'],
] as const)('%s clocks say of writes what their writers had seen, or leave it open', (kind, title) => {
  fc.assert(
    fc.property(moves, (played) => expectTrue(play(played), kind, title)),
    { seed: 1, numRuns: 40 },
  );
});

describe('interval tree clocks', () => {
  /** Counts over eighths of the interval, as a tree that is shortened where both halves are alike. */
  const treeOf = (counts: readonly number[]): Json => {
    const base = Math.min(...counts);
    if (counts.every((count) => count === base)) return base;
    const rest = counts.map((count) => count - base);
    return [base, treeOf(rest.slice(0, counts.length / 2)), treeOf(rest.slice(counts.length / 2))];
  };
  const counts = fc.array(fc.nat(2), { minLength: 8, maxLength: 8 });

  test('compare like the functions that they stand for', () => {
    fc.assert(
      fc.property(counts, counts, (one, other) => {
        const versions = [one, other].map((each, index) => ({
          id: `${index}`,
          value: 0,
          clock: [[1, 0], treeOf(each)],
        }));
        const isBelow = one.every((count, at) => count <= (other[at] ?? 0));
        const isAbove = one.every((count, at) => count >= (other[at] ?? 0));
        const expected = isBelow && isAbove ? 'equal' : isBelow ? 'before' : isAbove ? 'after' : 'concurrent';
        expect(orderVersions(versions).relate(0, 1)).toBe(expected);
      }),
      { seed: 1, numRuns: 300 },
    );
  });

  /** One seed forks, both sides have an event, and join. */
  test('are read as the paper writes them', () => {
    const stamps = ['(1, 0)', '((1, 0), (0, 1, 0))', '((0, 1), (0, 0, 1))', '(1, 1)'];
    const order = orderVersions(stamps.map((clock, index) => ({ id: `${index}`, value: index, clock })));
    expect(order.siblings).toEqual([3]);
    expect(order.relate(1, 2)).toBe('concurrent');
  });
});

/** Two clients write through A with the old context {A: 1}. */
test('dotted version vectors keep siblings that plain vectors of the server lose', () => {
  const dotted = [
    { dot: ['A', 2], context: { A: 1 } },
    { dot: ['A', 3], context: { A: 1 } },
  ];
  const relationOf = (clocks: readonly Json[]): Relation =>
    orderVersions(clocks.map((clock, index) => ({ id: `${index}`, value: index, clock }))).relate(0, 1);
  expect(relationOf(dotted)).toBe('concurrent');
  expect(relationOf([{ A: 2 }, { A: 3 }])).toBe('before');
});

test.each<[string, Json, string]>([
  ['pairs', 'A:2, B:1', 'vector clocks'],
  ['pairs in brackets', '[A=2; B=1]', 'vector clocks'],
  ['places', [2, 1, 0], 'vector clocks'],
  ['a number in quotes', '7', 'Lamport clocks'],
  ['time and counter', '1700000000000.3', 'hybrid logical clocks'],
  ['l and c', { l: 10, c: 2 }, 'hybrid logical clocks'],
  ['a dot as text', { dot: 'A:3', context: 'A:1' }, 'dotted version vectors'],
])('a clock written as %s is understood', (_, clock, title) => {
  expect(orderVersions([{ id: 'v1', value: 0, clock }]).kind?.title).toBe(title);
});

test.each<[string, readonly { clock: Json; node?: string }[], string]>([
  ['of different kinds', [{ clock: { A: 1 } }, { clock: 3 }], 'different kinds'],
  ['of no kind', [{ clock: 'yesterday' }], 'not a logical clock'],
  ['without the own node', [{ clock: { A: 1 }, node: 'B' }], 'does not count the node'],
  [
    'that know a write but not what it knew',
    [
      { clock: { A: 1, B: 4 }, node: 'A' },
      { clock: { A: 2, C: 1 }, node: 'C' },
    ],
    'contradict',
  ],
  ['that are the same for two values', [{ clock: { A: 1 } }, { clock: { A: 1 } }], 'same clock'],
  ['that have seen each other', [{ clock: ['v1'] }, { clock: ['v2'] }, { clock: ['v0'] }], 'form a cycle'],
  ['that have seen what is not there', [{ clock: ['v9'] }], 'does not exist'],
])('clocks %s are refused', (_, clocks, message) => {
  expect(() => orderVersions(clocks.map((each, index) => ({ id: `v${index}`, value: index, ...each })))).toThrow(
    message,
  );
});
