/** Converts between nested JSON objects and flat fields, whose keys are dotted paths such as `kubernetes.pod.name`. */
import { isObject } from '../../../kernel/defined.ts';

export type JsonObject = Readonly<Record<string, unknown>>;

/** A list stays one value. Null and empty objects have no field. */
export type Fields = ReadonlyMap<string, unknown>;

const DEPTH_MAX = 8;

export function parseObject(text: string): JsonObject | undefined {
  // A parse error costs as much as ten lines, and collectors often truncate lines.
  if (!text.trimEnd().endsWith('}')) return undefined;
  try {
    const content: unknown = JSON.parse(text);
    return isObject(content) ? content : undefined;
  } catch {
    return undefined;
  }
}

export function flatten(object: JsonObject): Map<string, unknown> {
  const fields = new Map<string, unknown>();
  const add = (parent: JsonObject, prefix: string, depth: number): void => {
    for (const name of Object.keys(parent)) {
      const value = parent[name];
      if (value === null) continue;
      if (!isObject(value)) fields.set(prefix + name, value);
      else if (depth < DEPTH_MAX) add(value, `${prefix}${name}.`, depth + 1);
    }
  };
  add(object, '', 0);
  return fields;
}

/** The inverse of {@link flatten}. If both `a` and `a.b` exist, the longer key keeps its dot. */
export function nest(fields: Iterable<readonly [key: string, value: unknown]>): JsonObject {
  const root: Record<string, unknown> = {};
  for (const [given, value] of fields) {
    // This key would set the prototype.
    const key = given.includes('__proto__') ? given.replaceAll('__proto__', '_proto_') : given;
    let parent = root;
    let from = 0;
    for (let dot = key.indexOf('.'); dot > from; dot = key.indexOf('.', from)) {
      const name = key.slice(from, dot);
      if (!Object.hasOwn(parent, name)) parent[name] = {};
      const child = parent[name];
      if (!isObject(child)) break;
      parent = child;
      from = dot + 1;
    }
    const name = key.slice(from);
    const earlier = parent[name];
    if (isObject(earlier)) for (const [inner, each] of Object.entries(earlier)) parent[`${name}.${inner}`] = each;
    parent[name] = value;
  }
  return root;
}

/** Returns a string or a number as text. */
export function textOf(value: unknown): string | undefined {
  return typeof value === 'string' ? value : typeof value === 'number' ? String(value) : undefined;
}
