import { expect, test } from 'vitest';
import type { TestFile } from '../../../src/kernel/server-services.ts';
import { withEnvironment } from './load-environment.ts';

const BASE = {
  service: 'node a.js',
  env: { A: 1 },
  setup: [{ post: '/seed' }],
  never: { a: 'select 1' },
  faults: ['kill'],
};

function resolve(document: object, base: object = BASE) {
  const readTestFile = async (source: object): Promise<TestFile> => {
    expect(source).toEqual({ file: '/app/findings/../base.yaml' });
    return { name: '/app/findings/../base.yaml', directory: '/app', text: '', document: base };
  };
  return withEnvironment({ name: 'findings/a.yaml', directory: '/app/findings', text: '', document }, { readTestFile });
}

test('a test inherits the environment and its folder, but not the requests, checks and faults', async () => {
  const { document, directory, environment } = await resolve({ environment: '../base.yaml', env: { B: 2 } });
  expect([document, directory, environment]).toEqual([
    { service: 'node a.js', env: { B: 2 } },
    '/app',
    '/app/base.yaml',
  ]);
});

test('an environment cannot name another', async () => {
  await expect(resolve({ environment: '../base.yaml' }, { environment: 'base.yaml' })).rejects.toThrow(
    'no environment of its own',
  );
});
