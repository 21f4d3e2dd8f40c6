/**
 * The way to a breach, told as steps: by which action, with which arguments, and what it changes. The search keeps only
 * where each state came from; the actions are found by making the successors again.
 */
import type { Place } from '../syntax/source.ts';
import { renderValue } from '../values/render-value.ts';
import { NO_VALUE } from '../values/value-store.ts';
import { changesOf } from './changes.ts';
import { INITIAL, type Model } from './model.ts';
import type { Breach, Search } from './search.ts';

export interface TraceStep {
  /** Undefined for the initial state. */
  readonly action: string | undefined;
  readonly at: Place | undefined;
  readonly arguments: Readonly<Record<string, string>>;
  /** The same as values. */
  readonly values: readonly number[];
  /** The words of the state that it leads to. */
  readonly state: Int32Array;
  /** The whole initial state, then what changed, e.g. votes[n1]. */
  readonly changes: Readonly<Record<string, string>>;
  /** What ALIAS gives, where the configuration names one. */
  readonly alias?: string;
}

const TEXT_MAX = 2000;

export function traceTo(search: Search, { from, made }: Pick<Breach, 'from' | 'made'>): readonly TraceStep[] {
  const states: Int32Array[] = made === undefined ? [] : [made];
  for (let state = from; state >= 0; state = search.parentOf(state)) states.push(search.stateOf(state));
  return stepsThrough(search, states.reverse());
}

/** The steps between states that follow each other. */
export function stepsThrough(search: Search, states: readonly Int32Array[]): readonly TraceStep[] {
  const { model } = search;
  return states.map((state, index): TraceStep => {
    const before = states[index - 1];
    const taken = before === undefined ? undefined : actionBetween(search, before, state);
    const alias = aliasOf(model, state, states[index + 1] ?? state);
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
  readonly at: Place;
}

function actionBetween(search: Search, before: Int32Array, after: Int32Array): TakenAction | undefined {
  const { machine, next, actions } = search.model;
  let found: TakenAction | undefined;
  search.revisit(before, (number) => {
    if (after.some((word, position) => machine.slots[next + position] !== word)) return false;
    const action = number === INITIAL ? undefined : actions[number];
    if (action === undefined) return true;
    const values = action.arguments.map(({ evaluate }) => evaluate());
    const texts = action.arguments.map(
      ({ name }, index) => [name, renderValue(machine.store, values[index] as number, TEXT_MAX)] as const,
    );
    found = { name: action.name, at: action.at, arguments: Object.fromEntries(texts), values };
    return true;
  });
  return found;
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

function aliasOf(model: Model, state: Int32Array, following: Int32Array): string | undefined {
  const { alias, machine, current, next } = model;
  if (alias === undefined) return undefined;
  machine.slots.set(state, current);
  machine.slots.set(following, next);
  return renderValue(machine.store, alias(), TEXT_MAX);
}
