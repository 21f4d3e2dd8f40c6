/**
 * Compares balance and movement with external values: from papers where cited, otherwise from an independent simulation
 * with different hash functions (10 or 100 nodes; 100,000 keys for movement).
 */
import { expect, test } from 'vitest';
import { sumOf } from './balance.ts';
import { createPlacement } from './create-placement.ts';
import { keySpaceOf } from './key-space.ts';
import { keyTable } from './keys.ts';
import { type Movement, movementBetween } from './movement.ts';
import { type PlacementNode, type PlacementSettings, placeAll } from './placement.ts';

const nodesOf = (count: number, prefix = 'node'): PlacementNode[] =>
  Array.from({ length: count }, (_, index) => ({ id: `${prefix}-${index}`, weight: 1 }));

/** The cv of each of several rings with different node names. */
function cvsOf(virtualNodes: number, rings: number): number[] {
  return Array.from({ length: rings }, (_, ring) => {
    return keySpaceOf(createPlacement('consistent_hash', nodesOf(10, `ring-${ring}`), { virtualNodes })).cv;
  });
}

test.each([
  [1, 0.903],
  [10, 0.282],
  [16, 0.232],
  [40, 0.147],
  [100, 0.0926],
  [160, 0.075],
  [256, 0.0592],
  [1000, 0.0285],
])('10 nodes with %i points each have a cv of %f', (virtualNodes, measured) => {
  const rings = virtualNodes > 200 ? 20 : 60;
  const cvs = cvsOf(virtualNodes, rings);
  const mean = sumOf(cvs) / rings;
  const deviation = Math.sqrt(sumOf(cvs.map((cv) => (cv - mean) ** 2)) / (rings - 1));
  // 95% confidence interval for the difference between two means of equal sample size.
  expect(Math.abs(mean - measured)).toBeLessThan(1.96 * deviation * Math.sqrt(2 / rings));
});

const KEYS = keyTable(Array.from({ length: 100_000 }, (_, index) => `k${index}`));

function moved(algorithm: string, from: number, to: number, settings: PlacementSettings = {}): Movement {
  const placed = (count: number) => {
    const nodes = nodesOf(count);
    return { nodes, owners: placeAll(createPlacement(algorithm, nodes, settings), KEYS) };
  };
  return movementBetween(placed(from), placed(to));
}

/**
 * Tolerances at 95% confidence for the difference of two measurements: ring-to-ring variation of a new node's share,
 * and sampling error.
 */
const ringTolerance = (virtualNodes: number): number => (1.96 * Math.SQRT2 * (1 / 11)) / Math.sqrt(virtualNodes);
const SAMPLING_TOLERANCE = 1.96 * Math.SQRT2 * Math.sqrt((0.0909 * 0.9091) / KEYS.count);

test.each([
  { algorithm: 'modulo', measured: 0.908, within: SAMPLING_TOLERANCE },
  { algorithm: 'consistent_hash', virtualNodes: 16, measured: 0.087, within: ringTolerance(16) },
  { algorithm: 'consistent_hash', virtualNodes: 1000, measured: 0.0903, within: ringTolerance(1000) },
  { algorithm: 'jump_consistent_hash', measured: 0.0919, within: SAMPLING_TOLERANCE },
  { algorithm: 'rendezvous', measured: 0.0905, within: SAMPLING_TOLERANCE },
])('$algorithm moves $measured of the keys to an eleventh node', ({ algorithm, measured, within, virtualNodes }) => {
  const { fraction, needless, ideal } = moved(algorithm, 10, 11, { virtualNodes });
  expect(Math.abs(fraction - measured)).toBeLessThan(within);
  expect(ideal).toBeCloseTo(1 / 11, 12);
  expect(needless > 0).toBe(algorithm === 'modulo');
});

test('jump hash moves a sixth of the keys when going from 10 to 12 buckets', () => {
  expect(Math.abs(moved('jump_consistent_hash', 10, 12).fraction - 0.1662)).toBeLessThan(1.4 * SAMPLING_TOLERANCE);
});

test('a Maglev table is balanced to within one slot and moves close to the minimum', () => {
  const slots = (nodes: readonly PlacementNode[]) => {
    const { table = [] } = createPlacement('envoy_maglev_table', nodes);
    return { nodes, owners: Uint32Array.from(table) };
  };
  const ten = slots(nodesOf(10));
  const counts = nodesOf(10).map((_, node) => ten.owners.filter((owner) => owner === node).length);
  expect([Math.min(...counts), Math.max(...counts)]).toEqual([6553, 6554]);
  expect(movementBetween(ten, slots(nodesOf(11))).fraction).toBeCloseTo(0.0932, 2);
  const { needless } = movementBetween(ten, slots(nodesOf(10).slice(1)));
  expect(needless).toBeGreaterThan(0);
  expect(needless).toBeLessThan(0.01);
});

/** V. Mirrokni, M. Thorup, M. Zadimoghaddam, "Consistent Hashing with Bounded Loads", SODA 2018. */
test('bounded loads stay within their slack', () => {
  const { peakToMean } = keySpaceOf(
    createPlacement('bounded_loads', nodesOf(10), { loadSlack: 0.1, virtualNodes: 16 }),
  );
  expect(peakToMean).toBeLessThanOrEqual(1.1001);
});

/**
 * B. Appleton, M. O'Reilly, "Multi-probe consistent hashing", 2015: 21 probes give 1.05; an independent simulation gave
 * 1.067.
 */
test('21 probes bring the peak load close to 1.05 times the mean', () => {
  const peaks = Array.from({ length: 6 }, (_, ring) => {
    return keySpaceOf(createPlacement('multi_probe', nodesOf(10, `ring-${ring}`), { probes: 21 })).peakToMean;
  });
  expect(sumOf(peaks) / peaks.length).toBeLessThan(1.08);
});
