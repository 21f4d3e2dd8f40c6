/**
 * Temporal formulas over atoms, in negation normal form: literals, /\, \/, [] and <>. An atom is a state predicate or
 * an action. P ~> Q, fairness and quantifiers over constant sets are expanded.
 */
import type { Machine, Scope, Test } from '../compile/machine.ts';
import { withLazySlots } from '../compile/references.ts';
import type { Expression, ExpressionOf } from '../syntax/syntax-tree.ts';
import { ValueError } from '../values/value-error.ts';
import { expandTemporal, instancesOf, isTemporal, type Part } from './formula-parts.ts';

export type Formula =
  | { readonly kind: 'literal'; readonly atom: number; readonly isTrue: boolean }
  | { readonly kind: 'and' | 'or'; readonly parts: readonly Formula[] }
  | { readonly kind: 'always' | 'finally'; readonly of: Formula };

export interface Atom {
  readonly holds: Test;
  /** Whether the atom reads the next state, so that it is evaluated per step instead of per state. */
  readonly isAction: boolean;
}

export class FormulaTranslator {
  readonly atoms: Atom[] = [];
  private readonly machine: Machine;
  private readonly step: Scope;

  constructor(machine: Machine, step: Scope) {
    this.machine = machine;
    this.step = step;
  }

  /** Translates the formula if `isTrue`, and its negation otherwise. */
  read(part: Part, isTrue: boolean): Formula {
    const expanded = expandTemporal(this.machine, part, this.step);
    const { expression } = expanded;
    if (!isTemporal(expression, expanded.names)) return { kind: 'literal', atom: this.atom(expanded), isTrue };
    const inner = (each: Expression, holds = isTrue): Formula => this.read({ ...expanded, expression: each }, holds);
    switch (expression.kind) {
      case 'and':
      case 'or': {
        const parts = expression.items.map((item) => inner(item));
        return junction(expression.kind, isTrue, parts);
      }
      case 'unary':
        if (expression.operator === '~') return inner(expression.operand, !isTrue);
        return temporal(expression.operator === '[]' ? 'always' : 'finally', isTrue, inner(expression.operand));
      case 'binary': {
        const { operator, left, right } = expression;
        if (operator === '=>') return junction('or', isTrue, [inner(left, !isTrue), inner(right)]);
        if (operator === '<=>')
          return junction('and', isTrue, [
            junction('or', isTrue, [inner(left, !isTrue), inner(right)]),
            junction('or', isTrue, [inner(left), inner(right, !isTrue)]),
          ]);
        if (operator !== '~>') break;
        // P ~> Q is [](P => <>Q).
        const later = temporal('finally', isTrue, inner(right));
        return temporal('always', isTrue, junction('or', isTrue, [inner(left, !isTrue), later]));
      }
      case 'quantified': {
        const instances = instancesOf(this.machine, expanded, expression, this.step);
        const parts = instances.map((instance) => this.read(instance, isTrue));
        return junction(expression.quantifier === '\\A' ? 'and' : 'or', isTrue, parts);
      }
      case 'if': {
        const { condition, whenTrue, whenFalse } = expression;
        // IF p THEN a ELSE b is (p => a) /\ (~p => b).
        return junction('and', isTrue, [
          junction('or', isTrue, [inner(condition, !isTrue), inner(whenTrue)]),
          junction('or', isTrue, [inner(condition), inner(whenFalse)]),
        ]);
      }
      case 'fairness':
        return this.fairness(expanded, expression, isTrue);
      default:
    }
    throw new ValueError('this form of temporal formula is not supported', expression.at);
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
    const infinitelyOften = (of: Formula): Formula => temporal('always', isTrue, temporal('finally', isTrue, of));
    // An action that is taken needs no evaluation of ENABLED, which costs more.
    if (!strong) return infinitelyOften(junction('or', isTrue, [isTaken, disabled]));
    return junction('or', isTrue, [
      temporal('finally', isTrue, temporal('always', isTrue, disabled)),
      infinitelyOften(isTaken),
    ]);
  }

  private atom({ expression, names, lazySlots }: Part): number {
    const { machine, step } = this;
    const { code, reads } = machine.trackReads(() => machine.compileTest(expression, { ...step, names }));
    const isAction = [...reads].some((slot) => slot >= step.next && slot < step.next + machine.variables.length);
    this.atoms.push({ holds: withLazySlots(machine, lazySlots, code), isAction });
    return this.atoms.length - 1;
  }
}

/** Under negation, /\ and \/ are swapped, as are [] and <>. The parts are already negated. */
function junction(kind: 'and' | 'or', isTrue: boolean, parts: readonly Formula[]): Formula {
  return { kind: isTrue ? kind : kind === 'and' ? 'or' : 'and', parts };
}

function temporal(kind: 'always' | 'finally', isTrue: boolean, of: Formula): Formula {
  return { kind: isTrue ? kind : kind === 'always' ? 'finally' : 'always', of };
}
