/**
 * An outline is a command as plain data, without its code. It has what the list of commands and the advice of other
 * commands need, so the program loads only the command that runs.
 */
import type { Command } from 'commander';
import { addCommand } from './help.ts';
import { bindingOf, type ToolBinding } from './tool-binding.ts';

interface CommandOutline {
  readonly summary: string;
  /** Advice never names the arguments or options of a command without a binding, so its outline has none. */
  readonly calls?: ToolBinding;
  readonly operands?: readonly string[];
  readonly options?: readonly { readonly flags: string; readonly isRepeatable: boolean; readonly negate: boolean }[];
}

export type CommandOutlines = Readonly<Record<string, CommandOutline>>;

export function outlinesOf(program: Command): CommandOutlines {
  return Object.fromEntries(program.commands.map((command) => [command.name(), outlineOf(command)]));
}

function outlineOf(command: Command): CommandOutline {
  const calls = bindingOf(command);
  if (calls === undefined) return { summary: command.summary() };
  return {
    summary: command.summary(),
    calls,
    operands: command.registeredArguments.map((each) => (each.required ? `<${each.name()}>` : `[${each.name()}]`)),
    options: command.options.map(({ flags, defaultValue, negate }) => ({
      flags,
      negate,
      isRepeatable: Array.isArray(defaultValue),
    })),
  };
}

export function addOutline(
  program: Command,
  name: string,
  { operands = [], options = [], ...help }: CommandOutline,
): void {
  const command = addCommand(program, name, help);
  for (const operand of operands) command.argument(operand);
  for (const { flags, isRepeatable, negate } of options)
    command.addOption(Object.assign(command.createOption(flags), { negate }).default(isRepeatable ? [] : undefined));
}
