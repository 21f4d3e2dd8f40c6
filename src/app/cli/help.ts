/**
 * What the help tells of a command, besides its arguments and options.
 */
import type { Command } from 'commander';

export type Examples = readonly (readonly [command: string, meaning: string])[];

export interface CommandHelp {
  /** In the list of commands. */
  readonly summary?: string;
  readonly description?: string;
  readonly examples?: Examples;
  /** Runs where no command is named. */
  readonly isDefault?: boolean;
}

/** A new command, which then gets its arguments, its options and its action. */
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
