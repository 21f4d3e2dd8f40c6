/**
 * Grades how an answer was reached: required tools and arguments, forbidden tools, and whether the numbers in the
 * answer came from tool results.
 */
import { canonicalJson } from '../../../kernel/canonical-json.ts';
import type { Trajectory } from '../cases/case-schema.ts';

export interface RecordedCall {
  readonly tool: string;
  readonly input: unknown;
  /** The structured result, or the failure. Null if the agent reported only the call. */
  readonly output: unknown;
}

/** In `forbidden`, this name matches every tool. */
export const ANY_TOOL = '*';

/** The deviations from the expected calls; empty if there are none. */
export function trajectoryDeviations(
  calls: readonly RecordedCall[],
  { required, forbidden, arguments: requiredArguments }: Trajectory,
): string[] {
  const called = new Set(calls.map(({ tool }) => tool));
  return [
    ...required.filter((tool) => !called.has(tool)).map((tool) => `${tool} was not called`),
    ...[...called]
      .filter((tool) => forbidden.includes(tool) || forbidden.includes(ANY_TOOL))
      .map((tool) => `${tool} was called`),
    ...Object.entries(requiredArguments)
      .filter(([tool, expected]) => !calls.some((call) => call.tool === tool && contains(call.input, expected)))
      .map(([tool, expected]) => `${tool} was never called with ${canonicalJson(expected)}`),
  ];
}

function contains(input: unknown, expected: Readonly<Record<string, unknown>>): boolean {
  if (typeof input !== 'object' || input === null) return false;
  const actualArguments = input as Readonly<Record<string, unknown>>;
  return Object.entries(expected).every(
    ([name, value]) =>
      Object.hasOwn(actualArguments, name) && canonicalJson(actualArguments[name]) === canonicalJson(value),
  );
}

/** Relative difference allowed for rounding. */
const ROUNDING = 0.005;

/**
 * Numbers in the answer that no tool returned, up to rounding. Integers up to 10 are skipped, because the question
 * suggests such counts and almost any tool result contains them.
 */
export function numbersWithoutSource(answer: unknown, calls: readonly RecordedCall[]): number[] {
  if (calls.every(({ output }) => output === null)) return [];
  const returned = calls.flatMap(({ output }) => numbersIn(output));
  return numbersIn(answer).filter(
    (number) =>
      !(Number.isInteger(number) && Math.abs(number) <= 10) &&
      !returned.some((other) => Math.abs(number - other) <= ROUNDING * Math.abs(other)),
  );
}

function numbersIn(value: unknown): number[] {
  if (typeof value === 'number') return [value];
  if (typeof value === 'string') return (value.match(/\d+(\.\d+)?(e-?\d+)?/gi) ?? []).map(Number);
  return typeof value === 'object' && value !== null ? Object.values(value).flatMap(numbersIn) : [];
}
