/** Definitions in order: a name can be used behind its definition, or behind RECURSIVE. */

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
import { levelNamed, STATE, TEMPORAL } from './levels.ts';
import { aritiesOf, linkArgument } from './link-name.ts';
import { isFree, type Linking, withDefinition, withNames } from './linking.ts';
import type { Entry, InstanceEntry, LinkedModule } from './scope.ts';

/** The definitions of a LET, and then what may use them. */
export function linkDefinitions(linking: Linking, expression: Let, linkBody: () => number): number {
  const { definitions, instances, recursive } = expression;
  const units = [...definitions, ...instances, ...recursive].sort((a, b) => a.at.start - b.at.start);
  const earlier: (readonly [string, Entry | undefined])[] = [];
  for (const unit of units) {
    const { name } = unit;
    if (name !== undefined) earlier.unshift([name, linking.scope.find(name)]);
    if (unit.kind === 'recursive') declareRecursive(linking, unit, definitions);
    else if (unit.kind === 'definition') linkDefinition(linking, unit);
    else linkNamedInstance(linking, unit, (copy) => definitions.push(copy));
  }
  const level = linkBody();
  linking.scope.restore(earlier);
  return level;
}

/** Lets the name lead to the definition that follows. */
export function declareRecursive(
  linking: Linking,
  declaration: RecursiveDeclaration,
  definitions: readonly { readonly kind: string }[],
): void {
  const { name, arity, at } = declaration;
  const definition = definitions.find((each): each is Definition => {
    const candidate = each as Definition;
    return candidate.kind === 'definition' && candidate.name === name && candidate.at.start > at.start;
  });
  if (definition?.parameters.length !== arity) {
    linking.problems.push({
      at,
      message:
        definition === undefined
          ? `"${name}" is never defined`
          : `"${name}" is defined with another number of parameters`,
      expected: `a definition of ${name} with ${arity} parameters further below`,
    });
  } else if (isFree(linking, declaration)) {
    // Nobody knows yet what its body depends on.
    linking.instances.open.add(definition);
    linking.scope.set(name, definition);
  }
}

export function linkDefinition(linking: Linking, definition: Definition): void {
  const { name, parameters, body, isFunction } = definition;
  const isNew = linking.scope.find(name) !== definition && isFree(linking, definition);
  if (isNew && isFunction) linking.scope.set(name, definition);
  withDefinition(linking, definition, () => {
    definition.level = levelNamed(withNames(linking, parameters, () => linking.resolveExpression(body, TEMPORAL)));
  });
  if (isNew) linking.scope.set(name, definition);
}

/** I(x) == INSTANCE M WITH a <- e. */
export function linkNamedInstance(linking: Linking, instance: Instance, onCopy: (copy: Definition) => void): void {
  const entry = linkInstance(linking, instance, onCopy);
  if (entry === undefined || instance.name === undefined) return;
  if (isFree(linking, { name: instance.name, at: instance.at })) linking.scope.set(instance.name, entry);
}

export function linkInstance(
  linking: Linking,
  instance: Instance,
  onCopy: (copy: Definition) => void,
): InstanceEntry | undefined {
  const module = linking.moduleNamed(instance.module.name, instance.module.at);
  if (module === undefined) return undefined;
  const { parameters, name } = instance;
  const values = withNames(linking, parameters, () => linkSubstitutions(linking, instance, module));
  const prefix = name === undefined ? '' : `${name}!`;
  const instantiation = new Instantiation(prefix, parameters, values, linking.instances, onCopy);
  return { kind: 'instance', instance, module, instantiations: [instantiation] };
}

/** What each constant and variable of the module becomes: what WITH says, or else what has the same name here. */
function linkSubstitutions(
  linking: Linking,
  { module: { at }, substitutions }: Instance,
  module: LinkedModule,
): Map<Constant | Variable, Expression> {
  const values = new Map<Constant | Variable, Expression>();
  // Into a module without variables, anything may be put.
  const highest = module.declared.some(({ kind }) => kind === 'variable') ? STATE : TEMPORAL;
  for (const { name, value, at: place } of substitutions) {
    const declared = module.declared.find((each) => each.name === name);
    if (declared !== undefined) {
      linkArgument(linking, value, aritiesOf(declared).length, highest);
      values.set(declared, value);
      continue;
    }
    const names = module.declared.map((each) => each.name);
    const closest = closestName(name, names);
    linking.problems.push({
      at: place,
      message: `"${name}" is neither a constant nor a variable of ${module.name}`,
      ...(closest === undefined ? {} : { nextStep: `Did you mean ${closest}?` }),
    });
  }
  for (const declared of module.declared) {
    if (values.has(declared)) continue;
    const { name } = declared;
    const same = linking.scope.find(name);
    if (same !== undefined && same.kind !== 'instance') {
      values.set(declared, { kind: 'name', at, name, arguments: [], path: [], to: same });
    } else {
      linking.problems.push({
        at,
        message: `nothing stands for the ${declared.kind} "${name}" of ${module.name}`,
        expected: `WITH ${name} <- expression, or a constant or variable of the same name here`,
      });
    }
  }
  return values;
}
