/**
 * Every state and every step of a specification, with which atoms of the temporal formulas are true where: what liveness
 * is judged on. Each state can also stay as it is, since a specification always allows that. Successors outside the
 * constraints are left out, as TLC does.
 */
import { GrowingWords } from '../../model-checker/explore/growing-words.ts';
import { ExactSet } from '../../model-checker/explore/state-set.ts';
import { WORK_PER_STEP } from '../values/meter.ts';
import type { Search } from './search.ts';
import type { Atom } from './temporal-formula.ts';

export class StepGraph {
  initialStates = 0;
  /**
   * States of an orbit owe different things, so under symmetry the graph has all of them. Else it has the states that
   * the search found, under the same numbers.
   */
  private readonly all: ExactSet | undefined;
  private readonly search: Search;
  private readonly searched: number;
  private readonly atoms: readonly Atom[];
  private readonly firstSteps = new GrowingWords();
  private readonly targets = new GrowingWords();
  /**
   * Under a view, states that look alike are one, and what a step really leads to differs from the state that stands for
   * it. So the words are kept for each step.
   */
  private readonly made: GrowingWords | undefined;
  /** By atom, then by state or step: 0 where it was not asked for yet, else 1 for false and 2 for true. */
  private readonly truth: (Uint8Array | undefined)[] = [];
  private truthBytes = 0;

  constructor(search: Search, atoms: readonly Atom[]) {
    this.search = search;
    this.searched = search.counts.distinct;
    this.atoms = atoms;
    const { representative, view, machine } = search.model;
    if (view !== undefined) this.made = new GrowingWords();
    else if (representative !== undefined) this.all = new ExactSet(machine.variables.length);
  }

  /** Throws a `LimitError` at a limit. */
  build(): void {
    const { search, firstSteps, targets, all } = this;
    const { meter } = search.model.machine.store;
    this.findInitialStates();
    for (let state = 0; state < this.count; state++) {
      firstSteps.push(targets.length);
      const seen = new Set<number>();
      const words = this.wordsOf(state);
      search.model.machine.slots.set(words, search.model.next);
      this.addStep(state, seen);
      search.revisit(words, (action) => {
        meter.spend(WORK_PER_STEP);
        if (search.isWithin(action)) this.addStep(this.numberOfMade(), seen);
        return false;
      });
      meter.spend(WORK_PER_STEP);
      if (all !== undefined) search.requireRoom(all.count);
    }
    firstSteps.push(targets.length);
  }

  private findInitialStates(): void {
    const { search, all } = this;
    const { machine, next } = search.model;
    this.initialStates = search.initialStates;
    if (all === undefined) return;
    search.revisit(undefined, (action) => {
      if (search.isWithin(action)) all.insert(machine.slots, next);
      return false;
    });
    this.initialStates = all.count;
  }

  get count(): number {
    return this.all?.count ?? this.searched;
  }

  get bytes(): number {
    const { all, made, targets, firstSteps, truthBytes } = this;
    return (all?.bytes ?? 0) + (made?.bytes ?? 0) + targets.bytes + firstSteps.bytes + truthBytes;
  }

  wordsOf(state: number): Int32Array {
    const words = new Int32Array(this.search.model.machine.variables.length);
    (this.all ?? this.search).load(state, words, 0);
    return words;
  }

  firstStep(state: number): number {
    return this.firstSteps.at(state);
  }

  target(step: number): number {
    return this.targets.at(step);
  }

  /** Evaluated when first asked for: most atoms matter only in the few loops that may break a property. */
  isTrue(atom: number, state: number, step: number): boolean {
    const { isOfStep, holds } = this.atoms[atom] as Atom;
    let known = this.truth[atom];
    if (known === undefined) {
      known = new Uint8Array(isOfStep ? this.targets.length : this.count);
      this.truth[atom] = known;
      this.truthBytes += known.length;
    }
    const place = isOfStep ? step : state;
    if (known[place] === 0) {
      this.search.model.machine.store.meter.spend(WORK_PER_STEP);
      this.load(state, this.search.model.current);
      if (isOfStep) this.loadMade(step);
      known[place] = holds() ? 2 : 1;
    }
    return known[place] === 2;
  }

  private loadMade(step: number): void {
    const { made, search } = this;
    const { machine, next } = search.model;
    const width = machine.variables.length;
    if (made === undefined) this.load(this.target(step), next);
    else for (let word = 0; word < width; word++) machine.slots[next + word] = made.at(step * width + word);
  }

  private load(state: number, at: number): void {
    (this.all ?? this.search).load(state, this.search.model.machine.slots, at);
  }

  private numberOfMade(): number {
    const { all, search } = this;
    if (all === undefined) return search.numberOfMade();
    const { machine, next } = search.model;
    const known = all.find(machine.slots, next);
    return known >= 0 ? known : all.insert(machine.slots, next);
  }

  private addStep(target: number, seen: Set<number>): void {
    const { made, search, targets } = this;
    if (made === undefined && seen.has(target)) return;
    seen.add(target);
    targets.push(target);
    const { machine, next } = search.model;
    for (let word = 0; made !== undefined && word < machine.variables.length; word++)
      made.push(machine.slots[next + word] as number);
  }
}
