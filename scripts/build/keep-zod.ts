/**
 * Works around a bug in esbuild 0.28. If eager and lazy modules share a package that is marked free of side effects
 * (here zod), the call that initializes the package can be dropped.
 */
import type { Plugin } from 'esbuild';

const RESOLVING = 'resolving zod';

export const keepZod: Plugin = {
  name: 'keep-zod',
  setup: (build) => {
    build.onResolve({ filter: /^zod$/ }, async ({ path, importer, kind, resolveDir, pluginData }) => {
      if (pluginData === RESOLVING) return undefined;
      const resolved = await build.resolve(path, { importer, kind, resolveDir, pluginData: RESOLVING });
      return { path: resolved.path, sideEffects: true };
    });
  },
};
