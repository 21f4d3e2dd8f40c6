/**
 * Which folder may import which: kernel ← engines ← their answers ← solutions ← tools ← adapters ← bin.
 *
 * Only imports that survive compilation count against another engine or tool; a package or `node:` module counts in any
 * form. Tests may import what they like.
 */
import { importsOf, type ModuleImport, resolveImport } from './imports.ts';
import { type Complaint, isTest, type SourceFile } from './source-file.ts';

interface Layer {
  /** Folders of ours whose values may be imported, besides the layer's own. */
  readonly values: readonly string[];
  /** Folders of ours of which only types may be imported. */
  readonly types?: readonly string[];
  /** Packages that may be imported; `node:` stands for all of Node's. Undefined: any. */
  readonly packages?: readonly string[];
}

const ENGINES = [
  'src/engines/quorum',
  'src/engines/availability',
  'src/engines/histories',
  'src/engines/protocols',
  'src/engines/simulator',
  'src/engines/model-checker',
  'src/engines/tla',
  'src/engines/logs',
  'src/engines/retry',
  'src/engines/elections',
  'src/engines/consistency',
  'src/engines/partitioning',
  'src/engines/conflicts',
  'src/engines/transactions',
  'src/engines/recovery',
  'src/engines/harness',
  'src/catalog/products',
] as const;

/** Beside each engine: what it is asked, and its results in words and fields. An engine does not know its answers. */
const ANSWERS = 'src/*/answer';

/** Every folder that holds source, and what it may import. A folder that is not here may not hold source. */
export const LAYERS: Readonly<Record<string, Layer>> = {
  'src/kernel': { values: [], packages: [] },
  'src/engines/quorum': { values: ['src/kernel'], packages: [] },
  'src/engines/availability': { values: ['src/kernel', 'src/engines/quorum'], packages: [] },
  'src/engines/histories': { values: ['src/kernel'], packages: [] },
  'src/engines/protocols': { values: ['src/kernel', 'src/engines/quorum'], packages: [] },
  'src/engines/simulator': {
    values: ['src/kernel', 'src/engines/protocols', 'src/engines/histories'],
    packages: ['zod'],
  },
  'src/engines/model-checker': {
    values: ['src/kernel', 'src/engines/protocols', 'src/engines/histories'],
    packages: [],
  },
  'src/engines/tla': { values: ['src/kernel', 'src/engines/model-checker'], packages: [] },
  'src/engines/logs': {
    values: ['src/kernel', 'src/render/diagrams', 'src/catalog/knowledge', 'src/catalog/products'],
    packages: [],
  },
  'src/engines/retry': { values: ['src/kernel'], packages: [] },
  'src/engines/elections': { values: ['src/kernel'], packages: [] },
  'src/engines/consistency': { values: ['src/kernel', 'src/engines/quorum', 'src/engines/histories'], packages: [] },
  'src/engines/partitioning': { values: ['src/kernel'], packages: [] },
  'src/engines/conflicts': {
    values: ['src/kernel', 'src/engines/protocols'],
    packages: ['yjs', '@automerge/automerge', 'loro-crdt'],
  },
  'src/engines/transactions': {
    values: ['src/kernel', 'src/engines/protocols', 'src/engines/simulator', 'src/engines/histories'],
    packages: [],
  },
  'src/engines/recovery': { values: ['src/kernel', 'src/catalog/knowledge', 'src/catalog/products'], packages: [] },
  'src/engines/harness': { values: ['src/kernel', 'src/engines/histories'], packages: [] },
  'src/catalog/products': {
    values: ['src/kernel', 'src/engines/quorum', 'src/engines/protocols'],
    types: ['src/engines/consistency', 'src/engines/elections', 'src/engines/recovery', 'src/engines/logs'],
    packages: [],
  },
  'src/render/diagrams': { values: ['src/kernel'], packages: [] },
  'src/catalog/knowledge': { values: ['src/kernel'], packages: ['zod'] },
  'src/runtime/schemas': { values: ['src/kernel'], packages: ['zod'] },
  [ANSWERS]: {
    values: ['src/kernel', ...ENGINES, 'src/render/diagrams', 'src/catalog/knowledge', 'src/runtime/schemas'],
    packages: ['zod'],
  },
  'tools/design': {
    values: ['src/kernel', ...ENGINES, ANSWERS, 'src/render/diagrams', 'src/catalog/knowledge'],
    types: ['src/runtime/schemas'],
    packages: [],
  },
  'src/runtime/registry': { values: ['src/kernel'], packages: ['zod'] },
  tools: {
    values: [
      ...[
        'src/kernel',
        'src/runtime/registry',
        'src/runtime/schemas',
        'tools/design',
        'src/render/diagrams',
        'src/catalog/knowledge',
      ],
      ...[ANSWERS, ...ENGINES],
    ],
    packages: ['zod'],
  },
  'src/runtime/runs': { values: ['src/kernel', 'src/runtime/registry'], packages: ['node:', 'workerpool'] },
  'src/runtime/sweeps': {
    values: ['src/kernel', 'src/runtime/registry', 'src/runtime/runs'],
    packages: ['node:', 'bullmq', 'ioredis', 'zod'],
  },
  'src/app/setup': { values: ['src/kernel'], packages: ['node:', 'jsonc-parser', 'smol-toml'] },
  'src/render/viewer': { values: ['src/render/diagrams'], packages: [] },
  'src/app/mcp': {
    values: [
      'src/kernel',
      'src/runtime/registry',
      'src/runtime/runs',
      'src/catalog/knowledge',
      'src/runtime/schemas',
      'src/render/viewer',
    ],
  },
  'src/app/cli': {
    values: [
      ...['src/kernel', 'src/runtime/registry', 'src/runtime/runs', 'src/runtime/sweeps', 'src/runtime/schemas'],
      ...['src/app/agent', 'src/app/evals', 'src/app/setup'],
    ],
    types: [ANSWERS],
  },
  'src/app/agent': {
    values: ['src/kernel', 'src/runtime/registry', 'src/runtime/runs', 'src/runtime/schemas', 'src/app/mcp'],
  },
  'src/app/evals': {
    values: ['src/kernel', 'src/runtime/registry', 'src/runtime/runs', 'src/runtime/schemas', 'src/app/agent'],
  },
  'src/app/bin': { values: ['src', 'tools', 'package.json'] },
  'e2e/released': { values: ['src', 'tools'] },
  scripts: { values: ['src', 'tools', 'package.json'] },
  bench: { values: ['src', 'tools'] },
};

export function layerComplaints(file: SourceFile): Complaint[] {
  if (!/\.[cm]?ts$/.test(file.path) || isTest(file.path) || !file.path.includes('/')) return [];
  if (file.path.includes('/testdata/')) return [];
  const layer = layerOf(file.path);
  if (layer === undefined) return [{ path: file.path, complaint: 'stands in no known folder; see LAYERS' }];
  const imports = importsOf(file.text);
  const wrong = imports.flatMap((each) => importComplaint(file.path, layer, each));
  return [...wrong, ...engineCountComplaints(file.path, imports)].map((complaint) => ({ path: file.path, complaint }));
}

function importComplaint(importer: string, layerName: string, { specifier, typeOnly }: ModuleImport): string[] {
  const layer = LAYERS[layerName];
  const imported = resolveImport(importer, specifier);
  if (layer === undefined) return [];
  if (imported === undefined) {
    return isAllowedPackage(layer, specifier) ? [] : [`${layerName} may not import the package ${specifier}`];
  }
  if (isSibling(importer, imported)) return [];
  if (layer.values.some((folder) => isInside(imported, folder))) return [];
  if (typeOnly && (layer.types ?? []).some((folder) => isInside(imported, folder))) return [];
  return [`${layerName} may not import ${imported}`];
}

/** Files of one layer may import each other, but a tool imports no other tool: only `tools/index.ts` does. */
function isSibling(importer: string, imported: string): boolean {
  const layer = layerOf(importer);
  if (layer === undefined || !isInside(imported, layer)) return false;
  return layer !== 'tools' || importer === 'tools/index.ts';
}

/** A tool that needs two engines wants a function in `tools/design`. */
function engineCountComplaints(importer: string, imports: readonly ModuleImport[]): string[] {
  if (layerOf(importer) !== 'tools') return [];
  const used = ENGINES.filter((engine) =>
    imports.some(({ specifier, typeOnly }) => {
      const imported = resolveImport(importer, specifier);
      return !typeOnly && imported !== undefined && isInside(imported, engine);
    }),
  );
  return used.length > 1 ? [`a tool imports one engine, not ${used.join(' and ')}`] : [];
}

function isAllowedPackage({ packages }: Layer, specifier: string): boolean {
  if (packages === undefined) return true;
  const name = specifier.startsWith('node:') ? 'node:' : (specifier.match(/^(@[^/]+\/)?[^/]+/)?.[0] ?? specifier);
  return packages.includes(name);
}

function layerOf(path: string): string | undefined {
  return Object.keys(LAYERS).find((folder) => isInside(path, folder));
}

function isInside(path: string, folder: string): boolean {
  const isAnswer = /^src\/[^/]+\/answer\//.test(path);
  if (folder === ANSWERS) return isAnswer;
  return path === folder || (path.startsWith(`${folder}/`) && (!isAnswer || folder === 'src'));
}
