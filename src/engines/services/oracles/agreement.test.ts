import { expect, test } from 'vitest';
import type { Json } from '../../../kernel/canonical-json.ts';
import type { TestbedSpec } from '../../../kernel/services/testbed.ts';
import type { RolloutRun } from '../model/rollout-run.ts';
import { runWith } from '../testdata/runs.ts';
import { Agreement } from './agreement.ts';

const NOW_MS = Date.UTC(2030, 0);
const expiry = (seconds: number, startMs = NOW_MS): Result => ({
  ...rows(`until ${new Date(startMs + 1_000 * seconds).toISOString()}`),
  startMs,
  endMs: startMs + 60_000,
});

type Result = Partial<RolloutRun>;

function response(body: Json, status = 200): Result {
  const row = { actor: 'A', ok: status < 400, status, body };
  return {
    requests: [
      { version: 'old', response: row, location: undefined, events: [], changesSession: false, needsWorker: false },
    ],
  };
}

const rows = (...states: string[]): Result => ({ data: new Map([['orders', states.map((state) => ({ state }))]]) });
const users = (...names: string[]): Result => ({
  data: new Map([['users', names.map((name, age) => ({ name, age }))]]),
});
const onNew = (body: Json): Result => ({ requests: [{ ...response(body).requests![0]!, version: 'new' }] });
const mails = (length: number): Result => ({
  calls: Array.from({ length }, () => ({ stub: 'mail', method: 'POST', path: '/', route: null })),
});
const check = (offending?: string[]): Result => ({ checks: [{ name: 'filled', round: 1, rows: offending }] });

function isCompatible(old: Result, current: Result, mixed: Result): boolean {
  const runOf = (result: Result): RolloutRun => ({
    ...runWith([]),
    startMs: NOW_MS,
    endMs: NOW_MS + 60_000,
    startup: [],
    requests: [],
    checks: [],
    data: new Map(),
    ...result,
  });
  const testbed = { stubs: { mail: {} } } as unknown as TestbedSpec;
  return new Agreement([runOf(old), runOf(current)], { testbed }).compare(runOf(mixed)).length === 0;
}

test.each([
  [
    'a value beside a random one',
    response({ id: 'a1', n: 1 }),
    response({ id: 'b2', n: 1 }),
    response({ id: 'c3', n: 0 }),
  ],
  ['a missing token', response({ token: 'a1' }), response({ token: 'b2' }), response({ token: null })],
  ['a renamed field without its value', response({ name: 'Ann' }), response({ full: 'Ann' }), response({ full: '' })],
  ['a changed page without its data', response('Hi Ann'), response('Hello Ann'), response('Hello None')],
  ['a changed page with another number', response('Sum: 40'), response('Total: 40'), response('Total: 4000')],
  ['an error of a new route', response('', 404), response({}), response('', 500)],
  ['a job whose only effect is a row', rows('sent'), rows('sent'), rows('queued')],
  ['an expiry in another unit', expiry(3_600), expiry(3_610, NOW_MS + 9e8), expiry(86_400)],
  ['values in other rows', users('Ann', 'Bob'), users('Ann', 'Bob'), users('Bob', 'Ann')],
  ['a renamed field in its old unit', response({ years: 3 }), onNew({ months: 36 }), onNew({ months: 3 })],
  ['an additional call', mails(0), mails(0), mails(1)],
  ['a check that needs the new schema', {}, check(), check(['{}'])],
])('finds %s', (_, old, current, mixed) => {
  expect(isCompatible(old, current, mixed)).toBe(false);
});

test.each([
  ['a random token', response({ token: 'a1' }), response({ token: 'b2' }), response({ token: 'c3' })],
  ['a time of a later request', expiry(3_600), expiry(3_610), expiry(3_650)],
  ['an intended change of an expiry', expiry(3_600), expiry(86_400), expiry(86_420)],
  ['another order of a list', response([1, 2]), response([1, 2]), response([2, 1])],
  ['a new field that old rows lack', response({}), response({ by: 'Ann' }), response({ by: null })],
  [
    'the default of a field that replaces another',
    response({ tier: 3 }),
    onNew({ plan: 'pro' }),
    onNew({ plan: 'free' }),
  ],
  ['a route of one version', response('', 404), response({}), response('', 404)],
  ['a check that the old version fails', check(['{}']), check(), check(['{}'])],
])('accepts %s', (_, old, current, mixed) => {
  expect(isCompatible(old, current, mixed)).toBe(true);
});
