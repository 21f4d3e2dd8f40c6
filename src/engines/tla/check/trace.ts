/**
 * Reconstructs a counterexample trace with each step's action, arguments and changes. The search stores only parent
 * pointers, so the actions are recovered by regenerating the successors.
 */
import type { Span } from '../syntax/source.ts';
import { renderValue } from '../values/render-value.ts';
import { evaluationError } from '../values/value-error.ts';
import { NO_VALUE } from '../values/value-store.ts';
import { changesOf } from './changes.ts';
import { INITIAL, type Model } from './model.ts';
import type { NamedAction } from './next-steps.ts';
import type { Search, Violation } from './search.ts';

export interface TraceStep {
  /** Undefined for the initial state. */
  readonly action: string | undefined;
  readonly at: Span | undefined;
  readonly arguments: Readonly<Record<string, string>>;
  /** The arguments as value handles. */
  readonly values: readonly number[];
  /** The state after the step. */
  readonly state: Int32Array;
  /** All variables for the initial state; afterwards only the changes, e.g. votes[n1]. */
  readonly changes: Readonly<Record<string, string>>;
  /** The value of ALIAS, if the configuration has one. */
  readonly alias?: string;
}

/** Regenerates the successors of a state. */
type StepSource = Pick<Search, 'model' | 'revisit'>;

const TEXT_MAX = 2000;

export function traceTo(
  search: Search,
  { from, successor }: Pick<Violation, 'from' | 'successor'>,
): readonly TraceStep[] {
  const states: Int32Array[] = successor === undefined ? [] : [successor];
  for (let state = from; state >= 0; state = search.parentOf(state)) states.push(search.stateOf(state));
  return stepsThrough(search, states.reverse());
}

/** Builds the trace for a sequence of consecutive states. */
export function stepsThrough(search: StepSource, states: readonly Int32Array[]): readonly TraceStep[] {
  const { model } = search;
  return states.map((state, index): TraceStep => {
    const before = states[index - 1];
    const taken = before === undefined ? undefined : actionBetween(search, before, state);
    const alias = aliasOf(model, state, states[index + 1] ?? state, index + 1);
    return {
      action: taken?.name,
      at: taken?.at,
      arguments: taken?.arguments ?? {},
      values: taken?.values ?? [],
      state,
      changes: changesBetween(model, before, state),
      ...(alias === undefined ? {} : { alias }),
    };
  });
}

interface TakenAction extends Pick<TraceStep, 'arguments' | 'values'> {
  readonly name: string;
  readonly at: Span;
}

function actionBetween(search: StepSource, before: Int32Array, after: Int32Array): TakenAction | undefined {
  const { machine, next, actions } = search.model;
  let found: TakenAction | undefined;
  search.revisit(before, (number) => {
    if (after.some((word, position) => machine.slots[next + position] !== word)) return false;
    const action = number === INITIAL ? undefined : actions[number];
    if (action === undefined) return true;
    const evaluated = evaluateArguments(machine, action);
    const values = evaluated.map(({ value }) => value);
    const texts = evaluated.map(({ name, value }) => [name, renderValue(machine.store, value, TEXT_MAX)] as const);
    found = { name: action.name, at: action.at, arguments: Object.fromEntries(texts), values };
    return true;
  });
  return found;
}

/** Arguments are lazy, so a step can be taken although one of them has no value. Such an argument is omitted. */
export function evaluateArguments({ store }: Model['machine'], action: NamedAction): { name: string; value: number }[] {
  const { depth } = store;
  return action.arguments.flatMap(({ name, evaluate }) => {
    try {
      return [{ name, value: evaluate() }];
    } catch (error) {
      evaluationError(error);
      store.depth = depth;
      return [];
    }
  });
}

function changesBetween(
  { machine, specification }: Model,
  before: Int32Array | undefined,
  after: Int32Array,
): Readonly<Record<string, string>> {
  const changes = specification.variables.flatMap(({ name }, position) =>
    changesOf(machine.store, name, before?.[position] ?? NO_VALUE, after[position] as number),
  );
  return Object.fromEntries(changes);
}

/** An error in the alias is shown in its place, so that it does not hide the counterexample. */
function aliasOf(model: Model, state: Int32Array, following: Int32Array, level: number): string | undefined {
  const { alias, machine, current, next } = model;
  if (alias === undefined) return undefined;
  machine.slots.set(state, current);
  machine.slots.set(following, next);
  machine.statistics.level = level;
  const { depth } = machine.store;
  try {
    return renderValue(machine.store, alias(), TEXT_MAX);
  } catch (error) {
    machine.store.depth = depth;
    return `cannot be evaluated: ${evaluationError(error).message}`;
  }
}
