/**
 * `npm run codegen`: regenerates all generated files. With `-- --check`, it lists the committed files that are stale
 * without rewriting them, and exits with 1 if there are any.
 */

import { existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { fileURLToPath } from 'node:url';
import packageJson from '../package.json' with { type: 'json' };
import { dependenciesOf } from '../src/app/bin/serve.ts';
import { readCases } from '../src/app/evals/cases/read-cases.ts';
import { createMemoryRunStore } from '../src/runtime/store/memory-run-store.ts';
import { createInProcessExecutor } from '../src/runtime/threads/in-process-executor.ts';
import { registry } from '../tools/index.ts';
import { generateClusterPictures } from './codegen/cluster-picture.ts';
import {
  generateFaultsTable,
  generateLimitsTable,
  generateReasonsTable,
  generateSystemsTable,
} from './codegen/doc-tables.ts';
import { generateExplorations } from './codegen/explorations.ts';
import { generateFirstAnswers } from './codegen/first-answers.ts';
import type { GeneratedFile } from './codegen/generated-file.ts';
import { generateManifestVersions } from './codegen/manifest-versions.ts';
import { generateModelReference } from './codegen/model-reference.ts';
import { generateOutagePicture } from './codegen/outage-picture.ts';
import { generatePluginEvals } from './codegen/plugin-evals.ts';
import { generateRaftPicture } from './codegen/raft-picture.ts';
import { sourceReader } from './codegen/read-source.ts';
import { generateSourcesSchema } from './codegen/sources-schema.ts';
import { generateTestFileSchema } from './codegen/test-file-schema.ts';
import { generateAgentTools } from './codegen/tool-mentions.ts';
import { generateToolReference } from './codegen/tool-reference.ts';

const ROOT = fileURLToPath(new URL('../', import.meta.url));

const check = process.argv.includes('--check');
const read = sourceReader(ROOT);
let stale = 0;

/** Writes the file if it is stale, or only reports it in check mode. */
function emit({ path, content }: GeneratedFile): void {
  if (existsSync(ROOT + path) && read(path) === content) return;
  stale += 1;
  if (check) return void process.stderr.write(`stale: ${path}\n`);
  mkdirSync(dirname(ROOT + path), { recursive: true });
  writeFileSync(ROOT + path, content);
}

// The clock is frozen, so that the output does not depend on the speed of the machine.
const executor = createInProcessExecutor({ registry, runs: createMemoryRunStore(), nowMs: () => 0 });
for (const manifest of generateManifestVersions(packageJson.version, read)) emit(manifest);
emit(generateLimitsTable(read));
emit(generateSystemsTable(read));
emit(generateFaultsTable(read));
emit(generateReasonsTable(read));
emit(generateExplorations());
emit(generateModelReference());
emit(generateTestFileSchema());
emit(generateSourcesSchema());
for (const file of generatePluginEvals(readCases(`${ROOT}evals/cases`, { names: ['tasks'] }))) emit(file);
emit(generateAgentTools(registry, read));
for (const picture of await generateClusterPictures(executor)) emit(picture);
emit(await generateRaftPicture(executor));
emit(await generateOutagePicture(executor));
emit(await generateToolReference(executor, registry, read));
emit(
  await generateFirstAnswers(
    dependenciesOf({
      registry,
      executor,
      runs: createMemoryRunStore(),
      version: packageJson.version,
    }),
  ),
);

if (check) process.exitCode = stale === 0 ? 0 : 1;
else process.stdout.write(`${stale} generated files written\n`);
