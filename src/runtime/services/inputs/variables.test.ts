import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { createProject } from '../../sweeps/testdata/project.ts';
import { signaturesOf } from './traced-files.ts';
import { mayReadChangedVariable, variableDigests } from './variables.ts';

test.each([
  ['SHOP_SEED_SIZE', 'seed.py', 'print(1)', false],
  ['SHOP_SEED_SIZE', 'node_modules/a/index.js', 'process.env.SHOP_SEED_SIZE', true],
  ['SHOP_SEED_SIZE', 'seed.py', 'shop_seed_size: int', true],
  ['SHOP_SEED_SIZE', 'seed.py', 'environ[f"SHOP_{name}"]', true],
  ['SHOP_SEED_SIZE', 'seed.rb', 'env_prefix "shop"', true],
  ['SHOP_SEED_SIZE', 'app.jar', 'PK\x03\x04', true],
  ['GITHUB_RUN_ID', 'app.jar', 'PK\x03\x04', false],
  ['GITHUB_RUN_ID', 'node_modules/a/index.js', 'process.env.GITHUB_RUN_ID', false],
  ['GITHUB_RUN_ID', 'seed.js', 'process.env.GITHUB_RUN_ID', true],
  ['MAPPED', 'seed.js', '', true],
])('whether %s matters to %s with %j', (name, file, text, matters) => {
  onTestFinished(() => void vi.unstubAllEnvs());
  const reader = { directory: createProject({ [file]: text }), commands: [], env: { SIZE: '$MAPPED' } };
  const earlier = variableDigests(reader);
  vi.stubEnv(name, 'new');
  expect(mayReadChangedVariable(earlier, signaturesOf([join(reader.directory, file)]), reader)).toBe(matters);
});
