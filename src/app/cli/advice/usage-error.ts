/** Completes commander's message about an unknown command, an unknown option or a missing argument. */
import type { Command } from 'commander';
import { closestName } from '../../../kernel/closest-name.ts';
import type { ToolListing } from '../../../runtime/registry/tool-registry.ts';
import { examplesOf } from '../help.ts';
import { withoutControls } from '../render/wrap.ts';
import { commandOf } from './shell-command.ts';

export function describeUsageError(message: string, program: Command, { tools }: ToolListing): string {
  const [name = ''] = program.args;
  const command = program.commands.find((each) => each.name() === name);
  const text = withoutControls(message);
  if (command !== undefined) {
    const [example] = /missing required/.test(message) ? examplesOf(command) : [];
    const help = `quorate ${name} --help lists the options.`;
    return `${text}Next: ${example === undefined ? help : `For example: ${example[0]}`}\n`;
  }
  const tool = intendedTool(name, program, tools);
  const next = 'Next: quorate --help lists commands and options.\n';
  if (tool === undefined) return text + next;
  // Commander's own suggestion, on the second line, considers only commands.
  const [error] = text.split('\n');
  return `${error}\n(Did you mean quorate ${commandOf(program, tool)?.name() ?? `call ${tool}`}?)\n${next}`;
}

/** The tool whose name or noun, such as `retry` in `generate_retry_config`, is closer to `word` than any command. */
function intendedTool(word: string, program: Command, tools: ToolListing['tools']): string | undefined {
  if (word.startsWith('-')) return undefined;
  const commands = program.commands.map((each) => each.name());
  const toolsByWord = new Map(
    tools.flatMap(({ name }) => [[name, name] as const, [name.split('_')[1] ?? name, name] as const]),
  );
  const closest = closestName(word, [...commands, ...toolsByWord.keys()]);
  return closest === undefined || commands.includes(closest) ? undefined : toolsByWord.get(closest);
}
