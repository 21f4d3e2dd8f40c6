import { posix } from 'node:path';
import { defineConfig } from 'vitest/config';
import { BaseSequencer, type TestSpecification } from 'vitest/node';
import { readDurations } from './scripts/gate/durations.ts';
import { IS_FULL_SIZE } from './scripts/testdata/test-size.ts';

const testFiles = (suffix: string): string[] => [`{src,tools,e2e,scripts,bench}/**/*${suffix}.test.ts`];
const LONG = testFiles('.long');
const REAL_TIME = testFiles('.realtime');
const PACKAGES = '**/node_modules/**';

/** Long files that test development tools, benchmark fixtures or detection rates. They run only with `FULL_TESTS=1`. */
const FULL_SIZE_ONLY = testFiles('.full.long');

/** The slowest files start first, so that none of them runs alone at the end. A file without a duration may be slow too. */
class SlowestFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const { seconds } = readDurations();
    const secondsOf = ({ moduleId }: TestSpecification): number =>
      seconds[posix.relative(this.ctx.config.root, moduleId)] ?? Number.MAX_SAFE_INTEGER;
    return (await super.sort(files)).sort((a, b) => secondsOf(b) - secondsOf(a));
  }
}

/** `.ci/run` names a JUnit file for each of its jobs. */
const { JUNIT_FILE } = process.env;

/** Only detects a hang: on a busy machine, a test can take thirty times its CPU time. */
const TIMEOUT_MS = 600_000;

/** A test mocks the imports of this module, so both Vite and Node.js load it. */
const MOCKED = 'src/engines/model-checker/explore/state-set.ts';

/** Projects do not extend the root configuration, because an inherited `maxWorkers` would override `--maxWorkers`. */
export const PROJECT = {
  // The projects of tests are temporary, and would only fill the user's cache.
  env: { QUORATE_MIGRATION_CACHE: 'off' },
  testTimeout: TIMEOUT_MS,
  hookTimeout: TIMEOUT_MS,
  expect: { poll: { timeout: TIMEOUT_MS / 4 } },
  // Isolation would spend half of the time reloading modules, and no test mutates module state.
  isolate: false,
  // Vite turns every use of an import into a getter call, which slows the engines, so it transforms only the test files
  // and Node.js loads the rest. `vi.doMock` and `vi.resetModules` affect only the modules that are listed as inline.
  setupFiles: ['./scripts/testdata/compile-cache.ts'],
  server: {
    deps: {
      external: [/(?<!\.test)\.ts$/],
      inline: [new RegExp(`/${MOCKED}$`)],
    },
  },
};

export default defineConfig({
  test: {
    projects: [
      { test: { ...PROJECT, name: 'fast', include: testFiles(''), exclude: [...LONG, ...REAL_TIME, PACKAGES] } },
      {
        test: { ...PROJECT, name: 'long', include: LONG, exclude: [PACKAGES, ...(IS_FULL_SIZE ? [] : FULL_SIZE_ONLY)] },
      },
      // These files run last and one at a time, so that no other test delays their subjects.
      {
        test: { ...PROJECT, name: 'realtime', include: REAL_TIME, fileParallelism: false, sequence: { groupOrder: 1 } },
      },
    ],
    reporters: ['default', './scripts/count-reporter.ts', ...(JUNIT_FILE ? ['junit'] : [])],
    outputFile: JUNIT_FILE ? { junit: JUNIT_FILE } : {},
    sequence: { sequencer: SlowestFirst },
    globalSetup: ['./scripts/testdata/run-folder.ts'],
    maxWorkers: '100%',
    coverage: {
      provider: 'custom',
      customProviderModule: './scripts/testdata/coverage-provider.mjs',
      include: ['{src,tools}/**/*.ts'],
      // The two copies of the mocked module have one URL and different offsets, so their counts cannot be merged.
      exclude: ['**/testdata/**', '**/*.generated.ts', '**/*.d.ts', MOCKED],
      reporter: ['text-summary', 'html', 'json'],
      reportOnFailure: true,
    },
  },
});
