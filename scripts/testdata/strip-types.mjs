/**
 * Node.js module hooks that load TypeScript by removing its types. Sucrase preserves line numbers, so stack traces need
 * no source maps. The output is cached by the hash of its input.
 */
import { createHash, randomUUID } from 'node:crypto';
import { existsSync, mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';

const require = createRequire(import.meta.url);
const CACHE = fileURLToPath(new URL('../../node_modules/.cache/strip-types', import.meta.url));
const OPTIONS = { transforms: ['typescript'], disableESTransforms: true, keepUnusedImports: true };
const CACHE_KEY = JSON.stringify([require('sucrase/package.json').version, OPTIONS]);

mkdirSync(CACHE, { recursive: true });

export function load(url, context, nextLoad) {
  if (!url.startsWith('file:') || !url.endsWith('.ts')) return nextLoad(url, context);
  return { format: 'module', source: stripTypes(fileURLToPath(url)), shortCircuit: true };
}

/** The code that `load` gives to Node.js, with a source map. V8 reports coverage as offsets into this code. */
export function stripTypesWithMap(filePath) {
  const options = { ...OPTIONS, filePath, sourceMapOptions: { compiledFilename: filePath } };
  const { code, sourceMap } = require('sucrase').transform(readFileSync(filePath, 'utf8'), options);
  return { code, map: sourceMap };
}

function stripTypes(filePath) {
  const source = readFileSync(filePath, 'utf8');
  const cached = join(CACHE, createHash('sha256').update(CACHE_KEY).update(source).digest('hex'));
  if (existsSync(cached)) return readFileSync(cached, 'utf8');
  const { code } = require('sucrase').transform(source, { ...OPTIONS, filePath });
  // The rename is atomic, and other test processes read the same cache.
  const temporary = `${cached}.${randomUUID()}`;
  writeFileSync(temporary, code);
  renameSync(temporary, cached);
  return code;
}
