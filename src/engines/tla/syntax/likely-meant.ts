/** Guesses from an unexpected token which habit of another language, or which slip, led to it. */
import type { Source } from './source.ts';
import type { Token } from './tokens.ts';

/** The parser's position at a syntax error. */
interface Cursor {
  readonly source: Source;
  readonly tokens: readonly Token[];
  readonly index: number;
  readonly token: Token;
  readonly previous: Token;
}

/** Operators of the library that bind tighter than "=", unlike the words for which they are taken. */
const LOGIC_ELSEWHERE: ReadonlyMap<string, string> = new Map([
  ['&&', '"and" is written "/\\".'],
  ['||', '"or" is written "\\/".'],
]);

const CAPITALS = 'Keywords are written in capitals: IF … THEN … ELSE.';

const TRUTH = 'Truth values are written TRUE and FALSE.';

const MEANT: ReadonlyMap<string, string> = new Map([
  ['!=', 'Inequality is written "#" or "/=".'],
  ['==', 'Inside an expression, equality is written "="; "==" defines a name.'],
  [';', 'Nothing ends a definition or an expression: leave ";" out.'],
  ["'", 'Strings stand in double quotes, as in "idle".'],
  ['!', 'Negation is written "~".'],
  ['->', 'A value of a function or a record follows "|->".'],
  ['|->', 'A set of functions is written [S -> T]; a function, [x \\in S |-> value].'],
  ['and', '"and" is written "/\\".'],
  ['or', '"or" is written "\\/".'],
  ['not', 'Negation is written "~".'],
  ['in', 'Membership is written "\\in".'],
  ['if', CAPITALS],
  ['then', CAPITALS],
  ['else', CAPITALS],
  ['true', TRUTH],
  ['false', TRUTH],
  ['for', 'There is no "for": an expression has \\A x \\in S : P(x), an algorithm has "while".'],
  ['self', 'Only the steps of a process know self: give the definition a parameter, and pass self to it.'],
  ['EXTENDS', 'EXTENDS stands once, directly below the line with the module name.'],
]);

/** A sentence for the token that comes next, if there is something better to say than what was expected. */
export function likelyMeant(reader: Cursor, expected: string): string | undefined {
  const { token, previous } = reader;
  if (expected.startsWith('"=="') && token.text === '=')
    return 'A definition is written with "==": Name == expression.';
  const logic = earlierOnLine(reader, LOGIC_ELSEWHERE);
  if (logic !== undefined) return logic;
  if (isCommentOfAnotherLanguage(reader)) return 'A comment starts with "\\*" or stands between "(*" and "*)".';
  if (isEmptyList(reader)) return 'The empty sequence is written "<<>>", the empty set "{}".';
  if (previous.text === '>' && isTupleOpen(reader)) return 'A tuple ends with ">>".';
  if (previous.text === '=' && token.text === '=') return 'Equality is written "=".';
  // In `x or y`, the word was read as a name, and only what follows it is out of place.
  return MEANT.get(token.text) ?? (previous.type === 'identifier' ? MEANT.get(previous.text) : undefined);
}

/** What a word is in other languages, e.g. `or`. */
export function wordMeant(word: string): string | undefined {
  return MEANT.get(word);
}

const BEFORE_VALUES: ReadonlySet<string> = new Set(['=', '#', '/=', '|->']);

/** []P says that P always holds: no value of a variable is compared with that. */
export function isEmptyList({ token, previous }: Pick<Cursor, 'token' | 'previous'>): boolean {
  return token.text === '[]' && BEFORE_VALUES.has(previous.text);
}

function isTupleOpen({ source, previous }: Cursor): boolean {
  const line = source.text.slice(source.text.lastIndexOf('\n', previous.start) + 1, previous.end);
  return line.split('<<').length > line.split('>>').length;
}

function earlierOnLine(
  { source, tokens, index, token }: Cursor,
  meant: ReadonlyMap<string, string>,
): string | undefined {
  const lineStart = source.text.lastIndexOf('\n', token.start);
  for (let each = index; (tokens[each]?.start ?? -1) > lineStart; each -= 1) {
    const found = meant.get(tokens[each]?.text ?? '');
    if (found !== undefined) return found;
  }
  return undefined;
}

function isCommentOfAnotherLanguage({ source, token }: Cursor): boolean {
  const lineStart = source.text.lastIndexOf('\n', token.start) + 1;
  return /\/\/|\/\*|^\s*#/.test(source.text.slice(lineStart, token.end));
}
