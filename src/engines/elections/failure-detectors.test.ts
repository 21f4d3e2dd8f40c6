import { expect, test } from 'vitest';
import { deviationsAtPhi } from '../../catalog/products/akka/akka.ts';
import { createPrng } from '../../kernel/prng.ts';
import { falseSuspicionProbability } from './failure-detectors.ts';
import { roundTrips } from './round-trips.ts';

test.each([1, 3, 8, 12])('at phi %i the logistic tail, as Akka has it, is 10 to the minus phi', (phi) => {
  const y = deviationsAtPhi(phi);
  const e = Math.exp(-y * (1.5976 + 0.070566 * y * y));
  expect(-Math.log10(e / (1 + e))).toBeCloseTo(phi, 9);
});

test('false suspicions are as frequent as in a stream of heartbeats over one connection', () => {
  const trips = roundTrips(20, 200);
  const silence = { heartbeatMs: 50, timeoutMinMs: 100, timeoutMaxMs: 200 };
  const draw = createPrng(11);
  const heartbeats = 400_000;
  let late = 0;
  for (let sent = 0; sent < heartbeats; sent++) {
    const received = trips.sample(draw) / 2;
    const next = silence.heartbeatMs + trips.sample(draw) / 2;
    const timeout = silence.timeoutMinMs + draw.nextFloat() * (silence.timeoutMaxMs - silence.timeoutMinMs);
    if (next > received + timeout) late += 1;
  }
  expect(late / heartbeats / falseSuspicionProbability(silence, trips)).toBeCloseTo(1, 1);
});
