/** The AST of state expressions. `at` is a node's source offset, used only for error messages. */
export type Expression = Part<keyof NodeFields>;

export type Part<Kind extends keyof NodeFields> = {
  [Each in Kind]: Readonly<NodeFields[Each]> & { readonly kind: Each; readonly at: number };
}[Kind];

interface NodeFields {
  literal: { value: null | boolean | number | string };
  /** A state variable or a bound variable. */
  name: { name: string };
  list: { items: readonly Expression[] };
  /** Field access. The safe form `a.b?` returns null if the field is missing. */
  field: { of: Expression; name: string; isSafe: boolean };
  item: { of: Expression; index: Expression; isSafe: boolean };
  /** The items from `from` (inclusive, default 0) to `to` (exclusive, default the length). */
  slice: { of: Expression; from: Expression | undefined; to: Expression | undefined };
  unary: { operator: 'not' | '-'; operand: Expression };
  binary: { operator: BinaryOperator; left: Expression; right: Expression };
  call: { function: FunctionName; arguments: readonly Expression[] };
  quantified: { quantifier: Quantifier; bindings: readonly Binding[]; body: Expression };
  if: { condition: Expression; then: Expression; else: Expression };
  let: { name: string; value: Expression; body: Expression };
}

export type Binary = Part<'binary'>;
export type Quantified = Part<'quantified'>;

/** `a, b in nodes`: each variable ranges over the whole domain. A domain may refer to earlier bindings. */
export interface Binding {
  readonly names: readonly string[];
  readonly at: number;
  readonly domain: Expression;
}

type ComparisonOperator = '=' | '!=' | '<' | '<=' | '>' | '>=' | 'in' | 'not in';
type LogicalOperator = 'iff' | 'implies' | 'or' | 'and';
export type ArithmeticOperator = '+' | '-' | '*' | '/' | '%';
export type BinaryOperator = LogicalOperator | ComparisonOperator | ArithmeticOperator | '..';

/** `all` and `some` are prefix forms. The other quantifiers use call syntax: `count(n in nodes: …)`. */
export type Quantifier = 'all' | 'some' | 'count' | 'sum' | 'min' | 'max' | 'filter' | 'map';

export type FunctionName = 'len' | 'last' | 'sum' | 'min' | 'max' | 'distinct' | 'keys' | 'values' | 'abs';

/** A user-written property. Temporal operators appear only at the top level, and a bare expression means `always`. */
export type Formula =
  | { readonly kind: 'always' | 'sometimes' | 'eventually'; readonly body: Expression }
  | { readonly kind: 'leads_to'; readonly from: Expression; readonly to: Expression };
