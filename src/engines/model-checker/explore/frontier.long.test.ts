import { describe, expect, it } from 'vitest';
import { createPrng } from '../../../kernel/prng.ts';
import { ChunkedWordArray } from './chunked-word-array.ts';
import { Frontier } from './frontier.ts';

const WIDTH = 2;

describe('the frontier', () => {
  it.each(['first', 'last'] as const)('returns the %s row like an array, across many chunks', (end) => {
    const frontier = new Frontier(WIDTH);
    const rows: number[] = [];
    let mismatches = 0;
    const rng = createPrng(42);
    let next = 1;
    let peak = 0;
    for (let phase = 0; phase < 30; phase++) {
      const pushes = rng.nextInt(6000);
      for (let push = 0; push < pushes; push++) {
        frontier.push(new Int32Array([0, next, -next]), 1);
        rows.push(next++);
      }
      peak = Math.max(peak, rows.length);
      for (let takes = rng.nextInt(Math.min(4500, rows.length + 1)); takes > 0; takes--) {
        const row = (end === 'first' ? rows.shift() : rows.pop()) as number;
        if (end === 'first') frontier.takeFirst();
        else frontier.takeLast();
        const isExpected = frontier.words[frontier.at] === row && frontier.words[frontier.at + 1] === -row;
        if (!isExpected || frontier.count !== rows.length) mismatches += 1;
      }
    }
    expect(mismatches).toBe(0);
    expect(peak).toBeGreaterThan(3 * 4096);
  });

  it('keeps the popped row valid after a push reuses its slot', () => {
    const frontier = new Frontier(1);
    frontier.push(new Int32Array([1]), 0);
    frontier.takeLast();
    frontier.push(new Int32Array([2]), 0);
    expect(frontier.words[frontier.at]).toBe(1);
  });

  it('releases consumed chunks', () => {
    const frontier = new Frontier(1);
    for (let row = 0; row < 100_000; row++) frontier.push(new Int32Array([row]), 0);
    const full = frontier.bytes;
    for (let row = 0; row < 95_000; row++) frontier.takeFirst();
    expect(frontier.bytes).toBeLessThan(full / 8);
  });
});

describe('a chunked word array', () => {
  it('stores pushed words across many chunks', () => {
    const words = new ChunkedWordArray();
    const count = 200_000;
    for (let word = 0; word < count; word++) words.push(word * 3 - 7);
    expect(words.length).toBe(count);
    for (const index of [0, 1, 65_535, 65_536, 131_071, 131_072, count - 1])
      expect(words.at(index)).toBe(index * 3 - 7);
    expect(words.bytes).toBe(4 * 65_536 * 4);
  });
});
