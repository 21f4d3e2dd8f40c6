/**
 * Loop-invariant code motion for actions. In \E i \in 1 .. Len(log) : role = "leader" /\ Send(i), the first conjunct does
 * not depend on i. Before a long loop, such conjuncts are tested once, and the loop is skipped if one is false.
 *
 * Skipping must not change a result, so hoisting ends at the first conjunct that depends on the loop: it could fail or
 * have an effect. The only exception is a comparison of loop counters, which can do neither. The loop may never reach
 * the guards after such a comparison, so they are hoisted only if they are plain lookups.
 */
import { ACTION, levelOf } from '../names/levels.ts';
import { childrenOf } from '../syntax/children.ts';
import { operatorOf } from '../syntax/nodes.ts';
import type { Expression, Quantified } from '../syntax/syntax-tree.ts';
import { sizeOfSet } from '../values/sets.ts';
import { evaluationError } from '../values/value-error.ts';
import { KIND } from '../values/value-store.ts';
import { type Closed, resolveAlias } from './aliases.ts';
import { bindVariables } from './binders.ts';
import { lookUp, type Machine, type Scope, type Test } from './machine.ts';
import { expandName, withDefinitions, withLazySlots } from './references.ts';
import { countWitnesses } from './witnesses.ts';

/** Shorter loops are cheaper than the additional test. */
const ITERATIONS_MIN = 16;
const COMPARISONS: ReadonlySet<string | undefined> = new Set(['=', '#', '<', '<=', '>', '>=']);
const LOOKUPS: ReadonlySet<Expression['kind']> = new Set(['number', 'string', 'boolean', 'apply', 'field']);

/** A test of whether the loop over a set can be skipped. The guards are compiled when a set is first large enough. */
export function loopSkipper(
  machine: Machine,
  exists: Quantified,
  scope: Scope,
): ((set: number) => boolean) | undefined {
  if (levelOf(exists) < ACTION) return undefined;
  const { store } = machine;
  let guards: readonly Test[] | undefined;
  return (set) => {
    if (guards?.length === 0) return false;
    if (!store.isKind(set, KIND.set) || store.sizeOf(set) ** exists.binders.length < ITERATIONS_MIN) return false;
    const { depth } = store;
    try {
      if (guards === undefined) {
        guards = [];
        guards = new GuardCollector(machine).collect(exists, scope);
      }
      return guards.some((holds) => !holds());
    } catch (error) {
      // The loop reports the error if it reaches the guard.
      evaluationError(error);
      store.depth = depth;
      return false;
    }
  };
}

/** Visits the conjuncts in the order of evaluation. Each method returns false where hoisting ends. */
class GuardCollector {
  private readonly machine: Machine;
  private readonly guards: Test[] = [];
  private readonly lazySlots: number[] = [];
  private readonly loopSlots = new Set<number>();
  /** The loop variables that range over an interval. */
  private readonly counterSlots = new Set<number>();
  private isAfterComparison = false;

  constructor(machine: Machine) {
    this.machine = machine;
  }

  collect(exists: Quantified, scope: Scope): readonly Test[] {
    this.visitLoop(exists, scope, 1);
    return this.guards;
  }

  /** The caller has evaluated the sets of the first `evaluated` binders. */
  private visitLoop({ binders, body }: Quantified, scope: Scope, evaluated = 0): boolean {
    const { machine } = this;
    if (this.isAfterComparison || binders.length === 0) return false;
    let inner = scope;
    for (const [index, { set, variables, isTuple }] of binders.entries()) {
      const compileNonempty = (): Test => {
        const elements = machine.compileValue(set, scope);
        return () => sizeOfSet(machine.store, elements()) > 0;
      };
      if (isTuple || (index >= evaluated && !this.hoist(compileNonempty))) return false;
      const bound = bindVariables(machine, variables, inner);
      inner = bound.scope;
      this.loopSlots.add(bound.first);
      if (operatorOf(resolveAlias({ expression: set, names: scope.names }).expression) === '..')
        this.counterSlots.add(bound.first);
    }
    return this.visit(body, inner);
  }

  private visit(expression: Expression, scope: Scope): boolean {
    const { machine } = this;
    const within = (body: Expression, inner: { scope: Scope; lazySlots: readonly number[] }): boolean => {
      this.lazySlots.push(...inner.lazySlots);
      return this.visit(body, inner.scope);
    };
    if (expression.kind === 'and') return expression.items.every((item) => this.visit(item, scope));
    if (expression.kind === 'let') return within(expression.body, withDefinitions(machine, expression, scope));
    if (expression.kind === 'quantified' && expression.quantifier === '\\E' && levelOf(expression) >= ACTION)
      return this.visitLoop(expression, scope);
    const expansion = expression.kind === 'name' ? expandName(machine, expression, scope, true) : undefined;
    if (expansion?.kind === 'body') return within(expansion.expression, expansion);
    return (scope.open === undefined || levelOf(expression) < ACTION) && this.visitGuard(expression, scope);
  }

  private visitGuard(expression: Expression, scope: Scope): boolean {
    const { machine } = this;
    const { names, open } = scope;
    const isInteger = (operand: Expression): boolean => this.isCounterOrNumber({ expression: operand, names });
    if (COMPARISONS.has(operatorOf(expression)) && childrenOf(expression).every(isInteger)) {
      this.isAfterComparison = true;
      return true;
    }
    if (this.isAfterComparison && !isLookup({ expression, names })) return false;
    return this.hoist(() => {
      if (open === undefined) return machine.compileTest(expression, scope);
      // An action evaluates every disjunct of a guard, so a short circuit could hide an error.
      const witnesses = countWitnesses(machine, expression, scope);
      return () => witnesses() > 0;
    });
  }

  private hoist(compile: () => Test): boolean {
    const { code, reads } = this.machine.trackReads(compile);
    if ([...reads].some((slot) => slot < 0 || this.loopSlots.has(slot))) return false;
    this.guards.push(withLazySlots(this.machine, this.lazySlots, code));
    return true;
  }

  /** Also accepts range[1], where range is a tuple of counters. */
  private isCounterOrNumber(closed: Closed): boolean {
    const { expression, names } = resolveAlias(closed);
    if (expression.kind === 'number') return expression.value === (expression.value | 0);
    if (expression.kind === 'apply') {
      const [index, another] = expression.arguments;
      const { expression: tuple, names: outer } = resolveAlias({ expression: expression.function, names });
      if (tuple.kind !== 'tuple' || index?.kind !== 'number' || another !== undefined) return false;
      const { items } = tuple;
      return (
        index.value - 1 in items && items.every((item) => this.isCounterOrNumber({ expression: item, names: outer }))
      );
    }
    const binding =
      expression.kind === 'name' && expression.to !== undefined ? lookUp(names, expression.to) : undefined;
    return binding?.kind === 'slot' && this.counterSlots.has(binding.slot);
  }
}

/** Whether the expression only compares stored values, as in state[n] = Leader. */
function isLookup(closed: Closed): boolean {
  const { expression, names } = resolveAlias(closed);
  if (expression.kind === 'name' && expression.arguments.length === 0)
    return expression.to?.kind !== 'definition' && expression.to?.kind !== 'built-in';
  return (
    (LOOKUPS.has(expression.kind) || COMPARISONS.has(operatorOf(expression))) &&
    childrenOf(expression).every((part) => isLookup({ expression: part, names }))
  );
}
