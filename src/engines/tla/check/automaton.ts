/**
 * A generalized Büchi automaton for temporal formulas, built by tableau expansion (J.-M. Couvreur, "On-the-fly
 * Verification of Linear Temporal Logic", 1999). Its states are sets of pending obligations. <>F may be postponed at
 * any step; a run is accepting if it postpones no eventuality forever.
 *
 * The full automaton is exponential in the formula, so transitions are computed only for the valuations that occur in
 * the specification's steps, and are memoized in a decision tree over the atoms.
 */
import type { Meter } from '../values/meter.ts';
import type { Formula } from './temporal-formula.ts';

export interface Transition {
  readonly target: number;
  /** The postponed eventualities, as a union of `Automaton.eventualities`. */
  readonly postponed: bigint;
}

/** The truth value of an atom on the current step. */
export type Valuation = (atom: number) => boolean;

/**
 * One branch of the tableau expansion. Each temporal subformula has two bits: the low bit marks it as an obligation of
 * the next state, and the high bit marks it as a postponed eventuality.
 */
type Choice = bigint;

const NO_OBLIGATIONS: readonly Choice[] = [0n];

/** A decision tree node: a test of an atom, a leaf with transitions, or not yet computed. */
interface Decision {
  atom?: number;
  branches?: readonly [Decision, Decision];
  transitions?: readonly number[];
}

/** An estimate for a state, a transition or a node of a decision tree. */
const BYTES_PER_OBJECT = 150;
/** The cost of one bigint operation, in meter units. */
const WORK_PER_CHOICE = 8;

export class Automaton {
  /** All transitions computed so far. */
  readonly transitions: Transition[] = [];
  /** A bit for each <>F. */
  readonly eventualities: bigint[] = [];
  bytes = 0;
  private readonly meter: Meter;
  /** The lower bit of each temporal subformula. */
  private readonly bits = new Map<Formula, bigint>();
  /** Runs begin in state 0. */
  private readonly states: { readonly obligations: readonly Formula[]; readonly tree: Decision }[];
  /** Keys are strings, because V8 hashes only the lowest digit of a bigint. */
  private readonly stateNumbers = new Map<string, number>();
  private readonly transitionNumbers = new Map<string, number>();

  constructor(formulas: readonly Formula[], meter: Meter) {
    this.meter = meter;
    for (const formula of formulas) this.assignBits(formula);
    this.states = [{ obligations: formulas, tree: {} }];
    if (formulas.length === 0) this.stateNumbers.set('0', 0);
  }

  /** The transitions from `state` that a step allows, as indexes into `transitions`. */
  transitionsFrom(state: number, isTrue: Valuation): readonly number[] {
    const { obligations, tree } = this.states[state] as (typeof this.states)[number];
    let node = tree;
    while (node.branches !== undefined) node = node.branches[isTrue(node.atom as number) ? 1 : 0];
    return node.transitions ?? this.expand(obligations, tree, isTrue);
  }

  private assignBits(formula: Formula): void {
    if ('parts' in formula) for (const part of formula.parts) this.assignBits(part);
    if (!('of' in formula) || this.bits.has(formula)) return;
    const bit = 1n << BigInt(2 * this.bits.size);
    this.bits.set(formula, bit);
    if (formula.kind === 'finally') this.eventualities.push(bit << 1n);
    this.assignBits(formula.of);
  }

  /** Expansion is deterministic, so the atoms that it evaluates form a path in the decision tree. */
  private expand(obligations: readonly Formula[], tree: Decision, isTrue: Valuation): readonly number[] {
    let node = tree;
    const choices = this.choicesOf({ kind: 'and', parts: obligations }, (atom) => {
      const value = isTrue(atom);
      if (node.branches === undefined) {
        node.atom = atom;
        node.branches = [{}, {}];
        this.bytes += BYTES_PER_OBJECT;
      }
      node = node.branches[value ? 1 : 0];
      return value;
    });
    node.transitions = choices.map((choice) => this.transitionOf(choice));
    return node.transitions;
  }

  private choicesOf(formula: Formula, isTrue: Valuation): readonly Choice[] {
    switch (formula.kind) {
      case 'literal':
        return isTrue(formula.atom) === formula.isTrue ? NO_OBLIGATIONS : [];
      case 'and': {
        let choices = NO_OBLIGATIONS;
        for (const part of formula.parts) {
          const added = this.choicesOf(part, isTrue);
          if (added.length === 0) return [];
          choices = this.minimal(choices.flatMap((choice) => added.map((other) => choice | other)));
        }
        return choices;
      }
      case 'or': {
        const choices: Choice[] = [];
        for (const part of formula.parts) {
          const added = this.choicesOf(part, isTrue);
          if (added.includes(0n)) return NO_OBLIGATIONS;
          for (const choice of added) choices.push(choice);
        }
        return this.minimal(choices);
      }
      default: {
        const bit = this.bits.get(formula) as bigint;
        const now = this.choicesOf(formula.of, isTrue);
        if (formula.kind === 'always') return now.map((choice) => choice | bit);
        return this.minimal([...now, bit | (bit << 1n)]);
      }
    }
  }

  /** Drops subsumed choices: a choice with more obligations than another accepts no additional behavior. */
  private minimal(choices: readonly Choice[]): readonly Choice[] {
    let kept: Choice[] = [];
    for (const choice of choices) {
      this.meter.spend(WORK_PER_CHOICE * (kept.length + 1));
      if (kept.some((other) => (other & choice) === other)) continue;
      kept = kept.filter((other) => (other & choice) !== choice);
      kept.push(choice);
    }
    return kept;
  }

  private transitionOf(choice: Choice): number {
    const key = choice.toString(32);
    const existing = this.transitionNumbers.get(key);
    if (existing !== undefined) return existing;
    const postponed = this.eventualities.reduce((all, bit) => all | (choice & bit), 0n);
    this.transitionNumbers.set(key, this.transitions.length);
    this.bytes += BYTES_PER_OBJECT;
    return this.transitions.push({ target: this.stateOf(choice ^ postponed), postponed }) - 1;
  }

  private stateOf(obligationBits: bigint): number {
    const key = obligationBits.toString(32);
    const existing = this.stateNumbers.get(key);
    if (existing !== undefined) return existing;
    const obligations = [...this.bits].filter(([, bit]) => (obligationBits & bit) !== 0n).map(([formula]) => formula);
    this.stateNumbers.set(key, this.states.length);
    this.bytes += BYTES_PER_OBJECT;
    return this.states.push({ obligations, tree: {} }) - 1;
  }
}
