/**
 * Defers slow imports until the first module that uses them runs.
 *
 * Static imports of Node's built-in modules are all loaded at startup, so a stdio server would pay for HTTP/2.
 * `string-width` is deferred until its first call, because building its emoji tables takes a sixth of the startup time
 * of a command.
 */
import type { Plugin } from 'esbuild';

export const LAZY_NAMESPACE = 'lazy';
const STRING_WIDTH = 'string-width';

export const lazyModules: Plugin = {
  name: 'lazy-modules',
  setup: (build) => {
    build.onResolve({ filter: new RegExp(`^(?:node:.*|${STRING_WIDTH})$`) }, ({ path, kind }) =>
      kind === 'import-statement' ? { path, namespace: LAZY_NAMESPACE } : undefined,
    );
    build.onLoad({ filter: /.*/, namespace: LAZY_NAMESPACE }, ({ path }) => ({
      contents:
        path === STRING_WIDTH
          ? `export default (text) => require('${STRING_WIDTH}').default(text);`
          : `module.exports = require('${path}')`,
      loader: 'js',
      resolveDir: build.initialOptions.absWorkingDir ?? '.',
    }));
  },
};
