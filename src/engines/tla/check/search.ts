/**
 * Explores every state of a specification, breadth-first and in TLC's order, and counts as TLC does: `generated` are the
 * initial states and all successors, one for each way to make an action true; `distinct` those kept.
 *
 * A successor outside the constraints is neither kept nor explored, but it is judged, and its predecessor is no
 * deadlock. States are stored whole, one word a variable, so none are confused.
 */
import type { Budget } from '../../../kernel/budget.ts';
import { GrowingWords } from '../../model-checker/explore/growing-words.ts';
import { type ByteReader, type ByteWriter, failForeign } from '../../model-checker/explore/saved-bytes.ts';
import { ExactSet } from '../../model-checker/explore/state-set.ts';
import { AssertionError } from '../compile/built-in.ts';
import { createMachine } from '../compile/compiler.ts';
import type { Test } from '../compile/machine.ts';
import type { Specification } from '../names/specification.ts';
import { LimitError, located, WORK_PER_STEP } from '../values/meter.ts';
import { evaluationError, type ValueError } from '../values/value-error.ts';
import type { StoreSize } from '../values/value-store.ts';
import { compileModel, INITIAL, type Model } from './model.ts';
import type { OnStep } from './next-steps.ts';
import type { StateProperty } from './properties.ts';

export interface Counts {
  readonly distinct: number;
  readonly generated: number;
  /** States on the longest of the shortest paths; an initial state has 1. */
  readonly depth: number;
  /** Distinct states that were not explored yet. */
  readonly waiting: number;
  readonly bytes: number;
}

export interface Breach {
  readonly kind: 'invariant' | 'step' | 'initial' | 'deadlock' | 'assertion' | 'error';
  readonly property: StateProperty | undefined;
  readonly error: ValueError | undefined;
  /** The state that was being left; -1 where an initial state breaks it. */
  readonly from: number;
  /** The state that was being judged; undefined where none was complete, as for a deadlock. */
  readonly made: Int32Array | undefined;
}

export type SearchEnding = 'exhausted' | 'breach' | 'limit';

export interface SearchLimits {
  readonly statesMax: number;
  readonly bytesMax: number;
  /** Whether to go on after a broken property, up to the last state. */
  readonly goesOnAfterBreach?: boolean;
}

const NO_STATE = -1;

export class Search {
  readonly model: Model;
  ending: SearchEnding | undefined;
  /** The first. */
  breach: Breach | undefined;
  /** Names of the broken properties. */
  readonly broken = new Set<string>();
  /** By action: successors made by it. */
  readonly taken: number[] = [];

  private readonly limits: SearchLimits;
  private readonly width: number;
  /** What tells states apart: their words, those of a representative under symmetry, or the value of a view. */
  private readonly keys: ExactSet;
  private readonly key: Int32Array;
  /** The states themselves, where the keys are something else. */
  private readonly originals: GrowingWords | undefined;
  private readonly parents = new GrowingWords();
  initialStates = 0;
  private generated = 0;
  private depth = 0;
  private explored = 0;
  /** The first state of the next level. */
  private levelEnd = 0;
  /** Of each level that was begun, its `levelEnd`. */
  private readonly levelEnds: number[] = [];
  private successors = 0;
  /** The search after the last fully explored state: a checkpoint has nothing of an evaluation that was interrupted. */
  private readonly settled = { distinct: 0, generated: 0, work: 0 };
  private readonly settledStore: StoreSize = { words: 0, names: 0 };
  private settledRegisters: readonly (readonly [number, number])[] = [];
  /** States that were explored before this search began; -1 unless it was restored. */
  private readonly exploredBefore: number = -1;
  /** A complete state is being judged; else a step is being made. */
  private isJudging = false;
  private onStep: OnStep = (action) => this.meet(action);

  /**
   * `saved` by a search of the same specification; limits may have been others. Compiling evaluates constants, so it
   * spends `budget` and may throw a `LimitError`.
   */
  constructor(specification: Specification, limits: SearchLimits, saved?: ByteReader, budget?: Budget) {
    this.limits = limits;
    const machine = createMachine(specification.variables, specification.appearance);
    const { meter } = machine.store;
    this.model = meter.limited(budget, limits.bytesMax, () =>
      compileModel(specification, (action) => this.onStep(action), machine),
    );
    const { view, representative, actions } = this.model;
    this.width = machine.variables.length;
    this.keys = new ExactSet(view === undefined ? this.width : 1);
    this.key = new Int32Array(this.width);
    if (view !== undefined || representative !== undefined) this.originals = new GrowingWords();
    for (const each of [this.keys, this.originals, this.parents]) if (each !== undefined) meter.track(each);
    for (const _ of actions) this.taken.push(0);
    if (saved === undefined) return;
    this.restore(saved);
    this.exploredBefore = this.explored;
  }

  /** Whether another search could go on from here, and would be further than this one was at its beginning. */
  get hasAdvanced(): boolean {
    return this.ending !== 'breach' && this.hasInitialStates && this.explored > this.exploredBefore;
  }

  get isRestored(): boolean {
    return this.exploredBefore >= 0;
  }

  private get hasInitialStates(): boolean {
    return this.levelEnds.length > 0;
  }

  save(into: ByteWriter): void {
    const { settled, explored, levelEnds, taken, depth, parents, model } = this;
    model.machine.store.save(into, this.settledStore);
    into.json(this.settledRegisters);
    into.json({ distinct: settled.distinct, generated: settled.generated, explored, depth, levelEnds, taken });
    // Neighbours are alike: most words are those of the state before.
    const before = new Int32Array(this.width);
    const state = new Int32Array(this.width);
    for (let number = 0; number < settled.distinct && !into.isFull; number++) {
      this.load(number, state, 0);
      for (let word = 0; word < state.length; word++)
        into.word(((state[word] as number) - (before[word] as number)) | 0);
      into.number(number - parents.at(number));
      before.set(state);
    }
  }

  private restore(from: ByteReader): void {
    const { machine, next } = this.model;
    machine.store.restore(from);
    for (const [register, value] of from.json() as [number, number][]) machine.registers.set(register, value);
    const { distinct, generated, explored, depth, levelEnds, taken } = from.json() as SavedCounts;
    if (taken.length !== this.taken.length) failForeign();
    machine.slots.fill(0, next, next + this.width);
    for (let number = 0; number < distinct; number++) {
      for (let word = next; word < next + this.width; word++)
        machine.slots[word] = (machine.slots[word] as number) + from.word();
      // A view may look at the level from which the state was reached.
      while (number === levelEnds[machine.measures.level]) machine.measures.level += 1;
      if (!this.insert(number - from.number())) failForeign();
    }
    this.initialStates = levelEnds[0] as number;
    this.levelEnds.push(...levelEnds);
    this.levelEnd = levelEnds.at(-1) as number;
    this.taken.splice(0, taken.length, ...taken);
    this.generated = generated;
    this.explored = explored;
    this.depth = depth;
    this.settle();
  }

  get counts(): Counts {
    const { keys, model, generated, depth } = this;
    const { bytes } = model.machine.store.meter;
    return { distinct: keys.count, generated, depth, waiting: keys.count - this.explored, bytes };
  }

  /**
   * Explores until every state is explored or a property is violated. A limit ends the search with a `LimitError`; it
   * can then be saved, but not run again. Each successor costs a step of the budget.
   */
  run(onProgress?: (counts: Counts) => void): void {
    try {
      if (!this.hasInitialStates) this.findInitialStates();
      while (this.ending === undefined) {
        if (this.explored === this.keys.count) this.ending = 'exhausted';
        else this.exploreNext();
        if (this.explored % STATES_PER_LOOK !== 0 || this.ending !== undefined) continue;
        this.requireRoom(this.keys.count);
        onProgress?.(this.counts);
      }
    } catch (error) {
      if (error instanceof LimitError) this.interrupt(error);
      throw error;
    }
  }

  private findInitialStates(): void {
    this.guarded(() => this.model.makeInitialStates());
    this.initialStates = this.keys.count;
    this.endLevel();
    this.depth = this.keys.count === 0 ? 0 : 1;
    this.settle();
  }

  /** Names the place only where one state took long: otherwise the limit fell on an arbitrary expression. */
  private interrupt(error: LimitError): void {
    const { machine, behavior } = this.model;
    this.ending = 'limit';
    if (this.hasInitialStates && machine.store.meter.work - this.settled.work < SLOW_STATE_WORK) {
      error.at = undefined;
      error.subject = undefined;
    } else if (this.successors >= SUCCESSORS_PER_LOOK) {
      error.at = (this.hasInitialStates ? behavior?.next : behavior?.init[0])?.expression.at;
      error.subject = this.hasInitialStates ? 'the successors of one state' : 'the initial states';
    } else if (this.hasInitialStates) located(error, behavior?.next.expression.at, 'the next-state relation');
    else located(error, behavior?.init[0]?.expression.at, 'the initial predicate');
  }

  /** Throws a `LimitError` if `states` reach the limit on states. */
  requireRoom(states: number): void {
    const { statesMax } = this.limits;
    if (states >= statesMax) throw new LimitError({ kind: 'states', reason: `${statesMax} states were reached` });
  }

  /** The words of a state. */
  stateOf(state: number): Int32Array {
    const words = new Int32Array(this.width);
    this.load(state, words, 0);
    return words;
  }

  /** The variable with the most different values, among the last states found. */
  mostVaried(): { readonly position: number; readonly values: number } {
    const { count } = this.keys;
    const seen = Array.from({ length: this.width }, () => new Set<number>());
    for (let state = Math.max(0, count - VARIED_SAMPLE); state < count; state++)
      for (const [position, value] of this.stateOf(state).entries()) seen[position]?.add(value);
    const sizes = seen.map(({ size }) => size);
    const values = Math.max(...sizes);
    return { position: sizes.indexOf(values), values };
  }

  parentOf(state: number): number {
    return this.parents.at(state);
  }

  /** Whether the state just made is within the constraints. */
  isWithin(action: number): boolean {
    const { constraints, stepConstraints, machine } = this.model;
    machine.measures.level += 1;
    try {
      const isWithin = allHold(constraints);
      machine.measures.level -= 1;
      return isWithin && (action === INITIAL || allHold(stepConstraints));
    } catch (error) {
      throw located(error, undefined, 'a constraint');
    }
  }

  /** Makes the successors of a state once more, for somebody else; `onStep` returns true when it has seen enough. */
  revisit(state: Int32Array | undefined, onStep: OnStep): void {
    const { machine, current, makeInitialStates, makeNextStates } = this.model;
    this.onStep = onStep;
    machine.measures.level = state === undefined ? 0 : this.levelOf(state);
    if (state === undefined) makeInitialStates();
    else {
      machine.slots.set(state, current);
      makeNextStates();
    }
  }

  private levelOf(state: Int32Array): number {
    this.model.machine.slots.set(state, this.model.next);
    const number = this.numberOfMade();
    const level = this.levelEnds.findIndex((end) => number < end);
    return level < 0 ? this.depth : level + 1;
  }

  /** Writes the words of a state. */
  load(state: number, into: Int32Array, at: number): void {
    const { keys, originals, width } = this;
    if (originals !== undefined) {
      for (let word = 0; word < width; word++) into[at + word] = originals.at(state * width + word);
      return;
    }
    const chunk = keys.chunkOf(state);
    const from = keys.offsetOf(state);
    for (let word = 0; word < width; word++) into[at + word] = chunk[from + word] as number;
  }

  private settle(): void {
    const { store, registers } = this.model.machine;
    this.settled.distinct = this.keys.count;
    this.settled.generated = this.generated;
    this.settled.work = store.meter.work;
    store.measure(this.settledStore);
    if (registers.size > 0) this.settledRegisters = [...registers];
  }

  private endLevel(): void {
    this.levelEnd = this.keys.count;
    this.levelEnds.push(this.levelEnd);
  }

  private exploreNext(): void {
    const { model, explored } = this;
    if (explored === this.levelEnd) {
      this.endLevel();
      this.depth += 1;
    }
    this.load(explored, model.machine.slots, model.current);
    model.machine.measures.level = this.depth;
    this.successors = 0;
    this.guarded(() => model.makeNextStates());
    this.explored += 1;
    this.settle();
    if (this.successors === 0 && this.ending === undefined && model.specification.checked.checkDeadlock)
      this.meetBreach('deadlock', undefined, undefined, explored);
  }

  /** What goes wrong while a state is made or judged ends the search there. */
  private guarded(make: () => void): void {
    const { store } = this.model.machine;
    const { depth } = store;
    try {
      make();
    } catch (error) {
      const told = evaluationError(error);
      store.depth = depth;
      this.meetBreach(told instanceof AssertionError ? 'assertion' : 'error', undefined, told, this.stateLeft);
    }
  }

  private get stateLeft(): number {
    return this.levelEnd === 0 ? NO_STATE : this.explored;
  }

  /** A state stands in the slots of the one being made. */
  private meet(action: number): boolean {
    const { model } = this;
    const { weight } = model.machine;
    model.machine.store.meter.spend(WORK_PER_STEP);
    this.isJudging = true;
    this.generated += 1;
    this.successors += 1;
    const isNew = !this.isWithin(action) || this.insert(this.stateLeft);
    if (action !== INITIAL) this.taken[action] = (this.taken[action] as number) + 1;
    model.machine.measures.level += 1;
    if (isNew && this.findBroken('invariant', model.properties.invariants)) return true;
    model.machine.measures.level -= 1;
    if (this.findBroken(action === INITIAL ? 'initial' : 'step', this.dueProperties(action))) return true;
    // The other ways to the same successor come right after.
    this.generated += weight - 1;
    this.isJudging = false;
    // One state may have an unbounded number of successors, and so may the initial predicate.
    if (this.successors % SUCCESSORS_PER_LOOK === 0) this.requireRoom(this.keys.count);
    return false;
  }

  private dueProperties(action: number): readonly StateProperty[] {
    const { initial, steps } = this.model.properties;
    return action === INITIAL ? initial : steps;
  }

  private insert(parent: number): boolean {
    const { keys, originals, width } = this;
    const { machine, next } = this.model;
    if (originals === undefined) {
      if (keys.insert(machine.slots, next) < 0) return false;
    } else {
      if (keys.insert(this.keyOfMade(), 0) < 0) return false;
      for (let word = 0; word < width; word++) originals.push(machine.slots[next + word] as number);
    }
    this.parents.push(parent);
    return true;
  }

  /** The number under which the state just made is known, or -1. */
  numberOfMade(): number {
    const { keys, originals, model } = this;
    return originals === undefined ? keys.find(model.machine.slots, model.next) : keys.find(this.keyOfMade(), 0);
  }

  private keyOfMade(): Int32Array {
    const { key, model } = this;
    const { representative, view, machine, next } = model;
    if (representative !== undefined) representative(machine.slots, next, key);
    if (view !== undefined) key[0] = this.viewOf(view);
    return key;
  }

  /** The view of the representative, where there is symmetry too. */
  private viewOf(view: () => number): number {
    const { model, key, width } = this;
    const { slots } = model.machine;
    if (model.representative === undefined) return view();
    const made = slots.slice(model.next, model.next + width);
    slots.set(key, model.next);
    const value = view();
    slots.set(made, model.next);
    return value;
  }

  private findBroken(kind: Breach['kind'], properties: readonly StateProperty[]): boolean {
    for (let index = 0; index < properties.length; index++) {
      const property = properties[index] as StateProperty;
      try {
        if (property.holds()) continue;
      } catch (error) {
        throw located(error, property.at, `the ${kind === 'invariant' ? kind : 'property'} ${property.name}`);
      }
      this.meetBreach(kind, property, undefined, this.stateLeft);
      if (this.ending !== undefined) return true;
    }
    return false;
  }

  private meetBreach(
    kind: Breach['kind'],
    property: StateProperty | undefined,
    error: ValueError | undefined,
    from: number,
  ): void {
    const { machine, next } = this.model;
    const made = this.isJudging ? machine.slots.slice(next, next + this.width) : undefined;
    this.breach ??= { kind, property, error, from, made };
    if (property !== undefined) this.broken.add(property.name);
    if (this.limits.goesOnAfterBreach === true && error === undefined) return;
    // As in TLC, the depth is that of the deepest state found, which may be on the next level already.
    if (from !== NO_STATE && (made !== undefined || this.keys.count > this.levelEnd)) this.depth += 1;
    this.ending = 'breach';
  }
}

interface SavedCounts {
  readonly distinct: number;
  readonly generated: number;
  readonly explored: number;
  readonly depth: number;
  readonly levelEnds: readonly number[];
  readonly taken: readonly number[];
}

const STATES_PER_LOOK = 64;
const SUCCESSORS_PER_LOOK = 4096;
/** A few milliseconds. */
const SLOW_STATE_WORK = 2 ** 18;
const VARIED_SAMPLE = 50_000;

function allHold(tests: readonly Test[]): boolean {
  for (let index = 0; index < tests.length; index++) if (!(tests[index] as Test)()) return false;
  return true;
}
