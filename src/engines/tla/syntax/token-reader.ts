/**
 * Reads tokens one at a time and hides those that lie outside the junction list that is being read. In
 *
 *     /\ a = (b
 *     /\ c
 *
 * the second bullet stands in the column of the first, so it ends the first item, whatever is open there: the parser
 * sees no token at all, and reports the missing parenthesis.
 */
import { likelyMeant } from './likely-meant.ts';
import { INFIX, type Operator } from './operators.ts';
import { ProblemError } from './problem.ts';
import { type Place, positionAt, type Source } from './source.ts';
import type { Expression, Label } from './syntax-tree.ts';
import type { Token, TokenType } from './tokens.ts';

export class TokenReader {
  readonly source: Source;
  readonly tokens: readonly Token[];
  /** Labels of expressions, as in `first:: x = 1`. */
  readonly labels = new Map<string, Label>();
  /** The operators that may join two expressions. */
  readonly infix: ReadonlyMap<string, Operator> = INFIX;
  /** Type and text of the token that comes next; `outside` and '' where the junction item ends. */
  type: TokenType | 'outside' = 'end';
  text = '';
  #index = 0;
  #depth = 0;
  /** Only tokens right of this column belong to the junction item; 0 outside all lists. */
  #limit = 0;

  constructor(source: Source, tokens: readonly Token[]) {
    this.source = source;
    this.tokens = tokens;
    this.moveTo(0);
  }

  get index(): number {
    return this.#index;
  }

  /** The token that comes next, visible or not. */
  get token(): Token {
    return this.tokens[this.#index] as Token;
  }

  get previous(): Token {
    return this.tokens[Math.max(0, this.#index - 1)] as Token;
  }

  moveTo(index: number): void {
    this.#index = index;
    this.#look();
  }

  /** Takes the next token. */
  take(): Token {
    const { token } = this;
    if (token.type !== 'end') this.#index += 1;
    this.#look();
    return token;
  }

  /** Takes the next token if it reads `text`. */
  takeIf(text: string): boolean {
    if (this.text !== text) return false;
    this.take();
    return true;
  }

  /** Takes the next token, which must read `text`; `what` says why, e.g. `")" to close "("`. */
  expect(text: string, what = `"${text}"`): Token {
    if (this.text !== text) this.fail(what);
    return this.take();
  }

  identifier(what = 'a name'): Token {
    if (this.type !== 'identifier') this.fail(what);
    return this.take();
  }

  /** The name of a field, which may be a keyword: message.STATE. */
  fieldName(): Token {
    if (this.type !== 'identifier' && this.type !== 'keyword') this.fail('the name of a field');
    return this.take();
  }

  /** The text of the n-th token after the next one, within the same item. */
  peek(distance: number): string {
    const token = this.tokens[this.#index + distance];
    return token === undefined || token.column <= this.#limit ? '' : token.text;
  }

  /** Reads the item of a junction list whose bullet stands in `column`. */
  inItem<T>(column: number, read: () => T): T {
    const outer = this.#limit;
    this.#limit = column;
    this.#look();
    const result = read();
    this.#limit = outer;
    this.#look();
    return result;
  }

  /** Takes the bracket that closes `open`. */
  close(text: string, open: Token): Token {
    if (this.text === text) return this.take();
    const { line } = positionAt(this.source.text, open.start);
    return this.fail(`"${text}" to close "${open.text}" of line ${line}`);
  }

  /** What stands between the bracket that comes next and the one that closes it. */
  enclosed<T>(close: string, read: () => T): T {
    const open = this.take();
    const inner = read();
    this.close(close, open);
    return inner;
  }

  /** One after another, with separators between them. */
  list<T>(read: () => T, separator = ','): T[] {
    const items = [read()];
    while (this.takeIf(separator)) items.push(read());
    return items;
  }

  /** Counts how deep expressions lie in each other. */
  enter(most: number): void {
    this.#depth += 1;
    if (this.#depth > most) this.fail(`at most ${most} brackets, lists or bodies inside each other`);
  }

  leave(): void {
    this.#depth -= 1;
  }

  /** Goes on at a unit after a problem in another. */
  restartAt(index: number): void {
    this.#limit = 0;
    this.#depth = 0;
    this.moveTo(index);
  }

  /** From the start of a token or node to the end of the last token taken. */
  placeFrom(start: number): Place {
    return { source: this.source, start, end: this.previous.end };
  }

  placeOf({ start, end }: Token): Place {
    return { source: this.source, start, end };
  }

  /** Reports a problem that lies further back. */
  failAt(at: Place, expected: string, nextStep?: string): never {
    const message = `found ${describeToken({ ...this.token, text: this.source.text.slice(at.start, at.end) })}`;
    throw new ProblemError({ at, message, expected, ...(nextStep === undefined ? {} : { nextStep }) });
  }

  /** Reports that something else than `expected` comes next. */
  fail(expected: string): never {
    const { token, previous } = this;
    const nextStep = likelyMeant(this, expected);
    const isOnNextLine =
      nextStep === undefined && this.#index > 0 && this.source.text.slice(previous.end, token.start).includes('\n');
    throw new ProblemError({
      // What is missing at the end of a line is missing there, not where the next line starts.
      at: this.placeOf(isOnNextLine ? previous : token),
      message: `found ${describeToken(token)}${isOnNextLine ? ' on the next line' : ''}`,
      expected,
      ...(nextStep === undefined ? {} : { nextStep }),
    });
  }

  #look(): void {
    const token = this.tokens[this.#index] as Token;
    const outside = token.column <= this.#limit && token.type !== 'end';
    this.type = outside ? 'outside' : token.type;
    this.text = outside ? '' : token.text;
  }
}

/** The recursive entry points of the grammar, for the rules that contain subexpressions. `Parser` implements them. */
export interface ExpressionReader extends TokenReader {
  expression(): Expression;
  operand(): Expression;
}

function describeToken({ type, text }: Token): string {
  if (type === 'end') return 'the end of the text';
  return type === 'string' ? `the string ${text}` : `"${text}"`;
}
