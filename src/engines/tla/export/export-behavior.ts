/**
 * Writes a behavior as a JSON document, in one of two formats.
 *
 * `itf` is the Informal Trace Format (Apalache's ADR-015), with the action and its arguments as two more variables.
 * It keeps sets, maps and integers apart. `json` is plain JSON, as the module Json writes it; each of its steps is also a valid line for
 * trace validation.
 */
import type { Model } from '../check/model.ts';
import type { TraceStep } from '../check/trace.ts';
import { argumentAt, partAt } from '../values/order.ts';
import { renderJson } from '../values/render-json.ts';
import { areFieldNames, renderValue } from '../values/render-value.ts';
import { KIND, type ValueStore } from '../values/value-store.ts';

export type BehaviorFormat = 'itf' | 'json';

export interface ExportedBehavior {
  readonly trace: readonly TraceStep[];
  /** For a lasso: the index of the state that follows the last state. */
  readonly backTo?: number | undefined;
  readonly description: string;
}

type Fields = readonly (readonly [name: string, json: string])[];

/** The name that Quint uses for model-based testing. */
const ACTION_TAKEN = 'mbt::actionTaken';
/** Quint's mbt::nondetPicks wraps its values in Some and None, which the reader itf-py rejects. */
const ARGUMENTS = 'mbt::arguments';

/** The document has one line per state. Its size counts toward the memory limit of the model's meter. */
export function exportBehavior(model: Model, behavior: ExportedBehavior, format: BehaviorFormat): string {
  const { specification, machine } = model;
  const { trace, backTo, description } = behavior;
  const names = machine.variables.map(({ name }) => name);
  let length = 0;
  const states = trace.map((step, index) => {
    const line = format === 'itf' ? itfState(model, step, index) : jsonStep(model, step);
    length += line.length;
    machine.store.reserveText(length);
    return line;
  });
  const list = `[\n${states.join(',\n')}\n]`;
  const source = `${specification.name}.tla`;
  const fields: Fields =
    format === 'itf'
      ? [
          ['#meta', JSON.stringify({ format: 'ITF', source, description })],
          ['vars', JSON.stringify([...names, ACTION_TAKEN, ARGUMENTS])],
          ['states', list],
        ]
      : [
          ['source', JSON.stringify(source)],
          ['description', JSON.stringify(description)],
          ['steps', list],
        ];
  return `${objectOf(backTo === undefined ? fields : [...fields, ['loop', String(backTo)]])}\n`;
}

function itfState({ machine }: Model, step: TraceStep, index: number): string {
  const { store, variables } = machine;
  const pairs = argumentsOf(step, (value) => itfValue(store, value)).map(
    ([name, json]) => `[${JSON.stringify(name)},${json}]`,
  );
  return objectOf([
    ['#meta', JSON.stringify({ index })],
    ...variables.map(({ name }, position) => [name, itfValue(store, step.state[position] as number)] as const),
    [ACTION_TAKEN, JSON.stringify(step.action ?? (index === 0 ? 'init' : 'stutter'))],
    [ARGUMENTS, `{"#map":[${pairs.join(',')}]}`],
  ]);
}

function jsonStep({ machine }: Model, step: TraceStep): string {
  const state = jsonState(machine, step.state);
  if (step.action === undefined) return objectOf([['state', state]]);
  return objectOf([
    ['action', JSON.stringify(step.action)],
    ['args', objectOf(argumentsOf(step, (value) => jsonValue(machine.store, value)))],
    ['state', state],
  ]);
}

export function jsonState({ store, variables }: Model['machine'], state: Int32Array): string {
  return objectOf(variables.map(({ name }, position) => [name, jsonValue(store, state[position] as number)]));
}

export function jsonValue(store: ValueStore, value: number): string {
  return store.isKind(value, KIND.infinite) ? JSON.stringify(renderValue(store, value)) : renderJson(store, value);
}

function argumentsOf({ arguments: names, values }: TraceStep, render: (value: number) => string): Fields {
  return Object.keys(names).map((name, index) => [name, render(values[index] as number)]);
}

/** Values are untyped, so a function on 1..n is always a sequence, and a function on identifiers always a record. */
function itfValue(store: ValueStore, value: number): string {
  if (store.isInteger(value)) return `{"#bigint":"${store.integerOf(value)}"}`;
  const join = (render: (index: number) => string): string => {
    let text = '';
    for (let index = 0; index < store.sizeOf(value); index++) {
      text += `${index === 0 ? '' : ','}${render(index)}`;
      store.reserveText(text.length);
    }
    return text;
  };
  const item = (index: number): string => itfValue(store, store.item(value, index));
  const key = (index: number): string => itfValue(store, argumentAt(store, value, index));
  const part = (index: number): string => itfValue(store, partAt(store, value, index));
  switch (store.kindOf(value)) {
    case KIND.tuple:
      return `[${join(item)}]`;
    case KIND.set:
      return `{"#set":[${join(item)}]}`;
    case KIND.function:
      return areFieldNames(store, store.item(value, 0))
        ? `{${join((index) => `${key(index)}:${part(index)}`)}}`
        : `{"#map":[${join((index) => `[${key(index)},${part(index)}]`)}]}`;
    case KIND.infinite:
      return JSON.stringify({ '#unserializable': renderValue(store, value) });
    default:
      return renderJson(store, value);
  }
}

export function objectOf(fields: Fields): string {
  return `{${fields.map(([name, json]) => `${JSON.stringify(name)}:${json}`).join(',')}}`;
}
