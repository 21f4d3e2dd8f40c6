import { createHash } from 'node:crypto';
import { expect, test } from 'vitest';
import { fingerprint, type Json } from '../../../kernel/canonical-json.ts';
import type { Row } from '../../../kernel/services/testbed.ts';
import { type Delta, type Item, type Outcome, RESPONSES, type StoredData } from '../model/outcome.ts';
import type { ServiceSchedule } from '../model/schedule.ts';
import { attempt, planWith, runWith } from '../testdata/runs.ts';
import { noteOf } from './notes.ts';
import { outcomeOf } from './read-outcome.ts';
import { type Sample, SerialOutcomes, type SharedVariation } from './serial-outcomes.ts';
import { markId, stateDifference } from './state-difference.ts';

const START_MS = 1_800_000_000_000;
const DAY_MS = 86_400_000;
const PLAN = planWith();
const SETUP = {};

/** The key `-name` has the removed rows of a table, and `~key` the value of an expiring key. */
type Data = Record<string, Row[]>;
type Reply = readonly [status: number, body: Json, writes: number];
/** `run` counts the runs, and stands for randomness. `n` is the number of requests that take effect. */
type Model = (inputs: { run: number; now: number; n: number }) => Data;

const OK: Reply = [200, null, 1];
const token = (run: number): string => fingerprint(run);
const iso = (ms: number): string => new Date(ms).toISOString();

function outcome(data: Data, replies: readonly Reply[], startMs: number): Outcome {
  const itemsOf = (prefix: string): Item[] =>
    Object.entries(data)
      .filter(([name]) => name.replace(/\w+/, '') === prefix)
      .flatMap(([name, rows]) =>
        rows.map((row) => ({ source: name.slice(prefix.length), resource: name.slice(prefix.length), row })),
      );
  const responses = replies.map(([status, body, writes], index) => ({
    source: RESPONSES,
    resource: 'A or B',
    row: { status, body },
    actor: 'AB'[index]!,
    isOk: status < 400,
    writes: Array(writes).fill('update'),
    reads: [],
  }));
  const serials = { orders: { id: 'orders.id' }, lines: { parent: 'orders.id' } };
  return {
    added: itemsOf(''),
    removed: itemsOf('-'),
    expiring: itemsOf('~'),
    responses,
    serials,
    startMs,
    endMs: startMs + 20,
  };
}

async function judge(serial: Model, raced: Model, replies = { serial: [OK, OK], raced: [OK, OK] }, startMs = START_MS) {
  const oracle = new SerialOutcomes(PLAN);
  let count = 0;
  const run = async (schedule: ServiceSchedule) => {
    const [now, n] = [startMs + (schedule.shiftMs ?? 0), schedule.order.length];
    oracle.add(
      { schedule, setup: SETUP, outcome: outcome(serial({ run: ++count, now, n }), replies.serial.slice(0, n), now) },
      false,
    );
  };
  const order = { order: ['A', 'B'], deviations: [] };
  await run(order);
  const own = outcome(raced({ run: 99, now: startMs + 1_007, n: 2 }), replies.raced, startMs);
  return (await oracle.judge({ schedule: order, setup: SETUP, outcome: own }, { run }))!;
}

test.each<[string, (inputs: Parameters<Model>[0]) => Json]>([
  ['a number', ({ n }) => n],
  ['a number near the Unix time', ({ n }) => START_MS / 1_000 + n],
  ['a fixed time', ({ n }) => iso(START_MS + 1_000 * n)],
  ['an expiry', ({ now, n }) => iso(now + 30 * n * DAY_MS)],
  ['an expiry in seconds', ({ now, n }) => Math.floor(now / 1_000) + 60 * n],
  ['an expiry in microseconds', ({ now, n }) => 1_000 * now + 60e6 * n],
  ['a hash', ({ n }) => token(-n)],
  ['text with a token and a time', ({ run, now, n }) => `${n} items at ${iso(now)}, see /r/${token(run)}`],
  ['JSON beside a random field', ({ run, n }) => JSON.stringify({ pid: run, n })],
  ['a map with random keys', ({ run, n }) => ({ [token(run)]: n, [token(-run)]: 0 })],
  ['text with a list of tokens', ({ run, n }) => [token(run), token(-run)].slice(n - 1).join()],
  ['a sign beside a token', ({ run, n }) => `${token(run)} ${n === 2 ? '10' : '-1'}`],
  ['a list with a random element', ({ run, n }) => [100 + run, n]],
])('a lost update is found in %s, and a correct run passes', async (_, valueFor) => {
  const model: Model = (inputs) => ({ t: [{ value: valueFor(inputs) }] });
  expect((await judge(model, model)).mismatch).toBeUndefined();
  expect((await judge(model, (inputs) => model({ ...inputs, n: 1 }))).mismatch?.kind).toBe('state');
});

test.each(['$1, $2 $3 $4 $5 GMT', '$1, $2-$3-$4 $5 GMT', '$1 $3 $2 $4 $5 GMT+0000', '$1 $3 $2 $5 $4'])(
  'a date of the form %s is one time',
  async (form) => {
    const expiringAfter =
      (ms: number): Model =>
      ({ now }) => ({
        t: [{ header: `Expires: ${new Date(now + ms).toUTCString().replace(/(.+), (.+) (.+) (.+) (.+) GMT/, form)}` }],
      });
    // The raced run reads the clock just before the minute of the serial runs.
    expect((await judge(expiringAfter(0), expiringAfter(-1_500))).mismatch).toBeUndefined();
    expect((await judge(expiringAfter(20_000), expiringAfter(50_000))).mismatch?.kind).toBe('state');
  },
);

const randomBytes = (run: number) => createHash('sha512').update(`${run}`).digest();
const cryptText = (run: number, length: number) =>
  randomBytes(run).toString('base64').replaceAll('+', '.').slice(0, length);

/** Counts the seeds, of 100, in which a correct run is suspected and then confirmed. */
async function countFalsePositives(valueFor: (run: number) => Json, setup: object | undefined) {
  let [runs, count] = [0, 0];
  const sampleOf = (schedule: ServiceSchedule): Sample => ({
    schedule,
    setup,
    outcome: outcome({ t: [{ value: valueFor(++runs) }] }, [OK, OK], START_MS + (schedule.shiftMs ?? 0)),
  });
  const order = { order: ['A', 'B'], deviations: [] };
  for (let seed = 0; seed < 100; seed++) {
    const oracle = new SerialOutcomes(PLAN);
    const run = async (schedule: ServiceSchedule) => oracle.add(sampleOf(schedule), false);
    for (let schedule = 0; schedule < 10; schedule++) {
      const suspect = sampleOf(order);
      if (!(await oracle.judge(suspect, { run }))?.mismatch) continue;
      if (!(await oracle.judge(sampleOf(order), { run, suspect: suspect.outcome }))?.mismatch) continue;
      count++;
      break;
    }
  }
  return count;
}

test.each<[string, (run: number) => Json, number]>([
  ['a bcrypt hash', (run) => `$2b$10$${cryptText(run, 53)}`, 0],
  ['an MD5-crypt hash', (run) => `$1$${cryptText(run, 8)}$${cryptText(-run, 22)}`, 0],
  ['a short Base64 id', (run) => randomBytes(run).toString('base64url').slice(0, 10), 0],
  // One in 256 is expected.
  ['a coin flip', (run) => randomBytes(run)[0]! % 2, 2],
])('%s is random, with and without restarts', async (_, valueFor, limit) => {
  expect(await countFalsePositives(valueFor, SETUP)).toBeLessThanOrEqual(limit);
  expect(await countFalsePositives(valueFor, undefined)).toBeLessThanOrEqual(limit);
});

test('a comparison names the field that differs, and those that it left out', async () => {
  const model: Model = ({ run, now, n }) => ({ t: [{ data: { pid: run, n }, sent: now }] });
  expect(await judge(model, (inputs) => model({ ...inputs, n: 1 }))).toMatchObject({
    inexact: { random: ['t.data.pid'], time: ['t.sent'] },
    mismatch: { differences: [{ source: 't', fields: [{ name: 'data.n', got: '1', serial: '2' }] }] },
  });
});

test.each([
  { serial: 0, raced: 3, kind: undefined },
  { serial: 0, raced: DAY_MS, kind: 'state' },
  { serial: 1, raced: 3, kind: 'state' },
])('only the start of a run is a time that ignores the shift: %o', async ({ serial, raced, kind }) => {
  const startMs = START_MS + 574;
  const takenAt = (ms: number) => () => ({ jobs: [{ takenAt: startMs + ms }] });
  expect((await judge(takenAt(serial), takenAt(raced), undefined, startMs)).mismatch?.kind).toBe(kind);
});

test('a minute that only a spaced order reaches is a time', async () => {
  const oracle = new SerialOutcomes(PLAN);
  const sampleOf = (schedule: ServiceSchedule, isDrained: boolean, durationMs: number): Sample => {
    const startMs = START_MS + (schedule.shiftMs ?? 0);
    const data = { t: [{ isDrained, sent: iso(startMs + durationMs).slice(11, 16) }] };
    return { schedule, setup: SETUP, outcome: { ...outcome(data, [OK, OK], startMs), endMs: startMs + durationMs } };
  };
  const run = async (schedule: ServiceSchedule) =>
    oracle.add(sampleOf(schedule, schedule.isSpaced === true, schedule.isSpaced ? 60_000 : 0), true);
  const order = { order: ['A', 'B'], deviations: [] };
  await run(order);
  expect(await oracle.judge(sampleOf(order, true, 0), { run })).toMatchObject({ mismatch: undefined });
});

/** Judges one run of two different requests. `n` is 1 in the first serial order, and 2 in the second. */
async function judgePair(shared: SharedVariation, identities: string, serial: Model, raced = serial) {
  const actions = PLAN.actions.map((action, index) => ({ ...action, identity: identities[index]! }));
  const oracle = new SerialOutcomes({ ...PLAN, actions }, shared);
  const sampleOf = (schedule: ServiceSchedule, model: Model, run: number, n: number): Sample => {
    const startMs = START_MS + (schedule.shiftMs ?? 0);
    return { schedule, setup: SETUP, outcome: outcome(model({ run, now: startMs + n, n }), [OK, OK], startMs) };
  };
  let count = 0;
  const run = async (schedule: ServiceSchedule) =>
    oracle.add(sampleOf(schedule, serial, ++count, schedule.order[0] === 'A' ? 1 : 2), false);
  for (const order of [
    ['A', 'B'],
    ['B', 'A'],
  ])
    await run({ order, deviations: [] });
  const comparison = await oracle.judge(sampleOf({ order: ['A', 'B'], deviations: [] }, raced, 99, 3), { run });
  return { kind: comparison?.mismatch?.kind, repetitions: count - 2 };
}

const incidental: Model = ({ run, now }) => ({ t: [{ key: token(run), at: iso(now) }] });

test('the variation of a request serves its other cases, and no case of other requests', async () => {
  const shared: SharedVariation = new Map();
  expect(await judgePair(shared, 'pq', incidental)).toEqual({ kind: undefined, repetitions: 1 });
  expect(await judgePair(shared, 'pr', incidental)).toEqual({ kind: undefined, repetitions: 0 });
  expect(await judgePair(shared, 'rs', incidental)).toEqual({ kind: undefined, repetitions: 1 });
});

test.each<[string, Model]>([
  ['a constant token', ({ now, n }) => ({ t: [{ key: token(n === 3 ? -1 : 0), at: iso(now) }] })],
  ['a constant time', ({ run, n }) => ({ t: [{ key: token(run), at: iso(START_MS + (n === 3 ? 500 : 0)) }] })],
  ['a number that depends on the order', ({ now, n }) => ({ t: [{ key: n, at: iso(now) }] })],
  [
    'a token of the setup that depends on the order',
    ({ now, n }) => ({ t: [{ key: token(-n), at: iso(now) }], '-u': [{ a: token(-1), b: token(-2), c: token(-3) }] }),
  ],
])('the variation of another case does not mask %s', async (_, model) => {
  const shared: SharedVariation = new Map();
  await judgePair(shared, 'pq', incidental);
  expect((await judgePair(shared, 'pr', model)).kind).toBe('state');
});

test('a row that only a cold process writes masks nothing', async () => {
  const serial: Model = ({ run }) => ({ t: [...(run === 1 ? [{ name: 'schema' }] : []), { name: 'phone' }] });
  const { mismatch, inexact } = await judge(serial, () => ({ t: [{ name: 'phone' }, { name: 'phone' }] }));
  expect([mismatch?.kind, inexact.random]).toEqual(['state', []]);
});

test('a random value that a stale write restores is found, and an old timestamp is a note', async () => {
  const old = { hash: token(0), at: iso(START_MS - DAY_MS), n: 0 };
  const model =
    (stale: Row): Model =>
    ({ run, now }) => ({ '-t': [old], t: [{ hash: token(run), at: iso(now), n: 1, ...stale }] });
  const noteFor = async (stale: Row) => {
    const { mismatch } = await judge(model({}), model(stale));
    return [
      mismatch?.kind,
      noteOf({ violation: { ...mismatch!, when: 'serial' }, outcome: undefined, events: [] }, PLAN),
    ];
  };
  expect(await noteFor({ hash: old.hash })).toEqual(['state', undefined]);
  expect(await noteFor({ at: old.at })).toEqual(['state', 'timestamp']);
});

test.each<(id: number) => Row>([
  (id) => ({ parent: id }),
  (id) => ({ any: id }),
  (id) => ({ args: [id] }),
  (id) => ({ text: `/things/${id}` }),
])('the ids in %s are compared up to renaming', async (rowOf) => {
  const state =
    (ids: number[], references = ids): Model =>
    () => ({ orders: ids.map((id) => ({ id })), lines: references.map(rowOf) });
  expect((await judge(state([11, 12]), state([12, 13]))).mismatch).toBeUndefined();
  expect((await judge(state([11]), state([12]))).mismatch).toBeUndefined();
  expect((await judge(state([11, 12]), state([11, 12], [11, 11]))).mismatch).toBeDefined();
  expect((await judge(state([11]), state([11, 12]))).mismatch?.differences[0]?.source).toBe('orders');
});

test('a counter that equals a new id is no reference, whatever its name', async () => {
  const state =
    (count: number): Model =>
    () => ({ orders: [{ id: 1 }, { id: 2 }], t: [{ order_id: count }] });
  expect((await judge(state(2), state(1))).mismatch).toBeDefined();
});

test.each([
  ['only has updates', 'stock', []],
  ['also has inserts', 'orders', [{ id: 1 }, { id: 2 }, { id: 3 }, { id: 4 }]],
])('several counters that equal new ids are no references, in a table that %s', async (_, table, inserted) => {
  const rowsOf = (counts: number[]): Row[] => counts.map((count, index) => ({ id: 90 + index, count }));
  const state =
    (...counts: number[]): Model =>
    () => ({
      orders: [{ id: 1 }, { id: 2 }, { id: 3 }, { id: 4 }],
      [`-${table}`]: rowsOf([0, 0]),
      [table]: [...inserted, ...rowsOf(counts)],
    });
  expect((await judge(state(4, 2), state(3, 1))).mismatch).toBeDefined();
  expect((await judge(state(4, 2), state(4, 2))).mismatch).toBeUndefined();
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
  const state = (graph: number[][]): Delta => ({
    added: graph.map((edge) => ({
      source: 't',
      resource: 't',
      row: { edge: edge.map((id) => markId('t', String(id))) },
    })),
    removed: [],
  });
  const wrong = graphs.flatMap((a, index) =>
    graphs
      .slice(index)
      .filter((b) => (stateDifference(state(a), state(b)).length === 0) !== (canonical(a) === canonical(b))),
  );
  expect(wrong).toEqual([]);
});

test.each([
  ['k', 1, undefined],
  ['other', 2, undefined],
  ['k', 2, 'expiring'],
])('the expiring key %s with %i: %s', async (key, value, kind) => {
  expect(
    (
      await judge(
        () => ({ '~kv': [{ key: 'k', value: 1 }] }),
        () => ({ '~kv': [{ key, value }] }),
      )
    ).mismatch?.kind,
  ).toBe(kind);
});

test.each<[Reply]>([[[409, null, 0]], [[200, { error: 'no' }, 0]]])(
  'the refusal %j must leave no effect, and must not become a success',
  async (refusal) => {
    const charges: Model = ({ n }) => ({ t: Array(n).fill({ amount: 5 }) });
    const once: Model = (inputs) => charges({ ...inputs, n: 1 });
    const kindWith = async (...inputs: Parameters<typeof judge>) => (await judge(...inputs)).mismatch?.kind;
    expect(await kindWith(charges, once, { serial: [OK, OK], raced: [refusal, OK] })).toBeUndefined();
    expect(await kindWith(charges, charges, { serial: [OK, OK], raced: [refusal, OK] })).toBe(
      refusal[0] === 200 ? 'response' : 'refusal',
    );
    expect(await kindWith(once, once, { serial: [OK, refusal], raced: [refusal, OK] })).toBeUndefined();
    expect(await kindWith(once, once, { serial: [OK, refusal], raced: [OK, OK] })).toBe('acknowledgement');
  },
);

test('an outcome has the changes of its run, and the calls with an effect', () => {
  const call = { stub: 'api', method: 'POST', path: '/orders', route: null, body: { total: 5 } };
  const run = runWith([], {
    calls: [call, { ...call, replayed: true }, { ...call, method: 'GET' }],
    responses: [attempt('B', 422)],
  });
  const data = (n: number, list: string[]): StoredData => ({
    tables: { t: { rows: [{ from: 'setup' }, { n }], removed: [{ n: 0 }] } },
    entries: [
      { view: 'kv', key: 'list', value: list, expires: false },
      { view: 'kv', key: 'e', value: 1, expires: true },
    ],
  });
  expect(outcomeOf(PLAN, run, [data(1, ['a', 'b']), data(2, ['b', 'a'])], 0)).toMatchObject({
    added: [{ row: { n: 2 } }, { row: { call: 'api POST /orders', body: { total: 5 } } }],
    removed: [{ row: { n: 1 } }],
    expiring: [{ resource: 'e' }],
    responses: [{ resource: 'A or B', isOk: false }],
  });
});
