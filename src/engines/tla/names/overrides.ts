/**
 * The CONSTANT section of a configuration: values of constants and overrides of definitions. As in TLC, an override
 * replaces a definition wherever it is used; `Op <- [M] Other` only says in which module to look Op up.
 */
import { closestName } from '../../../kernel/closest-name.ts';
import type { Configuration, Setting } from '../configuration/configuration.ts';
import { builtInOperators } from '../modules/built-in.ts';
import { isStandard } from '../modules/library.ts';
import { partsOf } from '../syntax/parts.ts';
import type { Problem } from '../syntax/problem.ts';
import type { Constant, Declaration, Expression, ModelValue, Name } from '../syntax/syntax-tree.ts';
import { definitionNamed, STATE, TEMPORAL } from './levels.ts';
import type { ModuleLinker } from './link-module.ts';
import { aritiesOf, linkArgument } from './link-name.ts';
import type { Linking } from './linking.ts';
import type { Entry, LinkedModule } from './scope.ts';

interface Override {
  readonly setting: Setting;
  readonly to: Declaration;
  isUsed: boolean;
}

export class Overrides {
  /** Settings without effect. */
  readonly warnings: Problem[] = [];
  readonly #overrides = new Map<Declaration, Override>();
  /** Constants that need no setting. */
  readonly #defaults = new Map<Declaration, Declaration>();
  readonly #modelValues = new Map<string, ModelValue>();
  readonly #linker: ModuleLinker;
  readonly #linking: Linking;
  readonly #root: LinkedModule;

  /** Links the settings at the end of the root module; errors are added to `linking.problems`. */
  constructor(linker: ModuleLinker, linking: Linking, root: LinkedModule, { constants }: Configuration) {
    this.#linker = linker;
    this.#linking = linking;
    this.#root = root;
    const unknown: Setting[] = [];
    for (const setting of constants) {
      // TLC accepts a value for an unknown name, and configurations that serve several modules rely on that.
      if (isFileValue(setting) && setting.module === undefined && linking.scope.find(setting.name) === undefined)
        unknown.push(setting);
      else this.#add(setting);
    }
    for (const setting of unknown) this.#warnOfUnknown(setting);
    for (const [replaced, { setting }] of this.#overrides) this.#refuseCycle(replaced, setting);
    this.#requireValues();
  }

  /** The declaration that a linked name means after all overrides, which are marked as used. */
  resolve({ to, path }: Pick<Name, 'to' | 'path'>): Declaration | undefined {
    if (to === undefined) return undefined;
    const override = this.#overrideOf(to);
    // I!Op is not the root module's Op, so an override can be defined in terms of it.
    if (override === undefined || (path.length > 0 && override.setting.module === undefined))
      return this.#defaults.get(to) ?? to;
    override.isUsed = true;
    return this.resolve({ to: override.to, path: pathOf(override.setting) });
  }

  /** Call this after settling everything that is checked, and before settling anything else. */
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
        this.#linking.problems.push({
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
    return (to.kind === 'definition' ? this.#linker.instances.originals.get(to) : undefined) ?? to;
  }

  #add(setting: Setting): void {
    const replaced = this.#findReplaced(setting);
    if (replaced === undefined) return;
    const { name, value, kind } = setting;
    if (kind === 'value') this.#setModelValues(setting, value);
    linkArgument(this.#linking, value, aritiesOf(replaced).length, kind === 'value' ? STATE : TEMPORAL);
    const earlier = this.#overrides.get(replaced);
    if (earlier !== undefined)
      this.warnings.push({ at: earlier.setting.at, message: `${name} is set twice, so the first setting is ignored` });
    this.#overrides.set(replaced, { setting, to: declarationOf(name, value), isUsed: false });
  }

  #findReplaced(setting: Setting): Declaration | undefined {
    const { name, module, at } = setting;
    const refuse = (problem: Omit<Problem, 'at'>): undefined => void this.#linking.problems.push({ at, ...problem });
    const scope = module === undefined ? this.#linking.scope : this.#linker.moduleInUse(module, at)?.scope;
    if (scope === undefined)
      return refuse({
        message: `the override of ${name} names the module ${module}, which the specification does not use`,
        expected: 'a module that is extended or instantiated',
      });
    // TLC's standard modules import Naturals; ours are built in.
    const imported = module !== undefined && isStandard(module) ? builtInOperators('Naturals').get(name) : undefined;
    const found: Entry | undefined = scope.find(name) ?? imported;
    const expected = 'a constant of the specification, or an operator';
    if (found === undefined) {
      const closest = closestName(name, [...scope.names()]);
      const message = `nothing is called "${name}"${module === undefined ? '' : ` in ${module}`}`;
      return refuse({ message, expected, ...(closest !== undefined && { nextStep: `Did you mean ${closest}?` }) });
    }
    if (found.kind === 'instance' || found.kind === 'variable')
      return refuse({ message: `"${name}" is no constant but the ${found.kind}`, expected });
    if (found.kind === 'constant' && !this.#root.declared.includes(found))
      return refuse({
        message: `the constant ${name} of ${module} cannot be set, because INSTANCE substitutes it`,
        nextStep: `Change the substitution: INSTANCE ${module} WITH ${name} <- ….`,
      });
    return module === undefined ? found : this.#originalOf(found);
  }

  /**
   * Links the names in {s1, s2} to model values. In an argument, only undefined names are model values, and the name
   * that is being set: NULL = NULL.
   */
  #setModelValues(setting: Setting, expression: Expression): void {
    if (expression.kind === 'name' && expression.arguments.length === 0 && expression.path.length === 0) {
      const { name } = expression;
      const meaning = this.#linking.scope.find(name);
      const isItself = name === setting.name && (meaning?.kind === 'constant' || expression === setting.value);
      if (isFileValue(setting) || meaning === undefined || isItself) {
        const modelValue: ModelValue = this.#modelValues.get(name) ?? { kind: 'model-value', name };
        this.#modelValues.set(name, modelValue);
        expression.to = modelValue;
      }
    }
    for (const part of partsOf(expression)) this.#setModelValues(setting, part);
  }

  #warnOfUnknown({ name, value, at }: Setting): void {
    // s1 = s1 declares a model value that another setting uses.
    if (value.kind === 'name' && value.name === name && this.#modelValues.has(name)) return;
    const closest = closestName(name, [...this.#linking.scope.names()]);
    // Any short name is close to an operator such as +.
    const hint = closest === undefined || name.length < 3 ? '' : ` (did you mean ${closest}?)`;
    const message = `the value of ${name} is ignored, because the specification has no such name${hint}`;
    this.warnings.push({ at, message });
  }

  #refuseCycle(replaced: Declaration, setting: Setting): void {
    const chain: Override[] = [];
    for (let each = this.#overrideOf(replaced); each !== undefined; each = this.#overrideOf(each.to)) {
      if (chain.includes(each)) {
        const names = [...chain, each].map((override) => override.setting.name).join(' <- ');
        const message = `the overrides form a cycle: ${names}`;
        this.#linking.problems.push({ at: setting.at, message, expected: 'a replacement with a name of its own' });
        this.#overrides.delete(replaced);
        return;
      }
      chain.push(each);
      if (pathOf(each.setting).length > 0 && this.#overrideOf(each.to)?.setting.module === undefined) return;
    }
  }

  #requireValues(): void {
    const missing: Constant[] = [];
    for (const constant of this.#root.declared) {
      if (constant.kind === 'variable' || this.#overrides.has(constant)) continue;
      // The translation of PlusCal declares it for variables without a value.
      if (constant.name === 'defaultInitValue')
        this.#defaults.set(constant, { kind: 'model-value', name: constant.name });
      else missing.push(constant);
    }
    const [first] = missing;
    if (first !== undefined) this.#linking.problems.push(missingValues(first, missing));
  }
}

/** A setting given as an argument has no text besides its value. */
function isFileValue({ at, value, kind }: Setting): boolean {
  return kind === 'value' && at !== value.at;
}

function pathOf({ value }: Setting): Name['path'] {
  return value.kind === 'name' ? value.path : [];
}

/** The declaration that `value` names, or else a new definition with `value` as its body. */
function declarationOf(name: string, value: Expression): Declaration {
  if (value.kind === 'name' && value.arguments.length === 0 && value.to !== undefined) return value.to;
  return value.kind === 'lambda' ? definitionNamed(name, value.body, value.parameters) : definitionNamed(name, value);
}

function missingValues({ at, name, arity }: Constant, all: readonly Constant[]): Problem {
  const isOne = all.length === 1;
  const message = isOne
    ? `the constant ${name} has no value`
    : `the constants ${all.map((each) => each.name).join(', ')} have no value`;
  if (arity > 0) return { at, message, expected: `${name} <- a definition` };
  return {
    at,
    message,
    expected: `a value for ${isOne ? 'it' : 'each'}, such as ${name} = 3`,
    nextStep: `Give it as constants={"${name}":"3"}, on the command line as --constant ${name}=3, or in a configuration.`,
  };
}
