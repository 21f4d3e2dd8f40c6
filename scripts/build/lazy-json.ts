/**
 * Returns the source of an object that parses each property on its first use. V8 loads a string several times faster
 * than the object literal of the same data.
 */
export function lazyJson(data: object): string {
  const getters = Object.entries(data).map(([key, value]) => {
    const name = JSON.stringify(key);
    return `get ${name}() { return parsed[${name}] ??= JSON.parse(${JSON.stringify(JSON.stringify(value))}); }`;
  });
  return `/* @__PURE__ */ ((parsed) => ({ ${getters.join(', ')} }))({})`;
}
