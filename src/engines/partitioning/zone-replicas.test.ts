import fc from 'fast-check';
import { expect, test } from 'vitest';
import { spreadOverZones } from './zone-replicas.ts';

/** Copies in the fullest zone for the best of all choices of nodes. */
function fewestInOneZone(zones: readonly string[], copies: number): number {
  let fewest = Infinity;
  for (let chosen = 0; chosen < 2 ** zones.length; chosen++) {
    const held = zones.filter((_, node) => ((chosen >> node) & 1) === 1);
    if (held.length === copies) fewest = Math.min(fewest, fullestZone(held));
  }
  return fewest;
}

const fullestZone = (held: readonly string[]): number =>
  Math.max(...held.map((zone) => held.filter((other) => other === zone).length));

test('no choice of nodes puts fewer copies into one zone, and the owner keeps the first', () => {
  const zones = fc.array(fc.constantFrom('a', 'b', 'c', 'd'), { minLength: 1, maxLength: 8 });
  fc.assert(
    fc.property(zones, fc.integer({ min: 1, max: 8 }), fc.integer({ min: 0, max: 7 }), (all, wanted, first) => {
      const copies = Math.min(wanted, all.length);
      const order = all.map((_, index) => (index + first) % all.length);
      const chosen = spreadOverZones(order, all, wanted);
      expect(new Set(chosen).size).toBe(copies);
      expect(chosen[0]).toBe(order[0]);
      expect(fullestZone(chosen.map((node) => all[node] as string))).toBe(fewestInOneZone(all, copies));
    }),
    { seed: 23, numRuns: 300 },
  );
});
