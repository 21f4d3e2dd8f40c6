/**
 * What an expression over a state is made of. `at` is where in the text a part begins, for messages; it means nothing
 * else.
 */
export type Expression = Part<keyof Parts>;

export type Part<Kind extends keyof Parts> = {
  [Each in Kind]: Readonly<Parts[Each]> & { readonly kind: Each; readonly at: number };
}[Kind];

interface Parts {
  literal: { value: null | boolean | number | string };
  /** A variable of the state, or a bound one. */
  name: { name: string };
  list: { items: readonly Expression[] };
  /** `a.b?`, which is safe: null where there is none. */
  member: { of: Expression; name: string; isSafe: boolean };
  item: { of: Expression; index: Expression; isSafe: boolean };
  /** Items `from` (0 where absent) up to but without `to` (the length where absent). */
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

/** `a, b in nodes`: each name ranges over the whole domain. A domain may use the names of the bindings before it. */
export interface Binding {
  readonly names: readonly string[];
  readonly at: number;
  readonly domain: Expression;
}

type ComparisonOperator = '=' | '!=' | '<' | '<=' | '>' | '>=' | 'in' | 'not in';
type LogicalOperator = 'iff' | 'implies' | 'or' | 'and';
export type ArithmeticOperator = '+' | '-' | '*' | '/' | '%';
export type BinaryOperator = LogicalOperator | ComparisonOperator | ArithmeticOperator | '..';

/** `all` and `some` stand before their names; the others are written like functions: `count(n in nodes: …)`. */
export type Quantifier = 'all' | 'some' | 'count' | 'sum' | 'min' | 'max' | 'filter' | 'map';

export type FunctionName = 'len' | 'last' | 'sum' | 'min' | 'max' | 'distinct' | 'keys' | 'values' | 'abs';

/**
 * A property as a person writes it: temporal forms stand at the beginning only, and a bare expression means `always`.
 */
export type Formula =
  | { readonly kind: 'always' | 'sometimes' | 'eventually'; readonly body: Expression }
  | { readonly kind: 'leads_to'; readonly from: Expression; readonly to: Expression };
