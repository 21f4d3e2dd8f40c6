import { describe, expect, test } from 'vitest';
import { attempt } from '../../kernel/failure.ts';
import type { NetworkRequest } from '../protocols/kit/conditions.ts';
import { clientDelayOf, delayOf } from './network-delays.ts';
import { DEFAULT_NETWORK } from './request.ts';
import { streamOf } from './run/streams.ts';

const rng = streamOf(3, 'link');

/** The time that a leader waits for its quorum, using the delays of a real run. */
function quorumMs(network: Partial<NetworkRequest>, leader: string, quorum: number): number {
  const { regions = [] } = network;
  const delay = delayOf({ ...DEFAULT_NETWORK, ...network }, regions.length);
  const from = regions.indexOf(leader);
  const roundTripUs = (to: number): number => delay.sampleUs(from, to, rng) + delay.sampleUs(to, from, rng);
  const waits = regions.map((_, to) => (to === from ? 0 : roundTripUs(to) / 1000)).sort((a, b) => a - b);
  return waits[quorum - 1] ?? Number.NaN;
}

describe('between regions, two one-way delays add up to the measured round trip', () => {
  // Computed from the same measurements by another program: the latency of a majority of five, and of all five.
  const regions = ['us-east-1', 'us-west-2', 'eu-west-1', 'ap-northeast-1', 'sa-east-1'];
  test.each([
    ['us-east-1', 72.5, 152.43],
    ['us-west-2', 100.86, 180.28],
    ['eu-west-1', 127.28, 204.43],
    ['ap-northeast-1', 152.42, 267.88],
    ['sa-east-1', 180.28, 267.88],
  ])('with the leader in %s', (leader, majority, all) => {
    // Each direction was measured separately, and delays are rounded to microseconds.
    expect(Math.abs(quorumMs({ regions }, leader, 3) - majority)).toBeLessThan(0.05);
    expect(Math.abs(quorumMs({ regions }, leader, 5) - all)).toBeLessThan(0.05);
  });

  // fantoch_bote/src/lib.rs, tests, at commit aea6e32: round trips floored to integer milliseconds.
  const europe = ['europe-west1', 'europe-west2', 'europe-west3', 'europe-west4', 'europe-west6'];
  test.each([
    ['europe-west1', 7, 8],
    ['europe-west2', 9, 10],
    ['europe-west3', 7, 7],
    ['europe-west4', 7, 7],
    ['europe-west6', 7, 14],
  ])('in Europe, with the leader in %s', (leader, two, three) => {
    const network = { regions: europe, dataset: 'gcp-2020' } as const;
    expect([2, 3].map((quorum) => Math.floor(quorumMs(network, leader, quorum)))).toEqual([two, three]);
  });
});

describe('placement', () => {
  const network: NetworkRequest = { ...DEFAULT_NETWORK, regions: ['us-east-1', 'eu-west-1'], clientOneWayMs: 0.3 };

  test('puts nodes without a region in the first region', () => {
    const delay = delayOf(network, 3);
    expect(delay.sampleUs(1, 2, rng)).toBe(delay.sampleUs(1, 0, rng));
    expect(delay.sampleUs(0, 2, rng)).toBeLessThanOrEqual(300);
  });

  test('assigns clients round-robin to the node regions, or to their own regions', () => {
    const own = clientDelayOf(network, 2, 4);
    expect([0, 1, 2, 3].map((client) => own.sampleUs(client, client % 2, rng) <= 300)).toEqual([
      true,
      true,
      true,
      true,
    ]);
    const far = clientDelayOf({ ...network, clientRegions: ['ap-northeast-1'] }, 2, 4);
    expect(far.sampleUs(0, 0, rng)).toBe(far.sampleUs(3, 0, rng));
    expect(far.sampleUs(0, 0, rng)).toBeGreaterThan(70_000);
  });

  test('without regions, all clients have the same delay', () => {
    expect(clientDelayOf(DEFAULT_NETWORK, 3, 2).sampleUs(1, 2, rng)).toBe(1000);
  });

  test.each([
    ['more regions than nodes', { regions: ['us-east-1', 'eu-west-1'] }, 1, 'input/conflict'],
    ['an unknown region', { regions: ['atlantis'] }, 3, 'input/invalid'],
    ['a region of another dataset', { regions: ['us-east-1'], dataset: 'gcp-2020' as const }, 3, 'input/invalid'],
  ])('rejects %s', (_name, overrides, nodes, code) => {
    expect(attempt(() => delayOf({ ...DEFAULT_NETWORK, ...overrides }, nodes))).toMatchObject({
      ok: false,
      failure: { code, path: 'network.regions' },
    });
  });
});

test.each([
  ['constant', 10, 10],
  ['uniform', 10, 14],
  ['exponential', 10, Number.POSITIVE_INFINITY],
  ['normal', 0, 10 + 6 * 4],
  ['lognormal', 0, Number.POSITIVE_INFINITY],
] as const)('a %s delay stays in its range and is the same on every link', (distribution, min, max) => {
  const delay = delayOf({ ...DEFAULT_NETWORK, distribution, oneWayMs: 10, spreadMs: 4 }, 3);
  for (let sample = 0; sample < 500; sample++) {
    const ms = delay.sampleUs(0, 1, rng) / 1000;
    expect(ms).toBeGreaterThanOrEqual(min);
    expect(ms).toBeLessThanOrEqual(max);
  }
  expect(delay.sampleUs(0, 1, streamOf(9, 'link'))).toBe(delay.sampleUs(2, 0, streamOf(9, 'link')));
});
