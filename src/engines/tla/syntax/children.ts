/** Generic access to the direct subexpressions of an expression, for tree traversals. */
import type { Binder, Expression } from './syntax-tree.ts';

/** The fields that hold subexpressions, by node kind, in the order in which Op!1!2 counts them. */
const CHILD_FIELDS: Readonly<Record<Expression['kind'], readonly string[]>> = {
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

/** The fields that hold subexpressions in intermediate nodes: binders, arms, record fields, updates, definitions. */
const INTERMEDIATE_FIELDS = ['condition', 'set', 'path', 'value', 'body'];

type Fields = Readonly<Record<string, unknown>>;

function isExpression(value: object): value is Expression {
  return 'kind' in value && value.kind !== 'definition';
}

export function childrenOf(expression: Expression): readonly Expression[] {
  const parts: Expression[] = [];
  for (const field of CHILD_FIELDS[expression.kind]) {
    const value = (expression as unknown as Fields)[field];
    // Binders of `x, y \in S` share the node of S.
    if (field === 'binders') parts.push(...new Set((value as readonly Binder[]).map(({ set }) => set)));
    else collect(value, parts);
  }
  return parts;
}

function collect(value: unknown, parts: Expression[]): void {
  if (typeof value !== 'object' || value === null) return;
  if (Array.isArray(value)) for (const each of value) collect(each, parts);
  else if (isExpression(value)) parts.push(value);
  else for (const field of INTERMEDIATE_FIELDS) collect((value as Fields)[field], parts);
}

/**
 * Copies an expression, mapping each subexpression with `change`. LET is excluded because its definitions have
 * identity.
 */
export function mapChildren(
  expression: Exclude<Expression, { kind: 'let' }>,
  change: (part: Expression) => Expression,
): Expression {
  return mapFields(expression, CHILD_FIELDS[expression.kind], change);
}

/** Like `mapChildren` for any node, given the names of the fields that hold expressions. */
export function mapFields<Node extends object>(
  node: Node,
  fields: readonly string[],
  change: (part: Expression) => Expression,
): Node {
  const copy = { ...node } as Record<string, unknown>;
  for (const field of fields) if (field in copy) copy[field] = mapValue(copy[field], change);
  return copy as Node;
}

function mapValue(value: unknown, change: (part: Expression) => Expression): unknown {
  if (typeof value !== 'object' || value === null) return value;
  if (Array.isArray(value)) return value.map((each) => mapValue(each, change));
  return isExpression(value) ? change(value) : mapFields(value, INTERMEDIATE_FIELDS, change);
}
