/**
 * Enforces the layers in docs/architecture.md. Biome's `noImportCycles` covers cycles between files; this test covers
 * upward imports, and cycles between the folders of a layer. Type imports count. Tests and test data are exempt.
 */
import { readdirSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { ALL_PRODUCTS } from '../src/catalog/products/products.ts';
import { importsOf, resolveImport } from './imports.ts';

/** From top to bottom. A file may import from its own layer and from lower rows, but not across its row. */
const LAYERS = [
  ['src/app'],
  ['tools'],
  ['src/deployment'],
  ['src/catalog'],
  ['src/engines', 'src/runtime', 'src/render'],
  ['src/kernel'],
];

const SERVICES = 'src/engines/services';
const SERVICE_LAYERS = [
  ['draft', 'scan', 'upgrade'],
  ['changes'],
  ['plans'],
  ['search', 'findings'],
  ['recording'],
  ['execution'],
  ['oracles', 'rows'],
  ['model'],
].map((row) => row.map((folder) => `${SERVICES}/${folder}`));

const LOGS = 'src/engines/logs';
const LOG_LAYERS = ['report', 'cluster', 'measure', 'table', 'decode', 'input', 'syntax', 'model'].map((folder) => [
  `${LOGS}/${folder}`,
]);

const ROOT = fileURLToPath(new URL('../', import.meta.url));

type Sources = Readonly<Record<string, string>>;

const layerOf = (path: string, layers = LAYERS) => layers.flat().find((layer) => path.startsWith(`${layer}/`));

/** The engine, tool or other direct child of a layer that contains the file. */
const folderOf = (path: string) => path.match(new RegExp(`^${layerOf(path)}/[^/]+`))?.[0] ?? path;

function edgesOf(sources: Sources): (readonly [from: string, to: string])[] {
  return Object.entries(sources).flatMap(([from, text]) =>
    importsOf(text).flatMap(({ specifier }) => {
      const to = resolveImport(from, specifier);
      return to === undefined || to === 'package.json' ? [] : [[from, to] as const];
    }),
  );
}

function layerViolations(sources: Sources, layers = LAYERS, root = ''): string[] {
  const rowOf = (path: string) => layers.findIndex((row) => row.includes(layerOf(path, layers) ?? ''));
  const misplaced = Object.keys(sources).filter((path) => path.startsWith(root) && rowOf(path) < 0);
  const upward = edgesOf(sources)
    .filter((edge) => edge.every((path) => path.startsWith(root)))
    .filter(([from, to]) => layerOf(from, layers) !== layerOf(to, layers) && rowOf(to) <= rowOf(from));
  return [...misplaced.map((path) => `${path} is in no layer`), ...upward.map(([from, to]) => `${from} imports ${to}`)];
}

function folderCycles(sources: Sources): string[] {
  const edges = edgesOf(sources).map((edge) => edge.map(folderOf));
  const cycles: string[] = [];
  const visited = new Set<string>();
  const visit = (folder: string, ancestors: readonly string[]): void => {
    const path = [...ancestors, folder];
    if (ancestors.includes(folder)) cycles.push(path.slice(ancestors.indexOf(folder)).join(' -> '));
    if (visited.has(folder)) return;
    visited.add(folder);
    for (const next of new Set(edges.filter(([from, to]) => from === folder && to !== folder).map(([, to]) => to!)))
      visit(next, path);
  };
  for (const [from] of edges) visit(from!, []);
  return cycles;
}

function productSources(): Sources {
  const paths = ['src', 'tools']
    .flatMap((top) =>
      readdirSync(ROOT + top, { recursive: true, encoding: 'utf8' }).map(
        (name) => `${top}/${name.replaceAll('\\', '/')}`,
      ),
    )
    .filter((path) => /(?<!\.test|\.generated)\.ts$/.test(path) && !path.includes('/testdata/'));
  return Object.fromEntries(paths.map((path) => [path, readFileSync(ROOT + path, 'utf8')]));
}

test('the source has no upward imports and no cycles between folders', () => {
  const sources = productSources();
  expect(Object.keys(sources)).toContain('tools/index.ts');
  expect(layerViolations(sources)).toEqual([]);
  expect(layerViolations(sources, SERVICE_LAYERS, SERVICES)).toEqual([]);
  expect(layerViolations(sources, LOG_LAYERS, LOGS)).toEqual([]);
  expect(folderCycles(sources)).toEqual([]);
});

/** The tools that take a deployment. They share `src/deployment`, and the three design tools also `design`. */
const DEPLOYMENT_TOOLS =
  /^tools\/(?:analyze-quorum|analyze-consistency|audit-cluster|run-simulation|tune-timeouts|design|solve-problem|review-solution|prepare-handoff)\//;

function importsOfOtherTools(sources: Sources): string[] {
  return edgesOf(sources)
    .filter(([from, to]) => DEPLOYMENT_TOOLS.test(from) && to.startsWith('tools/'))
    .filter(([from, to]) => ![folderOf(from), 'tools/design'].includes(folderOf(to)))
    .map(([from, to]) => `${from} imports ${to}`);
}

/** `generic` and `plain` stand for any product, and `host` for the operating system. */
const IDS = Object.keys(ALL_PRODUCTS)
  .filter((id) => !['generic', 'plain', 'host'].includes(id))
  .join('|');
const ID = String.raw`(?:\bid|[a-z]Id|\bproduct|\bsystem)\)?`;
const PRODUCT_CODE = new RegExp(
  [
    String.raw`\b(?:translateSettings|splitSettings|expandSettings|readProductSettings\(product|moveVersionToName)\b`,
    `${ID} [!=]== '(?:${IDS})'`,
    String.raw`'(?:${IDS})'\]\.includes\(`,
    String.raw`${ID}\.startsWith\('(?:${IDS})`,
  ].join('|'),
);

/** The places where a tool reads the spellings of settings, or has a rule for one product. */
function productCode(sources: Sources): string[] {
  return Object.entries(sources).flatMap(([path, text]) => {
    const [match] = path.startsWith('tools/') ? (PRODUCT_CODE.exec(text) ?? []) : [];
    return match === undefined ? [] : `${path}: ${match}`;
  });
}

test('the tools leave the reading of a deployment to its layer, and the rules of a product to the catalog', () => {
  const sources = productSources();
  expect(importsOfOtherTools(sources)).toEqual([]);
  expect(productCode(sources)).toEqual([]);
});

test.each([
  "import { b } from '../analyze-quorum/b.ts';",
  "import { translateSettings } from '../../src/catalog/products/settings.ts';",
  "if (product?.id !== 'mongodb') return;",
  "const isSql = ['postgresql', 'mysql'].includes(id);",
])('rejects in a tool: %s', (text) => {
  const sources = { 'tools/run-simulation/a.ts': text };
  expect([...importsOfOtherTools(sources), ...productCode(sources)]).toHaveLength(1);
});

test.each([
  ['src/kernel/a.ts', "import type { B } from '../engines/tla/b.ts';", 'src/engines/tla/b.ts'],
  ['src/engines/logs/a.ts', "import { b } from '../../catalog/b.ts';", 'src/catalog/b.ts'],
  ['src/engines/logs/a.ts', "import { b } from '../../runtime/b.ts';", 'src/runtime/b.ts'],
  ['tools/read-run/a.ts', "const b = await import('../../src/app/b.ts');", 'src/app/b.ts'],
  ['src/app/a.ts', "export { b } from '../../scripts/b.ts';", 'scripts/b.ts'],
])('rejects an upward or sideways import in %s: %s', (from, text, to) => {
  expect(layerViolations({ [from]: text })).toEqual([`${from} imports ${to}`]);
});

test('rejects an upward import within the service engine', () => {
  const sources = { [`${SERVICES}/oracles/a.ts`]: "import type { B } from '../execution/b.ts';" };
  expect(layerViolations(sources, SERVICE_LAYERS, SERVICES)).toHaveLength(1);
});

test('rejects a file outside the layers', () => {
  expect(layerViolations({ 'src/misc/a.ts': '' })).toEqual(['src/misc/a.ts is in no layer']);
});

test('finds a cycle between two engines whose files form no cycle', () => {
  const sources = {
    'src/engines/tla/a.ts': "import { b } from '../logs/b.ts';",
    'src/engines/logs/c.ts': "import type { D } from '../tla/d.ts';",
  };
  expect(folderCycles(sources)).toEqual(['src/engines/tla -> src/engines/logs -> src/engines/tla']);
});
