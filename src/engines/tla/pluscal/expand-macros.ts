/** Inlines macro calls, substituting the arguments for the parameters. */

import { childrenOf } from '../syntax/children.ts';
import { ProblemError } from '../syntax/problem.ts';
import type { Span } from '../syntax/source.ts';
import type { Expression } from '../syntax/syntax-tree.ts';
import {
  type Algorithm,
  allStatements,
  type Macro,
  type Statement,
  type StatementOf,
  type Target,
  withInnerBodies,
} from './algorithm.ts';
import { boundNames } from './bound-names.ts';
import { mapExpressions, replaceNames } from './map-expressions.ts';

/** Maximum number of statements and expression nodes that expansion may add. Nested macros can grow exponentially. */
const SIZE_MAX = 200_000;

interface Expansion {
  readonly macros: Map<string, Macro>;
  /** The number of nodes added so far. */
  size: number;
  /** Memoized expression sizes, because arguments are shared between their uses. */
  readonly sizes: Map<Expression, number>;
}

export function expandMacros(algorithm: Algorithm): Algorithm {
  const expansion: Expansion = { macros: new Map(), size: 0, sizes: new Map() };
  const expanded = <T extends { readonly body: readonly Statement[] }>(part: T): T => ({
    ...part,
    body: expand(expansion, part.body),
  });
  // A macro may call only earlier macros.
  for (const macro of algorithm.macros) expansion.macros.set(macro.name, expanded(withoutCapture(expansion, macro)));
  const { procedures, processes } = algorithm;
  return { ...expanded(algorithm), procedures: procedures.map(expanded), processes: processes.map(expanded) };
}

/** Renames the parameters that a called macro binds too, so that an argument is not substituted for the bound name. */
function withoutCapture({ macros }: Expansion, macro: Macro): Macro {
  const boundInBody = boundNames(macro.body);
  const rebound = macro.parameters.find((name) => boundInBody.has(name));
  if (rebound !== undefined)
    throw new ProblemError({
      at: macro.at,
      message: `the macro "${macro.name}" binds the name of its parameter "${rebound}" again`,
      expected: 'different names for the parameter and the bound variable',
    });
  const called = allStatements(macro.body).flatMap((each) =>
    each.kind === 'macro' ? (macros.get(each.name)?.body ?? []) : [],
  );
  const bound = boundNames(called);
  // No identifier contains a space.
  const fresh = (name: string): string =>
    bound.has(name) && macro.parameters.includes(name) ? `${name} of ${macro.name}` : name;
  const body = mapExpressions(
    macro.body,
    (expression) => replaceNames(expression, (name) => ({ ...name, name: fresh(name.name) })),
    (target) => ({ ...target, name: fresh(target.name) }),
  );
  return { ...macro, parameters: macro.parameters.map(fresh), body };
}

function expand(expansion: Expansion, statements: readonly Statement[]): Statement[] {
  return statements.flatMap((statement) => {
    if (statement.kind !== 'macro') return [withInnerBodies(statement, (body) => expand(expansion, body))];
    const [first, ...others] = bodyOf(expansion, statement);
    if (first === undefined) return [];
    return [{ ...first, label: statement.label ?? first.label }, ...others];
  });
}

function grow(expansion: Expansion, at: Span, size: number): void {
  expansion.size += size;
  if (expansion.size <= SIZE_MAX) return;
  throw new ProblemError({
    at,
    message: 'the algorithm is too large after macro expansion',
    expected: 'procedures, or fewer calls',
  });
}

function sizeOf(expression: Expression, sizes: Map<Expression, number>): number {
  const size = sizes.get(expression) ?? childrenOf(expression).reduce((sum, part) => sum + sizeOf(part, sizes), 1);
  sizes.set(expression, size);
  return size;
}

function bodyOf(expansion: Expansion, call: StatementOf<'macro'>): readonly Statement[] {
  const { macros, sizes } = expansion;
  const macro = macros.get(call.name);
  if (macro === undefined) {
    throw new ProblemError({
      at: call.at,
      message: `the macro "${call.name}" is not defined`,
      expected: [...macros.keys()].join(', ') || 'a macro that is defined above',
      nextStep: 'A procedure is called with "call".',
    });
  }
  const { parameters, body } = macro;
  if (parameters.length !== call.arguments.length) {
    throw new ProblemError({
      at: call.at,
      message: `"${call.name}" is used with ${call.arguments.length} arguments`,
      expected: `${parameters.length} arguments`,
    });
  }
  const values = new Map(parameters.map((name, index) => [name, call.arguments[index] as Expression]));
  const substitute = (expression: Expression): Expression => {
    const substituted = replaceNames(expression, (name) => values.get(name.name));
    grow(expansion, call.at, sizeOf(substituted, sizes));
    return substituted;
  };
  grow(expansion, call.at, allStatements(body).length);
  return mapExpressions(body, substitute, (target) => substituteTarget(target, values));
}

/** In `v := v + 1`, the argument for v may be a variable or a component such as x[i]. */
function substituteTarget(target: Target, values: ReadonlyMap<string, Expression>): Target {
  const value = values.get(target.name);
  if (value === undefined) return target;
  const path = [...target.path];
  let variable = value;
  while (variable.kind === 'apply' || variable.kind === 'field') {
    if (variable.kind === 'apply') path.unshift(variable.arguments);
    else path.unshift([{ kind: 'string', at: variable.at, value: variable.name }]);
    variable = variable.kind === 'apply' ? variable.function : variable.record;
  }
  if (variable.kind === 'name' && variable.arguments.length === 0) return { ...target, name: variable.name, path };
  throw new ProblemError({
    at: value.at,
    message: `the macro assigns to "${target.name}", but the argument is not a variable`,
    expected: 'a variable',
  });
}
