/**
 * Locates the first syntax error in a JSON text (RFC 8259) and reports what was expected.
 *
 * `JSON.parse` does not always report the position, and its messages vary between versions. This scanner makes one
 * O(length) pass with a stack of open brackets and builds no values. It runs only on input that `JSON.parse` has
 * rejected.
 */
export interface JsonSyntaxError {
  /** Index of the first invalid character, or the input length if the input ends early. */
  readonly offset: number;
  readonly expected: string;
}

type Expectation = 'value' | 'first-value' | 'key' | 'first-key' | 'colon' | 'separator' | 'end';

const DESCRIPTIONS: Readonly<Record<Expectation, string>> = {
  value: 'a value',
  'first-value': 'a value or "]"',
  key: 'a property name in double quotes',
  'first-key': 'a property name in double quotes, or "}"',
  colon: '":"',
  separator: '"," or the closing bracket',
  end: 'the end of the input',
};

const NUMBER = /-?(?:0|[1-9][0-9]*)(?:\.[0-9]+)?(?:[eE][+-]?[0-9]+)?/y;
const WORD = /true|false|null/y;
const ESCAPE = /\\(?:["\\/bfnrt]|u[0-9a-fA-F]{4})/y;
const SPACE = /[ \t\n\r]*/y;

/** Returns the first syntax error, or undefined if `text` is valid JSON. */
export function findJsonSyntaxError(text: string): JsonSyntaxError | undefined {
  const closers: string[] = [];
  let expectation: Expectation = 'value';
  let offset = skipSpace(text, 0);
  while (offset < text.length) {
    const token = readToken(text, offset, expectation, closers.at(-1));
    if ('expected' in token) return token;
    if (token.kind === 'open') closers.push(text.charAt(offset) === '{' ? '}' : ']');
    if (token.kind === 'close') closers.pop();
    expectation = expectationAfter(token.kind, closers.at(-1));
    offset = skipSpace(text, token.end);
  }
  return expectation === 'end' ? undefined : { offset, expected: DESCRIPTIONS[expectation] };
}

interface Token {
  readonly kind: 'open' | 'close' | 'value' | 'key' | 'colon' | 'comma';
  readonly end: number;
}

/** The token at `offset`, if that kind is allowed there; `closer` closes the innermost open bracket. */
function readToken(
  text: string,
  offset: number,
  expectation: Expectation,
  closer: string | undefined,
): Token | JsonSyntaxError {
  const character = text.charAt(offset);
  const isKey = expectation === 'key' || expectation === 'first-key';
  const isValue = expectation === 'value' || expectation === 'first-value';
  const mayClose = expectation === 'separator' || expectation === 'first-key' || expectation === 'first-value';
  if (mayClose && character === closer) return { kind: 'close', end: offset + 1 };
  if (expectation === 'colon' && character === ':') return { kind: 'colon', end: offset + 1 };
  if (expectation === 'separator' && character === ',') return { kind: 'comma', end: offset + 1 };
  if (isValue && (character === '{' || character === '[')) return { kind: 'open', end: offset + 1 };
  if ((isKey || isValue) && character === '"') {
    const end = endOfString(text, offset);
    return typeof end === 'number' ? { kind: isKey ? 'key' : 'value', end } : end;
  }
  const end = isValue ? (matchAt(WORD, text, offset) ?? matchAt(NUMBER, text, offset)) : undefined;
  return end === undefined ? { offset, expected: DESCRIPTIONS[expectation] } : { kind: 'value', end };
}

function expectationAfter(kind: Token['kind'], closer: string | undefined): Expectation {
  switch (kind) {
    case 'open':
      return closer === '}' ? 'first-key' : 'first-value';
    case 'key':
      return 'colon';
    case 'colon':
      return 'value';
    case 'comma':
      return closer === '}' ? 'key' : 'value';
    case 'value':
    case 'close':
      return closer === undefined ? 'end' : 'separator';
  }
}

/**
 * The end of the string whose opening quote is at `start`. A loop, since a regular expression would recurse over
 * megabytes.
 */
function endOfString(text: string, start: number): number | JsonSyntaxError {
  let offset = start + 1;
  while (offset < text.length) {
    const character = text.charAt(offset);
    if (character === '"') return offset + 1;
    if (character < ' ') return { offset, expected: 'a closing quote, or the character as an escape like \\n' };
    const next = character === '\\' ? matchAt(ESCAPE, text, offset) : offset + 1;
    if (next === undefined) return { offset, expected: 'an escape like \\" or \\u00e9' };
    offset = next;
  }
  return { offset, expected: 'a closing quote' };
}

function skipSpace(text: string, offset: number): number {
  return matchAt(SPACE, text, offset) ?? offset;
}

/** The end of the match of a sticky pattern at `offset`. */
function matchAt(pattern: RegExp, text: string, offset: number): number | undefined {
  pattern.lastIndex = offset;
  return pattern.test(text) ? pattern.lastIndex : undefined;
}
