import { expect, test, vi } from 'vitest';
import type { Json } from '../../../kernel/canonical-json.ts';
import type { Row, Testbed } from '../../../kernel/testbed.ts';
import type { Outcome } from '../schedule.ts';
import { action, attempt, planWith } from '../testdata/runs.ts';
import { readOutcome } from './outcome.ts';
import { SerialOutcomes } from './serial-outcomes.ts';
import { markId, type State, stateDifference } from './state-difference.ts';

type Tables = Record<string, Row[]>;
const NOW = 1_800_000_000_000;
const uuid = (digit: number): string => `${digit}2345678-1234-1234-1234-123456789abc`;
const PLAN = planWith({ actions: ['A', 'B'].map((actor) => action(actor, { path: `/${uuid(9)}` })) });

/** The key `-name` has the removed rows of a table. */
function outcome(data: Tables, fields: Partial<Outcome> = {}): Outcome {
  const tables = ['shop_orders', 'users', 'entries', 't'].map((name) => {
    const serials = { id: `${name}.id`, parent: 'shop_orders.id' };
    return [
      name,
      { rows: data[name] ?? [], removed: data[`-${name}`] ?? [], generated: ['id', 'parent', 'at', 'ref'], serials },
    ];
  });
  return { tables: Object.fromEntries(tables), entries: [], successes: { A: 1, B: 1 }, wallMs: NOW, ...fields };
}
const withKey = (key: string, value: Json, expires = false): Outcome =>
  outcome({}, { entries: [{ view: 'quorate.kv', key, value, expires }] });
const none = async (): Promise<Outcome[]> => [];
const rowsOf = async (serial: Outcome, run: Outcome, repeated = serial) =>
  (await new SerialOutcomes(PLAN, [serial], [repeated]).judge(run, none))?.rows;

test.each<[string, Json, Json, boolean]>([
  ['n', 100_000_010, 100_000_005, false],
  ['n', '12345678901234567890', '12345678901234567891', false],
  ['n', 0.123456789012, 0.123456789013, false],
  ['n', NOW - 8 * 86_400_000, NOW, false],
  ['n', NOW + 401 * 86_400_000, NOW, false],
  ['n', NOW - 6 * 86_400_000, NOW + 399 * 86_400_000, true],
  ['n', NOW / 1_000 + 0.25, NOW * 1_000, true],
  ['n', `${NOW}-10`, `${NOW}000000-1`, true],
  ['n', 'on 2026-01-01T10:00:00.1', 'on 2027-02-02 11:11:11', true],
  ['n', `by ${uuid(1)}:12`, 'by AbCdEfGhijklmnop', true],
  ['n', 'paymentWasSettled', 'paymentWasRefused', false],
  ['n', 'PAYMENT_WAS_SETTLED', 'PAYMENT_WAS_REFUSED', false],
  ['n', 'api_1', 'api_22', true],
  ['n', '{"a":1,"b":2}', '{"b":2,"a":1}', true],
  ['n', { [uuid(1)]: 1, [uuid(2)]: 2 }, { [uuid(3)]: 2, [uuid(4)]: 1 }, true],
  ['n', { [uuid(1)]: 1, [uuid(2)]: 2 }, { [uuid(3)]: 1 }, false],
  ['n', [1, 2], [2, 1], false],
  ['n', uuid(9), uuid(1), false],
  ['at', '10:00', '11:00', true],
  ['at', '10:00', null, false],
  ['ref', uuid(1), uuid(2), true],
  ['ref', uuid(9), uuid(2), false],
  ['parent', 1, 2, false],
])('%s: %j equals %j: %s', async (column, a, b, isEqual) => {
  expect((await rowsOf(outcome({ t: [{ [column]: a }] }), outcome({ t: [{ [column]: b }] }))) === undefined).toBe(
    isEqual,
  );
});

test.each<[(id: number) => Row, boolean]>([
  [(id) => ({ parent: id }), true],
  [(id) => ({ order_id: id }), true],
  [(id) => ({ entry: id }), true],
  [(id) => ({ objectId: id }), true],
  [(id) => ({ payload: { order: id } }), true],
  [(id) => ({ args: [id] }), true],
  [(id) => ({ text: `Order #${id} is paid` }), true],
  [(id) => ({ ref: uuid(id % 10) }), true],
  [(id) => ({ cart_id: uuid(id % 10) }), true],
  [(id) => ({ user_id: id }), false],
  [(id) => ({ count: id }), false],
  [(id) => ({ text: `seat ${id}` }), false],
])('%s holds ids that may be renamed: %s', async (rowOf, isRenamed) => {
  const state = (ids: number[], references = ids): Outcome => {
    const rows = ids.map((id) => ({ id }));
    return outcome({ shop_orders: rows, entries: rows, t: references.map(rowOf) });
  };
  expect((await rowsOf(state([11, 12]), state([12, 13]))) === undefined).toBe(isRenamed);
  expect(await rowsOf(state([11, 12]), state([11, 12], [11, 11]))).toBeDefined();
});

test('the comparison of ids agrees with brute force on all small states', () => {
  const ids = [0, 1, 2];
  const edges = ids.flatMap((a) => ids.map((b) => [a, b]));
  const graphs = edges.flatMap((first, index) => edges.slice(index).map((second) => [first, second]));
  const canonical = (graph: number[][]): string | undefined =>
    ['012', '021', '102', '120', '201', '210']
      .map((names) =>
        graph
          .map((edge) => edge.map((id) => names[id]).join(''))
          .sort()
          .join(),
      )
      .sort()[0];
  const state = (graph: number[][]): State => ({
    added: graph.map((edge) => edge.map((id) => markId('t', String(id))).join()),
    removed: [],
  });
  const wrong = graphs.flatMap((a) =>
    graphs.filter((b) => (stateDifference(state(a), state(b)).extra.length === 0) !== (canonical(a) === canonical(b))),
  );
  expect(wrong).toEqual([]);
});

test('seeded rows keep their ids, and a new time alone is no change', async () => {
  const seed = { id: 1, n: 0, at: 'old' };
  const updated = (n: number): Outcome => outcome({ t: [{ ...seed, n, at: 'new' }], '-t': [seed] });
  expect(await rowsOf(updated(0), outcome({}))).toBeUndefined();
  expect(await rowsOf(updated(2), outcome({}))).toEqual([
    'only in this run: t {"id":"1","n":"0","at":"?"}',
    'only in the closest serial order: t {"id":"1","n":"2","at":"?"}',
  ]);
});

test('observed variation masks one field, and not its neighbors', async () => {
  const state = (pid: number, n: number): Outcome => outcome({ t: [{ data: { pid, n }, sent: NOW + pid }] });
  const serial = new SerialOutcomes(PLAN, [state(1, 2)], [state(7, 2)]);
  expect([[...serial.normalizer.unstable], [...serial.normalizer.unixTimes]]).toEqual([['t.data.pid'], ['t.sent']]);
  expect(await serial.judge(state(9, 2), none)).toBeUndefined();
  expect(await serial.judge(state(9, 1), none)).toMatchObject({
    check: 'The final state matches no serial order',
    when: 'serial',
  });
});

test('keys are compared without the order of lists, and random keys by their values', async () => {
  expect(await rowsOf(withKey('k', ['a', 'b']), withKey('k', ['b', 'a']))).toBeUndefined();
  expect(await rowsOf(withKey('k', ['a']), withKey('k', ['a', 'a']))).toEqual([
    'only in this run: quorate.kv {"key":"k","value":"a"}',
  ]);
  expect(await rowsOf(withKey('x', 2), withKey('z', 2), withKey('y', 2))).toBeUndefined();
  expect(await rowsOf(withKey('x', 2), withKey('z', 1), withKey('y', 2))).toHaveLength(2);
});

test.each([
  ['k', 1, []],
  ['other', 2, []],
  ['k', 2, ['k']],
])('the expiring key %s with %i is doubtful: %j', async (key, value, expected) => {
  const serial = new SerialOutcomes(PLAN, [withKey('k', 1, true)], []);
  expect(await serial.judge(withKey(key, value, true), none)).toBeUndefined();
  expect([...serial.doubtfulKeys]).toEqual(expected);
});

test('a refused request must leave no effect', async () => {
  const state = (charges: number, A: number, B: number): Outcome =>
    outcome({ t: Array(charges).fill({}) }, { successes: { A, B } });
  const serial = new SerialOutcomes(PLAN, [state(9, 1, 1), state(2, 1, 1)], []);
  const runOnly = vi.fn(async () => [state(1, 0, 1)]);
  expect(await serial.judge(state(2, 1, 1), runOnly)).toBeUndefined();
  expect(await serial.judge(state(1, 0, 1), runOnly)).toBeUndefined();
  expect((await serial.judge(state(2, 0, 1), runOnly))?.check).toMatch(/of the requests that succeeded$/);
  expect(runOnly.mock.calls).toEqual([[{ A: 0, B: 1 }]]);
  expect(await serial.judge(state(2, 1, 0), async () => [state(0, 0, 0)])).toBeUndefined();
  expect(serial).toMatchObject({ compared: 3, skipped: 1 });
  expect(await rowsOf(state(1, 1, 0), state(1, 0, 1))).toBeUndefined();
  expect(await rowsOf(state(1, 1, 0), state(1, 1, 1))).toEqual([
    'only in this run: successful request {"actor":"A or B"}',
  ]);
});

test('an outcome has the calls with an effect, the keys and the successes', async () => {
  const call = { stub: 'api', method: 'POST', path: '/v1/orders/12' };
  const testbed = {
    spec: PLAN.testbed,
    calls: () => [call, { ...call, replayed: true }, { ...call, method: 'GET' }],
    changes: async () => ({}),
    views: async () => ({
      kv: [
        { key: 'k', json: 1, ttl_ms: null },
        { key: 'e', json: 2, ttl_ms: 5 },
      ],
    }),
    wallMs: () => NOW,
  } as unknown as Testbed;
  expect(await readOutcome(PLAN, testbed, [attempt('A', 200), attempt('B', 422)])).toEqual({
    tables: { 'quorate.calls': { rows: [{ call: 'api POST /v1/orders/?' }], removed: [], generated: [] } },
    entries: [...withKey('k', 1).entries, ...withKey('e', 2, true).entries],
    successes: { A: 1, B: 0 },
    wallMs: NOW,
  });
});
