/**
 * Checks that an invariant Inv is inductive: Init => Inv, and Inv /\ Next => Inv'. It also checks that Inv implies the
 * other invariants and the action properties, and that no assertion fails in a step from it.
 *
 * The states that satisfy Inv are enumerated if there are few enough candidates. Larger spaces are sampled first. Few
 * independent samples satisfy a strong invariant, so most samples are mutations or successors of a state that does.
 */
import type { Budget } from '../../../kernel/budget.ts';
import { createPrng, type Prng } from '../../../kernel/prng.ts';
import { ExactSet } from '../../model-checker/explore/state-set.ts';
import type { Stop } from '../check/check-specification.ts';
import { checkAssumptions, type Finding, findingOf, type StepViolation } from '../check/finding.ts';
import type { Model } from '../check/model.ts';
import type { OnStep } from '../check/next-steps.ts';
import type { StateProperty } from '../check/properties.ts';
import { stepsThrough } from '../check/trace.ts';
import type { Specification } from '../names/specification.ts';
import { stopOf } from '../simulate/simulator.ts';
import { Stepper } from '../simulate/stepper.ts';
import type { Definition } from '../syntax/syntax-tree.ts';
import { LimitError } from '../values/meter.ts';
import { evaluationError, OverflowError, type ValueError } from '../values/value-error.ts';
import { CandidateStates } from './candidate-states.ts';
import { pick } from './value-space.ts';

export interface InductionSettings {
  readonly seed: number;
  /** The number of samples, if the candidates are sampled. */
  readonly samples: number;
  /** More candidates are not enumerated. */
  readonly candidatesMax: number;
  readonly bytesMax: number;
}

export interface InductionOutcome {
  readonly model: Model;
  readonly initialStates: number;
  /** The number of candidate states, which may be infinite. */
  readonly candidates: number;
  /** The distinct states that satisfy the invariant and whose successors were checked. */
  readonly states: number;
  /** The successors of each action. */
  readonly generated: readonly number[];
  /** The last method that ran to its end. */
  readonly completed: 'sampling' | 'enumeration' | undefined;
  /** `base`: the trace starts in an initial state. Otherwise it starts in any state that satisfies the invariant. */
  readonly failure?: { readonly obligation: 'base' | 'step' | 'implication'; readonly finding: Finding };
  readonly stop?: Stop;
}

/** Up to this many candidates are enumerated without sampling them first. */
const DIRECT_ENUMERATION_MAX = 1_000_000;
const STARTING_STATES_MAX = 1000;
/** The expected number of samples after which the chain returns to an initial state. */
const RESTART_INTERVAL = 500;

/** Throws a `ValueError` if the invariant does not give the values of each variable, and may throw a `LimitError`. */
export function checkInduction(
  specification: Specification,
  inductive: Definition,
  settings: InductionSettings,
  budget: Budget,
  onProgress?: (states: number) => void,
): InductionOutcome {
  const invariants = [inductive, ...specification.checked.invariants];
  const checked = { ...specification.checked, invariants, possible: [], checkDeadlock: false };
  const stepper = new Stepper({ ...specification, checked }, -1, settings.bytesMax, budget);
  return new InductionCheck(stepper, settings, onProgress).run(budget);
}

const STATES_PER_PROGRESS = 1024;

class InductionCheck {
  private readonly stepper: Stepper;
  private readonly settings: InductionSettings;
  private readonly onProgress: ((states: number) => void) | undefined;
  private readonly invariant: StateProperty;
  /** The invariants that are still expected to follow from the inductive one. */
  private implied: readonly StateProperty[];
  private readonly seen: ExactSet;
  private readonly startingStates: Int32Array[] = [];
  private initialStates = 0;
  private candidates = 0;
  private completed: InductionOutcome['completed'];
  private assumption: Finding | undefined;
  private failure:
    | { readonly obligation: 'base' | 'step' | 'implication'; readonly violation: StepViolation }
    | undefined;

  constructor(stepper: Stepper, settings: InductionSettings, onProgress?: (states: number) => void) {
    const { machine, properties } = stepper.model;
    this.stepper = stepper;
    this.settings = settings;
    this.onProgress = onProgress;
    this.invariant = properties.invariants[0] as StateProperty;
    this.implied = properties.invariants.slice(1);
    this.seen = new ExactSet(machine.variables.length);
    machine.store.meter.track(this.seen);
  }

  run(budget: Budget): InductionOutcome {
    const { model, generated } = this.stepper;
    let stop: Stop | undefined;
    try {
      model.machine.store.meter.limited(budget, this.settings.bytesMax, () => this.checkAll());
    } catch (error) {
      if (!(error instanceof LimitError)) throw this.located(error);
      stop = stopOf(error);
    }
    const { initialStates, candidates, completed, seen, failure, assumption } = this;
    const counts = { model, initialStates, candidates, completed, states: seen.count, generated: [...generated] };
    if (assumption !== undefined) return { ...counts, failure: { obligation: 'base', finding: assumption } };
    if (failure === undefined) return { ...counts, ...(stop && { stop }) };
    return { ...counts, failure: { obligation: failure.obligation, finding: this.findingOf(failure.violation) } };
  }

  private checkAll(): void {
    const { stepper, settings, startingStates } = this;
    this.assumption = checkAssumptions(stepper.model);
    if (this.assumption !== undefined) return;
    const violation = stepper.expand({ source: undefined, level: 0, seed: 0 }, () => {
      this.initialStates += 1;
      if (startingStates.length < STARTING_STATES_MAX) startingStates.push(stepper.successor);
    });
    if (violation !== undefined) this.failure = { obligation: 'base', violation };
    const [example] = startingStates;
    if (violation !== undefined || example === undefined) return;
    stepper.properties = { ...stepper.properties, invariants: [this.invariant] };
    const candidates = new CandidateStates(stepper.model, this.invariant.part, example);
    this.candidates = candidates.size;
    if (candidates.size > Math.min(DIRECT_ENUMERATION_MAX, settings.candidatesMax)) {
      if (this.sample(candidates, createPrng(settings.seed))) return;
      this.completed = 'sampling';
      if (candidates.size > settings.candidatesMax) return;
    }
    if (!candidates.some(() => this.checkCandidate() === 'failed')) this.completed = 'enumeration';
  }

  /** Returns true at a failure that ends the check. */
  private sample(candidates: CandidateStates, rng: Prng): boolean {
    const { stepper, startingStates } = this;
    const { machine, next } = stepper.model;
    let base = pick(startingStates, rng);
    let successor: Int32Array | undefined = base;
    for (let drawn = 0; drawn < this.settings.samples; drawn++) {
      if (rng.nextInt(RESTART_INTERVAL) === 0) successor = pick(startingStates, rng);
      if (successor !== undefined) machine.slots.set(successor, next);
      else if (!candidates.draw(rng, rng.nextInt(8) === 0 ? undefined : base)) continue;
      const state = stepper.successor;
      const takesStep = rng.nextInt(4) === 0;
      let successors = 0;
      successor = undefined;
      const result = this.checkCandidate(() => {
        if (takesStep && rng.nextInt(++successors) === 0) successor = stepper.successor;
      });
      if (result === 'failed') return true;
      if (result === 'passed') base = state;
    }
    return false;
  }

  /** Checks the state in the `next` slots, and its successors. */
  private checkCandidate(onSuccessor?: () => void): 'excluded' | 'passed' | 'failed' {
    const { stepper, seen } = this;
    const { machine, next, constraints } = stepper.model;
    const { depth } = machine.store;
    let weaker: StateProperty | undefined;
    machine.statistics.level = 1;
    try {
      if (!this.invariant.holds() || !constraints.every((holds) => holds())) return 'excluded';
      if (seen.insert(machine.slots, next) < 0) return 'passed';
      weaker = this.implied.find(({ holds }) => !holds());
    } catch (error) {
      machine.store.depth = depth;
      // A sample may be far outside the invariant, as 50000 is for x * x < 50000.
      if (error instanceof OverflowError && this.candidates > this.settings.candidatesMax) return 'excluded';
      this.failure = { obligation: 'step', violation: this.violationInCandidate(undefined, this.located(error)) };
      return 'failed';
    }
    if (weaker !== undefined) this.recordImplication(this.violationInCandidate(weaker, undefined));
    if (seen.count % STATES_PER_PROGRESS === 0) this.onProgress?.(seen.count);
    const expansion = { source: stepper.successor, level: 1, seed: 0 };
    let violation = stepper.expand(expansion, onSuccessor);
    if (violation?.kind === 'step') {
      this.recordImplication(violation);
      violation = stepper.expand(expansion, onSuccessor);
    }
    if (violation === undefined) return 'passed';
    this.failure = { obligation: 'step', violation };
    return 'failed';
  }

  /** Records the violation and skips the other properties. The search for a counterexample to induction continues. */
  private recordImplication(violation: StepViolation): void {
    this.failure = { obligation: 'implication', violation };
    this.implied = [];
    this.stepper.properties = { ...this.stepper.properties, steps: [] };
  }

  private located(caught: unknown): ValueError {
    const error = evaluationError(caught);
    error.at ??= this.invariant.at;
    return error;
  }

  private violationInCandidate(property: StateProperty | undefined, error: ValueError | undefined): StepViolation {
    const kind = error === undefined ? 'invariant' : 'error';
    return { kind, property, error, source: undefined, successor: this.stepper.successor };
  }

  private findingOf(violation: StepViolation): Finding {
    const { stepper } = this;
    const revisit = (source: Int32Array | undefined, onStep: OnStep): void => {
      stepper.expand({ source, level: 1, seed: 0 }, undefined, onStep);
    };
    const states = [violation.source, violation.successor].filter((state) => state !== undefined);
    return findingOf(stepper.model, violation, stepsThrough({ model: stepper.model, revisit }, states));
  }
}
