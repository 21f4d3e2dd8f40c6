/**
 * A temporal formula taken apart: its conjuncts, with the definitions that they are hidden in opened and \A over
 * constant sets written out, e.g. \A p \in Proc : WF_vars(Step(p)) as one formula for each p.
 */
import { bindElement } from '../compile/binders.ts';
import { lookUp, type Machine, type Names, type Scope } from '../compile/machine.ts';
import { meaningOf, withDefinitions } from '../compile/references.ts';
import type { Specification } from '../names/specification.ts';
import { nameOf } from '../syntax/nodes.ts';
import type { Definition, Expression, Quantified } from '../syntax/syntax-tree.ts';
import { requireFinite } from '../values/sets.ts';
import { ValueError } from '../values/value-error.ts';

export interface Part {
  readonly expression: Expression;
  readonly names: Names | undefined;
  /** Arguments and definitions that are to be evaluated anew each time. */
  readonly lazySlots: readonly number[];
}

export function conjunctsOf(machine: Machine, part: Part, scope: Scope): readonly Part[] {
  const opened = open(machine, part, scope);
  const { expression } = opened;
  if (expression.kind === 'and')
    return expression.items.flatMap((item) => conjunctsOf(machine, { ...opened, expression: item }, scope));
  if (expression.kind === 'quantified' && expression.quantifier === '\\A' && isTemporal(expression.body, opened.names))
    return instancesOf(machine, opened, expression, scope).flatMap((each) => conjunctsOf(machine, each, scope));
  return [opened];
}

/** What a name stands for, where that is more than a predicate of a state. */
export function open(machine: Machine, part: Part, scope: Scope): Part {
  const { expression, names } = part;
  if (!isTemporal(expression, names)) return part;
  const inner =
    expression.kind === 'let'
      ? within(part, { expression: expression.body, ...withDefinitions(machine, expression, { ...scope, names }) })
      : behindName(machine, part, scope);
  return inner === undefined ? part : open(machine, inner, scope);
}

/** What stands behind the names of definitions. */
export function bodyOf(machine: Machine, part: Part, scope: Scope): Part {
  const inner = behindName(machine, part, scope);
  return inner === undefined ? part : bodyOf(machine, inner, scope);
}

function behindName(machine: Machine, part: Part, scope: Scope): Part | undefined {
  const { expression, names } = part;
  if (expression.kind !== 'name') return undefined;
  const meaning = meaningOf(machine, expression, { ...scope, names }, true);
  return meaning.kind === 'body' ? within(part, meaning) : undefined;
}

/** A part of what a name or LET stands for, with what is to be evaluated anew there too. */
function within(
  { lazySlots }: Part,
  inner: { readonly expression: Expression; readonly scope: Scope; readonly lazySlots: readonly number[] },
): Part {
  return {
    expression: inner.expression,
    names: inner.scope.names,
    lazySlots: [...lazySlots, ...inner.lazySlots],
  };
}

/** One formula for each choice of the bound variables, whose sets must be constant. */
export function instancesOf(
  machine: Machine,
  part: Part,
  { binders, body }: Quantified,
  scope: Scope,
): readonly Part[] {
  let instances: readonly Part[] = [{ ...part, expression: body }];
  for (const binder of binders) {
    const set = requireFinite(machine.store, machine.compileValue(binder.set, { ...scope, names: part.names })());
    const size = machine.store.sizeOf(set);
    instances = instances.flatMap((instance) =>
      Array.from({ length: size }, (_, index): Part => {
        // A slot that nothing writes again: the variable has this value for good.
        const { scope: inner, bind } = bindElement(machine, [binder], { ...scope, names: instance.names });
        bind(machine.store.item(set, index));
        return { ...instance, names: inner.names };
      }),
    );
  }
  return instances;
}

/** Whether a formula speaks of more than one state or step. */
export function isTemporal(expression: Expression, names: Names | undefined): boolean {
  const isPartTemporal = (part: Expression): boolean => isTemporal(part, names);
  switch (expression.kind) {
    case 'fairness':
      return true;
    case 'unary':
      return (
        ['[]', '<>'].includes(expression.operator) ||
        (expression.operator === '~' && isPartTemporal(expression.operand))
      );
    case 'binary':
      return (
        ['~>', '-+->'].includes(expression.operator) ||
        isPartTemporal(expression.left) ||
        isPartTemporal(expression.right)
      );
    case 'and':
    case 'or':
      return expression.items.some(isPartTemporal);
    case 'quantified':
    case 'let':
      return isPartTemporal(expression.body);
    case 'if':
      return isPartTemporal(expression.whenTrue) || isPartTemporal(expression.whenFalse);
    case 'name': {
      const { to } = expression;
      if (expression.arguments.some(isPartTemporal)) return true;
      if (to?.kind === 'definition' && to.level === 'temporal') return true;
      // A parameter is temporal only if its argument is.
      const binding = to === undefined ? undefined : lookUp(names, to);
      return (
        (binding?.kind === 'expression' || binding?.kind === 'lazy') && isTemporal(binding.expression, binding.names)
      );
    }
    default:
      return false;
  }
}

/** The conjuncts of a predicate, through its definitions: TypeOK == /\ x \in Nat /\ … has as many as it lists. */
export function predicateConjuncts(machine: Machine, part: Part, scope: Scope): readonly Part[] {
  const { expression } = part;
  if (expression.kind === 'and')
    return expression.items.flatMap((item) => predicateConjuncts(machine, { ...part, expression: item }, scope));
  const inner = bodyOf(machine, part, scope);
  return inner.expression.kind === 'and' ? predicateConjuncts(machine, inner, scope) : [part];
}

/** The behaviours that a configuration asks for: where they begin, what their steps are, and what is fair. */
export interface Behavior {
  /** All of them hold in an initial state. */
  readonly init: readonly Part[];
  readonly next: Part;
  /** Fairness and whatever else the formula assumes of whole behaviours. */
  readonly assumed: readonly Part[];
}

/** SPECIFICATION Init /\ [][Next]_vars /\ fairness, or INIT and NEXT. */
export function behaviorOf(
  machine: Machine,
  behavior: NonNullable<Specification['checked']['behavior']>,
  scope: Scope,
): Behavior {
  if (behavior.kind === 'init-next') {
    const init = partOf(behavior.init);
    const next = partOf(behavior.next);
    return { init: [init], next, assumed: [] };
  }
  const { formula } = behavior;
  const parts = conjunctsOf(machine, partOf(formula), scope);
  const init: Part[] = [];
  const assumed: Part[] = [];
  let next: Part | undefined;
  for (const part of parts) {
    const { expression } = part;
    if (!isTemporal(expression, part.names)) init.push(part);
    else if (expression.kind === 'unary' && expression.operator === '[]' && expression.operand.kind === 'step') {
      if (next !== undefined) throw new ValueError('a specification has one next-state relation', expression.at);
      next = { ...part, expression: expression.operand.action };
    } else assumed.push(part);
  }
  if (init.length === 0)
    throw new ValueError(`${formula.name} names no initial states: expected Init /\\ [][Next]_vars`, formula.at);
  if (next === undefined)
    throw new ValueError(`${formula.name} has no next-state relation: expected Init /\\ [][Next]_vars`, formula.at);
  return { init, next, assumed };
}

export function partOf(definition: Definition): Part {
  return { expression: nameOf(definition), names: undefined, lazySlots: [] };
}
