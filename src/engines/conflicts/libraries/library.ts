/**
 * A library for shared documents, run as it is to see what it makes of a script.
 *
 * The libraries are large and not part of this program: they are loaded when asked for, from where the user has
 * installed them. Identifiers follow from the node, so that the same script gives the same result.
 */
import type { Json } from '../../../kernel/canonical-json.ts';
import type { NumberedStep, Replica } from '../script/replica.ts';

export interface Library {
  readonly packageName: string;
  /** What it decides where updates conflict. */
  readonly decides: { readonly text: string; readonly map: string };
  readonly load: () => Promise<Documents>;
}

/** Makes the replica of a node. Of a map the values at these paths are read. */
export interface Documents {
  readonly text: (node: number) => Replica;
  readonly map: (node: number, paths: readonly string[]) => Replica;
}

/** A document of a library: a text, a map, and how it reaches other replicas. */
interface Shared extends Pick<Replica, 'snapshot' | 'merge'> {
  readonly text: {
    readonly insert: (index: number, text: string) => void;
    readonly delete: (index: number, count: number) => void;
    readonly toString: () => string;
  };
  readonly fields: Fields;
}

/** Of a library whose texts and maps change in place. */
export function documentsOf(open: (node: number) => Shared): Documents {
  return {
    text: (node) => {
      const { text, snapshot, merge } = open(node);
      const update = ({ action, index = 0, count = 1, value }: NumberedStep): void => {
        if (action === 'insert') text.insert(index, value as string);
        else text.delete(index, count);
      };
      return { snapshot, merge, update, read: () => text.toString() };
    },
    map: (node, paths) => {
      const { fields, snapshot, merge } = open(node);
      return { snapshot, merge, update: (step) => updateFields(fields, step), read: () => valuesAt(fields, paths) };
    },
  };
}

/** A map of a library, whose values may be maps again. */
interface SharedMap {
  readonly get: (name: string) => unknown;
  readonly set: (name: string, value: Json) => unknown;
  readonly delete: (name: string) => void;
  readonly toJSON: () => unknown;
}

/** `create` puts an empty map into a field. */
export function fieldsOf<Map extends SharedMap>(
  map: Map,
  isMap: (value: unknown) => value is Map,
  create: (map: Map, name: string) => Map,
): Fields {
  const within = (inner: Map): Fields => fieldsOf(inner, isMap, create);
  return {
    get: (name) => {
      const value = map.get(name);
      return (isMap(value) ? value.toJSON() : value) as Json | undefined;
    },
    set: (name, value) => map.set(name, value),
    remove: (name) => map.delete(name),
    inner: (name) => {
      const value = map.get(name);
      return isMap(value) ? within(value) : undefined;
    },
    create: (name) => within(create(map, name)),
  };
}

export function updateFields(root: Fields, { action, key = '', value = null }: NumberedStep): void {
  if (action === 'set') setAt(root, key.split('.'), value);
  else parentAt(root, key.split('.'))?.remove(key.split('.').at(-1) ?? '');
}

/** An object within a document, as the libraries have it. */
export interface Fields {
  readonly get: (name: string) => Json | undefined;
  readonly set: (name: string, value: Json) => void;
  readonly remove: (name: string) => void;
  /** The object in a field, if there is one. */
  readonly inner: (name: string) => Fields | undefined;
  /** Puts an empty object there. */
  readonly create: (name: string) => Fields;
}

/** Objects on the way are made where they are missing, and objects as values are shared as objects. */
function setAt(root: Fields, path: readonly string[], value: Json): void {
  const name = path.at(-1) ?? '';
  const parent = path.slice(0, -1).reduce((fields, step) => fields.inner(step) ?? fields.create(step), root);
  if (typeof value !== 'object' || value === null || Array.isArray(value)) {
    parent.set(name, value);
    return;
  }
  const object = parent.create(name);
  for (const [key, member] of Object.entries(value)) setAt(object, [key], member);
}

/** The values of those paths at which there is one. */
export function valuesAt(root: Fields, paths: readonly string[]): Json {
  const values = paths.map(
    (path) => [path, parentAt(root, path.split('.'))?.get(path.split('.').at(-1) ?? '')] as const,
  );
  return Object.fromEntries(values.filter((field): field is [string, Json] => field[1] !== undefined));
}

function parentAt(root: Fields, path: readonly string[]): Fields | undefined {
  return path.slice(0, -1).reduce<Fields | undefined>((fields, step) => fields?.inner(step), root);
}
