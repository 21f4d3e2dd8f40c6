/** The real command definitions, for tests that need no command to run. */
import type { Command } from 'commander';
import { registry } from '../../../../../tools/index.ts';
import { createProgram } from '../../command-line.ts';
import type { CliContext } from '../../context.ts';

const output = { write: () => {}, isTerminal: false, columns: 100 };

/** Parsing changes a command, and test files share their modules, so each file creates its own program. */
export function createTestProgram(): Promise<Command> {
  const terminal = { out: output, err: output, environment: {} };
  return createProgram({ version: '1.2.3', registry, terminal } as unknown as CliContext, () => {});
}

/** The command of `line`, with its operands set as if it had been parsed. */
export function parsedCommand(program: Command, line: string): Command {
  const [name, ...operands] = line.split(' ');
  const command = program.commands.find((each) => each.name() === name) ?? program;
  command.args = operands;
  return command;
}
