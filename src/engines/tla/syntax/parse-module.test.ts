import { describe, expect, it } from 'vitest';
import { outline } from '../testdata/outline.ts';
import { parseModule } from './parse-module.ts';
import { positionOf } from './source.ts';

function parse(text: string): ReturnType<typeof parseModule> {
  return parseModule({ name: 'M', text: `---- MODULE M ----\n${text}\n====` });
}

/** The body of the definition `A`. */
function bodyOf(text: string): string {
  const { module, problems } = parse(text);
  expect(problems).toEqual([]);
  const definition = module?.units.find((unit) => unit.kind === 'definition' && unit.name === 'A');
  return definition?.kind === 'definition' ? outline(definition.body) : 'missing';
}

/** Line and text of the first problem. */
function problemOf(text: string): string {
  const [problem] = parse(text).problems;
  if (problem === undefined) return 'none';
  return `${positionOf(problem.at).line - 1}: ${problem.message}, expected ${problem.expected ?? '?'}. ${problem.nextStep ?? ''}`;
}

describe('expressions', () => {
  it('follow the precedences of TLA+', () => {
    expect(bodyOf('A == a + b * c = d /\\ ~ e \\in S => f')).toBe('(((+(a, *(b, c)) = d) /\\ ~((e \\in S))) => f)');
    expect(bodyOf('A == x - y - z')).toBe('-(-(x, y), z)');
    expect(bodyOf("A == f[x]'.name")).toBe("field(apply(f, x)')");
  });

  it('end a junction list item at the column of its bullet', () => {
    expect(bodyOf('A == /\\ a\n     /\\ \\/ b\n        \\/ c\n     /\\ d')).toBe('(a /\\ (b \\/ c) /\\ d)');
    expect(bodyOf('A ==\n  /\\ a\n  /\\ b\n  => c')).toBe('((a /\\ b) => c)');
  });

  it('disambiguate bracketed forms by lookahead', () => {
    expect(bodyOf('A == [x \\in S |-> x]')).toBe('function(S, x)');
    expect(bodyOf('A == [x \\in S]_v')).toBe('step((x \\in S), v)');
    expect(bodyOf('A == [S -> T]')).toBe('function-set(S, T)');
    expect(bodyOf('A == {x \\in S : x > 1}')).toBe('filter(S, >(x, 1))');
    expect(bodyOf('A == {x + 1 : x \\in S}')).toBe('map(S, +(x, 1))');
  });

  it('normalize alternative operator spellings', () => {
    expect(bodyOf('A == a =< b \\land c ≤ d')).toBe(bodyOf('A == a <= b /\\ c \\leq d'));
  });

  it('reject ambiguous operator precedence', () => {
    expect(problemOf('A == a /\\ b \\/ c')).toContain('"/\\" and "\\/" have conflicting precedence');
    expect(problemOf('A == a => b => c')).toContain('parentheses around one of them');
  });
});

describe('modules', () => {
  it('continue after a proof whose steps define local names', () => {
    const { module, problems } = parse(
      [
        'THEOREM T == P',
        '<1> DEFINE Q == 1',
        '<1>1. Q',
        '  BY <1>2',
        '<1> QED  BY <1>1',
        'a | b == a',
        'Last == 2',
      ].join('\n'),
    );
    expect(problems).toEqual([]);
    expect(module?.units.map((unit) => (unit.kind === 'module' ? '' : unit.name))).toEqual(['T', '|', 'Last']);
  });

  it('report one error for each invalid unit', () => {
    const { problems } = parse('A == (1 + 2\nB == 3\nC == IF x 1 ELSE 2\nD == {1, 2');
    expect(problems.map(({ at }) => positionOf(at).line)).toEqual([2, 4, 5]);
  });

  it('need a header', () => {
    const [problem] = parseModule({ name: 'x', text: 'A == 1' }).problems;
    expect(problem?.expected).toBe('a line "---- MODULE Name ----" at the start and a line "====" at the end');
  });

  it('reject expressions that are nested too deeply', () => {
    expect(problemOf(`A == ${'('.repeat(5000)}1${')'.repeat(5000)}`)).toContain('levels of nesting');
    expect(problemOf(`A == 1${' + 1'.repeat(5000)}`)).toContain('operators in a row');
  });
});

describe('a syntax error includes a hint', () => {
  it.each([
    ['A == x != 1', 'Inequality is written "#" or "/=".'],
    ['A = 1', 'A definition is written with "==": Name == expression.'],
    ['A ==\n  /\\ x == 1', 'Inside an expression, equality is written "="; "==" defines a name.'],
    ['A == [a -> 1, b -> 2]', '[S -> T] is a set of functions.'],
    ['A == x or y', '"or" is written "\\/".'],
    ["A == 'idle'", 'Strings use double quotes, as in "idle".'],
    ['A == 1 // the first', 'A comment starts with "\\*" or is enclosed in "(*" and "*)".'],
  ])('%s', (text, hint) => {
    expect(problemOf(text)).toContain(hint);
  });

  it('and points to the missing token', () => {
    expect(problemOf('A ==\n  /\\ (x = 1\n  /\\ y = 2')).toBe(
      '2: found "/\\" on the next line, expected ")" to close "(" on line 3. ',
    );
    expect(problemOf('A == IF x = 1 2 ELSE 3')).toBe('1: found "2", expected "THEN" after the condition of IF. ');
  });
});
