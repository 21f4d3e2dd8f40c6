import { describe, expect, it } from 'vitest';
import { toolCaller } from '../testdata/tool-caller.ts';
import type { SpecificationResult } from './schema.ts';
import { EVALUATION, INSTANCES, OVERRIDES } from './testdata/semantic-cases.ts';

const { resultOf: check } = toolCaller<SpecificationResult>('check_specification');

describe.each([
  ['overrides', OVERRIDES],
  ['ENABLED, WF and SF of an instance', INSTANCES],
  ['evaluation', EVALUATION],
])('%s', (_, cases) => {
  it.each(cases.map((each) => [each.name, each] as const))('%s', async (__, { text, config, expected }) => {
    const { verdict, states, errors, summary } = await check({ specification: text, config });
    if (expected instanceof RegExp)
      expect([verdict, errors?.[0]?.message]).toEqual(['unknown', expect.stringMatching(expected)]);
    else expect(verdict === 'holds' ? states?.distinct : verdict, summary).toBe(expected);
  });
});

describe('overrides of names in arguments', () => {
  const specification = String.raw`EXTENDS Naturals, TLC
CONSTANT Node
VARIABLE owner
Nobody == CHOOSE n : n \notin Node
Init == owner = Nobody
Next == owner' \in Node
Safe == TRUE
Free == owner = Nobody
None == {}
All == Permutations(Node)
Plain == [owner |-> owner]
Renamed == [holder |-> owner]`;
  const Node = '{n1, n2, n3}';

  it('reports an overridden invariant under its original name', async () => {
    const result = await check({ specification, constants: { Node, Safe: 'Free' }, invariants: ['Safe'] });
    expect(result.properties).toEqual([{ name: 'Safe', status: 'violated' }]);
  });

  it('applies to SYMMETRY', async () => {
    const result = await check({ specification, constants: { Node, None: 'All' }, symmetry: 'None' });
    expect(result.states?.distinct).toBe(2);
  });

  it('applies to ALIAS, and turns Nobody=Nobody into a model value', async () => {
    const config = 'INIT Init NEXT Next INVARIANT Free ALIAS Plain CONSTANT Plain <- Renamed';
    const result = await check({ specification, config, constants: { Node, Nobody: 'Nobody' } });
    expect(result.counterexample?.steps[0]?.alias).toBe('[holder |-> Nobody]');
  });
});

describe('PlusCal', () => {
  const algorithm = (text: string): string => `EXTENDS Naturals, Sequences, TLC\n(* --algorithm A {\n${text}\n} *)`;

  it.each([
    ['with', 'macro wake(v) { with (id \\in {1, 2}) { x := 10 * id + v } }'],
    ['CHOOSE', 'macro wake(v) { x := 10 * (CHOOSE id \\in {1, 2} : id = 2) + v }'],
  ])('a parameter of a macro does not capture a name that %s binds in another', async (_, inner) => {
    const specification = algorithm(`variable x = 0;\n${inner}\nmacro leave(id) { wake(id) }\n{ L: leave(1) }`);
    const { counterexample } = await check({ specification, invariants: ['x # 21'] });
    expect(counterexample?.steps.at(-1)?.changes).toMatchObject({ x: '21' });
  });

  it('a macro may not bind its own parameter again', async () => {
    const text = 'variable x = 0;\nmacro m(id) { with (id \\in {1, 2}) { x := id } }\n{ L: m(1) }';
    expect((await check({ specification: algorithm(text) })).errors?.[0]?.message).toContain('its parameter "id"');
  });

  it.each([
    ['directly', 'write(1)'],
    ['through another procedure', 'relay()'],
  ])('call followed by return keeps the arguments of a procedure that calls itself %s', async (_, call) => {
    const specification = algorithm(`procedure flush() { Flush: return; }
procedure write(depth = 0) {
  Test: if (depth = 1) { call flush(); return; };
  Down: call ${call};
  Back: assert depth = 0; return;
}
procedure relay() { Relay: call write(1); return; }
{ Start: call write(0); }`);
    expect((await check({ specification, invariants: ['depth <= 1'] })).verdict).toBe('holds');
  });
});

const STATIC = 'VARIABLE x\nNext == UNCHANGED x\nInit == x =';

it('folds sequences, sets and functions of any length, in order', async () => {
  const { properties } = await check({
    specification: `EXTENDS Naturals, SequencesExt\n${STATIC} [i \\in 1 .. 20000 |-> i % 7]`,
    invariants: [
      'FoldSeq(LAMBDA e, last : e, 9, x) = 20000 % 7',
      'FoldRight(LAMBDA e, last : e, x, 9) = 1',
      'SumSet(DOMAIN x) = (20000 * 20001) \\div 2',
      'FoldFunction(LAMBDA e, count : count + 1, 0, x) = 20000',
    ],
  });
  expect(properties?.map(({ status }) => status)).toEqual(['holds', 'holds', 'holds', 'holds']);
});

it.each([
  ['{"1", "2"}', '("1" :> 0 @@ "2" :> 0)'],
  ['{"a b"}', '("a b" :> 0)'],
  ['{"n1"}', '[n1 |-> 0]'],
])('prints a function on %s as TLA+', async (domain, printed) => {
  const result = await check({ specification: `${STATIC} [k \\in ${domain} |-> 0]`, invariants: ['x # x'] });
  expect(result.counterexample?.steps[0]?.changes).toEqual({ x: printed });
});

it('reports an error in a later module of the same source with the correct line number', async () => {
  const specification = '---- MODULE A ----\nEXTENDS B\n====\n\n---- MODULE B ----\nBad == Missing\n====';
  expect((await check({ specification })).errors).toMatchObject([{ module: 'B', line: 6 }]);
});

it.each([
  ['EXTENDS B', 'EXTENDS A', 'A -> B -> A'],
  ['EXTENDS A', '', 'A -> A'],
  ['I == INSTANCE B', 'EXTENDS B', 'B -> B'],
])('names a cycle of modules: %s, %s', async (a, b, cycle) => {
  const A = `---- MODULE A ----\n${a}\n====`;
  const B = `---- MODULE B ----\n${b}\n====`;
  const { errors } = await check({ specification: A, modules: { A, B }, invariants: ['TRUE'] });
  expect(errors?.map(({ message }) => message)).toEqual([`the modules import each other in a cycle: ${cycle}`]);
});
