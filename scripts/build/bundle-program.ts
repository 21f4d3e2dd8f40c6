/**
 * Bundles and minifies the CLI. Hosts start a server for every session, so `quorate.mjs` contains only the code needed
 * at startup.
 */

import { hash } from 'node:crypto';
import { chmodSync, mkdirSync, renameSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { type BuildOptions, build } from 'esbuild';
import type { ToolRegistry } from '../../src/runtime/registry/tool-registry.ts';
import { BUILD_ID } from '../../src/runtime/store/call-cache.ts';
import { bundlePageScript } from '../codegen/page-script.ts';
import { commonChunk } from './common-chunk.ts';
import { executableSource, PROGRAM_MODULE, VERSION_CHECK_FILE, versionCheckSource } from './entry-points.ts';
import { inlineWasm } from './inline-wasm.ts';
import { keepZod } from './keep-zod.ts';
import { lazyModules } from './lazy-modules.ts';
import { lazyRunbooks } from './lazy-runbooks.ts';
import { LIBRARY_ENTRIES, libraryFiles } from './library-files.ts';
import { lightValidator } from './light-validator.ts';
import { precomputedCommands } from './precomputed-commands.ts';
import { precomputedSchemas, schemaFiles } from './precomputed-schemas.ts';
import { precomputedTools } from './precomputed-tools.ts';
import { NOTICES_FILE, thirdPartyNotices } from './third-party-notices.ts';

/** Bundled CommonJS packages load Node's built-in modules with `require`, which an ES module must create itself. */
const BANNER = "import{createRequire as makeRequire}from'node:module';const require=makeRequire(import.meta.url);";

/** Large optional peer dependencies, loaded on demand from the user's installation. */
const OPTIONAL_PACKAGES = ['yjs', '@automerge/automerge', 'loro-crdt', 'bullmq', 'ioredis'];

/** esbuild options shared by all Node bundles. */
export const BUNDLING = {
  bundle: true,
  minify: true,
  platform: 'node',
  // The Desktop bundle has the same modules.
  target: 'node24',
  format: 'esm',
  banner: { js: BANNER },
  legalComments: 'none',
  logLevel: 'warning',
} as const satisfies BuildOptions;

/**
 * Writes the executable `quorate.mjs`, the library, the chunks that they share and the third-party notices. Returns the
 * size of the code in bytes.
 */
export async function bundleProgram(root: string, registry: ToolRegistry, folder: string): Promise<number> {
  const { outputFiles, metafile } = await build({
    ...BUNDLING,
    absWorkingDir: root,
    entryPoints: {
      [`lib/${PROGRAM_MODULE}`]: join(root, `src/app/bin/${PROGRAM_MODULE}.ts`),
      ...Object.fromEntries(LIBRARY_ENTRIES.map((name) => [`lib/${name}`, join(root, `src/app/library/${name}.ts`)])),
    },
    outdir: folder,
    outExtension: { '.js': '.mjs' },
    splitting: true,
    chunkNames: 'lib/[name]-[hash]',
    external: OPTIONAL_PACKAGES,
    // The CommonJS builds use dynamic `require` calls, or lose their named exports in a chunk.
    alias: { 'jsonc-parser': 'jsonc-parser/lib/esm/main.js', 'libpg-query': 'libpg-query/wasm/index.js' },
    plugins: [
      commonChunk(root),
      inlineWasm,
      keepZod,
      lazyModules,
      lazyRunbooks,
      lightValidator,
      await precomputedCommands(registry),
      precomputedSchemas(registry),
      precomputedTools(registry),
    ],
    write: false,
    metafile: true,
  });
  // The page script is in the bundle as a string, so its inputs are only in its own metafile.
  const notices = thirdPartyNotices(root, [metafile, (await bundlePageScript(root)).metafile]);
  mkdirSync(join(folder, 'lib'), { recursive: true });
  writeFileSync(join(folder, NOTICES_FILE), notices);
  const libraryEntries = new Set(LIBRARY_ENTRIES.map((name) => resolve(folder, `lib/${name}.mjs`)));
  // The cache must not give one build the entries of another.
  const buildId = hash('sha256', outputFiles.map((file) => file.hash).join());
  for (const { path, text } of outputFiles)
    writeFileSync(
      path,
      (libraryEntries.has(path) ? `import"./${VERSION_CHECK_FILE}";` : '') + text.replaceAll(BUILD_ID, buildId),
    );
  writeFileSync(join(folder, 'lib', VERSION_CHECK_FILE), versionCheckSource(root));
  for (const [name, text] of Object.entries({ ...libraryFiles(root, registry), ...schemaFiles(registry) }))
    writeFileSync(join(folder, 'lib', name), text);
  // Write the entry point last and atomically: the plugin launcher runs it as soon as it exists.
  const program = join(folder, 'quorate.mjs');
  writeFileSync(`${program}.tmp`, executableSource(root));
  chmodSync(`${program}.tmp`, 0o755);
  renameSync(`${program}.tmp`, program);
  return outputFiles.reduce((bytes, { contents }) => bytes + contents.length, 0);
}
