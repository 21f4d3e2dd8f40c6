import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { callerIn, projectWith } from '../testdata/project.ts';

const CREATE = 'create table if not exists notes (a text)';
const OLD = { migrate: [CREATE], POST: "insert into notes (a) values ('hello')", GET: 'select a from notes' };

function upgrade(old: object, current: object, document: object = {}) {
  const project = (version: object) =>
    projectWith(
      { postgres: 'node service.cjs migrate', actions: [[{ post: '/' }, { get: '/' }]], ...document },
      {
        'service.cjs': readFileSync(new URL('testdata/statements.cjs', import.meta.url), 'utf8'),
        'version.json': JSON.stringify({ ...OLD, ...version }),
      },
    );
  return callerIn(project(current), false, 'test_service').resultOf({ upgrade_from: project(old), depth: 'quick' });
}

const BACKFILL = 'update notes set b = a';
const DEFAULT = "alter table notes alter b set default 'hello'";

test.each([
  { order: 'before', steps: [BACKFILL, DEFAULT], report: { findings: [{ kind: 'live-migration' }] } },
  { order: 'after', steps: [DEFAULT, BACKFILL], report: { verdict: 'holds' } },
])('a write races with a backfill that runs $order new rows get their value', async ({ steps, report }) => {
  const migrate = [CREATE, 'alter table notes add if not exists b text', ...steps];
  expect(await upgrade({}, { migrate, GET: 'select b as a from notes' })).toMatchObject(report);
});

test('a column can be dropped only after the code that writes it', async () => {
  const old = {
    migrate: ['create table if not exists notes (a text, b int)'],
    POST: "insert into notes values ('hello', 1)",
  };
  expect(await upgrade(old, { migrate: [CREATE, 'alter table notes drop if exists b'] })).toMatchObject({
    findings: [{ kind: 'old-code-new-schema' }],
    upgrade: { safe_order: ['service', 'migrate'], rollback: 'violated' },
  });
});

test('one of several services migrates its own database under traffic', async () => {
  const migrate = [CREATE, 'alter table notes add if not exists b text', BACKFILL, DEFAULT];
  const services = { notes: { run: 'node service.cjs', postgres: 'node service.cjs migrate' } };
  const report = await upgrade(
    {},
    { migrate, GET: 'select b as a from notes' },
    { service: undefined, postgres: undefined, services },
  );
  expect(report, report.summary).toMatchObject({ findings: [{ kind: 'live-migration' }] });
});

test('a new format of jobs needs the new workers first', async () => {
  const work = "update notes set a = 'done' where a = 'hello'";
  const current = { POST: "insert into notes values ('hi')", work: `${work} or a = 'hi'` };
  const report = await upgrade({ work }, current, { workers: { jobs: 'node service.cjs work' } });
  expect(report).toMatchObject({
    findings: [{ kind: 'new-jobs' }],
    upgrade: { safe_order: ['migrate', 'workers', 'service'] },
  });
});

test('an upload gives a verdict only in a folder that both versions share', async () => {
  const versions = [{ hasUploads: true }, { hasUploads: true, GET: 'table notes' }] as const;
  expect(await upgrade(...versions)).toMatchObject({ verdict: 'unknown', reason_codes: ['upgrade/unshared_file'] });
  const folder = projectWith({});
  expect(await upgrade(...versions, { env: { UPLOADS: folder }, writable_paths: [folder] })).toMatchObject({
    verdict: 'holds',
  });
});

const TOKENS = { migrate: ['create table if not exists notes (a text, token text default gen_random_uuid())'] };

test.each([
  ['a, token', 'violated'],
  ['a', 'unknown'],
])('new tokens are a violation only if a client has read the old ones: select %s', async (columns, verdict) => {
  const old = { ...TOKENS, GET: `select ${columns} from notes` };
  const report = await upgrade(old, {
    ...old,
    migrate: [...TOKENS.migrate, 'update notes set token = gen_random_uuid()'],
  });
  expect(report).toMatchObject({ verdict, upgrade: { migration: { overwritten: ['notes.token'] } } });
});

test.each([
  ['drops a column', { migrate: [...TOKENS.migrate, 'alter table notes drop if exists token'] }, 'removed:notes.token'],
  ['was edited', { migrate: ['create table if not exists notes (a text, token text, b int)'] }, 'missing:notes.b'],
])('a migration that %s has no verdict if no request shows that', async (_, current, id) => {
  expect(await upgrade(TOKENS, current)).toMatchObject({
    reason_codes: ['upgrade/unaccepted_change'],
    summary: expect.stringContaining(id),
    upgrade: { rollback: 'unknown' },
  });
});

test('a new route with a variable holds', async () => {
  const actions = [[{ post: '/' }, { put: '/', save: { id: 'rows.0.a' } }, { get: '/' }, { delete: '/$id' }]];
  const routes = {
    PUT: "insert into notes values ('draft') returning a",
    DELETE: "delete from notes where a = 'draft'",
  };
  const report = await upgrade({}, routes, { actions });
  expect(report, report.summary).toMatchObject({ verdict: 'holds', upgrade: { rollback: 'holds' } });
});

test('an old version whose children crash at their startup cannot be rolled back', async () => {
  const migrate = [CREATE, 'create table if not exists history (n int)'];
  const current = {
    migrate: [...migrate, 'insert into history values (2)'],
    startup: 'select from history where n > 2',
  };
  const report = await upgrade({ migrate, startup: 'select from history where n > 1' }, current, {
    service: 'node service.cjs prefork',
  });
  expect(report, report.summary).toMatchObject({ verdict: 'holds', upgrade: { rollback: 'violated' } });
  expect(report.summary).toContain('the process old did not start');
});
