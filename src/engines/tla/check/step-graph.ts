/**
 * The state graph for liveness checking, labeled with the truth values of the temporal formulas' atoms. Every state has
 * a stuttering self-loop, since a specification always allows stuttering. Successors outside the constraints are
 * omitted, as in TLC.
 */
import { ChunkedWordArray } from '../../model-checker/explore/chunked-word-array.ts';
import { ExactSet } from '../../model-checker/explore/state-set.ts';
import { LimitError, WORK_PER_STEP } from '../values/meter.ts';
import type { Search } from './search.ts';
import type { Atom } from './temporal-formula.ts';

/** The index of a step is stored in one word. */
const STEPS_MAX = 2 ** 31 - 1;

/** The steps of the leading states: the index of each state's first step, and the target of each step. */
export class Edges {
  readonly firstSteps = new ChunkedWordArray();
  readonly targets = new ChunkedWordArray();

  get bytes(): number {
    return this.firstSteps.bytes + this.targets.bytes;
  }
}

export class StepGraph {
  initialStates = 0;
  /**
   * Symmetry reduction is unsound for liveness, so with symmetry the graph stores all states of each orbit. Otherwise
   * it reuses the search's states and their indexes.
   */
  private readonly all: ExactSet | undefined;
  private readonly search: Search;
  private readonly searched: number;
  private readonly atoms: readonly Atom[];
  private readonly firstSteps: ChunkedWordArray;
  private readonly targets: ChunkedWordArray;
  /**
   * With a view, a step's actual successor can differ from the stored state with the same view, so the successor is
   * stored for each step.
   */
  private readonly successor: ChunkedWordArray | undefined;
  /** Cached truth values by atom, then by state or step: 0 for not evaluated, 1 for false, 2 for true. */
  private readonly truth: (Uint8Array | undefined)[] = [];
  private truthBytes = 0;
  /** The state of the atom that is being evaluated. */
  private evaluated = 0;

  /** Without symmetry and view, `edges` may already hold some states. The caller counts its memory. */
  constructor(search: Search, atoms: readonly Atom[], edges: Edges) {
    this.firstSteps = edges.firstSteps;
    this.targets = edges.targets;
    this.search = search;
    this.searched = search.counts.distinct;
    this.atoms = atoms;
    const { representative, view, machine } = search.model;
    if (view !== undefined) this.successor = new ChunkedWordArray();
    else if (representative !== undefined) this.all = new ExactSet(machine.variables.length);
    if (this.all === undefined) machine.queueLength = () => search.queueLengthAfter(this.evaluated);
  }

  /** Throws a `LimitError` at a limit. */
  build(): void {
    const { search, firstSteps, targets, all } = this;
    const { meter } = search.model.machine.store;
    this.findInitialStates();
    for (let state = firstSteps.length; state < this.count; state++) {
      firstSteps.push(targets.length);
      const seen = new Set<number>();
      const words = this.wordsOf(state);
      search.model.machine.slots.set(words, search.model.next);
      this.addStep(state, seen);
      search.revisit(words, (action) => {
        meter.spend(WORK_PER_STEP);
        if (search.satisfiesConstraints(action)) this.addStep(this.indexOfSuccessor(), seen);
        return false;
      });
      meter.spend(WORK_PER_STEP);
      if (all !== undefined) search.enforceStateLimit(all.count);
    }
    if (targets.length > STEPS_MAX)
      throw new LimitError({ kind: 'states', reason: `the liveness graph exceeds ${STEPS_MAX} steps` });
    firstSteps.push(targets.length);
  }

  private findInitialStates(): void {
    const { search, all } = this;
    const { machine, next } = search.model;
    this.initialStates = search.initialStates;
    if (all === undefined) return;
    search.revisit(undefined, (action) => {
      if (search.satisfiesConstraints(action)) all.insert(machine.slots, next);
      return false;
    });
    this.initialStates = all.count;
  }

  get count(): number {
    return this.all?.count ?? this.searched;
  }

  get bytes(): number {
    const { all, successor, truthBytes } = this;
    return (all?.bytes ?? 0) + (successor?.bytes ?? 0) + truthBytes;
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

  /** Evaluated lazily, because most atoms matter only in the few loops that may violate a property. */
  isTrue(atom: number, state: number, step: number): boolean {
    const { isAction, holds } = this.atoms[atom] as Atom;
    let cached = this.truth[atom];
    if (cached === undefined) {
      cached = new Uint8Array(isAction ? this.targets.length : this.count);
      this.truth[atom] = cached;
      this.truthBytes += cached.length;
    }
    const index = isAction ? step : state;
    if (cached[index] === 0) {
      this.search.model.machine.store.meter.spend(WORK_PER_STEP);
      this.evaluated = state;
      this.load(state, this.search.model.current);
      if (isAction) this.loadSuccessor(step);
      cached[index] = holds() ? 2 : 1;
    }
    return cached[index] === 2;
  }

  private loadSuccessor(step: number): void {
    const { successor, search } = this;
    const { machine, next } = search.model;
    const width = machine.variables.length;
    if (successor === undefined) this.load(this.target(step), next);
    else for (let word = 0; word < width; word++) machine.slots[next + word] = successor.at(step * width + word);
  }

  private load(state: number, at: number): void {
    (this.all ?? this.search).load(state, this.search.model.machine.slots, at);
  }

  private indexOfSuccessor(): number {
    const { all, search } = this;
    if (all === undefined) return search.indexOfSuccessor();
    const { machine, next } = search.model;
    const existing = all.find(machine.slots, next);
    return existing >= 0 ? existing : all.insert(machine.slots, next);
  }

  private addStep(target: number, seen: Set<number>): void {
    const { successor, search, targets } = this;
    if (successor === undefined && seen.has(target)) return;
    seen.add(target);
    targets.push(target);
    const { machine, next } = search.model;
    for (let word = 0; successor !== undefined && word < machine.variables.length; word++)
      successor.push(machine.slots[next + word] as number);
  }
}
