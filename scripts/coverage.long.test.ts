import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, onTestFinished, test } from 'vitest';

const ROOT = fileURLToPath(new URL('../', import.meta.url));

/** The types make the offsets of the source differ from those of the code that runs. */
const SOURCE = `interface Limits {
  readonly lowest: number;
  readonly highest: number;
}
export function clamp(value: number, { lowest, highest }: Readonly<Limits>): number {
  if (value < lowest) {
    return lowest;
  }
  return Math.min(value, highest);
}
export function neverCalled<Value extends string | number>(value: Value): readonly Value[] {
  return [value];
}
export function double(value: number): number {
  return 2 * value;
}
`;

const TEST = `import { clamp, double } from './numbers.ts';
test('a', () => [1, 2, 3].map((value) => clamp(value, { lowest: 0, highest: 2 })).slice(1).map(double));`;

const CONFIG = `import config from ${JSON.stringify(`${ROOT}vitest.config.ts`)};
const { setupFiles, server } = config.test.projects[0].test;
const { provider, customProviderModule } = config.test.coverage;
const inRepository = (path) => ${JSON.stringify(ROOT)} + path;
const coverage = { provider, customProviderModule: inRepository(customProviderModule), reporter: ['lcovonly'] };
export default { test: { globals: true, setupFiles: setupFiles.map(inRepository), server, coverage } };`;

test('coverage counts the executions of each line of a module that Node.js loads', () => {
  const cwd = realpathSync(mkdtempSync(join(tmpdir(), 'quorate-coverage-')));
  onTestFinished(() => rmSync(cwd, { recursive: true }));
  writeFileSync(join(cwd, 'numbers.ts'), SOURCE);
  writeFileSync(join(cwd, 'numbers.test.mjs'), TEST);
  writeFileSync(join(cwd, 'vitest.config.mjs'), CONFIG);
  const args = [`${ROOT}node_modules/vitest/vitest.mjs`, 'run', '--coverage'];
  const { status, stderr } = spawnSync(process.execPath, args, { cwd, encoding: 'utf8' });
  expect(status, stderr).toBe(0);
  const countsByLine = readFileSync(join(cwd, 'coverage/lcov.info'), 'utf8').match(/(?<=^DA:).*/gm);
  expect(countsByLine).toEqual(['6,3', '7,0', '9,3', '12,0', '15,2']);
});
