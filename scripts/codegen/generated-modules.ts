/**
 * Generates the git-ignored `*.generated.ts` modules from Markdown, YAML, Python, C and TypeScript sources.
 * `scripts/with-codegen.ts` calls this before a script runs, and `run-folder.ts` before the tests.
 *
 * The first line of each module contains a hash of its sources, so that it is regenerated only when they change.
 */
import { createHash } from 'node:crypto';
import { existsSync, readdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { sourceReader } from './read-source.ts';

export interface GeneratedModule {
  /** Paths are relative to the repository root. */
  readonly path: string;
  readonly sources: readonly string[];
  /** Returns the module text. Generators are imported lazily, because loading them takes longer than the hash check. */
  readonly make: (sources: readonly string[]) => Promise<string>;
}

const ROOT = fileURLToPath(new URL('../../', import.meta.url));
/** Steps and deployments shared by all runbooks. */
const STEPS = 'src/engines/recovery/steps-and-deployments.yaml';
const read = sourceReader(ROOT);

export async function generateModules(): Promise<void> {
  const generators = filesIn('scripts/codegen', '.ts');
  for (const each of modules()) await generateIfChanged(ROOT, each, generators);
}

function modules(): GeneratedModule[] {
  return [
    {
      path: 'src/catalog/knowledge/reference-ids.generated.ts',
      sources: ['src/catalog/knowledge/bibliography.yaml'],
      make: async () => (await import('./knowledge.ts')).generateReferenceIds(read),
    },
    {
      path: 'src/catalog/knowledge/knowledge.generated.ts',
      sources: [...filesIn('src/catalog/knowledge', '.yaml'), 'src/catalog/knowledge/entries.ts'],
      make: async () => (await import('./knowledge.ts')).generateKnowledge(read),
    },
    {
      path: 'src/catalog/products/runbooks.generated.ts',
      sources: [STEPS, ...filesIn('src/catalog/products', 'recovery.yaml')],
      make: async ([, ...systems]) => (await import('./runbooks.ts')).generateRunbooks(STEPS, systems, read),
    },
    {
      path: 'src/app/mcp/prompts.generated.ts',
      sources: filesIn('prompts', '.md'),
      make: async (prompts) => (await import('./prompts.ts')).generatePrompts(prompts, read),
    },
    {
      path: 'src/app/agent/persona.generated.ts',
      sources: ['agent.md'],
      make: async () => (await import('./agent.ts')).generateAgent(read),
    },
    {
      path: 'src/render/diagrams/page/page-script.generated.ts',
      // The output of esbuild depends on its version.
      sources: [...filesIn('src/render/diagrams', '.ts'), ...filesIn('src/kernel', '.ts'), 'package-lock.json'],
      make: async () => (await import('./page-script.ts')).generatePageScript(ROOT),
    },
    {
      path: 'src/engines/tla/compile/closures.generated.ts',
      sources: filesIn('src/engines/tla/compile', '.ts').filter((path) => !path.endsWith('.test.ts')),
      make: async (paths) => (await import('./tla-closures.ts')).generateTlaClosures(paths, read),
    },
    {
      path: 'src/runtime/sandboxes/python/bootstrap.generated.ts',
      sources: filesIn('src/runtime/sandboxes/python/bootstrap', '.py'),
      make: async (paths) => (await import('./python-bootstrap.ts')).generatePythonBootstrap(paths, read),
    },
    {
      path: 'src/runtime/processes/disks/supervisor-sources.generated.ts',
      sources: ['.c', '.h'].flatMap((suffix) => filesIn('src/runtime/native/power-loss', suffix)),
      make: async (paths) => (await import('./c-sources.ts')).generateCSources('SUPERVISOR_SOURCES', paths, read),
    },
    {
      path: 'src/runtime/services/host/isolation/sources.generated.ts',
      sources: ['.c', '.h'].flatMap((suffix) => filesIn('src/runtime/native/isolation', suffix)),
      make: async (paths) => (await import('./c-sources.ts')).generateCSources('ISOLATION_SOURCES', paths, read),
    },
    {
      path: 'src/runtime/services/stores/sqlite/shim-sources.generated.ts',
      sources: ['.c', '.h'].flatMap((suffix) => filesIn('src/runtime/native/sqlite', suffix)),
      make: async (paths) => (await import('./c-sources.ts')).generateCSources('SHIM_SOURCES', paths, read),
    },
    {
      path: 'src/runtime/processes/servers/skew-sources.generated.ts',
      sources: filesIn('src/runtime/native/clock-skew', '.c'),
      make: async (paths) => (await import('./c-sources.ts')).generateCSources('SKEW_SOURCES', paths, read),
    },
    {
      path: 'src/runtime/services/host/sources/hook-sources.generated.ts',
      sources: ['.cjs', '.py'].flatMap((suffix) => filesIn('src/runtime/services/host/sources/hooks', suffix)),
      make: async (paths) => (await import('./c-sources.ts')).generateCSources('HOOK_SOURCES', paths, read),
    },
    {
      path: 'src/runtime/services/host/clock/preload-sources.generated.ts',
      sources: ['.c', '.h'].flatMap((suffix) => filesIn('src/runtime/native/clock', suffix)),
      make: async (paths) => (await import('./c-sources.ts')).generateCSources('PRELOAD_SOURCES', paths, read),
    },
  ];
}

export async function generateIfChanged(
  root: string,
  module: GeneratedModule,
  extraSources: readonly string[] = [],
): Promise<void> {
  const digest = createHash('sha256');
  for (const source of [...module.sources, ...extraSources])
    digest.update(source).update(readFileSync(join(root, source)));
  const head = `// Generated from sources with hash ${digest.digest('hex')}. Do not edit.\n`;
  const path = join(root, module.path);
  if (existsSync(path) && readFileSync(path, 'utf8').startsWith(head)) return;
  const text = await module.make(module.sources);
  // Write atomically: another process may be reading or generating the same module.
  const temporary = `${path}.${process.pid}`;
  writeFileSync(temporary, head + text);
  renameSync(temporary, path);
}

/** Lists the files under `folder` whose paths end with `suffix`. */
function filesIn(folder: string, suffix: string): string[] {
  return readdirSync(join(ROOT, folder), { recursive: true, encoding: 'utf8' })
    .map((path) => `${folder}/${path.replaceAll('\\', '/')}`)
    .filter((path) => path.endsWith(suffix) && !path.endsWith('.generated.ts'))
    .sort();
}
