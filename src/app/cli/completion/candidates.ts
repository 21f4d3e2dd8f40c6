/** Computes shell completions from the command definitions and from the input schemas of the tools. */
import type { Argument, Command, Option } from 'commander';
import { splitShellWords } from '../../../kernel/shell-words.ts';
import { synonymOf } from '../../../kernel/synonyms.ts';
import { inputSchemaOf } from '../../../runtime/registry/json-schema.ts';
import { type SchemaRow, schemaRows } from '../../../runtime/registry/schema-rows.ts';
import type { ToolListing } from '../../../runtime/registry/tool-registry.ts';
import { valuesOf } from '../field-values.ts';
import { bindingOf, takesToolName } from '../tool-binding.ts';

export interface Candidate {
  readonly word: string;
  readonly description?: string;
}

export interface Completion {
  readonly candidates: readonly Candidate[];
  /** Whether the shell should complete file names if there is no candidate. */
  readonly takesFile: boolean;
}

interface Position {
  readonly command: Command;
  readonly operands: readonly string[];
  /** The flag whose value is being completed. */
  readonly option: Option | undefined;
}

const FILE_PLACEHOLDER = /file|folder|path|program|command|director/;

/** `line` is the command line up to the cursor. */
export function complete(program: Command, registry: ToolListing, line: string): Completion {
  const words = splitShellWords(line).slice(1);
  const current = /(?<!\\)\s$/.test(line) ? '' : (words.at(-1) ?? '');
  const position = positionAfter(program, current === '' ? words : words.slice(0, -1));
  const { candidates, takesFile } = completeAt(position, current, registry);
  const matching = (all: readonly Candidate[]): Candidate[] => all.filter(({ word }) => word.startsWith(current));
  const declared = matching(candidates);
  if (declared.length > 0) return { candidates: declared, takesFile };
  const synonyms = candidates.map((each) => ({ ...each, word: synonymOf(each.word) ?? each.word }));
  return { candidates: matching(synonyms), takesFile };
}

function positionAfter(program: Command, words: readonly string[]): Position {
  let command = program;
  let option: Option | undefined;
  const operands: string[] = [];
  for (const word of words) {
    const child = operands.length === 0 ? command.commands.find((each) => each.name() === word) : undefined;
    if (option !== undefined) option = undefined;
    else if (word.startsWith('-')) option = findOption(command, word);
    else if (child !== undefined) command = child;
    else if (word !== 'help' || command !== program) operands.push(word);
  }
  return { command, operands, option };
}

function findOption(command: Command, flag: string): Option | undefined {
  return command.options.find(({ long, short, required }) => required && (long === flag || short === flag));
}

function completeAt({ command, operands, option }: Position, current: string, registry: ToolListing): Completion {
  const binding = bindingOf(command);
  const tool = registry.tools.find(({ name }) => name === (binding?.tool ?? (takesToolName(command) && operands[0])));
  const rows = tool === undefined ? [] : schemaRows(inputSchemaOf(tool));
  const valuesAt = (path: string | undefined): readonly string[] => valuesOf(rows, path, tool?.name, operands);
  const [, key] = /^([^=]+)=/.exec(current) ?? [];
  const flag = option ?? (key === undefined ? undefined : findOption(command, key));
  if (flag !== undefined) {
    const values = orListed(valuesAt(binding?.fields[flag.attributeName()]), flag);
    const prefix = option === undefined ? `${key}=` : '';
    const placeholder = flag.flags.slice(flag.flags.indexOf('<'));
    return {
      candidates: values.map((each) => ({ word: prefix + each })),
      takesFile: FILE_PLACEHOLDER.test(placeholder),
    };
  }
  const help = command.createHelp();
  if (current.startsWith('-')) {
    const options = help.visibleOptions(command);
    return words(options.map(({ long = '', description }) => ({ word: long, description })));
  }
  if (command.commands.length > 0 && operands.length === 0)
    return words(
      help
        .visibleCommands(command)
        .map((each) => ({ word: each.name(), description: help.subcommandDescription(each) })),
    );
  if (takesToolName(command) && operands.length === 0)
    return words(registry.tools.map(({ name, title }) => ({ word: name, description: title })));
  if (key !== undefined)
    return { candidates: valuesAt(key).map((each) => ({ word: `${key}=${each}` })), takesFile: true };
  const argument = argumentAt(command, operands.length);
  if (argument === undefined) return words([]);
  if (argument.name() === 'key=value') return { candidates: keysOf(rows, current), takesFile: current !== '' };
  if (FILE_PLACEHOLDER.test(argument.name())) return { candidates: [], takesFile: true };
  return words(orListed(valuesAt(binding?.argument), argument).map((word) => ({ word })));
}

function words(candidates: readonly Candidate[]): Completion {
  return { candidates, takesFile: false };
}

function argumentAt({ registeredArguments: all }: Command, index: number): Argument | undefined {
  return all[index] ?? all.find(({ variadic }) => variadic);
}

/** Nested keys are offered only after their parent has been typed. */
function keysOf(rows: readonly SchemaRow[], current: string): readonly Candidate[] {
  const depth = current.split('.').length;
  return rows
    .filter(({ path }) => !path.includes('[') && path.split('.').length === depth)
    .map(({ path, description }) => ({ word: `${path}=`, description }));
}

/** Falls back to the declared choices, or to a description that is a list of words: `auto, simulated or real`. */
function orListed(values: readonly string[], { argChoices, description }: Option | Argument): readonly string[] {
  if (values.length > 0) return values;
  const [, list] = /(?:^|: )((?:[\w-]+(?:, or |, | or ))+[\w-]+)(?:$|;|, …)/.exec(description) ?? [];
  return argChoices ?? list?.split(/, or |, | or /) ?? [];
}
