import { readFileSync } from 'node:fs';
import { describe, expect, it, test } from 'vitest';
import { compileAssumptions, compileModel } from '../check/model.ts';
import { parseConfiguration } from '../configuration/parse-configuration.ts';
import { resolveSpecification } from '../names/resolve-specification.ts';
import type { Specification } from '../names/specification.ts';
import { textAt } from '../syntax/source.ts';

function load(text: string, configText: string): Specification {
  const { configuration } = parseConfiguration({ name: 'Test.cfg', text: configText });
  if (configuration === undefined) throw new Error('the configuration cannot be parsed');
  const { specification, problems } = resolveSpecification({
    root: { name: 'Test', text },
    textOf: () => undefined,
    configuration,
  });
  if (specification === undefined) throw new Error(problems.map(({ message }) => message).join('; '));
  return specification;
}

const read = (name: string): string => readFileSync(new URL(`testdata/${name}`, import.meta.url), 'utf8');

describe('assumptions that TLC evaluates to TRUE', () => {
  const specification = load(read('Truths.tla'), read('Truths.cfg'));
  const tests = compileAssumptions(compileModel(specification, () => false));
  test.each(specification.assumptions.map(({ body }, index) => [textAt(body.at), index] as const))('%s', (_, index) => {
    expect(tests[index]?.()).toBe(true);
  });
});

it.each([
  ['1 = "a"', 'the integer 1 cannot be compared with the string "a"'],
  ['"a" \\in Nat', 'the string "a" cannot be in Nat'],
  ['<<>> = {}', 'cannot be compared'],
  ['2147483647 + 1 > 0', 'outside the integers'],
  ['5 % 0 = 1', 'the divisor must be positive'],
  ['<<1, 2>>[3] = 1', 'the integer 3 is not in the domain of the tuple <<1, 2>>'],
  ['[a |-> 1].b = 1', 'the string "b" is not in the domain'],
  ['Head(<<>>) = 1', 'Head of the empty sequence'],
  ['\\A n \\in Nat : n >= 0', 'the elements of Nat cannot be enumerated'],
  ['(CHOOSE x \\in {1} : x > 1) = 1', 'no element satisfies the condition of this CHOOSE'],
  ['Loop(1) = 1', 'Maximum call stack'],
])('%s is an error', (expression, message) => {
  const text = `---- MODULE Test ----\nEXTENDS Integers, Sequences\nRECURSIVE Loop(_)\nLoop(n) == Loop(n + 1)\nASSUME ${expression}\n====`;
  const [holds] = compileAssumptions(compileModel(load(text, ''), () => false));
  expect(holds).toThrow(message);
});
