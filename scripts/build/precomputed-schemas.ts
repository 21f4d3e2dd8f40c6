/**
 * Replaces the conversion of zod schemas with precomputed JSON Schemas, because deriving them at startup takes as long
 * as loading the server.
 */
import type { Plugin } from 'esbuild';
import {
  inputOutlineOf,
  inputSchemaOf,
  outputSchemaOf,
  resultSchemasOf,
} from '../../src/runtime/registry/json-schema.ts';
import type { AnyTool, ToolRegistry } from '../../src/runtime/registry/tool-registry.ts';
import { lazyJson } from './lazy-json.ts';
import { moduleFilter } from './module-filter.ts';

/** The exports of `src/runtime/registry/json-schema.ts`. Bundling fails if a new export is missing here. */
const EMBEDDED = { inputSchemaOf, inputOutlineOf };
/** The schemas of results are large, and no plain call reads them. They are in files beside the modules. */
const STORED = { outputSchemaOf, resultSchemasOf };

export function precomputedSchemas({ tools }: ToolRegistry): Plugin {
  const contents = [
    ...Object.entries(EMBEDDED).map(([name, derive]) => lookupSource(name, tools, derive)),
    ...Object.keys(STORED).map((name) => `export const ${name} = (tool) => require('./${name}.json')[tool.name];`),
  ].join('\n');
  return {
    name: 'precomputed-schemas',
    setup: (build) => {
      const filter = moduleFilter('src/runtime/registry/json-schema.ts');
      build.onLoad({ filter }, () => ({ contents, loader: 'js' }));
      build.onResolve({ filter: /\.json$/ }, ({ path, importer }) =>
        filter.test(importer) ? { path, external: true } : undefined,
      );
    },
  };
}

/** The files that the bundle reads from `lib`, by name. */
export function schemaFiles({ tools }: ToolRegistry): Record<string, string> {
  return Object.fromEntries(
    Object.entries(STORED).map(([name, derive]) => [
      `${name}.json`,
      JSON.stringify(Object.fromEntries(tools.map((tool) => [tool.name, derive(tool)]))),
    ]),
  );
}

function lookupSource(name: string, tools: readonly AnyTool[], derive: (tool: AnyTool) => object): string {
  const table = lazyJson(Object.fromEntries(tools.map((tool) => [tool.name, derive(tool)])));
  return `const ${name}Table = ${table}; export const ${name} = (tool) => ${name}Table[tool.name];`;
}
