/** The source text of an expression, and errors that point into it. */
import { fail } from '../../../kernel/failure.ts';

export const EXPRESSION_CHARACTERS_MAX = 4_000;
/** Bounds the AST height even for left-leaning chains (1 + 1 + …), because all traversals are recursive. */
export const EXPRESSION_TOKENS_MAX = 1_000;
/** Maximum nesting depth of parentheses, prefix operators and similar constructs. */
export const EXPRESSION_DEPTH_MAX = 60;
const EXCERPT_CHARACTERS = 72;
const LISTED_NAMES_MAX = 24;

export interface Source {
  readonly text: string;
  /** The path of the expression in the tool input. */
  readonly path: string;
}

export interface ExpressionError {
  readonly problem: string;
  readonly expected: string;
  readonly nextStep?: string;
}

const DEFAULT_VALUE_HINT =
  'Use a value of the expected type. If only some elements have such a value, guard the expression with "implies" or "if … then … else …".';
const DEFAULT_SYNTAX_HINT = 'Example of a valid expression: all n in nodes: n.role != "leader" or n.term <= 3';

/** Reports a syntax or static error at offset `at`. */
export function failAt(source: Source, at: number, error: ExpressionError): never {
  return fail('model/bad_expression', failureFields(source, at, '', { nextStep: DEFAULT_SYNTAX_HINT, ...error }));
}

/** Reports an evaluation error. `value` describes the offending value. */
export function failOnValue(source: Source, at: number, value: string, error: ExpressionError): never {
  return fail('model/bad_value', failureFields(source, at, value, { nextStep: DEFAULT_VALUE_HINT, ...error }));
}

function failureFields(
  { text, path }: Source,
  at: number,
  value: string,
  { problem, expected, nextStep }: Required<ExpressionError>,
) {
  const message = `${problem} at ${formatLocation(text, at)}`;
  return { message, path, received: `${value}${excerpt(text, at)}`, expected, nextStep };
}

export function failOnLimit(source: Source, received: string, limit: string, nextStep: string): never {
  return fail('model/expression_limit', {
    message: `the expression exceeds a limit: ${limit}`,
    path: source.path,
    received,
    expected: limit,
    nextStep,
  });
}

/** `"a", "b", …`. */
export function listNames(names: readonly string[]): string {
  if (names.length === 0) return '(none)';
  const listed = names.slice(0, LISTED_NAMES_MAX);
  return `${listed.join(', ')}${names.length > listed.length ? ', …' : ''}`;
}

/** `line 2, column 7`, counted from 1 in characters. */
function formatLocation(text: string, at: number): string {
  const before = text.slice(0, at).split('\n');
  return `line ${before.length}, column ${charactersIn(before.at(-1) ?? '') + 1}`;
}

/** The source line around offset `at`, with a caret below that offset. */
function excerpt(text: string, at: number): string {
  const lineStart = text.lastIndexOf('\n', at - 1) + 1;
  const lineEnd = text.indexOf('\n', at) === -1 ? text.length : text.indexOf('\n', at);
  const start = Math.max(lineStart, at - EXCERPT_CHARACTERS / 2);
  const end = Math.min(lineEnd, start + EXCERPT_CHARACTERS);
  const before = start > lineStart ? '…' : '';
  const clean = (part: string): string => part.replace(/[\s\p{Cc}]/gu, ' ');
  const indent = ' '.repeat(before.length + charactersIn(text.slice(start, at)));
  return `\n  ${before}${clean(text.slice(start, end))}${end < lineEnd ? '…' : ''}\n  ${indent}^`;
}

function charactersIn(text: string): number {
  return Array.from(text).length;
}
