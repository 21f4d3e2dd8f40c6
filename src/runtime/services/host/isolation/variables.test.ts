import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import type { TestbedSpec } from '../../../../kernel/services/testbed.ts';
import { STORES } from '../../stores/catalog.ts';
import { parseAddress } from './addresses.ts';
import { adviseOn } from './advice.ts';
import { readVariables } from './variables.ts';

test.each([
  ['127.0.0.1:5432', { DIRECT_URL: 'postgres://ann:pw@localhost/app' }, 'env: { DIRECT_URL: $DATABASE_URL }'],
  ['127.0.0.1:7000', { REDIS_URL: 'redis://127.0.0.1:7000' }, 'redis: true'],
  ['127.0.0.1:7000', { DB_HOST: 'localhost', DB_PORT: '7000' }, 'env: { DB_HOST: $PGHOST, DB_PORT: $PGPORT }'],
  ['/run/db/.s.PGSQL.5432', { DB_HOST: '/run/db' }, 'env: { DB_HOST: $PGHOST, DB_PORT: $PGPORT }'],
  ['mail.test', { MAIL_URL: 'https://mail.test/v1' }, 'stubs: [mail]'],
  ['127.0.0.1:7000', {}, undefined],
])('a refusal of %s with %o', (address, env, replacement) => {
  const others = {
    NO_PROXY: '127.0.0.1',
    PGHOST: '127.0.0.1',
    PGPORT: '4000',
    SITE: 'http://localhost',
    CACHE: 'redis://localhost',
    ALLOWED_HOSTS: 'localhost',
  };
  const spec: Pick<TestbedSpec, 'stores' | 'stubs' | 'env'> = {
    env: {},
    stores: { postgres: { ...STORES.postgres, isExposed: true } },
    stubs: {},
  };
  const [name] = Object.keys(env);
  expect(adviseOn(parseAddress(address), readVariables({ ...others, ...env }, [], '/'), spec, STORES)).toMatchObject({
    source: name && `the variable ${name}`,
    replacement,
  });
});

test.each(['utf8', 'utf16le'] as const)('a .env file in %s gives each variable with its line', (encoding) => {
  const folder = mkdtempSync(join(tmpdir(), 'quorate-env-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const path = join(folder, '.env');
  writeFileSync(path, '\uFEFFA=1\r\n  \r\nB = "x # y"\r\n  # comment\r\nexport C=3 # comment\r\nD: 4', encoding);
  expect(readVariables({}, [path], folder).map(({ name, value, place }) => `${place} ${name}=${value}`)).toEqual([
    '.env:1 A=1',
    '.env:3 B=x # y',
    '.env:5 C=3',
    '.env:6 D=4',
  ]);
});
