/**
 * Lists the globals and built-in modules of the running Node, with their members. `node-24-api.json` is the output of
 * `node node-api.mjs` on Node 24.0.0.
 */
import { builtinModules, createRequire } from 'node:module';

const require = createRequire(import.meta.url);
const namesOf = (value) =>
  Object(value) === value ? Object.getOwnPropertyNames(value).filter((name) => !/^[_$]|^\d/.test(name)) : [];
const api = { globalThis: namesOf(globalThis) };
// The names that start with a capital letter are the classes and namespaces.
for (const name of api.globalThis.filter((each) => /^[A-Z]/.test(each))) {
  api[name] = namesOf(globalThis[name]);
  api[`${name}.prototype`] = namesOf(globalThis[name]?.prototype);
}
for (const name of builtinModules.filter((each) => !/^_|^(?:constants|sys|punycode)$/.test(each))) {
  const specifier = name.replace(/^(?:node:)?/, 'node:');
  try {
    api[specifier] = namesOf(require(specifier));
  } catch {
    // The module needs a flag.
  }
}
const lines = Object.entries(api).map(([owner, names]) => `"${owner}": "${names.sort().join(' ')}"`);
process.stdout.write(`{\n${lines.join(',\n')}\n}\n`);
