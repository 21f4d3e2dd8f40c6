/**
 * `tsx scripts/with-codegen.ts [SCRIPT [ARGUMENT…]]`: regenerates stale `*.generated.ts` modules, then runs the script,
 * if one is given.
 */
import { resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { generateModules } from './codegen/generated-modules.ts';

await generateModules();
const [script] = process.argv.splice(2, 1);
if (script !== undefined) {
  process.argv[1] = resolve(script);
  await import(pathToFileURL(process.argv[1]).href);
}
