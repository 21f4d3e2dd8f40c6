import { expect, test } from 'vitest';
import { createPrng } from '../../../kernel/prng.ts';
import { FAULT_KINDS } from './kinds.ts';
import { durationOf, durationToFit, planFaults } from './schedule.ts';

test.each([true, false])(
  'every kind is scheduled within the duration from durationToFit (requested: %s)',
  (isRequested) => {
    const rng = createPrng(1);
    for (let round = 0; round < 300; round++) {
      const kinds = Array.from({ length: 1 + rng.nextInt(6) }, () => FAULT_KINDS[rng.nextInt(9)] ?? 'cut');
      const durationMs = durationToFit(kinds, isRequested) + (round % 2) * rng.nextInt(20_000);
      const planned = planFaults(kinds, durationMs, isRequested);
      expect(new Set(planned.map(({ kind }) => kind))).toEqual(new Set(kinds));
      for (const [index, { afterMs }] of planned.entries()) {
        expect(afterMs).toBeGreaterThanOrEqual(durationOf(planned.slice(0, index)));
      }
    }
  },
);

test('leader churn leaves time for other kinds only if they were requested', () => {
  const kinds = ['succession', 'pause', 'cut'] as const;
  expect(planFaults(kinds, 15_150, false)).toEqual([{ kind: 'succession', afterMs: 500, forMs: 13_850 }]);
  expect(durationToFit(kinds, true)).toBe(15_150);
  expect(planFaults(kinds, 15_150, true)).toEqual([
    { kind: 'succession', afterMs: 500, forMs: 7_000 },
    { kind: 'pause', afterMs: 8_300, forMs: 1_750 },
    { kind: 'cut', afterMs: 10_850, forMs: 3_500 },
  ]);
});

test('a kind that is repeated after all have run needs no further time', () => {
  expect(durationToFit(['kill', 'pause', 'kill'], true)).toBe(durationToFit(['kill', 'pause'], true));
});
