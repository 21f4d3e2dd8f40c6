/**
 * tsx scripts/with-codegen.ts [SCRIPT [ARGUMENT…]]: makes the modules whose sources have changed, then runs
 * the script, if one is named.
 */
import { resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { makeModules } from './codegen/generated-modules.ts';

await makeModules();
const [script] = process.argv.splice(2, 1);
if (script !== undefined) {
  process.argv[1] = resolve(script);
  await import(pathToFileURL(process.argv[1]).href);
}
