import { describe, expect, it } from 'vitest';
import {
  type ConfigurationArguments,
  configurationFromArguments,
  parseConfiguration,
} from '../configuration/parse-configuration.ts';
import { positionOf } from '../syntax/source.ts';
import { outline } from '../testdata/outline.ts';
import { LOCK } from '../testdata/specifications.ts';
import { type LinkedSpecification, linkSpecification } from './link-specification.ts';
import type { Specification } from './specification.ts';

function link(
  text: string,
  configuration?: string | ConfigurationArguments,
  others: Readonly<Record<string, string>> = {},
): LinkedSpecification {
  const whole = text.startsWith('----') ? text : `---- MODULE M ----\n${text}\n====`;
  const read =
    typeof configuration === 'string'
      ? parseConfiguration({ name: 'M.cfg', text: configuration })
      : configuration && configurationFromArguments(configuration);
  expect(read?.problems ?? []).toEqual([]);
  return linkSpecification({
    root: { name: 'M', text: whole },
    textOf: (name) => others[name] && `---- MODULE ${name} ----\n${others[name]}\n====`,
    ...(read?.configuration === undefined ? {} : { configuration: read.configuration }),
  });
}

function specificationOf(...given: Parameters<typeof link>): Specification {
  const { specification, problems } = link(...given);
  if (specification === undefined) throw new Error(JSON.stringify(problems.map(({ message }) => message)));
  return specification;
}

function problemsOf(...given: Parameters<typeof link>): string[] {
  return link(...given).problems.map(
    ({ at, message, expected, nextStep }) =>
      `${positionOf(at).line - 1}: ${[message, expected, nextStep].filter((part) => part !== undefined).join('; ')}`,
  );
}

/** What the definition says, with all that it names put in. */
function meaningOf({ definitions }: Specification, name: string): string {
  const definition = definitions.get(name);
  return definition === undefined ? 'missing' : outline(definition.body);
}

describe('names that nothing bears', () => {
  it.each([
    ['VARIABLE holder\nInit == hodler = 1', '2: "hodler" is not defined; Did you mean holder?'],
    ['A == Len(<<>>)', '1: "Len" is not defined; It is in Sequences: add EXTENDS Sequences.'],
    ['A == Max({1, 2})', '1: "Max" is not defined; It is in FiniteSetsExt: add EXTENDS FiniteSetsExt.'],
    [
      'A == B\nB == 1',
      '1: "B" is not defined; a definition before its use; Line 3 defines it: move it up, or declare it RECURSIVE.',
    ],
    [
      'A == NULL',
      '1: "NULL" is not defined; TLA+ has no such value: declare CONSTANT NULL and set it to a value of its own, NULL = NULL.',
    ],
    ['A == TRUE && FALSE', '1: "&&" is not defined; "and" is written "/\\".'],
    [
      'EXTENDS Missing',
      '1: there is no module Missing; a standard or community module, or one whose text is given too',
    ],
  ])('%s', (text, problem) => {
    expect(problemsOf(text)).toEqual([problem]);
  });
});

describe('levels', () => {
  it.each([
    ["VARIABLE x\nA == x''", '2: found an expression about one step; an expression about one state, without primes'],
    ['VARIABLE x\nASSUME x = 1', '2: found "x", an expression about one state, without primes; a constant'],
    [
      "VARIABLE x\nNext(a) == a' = 1\nA == Next(x')",
      '3: found an expression about one step; an expression about one state, without primes',
    ],
    [
      "VARIABLE x\nA == [](x' = x)",
      '2: found an action where a formula about states or behaviours stands; [A]_v, with the variables v that A is about',
    ],
    ['VARIABLE x\nA == {[](x = 1)}', '2: found a temporal formula; an expression about one step'],
  ])('%s', (text, problem) => {
    expect(problemsOf(text)).toEqual([problem]);
  });

  it('hold for what is checked', () => {
    const text = "VARIABLE x\nInit == x = 1\nNext == x' = 1";
    expect(problemsOf(text, { init: 'Init', next: 'Next', invariants: ['Next'] })).toEqual([
      '0: found "Next", an expression about one step; an expression about one state, without primes',
    ]);
  });
});

it('refuses a second meaning for a name, and a wrong number of arguments', () => {
  expect(problemsOf('VARIABLE x\nA == \\E x \\in {1} : x = 1\nB(a, b) == a\nC == B(1)')).toEqual([
    '2: "x" already has a meaning here: the variable of line 2; a name of its own for each thing; TLA+ has no shadowing',
    '4: "B" is used with one argument; 2 arguments',
  ]);
});

describe('instances', () => {
  const Queue =
    "EXTENDS Naturals, Sequences\nCONSTANT Most\nVARIABLE items\nIsFull == Len(items) >= Most\nPut(e) == ~IsFull /\\ items' = Append(items, e)";

  it('bring definitions with the substitutions done', () => {
    const text = 'VARIABLE log\nQ == INSTANCE Queue WITH items <- log, Most <- 3\nA == Q!Put("a")';
    const { definitions } = specificationOf(text, {}, { Queue });
    const use = definitions.get('A')?.body;
    const put = use?.kind === 'name' && use.to?.kind === 'definition' ? use.to : undefined;
    expect(put?.name).toBe('Q!Put');
    expect(put && outline(put.body)).toBe("(~(IsFull) /\\ (log' = Append(log, e)))");
  });

  it('want a value for every constant and variable', () => {
    expect(problemsOf('VARIABLE items\nQ == INSTANCE Queue', {}, { Queue })).toEqual([
      '2: nothing stands for the constant "Most" of Queue; WITH Most <- expression, or a constant or variable of the same name here',
    ]);
  });
});

describe('a configuration', () => {
  const text =
    'EXTENDS Naturals\nCONSTANTS N, S\nVARIABLE x\nSmall == 0 .. 9\nInit == x \\in S /\\ N \\in Nat\nNext == UNCHANGED x';

  it('puts values and definitions in the place of names', () => {
    const { definitions, checked, appearance } = specificationOf(
      text,
      'CONSTANTS N = 2  S = {b, a}  Nat <- Small\nINIT Init NEXT Next\nCHECK_DEADLOCK FALSE',
    );
    const names = new Map<string, string | undefined>();
    const body = definitions.get('Init')?.body;
    if (body?.kind === 'and') {
      for (const item of body.items) {
        const right = item.kind === 'binary' && item.right.kind === 'name' ? item.right : undefined;
        const to = right?.to?.kind === 'definition' ? right.to : undefined;
        names.set(right?.name ?? '', to && outline(to.body));
      }
    }
    expect(Object.fromEntries(names)).toEqual({ S: 'set(b, a)', Nat: '..(0, 9)' });
    expect(checked).toMatchObject({ behavior: { kind: 'init-next' }, checkDeadlock: false });
    expect(appearance.indexOf('b')).toBeLessThan(appearance.indexOf('a'));
  });

  it('says the same as arguments, where any expression may stand', () => {
    const { checked } = specificationOf(text, {
      constants: { N: '1 + 1', S: '{b, a}', Nat: 'Small' },
      init: 'Init',
      next: 'Next',
      invariants: ['x \\in S'],
    });
    expect(checked.invariants.map(({ name, body }) => `${name}: ${outline(body)}`)).toEqual(['x \\in S: (x \\in S)']);
  });

  it('takes Small <- TRUE like Small = TRUE, as TLC does', () => {
    const settings = 'CONSTANTS N = 2  S = {1}  Small <- TRUE\nINIT Init NEXT Next';
    const body = specificationOf(text.replace('N \\in Nat', 'Small'), settings).definitions.get('Init')?.body;
    const replaced = body?.kind === 'and' ? body.items.at(-1) : undefined;
    expect(replaced?.kind === 'name' && replaced.to?.kind === 'definition' && outline(replaced.to.body)).toBe('true');
  });

  it('must set every constant', () => {
    expect(problemsOf(text, 'CONSTANT N = 2')).toEqual([
      expect.stringMatching(/^2: the constant S has no value; a value for it, such as S = 3; .*--constant S=3/),
    ]);
    expect(problemsOf(text, 'INIT Init NEXT Next')).toEqual([
      expect.stringMatching(/^2: the constants N, S have no value/),
    ]);
  });

  it('points to a keyword that it does not have', () => {
    const [problem] = parseConfiguration({ name: 'M.cfg', text: 'INVARIENT Inv' }).problems;
    expect(problem?.message).toBe('found "INVARIENT"');
  });
});

it('checks Spec where nothing else is asked', () => {
  const { checked, variables } = specificationOf(LOCK, {
    constants: { Client: '{c1, c2}', None: 'None' },
    specification: 'Spec',
  });
  expect(checked.behavior).toMatchObject({ kind: 'formula', formula: { name: 'Spec' } });
  expect(variables.map(({ name }) => name)).toEqual(['holder', 'waiting']);
});

it('knows which definitions reach themselves', () => {
  const text =
    'EXTENDS Naturals\nRECURSIVE Even(_)\nOdd(n) == n # 0 /\\ Even(n - 1)\nEven(n) == n = 0 \\/ Odd(n - 1)\nA == Even(3)\nf[n \\in Nat] == IF n = 0 THEN 0 ELSE f[n - 1]';
  const { definitions } = specificationOf(text, {});
  expect([...definitions.values()].filter(({ isRecursive }) => isRecursive).map(({ name }) => name)).toEqual([
    'Odd',
    'Even',
    'f',
  ]);
  expect(meaningOf(specificationOf(text, {}), 'A')).toBe('Even(3)');
});

it('leaves the definition of an instance as it is when its name is replaced', () => {
  const Rule = 'May(n) == n = 1\nMust(n) == May(n)';
  const text = 'EXTENDS Rule\nR == INSTANCE Rule\nNewMay(n) == R!May(n) \\/ n = 2\nA == May(2)';
  const { definitions } = specificationOf(text, { constants: { May: 'NewMay' } }, { Rule });
  expect(definitions.get('NewMay')?.isRecursive).toBe(false);
  const use = definitions.get('A')?.body;
  expect(use?.kind === 'name' && use.to?.kind === 'definition' ? use.to.name : undefined).toBe('NewMay');
});
