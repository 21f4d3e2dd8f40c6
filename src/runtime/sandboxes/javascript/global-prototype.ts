/** The prototype of private global objects. */

/** The variables that `node --eval` and the REPL add to the global object. */
const COMMONJS_VARIABLE = /^(?:require|module|exports|__filename|__dirname)$/;

/**
 * Creates a prototype with an accessor for each of the runtime's globals. The first read of a global stores `create(name)`
 * in the inheriting object, so a program pays only for the globals that it uses, and its assignments stay private.
 */
export function createGlobalPrototype(create: (name: string) => unknown): object {
  const prototype = {};
  for (const name of Object.getOwnPropertyNames(globalThis)) {
    if (COMMONJS_VARIABLE.test(name)) continue;
    const store = (global: object, value: unknown): unknown => {
      Object.defineProperty(global, name, { value, writable: true, enumerable: true, configurable: true });
      return value;
    };
    Object.defineProperty(prototype, name, {
      get(this: object): unknown {
        return store(this, name === 'globalThis' || name === 'global' ? this : create(name));
      },
      set(this: object, value: unknown): void {
        store(this, value);
      },
    });
  }
  return prototype;
}
