import { expect, test } from 'vitest';
import { stepBudget } from '../../../kernel/budget.ts';
import type { Fault } from '../../protocols/kit/fault.ts';
import type { Trace, TraceEvent } from '../trace.ts';
import type { RunOptions } from './options.ts';
import { run } from './run.ts';
import { bellDefinition } from './testdata/bell-protocol.ts';

const CONSTANT = { sampleUs: () => 10_000 };

function traceOf(options: Partial<RunOptions>, networkOverrides: Partial<RunOptions['network']> = {}): Trace {
  const { trace } = run({
    definition: bellDefinition,
    config: { nodes: 3, intervalMs: 100 },
    replicaCount: 3,
    seed: 1,
    durationMs: 1050,
    settleMs: 0,
    network: {
      delay: CONSTANT,
      lossProbability: 0,
      duplicationProbability: 0,
      reorderingProbability: 0,
      reorderingMs: 0,
      fifo: false,
      payloadBytes: 100,
      ...networkOverrides,
    },
    disk: { writeMinMs: 0, writeMaxMs: 0 },
    clients: {
      count: 0,
      delay: CONSTANT,
      thinkMs: 100,
      readFraction: 0,
      keys: 1,
      zipf: 0,
      retry: { timeoutMs: 100, attempts: 3, initialDelayMs: 10, maxDelayMs: 100, multiplier: 2, jitter: 0 },
    },
    faults: [],
    stopAtViolation: false,
    traceEventsMax: 10_000,
    budget: stepBudget(1e9),
    ...options,
  });
  if (trace === undefined) throw new Error('nothing was recorded');
  return trace;
}

function eventsOf<Kind extends TraceEvent['kind']>(trace: Trace, kind: Kind): (TraceEvent & { readonly kind: Kind })[] {
  return trace.events.filter((event): event is TraceEvent & { readonly kind: Kind } => event.kind === kind);
}

/** n2 forgets a ring that it confirmed, which violates the invariant at 545 ms. */
const EARLY_ACK: Partial<RunOptions> = {
  config: { nodes: 3, intervalMs: 100, acksEarly: true },
  disk: { writeMinMs: 50, writeMaxMs: 50 },
  faults: [{ kind: 'crash', nodes: [1], atMs: 540, untilMs: 545, losesDisk: false, tornWrite: false }],
};

test('a duplicate has the id of its original, and all other ids are unique', () => {
  const messages = eventsOf(traceOf({ durationMs: 20_000 }, { duplicationProbability: 0.3 }), 'message');
  const copies = new Map<number, typeof messages>();
  for (const message of messages) copies.set(message.id, [...(copies.get(message.id) ?? []), message]);
  expect(new Set([...copies.values()].map(({ length }) => length))).toEqual(new Set([1, 2]));
  for (const [original, duplicate] of copies.values()) {
    if (original === undefined || duplicate === undefined) continue;
    const { deliveredUs: first = 0, lostBecause: _, ...rest } = original;
    const { deliveredUs: second = Number.POSITIVE_INFINITY, lostBecause: __, ...same } = duplicate;
    expect(same).toEqual(rest);
    expect(second).toBeGreaterThanOrEqual(first);
  }
});

test('over the limit, keeps the first events and every violation', () => {
  const full = traceOf(EARLY_ACK);
  const short = traceOf({ ...EARLY_ACK, traceEventsMax: 10 });
  const [violation] = eventsOf(full, 'violation');
  expect(violation).toBeDefined();
  expect(short.events).toEqual([...full.events.slice(0, 10), violation]);
  expect(short.omitted).toBe(full.events.length - 11);
});

test('with stopAtViolation, keeps the last events', () => {
  const full = traceOf({ ...EARLY_ACK, stopAtViolation: true });
  const short = traceOf({ ...EARLY_ACK, stopAtViolation: true, traceEventsMax: 10 });
  expect(full.events.length).toBeGreaterThan(50);
  expect(short.events).toHaveLength(11);
  expect(short.events).toEqual(full.events.slice(-11));
  expect(short.omitted).toBe(full.events.length - 11);
  expect(short.events.at(-1)?.kind).toBe('violation');
});

test('records faults with their affected nodes and a description, ending no later than the fault phase', () => {
  const faults: Fault[] = [
    { kind: 'partition', nodes: ['leader'], direction: 'both', atMs: 100, untilMs: 5000 },
    { kind: 'pause', nodes: [2], atMs: 300 },
    { kind: 'pause', nodes: [1], atMs: 400, untilMs: 500 },
  ];
  const recorded = eventsOf(traceOf({ faults, settleMs: 1000, durationMs: 1000 }), 'fault');
  expect(recorded.map(({ untilUs }) => untilUs)).toEqual([1_000_000, 1_000_000, 500_000]);
  const [affected] = recorded[0]?.nodes ?? [];
  expect(recorded[0]?.text).toBe(`n${(affected ?? 9) + 1} partitioned from 100 to 1000 ms`);
  expect(recorded[1]?.text).toBe('n3 paused from 300 to 1000 ms');
});

test('a permanent crash has no end time, and a crash of a crashed node is not recorded', () => {
  const crash = { kind: 'crash', nodes: [1], losesDisk: false, tornWrite: false } as const;
  const faults: Fault[] = [
    { ...crash, atMs: 200 },
    { ...crash, atMs: 300, untilMs: 400 },
  ];
  const trace = traceOf({ faults });
  expect(eventsOf(trace, 'fault')).toEqual([
    { kind: 'fault', atUs: 200_000, fault: 'crash', nodes: [1], text: 'n2 down from 200 ms on' },
  ]);
  expect(eventsOf(trace, 'up')).toEqual([]);
});

test('records an up event before the first state after a restart, but not for initial starts', () => {
  const trace = traceOf(EARLY_ACK);
  expect(eventsOf(trace, 'down')).toEqual([{ kind: 'down', atUs: 540_000, node: 1 }]);
  expect(eventsOf(trace, 'up')).toEqual([{ kind: 'up', atUs: 545_000, node: 1 }]);
  const up = trace.events.findIndex(({ kind }) => kind === 'up');
  expect(trace.events[up + 1]).toMatchObject({ kind: 'state', node: 1, atUs: 545_000, cause: 'starts' });
});

test('records the fate of each message', () => {
  const crash = { kind: 'crash', nodes: [1], losesDisk: false, tornWrite: false } as const;
  const partition = { kind: 'partition', nodes: [2], direction: 'both', atMs: 150 } as const;
  const trace = traceOf({ faults: [{ ...crash, atMs: 205, untilMs: 215 }, partition], durationMs: 305 });
  const ends = eventsOf(trace, 'message').map(({ atUs, from, to, deliveredUs, lostBecause }) => [
    atUs / 1000,
    `${from}-${to}`,
    lostBecause ?? (deliveredUs ?? 0) / 1000,
  ]);
  expect(ends).toEqual([
    [100, '0-1', 110],
    [100, '0-2', 110],
    [110, '1-0', 120],
    [110, '2-0', 120],
    [200, '0-1', 'down'],
    [200, '0-2', 'partition'],
    [300, '0-1', 'unfinished'],
    [300, '0-2', 'partition'],
  ]);
});
