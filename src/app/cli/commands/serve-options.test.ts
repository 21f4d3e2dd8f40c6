/**
 * The short way that hosts take must read the same as the command line, and leave everything else to it.
 */
import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Command } from 'commander';
import { expect, test } from 'vitest';
import { registry } from '../../../../tools/index.ts';
import type { CommandLine } from '../context.ts';
import { addServeCommand } from './serve.ts';
import { quickServeOptions, type ServeOptions } from './serve-options.ts';

const [one, two] = ['one', 'two'].map((name) => mkdtempSync(join(tmpdir(), `quorate-${name}-`))) as [string, string];

/** What the command line makes of `args`, or its complaint. */
async function slowly(args: readonly string[]): Promise<ServeOptions | string | undefined> {
  let options: ServeOptions | undefined;
  const serve = async (given: ServeOptions): Promise<void> => {
    options = given;
  };
  const program = new Command().exitOverride().configureOutput({ writeErr: () => {} });
  addServeCommand(program, { registry, terminal: { environment: {} }, serve } as unknown as CommandLine);
  for (const command of program.commands) command.exitOverride().configureOutput({ writeErr: () => {} });
  try {
    await program.parseAsync(args, { from: 'user' });
    return options;
  } catch (error) {
    return error instanceof Error ? error.message : String(error);
  }
}

test.each<[string[], ServeOptions]>([
  [[], {}],
  [['--answers', 'brief'], { answers: 'brief' }],
  [['--answers', 'brief', '--files', one], { answers: 'brief', fileRoots: [one] }],
  [['--files', one, two, '--answers', 'detailed'], { answers: 'detailed', fileRoots: [one, two] }],
  [['--files', one, '--files', two], { fileRoots: [one, two] }],
  [['--answers', 'brief', '--files'], { answers: 'brief', fileRoots: [] }],
  [['--tools', 'design,read_run', '--files', one], { tools: ['design', 'read_run'], fileRoots: [one] }],
])('serve %j is read both ways', async (args, options) => {
  expect(quickServeOptions(['serve', ...args], registry)).toEqual(options);
  expect(await slowly(['serve', ...args])).toEqual(options);
});

test.each<[string[], RegExp]>([
  [['--answers', 'breif'], /no such form/],
  [['--answers'], /argument missing/],
  [['--answers', 'brief', 'x'], /too many arguments/],
  [['--files', join(one, 'nothing')], /does not exist/],
  [['--tools', 'design,test_implementation'], /served only with --run/],
  [['--tools', 'desing'], /no tool or group/],
  [['x'], /too many arguments/],
])('serve %j is left to the command line, which refuses it', async (args, complaint) => {
  expect(quickServeOptions(['serve', ...args], registry)).toBeUndefined();
  expect(await slowly(['serve', ...args])).toMatch(complaint);
});

test.each<[string[], string[] | undefined]>([
  [['--run', one, '--tools', 'verify'], undefined],
  [['--run', one, '--tools', 'design'], ['--run has no effect: --tools does not include test_implementation']],
  [['--run', one, '--run', two], [`--run ${one} has no effect: only the last --run counts`]],
  [['--tools', 'debug', '--tools', 'design'], ['--tools debug has no effect: only the last --tools counts']],
])('serve %j warns about options without effect', async (args, warnings) => {
  const options = quickServeOptions(['serve', ...args], registry) ?? (await slowly(['serve', ...args]));
  expect((options as ServeOptions).warnings).toEqual(warnings);
});

test('other commands and other options take the long way', () => {
  expect(quickServeOptions(['serve', '--help'], registry)).toBeUndefined();
  expect(quickServeOptions(['solve'], registry)).toBeUndefined();
  expect(quickServeOptions(['serve', '--http', '8765'], registry)).toBeUndefined();
});
