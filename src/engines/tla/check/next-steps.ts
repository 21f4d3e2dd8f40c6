/**
 * The next-state relation taken apart into its actions, so that a step can be told by name: what is reached through \/,
 * \E and definitions alone, e.g. Receive(p, m) of Next == \E p \in Proc : \E m \in msgs : Send(p) \/ Receive(p, m).
 */
import { type Act, compileAction, isComplete, oneAfterAnother } from '../compile/actions.ts';
import { someChoice } from '../compile/binders.ts';
import { expressionValue } from '../compile/expression-value.ts';
import type { Evaluate, Machine, Scope } from '../compile/machine.ts';
import { entering, meaningOf, withDefinitions } from '../compile/references.ts';
import { nameOf } from '../syntax/nodes.ts';
import type { Place } from '../syntax/source.ts';
import type { BoundVariable, Definition, Expression, Name, Parameter } from '../syntax/syntax-tree.ts';
import { ValueError } from '../values/value-error.ts';

export interface NamedAction {
  readonly name: string;
  readonly at: Place;
  /** What is bound where it is taken: p and m of Receive(p, m). */
  readonly arguments: readonly { readonly name: string; readonly evaluate: Evaluate }[];
  /** How many definitions it lies in: 1 for what stands in Next itself. */
  readonly depth: number;
}

/** Called with the number of the action when a successor stands in the slots of the next state. */
export type OnStep = (action: number) => boolean;

export class NextSteps {
  readonly actions: NamedAction[] = [];
  readonly machine: Machine;
  /** Actions that leave variables without a value: an error only once one is taken, but then all are worth telling. */
  readonly incomplete: ValueError[] = [];
  private readonly onStep: OnStep;

  constructor(machine: Machine, onStep: OnStep) {
    this.machine = machine;
    this.onStep = onStep;
  }

  compile(expression: Expression, scope: Scope, action: NamedAction): Act {
    const { machine } = this;
    switch (expression.kind) {
      case 'or':
        return oneAfterAnother(expression.items.map((item) => this.compile(item, scope, action)));
      case 'quantified': {
        if (expression.quantifier !== '\\E' || expression.binders.length === 0) break;
        const variables = expression.binders.flatMap((binder) => binder.variables);
        return someChoice(machine, expression.binders, scope, (inner) =>
          this.compile(expression.body, inner, this.knowing(action, variables, inner)),
        );
      }
      case 'let': {
        const { scope: inner, lazySlots } = withDefinitions(machine, expression, scope);
        return entering(machine, lazySlots, this.compile(expression.body, inner, action));
      }
      case 'name': {
        const meaning = meaningOf(machine, expression, scope, true);
        if (meaning.kind !== 'body' || meaning.definition === undefined) break;
        const { definition, scope: inner, lazySlots } = meaning;
        const named = { name: definition.name, at: definition.at, arguments: [], depth: action.depth + 1 };
        const known = this.knowing(named, definition.parameters, inner);
        return entering(machine, lazySlots, this.compile(meaning.expression, inner, known));
      }
      case 'and':
        return this.leaf(expression, scope, action.depth > 1 ? action : this.calledIn(expression.items, scope, action));
      default:
    }
    return this.leaf(expression, scope, action);
  }

  /** A step of Next == \E p \in Proc : ready[p] /\ Send(p) is one of Send. */
  private calledIn(items: readonly Expression[], scope: Scope, action: NamedAction): NamedAction {
    const [called, another] = items.filter(isCall);
    if (called === undefined || another !== undefined) return action;
    const { arguments: values, to } = called;
    return {
      name: to.name,
      at: to.at,
      depth: action.depth + 1,
      arguments: to.parameters.flatMap(({ name, arity }, index) => {
        const value = values[index];
        if (value === undefined || arity > 0) return [];
        return [{ name, evaluate: this.machine.compiled(() => expressionValue(this.machine, value, scope)) }];
      }),
    };
  }

  private knowing(action: NamedAction, added: readonly (BoundVariable | Parameter)[], scope: Scope): NamedAction {
    const values = added.filter((each) => each.kind === 'bound' || each.arity === 0);
    const arguments_ = values.map((to) => ({
      name: to.name,
      evaluate: expressionValue(this.machine, nameOf(to), scope),
    }));
    return { ...action, arguments: [...action.arguments, ...arguments_] };
  }

  private leaf(expression: Expression, scope: Scope, action: NamedAction): Act {
    const number = this.actions.length;
    this.actions.push(action);
    const { onStep, machine } = this;
    return compileAction(machine, expression, scope, (end) => {
      if (isComplete(machine, end)) return () => onStep(number);
      const error = incompleteError(machine, end, action.name, action.at);
      if (this.incomplete.every(({ message }) => message !== error.message)) this.incomplete.push(error);
      return () => failIncomplete(machine, end, action.name);
    });
  }
}

function isCall(expression: Expression): expression is Name & { readonly to: Definition } {
  return expression.kind === 'name' && expression.to?.kind === 'definition' && expression.to.level === 'action';
}

export function failIncomplete(machine: Machine, scope: Scope, action: string): never {
  throw incompleteError(machine, scope, action);
}

function incompleteError({ variables }: Machine, { open }: Scope, action: string, at?: Place): ValueError {
  const missing = variables.filter((_, position) => (((open?.assigned ?? 0n) >> BigInt(position)) & 1n) === 0n);
  const names = missing.map(({ name }) => name).join(', ');
  const message = `${action} does not say what becomes of ${names}: add UNCHANGED <<${names}>>, or a new value`;
  return new ValueError(message, at);
}
