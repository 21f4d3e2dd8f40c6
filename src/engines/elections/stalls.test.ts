import { expect, test } from 'vitest';
import { systemNamed } from '../../catalog/products/catalogue.ts';
import { createPrng } from '../../kernel/prng.ts';
import { roundTrips } from './round-trips.ts';
import { diskSuspicionsPerDay, diskWrites, patienceMs } from './stalls.ts';
import { tuneTimeouts } from './tune.ts';

const NEAR = roundTrips(1, 2);

test('a slow disk costs as many leaders as in a stream of heartbeats that wait for it', () => {
  const silence = { heartbeatMs: 100, timeoutMinMs: 500, timeoutMaxMs: 1000 };
  const disk = diskWrites(300);
  const draw = createPrng(3);
  const heartbeats = 864_000;
  let late = 0;
  for (let sent = 0; sent < heartbeats; sent++) if (disk.sample(draw) > 400) late += 1;
  expect(diskSuspicionsPerDay(silence, { disk }) / late).toBeCloseTo(1, 1);
});

test.each(['raft', 'etcd', 'consul', 'mongodb', 'patroni', 'kubernetes-lease', 'redis-sentinel'])(
  '%s outwaits a pause that it is told of',
  (name) => {
    const tuned = tuneTimeouts(systemNamed(name, 'elections'), NEAR, 3, {}, { pauseMs: 5000 });
    expect(patienceMs(tuned)).toBeGreaterThanOrEqual(5000);
  },
);

/** https://developer.hashicorp.com/consul/docs/install/performance: 1 is for round trips below 50 ms, 5 the default. */
test.each([
  [1, 2, 1],
  [40, 80, 1],
  [60, 90, 5],
  [150, 500, 5],
])('Consul with round trips of %i ms (99%%: %i) gets a multiplier of %i', (medianMs, p99Ms, multiplier) => {
  const { settings } = tuneTimeouts(systemNamed('consul', 'elections'), roundTrips(medianMs, p99Ms), 3);
  expect(settings.values.get('raft_multiplier')).toBe(multiplier);
});
