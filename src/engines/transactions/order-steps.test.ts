import fc from 'fast-check';
import { expect, test } from 'vitest';
import { attempt } from '../../kernel/failure.ts';
import { orderSteps } from './order-steps.ts';

/** Steps 0 to n - 1 in any order, each after some with a smaller number. */
const acyclic = fc
  .integer({ min: 1, max: 8 })
  .chain((count) =>
    fc.tuple(
      fc.shuffledSubarray([...Array(count).keys()], { minLength: count }),
      fc.array(fc.tuple(fc.nat(count - 1), fc.nat(count - 1)), { maxLength: 12 }),
    ),
  );

test('every step comes after those it depends on, and the order stays as given where it can', () => {
  fc.assert(
    fc.property(acyclic, ([order, pairs]) => {
      const steps = order.map((name) => {
        const before = pairs.flatMap(([a, b]) => (a < b && b === name ? [String(a)] : []));
        return { name: String(name), dependsOn: before };
      });
      const ordered = orderSteps(steps);
      const place = new Map(ordered.map(({ name }, index) => [name, index]));
      expect([...place.keys()].sort()).toEqual(steps.map(({ name }) => name).sort());
      for (const { name, dependsOn } of steps)
        for (const each of dependsOn) expect(place.get(each)).toBeLessThan(place.get(name) ?? 0);
      if (steps.every(({ dependsOn }) => dependsOn.length === 0)) expect(ordered).toEqual(steps);
    }),
    { seed: 5, numRuns: 200 },
  );
});

test('a cycle is named, without the steps that only wait for it', () => {
  const steps = [
    { name: 'waits', dependsOn: ['a'] },
    { name: 'a', dependsOn: ['b'] },
    { name: 'b', dependsOn: ['a'] },
  ];
  expect(attempt(() => orderSteps(steps))).toMatchObject({
    failure: { code: 'input/conflict', received: 'a after b after a' },
  });
});
