import { expect, test } from 'vitest';
import { sumOf } from './balance.ts';
import { isolateTenants, tenantsOf } from './tenants.ts';
import { sampledWorkload, zipfWorkload } from './workload.ts';

test('gives large tenants dedicated partitions in proportion to their load', () => {
  const requests = [
    ...Array.from({ length: 500 }, (_, index) => `acme:${index}`),
    ...Array.from({ length: 120 }, (_, index) => `globex/${index}`),
    ...Array.from({ length: 380 }, (_, index) => `small-${index % 95}:${index}`),
  ];
  const { isolated, others, loads, hashedPeakToMean } = isolateTenants(tenantsOf(sampledWorkload(requests)), 10);
  expect(isolated).toEqual([
    { tenant: 'acme', share: expect.closeTo(0.5, 9) as number, partitions: 5 },
    { tenant: 'globex', share: expect.closeTo(0.12, 9) as number, partitions: 1 },
  ]);
  expect(others).toEqual({ tenants: 95, share: expect.closeTo(0.38, 9) as number, partitions: 4 });
  // With plain hashing, the largest tenant puts half of the load on one partition.
  expect(hashedPeakToMean).toBeGreaterThanOrEqual(5);
  expect(10 * Math.max(...loads)).toBeLessThan(1.5);
});

test('assigns every partition and all load, and is never less balanced than plain hashing', () => {
  for (const exponent of [0, 0.8, 1.2, 2, 4]) {
    for (const partitions of [1, 2, 7, 64]) {
      const plan = isolateTenants(zipfWorkload({ exponent, keys: 50 }), partitions);
      const own = plan.isolated.reduce((sum, tenant) => sum + tenant.partitions, 0);
      expect(own + plan.others.partitions).toBe(partitions);
      expect(plan.loads.length).toBe(partitions);
      expect(sumOf(plan.loads)).toBeCloseTo(1, 9);
      expect(partitions * Math.max(...plan.loads)).toBeLessThanOrEqual(plan.hashedPeakToMean + 1e-9);
    }
  }
});

test('a single tenant gets all partitions', () => {
  const { isolated, others } = isolateTenants(sampledWorkload(['only']), 4);
  expect(isolated).toEqual([{ tenant: 'only', share: 1, partitions: 4 }]);
  expect(others).toEqual({ tenants: 0, share: 0, partitions: 0 });
});
