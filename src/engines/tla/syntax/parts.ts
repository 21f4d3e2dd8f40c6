/** The expressions directly inside another: for every walk that treats most kinds alike. */
import type { Binder, Expression } from './syntax-tree.ts';

/** By kind, the members that hold them, in the order in which Op!1!2 counts them. */
const MEMBERS: Readonly<Record<Expression['kind'], readonly string[]>> = {
  number: [],
  string: [],
  boolean: [],
  'primitive-set': [],
  'old-value': [],
  name: ['arguments'],
  and: ['items'],
  or: ['items'],
  set: ['items'],
  tuple: ['items'],
  unary: ['operand'],
  binary: ['left', 'right'],
  if: ['condition', 'whenTrue', 'whenFalse'],
  case: ['arms', 'other'],
  let: ['definitions', 'body'],
  quantified: ['binders', 'body'],
  choose: ['set', 'body'],
  filter: ['binder', 'condition'],
  map: ['binders', 'value'],
  function: ['binders', 'value'],
  product: ['sets'],
  'function-set': ['domain', 'range'],
  apply: ['function', 'arguments'],
  record: ['fields'],
  'record-set': ['fields'],
  field: ['record'],
  except: ['function', 'updates'],
  lambda: ['body'],
  step: ['action', 'subscript'],
  fairness: ['action', 'subscript'],
};

/** The same in what stands between: binders, arms, fields, updates, definitions. */
const MEMBERS_BETWEEN = ['condition', 'set', 'path', 'value', 'body'];

type Members = Readonly<Record<string, unknown>>;

function isExpression(value: object): value is Expression {
  return 'kind' in value && value.kind !== 'definition';
}

export function partsOf(expression: Expression): readonly Expression[] {
  const parts: Expression[] = [];
  for (const member of MEMBERS[expression.kind]) {
    const value = (expression as unknown as Members)[member];
    // Binders of `x, y \in S` share the node of S.
    if (member === 'binders') parts.push(...new Set((value as readonly Binder[]).map(({ set }) => set)));
    else collect(value, parts);
  }
  return parts;
}

function collect(value: unknown, parts: Expression[]): void {
  if (typeof value !== 'object' || value === null) return;
  if (Array.isArray(value)) for (const each of value) collect(each, parts);
  else if (isExpression(value)) parts.push(value);
  else for (const member of MEMBERS_BETWEEN) collect((value as Members)[member], parts);
}

/** A copy with each part replaced by what `change` makes of it. A LET needs more: its definitions are objects. */
export function withParts(
  expression: Exclude<Expression, { kind: 'let' }>,
  change: (part: Expression) => Expression,
): Expression {
  return withMembers(expression, MEMBERS[expression.kind], change);
}

/** The same for what is no expression, by the names of the members that hold expressions. */
export function withMembers<Whole extends object>(
  whole: Whole,
  members: readonly string[],
  change: (part: Expression) => Expression,
): Whole {
  const copy = { ...whole } as Record<string, unknown>;
  for (const member of members) if (member in copy) copy[member] = changed(copy[member], change);
  return copy as Whole;
}

function changed(value: unknown, change: (part: Expression) => Expression): unknown {
  if (typeof value !== 'object' || value === null) return value;
  if (Array.isArray(value)) return value.map((each) => changed(each, change));
  return isExpression(value) ? change(value) : withMembers(value, MEMBERS_BETWEEN, change);
}
