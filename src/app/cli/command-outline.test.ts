import { expect, test } from 'vitest';
import { registry } from '../../../tools/index.ts';
import { shellCommand } from './advice/shell-command.ts';
import { createProgram } from './command-line.ts';
import { outlinesOf } from './command-outline.ts';
import { createTestProgram } from './commands/testdata/parsed-program.ts';
import type { CliContext } from './context.ts';
import { bindingOf } from './tool-binding.ts';

const program = await createTestProgram();
const output = { write: () => {}, isTerminal: false, columns: 100 };
const cli = {
  version: '1.2.3',
  registry,
  terminal: { out: output, err: output, environment: {} },
  // The bundle stores the outlines as JSON.
  commandOutlines: JSON.parse(JSON.stringify(outlinesOf(program))),
} as unknown as CliContext;
const outlined = await createProgram(cli, () => {});

test('outlines give the same list of commands', () => {
  expect(outlined.helpInformation()).toBe(program.helpInformation());
});

test('outlines give the same shell command for every example, and for every flag with every kind of value', () => {
  const examples = registry.tools.flatMap(({ name, examples }) => examples.map(({ input }) => [name, input] as const));
  const flags = program.commands.flatMap((command) => {
    const { tool = '', argument = '', fields = {} } = bindingOf(command) ?? {};
    return Object.values(fields).flatMap((field) =>
      [true, false, '', 'a b', 3, ['a', 'b'], { a: 1 }].map(
        (value) => [tool, { [argument]: 'x', [field]: value }] as const,
      ),
    );
  });
  const commandsOf = (root: typeof program): string[] =>
    [...examples, ...flags].map(([tool, input]) => shellCommand(root, tool, input));
  expect(commandsOf(outlined)).toEqual(commandsOf(program));
  expect(commandsOf(outlined)).toContain('quorate simulate x --runs 3');
});

test.each([
  [['--help'], []],
  [['help', 'scan'], ['scan']],
  [['spec', 'Raft.tla'], ['spec']],
])('%j loads only %j', async (args, expected) => {
  const { commands } = await createProgram(cli, () => {}, args);
  expect(commands.filter((command) => command.description() !== '').map((command) => command.name())).toEqual(expected);
});

test('completion loads every command', async () => {
  const helpOf = (root: typeof program): string[] => root.commands.map((command) => command.helpInformation());
  expect(helpOf(await createProgram(cli, () => {}, ['__complete', 'quorate ']))).toEqual(helpOf(program));
});
