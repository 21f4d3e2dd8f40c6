/** Properties that are created on first use, so that a start pays only for what the program uses. */

/** The variables that `node --eval` and the REPL add to the global object. */
const COMMONJS_VARIABLE = /^(?:require|module|exports|__filename|__dirname)$/;

/** Defines an accessor whose first read or write stores the value in the inheriting object. */
export function defineLazyProperty(prototype: object, name: string, create: (owner: object) => unknown): void {
  const store = (owner: object, value: unknown): unknown => {
    Object.defineProperty(owner, name, { value, writable: true, enumerable: true, configurable: true });
    return value;
  };
  Object.defineProperty(prototype, name, {
    configurable: true,
    get(this: object): unknown {
      return store(this, create(this));
    },
    set(this: object, value: unknown): void {
      store(this, value);
    },
  });
}

/** Creates the prototype of private global objects, with a lazy property for each of the runtime's globals. */
export function createGlobalPrototype(create: (name: string) => unknown): object {
  const prototype = {};
  for (const name of Object.getOwnPropertyNames(globalThis)) {
    if (COMMONJS_VARIABLE.test(name)) continue;
    const isSelf = name === 'globalThis' || name === 'global';
    defineLazyProperty(prototype, name, (global) => (isSelf ? global : create(name)));
  }
  return prototype;
}
