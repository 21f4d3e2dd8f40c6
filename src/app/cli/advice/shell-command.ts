/** Formats the input of a tool as the arguments of a command, quoted for bash and zsh. */

import type { Command, Option } from 'commander';
import { joinShellWords } from '../../../kernel/shell-words.ts';
import { assignments, callCommand } from '../../../runtime/registry/call-command.ts';
import { bindingOf, hasOption, optionFor, rootOf } from '../tool-binding.ts';

export type Input = Readonly<Record<string, unknown>>;

/** The shortest command that calls `tool`: its own command if it has one, otherwise `quorate call`. */
export function shellCommand(running: Command, tool: string, input: Input): string {
  const command = commandOf(running, tool);
  const argument = command === undefined ? undefined : bindingOf(command)?.argument;
  if (command === undefined || argument === undefined) return callCommand(tool, input);
  const { [argument]: value, ...rest } = input;
  const [first] = command.registeredArguments;
  // A pipe can replace the files of `quorate logs`, but a printed command has no pipe.
  const isRequired = first?.required === true || first?.name() === 'file';
  const operands = value === undefined ? (isRequired && command === running ? running.args : []) : [value].flat();
  const flags = shellArguments(command, rest);
  if (flags === undefined || (isRequired && operands.length === 0)) return callCommand(tool, input);
  const words = operands.map((each) => joinShellWords([textOf(each)]));
  const ordered = words.some((word) => word.startsWith('-')) ? [flags, '--', ...words] : [...words, flags];
  return ['quorate', command.name(), ...ordered].filter((word) => word !== '').join(' ');
}

/** The command that is dedicated to `tool`. */
export function commandOf(running: Command, tool: string): Command | undefined {
  return rootOf(running).commands.find((command) => bindingOf(command)?.tool === tool);
}

/** The arguments that pass `input` to `command`, or undefined if the command cannot set one of the fields. */
export function shellArguments(command: Command, input: Input): string | undefined {
  const words = Object.entries(input).flatMap(([path, value]) => argumentsOf(command, path, value));
  return words.includes(undefined) ? undefined : words.join(' ');
}

function argumentsOf(command: Command, path: string, value: unknown): (string | undefined)[] {
  if (path === 'response_format' && value === 'detailed' && hasOption(command, '--detailed')) return ['--detailed'];
  const files = path === 'include' && Array.isArray(value) ? value.map((each) => fileFlag(command, each)) : [];
  if (files.length > 0 && !files.includes(undefined)) return files;
  const option = optionFor(command, path);
  const flags = option === undefined ? undefined : flagsOf(option, value);
  if (flags !== undefined) return flags;
  const children = isInput(value) ? Object.entries(value) : [];
  if (children.some(([key]) => optionFor(command, `${path}.${key}`) !== undefined))
    return children.flatMap(([key, child]) => argumentsOf(command, `${path}.${key}`, child));
  const pairs = assignments(path, value);
  if (command.registeredArguments.some((each) => each.name() === 'key=value')) return pairs;
  // A --set that takes the settings of a product cannot set another field.
  const setsFields = hasOption(command, '--set') && bindingOf(command)?.fields.set !== 'settings';
  return setsFields ? pairs.map((pair) => `--set ${pair}`) : [undefined];
}

const FILE_NAMES: ReadonlyMap<unknown, string> = new Map([
  ['log', 'nodes.log'],
  ['history', 'history.jsonl'],
  ['coverage', 'lcov.info'],
  ['shiviz', 'shiviz.log'],
]);

/** The flag that writes an included field to a file: `page_html` becomes `--html page.html`. */
export function fileFlag(command: Command, field: unknown): string | undefined {
  const plain = FILE_NAMES.get(field);
  if (plain !== undefined && hasOption(command, `--${String(field)}`)) return `--${String(field)} ${plain}`;
  const [, name, format] = /^(\w+)_(svg|html)$/.exec(String(field)) ?? [];
  if (name === undefined || !hasOption(command, `--${format}`)) return undefined;
  return `--${format} ${name.replaceAll('_', '-')}.${format}`;
}

function flagsOf(option: Option, value: unknown): string[] | undefined {
  const flag = option.long ?? '';
  if (option.negate || option.isBoolean()) return value === !option.negate ? [flag] : undefined;
  const isRepeatable = Array.isArray(option.defaultValue);
  const withValue = (text: string): string => (text === '' && option.optional ? flag : joinShellWords([flag, text]));
  if (typeof value !== 'object' || value === null) return [withValue(textOf(value))];
  // The commas of an object would split it.
  if (option.flags.endsWith(',...>') && Array.isArray(value) && value.some(isInput)) return undefined;
  const items = Array.isArray(value)
    ? value.map(textOf)
    : Object.entries(value).map(([key, child]) => `${key}=${textOf(child)}`);
  if (option.flags.endsWith(',...>')) return items.length > 0 ? [withValue(items.join(','))] : undefined;
  if (isRepeatable) return items.map(withValue);
  if (option.flags.endsWith('<command>')) return [withValue(joinShellWords(items))];
  return option.optional || (Array.isArray(value) && items.length > 0) ? [withValue(items.join(','))] : undefined;
}

function textOf(value: unknown): string {
  return typeof value === 'string' ? value : JSON.stringify(value);
}

export function isInput(value: unknown): value is Input {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}
