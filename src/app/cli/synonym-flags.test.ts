import { Command } from 'commander';
import { expect, test } from 'vitest';
import { createTestProgram } from './commands/testdata/parsed-program.ts';
import { addSynonymFlags } from './synonym-flags.ts';
import { hasOption } from './tool-binding.ts';

const program = await createTestProgram();

test('a synonym sets the declared flag, as if the user had typed that', () => {
  const command = new Command().option('-t, --threads <count>');
  addSynonymFlags(command);
  command.parse(['--workers', '3'], { from: 'user' });
  expect([command.opts().threads, command.getOptionValueSource('threads')]).toEqual(['3', 'cli']);
});

test.each([
  [
    ['--threads', '--workers'],
    ['scan', 'spec', 'sweep', 'test', 'worker'],
  ],
  [['--crashes', '--kills', '--losses', '--drops'], ['check-model']],
])('%j are flags of %j', (flags, expected) => {
  const commands = program.commands.filter((command) => flags.every((flag) => hasOption(command, flag)));
  expect(commands.map((command) => command.name()).sort()).toEqual(expected);
});
