/** A lost guard clears only if the recording reaches the refusal that it causes. */
import { expect, test } from 'vitest';
import { GUARDS, type Guard, GuardProject } from '../guards/testdata/guard-project.ts';
import { scanIn } from '../testdata/project.ts';

type Change = Pick<Guard, 'guard' | 'schema' | 'routes' | 'requests'>;

async function review(change: Change, accepted: string[] = []) {
  const project = new GuardProject({ ...GUARDS.find(({ store }) => store === 'postgres')!, ...change });
  project.accept(accepted);
  project.setGuard(false);
  const { verdict, summary, scan } = await scanIn(project.directory, { scan: 'requests.yaml', since: 'HEAD' });
  const guards = scan.since?.lost_guards ?? [];
  return { summary, ids: guards.map(({ id }) => id), result: [verdict, ...guards.map(({ status }) => status)] };
}

const post = (...routes: string[]) => routes.map((route) => ({ post: `/${route}` }));
const LOCKED_SALE = `if ((await sql('select n from stock for update'))[0].n < 1) return 409;
await sql('update stock set n = n - 1')`;
const CONDITIONAL_SALE = "if (!(await sql('update stock set n = n - 1 where n > 0')).changed) return 409";
const sale = (stock: number, guard: Guard['guard'], body = 'GUARD'): Change => ({
  schema: `create table stock (n int); insert into stock values (${stock}); create table sales (id int primary key);`,
  routes: { sell: `await sql('begin'); ${body}; await sql('commit');` },
  requests: post('sell'),
  guard,
});

test('a lock that a condition replaces clears at a limit, and otherwise needs its id', async () => {
  const guard = [LOCKED_SALE, CONDITIONAL_SALE] as const;
  expect((await review(sale(3, guard))).result).toEqual(['holds', 'cleared']);
  const { result, summary, ids } = await review(sale(50, guard));
  expect(result).toEqual(['unknown', 'open']);
  expect(summary).toContain(`record requests until POST /sell refuses one, or list ${ids[0]} under scan.accepted`);
  expect((await review(sale(50, guard), ids)).result).toEqual(['holds', 'accepted']);
});

test('a condition that a lock replaces clears', async () => {
  expect((await review(sale(1, [CONDITIONAL_SALE, LOCKED_SALE]))).result).toEqual(['holds', 'cleared']);
});

test('a refusal for another reason clears nothing', async () => {
  const body = `if ((await sql('select n from stock GUARD'))[0].n < 1) return 409;
if (!(await sql('insert into sales values (1) on conflict do nothing')).changed) return 409;
await sql('update stock set n = n - 1')`;
  expect((await review(sale(50, ['for update', ''], body))).result).toEqual(['unknown', 'open']);
});

test('a refusal that another request causes does not stand for a limit', async () => {
  const change = sale(
    50,
    ['for update', ''],
    LOCKED_SALE.replace('for update', 'GUARD').replace('n - 1', 'greatest(n - 1, 0)'),
  );
  const routes = { ...change.routes, close: "await sql('update stock set n = 0');" };
  expect((await review({ ...change, routes, requests: post('sell', 'close') })).result).toEqual(['unknown', 'open']);
});

test('each rival of a lock must meet its request on one row', async () => {
  const { result, summary } = await review({
    schema: "create table orders (id int primary key, state text); insert into orders values (1, 'paid'), (2, 'paid');",
    routes: {
      ship: `if (!(await sql("update orders set state = 'shipped' where id = 1 and state = 'paid'")).changed) return 409;`,
      cancel: `await sql('begin');
if ((await sql('select state from orders where id = 2 GUARD'))[0].state !== 'paid') return 409;
if (!(await sql("update orders set state = 'cancelled' where id = 2 and state <> 'cancelled'")).changed) return 409;
await sql('commit');`,
    },
    requests: post('ship', 'cancel'),
    guard: ['for update', ''],
  });
  expect(result).toEqual(['unknown', 'open']);
  expect(summary).toContain('record POST /cancel and POST /ship on the same rows');
});

test('a lock clears through its race with a rival, if a repetition changes nothing further', async () => {
  const cancel = `await sql("update orders set state = 'cancelled' where state <> 'shipped'")`;
  const { result, summary } = await review({
    schema: "create table orders (state text); insert into orders values ('paid');",
    routes: {
      ship: `if (!(await sql("update orders set state = 'shipped' where state = 'paid'")).changed) return 409;`,
      cancel: "await sql('begin'); GUARD; await sql('commit');",
    },
    requests: [{ post: '/cancel' }, { post: '/ship', status: 409 }],
    guard: [
      `if ((await sql('select state from orders for update'))[0].state === 'shipped') return 409; ${cancel}`,
      `if (!(${cancel}).changed) return 409`,
    ],
  });
  expect(result, summary).toEqual(['holds', 'cleared']);
});

test('an advisory lock that an isolation level replaces clears', async () => {
  const row = GUARDS.find(({ name }) => name === 'postgres: an advisory lock')!;
  const guard = [row.guard[0], "await sql('begin isolation level serializable')"] as const;
  expect((await review({ ...row, guard })).result).toEqual(['holds', 'cleared', 'cleared']);
});

const booking = (guard: Guard['guard'], insert: string): Change => ({
  schema: 'create table bookings (room int, guest int, days int4range GUARD);',
  routes: { book: `await sql("insert into bookings values (${insert}, '[1,3)')");` },
  requests: post('book'),
  guard,
});

test.each([
  ['replaced', [', unique (room)', ', exclude using gist (days with &&)'], ['holds', 'cleared']],
  ['widened', [', unique (room)', ', unique (room, guest)'], ['unknown', 'open']],
  ['hidden by another', [', unique (room), unique (guest)', ', unique (guest)'], ['unknown', 'open']],
] as const)('a unique constraint that is %s', async (_, guard, expected) => {
  expect((await review(booking(guard, '1, 1'))).result).toEqual(expected);
});

test('a refusal that only the base has is named', async () => {
  const { result, summary } = await review(booking([', unique (room)', ''], '1, 1'));
  expect(result).toEqual(['unknown', 'open']);
  expect(summary).toContain('the revisions refuse different requests in POST /book twice');
});
