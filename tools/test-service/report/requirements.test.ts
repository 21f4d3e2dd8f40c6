import { expect, test } from 'vitest';
import type { DataSample, Exchange, ServiceRun } from '../../../src/engines/services/model/schedule.ts';
import type { Check, ServicePlan } from '../../../src/engines/services/model/service-plan.ts';
import { isNearMatch } from '../../../src/engines/services/oracles/check-inputs.ts';
import { Coverage } from '../../../src/engines/services/oracles/coverage.ts';
import { findObstacle } from '../../../src/engines/services/search/incomplete.ts';
import { SearchRecord } from '../../../src/engines/services/search/search-record.ts';
import {
  action,
  attempt,
  deviation,
  planWith,
  runWith,
  sqlCheck,
  statement,
} from '../../../src/engines/services/testdata/runs.ts';
import { present } from '../../../src/kernel/answer.ts';
import { tablesOf } from '../../../src/kernel/services/sql/check-query.ts';
import type { Row } from '../../../src/kernel/services/testbed.ts';
import { spellText, text } from '../../../src/kernel/text.ts';
import type { UnusedInput } from '../../../src/kernel/verdict.ts';
import { serviceRequirements, unusedServiceInput } from './requirements.ts';
import { coverageNotes } from './vacuity.ts';

const READS = [statement('A', 'select', 'orders'), statement('B', 'select', 'orders')];
const PASSED = runWith([deviation('switch'), ...READS], { attempts: [attempt('A', 200), attempt('B', 422)] });
const CALL = { stub: 'api', method: 'POST', path: '/v1/charges', route: null };
const COMMAND: Check = { name: 'c', when: 'never', command: 'check' };
const write = (table: string, fields: Partial<Exchange> = {}): ServiceRun =>
  runWith([deviation('kill'), statement('A', 'insert', table, fields)]);
const sample = (rows: Row[]): DataSample =>
  new Map([
    ['shop.Orders', { rows, removed: [] }],
    ['hits', { rows: [], removed: [] }],
  ]);

const COMPARISON = { mismatch: undefined, inexact: { random: ['t.pid'], time: ['t.sent'] } };

function recordOf(plan: ServicePlan, runs: readonly ServiceRun[], isCompared = true): SearchRecord {
  const record = new SearchRecord(plan, 'full');
  record.coverage.addData(sample([{ n: 1 }]), sample([{ n: 1 }]));
  if (isCompared)
    record.apply({
      type: 'compared',
      comparison: { mismatch: undefined, inexact: { random: [], time: [] } },
      doubtfulKeys: [],
    });
  for (const run of runs) record.apply({ type: 'schedule', run, cost: 0, index: 0 });
  return record;
}

function notesOf(...input: Parameters<typeof coverageNotes>): string[] {
  const { facts, conditions } = coverageNotes(...input);
  return [...present(facts), ...present(conditions)].map((each) => spellText(each));
}

function describeInput(input: UnusedInput): string {
  return spellText(text`${input.what}: ${'remedy' in input ? input.remedy : input.harmlessBecause}.`);
}

function unmet(plan: ServicePlan, runs: readonly ServiceRun[] | SearchRecord, isSearch = true): string {
  return serviceRequirements(plan, runs instanceof SearchRecord ? runs : recordOf(plan, runs), isSearch)
    .flatMap(({ isMet, missing, remedy }) => (isMet ? [] : spellText(text`${missing}: ${remedy}`)))
    .join('\n');
}

test.each<[string | Check, ServiceRun, boolean]>([
  ['select from orders', write('orders'), true],
  ['select from orders, hits', write('hits'), true],
  ['select from orders', write('hits'), false],
  ['select from orders', write('orders', { hasEffect: false }), false],
  ['select from orders', write('orders', { isSignificant: false }), false],
  ['select from orders', write('orders', { target: 'kv' }), false],
  ['select from orders', write('', { writes: undefined as never }), true],
  ['select from a_view', write('hits'), true],
  ['select from a_view', PASSED, false],
  ['select from quorate.kv', write('k', { target: 'kv' }), true],
  ['select from quorate.kv', write('hits'), false],
  ['select from quorate.calls', write('hits'), false],
  ['select from quorate.calls', runWith([], { calls: [CALL] }), true],
  ['select from quorate.responses', PASSED, true],
  ['select from "QUORATE"."attempts"', PASSED, true],
  [COMMAND, write('hits'), true],
  [COMMAND, runWith([], { calls: [CALL] }), true],
  [COMMAND, PASSED, false],
])('case %#: whether a run exercises %j', (check, run, isExercised) => {
  const plan = planWith({ checks: [typeof check === 'string' ? sqlCheck(check) : check] });
  expect(unmet(plan, [PASSED, run])).toMatch(
    isExercised ? /^$/ : /^No action changed anything that a check reads: correct/,
  );
  expect(unmet(plan, [PASSED, run], false)).toBe('');
});

test('a trigger exercises a check, and one exercised check is enough', () => {
  const plan = planWith({ checks: [sqlCheck('select from orders'), sqlCheck('select from hits', 'idle')] });
  const record = recordOf(plan, [PASSED]);
  record.coverage.addData(sample([]), sample([{ n: 1 }]));
  expect(unmet(plan, record)).toBe('');
  expect(notesOf(plan, record.coverage)).toEqual([
    'Responses without faults: A 200; B 422.',
    'The data of "idle" never changed.',
  ]);
});

test.each([
  [`select from  shop."Orders" o where s = 'hits' -- from hits`, ['orders']],
  [
    'with late as (select extract(day from at) from orders) select from late join hits on a is distinct from b',
    ['orders', 'hits'],
  ],
  ['select from orders as o, totals', undefined],
  ['select from orders join totals using (id)', undefined],
  ['select where is_broken()', undefined],
])('%s reads %j', (sql, tables) => {
  expect(tablesOf({ sql }, ['orders', 'hits'])).toEqual(tables);
});

test('a redirect counts only with a change, or if the request expects it', () => {
  const redirected = runWith(READS, { attempts: [attempt('A', 300), attempt('B', 302)] });
  expect(unmet(planWith(), [redirected], false)).toMatch(
    /^The service only redirected A and B, and changed nothing: log in/,
  );
  expect(unmet(planWith(), [redirected, write('orders')], false)).toBe('');
  expect(unmet(planWith(), [redirected, PASSED], false)).toBe('');
  expect(unmet(planWith({ actions: [action('A', { status: 300 })] }), [redirected], false)).toBe('');
});

test('a published message needs a consumer', () => {
  const message = { store: 'broker', destination: 'paid', fields: {}, headers: {}, body: '', isJson: false };
  const plan = planWith({ actions: [{ ...action('A', {}), requests: [{ message, save: {} }] }] });
  const runs = (consumed: string[]): ServiceRun[] => [
    runWith(READS, { attempts: [{ ...attempt('A', 200), path: 'paid' }], consumed }),
    write('orders'),
  ];
  expect(unmet(plan, runs(['other']))).toMatch(/^No consumer received the messages to "paid": correct publish/);
  expect(unmet(plan, runs(['paid']))).toBe('');
});

test('a session in the memory of one replica names replicas: 1', () => {
  const plan = planWith({ setup: action('A', {}).requests });
  const own = (status: number): ServiceRun => runWith(READS, { attempts: [attempt('A', 200), attempt('B', status)] });
  const shared: ServiceRun = { ...own(422), schedule: { order: [], deviations: [], isShared: true } };
  expect(unmet(plan, [own(401), shared], false)).toMatch(
    /^B got 401 only from a replica that had not run setup: .* replicas: 1$/,
  );
  for (const runs of [[own(422), shared], [own(401)], [own(401), own(200), shared]])
    expect(unmet(plan, runs, false)).toBe('');
  expect(unmet(planWith(), [own(401), shared], false)).toBe('');
});

test('holds needs active actors, successes, a change and a comparison', () => {
  const plan = planWith({ actions: [action('A', {}), action('B', {}, {})] });
  const run = runWith([statement('A', 'select', 't')], { attempts: [attempt('A', 200), attempt('B', 200)] });
  expect(unmet(plan, [run])).toMatch(
    /^B made no round trip.*DB_URL, KV_URL and the stubs' URLs.*\nThe action B succeeded in no schedule: correct.*\nNo action changed any data.*\nNo schedule had an interleaving or a fault: add.*$/,
  );
  const record = recordOf(planWith(), [PASSED, write('orders')], false);

  expect(unmet(planWith(), record)).toMatch(/^No interleaving could be compared.*: add a check.*$/);
  record.apply({ type: 'compared', comparison: COMPARISON, doubtfulKeys: ['k'] });
  expect(unmet(planWith(), record)).toMatch(/^An interleaving left a value in the expiring key k .* on quorate.kv /);
});

test('the notes have statuses, calls and near literals, also after a checkpoint', () => {
  const sql = `select from quorate.calls where path = '/charges' and body->>'order' in ('PAID', 'sent', 'lost', 'pai%') and body->'$.a.total' = 'it''s'`;
  const plan = planWith({ checks: [sqlCheck(sql), COMMAND] });
  const attempts = [
    attempt('A', 409),
    attempt('A', 200, { ok: false }),
    attempt('B', null, { ok: true }),
    attempt('B', null),
  ];
  const run = runWith([statement('A', "update t set s = 'sent'", 't')], {
    calls: [CALL],
    attempts,
    responses: attempts,
  });
  const { coverage } = recordOf(plan, [run, { ...write('t'), attempts: [attempt('A', 500)] }]);
  coverage.addData(sample([]), sample([{ states: ['paid', 'SENT', null], a: { total: "it's" } }]));
  const resumed = new Coverage(plan);
  expect(notesOf(planWith(), resumed)).toEqual([]);
  resumed.restore(JSON.parse(JSON.stringify(coverage.state())));
  expect(resumed).toMatchObject({ roundTrips: 2, responses: { ok: 1, failed: 2, unknown: 1 } });
  expect(notesOf(plan, resumed)).toEqual([
    'Responses without faults: A 200 (failed), 409; B failed, ok.',
    'Stub calls: api POST /v1/charges.',
    `The check "c" has '/charges', but the data has '/v1/charges'.`,
    `The check "c" reads the field 'order', which no changed row, call or response had.`,
    `The check "c" has 'PAID', but the data has 'paid'.`,
  ]);
  resumed.add(runWith([], { calls: ['a', 'b', 'c', 'd', 'e', 'f'].map((name) => ({ ...CALL, path: `/${name}/7` })) }));
  expect(notesOf(plan, resumed)[1]).toMatch(/\/e\/\?, api POST \/f\/\? and 1 more\.$/);
});

test.each([
  ['OK', 'ok', true],
  ['canceled', 'cancelled', true],
  ['sent', 'send', true],
  ['/v1/pay', '/pay', true],
  ['paid', 'unpaid', false],
  ['user1', 'user2', false],
  ['ann', 'anna', false],
  ['/refunds', '/charges', false],
])('%s nearly matches %s: %s', (literal, value, expected) => {
  expect(isNearMatch(literal, value)).toBe(expected);
});

test('an unused store, stub or route is harmless only if it cannot affect a check', () => {
  const unused = (check: Check, route?: string | null): string => {
    const plan = planWith({
      checks: [check],
      testbed: { ...planWith().testbed, stubs: { api: { '/a': {}, '/b': {} }, mail: {} } },
    });
    const runs =
      route === undefined ? [] : [PASSED, { ...write('api', { target: 'api' }), calls: [{ ...CALL, route }] }];
    return unusedServiceInput(plan, recordOf(plan, runs)).map(describeInput).join(' ');
  };
  expect(unused(sqlCheck('from quorate.calls'))).toMatch(
    /^No schedule used db: remove.* kv: no check reads it.* api: add an action.* mail: add an action[^:]*$/,
  );
  expect(unused(sqlCheck('from quorate.kv, quorate.calls'), '/a')).toMatch(
    /^No schedule used kv: remove.* mail: no check reads it. No call to api matched \/b: every call matched another path.$/,
  );
  expect(unused(COMMAND, null)).toMatch(/mail: add an action.* \/a: correct or remove it/);
});

test('the summary names what the comparison left out', () => {
  const record = recordOf(planWith(), [PASSED, write('k', { target: 'kv' }), write('api', { target: 'api' })]);

  expect(unusedServiceInput(planWith(), record)).toEqual([]);
  for (const comparison of [COMPARISON, undefined, undefined])
    record.apply({ type: 'compared', comparison, doubtfulKeys: [] });
  expect(unusedServiceInput(planWith(), record).map(describeInput).join(' ')).toMatch(
    /t.pid: the values differ.* t.sent: the values move with the clock.* skipped 2 interleavings: the service refused/,
  );
});

test('the first run can show that no result could be trusted', () => {
  const obstacle = (events: Exchange[], fields: Partial<ServiceRun>, demandsTls = false) =>
    findObstacle(planWith(), runWith(events, fields), demandsTls)?.message;
  const response = statement('A', '401 \n no ', '', { role: 'response', name: 'to POST /pay' });
  const responses = PASSED.attempts;
  expect(obstacle([response, ...READS], { responses })).toBeUndefined();
  expect(
    obstacle([response, ...READS], { violation: { kind: 'check', check: 'c', when: 'never', rows: [] } }),
  ).toBeUndefined();
  expect(obstacle(READS, { responses }, true)).toMatch(/demands TLS/);
  expect(obstacle(READS, { pending: 'A hung' })).toMatch(/^Without any fault, A hung/);
  expect(obstacle([response, ...READS], {})).toMatch(
    /^No request succeeded without faults \(the response to POST \/pay was 401 no\)/,
  );
  expect(obstacle([response], { responses })).toMatch(/^No round trip/);
  expect(findObstacle(planWith({ actions: [] }), runWith(READS), false)).toBeUndefined();
});

test.each<[Partial<Exchange>, string | undefined, boolean]>([
  [{ routines: ['move()'] }, 'Races inside move() were not tested', false],
  [{ template: 'update a; update b' }, 'ran as one step', false],
  [{ template: 'delete from a; insert into b select 1; commit' }, 'ran as one step', true],
  [{ template: 'insert into b select 1; commit', splitPoints: [2] }, undefined, false],
])('what runs as one step is named, or withholds holds: %j', (fields, note, isWithheld) => {
  const plan = planWith();
  const record = recordOf(plan, [
    write('t', {
      ...statement('A', fields.template ?? 'insert', 't'),
      ...fields,
      choice: { rivals: ['B'], siblings: [], isFree: false },
    }),
  ]);
  expect(notesOf(plan, record.coverage).find((each) => each.startsWith('Races'))).toEqual(
    note && expect.stringContaining(note),
  );
  expect(unmet(plan, record).includes('had committed')).toBe(isWithheld);
});
