/**
 * Loads what is slow to load when the first module that uses it runs.
 *
 * As imports of an ES module, all of Node's own modules would be loaded before anything runs: a server over standard
 * input and output would pay for HTTP/2 at every start. `string-width` even waits until a text needs it: the package
 * makes its tables of emoji as soon as it is loaded, which would take a sixth of the start of every command.
 */
import type { Plugin } from 'esbuild';

const NAMESPACE = 'lazy';
const WIDTHS = 'string-width';

export const lazyModules: Plugin = {
  name: 'lazy-modules',
  setup: (build) => {
    build.onResolve({ filter: new RegExp(`^(?:node:.*|${WIDTHS})$`) }, ({ path, kind }) =>
      kind === 'import-statement' ? { path, namespace: NAMESPACE } : undefined,
    );
    build.onLoad({ filter: /.*/, namespace: NAMESPACE }, ({ path }) => ({
      contents:
        path === WIDTHS
          ? `export default (text) => require('${WIDTHS}').default(text);`
          : `module.exports = require('${path}')`,
      loader: 'js',
      resolveDir: build.initialOptions.absWorkingDir ?? '.',
    }));
  },
};
