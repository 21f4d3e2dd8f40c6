/**
 * Checks a specification: its assumptions, then every state and step, then what is asked of whole behaviours. `holds` is
 * said only after everything was explored; what ended early is `unknown`, with what had been explored.
 */
import type { Budget } from '../../../kernel/budget.ts';
import { defined } from '../../../kernel/defined.ts';
import type { VerdictStatus } from '../../../kernel/verdict.ts';
import type { ByteReader, ByteWriter } from '../../model-checker/explore/saved-bytes.ts';
import { withFrozenRegisters } from '../compile/registers.ts';
import type { Specification } from '../names/specification.ts';
import type { Place } from '../syntax/source.ts';
import { LimitError, located } from '../values/meter.ts';
import { evaluationError, type ValueError } from '../values/value-error.ts';
import { partOf } from './formula-parts.ts';
import { type LargeVariable, largestVariable } from './largest-variable.ts';
import { LivenessCheck } from './liveness.ts';
import { compileAssumptions, compileTraced, INITIAL, NO_STATE_SCOPE } from './model.ts';
import { brokenConjunct, testOf } from './properties.ts';
import { type Breach, type Counts, Search, type SearchLimits } from './search.ts';
import { type TraceStep, traceTo } from './trace.ts';
import { hasSomethingToCheck, type Requirements, requirementsOf } from './vacuity.ts';

export interface PropertyOutcome {
  readonly name: string;
  readonly status: VerdictStatus;
}

/** What ended the check: a broken property, or an expression that has no value. */
export interface Finding {
  readonly kind: Breach['kind'] | 'assumption' | 'temporal' | 'postcondition';
  /** The name of the property that is broken. */
  readonly property?: string;
  /** For an error outside any behavior: what was being evaluated, e.g. "The postcondition Accepted". */
  readonly subject?: string;
  /** What is wrong, e.g. why an expression has no value. */
  readonly text?: string;
  /** What is likely meant by an expression that has no value. */
  readonly advice?: string;
  /** Places with the same mistake, which further checks would come to. */
  readonly others?: readonly ValueError[];
  /** It went wrong while a step was being made, which the trace does not have. */
  readonly isInStep?: true;
  /** The conjunct that is false, or the expression without a value. */
  readonly at?: Place;
  /** Of a conjunct that begins with \A, for which values it is false. */
  readonly values?: Readonly<Record<string, string>>;
  readonly trace: readonly TraceStep[];
  /** Of a behaviour that repeats: the step of the trace that follows the last one. */
  readonly backTo?: number;
}

/** A limit, and the evaluation that it interrupted if that was a long one. */
export interface Stop extends Pick<LimitError, 'limit' | 'at' | 'subject'> {
  readonly largest?: LargeVariable | undefined;
}

export interface CheckOutcome {
  readonly verdict: VerdictStatus;
  readonly counts: Counts;
  /** The number of ASSUME statements that were evaluated to the end. */
  readonly assumptions: number;
  /** Whether every state was explored. */
  readonly isWhole: boolean;
  readonly properties: readonly PropertyOutcome[];
  /** Actions that no step was made by: the model says less than it seems to. */
  readonly neverFired: readonly { readonly name: string; readonly at: Place }[];
  readonly finding?: Finding;
  /** The limit that ended the check early. */
  readonly stop?: Stop;
  /** The same as text. */
  readonly reason?: string;
  /** A finished check without a finding is `holds` only if these are met. */
  readonly requirements: Requirements;
  /** False if the search could only have found evaluation errors. */
  readonly hasSomethingToCheck: boolean;
  /** Whether random operators decided what was explored. */
  readonly isSampled: boolean;
}

export class SpecificationCheck {
  readonly search: Search;
  private readonly specification: Specification;
  readonly limits: SearchLimits;
  private finding: Finding | undefined;
  private readonly liveness: LivenessCheck;
  private stop: Stop | undefined;
  private assumptions = 0;

  /**
   * `saved` by a check of the same specification; limits may have been others. Compiling evaluates constants, so it
   * spends `budget` and may throw a `LimitError`.
   */
  constructor(specification: Specification, limits: SearchLimits, saved?: ByteReader, budget?: Budget) {
    this.specification = specification;
    this.limits = limits;
    this.search = new Search(specification, limits, saved, budget);
    this.liveness = new LivenessCheck(this.search);
  }

  /** Whether a limit ended it. */
  get isUnfinished(): boolean {
    return this.finding === undefined && this.stop !== undefined;
  }

  save(into: ByteWriter): void {
    this.search.save(into);
  }

  /** Runs once, until it is done or reaches a limit. A check restored from `save` continues from there. */
  run(budget: Budget, onProgress?: (counts: Counts) => void): CheckOutcome {
    const { search, liveness } = this;
    try {
      search.model.machine.store.meter.limited(budget, this.limits.bytesMax, () => this.checkAll(onProgress));
    } catch (error) {
      if (error instanceof LimitError) {
        const { limit, at, subject } = error;
        this.stop = { limit, at, subject, largest: largestVariable(search) };
      } else this.finding = { ...errorFinding(error), subject: 'A temporal formula' };
    }
    // Counterexamples are built outside the limits, so that a violation found at the last moment is not lost.
    if (search.breach !== undefined) this.finding = this.findingOf(search.breach);
    const lasso = withFrozenRegisters(search.model.machine, () => liveness.counterexample());
    if (lasso !== undefined) this.finding = { kind: 'temporal', ...lasso };
    return this.outcome;
  }

  private checkAll(onProgress?: (counts: Counts) => void): void {
    const { search, liveness } = this;
    this.finding = this.brokenAssumption();
    if (this.finding !== undefined) return;
    search.run(onProgress);
    if (search.breach !== undefined) return;
    withFrozenRegisters(search.model.machine, () => liveness.run());
    if (liveness.results.every(({ status }) => status !== 'violated')) this.finding = this.brokenPostcondition();
  }

  private brokenAssumption(): Finding | undefined {
    const { model } = this.search;
    for (const [index, holds] of compileAssumptions(model).entries()) {
      const { name, body } = this.specification.assumptions[index] as Specification['assumptions'][number];
      const finding = judged('assumption', name, holds, body.at);
      if (finding?.kind !== 'error') this.assumptions += 1;
      if (finding !== undefined) return finding;
    }
    return undefined;
  }

  private brokenPostcondition(): Finding | undefined {
    const { postcondition } = this.specification.checked;
    if (postcondition === undefined) return undefined;
    const { machine } = this.search.model;
    const { distinct, generated, depth, waiting } = this.search.counts;
    Object.assign(machine.measures, { distinct, generated, diameter: depth, level: depth, queue: waiting });
    const holds = testOf(machine, partOf(postcondition), NO_STATE_SCOPE);
    return judged('postcondition', postcondition.name, holds, postcondition.at);
  }

  private findingOf(breach: Breach): Finding {
    const { kind, property, error } = breach;
    const { model } = this.search;
    const trace = traceTo(this.search, breach);
    if (error !== undefined) {
      const explained = explainError(this.search, breach, error);
      const isInStep = breach.from >= 0 && breach.made === undefined;
      const others = model.incomplete.some(({ message }) => message === explained.message)
        ? model.incomplete.filter(({ message }) => message !== explained.message)
        : [];
      return { kind, ...toldError(explained), trace, others, ...(isInStep && { isInStep }) };
    }
    if (property === undefined) return { kind, trace };
    const { machine, current, next, step } = model;
    if (breach.from >= 0) machine.slots.set(this.search.stateOf(breach.from), current);
    if (breach.made !== undefined) machine.slots.set(breach.made, next);
    const scope = kind === 'step' ? step : model.made;
    return { kind, property: property.name, ...brokenConjunct(machine, property.part, scope), trace };
  }

  private get outcome(): CheckOutcome {
    const { finding, stop, search } = this;
    const requirements = requirementsOf(search, this.liveness.results);
    const isDone = search.ending === 'exhausted' && stop === undefined && requirements.every(({ isMet }) => isMet);
    const isBroken = finding !== undefined && finding.kind !== 'error';
    const verdict = isBroken ? 'violated' : isDone && finding === undefined ? 'holds' : 'unknown';
    return {
      verdict,
      counts: search.counts,
      assumptions: this.assumptions,
      isWhole: search.ending === 'exhausted',
      requirements,
      hasSomethingToCheck: hasSomethingToCheck(search.model),
      isSampled: search.model.machine.isSampled,
      properties: this.properties,
      neverFired: this.neverFired,
      ...(finding === undefined ? {} : { finding }),
      ...(stop === undefined || finding !== undefined ? {} : { stop, reason: stop.limit.reason }),
    };
  }

  private get properties(): readonly PropertyOutcome[] {
    const { invariants, properties } = this.specification.checked;
    return [...invariants, ...properties].map(({ name }) => ({ name, status: this.statusOf(name) }));
  }

  /** A property may have safety and liveness conjuncts; it holds only if all of them were checked to the end. */
  private statusOf(name: string): VerdictStatus {
    const { broken, ending, initialStates, model } = this.search;
    const results = this.liveness.results.filter(({ property }) => property === name);
    if (broken.has(name) || results.some(({ status }) => status === 'violated')) return 'violated';
    if (ending !== 'exhausted' || initialStates === 0) return 'unknown';
    const conjuncts = model.properties.temporal.filter((each) => each.name === name);
    return results.filter(({ status }) => status === 'holds').length === conjuncts.length ? 'holds' : 'unknown';
  }

  private get neverFired(): CheckOutcome['neverFired'] {
    const { taken, model } = this.search;
    const fired = new Set(model.actions.filter((_, number) => (taken[number] as number) > 0).map(({ at }) => at));
    const silent = new Map(
      model.actions.filter(({ at }) => !fired.has(at)).map((action) => [action.at, action] as const),
    );
    // PlusCal adds Terminating for algorithms that may end.
    const isAdded = (name: string): boolean =>
      name === 'Terminating' && model.specification.variables.some((each) => each.name === 'pc');
    return [...silent.values()].filter(({ name }) => !isAdded(name)).map(({ name, at }) => ({ name, at }));
  }
}

/** Checks an assumption or the postcondition. */
function judged(kind: Finding['kind'], name: string | undefined, holds: () => boolean, at: Place): Finding | undefined {
  const named = name === undefined ? kind : `${kind} ${name}`;
  try {
    return holds() ? undefined : { kind, at, trace: [], ...defined({ property: name }) };
  } catch (error) {
    const finding = errorFinding(located(error, at, `the ${named}`));
    return { ...finding, at: finding.at ?? at, subject: `The ${named}` };
  }
}

/** Of an expression outside of any state or path. */
function errorFinding(error: unknown): Finding {
  return { kind: 'error', ...toldError(evaluationError(error)), trace: [] };
}

function toldError({ message, at, advice }: ValueError): Pick<Finding, 'text' | 'at' | 'advice'> {
  return { text: message, ...defined({ at, advice }) };
}

/**
 * Where an expression has no value, which one it is. The code that explores does not know its places, since that would
 * cost time in every state: so the step that failed is taken once more with code that does.
 */
function explainError(search: Search, { from }: Breach, error: ValueError): ValueError {
  if (error.at !== undefined) return error;
  const traced = compileTraced(search.model, (action) => {
    const { properties, constraints, stepConstraints } = traced;
    const judged = action === INITIAL ? properties.initial : properties.steps;
    for (const holds of [...constraints, ...(action === INITIAL ? [] : stepConstraints)]) holds();
    for (const { holds } of [...properties.invariants, ...judged]) holds();
    return false;
  });
  const { machine, current, makeInitialStates, makeNextStates } = traced;
  try {
    if (from >= 0) {
      machine.slots.set(search.stateOf(from), current);
      makeNextStates();
    } else makeInitialStates();
    return error;
  } catch (again) {
    const told = evaluationError(again);
    return told.at === undefined ? error : told;
  }
}
