/**
 * An automaton that accepts the behaviors that satisfy temporal formulas (J.-M. Couvreur, "On-the-fly Verification of
 * Linear Temporal Logic", 1999). Its states are sets of formulas still to be fulfilled. <>F may be postponed at any
 * step; a run is accepting if it postpones none forever.
 *
 * The whole automaton is exponential in the formula, so transitions are computed only for the truth values that steps
 * of the specification really have, and are memoized in a decision tree over the atoms.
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
 * One way to fulfill formulas now. Each temporal subformula has two bits: the lower says that it is due again in the
 * next state, the higher that it is an eventuality which was postponed.
 */
type Choice = bigint;

const NOTHING_DUE: readonly Choice[] = [0n];

/** A node of a decision tree: it asks for an atom, has the transitions, or is not computed yet. */
interface Decision {
  atom?: number;
  branches?: readonly [Decision, Decision];
  transitions?: readonly number[];
}

/** An estimate for a state, a transition or a node of a decision tree. */
const BYTES_PER_OBJECT = 150;
/** An operation on big integers, in units of the meter. */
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
  private readonly states: { readonly due: readonly Formula[]; readonly tree: Decision }[];
  /** Keys are text, because V8 hashes only the lowest digit of a big integer. */
  private readonly stateNumbers = new Map<string, number>();
  private readonly transitionNumbers = new Map<string, number>();

  constructor(formulas: readonly Formula[], meter: Meter) {
    this.meter = meter;
    for (const formula of formulas) this.assignBits(formula);
    this.states = [{ due: formulas, tree: {} }];
    if (formulas.length === 0) this.stateNumbers.set('0', 0);
  }

  /** The transitions from `state` that a step allows, as indexes into `transitions`. */
  transitionsFrom(state: number, isTrue: Valuation): readonly number[] {
    const { due, tree } = this.states[state] as (typeof this.states)[number];
    let node = tree;
    while (node.branches !== undefined) node = node.branches[isTrue(node.atom as number) ? 1 : 0];
    return node.transitions ?? this.expand(due, tree, isTrue);
  }

  private assignBits(formula: Formula): void {
    if ('parts' in formula) for (const part of formula.parts) this.assignBits(part);
    if (!('of' in formula) || this.bits.has(formula)) return;
    const bit = 1n << BigInt(2 * this.bits.size);
    this.bits.set(formula, bit);
    if (formula.kind === 'finally') this.eventualities.push(bit << 1n);
    this.assignBits(formula.of);
  }

  /** The same answers lead to the same next question, so the questions asked form a path of the tree. */
  private expand(due: readonly Formula[], tree: Decision, isTrue: Valuation): readonly number[] {
    let node = tree;
    const choices = this.choicesOf({ kind: 'and', parts: due }, (atom) => {
      const answer = isTrue(atom);
      if (node.branches === undefined) {
        node.atom = atom;
        node.branches = [{}, {}];
        this.bytes += BYTES_PER_OBJECT;
      }
      node = node.branches[answer ? 1 : 0];
      return answer;
    });
    node.transitions = choices.map((choice) => this.transitionOf(choice));
    return node.transitions;
  }

  private choicesOf(formula: Formula, isTrue: Valuation): readonly Choice[] {
    switch (formula.kind) {
      case 'literal':
        return isTrue(formula.atom) === formula.isTrue ? NOTHING_DUE : [];
      case 'and': {
        let choices = NOTHING_DUE;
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
          if (added.includes(0n)) return NOTHING_DUE;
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

  /** Drops each choice that leaves more to be fulfilled than another: it accepts no further behavior. */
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
    const known = this.transitionNumbers.get(key);
    if (known !== undefined) return known;
    const postponed = this.eventualities.reduce((all, bit) => all | (choice & bit), 0n);
    this.transitionNumbers.set(key, this.transitions.length);
    this.bytes += BYTES_PER_OBJECT;
    return this.transitions.push({ target: this.stateOf(choice ^ postponed), postponed }) - 1;
  }

  private stateOf(dueBits: bigint): number {
    const key = dueBits.toString(32);
    const known = this.stateNumbers.get(key);
    if (known !== undefined) return known;
    const due = [...this.bits].filter(([, bit]) => (dueBits & bit) !== 0n).map(([formula]) => formula);
    this.stateNumbers.set(key, this.states.length);
    this.bytes += BYTES_PER_OBJECT;
    return this.states.push({ due, tree: {} }) - 1;
  }
}
