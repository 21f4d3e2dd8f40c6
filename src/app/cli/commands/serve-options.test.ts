/** The fast path for hosts must parse options exactly like the full parser, and defer to it for everything else. */
import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Command } from 'commander';
import { expect, test } from 'vitest';
import { registry } from '../../../../tools/index.ts';
import type { CliContext } from '../context.ts';
import { addServeCommand } from './serve.ts';
import { quickServeOptions, type ServeOptions } from './serve-options.ts';

const [one, two] = ['one', 'two'].map((name) => mkdtempSync(join(tmpdir(), `quorate-${name}-`))) as [string, string];

/** Parses `args` with the full parser and returns the options or the error message. */
async function parseFully(args: readonly string[]): Promise<ServeOptions | string | undefined> {
  let options: ServeOptions | undefined;
  const serve = async (parsed: ServeOptions): Promise<void> => {
    options = parsed;
  };
  const program = new Command().exitOverride().configureOutput({ writeErr: () => {} });
  addServeCommand(program, { registry, terminal: { environment: {} }, serve } as unknown as CliContext);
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
])('both parsers agree on serve %j', async (args, options) => {
  expect(quickServeOptions(['serve', ...args], registry)).toEqual(options);
  expect(await parseFully(['serve', ...args])).toEqual(options);
});

test.each<[string[], RegExp]>([
  [['--answers', 'breif'], /no such response format/],
  [['--answers'], /argument missing/],
  [['--answers', 'brief', 'x'], /too many arguments/],
  [['--files', join(one, 'nothing')], /does not exist/],
  [['--tools', 'design,test_implementation'], /served only with --run/],
  [['--tools', 'desing'], /no tool or group/],
  [['x'], /too many arguments/],
])('serve %j falls back to the full parser, which rejects it', async (args, message) => {
  expect(quickServeOptions(['serve', ...args], registry)).toBeUndefined();
  expect(await parseFully(['serve', ...args])).toMatch(message);
});

test.each<[string[], string[] | undefined]>([
  [['--run', one, '--tools', 'verify'], undefined],
  [
    ['--run', one, '--tools', 'design'],
    ['--run has no effect: --tools does not include test_implementation or test_service'],
  ],
])('serve %j warns about options without effect', async (args, warnings) => {
  const options = quickServeOptions(['serve', ...args], registry) ?? (await parseFully(['serve', ...args]));
  expect((options as ServeOptions).warnings).toEqual(warnings);
});

test('other commands and options fall back to the full parser', () => {
  expect(quickServeOptions(['serve', '--help'], registry)).toBeUndefined();
  expect(quickServeOptions(['solve'], registry)).toBeUndefined();
  expect(quickServeOptions(['serve', '--http', '8765'], registry)).toBeUndefined();
});
