/** Links modules: each once, after those that it extends, unit by unit. */
import { builtInOperators } from '../modules/built-in.ts';
import { isStandard } from '../modules/library.ts';
import type { ModuleSource } from '../modules/module-source.ts';
import { nameNode } from '../syntax/nodes.ts';
import type { Problem } from '../syntax/problem.ts';
import type { Place } from '../syntax/source.ts';
import type { Assumption, Constant, Module, Theorem, Unit, Variable } from '../syntax/syntax-tree.ts';
import type { Instances } from './instantiate.ts';
import { CONSTANT, definitionNamed, TEMPORAL } from './levels.ts';
import { declareRecursive, linkDefinition, linkInstance, linkNamedInstance } from './link-definitions.ts';
import { linkExpression } from './link-expression.ts';
import { isFree, type Linking } from './linking.ts';
import { type Entry, type LinkedModule, Scope } from './scope.ts';

/** A module while its units are being linked. */
interface Building {
  readonly linking: Linking;
  readonly exports: Map<string, Entry>;
  readonly declared: (Constant | Variable)[];
  readonly assumptions: Assumption[];
  readonly nested: Map<string, LinkedModule>;
}

export class ModuleLinker {
  readonly problems: Problem[];
  readonly #source: ModuleSource;
  readonly instances: Instances = { open: new Set(), originals: new Map() };
  /** Modules that were found by name. */
  readonly #linked = new Map<string, LinkedModule>();
  /** The same with the root module and nested modules. */
  readonly #all = new Map<string, LinkedModule>();
  /** Modules that are being linked, each imported by the one before. */
  readonly #importing: string[] = [];

  constructor(source: ModuleSource, problems: Problem[]) {
    this.#source = source;
    this.problems = problems;
  }

  /** `importedAs` is the name that others find it by; `outer` is the module around a nested one, whose names it sees. */
  link(
    module: Module,
    importedAs: string,
    outer?: Building,
  ): { readonly module: LinkedModule; readonly linking: Linking } {
    const nested = new Map(outer?.nested);
    const linking: Linking = {
      module,
      scope: new Scope(outer?.linking.scope),
      problems: this.problems,
      unread: this.#source.unread,
      instances: this.instances,
      parameters: outer?.linking.parameters ?? new Map(),
      moduleNamed: (name, at) => nested.get(name) ?? this.#moduleNamed(name, at),
      resolveExpression: (expression, limit) => linkExpression(linking, expression, limit),
      isOpen: false,
      isInUpdate: false,
      isUnderEnabled: false,
    };
    const building: Building = { linking, exports: new Map(), declared: [], assumptions: [], nested };
    this.#importing.push(importedAs);
    for (const { name, at } of module.extends) {
      const extended = linking.moduleNamed(name, at);
      if (extended !== undefined) extend(building, extended);
    }
    for (const [name, operator] of builtInOperators(module.name)) include(building, name, operator);
    for (const unit of module.units) this.#linkUnit(building, unit);
    const { exports, declared, assumptions } = building;
    this.#importing.pop();
    const linked = { name: module.name, exports, declared, assumptions, scope: linking.scope };
    this.#all.set(module.name, linked);
    return { module: linked, linking };
  }

  /** A module that is part of the specification, or a standard module. */
  moduleInUse(name: string, at: Place): LinkedModule | undefined {
    return (
      this.#linked.get(name) ?? this.#all.get(name) ?? (isStandard(name) ? this.#moduleNamed(name, at) : undefined)
    );
  }

  #moduleNamed(name: string, at: Place): LinkedModule | undefined {
    const known = this.#linked.get(name);
    if (known !== undefined) return known;
    const start = this.#importing.indexOf(name);
    if (start >= 0) {
      const cycle = [...this.#importing.slice(start), name].join(' -> ');
      const expected = 'no module that extends or instantiates itself, directly or through others';
      this.problems.push({ at, message: `the modules import each other in a cycle: ${cycle}`, expected });
      return undefined;
    }
    const module = this.#source.find(name, at);
    if (module === undefined) return undefined;
    const linked = this.link(module, name).module;
    this.#linked.set(name, linked);
    return linked;
  }

  #linkUnit(building: Building, unit: Unit): void {
    const { linking, exports, declared, assumptions, nested } = building;
    switch (unit.kind) {
      case 'constant':
      case 'variable':
        if (!isFree(linking, unit)) return;
        declared.push(unit);
        include(building, unit.name, unit);
        return;
      case 'recursive':
        declareRecursive(linking, unit, linking.module.units);
        return;
      case 'definition':
        if (builtInOperators(linking.module.name).has(unit.name)) return;
        linkDefinition(linking, unit);
        if (!unit.local) exports.set(unit.name, unit);
        return;
      case 'instance':
        linkInstanceUnit(building, unit);
        return;
      case 'assumption':
        linkExpression(linking, unit.body, CONSTANT);
        assumptions.push(unit);
        nameStatement(building, unit);
        return;
      case 'theorem':
        if (unit.body !== undefined) linkExpression(linking, unit.body, TEMPORAL);
        nameStatement(building, unit);
        return;
      case 'module':
        nested.set(
          unit.module.name,
          this.link(unit.module, `${linking.module.name}!${unit.module.name}`, building).module,
        );
    }
  }
}

/** ASSUME Name == P: other statements may use the name for P. */
function nameStatement(building: Building, { name, at, body }: Assumption | Theorem): void {
  const { linking } = building;
  if (name === undefined || !isFree(linking, { name, at })) return;
  const definition = definitionNamed(name, body ?? nameNode(at, name));
  linking.instances.open.add(definition);
  include(building, name, definition);
}

function include({ linking, exports }: Building, name: string, entry: Entry): void {
  linking.scope.set(name, entry);
  exports.set(name, entry);
}

/** Where two modules define one name, the first counts, as in TLC. */
function extend(building: Building, extended: LinkedModule): void {
  for (const [name, entry] of extended.exports) {
    if (building.linking.scope.find(name) === undefined) include(building, name, entry);
  }
  for (const each of extended.declared) if (!building.declared.includes(each)) building.declared.push(each);
  for (const each of extended.assumptions) if (!building.assumptions.includes(each)) building.assumptions.push(each);
}

/** INSTANCE M brings the operators of M under their own names; I == INSTANCE M, as I!Op. */
function linkInstanceUnit(building: Building, unit: Extract<Unit, { kind: 'instance' }>): void {
  const { linking, exports } = building;
  const { name, local } = unit;
  if (name !== undefined) {
    linkNamedInstance(linking, unit, () => undefined);
    const entry = linking.scope.find(name);
    if (entry !== undefined && !local) exports.set(name, entry);
    return;
  }
  const instance = linkInstance(linking, unit, () => undefined);
  if (instance === undefined) return;
  for (const [exported, entry] of instance.module.exports) {
    const here = throughInstance(entry, instance.instantiations);
    if (here === undefined || linking.scope.find(exported) !== undefined) continue;
    linking.scope.set(exported, here);
    if (!local) exports.set(exported, here);
  }
}

/** Constants and variables of the module have been replaced, so they are not to be seen. */
function throughInstance(entry: Entry, [instantiation, ...rest]: LinkedModuleInstantiations): Entry | undefined {
  if (entry.kind === 'constant' || entry.kind === 'variable') return undefined;
  if (instantiation === undefined) return entry;
  if (entry.kind === 'definition') return throughInstance(instantiation.definition(entry), rest);
  if (entry.kind !== 'instance') return entry;
  return { ...entry, instantiations: [...entry.instantiations, instantiation, ...rest] };
}

type LinkedModuleInstantiations = Extract<Entry, { kind: 'instance' }>['instantiations'];
