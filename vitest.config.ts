import { defineConfig } from 'vitest/config';
import { BaseSequencer, type TestSpecification } from 'vitest/node';

/**
 * Test files that run long searches or hundreds of processes, and rarely fail. `npm test` skips them and `npm run
 * test:long` runs them. CI runs both.
 */
const LONG = [
  'src/app/bin/quorate.test.ts',
  'src/app/bin/sweep.test.ts',
  'src/app/cli/commands/eval.test.ts',
  'src/app/cli/commands/test.test.ts',
  'src/app/cli/commands/test-simulated.test.ts',
  'src/engines/consistency/staleness/staleness.test.ts',
  'src/app/evals/answer-keys.test.ts',
  'src/app/evals/baselines/baselines.test.ts',
  'src/app/evals/families/node-program/node-program.test.ts',
  'src/app/evals/settings/check-settings.test.ts',
  'src/engines/histories/linearizability/search.test.ts',
  'src/engines/histories/object-consistency/check-object-consistency.test.ts',
  'src/engines/histories/readers/time-order.test.ts',
  'src/engines/histories/transactions/check-transactions.test.ts',
  'src/app/mcp/built-package.test.ts',
  'src/app/mcp/contract.test.ts',
  'src/app/mcp/http/contract.test.ts',
  'src/app/mcp/stdio.test.ts',
  'tools/check-model/replay.test.ts',
  'src/engines/model-checker/cluster/simulated-paths.test.ts',
  'src/engines/model-checker/explore/*.test.ts',
  'src/engines/model-checker/seeded-bug-checks.test.ts',
  'src/engines/model-checker/models/single-copy-register.test.ts',
  'src/engines/recovery/checks.test.ts',
  'src/engines/retry/targets/clients.test.ts',
  'src/runtime/runs/open-simulator.test.ts',
  'src/runtime/runs/worker-pool.test.ts',
  'scripts/build/bundle-program.test.ts',
  'scripts/build/crlf-checkout.test.ts',
  'scripts/mutate/test-mutants.test.ts',
  'scripts/docs.test.ts',
  'src/engines/simulator/calibration/*.test.ts',
  'src/engines/simulator/counterexample.test.ts',
  'src/engines/simulator/seeded-bug-search.test.ts',
  'src/runtime/sweeps/queue.test.ts',
  'src/engines/transactions/definitions/postgresql.test.ts',
  'tools/test-implementation/seeded-bugs.test.ts',
  'tools/test-implementation/simulated/{search,workloads}.test.ts',
  'tools/interpret-logs/tool-limits.test.ts',
  'tools/large-inputs.test.ts',
  'tools/boundary-values.test.ts',
  'tools/run-simulation/tool.test.ts',
  'tools/solve-problem/tool-types.test.ts',
  'tools/test-implementation/tool.test.ts',
];

/**
 * The slowest files start first, so that none of them runs alone at the end; a fresh clone has no recorded durations.
 * Those that mostly wait lead, because CI still runs the fast tests at that point.
 */
const SLOWEST = [
  'src/runtime/sweeps/queue.test.ts',
  'src/app/mcp/built-package.test.ts',
  'tools/test-implementation/tool.test.ts',
  'src/app/evals/answer-keys.test.ts',
  'src/engines/recovery/checks.test.ts',
];

class SlowestFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const sorted = await super.sort(files);
    const slowest = SLOWEST.flatMap((path) => sorted.filter(({ moduleId }) => moduleId.endsWith(`/${path}`)));
    return [...new Set([...slowest, ...sorted])];
  }
}

export default defineConfig({
  test: {
    projects: [
      {
        extends: true,
        test: {
          name: 'fast',
          include: ['src/**/*.test.ts', 'tools/**/*.test.ts', 'e2e/**/*.test.ts', 'scripts/**/*.test.ts'],
          exclude: [...LONG, '**/node_modules/**'],
        },
      },
      { extends: true, test: { name: 'long', include: LONG } },
    ],
    reporters: ['default', './scripts/count-reporter.ts'],
    sequence: { sequencer: SlowestFirst },
    globalSetup: ['./scripts/testdata/run-folder.ts'],
    testTimeout: 60_000,
    hookTimeout: 60_000,
    // Isolation would spend half of the time reloading modules, and no test mutates module state.
    isolate: false,
    maxWorkers: '100%',
    // Caches transformed modules between runs, which halves the time to run one file.
    experimental: { fsModuleCache: true },
  },
});
