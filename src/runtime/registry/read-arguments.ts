/** Turns the arguments of a call into the input that its tool runs with: repair, masking, validation and input rules. */

import { type Additions, mergeAdditions } from '../../kernel/answer.ts';
import type { Budget } from '../../kernel/budget.ts';
import { defined } from '../../kernel/defined.ts';
import { type AdjustedInput, applyInputRules } from '../../kernel/input-rules.ts';
import { arg, text } from '../../kernel/text.ts';
import { checkInput } from './check-input.ts';
import { inputSchemaOf } from './json-schema.ts';
import { maskSettings } from './mask-settings.ts';
import { repairArguments } from './repair-arguments.ts';
import type { AnyTool } from './tool-registry.ts';

/** The schema rejects a larger number instead of clamping it. */
const PLAUSIBLE_MAX = 1e9;

type Fields = Record<string, unknown>;

export interface ReadArguments extends AdjustedInput<Fields> {
  /** The repaired arguments, without the defaults of the schema. */
  readonly args: unknown;
}

interface CheckedArguments extends Pick<ReadArguments, 'args' | 'input'> {
  readonly additions: Additions;
}

/** Fails with `input/…` if the arguments are not valid. */
export function readArguments(tool: AnyTool, given: unknown): ReadArguments {
  return adjustArguments(tool, checkArguments(tool, given));
}

export function checkArguments(tool: AnyTool, given: unknown): CheckedArguments {
  const isObject = typeof given === 'object' && given !== null && !Array.isArray(given);
  const repaired = repairArguments(tool, (isObject && tool.translateArguments?.(given as Fields)) || given);
  // A server under test needs its real credentials.
  const args = tool.startsPrograms ? repaired : maskSettings(repaired);
  const clamped = clampedValues(tool, (args ?? {}) as Fields);
  const input = checkInput(tool, clamped.length === 0 ? args : { ...(args as Fields), ...Object.fromEntries(clamped) });
  const conditions = clamped.map(
    ([name, value]) => text`${arg(name)} is outside the supported range, so the answer is for ${arg(name, value)}.`,
  );
  return { args, input, additions: { conditions } };
}

/** Applies the input rules. They are a step of their own, because the checked input sets their time limit. */
export function adjustArguments(tool: AnyTool, checked: CheckedArguments, budget?: Budget): ReadArguments {
  const adjusted = applyInputRules(
    checked.input,
    tool.inputRules ?? [],
    budget,
    Object.keys(defined(checked.args ?? {})),
  );
  return { ...adjusted, args: checked.args, additions: mergeAdditions(checked.additions, adjusted.additions) };
}

/** The nearest valid values of the tool's `clampedArguments`, whose limits the tool list does not show. */
function clampedValues(tool: AnyTool, args: Fields): (readonly [string, number])[] {
  return (tool.clampedArguments ?? []).flatMap((name) => {
    const value = args[name];
    if (typeof value !== 'number' || !(value > 0 && value <= PLAUSIBLE_MAX)) return [];
    const { minimum = 0, maximum = Number.POSITIVE_INFINITY } = inputSchemaOf(tool).properties[name] ?? {};
    const clamped = Math.min(Number(maximum), Math.max(Number(minimum), value));
    return clamped === value ? [] : [[name, clamped] as const];
  });
}
