/** Everything that a command lets the user set: its flags, its first operand, and the other input fields of its tool. */
import type { Command, Option } from 'commander';
import { parseDurationMs } from '../../../kernel/parse-duration.ts';
import { inputSchemaOf } from '../../../runtime/registry/json-schema.ts';
import { type SchemaRow, schemaRows } from '../../../runtime/registry/schema-rows.ts';
import type { ListedTool } from '../../../runtime/registry/tool-registry.ts';
import { valuesOf } from '../field-values.ts';
import { bindingOf, optionFor } from '../tool-binding.ts';

/** A command, with its tool if it calls one. For `quorate call`, the user chooses the tool. */
export interface Target {
  /** The words that select it, e.g. `call tune_timeouts`. */
  readonly words: readonly string[];
  readonly command: Command;
  readonly tool: ListedTool | undefined;
}

export interface Parameter {
  readonly names: readonly string[];
  readonly description: string;
  readonly isSwitch: boolean;
  readonly isOperand: boolean;
  /** The names that it is known to accept. */
  readonly values: readonly string[];
  /** The arguments that set it to `value`, or undefined if the value has the wrong form. */
  readonly spell: (value: string) => readonly string[] | undefined;
}

export function parametersOf({ command, tool }: Target): Parameter[] {
  const rows = tool === undefined ? [] : schemaRows(inputSchemaOf(tool));
  const binding = bindingOf(command);
  const valuesAt = (path: string | undefined): readonly string[] => valuesOf(rows, path, tool?.name, []);
  const flags = [command, ...command.commands]
    .flatMap(({ options }) => options)
    .map((option) => {
      const row = rows.find(({ path }) => path === binding?.fields[option.attributeName()]);
      return flagParameter(option, row, valuesAt(row?.path));
    });
  const [first] = command.registeredArguments;
  const operand = first && binding?.argument !== undefined && { first, path: binding.argument };
  const fields = rows
    .filter(({ path }) => takesAssignments(command) && !path.includes('[') && optionFor(command, path) === undefined)
    .filter(({ path }) => path !== binding?.argument)
    .map((row) => fieldParameter(row, valuesAt(row.path)));
  if (!operand) return [...flags, ...fields];
  const { description } = operand.first;
  const names = [operand.first.name(), operand.path];
  const values = valuesAt(operand.path);
  return [
    ...flags,
    { names, description, isSwitch: false, isOperand: true, values, spell: (value) => [value] },
    ...fields,
  ];
}

export function takesAssignments(command: Command): boolean {
  return command.registeredArguments.at(-1)?.name() === 'key=value';
}

function flagParameter(option: Option, row: SchemaRow | undefined, values: readonly string[]): Parameter {
  const { long = '', flags, description } = option;
  const isSwitch = !option.required && !option.optional;
  const fits = (value: string): boolean =>
    !(flags.endsWith('<folder>') && /\.\w+$/.test(value)) && (row === undefined || hasForm(value, row, values));
  return {
    names: [option.name(), ...(row === undefined || option.negate ? [] : [row.path])],
    description,
    isSwitch,
    isOperand: false,
    values: isSwitch ? [] : values,
    spell: (value) => (isSwitch ? [long] : fits(value) ? [long, value] : undefined),
  };
}

function fieldParameter(row: SchemaRow, values: readonly string[]): Parameter {
  const { path, type, description } = row;
  const isSwitch = type.startsWith('boolean');
  const spell = (value: string): string[] | undefined => {
    if (isSwitch) return [`${path}=true`];
    const inUnit = path.endsWith('_ms') ? (parseDurationMs(value) ?? value) : value;
    return hasForm(value, row, values) ? [`${path}=${inUnit}`] : undefined;
  };
  return { names: [path], description, isSwitch, isOperand: false, values: isSwitch ? [] : values, spell };
}

/** A rough test that ranks the parameters. The tool has the last word. */
function hasForm(value: string, { path, type }: SchemaRow, values: readonly string[]): boolean {
  const isNumber = /^-?\d*\.?\d+$/.test(value);
  if (/^(?:integer|number)/.test(type)) {
    if (path.endsWith('_ms') && parseDurationMs(value) !== undefined) return true;
    const [, max = 'Infinity'] = / to (\S+?)(?:,|$)/.exec(type) ?? [];
    return isNumber && Number(value) <= Number(max) && (type.startsWith('number') || !value.includes('.'));
  }
  if (/^(?:list of )?object/.test(type)) return /[={,]/.test(value);
  return !isNumber || (values.length === 0 && !type.startsWith('list of string'));
}
