import { expect, test } from 'vitest';
import { deviationsAtPhi } from '../../catalog/products/akka/akka.ts';
import { createPrng } from '../../kernel/prng.ts';
import { falseSuspicionProbability } from './failure-detectors.ts';
import { roundTrips } from './round-trips.ts';

test.each([1, 3, 8, 12])('at phi %i, Akka’s logistic tail approximation equals 10^-phi', (phi) => {
  const y = deviationsAtPhi(phi);
  const e = Math.exp(-y * (1.5976 + 0.070566 * y * y));
  expect(-Math.log10(e / (1 + e))).toBeCloseTo(phi, 9);
});

test('the false suspicion rate matches a simulated heartbeat stream over one connection', () => {
  const trips = roundTrips(20, 200);
  const timing = { heartbeatMs: 50, timeoutMinMs: 100, timeoutMaxMs: 200 };
  const rng = createPrng(11);
  const heartbeats = 400_000;
  let late = 0;
  for (let sent = 0; sent < heartbeats; sent++) {
    const received = trips.sample(rng) / 2;
    const next = timing.heartbeatMs + trips.sample(rng) / 2;
    const timeout = timing.timeoutMinMs + rng.nextFloat() * (timing.timeoutMaxMs - timing.timeoutMinMs);
    if (next > received + timeout) late += 1;
  }
  expect(late / heartbeats / falseSuspicionProbability(timing, trips)).toBeCloseTo(1, 1);
});
