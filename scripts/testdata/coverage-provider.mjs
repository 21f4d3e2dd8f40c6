/**
 * Vitest's V8 coverage provider, adapted to the loader in `strip-types.mjs`. The default provider applies V8's offsets to
 * Vite's transformation of a file. Node.js ran the loader's output instead, so it would mark the wrong lines.
 */
import v8 from '@vitest/coverage-v8';
import { stripTypesWithMap } from './strip-types.mjs';

// biome-ignore lint/style/noDefaultExport: required by vitest
export default {
  ...v8,
  startCoverage(options) {
    // A thread has one set of V8 counters. Tests that use them read this variable, and skip.
    process.env.TEST_COVERAGE = '1';
    return v8.startCoverage(options);
  },
  async getProvider() {
    const provider = await v8.getProvider();
    provider.transformFile = async (path) => stripTypesWithMap(path);
    return provider;
  },
};
