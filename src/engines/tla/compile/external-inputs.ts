/**
 * IOEnv and the operators that read JSON files. Both go through `Machine.inputs`, which the caller supplies: a
 * specification never sees the environment of this process, and reads only the files that the caller allows.
 */
import { describeValue } from '../values/sets.ts';
import { ValueError } from '../values/value-error.ts';
import { KIND, type ValueStore } from '../values/value-store.ts';
import { argumentOf, type BuiltInCall } from './built-in-call.ts';
import type { Evaluate, JsonFile, Machine } from './machine.ts';

export function environment({ store, inputs }: Machine): Evaluate {
  const entries = Object.entries(inputs?.environment ?? {});
  return () =>
    recordOf(
      store,
      entries.map(([name, value]) => [name, store.string(value)]),
    );
}

export function parseInteger(store: ValueStore, value: number): number {
  const text = textOf(store, value);
  if (!/^[+-]?\d+$/.test(text)) throw new ValueError(`atoi expects the digits of an integer, found "${text}"`);
  return store.integer(Number(text));
}

/** JsonDeserialize and ndJsonDeserialize. Each file is read once. */
export function deserialize(machine: Machine, call: BuiltInCall): Evaluate {
  const { store, jsonFiles } = machine;
  const path = argumentOf(machine, call, 0);
  const hasLines = call.operator.name === 'ndJsonDeserialize';
  return () => {
    const name = textOf(store, path());
    const key = `${call.operator.name} ${name}`;
    try {
      const file = jsonFiles.get(key) ?? readJson(machine, name, hasLines);
      jsonFiles.set(key, file);
      return file.value;
    } catch (error) {
      if (error instanceof ValueError) error.at ??= call.at;
      throw error;
    }
  };
}

function readJson({ store, inputs }: Machine, name: string, hasLines: boolean): JsonFile {
  if (inputs === undefined) throw new ValueError(`${name} cannot be read: this check has no access to files`);
  store.meter.sideEffect('the specification keeps reading new files');
  store.pin();
  const text = inputs.readFile(name);
  if (!hasLines) return { name, value: parse(store, text, name), lines: [] };
  const lines: number[] = [];
  for (const [index, line] of text.split('\n').entries()) {
    if (line.trim() === '') continue;
    store.push(parse(store, line, `${name}, line ${index + 1},`));
    lines.push(index + 1);
  }
  // Every behavior matches an empty log, so the check would be vacuous.
  if (lines.length === 0) throw new ValueError(`${name} is empty`);
  return { name, value: store.tuple(lines.length), lines };
}

function parse(store: ValueStore, text: string, place: string): number {
  let json: unknown;
  try {
    json = JSON.parse(text);
  } catch {
    throw new ValueError(`${place} is not JSON, or is cut off`);
  }
  return fromJson(store, json, place);
}

/** As in TLC, an array is a tuple, an object is a record, and a number is truncated to a 32-bit integer. */
function fromJson(store: ValueStore, json: unknown, place: string): number {
  if (typeof json === 'string') return store.string(json);
  if (typeof json === 'number') return store.integer(json | 0);
  if (typeof json === 'boolean') return store.boolean(json);
  if (typeof json !== 'object' || json === null)
    throw new ValueError(`${place} contains null, which has no TLA+ value`);
  if (!Array.isArray(json))
    return recordOf(
      store,
      Object.entries(json).map(([name, value]) => [name, fromJson(store, value, place)]),
    );
  for (const item of json) store.push(fromJson(store, item, place));
  return store.tuple(json.length);
}

export function recordOf(store: ValueStore, fields: readonly (readonly [name: string, value: number])[]): number {
  const values = new Map(fields.map(([name, value]) => [store.string(name), value]));
  for (const name of values.keys()) store.push(name);
  const domain = store.set(values.size);
  for (let index = 0; index < values.size; index++) store.push(values.get(store.item(domain, index)) as number);
  return store.functionOn(domain, values.size);
}

function textOf(store: ValueStore, value: number): string {
  if (!store.isKind(value, KIND.string))
    throw new ValueError(`expected a string, found ${describeValue(store, value)}`);
  return store.nameOf(value);
}
