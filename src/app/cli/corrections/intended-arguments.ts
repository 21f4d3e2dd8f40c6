/** Rewrites the arguments that a command does not know as the flags, operands and `key=value` that it does know. */
import { existsSync } from 'node:fs';
import { extname } from 'node:path';
import type { Command, Option } from 'commander';
import { findName } from '../../../kernel/names.ts';
import { inputSchemaOf } from '../../../runtime/registry/json-schema.ts';
import { isAssignment, isSubcommand } from '../input/operands.ts';
import { bindingOf, hasOption } from '../tool-binding.ts';
import { type Parameter, parametersOf, type Target, takesAssignments } from './parameters.ts';
import { mentions, resemblance, SCORE } from './resemblance.ts';

export interface Arguments {
  readonly operands: readonly string[];
  /** Flags with their values, and `key=value`. */
  readonly others: readonly string[];
  /** The flags that resemble nothing. */
  readonly omitted: readonly string[];
}

/** One way to read a word, and perhaps the value after it. */
interface Reading {
  readonly score: number;
  readonly words: readonly string[];
  readonly isOperand?: boolean;
  readonly usesValue?: boolean;
}

/** Returns the likeliest arguments, and then those with the second reading of one unknown flag. */
export function intendedArguments(target: Target, words: readonly string[]): Arguments[] {
  const parameters = parametersOf(target);
  const unknownFlags = words.filter((word) => isFlag(word) && knownOption(target.command, word) === undefined);
  return [undefined, ...unknownFlags].map((doubted) => readArguments(words, doubted, target, parameters));
}

function readArguments(
  words: readonly string[],
  doubted: string | undefined,
  target: Target,
  parameters: readonly Parameter[],
): Arguments {
  const read = { operands: [] as string[], others: [] as string[], omitted: [] as string[] };
  const { operands, others, omitted } = read;
  const rest = [...words];
  for (let word = rest.shift(); word !== undefined; word = rest.shift()) {
    if (word === '--') return { ...read, others: [...others, word, ...rest] };
    const readings = isFlag(word)
      ? readFlag(word, rest[0], operands, target, parameters)
      : [readOperand(word, operands, target, parameters)];
    // An unknown flag cannot mean one that the user has also given.
    const [first, second] = readings.filter(
      ({ words: [flag = ''] }) =>
        flag === word || flag === '--set' || !isFlag(flag) || ![...words, ...others].includes(flag),
    );
    const reading = word === doubted && (second?.score ?? 0) > SCORE.related + 1 ? second : first;
    if (reading === undefined) omitted.push(word);
    else (reading.isOperand === true ? operands : others).push(...reading.words);
    if (reading === undefined ? isValueOf(word, rest[0]) : reading.usesValue === true) rest.shift();
  }
  return read;
}

function isFlag(word: string): boolean {
  return /^--?[a-z]/i.test(word);
}

function knownOption(command: Command, word: string): Option | undefined {
  const flag = word.replace(/=.*/s, '');
  const options = [command, ...command.commands].flatMap((each) => each.options);
  return options.find(({ long, short }) => flag === long || flag === short);
}

/** Whether `next` belongs to an omitted flag. A file more likely is an operand. */
function isValueOf(flag: string, next: string | undefined): boolean {
  return !flag.includes('=') && next !== undefined && !isFlag(next) && !isAssignment(next) && !existsSync(next);
}

/** Returns the likeliest reading first. */
function readFlag(
  word: string,
  next: string | undefined,
  operands: readonly string[],
  { command }: Target,
  parameters: readonly Parameter[],
): Reading[] {
  const [, flag = word, attached] = /^([^=]+)=(.*)$/s.exec(word) ?? [];
  const value = attached ?? (next === undefined || isFlag(next) ? undefined : next);
  const known = knownOption(command, word);
  if (flag === '--help' || flag === '-h') return [{ score: SCORE.same, words: [flag] }];
  const usesValue = attached === undefined && value !== undefined;
  if (known !== undefined && (known.required || known.optional))
    return [{ score: SCORE.same, words: usesValue ? [word, value] : [word], usesValue }];
  const isBoolean = value === 'true' || value === 'false';
  if (known !== undefined && !isBoolean) return [{ score: SCORE.same, words: [flag] }];
  const name = `${value === 'false' && known !== undefined ? 'no-' : ''}${flag.replace(/^-+/, '')}`;
  // A word after a switch can only be the first operand, or `key=value`.
  const mayBeSwitch =
    value === undefined || (usesValue && ((operands.length === 0 && /^\D/.test(value)) || isAssignment(value)));
  const withValue = value === undefined ? [] : valueReadings(name, value, parameters, command, operands);
  const readings = [
    ...withValue.map((reading) => ({ ...reading, usesValue })),
    ...(isBoolean ? booleanReadings(name, value, parameters).map((reading) => ({ ...reading, usesValue })) : []),
    ...(mayBeSwitch && !isBoolean ? switchReadings(name, parameters) : []),
  ];
  return readings.filter(({ score, words }) => score > 0 && words.length > 0).sort((a, b) => b.score - a.score);
}

/** `--lib tenacity` is `--target tenacity`, `--output a.html` is `--html a.html`, and `--format json` is `--json`. */
function valueReadings(
  name: string,
  value: string,
  parameters: readonly Parameter[],
  command: Command,
  operands: readonly string[] = [],
): Reading[] {
  const readings = parameters.flatMap((parameter): Reading[] => {
    const { names, values, isSwitch, isOperand } = parameter;
    const words = parameter.spell(value);
    if (words === undefined) return [];
    if (isSwitch) return names.includes(value) ? [{ score: SCORE.part, words }] : [];
    if (isOperand && operands.length === 0 && names.includes('file') && existsSync(value))
      return [{ score: SCORE.same, words, isOperand }];
    const isKnown = findName(value, values) !== undefined || names.includes(extname(value).slice(1));
    return [{ score: scoreOf(name, parameter) + (isKnown ? SCORE.part : 0), words, isOperand }];
  });
  // A product has more settings than any list of ours, and its tool names those that it does not use.
  const namesProduct = bindingOf(command)?.argument === 'system' && operands.some((word) => /^\D/.test(word));
  const setting = { score: SCORE.related + 1, words: ['--set', `${name}=${value}`] };
  const isOurs = parameters.some((parameter) => scoreOf(name, parameter) > SCORE.related + 1);
  return namesProduct && !isOurs && hasOption(command, '--set') ? [...readings, setting] : readings;
}

/** Only a negated flag can mean `false`. */
function booleanReadings(name: string, value: string, parameters: readonly Parameter[]): Reading[] {
  const switches = parameters.filter(({ isSwitch }) => isSwitch);
  if (value === 'true') return switchReadings(name, switches);
  return switchReadings(
    name,
    switches.filter(({ names: [first = ''] }) => first.startsWith('no-') && first === name),
  );
}

/** A switch may also be a value, as `--byzantine` is `--fault-model byzantine`. */
function switchReadings(name: string, parameters: readonly Parameter[]): Reading[] {
  return parameters.flatMap((parameter): Reading[] => {
    const { isSwitch, isOperand, values, spell } = parameter;
    if (isSwitch) return [{ score: scoreOf(name, parameter), words: spell('') ?? [] }];
    return values.flatMap((value): Reading[] => {
      const score = resemblance(name, value) - 1;
      // Of `--partition` or `--kill-leader`, the tool knows better which scenario is meant.
      const isPartial = !isOperand && value.split('-').some((word) => word !== value && name.split('-').includes(word));
      if (isPartial && score < SCORE.part) return [{ score: SCORE.described, words: spell(name) ?? [] }];
      return score > SCORE.described ? [{ score, words: spell(value) ?? [], isOperand }] : [];
    });
  });
}

/**
 * A flag is preferred to a `key=value` that matches as well. A tool has so many fields that one shared word identifies
 * none: `--election-timeout` is not `workload.timeout_ms`.
 */
function scoreOf(name: string, { names, description }: Parameter): number {
  const score = Math.max(...names.map((each) => resemblance(name, each, description)));
  if (names.length === 1) return score > SCORE.related ? score : 0;
  return score > 0 ? score + 1 : 0;
}

function readOperand(
  word: string,
  operands: readonly string[],
  { command, tool }: Target,
  parameters: readonly Parameter[],
): Reading {
  const unchanged: Reading = { score: 0, words: [word], isOperand: !isAssignment(word) };
  const best = (readings: readonly Reading[]): Reading =>
    readings.reduce((first, second) => (second.score > first.score ? second : first), unchanged);
  if (tool === undefined || existsSync(word) || word.startsWith('{')) return unchanged;
  if (isAssignment(word)) {
    const [, key = '', value = ''] = /^([^=]+)=(.*)$/s.exec(word) ?? [];
    const isField = Object.hasOwn(inputSchemaOf(tool).properties, key.replace(/[.[].*/, ''));
    return isField && takesAssignments(command) ? unchanged : best(valueReadings(key, value, parameters, command));
  }
  const hasOperand = operands.length === 0 && parameters.some(({ isOperand }) => isOperand);
  const owners = parameters.filter(({ values }) => findName(word, values) !== undefined);
  if (hasOperand && owners.some(({ isOperand }) => isOperand)) return unchanged;
  // As in `quorate logs analyze n1.log`.
  const isFiller = /^[a-z]+$/.test(word) && mentions(`${tool.name} ${tool.title} ${command.summary()}`, word);
  if (owners.length === 0 && (isFiller || isSubcommand(word))) return { score: 0, words: [] };
  if (/^\d+$/.test(word) && takesAssignments(command)) return best(valueReadings('nodes', word, parameters, command));
  return best(valueReadings('', word, owners, command));
}
