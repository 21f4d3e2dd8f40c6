/** Placeholders for features that are not simulated. A program may import them, and is refused only when it calls one. */
import { refuse } from '../simulated-process.ts';

/** Properties that module interoperation and promise resolution probe for. */
const PROBED = /^(?:then|__esModule|default|toJSON)$/;

/** A function, class or namespace that refuses when it or one of its members is called. */
export function unsupported(name: string): unknown {
  // A function expression can be called, constructed and extended.
  return new Proxy(function placeholder(): void {}, {
    apply: () => refuse(name),
    construct: () => refuse(name),
    get: (target, key) =>
      typeof key === 'symbol' || key in target || PROBED.test(key)
        ? Reflect.get(target, key)
        : unsupported(`${name}.${key}`),
    // The placeholder is shared between processes.
    set: () => true,
  });
}

/** Copies a real module, replacing its functions and objects by placeholders unless their names match `pure`. */
export function restrict(name: string, real: object, pure: RegExp, overrides: object = {}): Record<string, unknown> {
  const members = Object.entries(Object.getOwnPropertyDescriptors(real))
    .filter(([, { enumerable }]) => enumerable)
    .map(([key, descriptor]): [string, unknown] => {
      if (pure.test(key) || key === 'constants') return [key, Reflect.get(real, key)];
      const { value } = descriptor;
      return [key, 'get' in descriptor || Object(value) === value ? unsupported(`${name}.${key}`) : value];
    });
  return Object.fromEntries([...members, ...Object.entries(overrides)]);
}
