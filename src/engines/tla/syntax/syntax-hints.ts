/** Hints for syntax errors that are typos or come from the syntax of other languages. */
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

/** Unlike in other languages, these operators bind tighter than "=", so the error surfaces later on the line. */
const C_STYLE_LOGIC_HINTS: ReadonlyMap<string, string> = new Map([
  ['&&', '"and" is written "/\\".'],
  ['||', '"or" is written "\\/".'],
]);

const UPPERCASE_HINT = 'Keywords are uppercase: IF … THEN … ELSE.';

const BOOLEAN_HINT = 'Booleans are written TRUE and FALSE.';

const HINTS: ReadonlyMap<string, string> = new Map([
  ['!=', 'Inequality is written "#" or "/=".'],
  ['==', 'Inside an expression, equality is written "="; "==" defines a name.'],
  [';', 'Definitions and expressions have no terminator: remove ";".'],
  ["'", 'Strings use double quotes, as in "idle".'],
  ['!', 'Negation is written "~".'],
  ['->', 'Use "|->" before the value in a function or record.'],
  ['|->', 'A set of functions is written [S -> T]; a function, [x \\in S |-> value].'],
  ['and', '"and" is written "/\\".'],
  ['or', '"or" is written "\\/".'],
  ['not', 'Negation is written "~".'],
  ['in', 'Membership is written "\\in".'],
  ['if', UPPERCASE_HINT],
  ['then', UPPERCASE_HINT],
  ['else', UPPERCASE_HINT],
  ['true', BOOLEAN_HINT],
  ['false', BOOLEAN_HINT],
  ['for', 'There is no "for": use \\A x \\in S : P(x) in an expression, or "while" in an algorithm.'],
  ['self', 'self is only defined inside a process: add a parameter to the definition, and pass self to it.'],
  ['EXTENDS', 'EXTENDS may appear only once, directly after the module header.'],
]);

/** A hint for the unexpected token, if there is one that is more helpful than the expected token. */
export function syntaxHint(reader: Cursor, expected: string): string | undefined {
  const { token, previous } = reader;
  if (expected.startsWith('"=="') && token.text === '=')
    return 'A definition is written with "==": Name == expression.';
  const logic = earlierOnLine(reader, C_STYLE_LOGIC_HINTS);
  if (logic !== undefined) return logic;
  if (isCommentOfAnotherLanguage(reader)) return 'A comment starts with "\\*" or is enclosed in "(*" and "*)".';
  if (isEmptyList(reader)) return 'The empty sequence is written "<<>>", the empty set "{}".';
  if (previous.text === '>' && isTupleOpen(reader)) return 'A tuple ends with ">>".';
  if (previous.text === '=' && token.text === '=') return 'Equality is written "=".';
  // In `x or y`, the keyword was parsed as a name, so the error is at the following token.
  return HINTS.get(token.text) ?? (previous.type === 'identifier' ? HINTS.get(previous.text) : undefined);
}

/** A hint for a keyword of another language, e.g. `or`. */
export function keywordHint(word: string): string | undefined {
  return HINTS.get(word);
}

const BEFORE_VALUES: ReadonlySet<string> = new Set(['=', '#', '/=', '|->']);

/** Detects `[]` used as an empty list. It is the temporal operator "always", which cannot start a value. */
export function isEmptyList({ token, previous }: Pick<Cursor, 'token' | 'previous'>): boolean {
  return token.text === '[]' && BEFORE_VALUES.has(previous.text);
}

function isTupleOpen({ source, previous }: Cursor): boolean {
  const line = source.text.slice(source.text.lastIndexOf('\n', previous.start) + 1, previous.end);
  return line.split('<<').length > line.split('>>').length;
}

function earlierOnLine(
  { source, tokens, index, token }: Cursor,
  hints: ReadonlyMap<string, string>,
): string | undefined {
  const lineStart = source.text.lastIndexOf('\n', token.start);
  for (let each = index; (tokens[each]?.start ?? -1) > lineStart; each -= 1) {
    const hint = hints.get(tokens[each]?.text ?? '');
    if (hint !== undefined) return hint;
  }
  return undefined;
}

function isCommentOfAnotherLanguage({ source, token }: Cursor): boolean {
  const lineStart = source.text.lastIndexOf('\n', token.start) + 1;
  return /\/\/|\/\*|^\s*#/.test(source.text.slice(lineStart, token.end));
}
