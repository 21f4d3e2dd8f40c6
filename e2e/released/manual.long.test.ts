/** The commands and calls of the last release's manual keep their exit code, their verdict and the fields that it names. */
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { builtProgram } from '../../scripts/build/testdata/built-program.ts';
import { commandsOf, parseCommand } from '../../scripts/docs/commands.ts';
import { SKIP_GO } from '../../src/runtime/sandboxes/go/testdata/toolchain.ts';
import { BREAKS } from './breaks.ts';
import { OUTCOMES_FILE, type Outcome, openManual } from './manual.ts';

const read = (path: string): string => readFileSync(new URL(`../../${path}`, import.meta.url), 'utf8');

const scratch = mkdtempSync(join(tmpdir(), 'quorate-manual-'));
afterAll(() => rmSync(scratch, { recursive: true }));
const manual = await openManual(scratch, join(await builtProgram(), 'quorate.mjs'));
const released = readFileSync(OUTCOMES_FILE, 'utf8')
  .trim()
  .split('\n')
  .map((line) => JSON.parse(line) as Outcome);

test.for([...new Set(released.map(({ page }) => page))])('%s', (page, { skip }) => {
  skip(SKIP_GO && manual.read(page).includes('$ quorate example hashicorp-raft'), 'needs Go');
  const expected = released
    .filter((each) => each.page === page)
    .map((each) => {
      const { lacks = [], outcome } = BREAKS.find(({ commands }) => commands.includes(each.command)) ?? {};
      return {
        ...each,
        ...outcome,
        fields: expect.arrayContaining(each.fields.filter((field) => !lacks.includes(field))),
      };
    });
  expect(manual.follow(page)).toEqual(expected);
});

test('each break is a released command, and has an upgrade step', () => {
  const [steps] = /### Upgrade steps\n.*?(?=\n#{2,3} )/s.exec(read('CHANGELOG.md')) ?? [];
  for (const { commands, step } of BREAKS) {
    expect(released.map((each) => each.command)).toEqual(expect.arrayContaining([...commands]));
    expect(steps).toContain(step);
  }
});

test('the command line knows the flags of the commands that need a server, a model or much time', async () => {
  const commands = manual.pages.flatMap((page) => commandsOf(manual.read(page)));
  expect(commands.length).toBeGreaterThan(30);
  for (const command of commands) await parseCommand(command);
});

test('the library declares the names that the manual imports', () => {
  const imports = manual.pages.flatMap((page) => [
    ...manual.read(page).matchAll(/^import (?:type )?\{(.*?)\} from 'quorate(?:\/(\w+))?'/gm),
  ]);
  expect(imports.length).toBeGreaterThan(5);
  for (const [, names = '', entry = 'index'] of imports)
    for (const name of names.match(/\w+(?= *(?:,|$))/g) ?? [])
      expect(read(`src/app/library/api/${entry}.ts`)).toMatch(new RegExp(`^export [a-z ]+ ${name}\\b`, 'm'));
});
