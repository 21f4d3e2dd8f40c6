import { expect, test } from 'vitest';
import { createPrng } from '../../../kernel/prng.ts';
import { ConfigurationSet } from './configuration-set.ts';

test.each([[[0, 0]], [[0b0111, 0]], [[0b0011, 0b1010]]])(
  'the set keeps exactly the undominated rows when the open operations are %j',
  (open) => {
    const rng = createPrng(1);
    const set = new ConfigurationSet(2, Int32Array.from(open));
    // `a` dominates `b` if they differ only in open operations that `b` has used up.
    const dominates = (a: readonly number[], b: readonly number[]): boolean =>
      a[0] === b[0] && open.every((bits, word) => (a[word + 1]! | (b[word + 1]! & bits)) === b[word + 1]);
    for (let round = 0; round < 3; round++) {
      set.clear();
      let expected: number[][] = [];
      for (let index = 0; index < 500; index++) {
        const row = [rng.nextInt(3), rng.nextInt(16), rng.nextInt(16)];
        const isNew = !expected.some((other) => dominates(other, row));
        if (isNew) expected = [...expected.filter((other) => !dominates(row, other)), row];
        expect(set.add(Int32Array.from(row))).toBe(isNew);
      }
      const rows = Array.from({ length: set.count }, (_, index) => [...set.rows.subarray(3 * index, 3 * index + 3)]);
      expect(rows.filter(([state]) => state! >= 0)).toEqual(expected);
    }
  },
);
