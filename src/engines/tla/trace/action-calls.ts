/**
 * Compiles the steps of the next-state relation that go through a call of one action, with the logged arguments.
 * Disjuncts that cannot reach the call are dropped, so the cost of a line does not grow with the number of actions.
 * The surrounding quantifiers and guards are kept: every generated step is a step of the next-state relation.
 */
import type { Part } from '../check/formula-parts.ts';
import type { Model } from '../check/model.ts';
import { failIncomplete } from '../check/next-steps.ts';
import {
  type Continue,
  compileAction,
  type Generate,
  isComplete,
  restoreScope,
  sequence,
  shareContinuation,
} from '../compile/actions.ts';
import { compileExists } from '../compile/binders.ts';
import { compileBranching } from '../compile/branching.ts';
import { type Evaluate, lookUp, type Machine, type Scope } from '../compile/machine.ts';
import { expandName, withLazySlots } from '../compile/references.ts';
import { ACTION, levelOf } from '../names/levels.ts';
import { nameOf } from '../syntax/nodes.ts';
import type { BoundVariable, Definition, Expression, Name, Parameter } from '../syntax/syntax-tree.ts';
import { evaluationError } from '../values/value-error.ts';
import { NO_VALUE } from '../values/value-store.ts';

/** The actions that a step went through, innermost first. */
export interface Calls {
  readonly name: string;
  readonly outer: Calls | undefined;
}

export interface CallHooks {
  /** Wraps the body of the action to test its arguments, and again after each leading \E with those bound so far. */
  readonly call: (
    values: readonly Evaluate[],
    body: Generate,
    isLast: boolean,
    parameters: readonly string[],
  ) => Generate;
  /** Called when the next-state slots hold a complete successor. Returns true to stop. */
  readonly step: (calls: Calls | undefined) => boolean;
  /** If set, compiles each conjunct with `compile` and observes it. `isBeforeCall`: the arguments are not tested yet. */
  readonly conjunct?: (
    conjunct: { readonly expression: Expression; readonly scope: Scope; readonly isBeforeCall: boolean },
    compile: (then: Continue) => Generate,
    then: Continue,
  ) => Generate;
}

/** The actions that an expression calls, directly or indirectly, by name. */
export function actionsIn(expression: Expression): ReadonlyMap<string, Definition> {
  return new Map(calledActions(expression).map((action) => [action.name, action]));
}

/** Actions that are defined in different LETs may share a name. */
export function calledActions(expression: Expression): readonly Definition[] {
  const actions = new Set<Definition>();
  // The set grows while it is iterated.
  const reached = new Set([expression]);
  for (const each of reached) {
    const called = calledAction(each);
    if (called !== undefined) actions.add(called);
    for (const part of called === undefined ? branchesOf(each) : [called.body]) reached.add(part);
  }
  return [...actions];
}

function calledAction(expression: Expression): Definition | undefined {
  const to = expression.kind === 'name' ? expression.to : undefined;
  return to?.kind === 'definition' && to.level === 'action' && !to.isRecursive ? to : undefined;
}

function branchesOf(expression: Expression): readonly Expression[] {
  switch (expression.kind) {
    case 'and':
    case 'or':
      return expression.items;
    case 'quantified':
      return isExists(expression) ? [expression.body] : [];
    case 'let':
      return [expression.body];
    case 'if':
      return [expression.whenTrue, expression.whenFalse];
    case 'case':
      return [...expression.arms.map(({ value }) => value), ...(expression.other ? [expression.other] : [])];
    default:
      return [];
  }
}

function hasConjuncts(expression: Expression): boolean {
  return expression.kind === 'and' || (expression.kind === 'binary' && expression.operator === '=>');
}

function isExists(expression: Expression): boolean {
  return expression.kind === 'quantified' && expression.quantifier === '\\E' && expression.binders.length > 0;
}

/** The parameters of an action, then the variables of its leading \E, as in Receive(n) == \E m \in messages : …. */
export function argumentsOf({ parameters, body }: Definition): readonly (Parameter | BoundVariable)[] {
  const all: (Parameter | BoundVariable)[] = parameters.filter(({ arity }) => arity === 0);
  for (let inner = body; inner.kind === 'quantified' && isExists(inner); inner = inner.body)
    all.push(...inner.binders.flatMap(({ variables }) => variables));
  return all;
}

/** Arguments are lazy, so one such as Head(queue) may have no value where the action is disabled. */
export function valueOrNone({ store }: Machine, evaluate: Evaluate): number {
  const { depth } = store;
  try {
    return evaluate();
  } catch (error) {
    evaluationError(error);
    store.depth = depth;
    return NO_VALUE;
  }
}

/** Without `action`, compiles all steps. */
export function compileCalls(model: Model, next: Part, action: string | undefined, hooks: CallHooks): Generate {
  const { machine, step } = model;
  const compiler = new CallCompiler(machine, hooks);
  const scope = { ...step, names: next.names, open: { first: step.next, assigned: 0n } };
  const generate = compiler.compile(next.expression, scope, action, (end) =>
    isComplete(machine, end)
      ? () => hooks.step(compiler.calls)
      : () => failIncomplete(machine, end, action ?? compiler.calls?.name ?? 'Next'),
  );
  return withLazySlots(machine, next.lazySlots, () => {
    compiler.calls = undefined;
    return generate();
  });
}

const DISABLED: Generate = () => false;

class CallCompiler {
  calls: Calls | undefined;
  private readonly machine: Machine;
  private readonly hooks: CallHooks;

  constructor(machine: Machine, hooks: CallHooks) {
    this.machine = machine;
    this.hooks = hooks;
  }

  /** `wanted` is the action that the expression must call, if any. */
  compile(
    expression: Expression,
    scope: Scope,
    wanted: string | undefined,
    then: Continue,
    isBeforeCall = false,
  ): Generate {
    const { machine } = this;
    if (wanted !== undefined && !actionsIn(expression).has(wanted)) return DISABLED;
    const branch = (next: Continue) => (part: Expression, inner: Scope) =>
      this.compile(part, inner, wanted, next, isBeforeCall);
    const shared = (): Continue => shareContinuation(restoreScope(scope, then));
    const isAction = levelOf(expression) >= ACTION;
    switch (expression.kind) {
      case 'and': {
        const { items } = expression;
        if (wanted === undefined) return this.conjunction(items, scope, undefined, then, isBeforeCall);
        const next = shared();
        const callers = items.filter((item) => actionsIn(item).has(wanted));
        return sequence(callers.map((item) => this.conjunction(items, scope, { item, wanted }, next, true)));
      }
      case 'or': {
        if (!isAction) break;
        const compileItem = branch(shared());
        const generate = sequence(
          expression.items.map((item) => compileItem(item, scope)).filter((each) => each !== DISABLED),
        );
        return () => {
          machine.store.meter.spend(1);
          return generate();
        };
      }
      case 'quantified':
        if (!isAction || !isExists(expression)) break;
        return this.exists(expression, scope, isBeforeCall, (inner) =>
          branch(restoreScope(scope, then))(expression.body, inner),
        );
      case 'if':
      case 'case':
      case 'let':
        return compileBranching(machine, expression, scope, branch(shared()));
      case 'binary': {
        if (expression.operator !== '=>' || this.hooks.conjunct === undefined) break;
        const { left: condition, right: whenTrue, at } = expression;
        const whenFalse: Expression = { kind: 'and', items: [], at };
        return branch(then)({ kind: 'if', condition, whenTrue, whenFalse, at }, scope);
      }
      case 'name': {
        const generate = this.call(expression, scope, wanted, then, isBeforeCall);
        if (generate !== undefined) return generate;
        break;
      }
      default:
    }
    const compile = (next: Continue): Generate => compileAction(machine, expression, scope, next);
    return this.hooks.conjunct?.({ expression, scope, isBeforeCall }, compile, then) ?? compile(then);
  }

  private conjunction(
    [first, ...others]: readonly Expression[],
    scope: Scope,
    caller: { readonly item: Expression; readonly wanted: string } | undefined,
    then: Continue,
    isBeforeCall: boolean,
  ): Generate {
    if (first === undefined) return then(scope);
    const wanted = first === caller?.item ? caller.wanted : undefined;
    const isStillBefore = isBeforeCall && wanted === undefined;
    const rest: Continue = ({ open }) => this.conjunction(others, { ...scope, open }, caller, then, isStillBefore);
    return this.compile(first, scope, wanted, rest, isStillBefore);
  }

  /** An \E over an empty set is a false conjunct. */
  private exists(
    expression: Expression & { kind: 'quantified' },
    scope: Scope,
    isBeforeCall: boolean,
    body: Continue,
  ): Generate {
    const compile = (next: Continue): Generate => compileExists(this.machine, expression.binders, scope, next);
    return this.hooks.conjunct?.({ expression, scope, isBeforeCall }, compile, body) ?? compile(body);
  }

  /** Undefined for a name that is neither an action nor a conjunction to look into. */
  private call(
    name: Name,
    scope: Scope,
    wanted: string | undefined,
    then: Continue,
    isBeforeCall: boolean,
  ): Generate | undefined {
    const { to } = name;
    const action = calledAction(name);
    const isConjunction = to?.kind === 'definition' && to.at.source.isLibrary !== true && hasConjuncts(to.body);
    if (action === undefined && !(isConjunction && this.hooks.conjunct !== undefined)) return undefined;
    const expansion = expandName(this.machine, name, scope, true);
    if (expansion.kind !== 'body') return undefined;
    const next = restoreScope(scope, then);
    const { expression, scope: inner, lazySlots } = expansion;
    const body =
      action !== undefined && action.name === wanted
        ? this.wantedCall(action, expression, inner, next)
        : this.compile(expression, inner, wanted, next, isBeforeCall);
    return withLazySlots(this.machine, lazySlots, () => {
      const outer = this.calls;
      this.calls = { name: name.to?.name ?? name.name, outer };
      const isStopped = body();
      this.calls = outer;
      return isStopped;
    });
  }

  private wantedCall(action: Definition, body: Expression, scope: Scope, then: Continue): Generate {
    const bound = argumentsOf(action).filter((to) => lookUp(scope.names, to) !== undefined);
    const values = bound.map((to) => this.machine.compileValue(nameOf(to), scope));
    const generate =
      body.kind === 'quantified' && isExists(body)
        ? this.exists(body, scope, false, (inner) => this.wantedCall(action, body.body, inner, then))
        : this.compile(body, scope, undefined, then);
    return this.hooks.call(
      values,
      generate,
      !isExists(body),
      argumentsOf(action).map(({ name }) => name),
    );
  }
}
