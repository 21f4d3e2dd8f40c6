/**
 * Trace validation: decides whether the logs of a run match a behavior of a specification. A validator compiles the
 * specification once and then validates any number of runs, whose events may come from files or from memory.
 */
import type { Budget } from '../../../kernel/budget.ts';
import { fail } from '../../../kernel/failure.ts';
import type { Part } from '../check/formula-parts.ts';
import { compileAssumptions, compileModel, type Model } from '../check/model.ts';
import { falseConjunct, type StateProperty } from '../check/properties.ts';
import type { SearchLimits } from '../check/search.ts';
import type { Generate } from '../compile/actions.ts';
import { machineFor } from '../compile/compiler.ts';
import type { Specification } from '../names/specification.ts';
import { textAt } from '../syntax/source.ts';
import type { Definition } from '../syntax/syntax-tree.ts';
import { type Limit, LimitError } from '../values/meter.ts';
import { evaluationError, ValueError } from '../values/value-error.ts';
import { NO_VALUE } from '../values/value-store.ts';
import { actionsIn, calledActions, compileCalls, valueOrNone } from './action-calls.ts';
import { EXAMPLE_LINE, requireComparableClocks, type TraceLog } from './events.ts';
import { type Expectation, type FalseConjunct, type Reason, renderState, StepExplainer } from './explain-step.ts';
import { argumentIndex, isObserved } from './match-value.ts';
import { oneOf, resolveEvents, suggestion } from './resolve-events.ts';
import { StateArchive } from './state-archive.ts';
import { type Line, type OnSuccessor, pathTo, type SearchNode, type Steps, TraceSearch } from './trace-search.ts';

export interface ValidatorOptions extends SearchLimits {
  /** The bound on consecutive steps that have no line. With 0, the logs are complete. */
  readonly unloggedStepsMax: number;
  /** The actions that may occur without a line; by default all. */
  readonly unloggedActions?: readonly string[] | undefined;
  /** For tests: the words of unpinned values that trigger their release. */
  readonly garbageWordsMax?: number;
}

type State = Readonly<Record<string, string>>;

export interface Rejection {
  /** `bound`: a behavior with more unlogged steps might match. */
  readonly kind: 'rejected' | 'bound';
  /** The next line of each log that could have come next, and why it does not match. */
  readonly blocked: readonly { readonly line: Line; readonly reason: Reason | undefined }[];
  /** A state after the longest matching prefix. */
  readonly state: State;
  /** The last line before which or at which the search had a choice. */
  readonly lastChoice: Line | undefined;
}

/** The logs match, but only behaviors that violate an invariant or an action property. */
interface PropertyViolation {
  readonly kind: 'property';
  readonly property: string;
  readonly reason: FalseConjunct;
  /** The last line that was matched, if any. */
  readonly line: Line | undefined;
  readonly state: State;
}

type Ending =
  | { readonly kind: 'accepted'; readonly taken: ReadonlySet<string>; readonly unloggedSteps: number }
  | Rejection
  | PropertyViolation
  | { readonly kind: 'limit'; readonly limit: Limit }
  | { readonly kind: 'error'; readonly error: ValueError; readonly line: Line | undefined };

export type RunOutcome = Ending & {
  readonly lines: number;
  /** The length of the longest matching prefix. */
  readonly matched: number;
  readonly states: number;
};

const ANY_STEP: Expectation = { action: undefined, args: [], state: [] };
/** Runs share an archive up to this size, because short runs have many values in common. */
const REUSED_ARCHIVE_BYTES_MAX = 2 ** 24;

export class TraceValidator {
  readonly model: Model;
  /** The actions that the next-state relation calls, by name. */
  readonly actions: ReadonlyMap<string, Definition>;
  private readonly options: ValidatorOptions;
  private readonly next: Part;
  private readonly explainer: StepExplainer;
  private readonly compiled = new Map<string | undefined, Generate>();
  private archive: StateArchive;
  private expected = ANY_STEP;
  private onSuccessor: OnSuccessor = () => {};

  /** Compilation evaluates constants and assumptions, so it may throw a `LimitError` or a `ValueError`. */
  constructor(specification: Specification, options: ValidatorOptions, budget?: Budget) {
    // Constraints, symmetry and views only reduce the state space for model checking.
    const reductions = { constraints: [], actionConstraints: [], symmetry: undefined, view: undefined };
    const whole = { ...specification, checked: { ...specification.checked, ...reductions } };
    const machine = machineFor(whole);
    // A trace has few states, so errors can afford to carry their location from the start.
    machine.trace();
    const onInitialState = (): boolean => {
      this.onSuccessor(undefined);
      return false;
    };
    this.model = machine.store.meter.limited(budget, options.bytesMax, () => {
      const model = compileModel(whole, onInitialState, machine);
      const index = compileAssumptions(model).findIndex((holds) => !holds());
      if (index >= 0) throw new ValueError('the assumption is false', whole.assumptions[index]?.body.at);
      return model;
    });
    this.options = options;
    this.archive = new StateArchive(machine, options.garbageWordsMax);
    this.next = this.model.behavior?.next ?? failWithoutBehavior(specification);
    this.actions = actionsIn(this.next.expression);
    this.explainer = new StepExplainer(this.model, this.next);
    for (const name of options.unloggedActions ?? []) requireAction(name, [...this.actions.keys()]);
  }

  /** The actions of the next-state relation that are not in `taken`. */
  actionsOutside(taken: ReadonlySet<string>): readonly Definition[] {
    const names = new Set(this.model.actions.map(({ name }) => name));
    // PlusCal adds Terminating, a stuttering step.
    return [...this.actions.values()].filter(
      ({ name }) => names.has(name) && !taken.has(name) && name !== 'Terminating',
    );
  }

  /** The names of the configured properties that a finite trace cannot decide. */
  uncheckedProperties(): readonly string[] {
    const { postconditions, possible } = this.model.specification.checked;
    return [...new Set([...this.model.properties.temporal, ...postconditions, ...possible].map(({ name }) => name))];
  }

  /** `logs` has one entry per process, or a single one. An event with an unknown name fails with `input/invalid`. */
  validate(logs: readonly TraceLog[], budget?: Budget): RunOutcome {
    const { model, options } = this;
    const { store, variables } = model.machine;
    requireComparableClocks(logs);
    const actions = calledActions(this.next.expression);
    const resolved = logs.map((log) => resolveEvents(log, actions, variables));
    const lines = resolved.reduce((sum, { length }) => sum + length, 0);
    if (lines === 0) failOnEmptyRun(logs);
    if (this.archive.bytes > REUSED_ARCHIVE_BYTES_MAX)
      this.archive = new StateArchive(model.machine, options.garbageWordsMax);
    const { archive } = this;
    store.meter.track(archive);
    const searches: TraceSearch[] = [];
    const start = (isAllowed: (isInitial: boolean) => boolean): TraceSearch => {
      const search = new TraceSearch(model, this.steps, resolved, { ...options, archive, isAllowed });
      searches.push(search);
      store.meter.track(search);
      return search;
    };
    const { depth } = store;
    let ending: Ending;
    try {
      ending = store.meter.limited(budget, options.bytesMax, () => this.decide(start));
    } catch (error) {
      store.depth = depth;
      ending =
        error instanceof LimitError
          ? { kind: 'limit', limit: error.limit }
          : { kind: 'error', error: evaluationError(error), line: searches.at(-1)?.activeLine };
    } finally {
      for (const consumer of [archive, ...searches]) store.meter.release(consumer);
    }
    const last = searches.at(-1);
    return { ...ending, lines, matched: last?.furthest[0]?.matched ?? 0, states: last?.states ?? 0 };
  }

  /** A property that fails after a wrong guess is no violation, so the first search avoids such steps. */
  private decide(start: (isAllowed: (isInitial: boolean) => boolean) => TraceSearch): Ending {
    const pruned = { steps: 0 };
    const safe = start((isInitial) => {
      if (this.violatedProperty(isInitial) === undefined) return true;
      pruned.steps += 1;
      return false;
    });
    const last = safe.run();
    if (last !== undefined) return acceptance(pathTo(last));
    if (pruned.steps === 0) return this.rejection(safe);
    const unrestricted = start(() => true);
    const unsafe = unrestricted.run();
    if (unsafe === undefined) return this.rejection(unrestricted);
    return safe.reachedBound() ? this.rejection(safe) : this.firstViolation(unrestricted, pathTo(unsafe));
  }

  private violatedProperty(isInitial: boolean): StateProperty | undefined {
    const { invariants, initial, steps } = this.model.properties;
    return invariants.find(({ holds }) => !holds()) ?? (isInitial ? initial : steps).find(({ holds }) => !holds());
  }

  private firstViolation(search: TraceSearch, path: readonly SearchNode[]): PropertyViolation {
    const { machine, step, successor, properties } = this.model;
    let line: Line | undefined;
    for (const node of path) {
      line = node.line ?? line;
      search.loadStep(node);
      const property = this.violatedProperty(node.parent === undefined);
      if (property === undefined) continue;
      const conjunct = falseConjunct(machine, property.part, properties.steps.includes(property) ? step : successor);
      const state = renderState(this.model.machine, search.stateOf(node));
      return {
        kind: 'property',
        property: property.name,
        reason: { kind: 'conjunct', text: textAt(conjunct.at), ...conjunct },
        line,
        state,
      };
    }
    throw new ValueError('a property has different values for the same step', this.next.expression.at);
  }

  private rejection(search: TraceSearch): Rejection {
    const [node] = search.furthest;
    if (node === undefined)
      throw new ValueError('no state satisfies the initial predicate', this.model.behavior?.init[0]?.expression.at);
    const blocked = search.nextLines(node).map((line) => {
      const candidates = search.furthest.filter((each) => search.nextLines(each).includes(line));
      return {
        line,
        reason: this.explainer.explain(
          candidates.map((each) => search.stateOf(each)),
          line.expected,
        ),
      };
    });
    const path = pathTo(node);
    const choice = path.findLastIndex(({ parent }) => (parent?.choices ?? search.initialStates) > 1);
    return {
      kind: search.reachedBound() ? 'bound' : 'rejected',
      blocked,
      state: renderState(this.model.machine, search.stateOf(node)),
      lastChoice: choice < 0 ? undefined : path.slice(choice).find(({ line }) => line !== undefined)?.line,
    };
  }

  private readonly steps: Steps = {
    initial: (onSuccessor) => {
      this.onSuccessor = onSuccessor;
      this.model.generateInitialStates();
    },
    logged: (expected, onSuccessor) => {
      const { machine, current, next } = this.model;
      this.generate(expected, onSuccessor);
      if (expected.action !== undefined) return;
      machine.slots.copyWithin(next, current, current + machine.variables.length);
      if (this.hasLoggedState()) onSuccessor(undefined);
    },
    unlogged: (onSuccessor) => {
      for (const action of this.options.unloggedActions ?? [undefined])
        this.generate({ ...ANY_STEP, action }, onSuccessor);
    },
  };

  private generate(expected: Expectation, onSuccessor: OnSuccessor): void {
    const generate = this.compiled.get(expected.action) ?? this.compile(expected.action);
    this.expected = expected;
    this.onSuccessor = onSuccessor;
    generate();
  }

  private compile(action: string | undefined): Generate {
    const { machine } = this.model;
    const generate = compileCalls(this.model, this.next, action, {
      call: (values, body, _, parameters) => () =>
        this.expected.args.every((observation) => {
          const index = argumentIndex(observation, parameters);
          if (index < 0) return false;
          const evaluate = values[index];
          if (evaluate === undefined) return true;
          const value = valueOrNone(machine, evaluate);
          return value !== NO_VALUE && isObserved(machine.store, observation, value);
        }) && body(),
      step: (calls) => {
        if (this.hasLoggedState()) this.onSuccessor(calls);
        return false;
      },
    });
    this.compiled.set(action, generate);
    return generate;
  }

  private hasLoggedState(): boolean {
    const { machine, next } = this.model;
    return this.expected.state.every((each) =>
      isObserved(machine.store, each, machine.slots[next + each.index] as number),
    );
  }
}

function acceptance(path: readonly SearchNode[]): Ending {
  const taken = new Set<string>();
  for (const node of path) for (let { calls } = node; calls !== undefined; calls = calls.outer) taken.add(calls.name);
  return { kind: 'accepted', taken, unloggedSteps: path.filter(({ unlogged }) => unlogged > 0).length };
}

function requireAction(name: string, names: readonly string[]): void {
  if (names.includes(name)) return;
  fail('input/invalid', {
    message: `"${name}" is not an action of the next-state relation`,
    path: 'unlogged_actions',
    received: name,
    expected: oneOf(names),
    nextStep: suggestion(name, names) ?? 'Name an action that the next-state relation calls.',
  });
}

function failWithoutBehavior({ name }: Specification): never {
  return fail('input/missing', {
    message: `${name} has no behavior to compare the trace with`,
    path: 'config',
    expected: 'a definition Spec, or Init and Next',
    nextStep: 'Name them in the configuration: SPECIFICATION, or INIT and NEXT.',
  });
}

function failOnEmptyRun(logs: readonly TraceLog[]): never {
  return fail('input/invalid', {
    message: `the log ${logs.map(({ name }) => name).join(', ')} is empty`,
    path: 'trace',
    expected: `at least one line, e.g. ${EXAMPLE_LINE}`,
    nextStep: 'Check that the program logs its steps and flushes the file.',
  });
}
