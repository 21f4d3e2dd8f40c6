import { describe, expect, it, vi } from 'vitest';
import { createPrng } from '../../../kernel/prng.ts';
import { hashWords } from './hash-words.ts';
import { ExactSet, FingerprintSet } from './state-set.ts';

const WIDTH = 3;

/** Random rows over a small range, so that duplicates are common. */
function randomRows(count: number): Int32Array {
  const rng = createPrng(42);
  return Int32Array.from({ length: count * WIDTH }, () => rng.nextInt(40) - 20);
}

describe.each([
  ['fingerprints', () => new FingerprintSet(WIDTH, true)],
  ['exact states', () => new ExactSet(WIDTH)],
] as const)('a set of %s', (_, make) => {
  it('numbers states in insertion order and finds them after resizing', () => {
    const set = make();
    const rows = randomRows(60_000);
    const numbers = new Map<string, number>();
    const inserted: number[] = [];
    const expected: number[] = [];
    for (let at = 0; at < rows.length; at += WIDTH) {
      const key = rows.subarray(at, at + WIDTH).join();
      expected.push(numbers.has(key) ? -1 : numbers.size);
      inserted.push(set.insert(rows, at));
      if (!numbers.has(key)) numbers.set(key, numbers.size);
    }
    let mismatches = 0;
    for (let at = 0; at < rows.length; at += WIDTH)
      if (set.find(rows, at) !== numbers.get(rows.subarray(at, at + WIDTH).join())) mismatches += 1;
    expect(mismatches).toBe(0);
    expect(inserted.findIndex((number, at) => number !== expected[at])).toBe(-1);
    expect(set.count).toBe(numbers.size);
    expect(set.count).toBeGreaterThan(30_000);
  });

  it('reports its memory usage', () => {
    const set = make();
    const before = set.bytes;
    const rows = randomRows(20_000);
    for (let at = 0; at < rows.length; at += WIDTH) set.insert(rows, at);
    expect(set.bytes).toBeGreaterThan(before);
  });
});

/** Loads the sets with a mock hash that returns zero for every row while `collides.all` is set. */
async function importWithCollidingHash() {
  const collides = { all: true };
  const hash: typeof hashWords = (words, at, width, lanes) =>
    collides.all ? lanes.fill(0) : hashWords(words, at, width, lanes);
  vi.resetModules();
  vi.doMock('./hash-words.ts', () => ({ hashWords: hash }));
  const sets = await import('./state-set.ts');
  vi.doUnmock('./hash-words.ts');
  vi.resetModules();
  return { ...sets, collides };
}

describe('a zero fingerprint, which collides with the free-slot marker', () => {
  it('is stored like any other fingerprint', async () => {
    const { FingerprintSet: Colliding, collides } = await importWithCollidingHash();
    const set = new Colliding(1, true);
    expect(set.insert(new Int32Array([1]), 0)).toBe(0);
    expect(set.insert(new Int32Array([2]), 0)).toBe(-1);
    expect(set.find(new Int32Array([2]), 0)).toBe(0);
    collides.all = false;
    for (let word = 0; word < 10_000; word++) set.insert(new Int32Array([word]), 0);
    expect(set.count).toBe(10_001);
    collides.all = true;
    expect(set.insert(new Int32Array([3]), 0)).toBe(-1);
  });

  it('does not merge distinct states in an exact set', async () => {
    const { ExactSet: Colliding } = await importWithCollidingHash();
    const set = new Colliding(1);
    expect([1, 2, 1, 3].map((word) => set.insert(new Int32Array([word]), 0))).toEqual([0, 1, -1, 2]);
    expect(set.find(new Int32Array([4]), 0)).toBe(-1);
  });
});

describe('the hash', () => {
  const ROWS = 200;

  it('flips each output bit for about half of the single-bit input changes (avalanche)', () => {
    const rng = createPrng(42);
    const width = 4;
    const flips = new Float64Array(64);
    let trials = 0;
    for (let row = 0; row < ROWS; row++) {
      const words = Int32Array.from({ length: width }, () => rng.nextInt(2 ** 31));
      const before = lanesOf(words);
      for (let bit = 0; bit < 32 * width; bit++) {
        const flipped = words.slice();
        flipped[bit >> 5] = flipped[bit >> 5]! ^ (1 << (bit & 31));
        const after = lanesOf(flipped);
        for (let out = 0; out < 64; out++) {
          const differs = before[out >> 5]! ^ after[out >> 5]!;
          flips[out] = flips[out]! + ((differs >>> (out & 31)) & 1);
        }
        trials += 1;
      }
    }
    for (const count of flips) {
      expect(count / trials).toBeGreaterThan(0.4);
      expect(count / trials).toBeLessThan(0.6);
    }
  });

  it('has few collisions in each lane on small, similar rows', () => {
    const seen = [new Set<number>(), new Set<number>()];
    const rows = 100_000;
    for (let row = 0; row < rows; row++) {
      const lanes = lanesOf(Int32Array.from([row % 64, (row >> 6) % 64, row >> 12, 0]));
      for (const [lane, values] of seen.entries()) values.add(lanes[lane]!);
    }
    // 100,000 random 32-bit values have about one collision.
    for (const values of seen) expect(rows - values.size).toBeLessThan(10);
  });

  it('depends on the order and the number of words', () => {
    const of = (...words: number[]): string => lanesOf(Int32Array.from(words)).join();
    expect(new Set([of(1, 2), of(2, 1), of(1, 2, 0), of(0, 1, 2), of(0), of(0, 0)]).size).toBe(6);
  });
});

function lanesOf(words: Int32Array): Int32Array {
  const lanes = new Int32Array(2);
  hashWords(words, 0, words.length, lanes);
  return lanes;
}
