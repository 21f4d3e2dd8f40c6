/**
 * A specification, compiled to be explored. The state that is being left and the one that is being made have slots of
 * their own; invariants and constraints are judged on the latter, in place, before it is stored.
 */
import { type Act, compileAction, isComplete } from '../compile/actions.ts';
import { createMachine } from '../compile/compiler.ts';
import type { Evaluate, Machine, Scope, Test } from '../compile/machine.ts';
import { entering } from '../compile/references.ts';
import type { Specification } from '../names/specification.ts';
import type { Definition } from '../syntax/syntax-tree.ts';
import { ValueError } from '../values/value-error.ts';
import { type Behavior, behaviorOf, partOf } from './formula-parts.ts';
import { failIncomplete, type NamedAction, NextSteps, type OnStep } from './next-steps.ts';
import { type Properties, propertiesOf, testOf } from './properties.ts';
import { type Representative, symmetryOf } from './symmetry.ts';

export interface Model {
  readonly specification: Specification;
  readonly machine: Machine;
  /** First slot of the state that is being left. */
  readonly current: number;
  /** First slot of the state that is being made. */
  readonly next: number;
  /** Predicates see the state being made. */
  readonly made: Scope;
  /** Steps go from the one to the other. */
  readonly step: Scope;
  readonly behavior: Behavior | undefined;
  /** Each calls back when a state is complete. */
  readonly makeInitialStates: Act;
  readonly makeNextStates: Act;
  readonly actions: readonly NamedAction[];
  readonly incomplete: readonly ValueError[];
  readonly properties: Properties;
  readonly constraints: readonly Test[];
  readonly stepConstraints: readonly Test[];
  readonly representative: Representative | undefined;
  readonly view: Evaluate | undefined;
  /** Of a state and the one after it. */
  readonly alias: Evaluate | undefined;
}

export const NO_STATE_SCOPE: Scope = { names: undefined, current: -1, next: -1, open: undefined };

export function compileModel(
  specification: Specification,
  onStep: OnStep,
  machine: Machine = createMachine(specification.variables, specification.appearance),
): Model {
  const { variables } = specification;
  const current = machine.allocate(variables.length);
  const next = machine.allocate(variables.length);
  try {
    return compileOn(machine, specification, current, next, onStep);
  } catch (error) {
    if (!(error instanceof ValueError) || error.at !== undefined) throw error;
    // Sets that constants make, as in \A p \in 1 .. N : WF_vars(Step(p)), are evaluated already.
    machine.trace();
    return compileOn(machine, specification, current, next, onStep);
  }
}

/** The same model once more, with code that names the place where something goes wrong. */
export function compileTraced({ machine, specification, current, next }: Model, onStep: OnStep): Model {
  machine.trace();
  return compileOn(machine, specification, current, next, onStep);
}

function compileOn(
  machine: Machine,
  specification: Specification,
  current: number,
  next: number,
  onStep: OnStep,
): Model {
  const { checked } = specification;
  const made: Scope = { names: undefined, current: next, next: -1, open: undefined };
  const step: Scope = { names: undefined, current, next, open: undefined };
  const behavior = checked.behavior === undefined ? undefined : behaviorOf(machine, checked.behavior, made);
  const steps = new NextSteps(machine, onStep);
  const value = (definition: Definition): Evaluate => machine.compileValue(partOf(definition).expression, made);
  return {
    specification,
    machine,
    current,
    next,
    made,
    step,
    behavior,
    makeInitialStates: behavior === undefined ? () => false : initialStates(machine, behavior, made, onStep),
    makeNextStates: behavior === undefined ? () => false : nextStates(steps, behavior, step, checked),
    actions: steps.actions,
    incomplete: steps.incomplete,
    properties: propertiesOf(machine, checked, made, step),
    constraints: checked.constraints.map((each) => testOf(machine, partOf(each), made)),
    stepConstraints: checked.actionConstraints.map((each) => testOf(machine, partOf(each), step)),
    representative: checked.symmetry === undefined ? undefined : symmetryOf(machine, value(checked.symmetry)()),
    view: checked.view === undefined ? undefined : value(checked.view),
    alias: checked.alias === undefined ? undefined : machine.compileValue(partOf(checked.alias).expression, step),
  };
}

/** The number that stands for "an initial state" where a step has the number of its action. */
export const INITIAL = -1;

function initialStates(machine: Machine, { init }: Behavior, made: Scope, onStep: OnStep): Act {
  const from = (index: number, scope: Scope): Act => {
    const part = init[index];
    if (part === undefined) {
      if (isComplete(machine, scope)) return () => onStep(INITIAL);
      return () => failIncomplete(machine, scope, 'the initial predicate');
    }
    const there = { ...scope, names: part.names };
    const act = compileAction(machine, part.expression, there, ({ open }) => from(index + 1, { ...made, open }));
    return entering(machine, part.lazySlots, act);
  };
  return from(0, { ...made, open: { first: made.current, assigned: 0n, isInitial: true } });
}

function nextStates(steps: NextSteps, { next }: Behavior, step: Scope, checked: Specification['checked']): Act {
  const { expression, names, lazySlots } = next;
  const scope = { ...step, names, open: { first: step.next, assigned: 0n } };
  const name = checked.behavior?.kind === 'init-next' ? checked.behavior.next.name : 'Next';
  const act = steps.compile(expression, scope, { name, at: expression.at, arguments: [], depth: 0 });
  return entering(steps.machine, lazySlots, act);
}

/** ASSUME: what the constants must fulfil. */
export function compileAssumptions({ machine, specification }: Model): readonly Test[] {
  return specification.assumptions.map(({ body }) => machine.compileTest(body, NO_STATE_SCOPE));
}
