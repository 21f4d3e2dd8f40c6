/**
 * Puts the small modules that most code imports into one chunk: the kernel, and the wrappers of Node's built-in modules.
 * esbuild creates a chunk for each combination of entry points that share code, and Node.js takes longer to open a file
 * than to compile such a module. Every file imports the injected module, so its imports have only one combination.
 */
import { readdirSync } from 'node:fs';
import { builtinModules } from 'node:module';
import { join } from 'node:path';
import type { Plugin } from 'esbuild';
import { LAZY_NAMESPACE } from './lazy-modules.ts';

const NAME = 'common-chunk';

export function commonChunk(root: string): Plugin {
  const kernel = join(root, 'src/kernel');
  const modules = readdirSync(kernel).filter((name) => /(?<!\.test)\.ts$/.test(name));
  const wrappers = builtinModules.filter((name) => !name.includes(':')).map((name) => `require('node:${name}')`);
  const contents = [
    ...modules.sort().map((name) => `import './${name}';`),
    // Nothing calls this function, so it loads no built-in module.
    `export const referenceWrappers = () => [${wrappers.join(', ')}];`,
  ].join('\n');
  return {
    name: NAME,
    setup: (build) => {
      build.initialOptions.inject = [NAME];
      build.onResolve({ filter: new RegExp(`^${NAME}$`) }, () => ({ path: NAME, namespace: NAME }));
      build.onResolve({ filter: /^node:/, namespace: NAME }, ({ path }) => ({ path, namespace: LAZY_NAMESPACE }));
      build.onLoad({ filter: /.*/, namespace: NAME }, () => ({ contents, loader: 'js', resolveDir: kernel }));
    },
  };
}
