/** Resolves definitions in order: a name is in scope after its definition or its RECURSIVE declaration. */

import { closestName } from '../../../kernel/closest-name.ts';
import type {
  Constant,
  Definition,
  Expression,
  Instance,
  Let,
  RecursiveDeclaration,
  Variable,
} from '../syntax/syntax-tree.ts';
import { Instantiation } from './instantiate.ts';
import { levelName, STATE, TEMPORAL } from './levels.ts';
import { aritiesOf, resolveArgument } from './resolve-name.ts';
import { checkUndefined, type ResolverContext, withDefinition, withNames } from './resolver-context.ts';
import type { Entry, InstanceEntry, ResolvedModule } from './scope.ts';

/** Resolves the definitions of a LET, then its body. */
export function resolveDefinitions(context: ResolverContext, expression: Let, resolveBody: () => number): number {
  const { definitions, instances, recursive } = expression;
  const units = [...definitions, ...instances, ...recursive].sort((a, b) => a.at.start - b.at.start);
  const previous: (readonly [string, Entry | undefined])[] = [];
  for (const unit of units) {
    const { name } = unit;
    if (name !== undefined) previous.unshift([name, context.scope.find(name)]);
    if (unit.kind === 'recursive') declareRecursive(context, unit, definitions);
    else if (unit.kind === 'definition') resolveDefinition(context, unit);
    else resolveNamedInstance(context, unit, (copy) => definitions.push(copy));
  }
  const level = resolveBody();
  context.scope.restore(previous);
  return level;
}

/** Binds the name to its definition further down. */
export function declareRecursive(
  context: ResolverContext,
  declaration: RecursiveDeclaration,
  definitions: readonly { readonly kind: string }[],
): void {
  const { name, arity, at } = declaration;
  const definition = definitions.find((each): each is Definition => {
    const candidate = each as Definition;
    return candidate.kind === 'definition' && candidate.name === name && candidate.at.start > at.start;
  });
  if (definition?.parameters.length !== arity) {
    context.problems.push({
      at,
      message:
        definition === undefined
          ? `"${name}" is never defined`
          : `"${name}" is defined with a different number of parameters`,
      expected: `a definition of ${name} with ${arity} parameters further below`,
    });
  } else if (checkUndefined(context, declaration)) {
    // The body is not resolved yet, so assume that it depends on constants or variables.
    context.instances.open.add(definition);
    context.scope.set(name, definition);
  }
}

export function resolveDefinition(context: ResolverContext, definition: Definition): void {
  const { name, parameters, body, isFunction } = definition;
  const isNew = context.scope.find(name) !== definition && checkUndefined(context, definition);
  if (isNew && isFunction) context.scope.set(name, definition);
  withDefinition(context, definition, () => {
    definition.level = levelName(withNames(context, parameters, () => context.resolveExpression(body, TEMPORAL)));
  });
  if (isNew) context.scope.set(name, definition);
}

/** I(x) == INSTANCE M WITH a <- e. */
export function resolveNamedInstance(
  context: ResolverContext,
  instance: Instance,
  onCopy: (copy: Definition) => void,
): void {
  const entry = resolveInstance(context, instance, onCopy);
  if (entry === undefined || instance.name === undefined) return;
  if (checkUndefined(context, { name: instance.name, at: instance.at })) context.scope.set(instance.name, entry);
}

export function resolveInstance(
  context: ResolverContext,
  instance: Instance,
  onCopy: (copy: Definition) => void,
): InstanceEntry | undefined {
  const module = context.loadModule(instance.module.name, instance.module.at);
  if (module === undefined) return undefined;
  const { parameters, name } = instance;
  const values = withNames(context, parameters, () => resolveSubstitutions(context, instance, module));
  const prefix = name === undefined ? '' : `${name}!`;
  const instantiation = new Instantiation(prefix, parameters, values, context.instances, onCopy);
  return { kind: 'instance', instance, module, instantiations: [instantiation] };
}

/** Maps each constant and variable of the module to its WITH expression, or else to the same name in this scope. */
function resolveSubstitutions(
  context: ResolverContext,
  { module: { at }, substitutions }: Instance,
  module: ResolvedModule,
): Map<Constant | Variable, Expression> {
  const values = new Map<Constant | Variable, Expression>();
  // A module without variables accepts substitutions of any level.
  const highest = module.declared.some(({ kind }) => kind === 'variable') ? STATE : TEMPORAL;
  for (const { name, value, at: span } of substitutions) {
    const declared = module.declared.find((each) => each.name === name);
    if (declared !== undefined) {
      resolveArgument(context, value, aritiesOf(declared).length, highest);
      values.set(declared, value);
      continue;
    }
    const names = module.declared.map((each) => each.name);
    const closest = closestName(name, names);
    context.problems.push({
      at: span,
      message: `"${name}" is neither a constant nor a variable of ${module.name}`,
      ...(closest === undefined ? {} : { nextStep: `Did you mean ${closest}?` }),
    });
  }
  for (const declared of module.declared) {
    if (values.has(declared)) continue;
    const { name } = declared;
    const implicit = context.scope.find(name);
    if (implicit !== undefined && implicit.kind !== 'instance') {
      values.set(declared, { kind: 'name', at, name, arguments: [], path: [], to: implicit });
    } else {
      context.problems.push({
        at,
        message: `missing substitution for the ${declared.kind} "${name}" of ${module.name}`,
        expected: `WITH ${name} <- expression, or a constant or variable of the same name here`,
      });
    }
  }
  return values;
}
