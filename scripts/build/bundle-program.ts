/**
 * The program, minified. Hosts start a server for every session, so `quorate.mjs` has what a server needs to start, and
 * no more.
 */
import { chmodSync, mkdirSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type BuildOptions, build } from 'esbuild';
import type { ToolRegistry } from '../../src/runtime/registry/tool-registry.ts';
import { keepZod } from './keep-zod.ts';
import { lazyModules } from './lazy-modules.ts';
import { lightValidator } from './light-validator.ts';
import { readySchemas } from './ready-schemas.ts';
import { readyTools } from './ready-tools.ts';

/**
 * CommonJS packages inside the bundle load Node's modules with `require`, which an ES module has to make for itself.
 */
const BANNER = "import{createRequire as makeRequire}from'node:module';const require=makeRequire(import.meta.url);";

/** Large, and loaded only when an answer needs them, from where the user has installed them. */
const OPTIONAL_PACKAGES = ['yjs', '@automerge/automerge', 'loro-crdt', 'bullmq', 'ioredis'];

/** How every program for Node is bundled here. */
export const BUNDLING = {
  bundle: true,
  minify: true,
  platform: 'node',
  target: 'node20',
  format: 'esm',
  banner: { js: BANNER },
  legalComments: 'none',
  logLevel: 'warning',
} as const satisfies BuildOptions;

/**
 * Writes `quorate.mjs`, executable, and the modules that it loads only when a command or a call needs them. Returns
 * their size in bytes.
 */
export async function bundleProgram(root: string, registry: ToolRegistry, folder: string): Promise<number> {
  const { outputFiles } = await build({
    ...BUNDLING,
    absWorkingDir: root,
    entryPoints: { quorate: join(root, 'src/app/bin/quorate.ts') },
    outdir: folder,
    outExtension: { '.js': '.mjs' },
    splitting: true,
    chunkNames: 'lib/[name]-[hash]',
    external: OPTIONAL_PACKAGES,
    // Its CommonJS form loads its own files in a way that no bundler can follow.
    alias: { 'jsonc-parser': 'jsonc-parser/lib/esm/main.js' },
    plugins: [keepZod, lazyModules, lightValidator, readySchemas(registry), readyTools(registry)],
    write: false,
  });
  mkdirSync(join(folder, 'lib'), { recursive: true });
  const program = join(folder, 'quorate.mjs');
  for (const { path, contents } of outputFiles) writeFileSync(path === program ? `${path}.tmp` : path, contents);
  // Last and at once: whoever waits for the program starts it as soon as it is there.
  chmodSync(`${program}.tmp`, 0o755);
  renameSync(`${program}.tmp`, program);
  return outputFiles.reduce((bytes, { contents }) => bytes + contents.length, 0);
}
