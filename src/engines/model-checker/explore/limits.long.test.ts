/** Large searches: memory accounting is accurate, and checkpoints lose nothing. */
import { describe, expect, test } from 'vitest';
import { stepBudget } from '../../../kernel/budget.ts';
import type { TransitionSystem } from '../transition-system.ts';
import { ByteReader, ByteWriter } from './checkpoint-codec.ts';
import { DEFAULT_EXPLORATION, Exploration } from './exploration.ts';
import { IterativeDeepening } from './iterative-deepening.ts';
import { ExactSet } from './state-set.ts';

/** A complete binary tree with the nodes 1 to 2^depth - 1, and an edge from every node back to the root. */
function tree(depth: number): TransitionSystem {
  return {
    width: 3,
    initial: (into) => {
      into.copy(Int32Array.of(1, 0, 0), 0);
      into.keep(0);
    },
    expand: (words, at, into) => {
      const node = words[at]!;
      for (const [action, next] of [1, 2 * node, 2 * node + 1].entries()) {
        if (next >= 2 ** depth) continue;
        into.copy(Int32Array.of(next, 1 - next, 0), 0);
        into.keep(action);
      }
    },
    properties: [],
    describeState: () => ({}),
    describeAction: () => ({ text: 'step' }),
  };
}

/** The size of all buffers that are reachable from an object. */
function allocatedBytes(root: object): number {
  const reached = new Set<object>([root]);
  let bytes = 0;
  for (const each of reached) {
    if (each instanceof ArrayBuffer) bytes += each.byteLength;
    const children: unknown[] = ArrayBuffer.isView(each) ? [each.buffer] : Object.values(each);
    for (const child of children) if (typeof child === 'object' && child !== null) reached.add(child);
  }
  return bytes;
}

describe.each([
  { order: 'breadth_first', isExact: false },
  { order: 'breadth_first', isExact: true },
  { order: 'depth_first', isExact: false },
  { order: 'depth_first', isExact: true },
] as const)('%o', (kind) => {
  const options = { ...DEFAULT_EXPLORATION, ...kind };

  test('reports the allocated memory, except for small scratch buffers', () => {
    const search = new Exploration(tree(17), options);
    for (const steps of [1000, 100_000]) {
      search.run(stepBudget(steps));
      const unaccounted = allocatedBytes(search) - search.statistics.bytes;
      expect(unaccounted).toBeGreaterThanOrEqual(0);
      expect(unaccounted).toBeLessThan(10_000);
    }
  });

  test('a search that is saved and restored several times counts every state once', () => {
    let search = new Exploration(tree(15), options);
    let checkpoints = 0;
    for (; !search.run(stepBudget(15_000)); checkpoints++) {
      const writer = new ByteWriter(2 ** 30);
      search.save(writer);
      search = new Exploration(tree(15), options, new ByteReader(writer.written));
    }
    expect(checkpoints).toBeGreaterThan(2);
    expect(search.termination).toEqual({ kind: 'exhausted' });
    expect(search.statistics).toMatchObject({ unique: 2 ** 15 - 1, generated: 2 ** 16 - 2, depth: 15, frontier: 0 });
  });

  test.each([{ statesMax: 1000 }, { bytesMax: 1000 }, { depthMax: 5 }])('%o stops the search', (limit) => {
    const search = new Exploration(tree(13), { ...options, ...limit });
    search.run(stepBudget(1e6));
    expect(search.termination?.kind).toBe('stopped');
  });
});

test('iterative deepening reports the states at its depth limit as unexplored', () => {
  const search = new IterativeDeepening(tree(13), { ...DEFAULT_EXPLORATION, depthMax: 5 });
  search.run(stepBudget(1e6));
  expect(search.termination?.kind).toBe('stopped');
  expect(search.statistics).toMatchObject({ unique: 31, frontier: 16, depth: 5 });
});

test('an exact set finds the id of each state after resizing', () => {
  const set = new ExactSet(2);
  const states = Array.from({ length: 10_000 }, (_, index) => Int32Array.of(index % 100, Math.floor(index / 100)));
  for (const state of states) set.insert(state, 0);
  expect(states.filter((state, index) => set.find(state, 0) !== index)).toEqual([]);
  expect(set.find(Int32Array.of(-1, 0), 0)).toBe(-1);
});
