/** The PlusCal syntax tree, shared by the P-syntax and the C-syntax. Expressions are TLA+ expressions. */
import type { Span } from '../syntax/source.ts';
import type { Definition, Expression, Instance, RecursiveDeclaration } from '../syntax/syntax-tree.ts';

export type ProcessFairness = 'unfair' | 'weak' | 'strong';

export interface Algorithm {
  readonly at: Span;
  readonly name: string;
  readonly isFair: boolean;
  readonly variables: readonly VariableDeclaration[];
  /** The contents of the `define` block. */
  readonly definitions: readonly (Definition | Instance | RecursiveDeclaration)[];
  readonly macros: readonly Macro[];
  readonly procedures: readonly Procedure[];
  /** Empty for a uniprocess algorithm. */
  readonly processes: readonly Process[];
  readonly body: readonly Statement[];
}

/** x = e, x \in S, or x alone, which starts as `defaultInitValue`. */
export interface VariableDeclaration {
  readonly at: Span;
  readonly name: string;
  readonly value: Expression | undefined;
  /** Whether the variable is initialized to any element of the set `value`. */
  readonly isElement: boolean;
}

export interface Macro {
  readonly at: Span;
  readonly name: string;
  readonly parameters: readonly string[];
  readonly body: readonly Statement[];
}

export interface Procedure {
  readonly at: Span;
  readonly name: string;
  readonly parameters: readonly VariableDeclaration[];
  readonly variables: readonly VariableDeclaration[];
  readonly body: readonly Statement[];
}

/** process P \in S: one process for each element; process P = e: only one. */
export interface Process {
  readonly at: Span;
  readonly name: string;
  readonly identity: Expression;
  readonly isSet: boolean;
  readonly fairness: ProcessFairness;
  readonly variables: readonly VariableDeclaration[];
  readonly body: readonly Statement[];
}

/** L:+ makes the step strongly fair; L:- excludes it from the fairness of its process. */
export interface Label {
  readonly name: string;
  readonly modifier: '' | '+' | '-';
}

export type Statement = StatementOf<keyof Fields>;

/** E.g. StatementOf<'if'>. */
export type StatementOf<Kind extends keyof Fields> = {
  [Each in Kind]: { readonly kind: Each; readonly at: Span; readonly label: Label | undefined } & Readonly<
    Fields[Each]
  >;
}[Kind];

type Statements = readonly Statement[];

interface Fields {
  /** x := 1 || y[a].b := 2: all right-hand sides are evaluated before any assignment. */
  assign: { targets: readonly Target[] };
  if: { condition: Expression; whenTrue: Statements; whenFalse: Statements };
  either: { branches: readonly Statements[] };
  with: { variables: readonly VariableDeclaration[]; body: Statements };
  while: { condition: Expression; body: Statements };
  await: { condition: Expression };
  assert: { condition: Expression };
  print: { value: Expression };
  skip: object;
  goto: { target: string };
  /** `call P(); return` and `call P(); goto L` are one jump. */
  call: { procedure: string; arguments: readonly Expression[]; next: StatementOf<'return' | 'goto'> | undefined };
  return: object;
  macro: { name: string; arguments: readonly Expression[] };
}

export interface Target {
  readonly at: Span;
  readonly name: string;
  /** As in an EXCEPT: [a].b is [[a], ["b"]]. */
  readonly path: readonly (readonly Expression[])[];
  readonly value: Expression;
}

/** The lists of statements directly inside another statement. */
export function innerBodies(statement: Statement): readonly (readonly Statement[])[] {
  const bodies: Statements[] = [];
  withInnerBodies(statement, (body) => {
    bodies.push(body);
    return body;
  });
  return bodies;
}

/** All statements of a list, including nested statements, in source order. */
export function allStatements(statements: Statements): Statement[] {
  return statements.flatMap((each) => [each, ...allStatements(innerBodies(each).flat())]);
}

export function labelsIn(statements: Statements): Label[] {
  return allStatements(statements).flatMap(({ label }) => label ?? []);
}

/** Copies a statement, mapping its nested statement lists. */
export function withInnerBodies(
  statement: Statement,
  change: (body: readonly Statement[]) => readonly Statement[],
): Statement {
  switch (statement.kind) {
    case 'if':
      return { ...statement, whenTrue: change(statement.whenTrue), whenFalse: change(statement.whenFalse) };
    case 'either':
      return { ...statement, branches: statement.branches.map((each) => change(each)) };
    case 'with':
    case 'while':
      return { ...statement, body: change(statement.body) };
    default:
      return statement;
  }
}
