/** Checks the GitHub workflows and the action together. */
import { readdirSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';

const ROOT = fileURLToPath(new URL('../', import.meta.url));

test('each action is used in one version', () => {
  const files = ['action.yml', ...readdirSync(`${ROOT}.github/workflows`).map((name) => `.github/workflows/${name}`)];
  const uses = files.flatMap((file) => [
    ...readFileSync(ROOT + file, 'utf8').matchAll(/uses: ([\w-]+\/[\w-]+)\S*@(\S+)/g),
  ]);
  const versions = new Set(uses.map(([, action, version]) => `${action}@${version}`));
  const actions = [...versions].map((each) => each.split('@')[0]);
  expect(actions).toContain('actions/checkout');
  expect(actions.filter((action, index) => actions.indexOf(action) < index)).toEqual([]);
});
