/** The state of name resolution within one module. */
import type { Problem } from '../syntax/problem.ts';
import { positionOf, type Span } from '../syntax/source.ts';
import type { Definition, Expression, Module, Parameter } from '../syntax/syntax-tree.ts';
import type { Instances } from './instantiate.ts';
import { CONSTANT, TEMPORAL } from './levels.ts';
import { type Entry, type ResolvedModule, type Scope, spanOfEntry } from './scope.ts';

export interface ResolverContext {
  readonly module: Module;
  readonly scope: Scope;
  readonly problems: Problem[];
  /** Names not to report as undefined, because their definition has a syntax error or they were already reported. */
  readonly unparsed: Set<string>;
  readonly instances: Instances;
  readonly parameters: Map<Parameter, ParameterUse>;
  /** Resolves another module. Reports an error and returns undefined if the module does not exist. */
  readonly loadModule: (name: string, at: Span) => ResolvedModule | undefined;
  /** The resolver's recursive entry point. Returns the level of the expression, which must not exceed `limit`. */
  readonly resolveExpression: (expression: Expression, limit: number) => number;
  /** Whether the current definition depends on a constant or a variable. ENABLED depends on all variables. */
  isOpen: boolean;
  /** Inside the right-hand side of an EXCEPT, where @ is allowed. */
  isInUpdate: boolean;
  /** Inside ENABLED, whose operand does not raise the level of the enclosing expression. */
  isUnderEnabled: boolean;
}

/** Level constraints on a parameter. For example, Op(a) == a' does not accept a primed argument. */
export interface ParameterUse {
  /** The highest level that an argument may have. */
  limit: number;
  /** Whether the argument's level contributes to the level of the operator application. */
  affectsLevel: boolean;
}

const UNUSED: ParameterUse = { limit: TEMPORAL, affectsLevel: false };

/** Assumes the worst case for a parameter of a definition that is not resolved yet. */
export function useOf({ parameters }: ResolverContext, parameter: Parameter): ParameterUse {
  return parameters.get(parameter) ?? { limit: TEMPORAL, affectsLevel: true };
}

interface NamedDeclaration {
  readonly name: string;
  readonly at: Span;
}

/** Runs `resolve` with additional names in scope. The names must not shadow others. */
export function withNames<T extends NamedDeclaration & Entry, Result>(
  context: ResolverContext,
  declared: readonly T[],
  resolve: () => Result,
): Result {
  const { scope, parameters } = context;
  const added = declared.filter(
    (each, index) => checkUndefined(context, each) && checkUnique(context, declared, index),
  );
  const earlier = added.map(({ name }) => [name, scope.find(name)] as const);
  for (const each of added) {
    scope.set(each.name, each);
    if (each.kind === 'parameter') parameters.set(each, { ...UNUSED });
  }
  const result = resolve();
  scope.restore(earlier);
  return result;
}

/** Op(x, x) and \E x, x \in S bind one name twice. */
function checkUnique({ problems }: ResolverContext, declared: readonly NamedDeclaration[], index: number): boolean {
  const { name, at } = declared[index] as NamedDeclaration;
  if (declared.findIndex((each) => each.name === name) === index) return true;
  problems.push({ at, message: `"${name}" is declared twice`, expected: 'a unique name' });
  return false;
}

/** Whether the name is still undefined. Reports an error otherwise. */
export function checkUndefined({ scope, problems }: ResolverContext, { name, at }: NamedDeclaration): boolean {
  const existing = scope.find(name);
  if (existing === undefined) return true;
  const span = spanOfEntry(existing);
  if (span?.source.isLibrary === true && !at.source.isLibrary) return true;
  problems.push({
    at,
    message: `"${name}" is already defined: ${describeEntry(existing, span, at)}`,
    expected: 'a unique name, because TLA+ has no shadowing',
  });
  return false;
}

function describeEntry(entry: Entry, span: Span | undefined, at: Span): string {
  if (entry.kind === 'built-in') return `the operator of ${entry.module}`;
  if (span === undefined) return `the ${entry.kind}`;
  const { line } = positionOf(span);
  return `the ${entry.kind} on line ${line}${span.source === at.source ? '' : ` of ${span.source.name}`}`;
}

/** Resolves the body of a definition and records whether instances must copy it. */
export function withDefinition(context: ResolverContext, definition: Definition, resolve: () => void): void {
  const outer = context.isOpen;
  context.isOpen = false;
  resolve();
  if (context.isOpen) context.instances.open.add(definition);
  context.isOpen ||= outer;
}

export function describeLevel(level: number): string {
  if (level === CONSTANT) return 'a constant';
  return level === 1 ? 'a state expression without primes' : 'an action';
}
