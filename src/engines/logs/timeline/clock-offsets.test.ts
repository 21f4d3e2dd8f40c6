import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import type { EventType } from '../event.ts';
import { type ClockOffset, estimateOffsets } from './clock-offsets.ts';
import type { NodeEvent } from './shared-moments.ts';

const BEGIN_MS = Date.UTC(2026, 0, 1);
const HOUR_MS = 3_600_000;

interface Cluster {
  /** What each clock is ahead. */
  readonly offsetsMs: readonly number[];
  /** Seconds between the elections. */
  readonly pausesS: readonly number[];
  /** How long after the election each node hears of the leader. */
  readonly delayMs: (node: number, term: number) => number;
}

/** Every election has another leader, and each node logs it once it knows. */
function elections({ offsetsMs, pausesS, delayMs }: Cluster): readonly NodeEvent[] {
  let trueMs = BEGIN_MS;
  return pausesS.flatMap((pauseS, term) => {
    trueMs += pauseS * 1000;
    const leader = term % offsetsMs.length;
    return offsetsMs.map((offsetMs, node) =>
      told(node, 'leader_elected', trueMs + delayMs(node, term) + offsetMs, { about: leader, term }),
    );
  });
}

function told(
  node: number,
  type: EventType,
  atMs: number,
  { about, term }: { readonly about?: number; readonly term?: number },
): NodeEvent {
  const details = term === undefined ? {} : { term };
  return {
    node,
    atMs,
    about,
    event: { type, system: 'etcd', source: node, writer: 0, line: 1, atMs, details, statement: '' },
  };
}

function estimate(events: readonly NodeEvent[], nodes: number, startedMs?: readonly number[]): readonly ClockOffset[] {
  const clocks = Array.from({ length: nodes }, (_, node) => ({ startedMs: startedMs?.[node], resolutionMs: 1 }));
  return estimateOffsets(events, clocks);
}

/** Offsets are relative, so that they are compared by what lies between two nodes. */
function between(offsets: readonly number[]): readonly number[] {
  return offsets.map((offset) => offset - (offsets[0] as number));
}

test('clocks that are apart by anything are found but for what delays hide', () => {
  const offset = fc.oneof(fc.constant(0), fc.integer({ min: -90_000, max: 90_000 }));
  const cluster = fc.record({
    offsetsMs: fc.array(offset, { minLength: 2, maxLength: 5 }),
    pausesS: fc.array(fc.integer({ min: 15, max: 300 }), { minLength: 4, maxLength: 8 }),
    delays: fc.array(fc.integer({ min: 0, max: 80 }), { minLength: 7, maxLength: 7 }),
  });
  fc.assert(
    fc.property(cluster, ({ offsetsMs, pausesS, delays }) => {
      const delayMs = (node: number, term: number): number => delays[(node * 3 + term) % delays.length] as number;
      const found = estimate(elections({ offsetsMs, pausesS, delayMs }), offsetsMs.length);
      const truth = between(offsetsMs);
      for (const [node, foundMs] of between(found.map(({ offsetMs }) => offsetMs)).entries()) {
        // What is smaller than the tolerance is taken for a delay.
        expect(Math.abs(foundMs - (truth[node] as number))).toBeLessThanOrEqual(280);
      }
    }),
    { seed: 1, numRuns: 300 },
  );
});

describe('no skew is found', () => {
  const inStep = [0, 0, 0];
  const pausesS = [1, 20, 40, 31, 17];

  test('where a node that was cut off learned of two leaders at once', () => {
    const backMs = 200_000;
    const events = elections({ offsetsMs: inStep, pausesS, delayMs: () => 5 }).map((each) => {
      const isLate = each.node === 2 && each.atMs > BEGIN_MS + 30_000;
      return isLate ? { ...each, atMs: BEGIN_MS + backMs } : each;
    });
    expect(estimate(events, 3).map(({ offsetMs }) => offsetMs)).toEqual(inStep);
  });

  test('where nodes saw the same leader at different times, once', () => {
    const events = [
      told(0, 'leader_elected', BEGIN_MS, { about: 0, term: 2 }),
      told(1, 'leader_elected', BEGIN_MS + 8000, { about: 0, term: 2 }),
    ];
    expect(estimate(events, 2).map(({ offsetMs }) => offsetMs)).toEqual([0, 0]);
  });

  test('where both sides of a partition count terms on their own', () => {
    const events = [3, 4, 5, 6].flatMap((term) => [
      told(0, 'election_started', BEGIN_MS + term * 2000, { term }),
      told(1, 'election_started', BEGIN_MS + term * 2000 + 700, { term }),
    ]);
    expect(estimate(events, 2).map(({ offsetMs }) => offsetMs)).toEqual([0, 0]);
  });
});

test('one moment is enough where the starts say the same', () => {
  const offsetsMs = [0, 37_000, -12_000];
  const events = elections({ offsetsMs, pausesS: [3], delayMs: () => 0 });
  const starts = offsetsMs.map((offsetMs, node) => BEGIN_MS + offsetMs + node * 700);
  const found = estimate(events, 3, starts);
  expect(found.map(({ offsetMs }) => offsetMs)).toEqual(offsetsMs);
  expect(found[1]?.uncertaintyMs).toBe(1000);
});

test('whole quarter hours are another time zone', () => {
  const offsetsMs = [0, 5.5 * HOUR_MS, 1200];
  const events = elections({ offsetsMs, pausesS: [3, 30, 30], delayMs: () => 0 });
  expect(estimate(events, 3).map(({ zoneMs }) => zoneMs)).toEqual([0, 5.5 * HOUR_MS, 0]);
});

test('stamps of whole seconds leave half a second open', () => {
  const events = elections({ offsetsMs: [0, 9000], pausesS: [3, 30, 30], delayMs: () => 0 });
  const clocks = [1, 1000].map((resolutionMs) => ({ startedMs: undefined, resolutionMs }));
  expect(estimateOffsets(events, clocks)[1]).toMatchObject({ offsetMs: 9000, uncertaintyMs: 500 });
});
