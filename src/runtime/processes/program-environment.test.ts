import { expect, test } from 'vitest';
import { secretsOf } from '../sweeps/queue-address.ts';
import { programEnvironment, removeSecrets } from './program-environment.ts';

const KEY = '0123456789abcdef0123';

test.each(['QUORATE_TOKEN', 'ANTHROPIC_API_KEY', 'ANTHROPIC_AUTH_TOKEN'])('no copy of %s is inherited', (name) => {
  const others = { HOME: '/home/a', EMPTY: '' };
  expect(programEnvironment({ ...others, [name]: KEY, COPY: KEY, HEADER: `Bearer ${KEY}` })).toEqual(others);
});

test.each([
  ['redis://:postgres@127.0.0.1:6379', ['ENCODED', 'DECODED', 'PATH']],
  [':postgres@127.0.0.1', ['ENCODED', 'DECODED', 'PATH']],
  ['rediss://127.0.0.1?password=postgres', ['ENCODED', 'DECODED', 'PATH']],
  ['redis://user:a%40b@127.0.0.1', ['PLAIN', 'PATH']],
  ['redis://127.0.0.1:6379', ['ADDRESS', 'PLAIN', 'ENCODED', 'DECODED', 'PATH']],
])('a worker of the queue %s keeps only %j', (url, kept) => {
  const environment = {
    ADDRESS: url,
    PLAIN: 'postgres',
    ENCODED: 'a%40b',
    DECODED: 'a@b',
    PATH: '/usr/lib/postgresql',
  };
  removeSecrets(secretsOf(url), environment);
  expect(Object.keys(environment)).toEqual(kept);
});
