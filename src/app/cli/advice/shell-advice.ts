/**
 * Spells advice for the shell. Suggested calls arrive as data and become commands. Other messages are shared with MCP, so
 * they name tools and arguments (`max_states`, `"charts":true`), which become commands and flags. A key is respelled only
 * if the tool's input schema has it.
 */

import type { Command } from 'commander';
import type { SuggestedCall } from '../../../kernel/suggested-call.ts';
import type { ToolResult } from '../../../runtime/registry/define-tool.ts';
import { inputSchemaOf } from '../../../runtime/registry/json-schema.ts';
import { schemaRows } from '../../../runtime/registry/schema-rows.ts';
import type { ToolListing } from '../../../runtime/registry/tool-registry.ts';
import { readValue } from '../input/assignments.ts';
import { unbreakable } from '../render/wrap.ts';
import { optionFor, rootOf, toolNameOf } from '../tool-binding.ts';
import { leadingJson } from './json-fragment.ts';
import { commandOf, fileFlag, type Input, isInput, shellArguments, shellCommand } from './shell-command.ts';

export interface Shell {
  readonly registry: ToolListing;
  /** The command that the user ran. */
  readonly command: Command;
}

/** The tool and the command that the arguments in a sentence refer to. */
interface Target {
  readonly tool: string | undefined;
  readonly command: Command;
}

interface Rewrite {
  /** The number of characters replaced. */
  readonly length: number;
  readonly text: string;
  readonly isCommand?: true;
  readonly target?: Target;
}

/** Result fields that contain only advice, and fields that may also quote the user's data. */
const ADVICE_FIELDS: ReadonlySet<string> = new Set(['next_steps', 'next_step', 'nextStep']);
const PROSE_FIELDS: ReadonlySet<string> = new Set(
  'summary assumptions remarks warnings method why_not reason stopped_by text recovery evidence expected'.split(' '),
);

/** In prose, JSON and `key=value` count as advice only after one of these words. */
const ADVICE_VERB = /\b(?:set|pass|add|use|try|check|call|with|e\.g\.|example)[: ][^.]*$|\be\.g\. $/i;

/** A scenario step's `where` pattern is data, even if one of its fields has the name of an argument. */
const MESSAGE_PATTERN = /\bmessages?(?: (?:from|to) \S+)* with $/;

/** The positions where a rewrite can start: a word, a quoted key, or a JSON value. */
const CANDIDATE = /(?<![\w./=-])(?:[A-Za-z_"]|[[{])/g;

export function withShellAdvice(result: ToolResult, shell: Shell): ToolResult {
  const visit = (value: unknown, field: string): unknown => {
    if (typeof value === 'string') {
      const isAdvice = ADVICE_FIELDS.has(field);
      return isAdvice || PROSE_FIELDS.has(field) ? shellAdvice(value, shell, isAdvice) : value;
    }
    if (Array.isArray(value)) return value.map((item) => visit(item, field));
    if (!isInput(value)) return value;
    return Object.fromEntries(Object.entries(value).map(([key, child]) => [key, visit(child, key)]));
  };
  const { next_calls: calls = [], ...fields } = result;
  const shown = visit(fields, '') as ToolResult;
  const commands = (calls as readonly SuggestedCall[]).map((call) => renderCall(call, shell));
  if (commands.length === 0) return shown;
  return { ...shown, next_steps: [...((shown.next_steps ?? []) as readonly string[]), ...commands] };
}

export function renderCall({ purpose, tool, arguments: input }: SuggestedCall, shell: Shell): string {
  return `${shellAdvice(purpose, shell, false)}: ${unbreakable(shellCommand(shell.command, tool, input))}`;
}

/** Commands and arguments in the returned text are marked as unbreakable. */
export function shellAdvice(text: string, shell: Shell, isAdvice = true): string {
  let target: Target = { tool: toolNameOf(shell.command), command: shell.command };
  let output = '';
  let position = 0;
  for (const { index } of text.matchAll(CANDIDATE)) {
    if (index < position) continue;
    const rest = text.slice(index);
    const before = text.slice(Math.max(0, index - 80), index);
    const mayBeArgument = isAdvice || (ADVICE_VERB.test(before) && !MESSAGE_PATTERN.test(before));
    const rewrite =
      existingCommand(rest, text.slice(0, index)) ??
      toolName(rest, shell) ??
      (mayBeArgument ? toolArguments(rest, target, shell) : undefined) ??
      fieldName(rest, target) ??
      unchangedJson(rest);
    if (rewrite === undefined) continue;
    output += text.slice(position, index);
    position = index + rewrite.length;
    target = rewrite.target ?? target;
    if (rewrite.isCommand !== true) {
      output += rewrite.text;
      continue;
    }
    output = output.replace(/\b[Cc]all(?= $)/, (verb) => (verb === 'Call' ? 'Run' : 'run'));
    // A period after the last command would be pasted with it.
    if (/^\.?$/.test(text.slice(position)) && !output.includes('`')) return output + unbreakable(rewrite.text);
    output += unbreakable(`\`${rewrite.text}\``);
  }
  return output + text.slice(position);
}

/** A shell command in backticks, or at the end of the text, stays as it is. */
function existingCommand(rest: string, before: string): Rewrite | undefined {
  if (!rest.startsWith('quorate ') || !/(?:`|: )$/.test(before)) return undefined;
  const [command = ''] = /^[^`\n]*?(?=`|\n|\. [A-Z]|$)/.exec(rest) ?? [];
  return { length: command.length, text: unbreakable(command) };
}

/** `check_model` becomes `quorate check-model`. */
function toolName(rest: string, { registry, command: running }: Shell): Rewrite | undefined {
  const [name = ''] = /^\w+/.exec(rest) ?? [];
  if (!registry.tools.some((tool) => tool.name === name) || /^[?"]/.test(rest.slice(name.length))) return undefined;
  const own = commandOf(running, name);
  const call = rootOf(running).commands.find((each) => each.name() === 'call') ?? running;
  const text = own === undefined ? `quorate call ${name}` : `quorate ${own.name()}`;
  return { length: name.length, text, isCommand: true, target: { tool: name, command: own ?? call } };
}

/** `{"nodes":3}`, `"nodes":3,"runs":5`, `nodes=[…]` or `trace {"step":2}`. */
function toolArguments(rest: string, { tool: name, command }: Target, shell: Shell): Rewrite | undefined {
  const tool = shell.registry.tools.find((each) => each.name === name);
  const found = leadingInput(rest);
  if (tool === undefined || found === undefined) return undefined;
  const paths = schemaRows(inputSchemaOf(tool)).map(({ path }) => path);
  const entries = Object.entries(found.input).map(([key, value]) => [resolvePath(key, paths, rest), value] as const);
  if (entries.length === 0 || entries.some(([path]) => path === undefined)) return undefined;
  const input: Input = Object.fromEntries(entries);
  const flags = shellArguments(command, input);
  if (flags === undefined)
    return { length: found.length, text: shellCommand(command, tool.name, input), isCommand: true };
  return { length: found.length, text: unbreakable(flags) };
}

function leadingInput(rest: string): { readonly input: Input; readonly length: number } | undefined {
  const object = rest.startsWith('{') ? leadingJson(rest) : undefined;
  if (object !== undefined)
    return isInput(object.value) ? { input: object.value, length: object.text.length } : undefined;
  const [head, quoted, plain] =
    /^(?:"([\w.]+)": ?|([a-z][\w.]*)(?:=| (?=\{|\[")|:? (?=(?:true|false)\b)))/.exec(rest) ?? [];
  if (head === undefined) return undefined;
  const after = rest.slice(head.length);
  const word = quoted === undefined ? /^[\w-]+(?:[./:,][\w-]+)*/.exec(after)?.[0] : undefined;
  const json = word === undefined ? leadingJson(after) : { text: word, value: readValue(word, undefined) };
  if (json?.value === undefined) return undefined;
  const length = head.length + json.text.length;
  const next = rest.startsWith(',"', length) ? leadingInput(rest.slice(length + 1)) : undefined;
  return {
    input: { [quoted ?? plain ?? '']: json.value, ...next?.input },
    length: next === undefined ? length : length + 1 + next.length,
  };
}

/** A quoted key may name a field of a nested object: `"affected":[…]` is `topology.affected`. */
function resolvePath(key: string, paths: readonly string[], rest: string): string | undefined {
  if (paths.includes(key)) return key;
  const nested = paths.filter((path) => path.endsWith(`.${key}`) && !path.includes('['));
  return rest.startsWith('"') && nested.length === 1 ? nested[0] : undefined;
}

/** `max_states` becomes `--max-states`. Single words are left alone, because they are also ordinary English. */
function fieldName(rest: string, { command }: Target): Rewrite | undefined {
  const [quoted, picture] = /^"(\w+)"/.exec(rest) ?? [];
  if (quoted !== undefined) {
    const text = fileFlag(command, picture);
    return text === undefined ? undefined : { length: quoted.length, text: unbreakable(text) };
  }
  const [path] = /^[a-z]+(?:[._][a-z]+)+(?![\w=])/.exec(rest) ?? [];
  const option = path === undefined ? undefined : optionFor(command, path);
  return path === undefined || option?.long === undefined || option.negate
    ? undefined
    : { length: path.length, text: option.long };
}

/** Other JSON is data, such as a line of a history, so the keys inside it are not arguments. */
function unchangedJson(rest: string): Rewrite | undefined {
  const json = /^[[{]/.test(rest) ? leadingJson(rest) : undefined;
  return json?.value === undefined ? undefined : { length: json.text.length, text: json.text };
}
