/**
 * Grades how an answer was reached: which tools must be called and with which arguments, which must not be called, and
 * whether the numbers in the answer come from them.
 */
import { canonicalJson } from '../../../kernel/canonical-json.ts';
import type { Trajectory } from '../cases/case-schema.ts';

export interface MadeCall {
  readonly tool: string;
  readonly input: unknown;
  /** The structured answer, or the failure. */
  readonly output: unknown;
}

/** The deviations from the expected calls; empty if there are none. */
export function trajectoryFaults(
  calls: readonly MadeCall[],
  { required, forbidden, arguments: members }: Trajectory,
): string[] {
  const called = new Set(calls.map(({ tool }) => tool));
  return [
    ...required.filter((tool) => !called.has(tool)).map((tool) => `${tool} was not called`),
    ...forbidden.filter((tool) => called.has(tool)).map((tool) => `${tool} was called`),
    ...Object.entries(members)
      .filter(([tool, wanted]) => !calls.some((call) => call.tool === tool && contains(call.input, wanted)))
      .map(([tool, wanted]) => `${tool} was never called with ${canonicalJson(wanted)}`),
  ];
}

function contains(input: unknown, wanted: Readonly<Record<string, unknown>>): boolean {
  if (typeof input !== 'object' || input === null) return false;
  const members = input as Readonly<Record<string, unknown>>;
  return Object.entries(wanted).every(
    ([name, value]) => Object.hasOwn(members, name) && canonicalJson(members[name]) === canonicalJson(value),
  );
}

/** Relative difference allowed for rounding. */
const ROUNDING = 0.005;

/**
 * Numbers of the answer that no tool returned, up to rounding. Integers up to 10 are skipped: the question itself
 * suggests such counts, and every longer answer of a tool contains them.
 */
export function numbersWithoutSource(answer: unknown, calls: readonly MadeCall[]): number[] {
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
