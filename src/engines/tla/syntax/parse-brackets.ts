/** Parses expressions in << >>, { } and [ ]. */

import { nameNode } from './nodes.ts';
import { binderOf, parseBoundedBinders } from './parse-binders.ts';
import type { Binder, Expression, FieldValue, PathStep, Update } from './syntax-tree.ts';
import type { ExpressionReader } from './token-reader.ts';
import type { Token } from './tokens.ts';

/** <<a, b>> or <<A>>_v. */
export function parseTuple(reader: ExpressionReader): Expression {
  const open = reader.take();
  const { start } = open;
  if (reader.takeIf('>>')) return { kind: 'tuple', at: reader.spanFrom(start), items: [] };
  const items = parseList(reader);
  const [action] = items;
  if (reader.text === '>>_' && items.length === 1 && action !== undefined) {
    reader.take();
    const subscript = parseSubscript(reader);
    return { kind: 'step', at: reader.spanFrom(start), changing: true, action, subscript };
  }
  reader.close('>>', open);
  return { kind: 'tuple', at: reader.spanFrom(start), items };
}

function parseList(reader: ExpressionReader): Expression[] {
  return reader.list(() => reader.expression());
}

/** {}, {a, b}, {x \in S : P} or {e : x \in S}. */
export function parseSet(reader: ExpressionReader): Expression {
  const open = reader.take();
  const { start } = open;
  if (reader.takeIf('}')) return { kind: 'set', at: reader.spanFrom(start), items: [] };
  const items = parseList(reader);
  const [first] = items as [Expression];
  if (items.length > 1 || !reader.takeIf(':')) {
    reader.close('}', open);
    return { kind: 'set', at: reader.spanFrom(start), items };
  }
  const binder = binderOf(first);
  if (binder !== undefined) {
    const condition = reader.expression();
    reader.close('}', open);
    return { kind: 'filter', at: reader.spanFrom(start), binder, condition };
  }
  const binders = parseBoundedBinders(reader);
  reader.close('}', open);
  return { kind: 'map', at: reader.spanFrom(start), value: first, binders };
}

/** A function, a record, a set of either, an EXCEPT, or [A]_v. The token after the first expression decides. */
export function parseSquare(reader: ExpressionReader): Expression {
  const open = reader.take();
  const { start } = open;
  if (reader.type === 'identifier' || reader.type === 'keyword') {
    const next = reader.peek(1);
    if (next === '|->' || next === ':') {
      const fields = parseFields(reader, next);
      reader.close(']', open);
      return { kind: next === ':' ? 'record-set' : 'record', at: reader.spanFrom(start), fields };
    }
    if (next === ',' && reader.type === 'identifier') return parseFunction(reader, parseBoundedBinders(reader), open);
  }
  const first = reader.expression();
  const binder = binderOf(first);
  if (binder !== undefined && (reader.text === ',' || reader.text === '|->')) {
    return parseFunction(reader, reader.takeIf(',') ? [binder, ...parseBoundedBinders(reader)] : [binder], open);
  }
  switch (reader.text) {
    case '->': {
      if (binder !== undefined) reader.fail('"|->" between the argument of a function and its value');
      reader.take();
      const range = reader.expression();
      // A scalar literal is not a set, so the user probably meant a record field.
      if (range.kind === 'string' || range.kind === 'number' || range.kind === 'boolean') {
        reader.failAt(first.at, '"|->" between the name of a field and its value', '[S -> T] is a set of functions.');
      }
      reader.close(']', open);
      return { kind: 'function-set', at: reader.spanFrom(start), domain: first, range };
    }
    case 'EXCEPT':
      return parseExcept(reader, first, open);
    case ']_': {
      reader.take();
      const subscript = parseSubscript(reader);
      return { kind: 'step', at: reader.spanFrom(start), changing: false, action: first, subscript };
    }
    default:
      return reader.fail('"|->", "->", "EXCEPT", or "]_" and a subscript');
  }
}

function parseFunction(reader: ExpressionReader, binders: readonly Binder[], open: Token): Expression {
  reader.expect('|->', '"|->" before the value of the function');
  const value = reader.expression();
  reader.close(']', open);
  return { kind: 'function', at: reader.spanFrom(open.start), binders, value };
}

/** a |-> 1, b |-> 2, or with ":" for a set of records. */
function parseFields(reader: ExpressionReader, separator: '|->' | ':'): FieldValue[] {
  const fields: FieldValue[] = [];
  do {
    if (fields.some((field) => field.name === reader.text)) reader.fail('a different name: field names must be unique');
    const { text: name } = reader.fieldName();
    reader.expect(separator, `"${separator}" after the name of a field`);
    fields.push({ name, value: reader.expression() });
  } while (reader.takeIf(','));
  return fields;
}

/** [f EXCEPT ![a].b = e, ![c] = d]. The next token is EXCEPT. */
function parseExcept(reader: ExpressionReader, target: Expression, open: Token): Expression {
  reader.take();
  const updates = reader.list((): Update => {
    const { start } = reader.expect('!', '"!" and the path to update, as in ![key] = value');
    const path = parsePath(reader);
    if (path.length === 0) reader.fail('"[" or "." after "!"');
    reader.expect('=', '"=" before the new value');
    const value = reader.expression();
    return { at: reader.spanFrom(start), path, value };
  });
  reader.close(']', open);
  return { kind: 'except', at: reader.spanFrom(open.start), function: target, updates };
}

/** [a, b].c: the path to update in a function or a record. */
export function parsePath(reader: ExpressionReader): Expression[][] {
  const path: Expression[][] = [];
  while (reader.text === '[' || reader.text === '.') {
    if (reader.takeIf('.')) {
      const field = reader.fieldName();
      path.push([{ kind: 'string', at: reader.spanOf(field), value: field.text }]);
    } else path.push(reader.enclosed(']', () => parseList(reader)));
  }
  return path;
}

/** A subscript: a name or a bracketed expression. */
export function parseSubscript(reader: ExpressionReader): Expression {
  if (reader.type !== 'identifier') return reader.operand();
  const { start } = reader.token;
  const path: PathStep[] = [];
  let token = reader.take();
  while (reader.takeIf('!')) {
    path.push({ name: token.text, arguments: [], at: reader.spanOf(token) });
    token = reader.identifier();
  }
  return { ...nameNode(reader.spanFrom(start), token.text), path };
}
