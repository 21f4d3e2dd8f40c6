/**
 * Detects changes to the objects that all processes of a thread share, such as `Array.prototype`.
 *
 * Adding a method, as a polyfill does, is allowed, because every process adds the same one. Any other change could carry
 * state from one process to the next, or disturb the simulator.
 */
import { EventEmitter } from 'node:events';
import { SHARED_GLOBALS } from './loader/transform.ts';

type Descriptors = Record<string, PropertyDescriptor | undefined>;

/** Each step restores these. */
const RESTORED = /^Error\.(?:prepareStackTrace|stackTraceLimit)$/;

/** Returns a function that names a property whose change since this call is not allowed. */
export function watchSharedObjects(): () => string | undefined {
  const globalNames = new Set(Object.getOwnPropertyNames(globalThis));
  const snapshots = sharedObjects().map(([name, target]) => ({ name, target, before: describe(target) }));
  return () => {
    // Sloppy functions and `new Function` can reach the thread's real global object.
    const added = Object.getOwnPropertyNames(globalThis).find((name) => !globalNames.has(name));
    if (added !== undefined) return `globalThis.${added}`;
    for (const { name, target, before } of snapshots) {
      const after = describe(target);
      const changed = Object.keys({ ...before, ...after }).find(
        (key) => !RESTORED.test(`${name}.${key}`) && !isAllowed(target, before[key], after[key]),
      );
      if (changed !== undefined) return `${name}.${changed}`;
    }
    return undefined;
  };
}

function sharedObjects(): [string, object][] {
  const globals = [...SHARED_GLOBALS, 'Date', 'Buffer'].map((name) => [name, Reflect.get(globalThis, name)]);
  // The Node of the Desktop bundle may have no Temporal.
  const members = Object.entries({ Temporal: globalThis.Temporal ?? {}, Intl }).flatMap(([name, namespace]) =>
    Object.getOwnPropertyNames(namespace).map((key) => [`${name}.${key}`, Reflect.get(namespace, key)]),
  );
  return [...globals, ...members, ['EventEmitter', EventEmitter]]
    .flatMap(([name, value]): [string, object][] => [
      [name, value],
      [`${name}.prototype`, value?.prototype],
    ])
    .filter(([, value]) => Object(value) === value);
}

function describe(target: object): Descriptors {
  return Object.setPrototypeOf(Object.getOwnPropertyDescriptors(target), null) as Descriptors;
}

function isAllowed(
  target: object,
  before: PropertyDescriptor | undefined,
  after: PropertyDescriptor | undefined,
): boolean {
  if (after === undefined) return false;
  if (before !== undefined) return Object.is(before.value, after.value) && before.get === after.get;
  if (target === Object.prototype) return false;
  if (typeof after.value === 'symbol') return true;
  // The next process must be able to define the method again.
  return (
    (after.configurable === true || after.writable === true) && ('get' in after || typeof after.value === 'function')
  );
}
