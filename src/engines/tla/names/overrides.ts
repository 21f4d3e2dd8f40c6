/**
 * The CONSTANT section of a configuration: constant values and definition overrides. As in TLC, an override replaces a
 * definition wherever it is used; `Op <- [M] Other` only selects the module in which Op is looked up.
 * `I!Op <- Other` replaces only the references that are spelled I!Op.
 */

import { closestName, isMisspelling } from '../../../kernel/closest-name.ts';
import { arg, text } from '../../../kernel/text.ts';
import type { Configuration, Setting } from '../configuration/configuration.ts';
import { builtInOperators } from '../modules/built-in.ts';
import { isStandard } from '../modules/library.ts';
import { childrenOf } from '../syntax/children.ts';
import type { Problem } from '../syntax/problem.ts';
import { textAt } from '../syntax/source.ts';
import type { Constant, Declaration, Expression, ModelValue, Name, Parameter } from '../syntax/syntax-tree.ts';
import { STATE, syntheticDefinition, TEMPORAL } from './levels.ts';
import type { ModuleResolver } from './resolve-module.ts';
import { aritiesOf, resolveArgument } from './resolve-name.ts';
import type { ResolverContext } from './resolver-context.ts';
import type { Entry, ResolvedModule, Scope } from './scope.ts';
import { namesBoundBy } from './subexpression.ts';

interface Override {
  readonly setting: Setting;
  readonly to: Declaration;
  isUsed: boolean;
}

export class Overrides {
  /** Warnings for settings that have no effect. */
  readonly warnings: Problem[] = [];
  readonly #overrides = new Map<Declaration, Override>();
  /** The settings of I!Op, by that name. `key` is a copy of the definition, so that other references do not match. */
  readonly #qualified = new Map<string, { readonly original: Declaration; readonly key: Declaration }>();
  /** Constants that need no setting. */
  readonly #defaults = new Map<Declaration, Declaration>();
  readonly #modelValues = new Map<string, ModelValue>();
  readonly #resolver: ModuleResolver;
  readonly #context: ResolverContext;
  readonly #root: ResolvedModule;

  /** Resolves the settings in the scope of the root module. Errors are added to `context.problems`. */
  constructor(resolver: ModuleResolver, context: ResolverContext, root: ResolvedModule, { constants }: Configuration) {
    this.#resolver = resolver;
    this.#context = context;
    this.#root = root;
    const unknown: Setting[] = [];
    for (const setting of constants) {
      // TLC accepts a value for an unknown name, and configurations that serve several modules rely on that.
      if (
        isFileValue(setting) &&
        setting.module === undefined &&
        findQualified(context.scope, setting.name) === undefined
      )
        unknown.push(setting);
      else this.#add(setting);
    }
    for (const setting of unknown) this.#warnUnknown(setting);
    for (const [replaced, { setting }] of this.#overrides) this.#rejectCycle(replaced, setting);
  }

  /** The declaration that a resolved name refers to after all overrides. Marks those overrides as used. */
  resolve({ to, path, name }: Pick<Name, 'to' | 'path'> & { readonly name?: string }): Declaration | undefined {
    if (to === undefined) return undefined;
    const qualified =
      path.length === 0 ? undefined : this.#qualified.get([...path.map((step) => step.name), name].join('!'));
    if (qualified?.original === this.#originalOf(to)) return this.resolve({ to: qualified.key, path: [] });
    const override = this.#overrideOf(to);
    // I!Op is not the root module's Op, so an override can be defined in terms of it.
    if (override === undefined || (path.length > 0 && override.setting.module === undefined))
      return this.#defaults.get(to) ?? to;
    override.isUsed = true;
    return this.resolve({ to: override.to, path: pathOf(override.setting) });
  }

  /** Call this after finalizing the checked formulas and before finalizing any other definition. */
  checkUses(): void {
    for (const [replaced, { setting, to, isUsed }] of this.#overrides) {
      const { name, at } = setting;
      // A declared constant must be set, whether or not it is used.
      if (!isUsed && replaced.kind !== 'constant')
        this.warnings.push({
          at,
          message: `the override of ${name} has no effect, because nothing that is checked uses ${name}`,
        });
      if (isUsed && to.kind === 'definition' && to.isRecursive && to.parameters.length === 0 && !to.isFunction)
        this.#context.problems.push({
          at,
          message: `the replacement of ${name} is defined in terms of itself once ${name} is replaced everywhere`,
          expected: `a replacement that does not use ${name}`,
        });
    }
  }

  #overrideOf(to: Declaration): Override | undefined {
    return this.#overrides.get(to) ?? this.#overrides.get(this.#originalOf(to));
  }

  #originalOf(to: Declaration): Declaration {
    return (to.kind === 'definition' ? this.#resolver.instances.originals.get(to) : undefined) ?? to;
  }

  #add(setting: Setting): void {
    const replaced = this.#findReplaced(setting);
    if (replaced === undefined) return;
    const { name, kind } = setting;
    if (kind === 'value') this.#setModelValues(setting, setting.value);
    const value = asOperator(setting.value, aritiesOf(replaced));
    resolveArgument(this.#context, value, aritiesOf(replaced).length, kind === 'value' ? STATE : TEMPORAL);
    const earlier = this.#overrides.get(replaced);
    if (earlier !== undefined)
      this.warnings.push({
        at: earlier.setting.at,
        message: `${name} is set twice, so the first setting is ignored`,
        ...(textAt(earlier.setting.value.at) !== textAt(value.at) && { remedy: `keep one value for ${name}` }),
      });
    this.#overrides.set(replaced, { setting, to: declarationOf(name, value), isUsed: false });
  }

  #findReplaced(setting: Setting): Declaration | undefined {
    const { name, module, at } = setting;
    const reject = (problem: Omit<Problem, 'at'>): undefined => void this.#context.problems.push({ at, ...problem });
    const scope = module === undefined ? this.#context.scope : this.#resolver.findImported(module, at)?.scope;
    if (scope === undefined)
      return reject({
        message: `the override of ${name} names the module ${module}, which the specification does not use`,
        expected: 'a module that is extended or instantiated',
      });
    // TLC's standard modules import Naturals; ours are built in.
    const imported = module !== undefined && isStandard(module) ? builtInOperators('Naturals').get(name) : undefined;
    const entry: Entry | undefined = findQualified(scope, name) ?? imported;
    const expected = 'a constant of the specification, or an operator';
    if (entry === undefined) {
      const closest = closestName(name, [...scope.names()]);
      const message = `"${name}" is not defined${module === undefined ? '' : ` in ${module}`}`;
      return reject({ message, expected, ...(closest !== undefined && { nextStep: `Did you mean ${closest}?` }) });
    }
    if (entry.kind === 'instance' || entry.kind === 'variable')
      return reject({
        message: `"${name}" is ${entry.kind === 'instance' ? 'an instance' : 'a variable'}, not a constant`,
        expected,
      });
    if (entry.kind === 'constant' && !this.#root.declared.includes(entry))
      return reject({
        message: `the constant ${name} ${module === undefined ? '' : `of ${module} `}cannot be set, because INSTANCE substitutes it`,
        nextStep: `Change the substitution: INSTANCE ${module ?? '…'} WITH ${name.split('!').at(-1)} <- ….`,
      });
    if (/\w!/.test(name)) {
      const qualified = this.#qualified.get(name) ?? { original: this.#originalOf(entry), key: { ...entry } };
      this.#qualified.set(name, qualified);
      return qualified.key;
    }
    return module === undefined ? entry : this.#originalOf(entry);
  }

  /**
   * Resolves the names in {s1, s2} to model values. In a tool argument, only undefined names and the name being set
   * (NULL = NULL) are model values.
   */
  #setModelValues(setting: Setting, expression: Expression, bound: readonly string[] = []): void {
    if (
      expression.kind === 'name' &&
      expression.arguments.length + expression.path.length === 0 &&
      !bound.includes(expression.name)
    ) {
      const { name } = expression;
      const entry = this.#context.scope.find(name);
      const isItself = name === setting.name && (entry?.kind === 'constant' || expression === setting.value);
      if (isFileValue(setting) || entry === undefined || isItself) {
        const modelValue: ModelValue = this.#modelValues.get(name) ?? { kind: 'model-value', name };
        this.#modelValues.set(name, modelValue);
        expression.to = modelValue;
      }
    }
    const inner = [...bound, ...namesBoundBy(expression)];
    for (const part of childrenOf(expression)) this.#setModelValues(setting, part, inner);
  }

  #warnUnknown({ name, value, at }: Setting): void {
    // s1 = s1 declares a model value that another setting uses.
    if (value.kind === 'name' && value.name === name && this.#modelValues.has(name)) return;
    const closest = closestName(name, [...this.#context.scope.names()]);
    // Any short name is close to an operator such as +.
    const hint = closest === undefined || name.length < 3 ? '' : ` (did you mean ${closest}?)`;
    const message = `the value of ${name} is ignored, because the specification has no such name${hint}`;
    // A leftover from another model is harmless, but a misspelled name leaves the intended one as it was.
    const isTypo = closest !== undefined && hint !== '' && isMisspelling(name, [closest]);
    this.warnings.push({ at, message, ...(isTypo && { remedy: `correct the name ${name}, or remove the setting` }) });
  }

  #rejectCycle(replaced: Declaration, setting: Setting): void {
    const chain: Override[] = [];
    for (let each = this.#overrideOf(replaced); each !== undefined; each = this.#overrideOf(each.to)) {
      if (chain.includes(each)) {
        const names = [...chain, each].map((override) => override.setting.name).join(' <- ');
        const message = `the overrides form a cycle: ${names}`;
        this.#context.problems.push({ at: setting.at, message, expected: 'a replacement with a different name' });
        this.#overrides.delete(replaced);
        return;
      }
      chain.push(each);
      if (pathOf(each.setting).length > 0 && this.#overrideOf(each.to)?.setting.module === undefined) return;
    }
  }

  /** Reports the constants that have no value. */
  requireValues(): void {
    const missing: Constant[] = [];
    for (const constant of this.#root.declared) {
      if (constant.kind === 'variable' || this.#overrides.has(constant)) continue;
      // The PlusCal translation declares this constant for uninitialized variables.
      if (constant.name === 'defaultInitValue')
        this.#defaults.set(constant, { kind: 'model-value', name: constant.name });
      else missing.push(constant);
    }
    const [first] = missing;
    if (first !== undefined)
      this.#context.problems.push({ ...missingValues(first, missing), kind: 'missing_constant' });
  }
}

/** Finds Op, or I!J!Op through the instances I and J. */
function findQualified(scope: Scope, name: string): Entry | undefined {
  const [first = name, ...others] = name.split(/(?<=\w)!/);
  let entry = scope.find(first);
  for (const step of others) entry = entry?.kind === 'instance' ? entry.module.exports.get(step) : undefined;
  return entry;
}

/** A value that replaces an operator, as in Crash <- FALSE, is its result for all arguments. */
function asOperator(value: Expression, arities: readonly number[]): Expression {
  const isOperator =
    value.kind === 'lambda' ||
    (value.kind === 'name' && value.arguments.length === 0 && value.to?.kind !== 'model-value');
  if (arities.length === 0 || isOperator) return value;
  const { at } = value;
  const parameters = arities.map(
    (arity, index): Parameter => ({ kind: 'parameter', at, name: `argument ${index}`, arity }),
  );
  return { kind: 'lambda', at, parameters, body: value };
}

/** A setting from a tool argument has no source text other than its value. */
function isFileValue({ at, value, kind }: Setting): boolean {
  return kind === 'value' && at !== value.at;
}

function pathOf({ value }: Setting): Name['path'] {
  return value.kind === 'name' ? value.path : [];
}

/** The declaration that `value` names, or else a new definition with `value` as its body. */
function declarationOf(name: string, value: Expression): Declaration {
  if (value.kind === 'name' && value.arguments.length === 0 && value.to !== undefined) return value.to;
  return value.kind === 'lambda'
    ? syntheticDefinition(name, value.body, value.parameters)
    : syntheticDefinition(name, value);
}

function missingValues({ at, name, arity }: Constant, all: readonly Constant[]): Problem {
  const isSingle = all.length === 1;
  const message = isSingle
    ? `the constant ${name} has no value`
    : `the constants ${all.map((each) => each.name).join(', ')} have no value`;
  if (arity > 0) return { at, message, expected: `${name} <- a definition` };
  return {
    at,
    message,
    expected: `a value for ${isSingle ? 'it' : 'each'}, such as ${name} = 3`,
    nextStep: 'Pass it with the constants, or in a configuration.',
    argumentAdvice: text`To give ${name} a value, set e.g. ${arg('constants', { [name]: '3' })}.`,
  };
}
