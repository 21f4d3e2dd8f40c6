import { expect, test } from 'vitest';
import { toolCaller } from '../testdata/tool-caller.ts';
import type { ConflictReport } from './schema.ts';

const { resultOf, failureOf } = toolCaller<ConflictReport>('resolve_conflict');

test('last write wins loses a later write with a lagging clock, and reports the skew', async () => {
  const versions = [
    { id: 'old', value: 'x', clock: { A: 1 }, timestamp: '2026-01-01T00:00:00.200Z' },
    { id: 'new', value: 'y', clock: { A: 1, B: 1 }, timestamp: '2026-01-01T00:00:00.080Z' },
  ];
  const { summary, merged, lost_updates: lost, comparison, evidence } = await resultOf({ versions, strategy: 'LWW' });
  expect(summary).toContain('proves that new came later');
  expect(merged).toBe('x');
  expect(lost).toMatchObject([{ id: 'new', value: 'y' }]);
  expect(comparison).toMatchObject([
    { strategy: 'siblings', merged: 'y', loses: [] },
    { strategy: 'lww', certain: false },
  ]);
  expect(JSON.stringify(evidence)).toContain('at least 120 ms');
});

test('mentions a node that appears in clocks but wrote none of the versions', async () => {
  const versions = [
    { value: 'x', node: 'A', clock: { A: 2, Z: 1 } },
    { value: 'y', node: 'B', clock: { A: 1, B: 1 } },
  ];
  expect((await resultOf({ versions })).assumptions.join()).toContain('also include Z');
});

test('accepts any JSON value and returns it unchanged', async () => {
  const values = [null, false, 3, 'text', [1, ['a']], { deep: { er: [null] } }];
  const versions = values.map((value, index) => ({ value, clock: { [`n${index}`]: 1 } }));
  expect((await resultOf({ versions })).merged).toEqual(values);
});

test('reports event clocks keyed by process name', async () => {
  const { events, causality } = await resultOf({ operations: ['P1 sends m', 'P2 local', 'P2 receives m'] });
  expect(events?.at(-1)).toEqual({ id: 'e3', clock: { P1: 1, P2: 2 }, lamport: 2 });
  expect(causality).toMatchObject({ concurrent_pairs: 1, ordered_pairs: 2 });
});

test("a script reports each replica's value and the merged value for every type", async () => {
  const operations = ['A: add(x)', 'B merges in the state of A', 'A: remove(x)', 'B: add(x)', 'C: add({"y": 1})'];
  const { merged, comparison } = await resultOf({ operations, data_type: '2P-Set' });
  expect(merged).toEqual([{ y: 1 }]);
  expect(comparison?.find(({ strategy }) => strategy === 'or_set')).toMatchObject({
    replicas: { A: [], B: ['x'], C: [{ y: 1 }] },
    merged: ['x', { y: 1 }],
    converges: true,
  });
});

test('operational transformation diverges with three replicas, and both final values are reported', async () => {
  const edits = ['A: insert(2, "x")', 'B: delete(1)', 'C: insert(1, "y")'];
  const operations = ['A: insert(0, "abc")', 'B merges A', 'C merges A', ...edits];
  const { converges, comparison } = await resultOf({ operations, strategy: 'operational transform' });
  expect(converges).toBe(false);
  expect(comparison?.find(({ strategy }) => strategy === 'ot')?.note).toMatch(/end with "ayxc" and "axyc"/);
});

test('refutes a custom merge with two orders that give different results', async () => {
  const { converges, summary } = await resultOf({ operations: ['a + a = a', 'a + b = b', 'b + a = a', 'b + b = b'] });
  expect(converges).toBe(false);
  expect(summary).toContain('a + b = b, but b + a = a');
});

test('steps may be objects', async () => {
  const operations = [
    { replica: 'A', op: 'increment', amount: 2 },
    { replica: 'B', op: 'decrement' },
  ];
  expect((await resultOf({ operations })).merged).toBe(1);
});

test.each<[string, object, object]>([
  ['bare clocks', [{ A: 1 }, { A: 2 }], { v1: { A: '1' }, v2: { A: '2' } }],
  ['field aliases', [{ vector_clock: [1, 0], data: 'x' }], [{ clock: [1, 0], value: 'x' }]],
  ['numeric ids', [{ id: 7, value: 'x' }], [{ id: '7', value: 'x' }]],
  [
    'quoted timestamps',
    [{ value: 'x', timestamp: '1767261600000' }],
    [{ value: 'x', timestamp: '2026-01-01 10:00:00' }],
  ],
])('normalizes %s', async (_, natural, strict) => {
  const [first, second] = await Promise.all([resultOf({ versions: natural }), resultOf({ versions: strict })]);
  expect({ ...first, reproduce: '' }).toEqual({ ...second, reproduce: '' });
});

test('a script may be a single string and use assignments', async () => {
  const { merged } = await resultOf({ operations: 'A: title = one\nB: color = "red"\n' });
  expect(merged).toEqual({ title: 'one', color: 'red' });
});

test('the sub-millisecond and logical parts of a hybrid clock break ties', async () => {
  const nanoseconds = ['1700000000000000100.0000000000', '1700000000000000000.0000000009'];
  for (const [later, earlier] of [nanoseconds, ['1700000000000.3', '1700000000000.1']]) {
    const versions = [
      { value: 'later', clock: later },
      { value: 'earlier', clock: earlier },
    ];
    expect((await resultOf({ versions, strategy: 'lww' })).merged).toBe('later');
  }
});

test.each([
  ['seconds', 1],
  ['milliseconds', 1e3],
  ['microseconds', 1e6],
  ['nanoseconds', 1e9],
])('detects timestamps in %s by their magnitude', async (unit, perSecond) => {
  const versions = [1_700_000_000, 1_700_000_000.04].map((seconds, index) => ({
    value: index,
    timestamp: seconds * perSecond,
  }));
  const certain = async (skewMs: number) => {
    const { comparison, assumptions } = await resultOf({ versions, strategy: 'lww', clock_skew_ms: skewMs });
    expect(assumptions?.some((text) => text.startsWith(`The timestamps are ${unit}`))).toBe(unit !== 'milliseconds');
    return comparison?.find(({ strategy }) => strategy === 'lww')?.certain;
  };
  expect([await certain(39), await certain(41)]).toEqual([true, false]);
});

test('rejects mixed timestamp units and names both', async () => {
  const versions = [
    { value: 1, timestamp: 1_700_000_000_000 },
    { value: 2, timestamp: 1_700_000_000_040_000 },
  ];
  const { message, path } = await failureOf({ versions });
  expect([message, path]).toEqual([
    expect.stringMatching(/versions\[0\].*milliseconds.*microseconds/),
    'versions[1].timestamp',
  ]);
});

test('accepts a hybrid clock in any unit, and rejects a number that lost precision', async () => {
  const inUnit = (physical: (ms: number) => unknown) =>
    [1_700_000_000_000, 1_700_000_000_040].map((ms) => ({ value: ms, clock: { physical: physical(ms), logical: 0 } }));
  for (const physical of [(ms: number) => ms, (ms: number) => ms * 1000, (ms: number) => `${ms}000000`]) {
    const { comparison } = await resultOf({ versions: inUnit(physical), strategy: 'lww', clock_skew_ms: 50 });
    expect(comparison).toContainEqual(expect.objectContaining({ strategy: 'lww', certain: false }));
  }
  expect((await failureOf({ versions: inUnit((ms) => ms * 1e6) })).nextStep).toContain('in quotes');
});

test('states that a counter starts at 0 if the common ancestor is missing', async () => {
  const siblings = [
    { value: 3, clock: { A: 2 } },
    { value: 5, clock: { A: 1, B: 1 } },
  ];
  const alone = await resultOf({ versions: siblings, data_type: 'counter', strategy: 'crdt' });
  expect(alone).toMatchObject({
    merged: 8,
    summary: expect.stringContaining('a counter at 0'),
  });
  const versions = [{ value: 2, clock: { A: 1 } }, ...siblings];
  const { merged, summary } = await resultOf({ versions, data_type: 'counter', strategy: 'crdt' });
  expect(merged).toBe(6);
  expect(summary).not.toContain('a counter at 0');
});

test('the brief format accepts the same strategy aliases as the full format', async () => {
  const versions = [
    { value: ['x'], clock: { A: 1 } },
    { value: ['y'], clock: { B: 1 } },
  ];
  for (const strategy of ['merge', 'union', 'vector_clock']) {
    const { merged } = await resultOf({ versions, strategy });
    expect((await resultOf({ versions, strategy, response_format: 'brief' })).merged).toEqual(merged);
  }
  const operations = ['A: add(x)', 'B: add(y)'];
  const { comparison } = await resultOf({ operations, strategy: 'OR-Set', response_format: 'brief' });
  expect(comparison).toMatchObject([{ strategy: 'or_set', replicas: { A: ['x'], B: ['y'] } }]);
});

test('a brief result for a long event script has the last clock of each process', async () => {
  const operations = ['P1 sends m', ...new Array<string>(40).fill('P2 local'), 'P2 receives m', 'P1 local'];
  const { events } = await resultOf({ operations, response_format: 'brief' });
  expect(events?.map(({ id, clock }) => [id, clock])).toEqual([
    ['e42', { P1: 1, P2: 41 }],
    ['e43', { P1: 2, P2: 0 }],
  ]);
});

test.each<[string, object, string]>([
  ['nothing', {}, 'versions'],
  ['no versions', { versions: [] }, 'versions'],
  ['both versions and operations', { versions: [{ value: 1 }], operations: ['A local'] }, 'operations'],
  ['an unknown strategy', { versions: [{ value: 1 }], strategy: 'coin' }, 'strategy'],
  [
    'a duplicate id',
    {
      versions: [
        { id: 'a', value: 1 },
        { id: 'a', value: 2 },
      ],
    },
    'versions[1].id',
  ],
  [
    'last write wins without timestamps',
    { versions: [{ value: 1, clock: { A: 1 } }], strategy: 'lww' },
    'versions[0].timestamp',
  ],
  ['ten thousand versions', { versions: Array.from({ length: 10_000 }, (_, value) => ({ value })) }, 'versions'],
])('rejects %s with the argument path and a next step', async (_, input, path) => {
  const failure = await failureOf(input);
  expect(failure.code).toMatch(/^input\//);
  expect(failure.path).toBe(path);
  expect(failure.nextStep).toBeTruthy();
});

test('CouchDB prefers a live revision, then the longer history, then the larger hash', async () => {
  const versions = [
    { id: '9-ffff', value: 'short' },
    { id: '10-7c97', value: 'smaller hash' },
    { id: '10-b91b', value: 'winner' },
    { id: '11-aaaa', value: { _deleted: true } },
  ];
  const { merged, lost_updates: lost } = await resultOf({ strategy: 'pouchdb', versions });
  expect(merged).toBe('winner');
  expect(lost?.map(({ because }) => because)).toEqual([
    '10-b91b has the longer history',
    '10-b91b has the larger hash',
    '10-b91b is not deleted',
  ]);
  expect(await failureOf({ strategy: 'couchdb', versions: [{ value: 1 }] })).toMatchObject({ path: 'versions[0].id' });
});

test.each([
  [
    [
      { value: 'b', timestamp: 1 },
      { value: 'a', timestamp: 1 },
    ],
    'depends on the store',
  ],
  [
    [
      { value: { a: 1 }, timestamp: 1 },
      { value: { b: 2 }, timestamp: 2 },
    ],
    'Timestamps per column',
  ],
])('the summary says where stores differ in last write wins: %j', async (versions, expected) => {
  const { summary } = await toolCaller('resolve_conflict').resultOf({ strategy: 'lww', versions });
  expect(summary).toContain(expected);
});

test('the summary for Riak states the setting that keeps siblings', async () => {
  const versions = [{ a: 1 }, { b: 1 }].map((clock, value) => ({ value, clock }));
  const { summary } = await toolCaller('resolve_conflict').resultOf({ strategy: 'riak', versions });
  expect(summary).toContain('allow_mult=true');
});

test.each([
  [null, 'a'],
  ['b', 'a'],
  [10, 9],
  [-1, 9],
  [-1, -2],
  [-2.5, -1.5],
  [true, false],
  ['\u{1F600}', '\uFFFD'],
])('in Cassandra, %j wins a tie with %j', async (winner, loser) => {
  const versions = [winner, loser].map((value) => ({ value, timestamp: 1 }));
  expect((await toolCaller('resolve_conflict').resultOf({ strategy: 'cassandra', versions })).merged).toBe(winner);
});

test('Y.Array inserts the items of an array, so two concurrent moves duplicate the item', async () => {
  const moves = ['A: delete(1)', 'A: insert(0, [2])', 'B: delete(1)', 'B: push([2])'];
  const operations = ['A: insert(0, [1, 2, 3])', 'B merges A', ...moves];
  expect((await resultOf({ operations, data_type: 'Y.Array' })).merged).toEqual([2, 1, 3, 2]);
});

test.each([
  ['B: remove(k)', false],
  ['B: set(k, 3)', true],
])('replica IDs decide between a map write and the concurrent "%s": %s', async (step, isTie) => {
  const operations = ['A: set(k, 1)', 'B merges A', 'A: set(k, 2)', step];
  const { summary, merged } = await resultOf({ operations, data_type: 'yjs map' });
  expect(summary.includes('replica ID')).toBe(isTie);
  expect(merged).toHaveProperty('k');
});

test.each([
  ['automerge', 'B: delete(0)', ['x', 'b']],
  ['automerge', 'B: set(0, y)', [expect.stringMatching(/^[xy]$/), 'b']],
  ['yjs', 'B: set(0, y)', ['x', 'y', 'b']],
])('%s merges a list assignment with the concurrent "%s"', async (strategy, step, expected) => {
  const operations = ['A: insert(0, ["a", "b"])', 'B merges A', 'A: set(0, x)', step];
  const { merged } = await resultOf({ operations, strategy });
  expect(merged).toEqual(expected);
});

test.each([
  ['automerge counter', ['A: increment(1)', 'B: increment(5)', 'B: decrement(2)'], 4],
  ['yjs', ['A: write(x)', 'B merges A', 'B: write(y)'], 'y'],
  ['or_set', ['A: add(x)', 'A: add(y)', 'A: delete(x)'], ['y']],
])('%s runs %j', async (type, operations, merged) => {
  expect((await resultOf({ operations, data_type: type })).merged).toEqual(merged);
});

test.each([
  ['automerge counter', ['A: increment(1.5)'], 'operations'],
  ['text', ['A: insert(0, "abc")', 'A: set(1, x)'], 'data_type'],
])('%s rejects %j', async (type, operations, path) => {
  expect(await failureOf({ operations, data_type: type })).toMatchObject({
    path,
    code: expect.stringMatching(/^input/),
  });
});

test('a list of unquoted items is a list, not text', async () => {
  const { merged } = await resultOf({ data_type: 'rga', operations: ['A: insert(0, [a, b, c])', 'A: delete(1)'] });
  expect(merged).toEqual(['a', 'c']);
});

test('a version that is marked as deleted loses to a live CouchDB revision', async () => {
  const versions = [
    { id: '3-a', deleted: true },
    { id: '2-b', value: 'file', deleted: false },
  ];
  expect((await resultOf({ strategy: 'couchdb', versions })).merged).toBe('file');
});
