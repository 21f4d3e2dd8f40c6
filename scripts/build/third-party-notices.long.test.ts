import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { build } from 'esbuild';
import { expect, onTestFinished, test } from 'vitest';
import { builtProgram } from './testdata/built-program.ts';
import { NOTICES_FILE, thirdPartyNotices } from './third-party-notices.ts';

const packageFiles = (folder: string, source: string): Record<string, string> => ({
  [`${folder}/package.json`]: JSON.stringify({
    name: folder.replace(/.*node_modules\//, ''),
    version: '1.0.0',
    license: 'MIT',
  }),
  [`${folder}/index.js`]: source,
  [`${folder}/LICENSE`]: `License of ${folder}`,
});

const PROJECT = {
  LICENSE: 'License of the project',
  'main.js': `import '@scope/outer'; import { unused } from 'shaken'; import data from './data/rtt/a.json'; console.log(data);`,
  'data/rtt/a.json': '[1]',
  'data/LICENSE': 'License of the data',
  'data/README.md': 'Credit for the data',
  ...packageFiles('node_modules/@scope/outer', `import 'inner'; console.log(1);`),
  'node_modules/@scope/outer/NOTICE': 'Notice of outer',
  'node_modules/@scope/outer/vendor/qs/LICENSE.md': 'License of vendored code',
  'node_modules/@scope/outer/index.js.map':
    '{"sources":["../src/a.ts","../node_modules/.pnpm/e@1/node_modules/e/e.js"]}',
  'scripts/build/licenses/e.txt': 'License of embedded code',
  ...packageFiles('node_modules/@scope/outer/node_modules/inner', 'console.log(2);'),
  ...packageFiles('node_modules/shaken', 'export const unused = 1;'),
};

async function noticesWithout(missing = ''): Promise<string> {
  const root = mkdtempSync(join(tmpdir(), 'quorate-notices-'));
  onTestFinished(() => rmSync(root, { recursive: true }));
  for (const [path, text] of Object.entries(PROJECT).filter(([each]) => each !== missing)) {
    mkdirSync(dirname(join(root, path)), { recursive: true });
    writeFileSync(join(root, path), text);
  }
  const options = { absWorkingDir: root, entryPoints: ['main.js'], bundle: true, write: false };
  return thirdPartyNotices(root, [(await build({ ...options, metafile: true })).metafile]);
}

test('the notices have the texts of exactly the bundled code and data', async () => {
  expect((await noticesWithout()).match(/^(?:License|Notice|Credit) .*/gm)?.sort()).toEqual([
    'Credit for the data',
    'License of embedded code',
    'License of node_modules/@scope/outer',
    'License of node_modules/@scope/outer/node_modules/inner',
    'License of the data',
    'License of vendored code',
    'Notice of outer',
  ]);
});

test.each([
  ['node_modules/@scope/outer/LICENSE', /^@scope\/outer 1\.0\.0 .* no license file/],
  ['node_modules/@scope/outer/node_modules/inner/LICENSE', /^inner 1\.0\.0 .* no license file/],
  ['scripts/build/licenses/e.txt', /^e is embedded .* no license file/],
])('the build fails without %s', async (missing, message) => {
  await expect(noticesWithout(missing)).rejects.toThrow(message);
});

test('the build credits direct, transitive and embedded packages, and the latency data', async () => {
  const notices = readFileSync(join(await builtProgram(), NOTICES_FILE), 'utf8');
  for (const name of ['zod', 'string-width', 'sonic-boom', 'content-type']) expect(notices).toContain(`=\n${name} `);
  expect(notices).toContain('Copyright (c) 2019 Vitor Enes');
});
