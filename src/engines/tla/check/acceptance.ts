/**
 * Splits a temporal formula into acceptance conditions and a remainder that needs a Büchi automaton.
 *
 * []<>P and <>[]P, and therefore WF and SF, depend only on the loop in which a behavior ends. They can be decided on
 * the strongly connected components of the graph, whereas an automaton would grow exponentially with their number. TLC
 * does the same on the disjunctive normal form. Here a Boolean combination of such conditions is not expanded, so n
 * strong fairness conditions are one case instead of 2^n.
 */
import type { Formula } from './temporal-formula.ts';

/** A condition on the edges of a loop. An empty `and` is true; an empty `or` is false. */
export type Acceptance<Predicate> =
  | { readonly kind: 'and' | 'or'; readonly parts: readonly Acceptance<Predicate>[] }
  /** Some edge of the loop satisfies the predicate ([]<>), or all of them do (<>[]). */
  | { readonly kind: 'some' | 'every'; readonly predicate: Predicate };

/** A behavior satisfies a case if it satisfies all its conditions and all its other formulas. */
export interface Case {
  readonly conditions: readonly Acceptance<Formula>[];
  readonly others: readonly Formula[];
}

/** The formula as a disjunction of cases. There may be exponentially many, so they are generated on demand. */
export function casesOf(formula: Formula): Iterable<Case> {
  return split([normalize(formula)], { conditions: [], others: [] });
}

function* split(conjuncts: readonly Formula[], partial: Case): Generator<Case> {
  const conditions = [...partial.conditions];
  const others = [...partial.others];
  const mixed: (readonly Formula[])[] = [];
  for (const conjunct of conjuncts.flatMap((each) => operandsOf('and', each))) {
    const condition = conditionOf(conjunct);
    if (condition !== undefined) conditions.push(condition);
    else if (conjunct.kind === 'or' && containsCondition(conjunct)) mixed.push(conjunct.parts);
    else others.push(conjunct);
  }
  const [disjuncts, ...later] = mixed;
  if (disjuncts === undefined) {
    yield { conditions, others };
    return;
  }
  const rest = later.map((parts): Formula => ({ kind: 'or', parts }));
  const pure: Formula = { kind: 'or', parts: disjuncts.filter(isCondition) };
  const alternatives = [...(pure.parts.length > 0 ? [pure] : []), ...disjuncts.filter((each) => !isCondition(each))];
  for (const alternative of alternatives) yield* split([alternative, ...rest], { conditions, others });
}

function conditionOf(formula: Formula): Acceptance<Formula> | undefined {
  switch (formula.kind) {
    case 'literal':
      return undefined;
    case 'and':
    case 'or': {
      const parts = formula.parts.map(conditionOf);
      return parts.every((part) => part !== undefined) ? { kind: formula.kind, parts } : undefined;
    }
    default: {
      const { kind, of } = formula;
      if (of.kind !== DUAL[kind] || !isPropositional(of.of)) return undefined;
      return { kind: kind === 'always' ? 'some' : 'every', predicate: of.of };
    }
  }
}

function isCondition(formula: Formula): boolean {
  return conditionOf(formula) !== undefined;
}

function containsCondition(formula: Formula): boolean {
  return 'parts' in formula ? formula.parts.some(containsCondition) : isCondition(formula);
}

function isPropositional(formula: Formula): boolean {
  return formula.kind === 'literal' || ('parts' in formula && formula.parts.every(isPropositional));
}

const DUAL = { always: 'finally', finally: 'always' } as const;

/** An equivalent formula whose acceptance conditions are outside all temporal operators, where that is possible. */
function normalize(formula: Formula): Formula {
  if (formula.kind === 'literal') return formula;
  if ('of' in formula) return applyOperator(formula.kind, normalize(formula.of));
  return junction(formula.kind, formula.parts.map(normalize));
}

/** The comments state the rules for []; those for <> are their duals. C is an acceptance condition. */
function applyOperator(kind: 'always' | 'finally', of: Formula): Formula {
  // [][]F = []F, and []C = C.
  if (of.kind === kind || isCondition(of)) return of;
  if (!('parts' in of) || isPropositional(of)) return { kind, of };
  const each = (part: Formula): Formula => applyOperator(kind, part);
  // [](F /\ G) = []F /\ []G, and [](<>F \/ <>G) = []<>F \/ []<>G.
  if (of.kind === (kind === 'always' ? 'and' : 'or') || of.parts.every((part) => part.kind === DUAL[kind]))
    return junction(of.kind, of.parts.map(each));
  // [](F \/ C) = []F \/ C.
  const conditions = of.parts.filter(isCondition);
  if (conditions.length === 0) return { kind, of };
  const rest = of.parts.filter((part) => !isCondition(part));
  return junction(of.kind, [each(junction(of.kind, rest)), ...conditions]);
}

function junction(kind: 'and' | 'or', operands: readonly Formula[]): Formula {
  const parts = operands.flatMap((operand) => operandsOf(kind, operand));
  return parts.length === 1 ? (parts[0] as Formula) : { kind, parts };
}

function operandsOf(kind: 'and' | 'or', formula: Formula): readonly Formula[] {
  return formula.kind === kind ? formula.parts : [formula];
}
