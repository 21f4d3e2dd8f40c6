/**
 * The syntax tree of TLA+. The parser fills it in; linking (`../names`) then sets `to` of every name, so that an
 * evaluator never looks a name up: equal names are told apart by the declaration object they lead to.
 *
 * What linking removes, so that an evaluator needs no case for it:
 * - `I!Op` and everything that an INSTANCE brings: `to` leads to a definition whose body has the substitutions done;
 * - `Op!1!2`, a part of a definition by position: `to` leads to a definition made of that part;
 * - what the configuration says: for `X <- Def`, `to` leads to Def; for `X = {a, 1}`, to a definition X == {a, 1} in
 *   which `a` leads to a model value. So no linked name leads to a constant.
 */
import type { Place } from './source.ts';

interface Node {
  readonly at: Place;
}

// ---------------------------------------------------------------- modules

export interface Module extends Node {
  readonly name: string;
  readonly extends: readonly ModuleName[];
  readonly units: readonly Unit[];
  /** Names whose definitions could not be read: nothing can be said of their uses. */
  readonly unread: readonly string[];
}

export interface ModuleName extends Node {
  readonly name: string;
}

/** What stands in a module, in the order of the text. Proofs are read over. */
export type Unit =
  | Constant
  | Variable
  | Definition
  | Instance
  | Assumption
  | Theorem
  | RecursiveDeclaration
  | NestedModule;

export interface Assumption extends Node {
  readonly kind: 'assumption';
  readonly name: string | undefined;
  readonly body: Expression;
}

/** Nothing evaluates it, unless an expression names it. ASSUME … PROVE … has no body. */
export interface Theorem extends Node {
  readonly kind: 'theorem';
  readonly name: string | undefined;
  readonly body: Expression | undefined;
}

/** RECURSIVE F(_, _): the definition follows later; uses in between mean it. */
export interface RecursiveDeclaration extends Node {
  readonly kind: 'recursive';
  readonly name: string;
  readonly arity: number;
}

export interface NestedModule extends Node {
  readonly kind: 'module';
  readonly module: Module;
}

/** INSTANCE M WITH a <- e, or I(x) == INSTANCE M WITH …. */
export interface Instance extends Node {
  readonly kind: 'instance';
  /** Undefined for a plain INSTANCE, whose definitions come in under their own names. */
  readonly name: string | undefined;
  readonly parameters: readonly Parameter[];
  readonly module: ModuleName;
  readonly substitutions: readonly Substitution[];
  readonly local: boolean;
}

export interface Substitution extends Node {
  readonly name: string;
  readonly value: Expression;
}

// ---------------------------------------------------------------- declarations: what a name can lead to

export type Declaration =
  | Constant
  | Variable
  | Definition
  | Parameter
  | BoundVariable
  | BuiltIn
  | ModelValue
  | InstanceVariable;

export interface Constant extends Node {
  readonly kind: 'constant';
  readonly name: string;
  /** 0 for a value, n for an operator: CONSTANT Less(_, _) has 2. */
  readonly arity: number;
}

export interface Variable extends Node {
  readonly kind: 'variable';
  readonly name: string;
}

/**
 * A variable of an instantiated module, one object per instance. A name that leads to it has the substituted expression
 * as its only argument and means that expression, except when primed under an ENABLED that lists the variable.
 */
export interface InstanceVariable {
  readonly kind: 'instance-variable';
  readonly name: string;
}

/** Op(a, b) == body; also f[x \in S] == e, whose body is the function and may name f. */
export interface Definition extends Node {
  readonly kind: 'definition';
  /** An infix operator bears its symbol, e.g. "\\prec"; what comes from an instance its path, e.g. "I!Next". */
  readonly name: string;
  readonly parameters: readonly Parameter[];
  readonly body: Expression;
  readonly local: boolean;
  /** f[x \in S] == e: the body is a `function` node that may apply f to other elements of S. */
  readonly isFunction: boolean;
  /** Where the parts lie that have names of their own: Inv!first, of `Inv == /\ first:: x = 1`. */
  readonly labels?: ReadonlyMap<string, Label>;
  /** Set by linking: whether the body reaches this definition again. */
  isRecursive: boolean;
  /** Set by linking. */
  level: Level;
}

/** lab(x):: e, where x is bound around it. */
export interface Label {
  readonly at: Place;
  readonly names: readonly string[];
}

/** What an expression may depend on: nothing that changes, one state, a step, a whole behaviour. */
export type Level = 'constant' | 'state' | 'action' | 'temporal';

/** A parameter of an operator or of a LAMBDA. */
export interface Parameter extends Node {
  readonly kind: 'parameter';
  readonly name: string;
  /** 0 for a value; above that, an operator is passed: F(Op(_, _)). */
  readonly arity: number;
}

/** A name that a quantifier, a set, a function or CHOOSE binds. */
export interface BoundVariable extends Node {
  readonly kind: 'bound';
  readonly name: string;
}

/** An operator of a standard module that the evaluator implements: `../modules/built-in.ts` lists them. */
export interface BuiltIn {
  readonly kind: 'built-in';
  /** The module that defines it, e.g. "Sequences". */
  readonly module: string;
  readonly name: string;
  readonly arity: number;
  /** The arity of each parameter: 0 for a value, more for an operator. */
  readonly parameters: readonly number[];
}

/** A value that equals only itself; the configuration names it. One object for each name. */
export interface ModelValue {
  readonly kind: 'model-value';
  readonly name: string;
}

// ---------------------------------------------------------------- expressions

export type Expression = Name | ExpressionOf<keyof Members>;

/** E.g. ExpressionOf<'if'>: what such an expression has besides its place. */
export type ExpressionOf<Kind extends keyof Members> = {
  [Each in Kind]: Node & { readonly kind: Each } & Readonly<Members[Each]>;
}[Kind];

/**
 * Every use of a declared name, with its arguments: x, Op(a, b), a + b (name "+"), -a (name "-."), a \o b, I!Op(a).
 * Synonyms are written one way: =< and \leq as "<=", \circ as "\\o"; `operators.ts` has the table.
 * Without arguments although `to` takes some, the operator itself is meant: it is an argument of another operator.
 */
export interface Name extends Node {
  readonly kind: 'name';
  readonly name: string;
  /** Linking puts those of the instances before them: I(x)!Op(a) has x and a. */
  arguments: readonly Expression[];
  /** I(x)!J!Op: the instances I(x) and J. Also the way to a part of a definition. Only linking reads it. */
  readonly path: readonly PathStep[];
  /** Set by linking. */
  to: Declaration | undefined;
}

export interface PathStep extends Node {
  /** A name, or a position: "1", "<<", ">>", "@", ":"; "" for arguments alone, as in Op!(x)!1. */
  readonly name: string;
  readonly arguments: readonly Expression[];
}

type Expressions = readonly Expression[];

interface Members {
  /** Whole, unless it was written with a decimal point. */
  number: { value: number };
  string: { value: string };
  boolean: { value: boolean };
  'primitive-set': { name: 'BOOLEAN' | 'STRING' };
  /** A list of /\, or the same written infix; never one inside another of its kind unless in parentheses. */
  and: { items: Expressions };
  or: { items: Expressions };
  unary: { operator: UnaryOperator; operand: Expression } & EnabledScope;
  binary: { operator: BinaryOperator; left: Expression; right: Expression };
  if: { condition: Expression; whenTrue: Expression; whenFalse: Expression };
  case: {
    arms: readonly { readonly condition: Expression; readonly value: Expression }[];
    other: Expression | undefined;
  };
  /** Linking appends to the definitions what an INSTANCE brings and the body uses; it alone reads what follows them. */
  let: {
    definitions: Definition[];
    instances: readonly Instance[];
    recursive: readonly RecursiveDeclaration[];
    body: Expression;
  };
  /** \AA and \EE bind variables of the whole behaviour. Names without a set, as in \E x : P, are `unbounded`. */
  quantified: {
    quantifier: '\\A' | '\\E' | '\\AA' | '\\EE';
    binders: readonly Binder[];
    unbounded: readonly BoundVariable[];
    body: Expression;
  };
  /** Without a set, CHOOSE x : P, no finite search can answer it. */
  choose: { variables: readonly BoundVariable[]; isTuple: boolean; set: Expression | undefined; body: Expression };
  /** {a, b}. */
  set: { items: Expressions };
  /** {x \in S : P}. */
  filter: { binder: Binder; condition: Expression };
  /** {e : x \in S, y \in T}. */
  map: { value: Expression; binders: readonly Binder[] };
  /** <<a, b>>. */
  tuple: { items: Expressions };
  /** A \X B \X C. */
  product: { sets: Expressions };
  /** [x \in S, y \in T |-> e]: with several binders its domain is made of tuples. */
  function: { binders: readonly Binder[]; value: Expression };
  /** [S -> T]. */
  'function-set': { domain: Expression; range: Expression };
  /** f[a]; f[a, b] has two arguments and means f[<<a, b>>]. */
  apply: { function: Expression; arguments: Expressions };
  /** [a |-> 1, b |-> 2]. */
  record: { fields: readonly FieldValue[] };
  /** [a : S, b : T]. */
  'record-set': { fields: readonly FieldValue[] };
  /** r.name. */
  field: { record: Expression; name: string };
  /** [f EXCEPT ![a].b = e, ![c] = @ + 1]: updates go from left to right. */
  except: { function: Expression; updates: readonly Update[] };
  /** @ in an update: the value that is being replaced. */
  'old-value': object;
  lambda: { parameters: readonly Parameter[]; body: Expression };
  /** [A]_v, a step of A or one that leaves v alone; `changing`: <<A>>_v, a step of A that changes v. */
  step: { changing: boolean; action: Expression; subscript: Expression };
  /** WF_v(A) or SF_v(A). */
  fairness: { strong: boolean; subscript: Expression; action: Expression } & EnabledScope;
}

/** Set by linking on ENABLED, WF and SF that came through instances. */
interface EnabledScope {
  /** ENABLED chooses the next values of these variables freely, whatever is substituted for them. */
  instanceVariables?: readonly InstanceVariable[] | undefined;
}

export type Unary = ExpressionOf<'unary'>;
export type Binary = ExpressionOf<'binary'>;
export type Quantified = ExpressionOf<'quantified'>;
export type Let = ExpressionOf<'let'>;

export type UnaryOperator = '~' | "'" | 'UNCHANGED' | 'ENABLED' | '[]' | '<>' | 'SUBSET' | 'UNION' | 'DOMAIN';

/** "#" is inequality, "\\" set difference, "\\cdot" one step after another. */
export type BinaryOperator =
  | ('=>' | '<=>' | '=' | '#' | '\\in' | '\\notin' | '\\subseteq' | '\\cup' | '\\cap' | '\\')
  | ('~>' | '-+->' | '\\cdot');

/** x \in S, or <<x, y>> \in S. `x, y \in S` makes two binders that share the node of S. */
export interface Binder {
  /** One, unless `isTuple`. */
  readonly variables: readonly BoundVariable[];
  readonly isTuple: boolean;
  readonly set: Expression;
}

export interface FieldValue {
  readonly name: string;
  readonly value: Expression;
}

export interface Update extends Node {
  /** The arguments at each step: ![a, b].c is [[a, b], ["c"]], a field being a string. */
  readonly path: readonly Expressions[];
  readonly value: Expression;
}
