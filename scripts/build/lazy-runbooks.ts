/** Parses runbooks on first use. They are half of the product catalog, which most tools load. */
import type { Plugin } from 'esbuild';
import { RUNBOOKS } from '../../src/catalog/products/runbooks.generated.ts';
import { lazyJson } from './lazy-json.ts';
import { moduleFilter } from './module-filter.ts';

export const lazyRunbooks: Plugin = {
  name: 'lazy-runbooks',
  setup: (build) => {
    const products = Object.entries(RUNBOOKS).map(([id, recovery]) => `${JSON.stringify(id)}: ${lazyJson(recovery)}`);
    build.onLoad({ filter: moduleFilter('src/catalog/products/runbooks.generated.ts') }, () => ({
      contents: `export const RUNBOOKS = { ${products.join(', ')} };`,
      loader: 'js',
    }));
  },
};
