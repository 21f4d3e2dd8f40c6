/**
 * The MCP SDK ships two JSON Schema validators and uses the larger one (Ajv) on Node. It validates only elicitation
 * responses and a client's tool results, and quorate needs neither. The smaller one saves a tenth of the startup time.
 */
import type { Plugin } from 'esbuild';
import { moduleFilter } from './module-filter.ts';

const SHIM_SOURCE = [
  `export { CfWorkerJsonSchemaValidator as DefaultJsonSchemaValidator } from '@modelcontextprotocol/server/validators/cf-worker';`,
  `export { default as process } from 'node:process';`,
  'export const CORS_IS_POSSIBLE = false;',
].join('\n');

export const lightValidator: Plugin = {
  name: 'light-validator',
  setup: (build) => {
    let replaced = false;
    for (const side of ['server', 'client'])
      build.onLoad({ filter: moduleFilter(`@modelcontextprotocol/${side}/dist/shimsNode.mjs`) }, () => {
        replaced = true;
        return { contents: SHIM_SOURCE, loader: 'js', resolveDir: build.initialOptions.absWorkingDir ?? '.' };
      });
    build.onEnd(() =>
      replaced ? {} : { errors: [{ text: 'the SDK no longer contains shimsNode.mjs: update light-validator.ts' }] },
    );
  },
};
