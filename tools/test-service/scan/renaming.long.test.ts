/** The findings of a scan depend on what a service does, and not on its names, its URLs or the size of its values. */
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { caseCount } from '../../../scripts/testdata/test-size.ts';
import { createPrng } from '../../../src/kernel/prng.ts';
import { projectWith, scanIn } from '../testdata/project.ts';

/** The kind of finding that each handler has. */
const HANDLERS = {
  lost_update: 'race',
  claim: 'both-succeed',
  limit: 'race',
  transfer: 'partial-write',
  retry: 'duplicate-effect',
  increment: undefined,
  export: undefined,
};
const ROUTES = ['logout', 'sign-out', 'verify', 'token', 'search', 'catalog-outlet', 'session', 'orders', 'track'];
const TABLES = ['sessions', 'audit_log', 'cache', 'tokens', 'events', 'page_views', 'orders', 'users'];
const COLUMNS = ['updated_at', 'expires', 'user_id', 'version', 'token', 'balance'];
const WORDS = ['out', 'build', 'log', 'generated', 'verify', 'token', 'query'];
const STYLES = [
  (route: string) => ({ post: `/${route}` }),
  (route: string) => ({ post: `/?do=${route}` }),
  (route: string) => ({ post: '/', json: { do: route } }),
  (route: string) => ({ post: '/', headers: { 'x-do': route } }),
];

test.each(Array.from({ length: caseCount(6) }, (_, seed) => seed))('seed %i', async (seed) => {
  const prng = createPrng(seed);
  const take = <Each>(list: Each[]): Each => list.splice(prng.nextInt(list.length), 1)[0]!;
  const [routes, tables] = [[...ROUTES], [...TABLES]];
  const nowSeconds = Math.floor(Date.now() / 1_000);
  const operations = Object.entries(HANDLERS).map(([handler, kind]) => ({
    route: take(routes),
    kind,
    names: {
      handler,
      table: take(tables),
      column: take([...COLUMNS]),
      start: take([0, nowSeconds, 1_000 * nowSeconds]),
      step: take([1, 30, 86_400]),
      word: take([...WORDS]),
    },
  }));
  const recording = operations.map(({ route }) => ({ json: {}, ...STYLES[seed % STYLES.length]!(route) }));
  const directory = projectWith(
    {
      service: 'python3 server.py',
      sqlite: 'schema.sql',
      stubs: ['vendor'],
      faults: ['loss', 'kill'],
      scan: { recording },
    },
    {
      'server.py': readFileSync(new URL('testdata/renamed.py', import.meta.url), 'utf8'),
      'names.json': JSON.stringify(Object.fromEntries(operations.map(({ route, names }) => [route, names]))),
      'schema.sql': operations
        .map(
          ({ names: { table, column, start } }) =>
            `create table ${table} (id integer primary key, ${column} timestamp); insert into ${table} values (1, ${start}), (2, ${start});`,
        )
        .join('\n'),
    },
  );
  const folder = join(directory, operations.at(-1)!.names.word);
  mkdirSync(folder);
  writeFileSync(join(folder, 'invoice.xml'), 'original');

  const {
    findings,
    undecided,
    not_replayed: notReplayed,
  } = (await scanIn(directory, { threads: 1 + (seed % 2) })).scan;
  const found = findings.map(({ kind, requests }) => `${kind} ${/(?:do=|POST \/)([\w-]+)/.exec(requests[0]!)?.[1]}`);
  expect(found.sort()).toEqual(operations.flatMap(({ kind, route }) => (kind ? `${kind} ${route}` : [])).sort());
  expect([undecided, notReplayed, readFileSync(join(folder, 'invoice.xml'), 'utf8')]).toEqual([[], [], 'original']);
});
