import { expect, test } from 'vitest';
import type { TestbedSpec } from '../../../../kernel/testbed.ts';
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
