/**
 * Temporal formulas of TLA+ over atoms, in negation normal form: literals, /\, \/, [] and <>. An atom is a predicate of a
 * state or of a step; P ~> Q, fairness and quantifiers over constant sets are written out.
 */
import type { Machine, Scope, Test } from '../compile/machine.ts';
import { entering } from '../compile/references.ts';
import type { Expression, ExpressionOf } from '../syntax/syntax-tree.ts';
import { ValueError } from '../values/value-error.ts';
import { instancesOf, isTemporal, open, type Part } from './formula-parts.ts';

export type Formula =
  | { readonly kind: 'literal'; readonly atom: number; readonly isTrue: boolean }
  | { readonly kind: 'and' | 'or'; readonly parts: readonly Formula[] }
  | { readonly kind: 'always' | 'finally'; readonly of: Formula };

export interface Atom {
  readonly holds: Test;
  /** It looks at the next state, so it is judged of each step; else of each state. */
  readonly isOfStep: boolean;
}

export class FormulaReader {
  readonly atoms: Atom[] = [];
  private readonly machine: Machine;
  private readonly step: Scope;

  constructor(machine: Machine, step: Scope) {
    this.machine = machine;
    this.step = step;
  }

  /** `isTrue`: the formula itself, or else its negation. */
  read(part: Part, isTrue: boolean): Formula {
    const opened = open(this.machine, part, this.step);
    const { expression } = opened;
    if (!isTemporal(expression, opened.names)) return { kind: 'literal', atom: this.atom(opened), isTrue };
    const inner = (each: Expression, holds = isTrue): Formula => this.read({ ...opened, expression: each }, holds);
    switch (expression.kind) {
      case 'and':
      case 'or': {
        const parts = expression.items.map((item) => inner(item));
        return joined(expression.kind, isTrue, parts);
      }
      case 'unary':
        if (expression.operator === '~') return inner(expression.operand, !isTrue);
        return lasting(expression.operator === '[]' ? 'always' : 'finally', isTrue, inner(expression.operand));
      case 'binary': {
        const { operator, left, right } = expression;
        if (operator === '=>') return joined('or', isTrue, [inner(left, !isTrue), inner(right)]);
        if (operator === '<=>')
          return joined('and', isTrue, [
            joined('or', isTrue, [inner(left, !isTrue), inner(right)]),
            joined('or', isTrue, [inner(left), inner(right, !isTrue)]),
          ]);
        if (operator !== '~>') break;
        // P ~> Q is [](P => <>Q).
        const later = lasting('finally', isTrue, inner(right));
        return lasting('always', isTrue, joined('or', isTrue, [inner(left, !isTrue), later]));
      }
      case 'quantified': {
        const instances = instancesOf(this.machine, opened, expression, this.step);
        const parts = instances.map((instance) => this.read(instance, isTrue));
        return joined(expression.quantifier === '\\A' ? 'and' : 'or', isTrue, parts);
      }
      case 'if': {
        const { condition, whenTrue, whenFalse } = expression;
        // Both ways are true of IF p THEN a ELSE b: (p => a) /\ (~p => b).
        return joined('and', isTrue, [
          joined('or', isTrue, [inner(condition, !isTrue), inner(whenTrue)]),
          joined('or', isTrue, [inner(condition), inner(whenFalse)]),
        ]);
      }
      case 'fairness':
        return this.fairness(opened, expression, isTrue);
      default:
    }
    throw new ValueError('this temporal formula is not among those that can be checked', expression.at);
  }

  /** WF: infinitely often disabled or taken. SF: only finitely often enabled, or infinitely often taken. */
  private fairness(part: Part, fairness: ExpressionOf<'fairness'>, isTrue: boolean): Formula {
    const { action, subscript, strong, at, instanceVariables } = fairness;
    const changing: Expression = { kind: 'step', changing: true, action, subscript, at };
    const enabled = this.atom({
      ...part,
      expression: { kind: 'unary', operator: 'ENABLED', operand: changing, at, instanceVariables },
    });
    const taken = this.atom({ ...part, expression: changing });
    const disabled: Formula = { kind: 'literal', atom: enabled, isTrue: !isTrue };
    const isTaken: Formula = { kind: 'literal', atom: taken, isTrue };
    const again = (of: Formula): Formula => lasting('always', isTrue, lasting('finally', isTrue, of));
    // An action that is taken needs no evaluation of ENABLED, which costs more.
    if (!strong) return again(joined('or', isTrue, [isTaken, disabled]));
    return joined('or', isTrue, [lasting('finally', isTrue, lasting('always', isTrue, disabled)), again(isTaken)]);
  }

  private atom({ expression, names, lazySlots }: Part): number {
    const { machine, step } = this;
    const { code, reads } = machine.noting(() => machine.compileTest(expression, { ...step, names }));
    const isOfStep = [...reads].some((slot) => slot >= step.next && slot < step.next + machine.variables.length);
    this.atoms.push({ holds: entering(machine, lazySlots, code), isOfStep });
    return this.atoms.length - 1;
  }
}

/** Negated, /\ becomes \/ and the other way round; so do [] and <>. The parts are negated already. */
function joined(kind: 'and' | 'or', isTrue: boolean, parts: readonly Formula[]): Formula {
  return { kind: isTrue ? kind : kind === 'and' ? 'or' : 'and', parts };
}

function lasting(kind: 'always' | 'finally', isTrue: boolean, of: Formula): Formula {
  return { kind: isTrue ? kind : kind === 'always' ? 'finally' : 'always', of };
}
