/** Compares the projected state of an implementation with a state of the specification, as trace validation does. */
import { copyJson, expectObject, failOnArgument, tagOf } from '../../../kernel/javascript-values.ts';
import type { Machine } from '../compile/machine.ts';
import { isObject, type Logged } from '../trace/events.ts';
import { parsePath } from '../trace/key-text.ts';
import { keyOf, matches, type Observation, valueAtPath } from '../trace/match-value.ts';
import { argumentAt, partAt } from '../values/order.ts';
import { renderValue } from '../values/render-value.ts';
import { KIND, NO_VALUE, type ValueStore } from '../values/value-store.ts';

export interface Difference {
  readonly path: string;
  /** In TLA+ syntax. */
  readonly expected: string;
  /** As JSON. */
  readonly actual: string;
}

const VALUE_LENGTH_MAX = 500;

/** Rejects a projection that is empty or names an unknown variable, because it would match every state. */
export function observationsOf({ variables }: Machine, projection: unknown): readonly Observation[] {
  const names = variables.map(({ name }) => name);
  const example = `state: (system) => ({ ${names[0]}: system.${names[0]} })`;
  const reject = (received: unknown): never =>
    failOnArgument('driver.state()', received, `one or more of the variables ${names.join(', ')}`, example);
  const fields = Object.entries(expectObject('driver.state()', projection, example));
  if (fields.length === 0) reject(projection);
  return fields.map(([field, value]) => {
    const { name, path } = parsePath(field) ?? reject(field);
    if (!names.includes(name)) reject(field);
    return {
      field,
      index: names.indexOf(name),
      path,
      logged: copyJson(value ?? null, `driver.state().${field}`, toPlain),
    };
  });
}

function toPlain(value: unknown): unknown {
  if (typeof value === 'bigint') return Number(value);
  if (tagOf(value) === 'Set') return [...(value as Set<unknown>)];
  if (tagOf(value) !== 'Map') return value;
  return Object.fromEntries(
    [...(value as Map<unknown, unknown>)].map(([key, each]) => [
      typeof key === 'string' ? key : JSON.stringify(toPlain(key)),
      each ?? null,
    ]),
  );
}

export function differencesOf(
  store: ValueStore,
  observations: readonly Observation[],
  state: Int32Array,
): Difference[] {
  return observations.flatMap(({ field, index, path, logged }) =>
    compare(store, field, logged, valueAtPath(store, state[index] as number, path)),
  );
}

/** Descends into functions with equal domains, to name the elements that differ. */
function compare(store: ValueStore, path: string, actual: Logged, value: number): Difference[] {
  if (value !== NO_VALUE && matches(store, actual, value)) return [];
  if (value !== NO_VALUE && store.isKind(value, KIND.function) && isObject(actual)) {
    const keys = Array.from({ length: store.sizeOf(value) }, (_, index) =>
      keyOf(store, argumentAt(store, value, index)),
    );
    if (keys.length === Object.keys(actual).length && keys.every((key) => Object.hasOwn(actual, key)))
      return keys.flatMap((key, index) =>
        compare(store, `${path}[${key}]`, actual[key] as Logged, partAt(store, value, index)),
      );
  }
  const expected = value === NO_VALUE ? 'no such element' : renderValue(store, value, VALUE_LENGTH_MAX);
  return [{ path, expected, actual: JSON.stringify(actual).slice(0, VALUE_LENGTH_MAX) }];
}
