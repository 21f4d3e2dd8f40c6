/** Help text for a command, in addition to its arguments and options. */
import type { Command } from 'commander';

export type Examples = readonly (readonly [command: string, meaning: string])[];

export interface CommandHelp {
  /** Shown in the list of commands. */
  readonly summary?: string;
  readonly description?: string;
  readonly examples?: Examples;
  /** Whether this subcommand runs when none is specified. */
  readonly isDefault?: boolean;
}

/** Creates a subcommand, to which the caller adds arguments, options and an action. */
export function addCommand(
  parent: Command,
  name: string,
  { summary = '', description = '', examples: lines, isDefault = false }: CommandHelp,
): Command {
  const command = parent.command(name, { isDefault }).summary(summary).description(description);
  return lines === undefined ? command : command.addHelpText('after', examples(lines));
}

export function examples(lines: Examples): string {
  return `\nExamples:\n${lines.map(([command, meaning]) => `  $ ${command}\n      ${meaning}`).join('\n')}`;
}
