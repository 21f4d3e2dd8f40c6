import { expect, test, vi } from 'vitest';
import { scanIn } from '../testdata/project.ts';
import { GUARDS, type Guard, GuardProject } from './testdata/guard-project.ts';

const SCAN = { scan: 'requests.yaml' };
const SINCE = { ...SCAN, since: 'HEAD' };
const rowOf = (name: string) => GUARDS.find((row) => row.name === name)!;
const idsOf = ({ scan }: Awaited<ReturnType<typeof scanIn>>) => scan.findings.map(({ id }) => id);

/** Both updates have the same statements, as those of an ORM do. */
const twoAccounts = (guard: Guard['guard']) =>
  new GuardProject({
    ...rowOf('postgres: a row lock'),
    guard,
    schema: 'create table accounts (id int primary key, balance int); insert into accounts values (1, 100), (2, 0);',
    routes: {
      withdraw: `const [columns, lock] = GUARD;
        for (const [id, amount, clause] of [[1, -30, lock], [2, 1, '']]) {
          await sql('begin');
          const [{ balance }] = await sql('select ' + columns + ' from accounts where id = ' + id + clause);
          await sql('update accounts set balance = ' + (balance + amount) + ' where id = ' + id);
          await sql('commit');
        }`,
    },
  });

test('an accepted race hides no new race on the same column, and the new id accepts that', async () => {
  const project = twoAccounts(["['balance', ' for update']", "['balance', '']"]);
  const known = idsOf(await scanIn(project.directory, SCAN));
  project.accept(known);
  project.setGuard(false);
  const change = await scanIn(project.directory, SINCE);
  const added = idsOf(change);
  expect(new Set([...known, ...added]).size).toBe(2);
  project.setGuard(true);
  // The lost lock may protect more than this race, so it needs its own acceptance.
  project.accept([...added, ...change.scan.since!.lost_guards!.map(({ id }) => id)]);
  project.setGuard(false);
  expect((await scanIn(project.directory, SINCE)).verdict).toBe('holds');
});

test('an edited read does not make an existing race new', async () => {
  const project = twoAccounts(["['balance', ' for update']", "['id, balance', ' for update']"]);
  project.setGuard(false);
  const { verdict, scan } = await scanIn(project.directory, SINCE);
  expect([verdict, scan.since?.existing.length]).toEqual(['holds', 1]);
});

test('an accepted failure covers the writes that its request has left', async () => {
  const project = new GuardProject({
    ...rowOf('postgres: a row lock'),
    schema: 'create table pages (title text); create table terms (id int primary key);',
    routes: {
      publish: `await sql("insert into pages values ('a')");
        await sql('select * from pages');
        if ((await sql('select id from terms')).length === 0)
          return sql('insert into terms values (1)').then(() => 200, () => 500);`,
    },
    requests: [{ post: '/publish' }],
  });
  const race = { ...SCAN, only: 'POST /publish twice' };
  const known = idsOf(await scanIn(project.directory, race));
  expect(known).toEqual([expect.stringMatching(/^error-terms/)]);
  project.accept(known);
  expect(await scanIn(project.directory, race)).toMatchObject({ verdict: 'holds', scan: { accepted: known } });
});

test('a mail that the base repeats hides no repeated charge after it', async () => {
  const row = rowOf('postgres: an idempotency key');
  const pay = row.routes.pay!.replace("await post('BANK'", "await post('MAIL'); $&");
  const project = new GuardProject({ ...row, routes: { pay }, test: { ...row.test, stubs: ['mail', 'bank'] } });
  project.setGuard(false);
  expect(idsOf(await scanIn(project.directory, SINCE))).toEqual([expect.stringMatching(/^duplicate-effect-bank/)]);
});

test.each([
  ['holds', "respond(202); await sql('delete from notes')"],
  ['holds', "await sql('insert into notes values (2)'); respond(200); await sql('delete from notes')"],
  ['violated', "respond(200); await sql('delete from notes')"],
])('work after the response %s: %s', async (expected, remove) => {
  const row = rowOf('sqlite: a commit before the response');
  const project = new GuardProject({ ...row, routes: { ...row.routes, remove } });
  expect((await scanIn(project.directory, { ...SCAN, only: 'GET /show' })).verdict).toBe(expected);
});

test('the debug log explains each run', async ({ onTestFinished }) => {
  vi.stubEnv('QUORATE_LOG', 'debug');
  const write = vi.spyOn(process.stderr, 'write').mockReturnValue(true);
  onTestFinished(() => void vi.unstubAllEnvs().restoreAllMocks());
  await scanIn(new GuardProject(rowOf('redis: a condition in a script')).directory, SCAN);
  const lines = write.mock.calls.flatMap(([line]) => (line.length > 0 ? JSON.parse(String(line)) : []));
  const [preparation, run] = lines.filter(({ purpose }) => purpose === 'schedule');
  expect(preparation.msg).toBe('returned to a snapshot');
  expect(run.msg).toMatch(/^A sends POST \/deposit .*switch of A at "redis EVAL balance"; clock jumps; ended /);
});
