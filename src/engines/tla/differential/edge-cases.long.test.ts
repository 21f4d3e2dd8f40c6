/** Cases that small random expressions do not reach: large integers, full caches and evaluation errors. */
import { describe, expect, test } from 'vitest';
import { checkModule, moduleOf } from './testdata/check-module.ts';
import { literal } from './testdata/naive-values.ts';

const COUNTER = ['VARIABLE x', 'Init == x = 0', "Next == x' = (x + 1) % 3"];

const checkInvariant = (invariant: string, steps?: number) =>
  checkModule(moduleOf(...COUNTER).replace('TLC', 'TLC, Randomization, IOUtils'), { invariants: [invariant] }, steps);

describe('integers', () => {
  const VALUES = [-(2 ** 31) + 1, -(2 ** 30) - 1, -(2 ** 30), -3, 0, 2, 2 ** 30 - 1, 2 ** 30, 2 ** 31 - 1];
  const isInRange = (value: number): boolean => Math.abs(value) < 2 ** 31;

  test.each<[string, (a: number, b: number) => number | boolean]>([
    ['+', (a, b) => a + b],
    ['-', (a, b) => a - b],
    ['*', (a, b) => a * b + 0],
    ['\\div', (a, b) => (b > 0 ? Math.floor(a / b) : Number.NaN)],
    ['%', (a, b) => (b > 0 ? a - b * Math.floor(a / b) : Number.NaN)],
    ['<', (a, b) => a < b],
    ['<=', (a, b) => a <= b],
    ['>', (a, b) => a > b],
    ['=', (a, b) => a === b],
  ])('%s is exact over the whole 32-bit range', async (operator, compute) => {
    const rows = VALUES.flatMap((a) => VALUES.map((b) => [a, b, compute(a, b)] as const))
      .filter(([, , result]) => typeof result === 'boolean' || isInRange(result))
      .map((row) => `<<${row.map(literal).join(', ')}>>`);
    const report = await checkInvariant(`\\A <<a, b, result>> \\in {${rows.join(', ')}} : (a ${operator} b) = result`);
    expect(report.verdict, report.summary).toBe('holds');
  });
});

test.each([
  ['2147483647 + x > 0', 'outside the integers'],
  ['-2147483647 - x < 0', 'outside the integers'],
  ['1 \\div x >= 0', 'division by zero'],
  ['1 % x >= 0', 'must be positive'],
  ['2 ^ (x - 1) >= 0', 'must not be negative'],
  ['<<1, 2>>[x] > 0', 'domain'],
  ['<<1>>[x + 1] > 0', 'domain'],
  ['(1 :> 1 @@ 0 :> 1)[x] > 0', 'domain'],
  ['Head(SubSeq(<<1, 2>>, 1, x)) > 0', 'Head'],
  ['SubSeq(<<1>>, 1, x) # <<2>>', 'out of bounds'],
  ['SubSeq(<<1, 2>>, x, 2) # <<>>', 'out of bounds'],
  ['(CHOOSE n \\in 1 .. 2 : n > x) > 0', 'no element satisfies'],
  ['CASE x = 0 -> TRUE [] x = 1 -> TRUE', 'CASE'],
  ['x', 'expected TRUE or FALSE'],
  ['x # "a"', 'compared'],
  ['x \\notin {"a"}', 'compared'],
  ['{x} # <<x>>', 'compared'],
  ['x[1] = 0', 'expected a function'],
  ['[x EXCEPT ![1] = 2] = x', 'expected a function'],
  ['(x = 0) + 1 > 0', 'expected an integer'],
  ['(x = 7) + 1 > 0', 'expected an integer'],
  ['x # Nat', 'compared'],
  ['x < {}', 'expected an integer'],
  ['x \\notin SUBSET {1}', 'expected a set'],
  ['x \\notin [{1} -> {1}]', 'expected a function'],
  ['\\A n \\in Nat : n >= x', 'Nat'],
  ['\\A <<a, b>> \\in {<<x>>} : TRUE', 'tuples of 2'],
  ['RandomElement(1 .. x) > 0', 'empty set'],
  ['RandomSubset(x + 1, {1, 2}) # {}', 'the set has 2'],
  ['RandomSetOfSubsets(x - 1, 1, {1}) # {{2}}', 'RandomSetOfSubsets'],
  ['RandomSetOfSubsets(1, x - 1, {1}) # {{2}}', 'RandomSetOfSubsets'],
  ['RandomSetOfSubsets(1, x, {1}) # {{2}}', 'RandomSetOfSubsets'],
  ['TLCGet(x) = 1', 'never set'],
  ['IOEnv.HOME = "/"', 'found the tuple <<>>'],
])('%s fails to evaluate in some state, so the verdict is unknown', async (invariant, reason) => {
  expect(await checkInvariant(invariant)).toMatchObject({
    verdict: 'unknown',
    summary: expect.stringContaining(reason),
  });
});

test.each([
  'x \\notin {} /\\ "a" \\notin {} /\\ <<x>> \\notin {}',
  '[<<1>> EXCEPT ![x + 2] = @ + {}] = <<1>>',
  '[<<1, 2>> EXCEPT ![0] = 5, ![3] = 5] = <<1, 2>>',
  'SubSeq(<<1, 2, 3>>, x + 1, x + 1) = <<x + 1>> /\\ SubSeq(<<>>, x + 5, x) = <<>>',
  '{x} # Nat /\\ Nat # Int',
  '(0 :> x) \\notin Seq(Nat) /\\ (0 :> x) \\notin Nat \\X Nat',
  '<<x>> \\in UNION {[1 .. n -> Nat] : n \\in 0 .. 2} /\\ x \\in UNION SUBSET (0 .. 2)',
  'LET Naturals == Nat \\ {7} Has(S) == x \\in S IN Has(Naturals) /\\ Has([n \\in {1} |-> {x}][1])',
  '"a" \\o "b" = "ab" /\\ Len("ab") = 2',
  '{0 :> 1, 2 :> 1, 0 :> 2} = {0 :> 2, 2 :> 1, 0 :> 1} /\\ Cardinality({0 :> x, 2 :> x, <<x>>}) = 3',
  'LET N == Nat double[n \\in N] == 2 * n IN double[x] = x + x',
  'LET RECURSIVE Gcd(_, _) Gcd(a, b) == IF b = 0 THEN a ELSE Gcd(b, a % b) IN Gcd(12, 8 + x) = <<4, 3, 2>>[x + 1]',
  'RandomSetOfSubsets(3, 2, {x, 7}) = {{x, 7}} /\\ RandomSetOfSubsets(3, 0, {x}) = {{}}',
  'RandomSetOfSubsets(0, 1, {x}) = {} /\\ RandomSubset(0, {x}) = {}',
  'RandomSubset(3, x .. x + 2) = x .. x + 2 /\\ RandomElement({x}) = x',
  'LET S == RandomSubset(20, 1 .. 30 + x) IN Cardinality(S) = 20 /\\ S \\subseteq 1 .. 30 + x',
  'TLCSet(1, TRUE) /\\ TLCGet(1) /\\ TLCSet("exit", FALSE) /\\ TLCSet("done", TRUE)',
])('%s is never violated and never an error', async (invariant) => {
  const { verdict, counterexample, errors, summary } = await checkInvariant(invariant);
  expect([counterexample, errors], summary).toEqual([undefined, undefined]);
  expect(verdict).toBe('holds');
});

test('sampling a large random subset counts against the budget', async () => {
  const report = await checkInvariant('RandomSubset(20000, 1 .. 1000000 + x) # {}', 20_000);
  expect(report).toMatchObject({ verdict: 'unknown', stopped_by: expect.any(String) });
});

test('a register that is set only before the search can be read during liveness checking', async () => {
  const text = moduleOf(
    'ASSUME TLCSet(1, 3)',
    'VARIABLE x',
    "Next == x' = (x + 1) % TLCGet(1)",
    'Spec == x = 0 /\\ [][Next]_x /\\ WF_x(Next)',
  );
  expect(await checkModule(text, { properties: ['[]<>(x = 2)'] })).toMatchObject({ verdict: 'holds' });
});

test.each(['x', 'y', 'z'])(
  'memoized results stay correct when %s has more values than a cache has entries',
  async (large) => {
    const domains = ['x', 'y', 'z'].map((name) => `${name} \\in ${name === large ? '0 .. 9999' : '{1}'}`);
    const text = moduleOf(
      'VARIABLES x, y, z',
      `Init == ${domains.join(' /\\ ')}`,
      'Next == UNCHANGED <<x, y, z>>',
      'RECURSIVE Add(_, _)',
      'Add(n, sum) == IF n = 0 THEN sum + y + z ELSE Add(n - 1, sum + 1)',
    );
    const invariants = [
      '{x + y + z + i : i \\in {0}} = {x + y + z}',
      'Add(1, x) = x + y + z + 1',
      '(x + y + z \\in {n \\in Nat : n % 7 = 0}) <=> (x + y + z) % 7 = 0',
    ];
    expect(await checkModule(text, { invariants })).toMatchObject({ verdict: 'holds', states: { distinct: 10_000 } });
  },
);

test.each([
  ["[][x' = x]_x", 'has no initial predicate'],
  ['x = 0 /\\ <>(x = 1)', 'has no next-state relation'],
  ["x = 0 /\\ [][x' = x]_x /\\ [][x' > x]_x", 'one next-state relation'],
])('Spec == %s is rejected', async (spec, reason) => {
  const report = await checkModule(moduleOf('VARIABLE x', `Spec == ${spec}`), { invariants: ['x = 0'] });
  expect(report).toMatchObject({ verdict: 'unknown', summary: expect.stringContaining(reason) });
});

test.each([
  ['x = 1 \\div 0', "x' = x", 'TRUE', 'initial state'],
  ['x = 0', "x' = 1 \\div x", 'TRUE', 'in step 1'],
  ['x = 1', "x' = x - 1 + 0 \\div x", 'TRUE', 'in step 2'],
  ['x = 1', "x' = 0", '1 \\div x = 1', 'after one step'],
])('an error reports its step: Init == %s, Next == %s, invariant %s', async (init, next, invariant, when) => {
  const report = await checkModule(moduleOf('VARIABLE x', `Init == ${init}`, `Next == ${next}`), {
    invariants: [invariant],
  });
  expect(report).toMatchObject({ verdict: 'unknown', summary: expect.stringContaining(when) });
});

test.each([
  ['x = 0', 'initial', ['0', '1']],
  ["[][x' < 3]_x", 'step', ['0', '3']],
])('the search stops at the first violation of %s', async (property, kind, [start, last]) => {
  const text = moduleOf('VARIABLE x', 'Init == x \\in 0 .. 1', "Next == x' \\in 0 .. 9");
  const { counterexample, states } = await checkModule(text, { properties: [property] });
  expect(counterexample).toMatchObject({
    kind,
    steps: (kind === 'step' ? [start, last] : [last]).map((x) => ({ changes: { x } })),
  });
  expect(states?.distinct).toBe(Number(last) + 1);
});

test('a step is named after the only action that is conjoined with its guard', async () => {
  const text = moduleOf(
    'VARIABLE x',
    'Init == x = 0',
    "Add(n) == x' = x + n",
    'Next == \\E n \\in {2} : x < 5 /\\ Add(n + 1)',
  );
  const { counterexample } = await checkModule(text, { invariants: ['x = 0'] });
  expect(counterexample?.steps[1]).toMatchObject({ action: 'Add', with: { n: '3' } });
});

test('the false conjunct of an invariant is found inside the argument of an operator', async () => {
  const text = moduleOf(...COUNTER, 'Require(P) == P', 'Inv == Require(x >= 0 /\\ x + 1 < 3)');
  const { counterexample } = await checkModule(text, { invariants: ['Inv'] });
  expect(counterexample?.broken?.text).toBe('x + 1 < 3');
});

test.each([
  ['<>(x = 1)', { kind: 'postcondition' }],
  ['<>(x = 7)', { kind: 'temporal' }],
])('a false postcondition is reported unless %s is violated', async (property, counterexample) => {
  const text = moduleOf(...COUNTER, 'Spec == Init /\\ [][Next]_x /\\ WF_x(Next)', 'Post == TLCGet("distinct") = 4');
  const report = await checkModule(text, { config: 'SPECIFICATION Spec POSTCONDITION Post', properties: [property] });
  expect(report).toMatchObject({ verdict: 'violated', counterexample });
});

test.for([
  ['CASE 1 -> 2 [] OTHER -> 3', '<<A!1!1, A!1!2, A!2!2>> = <<1, 2, 3>>'],
  ['WF_<<1>>(TRUE)', 'A!1 = <<1>>'],
  ['[f |-> 1].f', 'A!2 = "f"'],
  ['LET B(n) == n + (two:: 2) IN B(1) + (two:: B(0))', '<<A!1!1, A!B(5), A!B(5)!two, A!two>> = <<3, 7, 2, 2>>'],
  ['\\A n \\in {} : n > 1', 'SelectSeq(<<1, 2>>, A!@) = <<2>>'],
] as const)('subexpressions of %s', async ([body, assumption]) => {
  expect(await checkModule(moduleOf(`A == ${body}`, `ASSUME ${assumption}`))).toMatchObject({ verdict: 'holds' });
});

test('a primed TLCGet("level") is the level of the next state', async () => {
  const text = moduleOf('VARIABLE x', 'Spec == x = 1 /\\ [][x < 4 /\\ x\' = TLCGet("level")\']_x');
  expect(await checkModule(text, { invariants: ['x = TLCGet("level")'] })).toMatchObject({
    verdict: 'holds',
    states: { distinct: 4 },
  });
});

test.for([
  'TLCModelValue("m") = TLCModelValue("m") /\\ TLCModelValue("m") # "m"',
  'TLCFP({1, 2}) = TLCFP(1 .. 2) /\\ TLCFP({1, 2}) # TLCFP(<<1, 2>>)',
  'TLCSet(1, 0) /\\ Counted /\\ Counted /\\ TLCGet(1) = 1',
  '\\A n \\in 1 .. 2 : TLCCache(n + 1, {}) = n + 1',
])('TLCExt: %s', async (assumption) => {
  const text = moduleOf('INSTANCE TLCExt', 'Counted == TLCCache(TLCSet(1, TLCGet(1) + 1), {})', `ASSUME ${assumption}`);
  expect(await checkModule(text)).toMatchObject({ verdict: 'holds' });
});
