/**
 * Checks a specification: its assumptions, then every state and step, then what is asked of whole behaviours. `holds` is
 * said only after everything was explored; what ended early is `unknown`, with what had been explored.
 */
import type { Budget } from '../../kernel/budget.ts';
import { defined } from '../../kernel/defined.ts';
import type { VerdictStatus } from '../../kernel/verdict.ts';
import type { ByteReader, ByteWriter } from '../../model-checking/explore/saved-bytes.ts';
import { withFrozenRegisters } from '../compile/registers.ts';
import type { Specification } from '../names/specification.ts';
import type { Place } from '../syntax/source.ts';
import { evaluationError, type ValueError } from '../values/value-error.ts';
import { partOf } from './formula-parts.ts';
import { judgeTemporal, type TemporalResult } from './liveness.ts';
import { compileAssumptions, compileTraced, INITIAL, NO_STATE_SCOPE } from './model.ts';
import { brokenConjunct, testOf } from './properties.ts';
import { type Breach, type Counts, Search, type SearchLimits } from './search.ts';
import { type TraceStep, traceTo } from './trace.ts';
import { type Requirements, requirementsOf } from './vacuity.ts';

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

export interface CheckOutcome {
  readonly verdict: VerdictStatus;
  readonly counts: Counts;
  /** Whether every state was explored. */
  readonly isWhole: boolean;
  readonly properties: readonly PropertyOutcome[];
  /** Actions that no step was made by: the model says less than it seems to. */
  readonly neverFired: readonly { readonly name: string; readonly at: Place }[];
  readonly finding?: Finding;
  /** The limit that ended the check early. */
  readonly reason?: string;
  /** A finished check without a finding is `holds` only if these are met. */
  readonly requirements: Requirements;
  /** Whether random operators decided what was explored. */
  readonly isSampled: boolean;
}

export class SpecificationCheck {
  readonly search: Search;
  private readonly specification: Specification;
  readonly limits: SearchLimits;
  private finding: Finding | undefined;
  private temporal: readonly TemporalResult[] | undefined;
  private reason: string | undefined;

  /** `saved` by a check of the same specification; limits may have been others. */
  constructor(specification: Specification, limits: SearchLimits, saved?: ByteReader) {
    this.specification = specification;
    this.limits = limits;
    this.search = new Search(specification, limits, saved);
  }

  /** Whether a limit ended it. */
  get isUnfinished(): boolean {
    return this.finding === undefined && this.reason !== undefined;
  }

  save(into: ByteWriter): void {
    this.search.save(into);
  }

  /** Goes on until it is done or the budget is. */
  run(budget: Budget, onProgress?: (counts: Counts) => void): CheckOutcome {
    this.reason = undefined;
    this.finding ??= this.brokenAssumption();
    if (this.finding === undefined && !this.search.run(budget, onProgress)) this.reason = budget.exhausted;
    const { ending, breach } = this.search;
    if (ending?.kind === 'limit') this.reason = ending.reason;
    if (breach !== undefined) this.finding ??= this.findingOf(breach);
    if (ending?.kind === 'exhausted' && this.finding === undefined)
      try {
        this.judgeWhole(budget);
      } catch (error) {
        this.finding = { ...errorFinding(error), subject: 'A temporal formula' };
      }
    return this.outcome;
  }

  private judgeWhole(budget: Budget): void {
    this.temporal = withFrozenRegisters(this.search.model.machine, () =>
      judgeTemporal(this.search, this.limits, budget),
    );
    const broken = this.temporal.find((result) => result.status === 'violated');
    if (broken?.status === 'violated') {
      const { property, trace, backTo } = broken;
      this.finding = { kind: 'temporal', property, trace, backTo };
      return;
    }
    const unknown = this.temporal.find((result) => result.status === 'unknown');
    if (unknown?.status === 'unknown') this.reason = unknown.reason;
    this.finding = this.brokenPostcondition();
  }

  private brokenAssumption(): Finding | undefined {
    const { model } = this.search;
    for (const [index, holds] of compileAssumptions(model).entries()) {
      const { name, body } = this.specification.assumptions[index] as Specification['assumptions'][number];
      const finding = judged('assumption', holds, body.at);
      if (finding?.kind === 'error')
        return { ...finding, subject: `The assumption${name === undefined ? '' : ` ${name}`}` };
      if (finding !== undefined) return { ...finding, ...defined({ property: name }) };
    }
    return undefined;
  }

  private brokenPostcondition(): Finding | undefined {
    const { postcondition } = this.specification.checked;
    if (postcondition === undefined) return undefined;
    const { machine } = this.search.model;
    const { distinct, generated, depth, waiting } = this.search.counts;
    Object.assign(machine.measures, { distinct, generated, diameter: depth, level: depth, queue: waiting });
    const finding = judged('postcondition', testOf(machine, partOf(postcondition), NO_STATE_SCOPE), postcondition.at);
    if (finding?.kind === 'error') return { ...finding, subject: `The postcondition ${postcondition.name}` };
    return finding === undefined ? undefined : { ...finding, property: postcondition.name };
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
    const { finding, reason, search } = this;
    const requirements = requirementsOf(search, this.temporal ?? []);
    const isDone =
      search.ending?.kind === 'exhausted' && reason === undefined && requirements.every(({ isMet }) => isMet);
    const isBroken = finding !== undefined && finding.kind !== 'error';
    const verdict = isBroken ? 'violated' : isDone && finding === undefined ? 'holds' : 'unknown';
    return {
      verdict,
      counts: search.counts,
      isWhole: search.ending?.kind === 'exhausted',
      requirements,
      isSampled: search.model.machine.isSampled,
      properties: this.properties,
      neverFired: this.neverFired,
      ...(finding === undefined ? {} : { finding }),
      ...(reason === undefined || finding !== undefined ? {} : { reason }),
    };
  }

  private get properties(): readonly PropertyOutcome[] {
    const { invariants, properties } = this.specification.checked;
    return [...invariants, ...properties].map(({ name }) => ({ name, status: this.statusOf(name) }));
  }

  /** A property may have safety and liveness conjuncts; it holds only if all of them were checked to the end. */
  private statusOf(name: string): VerdictStatus {
    const { broken, ending, initialStates, model } = this.search;
    const results = (this.temporal ?? []).filter(({ property }) => property === name);
    if (broken.has(name) || results.some(({ status }) => status === 'violated')) return 'violated';
    if (ending?.kind !== 'exhausted' || initialStates === 0) return 'unknown';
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

function judged(kind: Finding['kind'], holds: () => boolean, at: Place): Finding | undefined {
  try {
    return holds() ? undefined : { kind, at, trace: [] };
  } catch (error) {
    const finding = errorFinding(error);
    return { ...finding, at: finding.at ?? at };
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
