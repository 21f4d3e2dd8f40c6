/**
 * Modules that are made from text for people, and the script of pages: `*.generated.ts`, which git ignores. Whoever
 * needs them makes them first: `scripts/with-codegen.ts` before a program, `run-folder.ts` before the tests.
 *
 * The first line of each holds a digest of what it was made from, so that only a change makes it again.
 */
import { createHash } from 'node:crypto';
import { existsSync, readdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { sourceReader } from './read-source.ts';

export interface MadeModule {
  /** Path from the root of the repository, like those of its sources. */
  readonly path: string;
  readonly sources: readonly string[];
  /** Its text. Loads what it needs, which takes longer than to see that nothing has changed. */
  readonly make: (sources: readonly string[]) => Promise<string>;
}

const ROOT = fileURLToPath(new URL('../../', import.meta.url));
/** What the runbooks of all systems share. */
const STEPS = 'src/engines/recovery/steps-and-deployments.yaml';
const read = sourceReader(ROOT);

export async function makeModules(): Promise<void> {
  const generators = filesIn('scripts/codegen', '.ts');
  for (const each of modules()) await makeIfChanged(ROOT, each, generators);
}

function modules(): MadeModule[] {
  return [
    {
      path: 'src/catalog/knowledge/knowledge.generated.ts',
      sources: [...filesIn('src/catalog/knowledge', '.yaml'), 'src/catalog/knowledge/entries.ts'],
      make: async () => (await import('./knowledge.ts')).generateKnowledge(read),
    },
    {
      path: 'src/catalog/products/runbooks.generated.ts',
      sources: [STEPS, ...filesIn('src/catalog/products', '/recovery.yaml')],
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
      // What esbuild writes may differ from one version to the next.
      sources: [...filesIn('src/render/diagrams', '.ts'), ...filesIn('src/kernel', '.ts'), 'package-lock.json'],
      make: async () => (await import('./page-script.ts')).generatePageScript(ROOT),
    },
  ];
}

/** `also` are other files on which its text depends. */
export async function makeIfChanged(root: string, module: MadeModule, also: readonly string[] = []): Promise<void> {
  const digest = createHash('sha256');
  for (const source of [...module.sources, ...also]) digest.update(source).update(readFileSync(join(root, source)));
  const head = `// Made from other files, ${digest.digest('hex')}. Do not edit.\n`;
  const path = join(root, module.path);
  if (existsSync(path) && readFileSync(path, 'utf8').startsWith(head)) return;
  const text = await module.make(module.sources);
  // At once: another process may be reading it, or making it too.
  const unfinished = `${path}.${process.pid}`;
  writeFileSync(unfinished, head + text);
  renameSync(unfinished, path);
}

/** The files in `folder` and below it whose paths have that ending. */
function filesIn(folder: string, ending: string): string[] {
  return readdirSync(join(ROOT, folder), { recursive: true, encoding: 'utf8' })
    .map((path) => `${folder}/${path.replaceAll('\\', '/')}`)
    .filter((path) => path.endsWith(ending) && !path.endsWith('.generated.ts'))
    .sort();
}
