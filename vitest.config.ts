import { defineConfig } from 'vitest/config';

/**
 * What searches long, or runs hundreds of programs, and so rarely fails that nobody needs to wait for it: `npm test`
 * leaves it to `npm run test:long`. CI runs both.
 */
const LONG = [
  'src/bin/quorate.test.ts',
  'src/bin/sweep.test.ts',
  'src/cli/commands/eval.test.ts',
  'src/cli/commands/test.test.ts',
  'src/consistency/staleness/staleness.test.ts',
  'src/evals/answer-keys.test.ts',
  'src/evals/baselines/baselines.test.ts',
  'src/evals/families/node-program/node-program.test.ts',
  'src/evals/settings/try-settings.test.ts',
  'src/histories/linearizability/search.test.ts',
  'src/histories/object-consistency/check-object-consistency.test.ts',
  'src/histories/readers/time-order.test.ts',
  'src/histories/transactions/check-transactions.test.ts',
  'src/mcp/built-package.test.ts',
  'src/mcp/contract.test.ts',
  'src/mcp/http/contract.test.ts',
  'src/mcp/stdio.test.ts',
  'src/model-checking/answer/replay.test.ts',
  'src/model-checking/cluster/simulated-paths.test.ts',
  'src/model-checking/explore/*.test.ts',
  'src/model-checking/mistake-checks.test.ts',
  'src/model-checking/models/single-copy-register.test.ts',
  'src/recovery/checks.test.ts',
  'src/retry/targets/clients.test.ts',
  'src/runs/worker-pool.test.ts',
  'src/scripts/build/bundle-program.test.ts',
  'src/scripts/build/crlf-checkout.test.ts',
  'src/scripts/mutate/test-mutants.test.ts',
  'src/scripts/readme.test.ts',
  'src/simulation/calibration/*.test.ts',
  'src/simulation/counterexample.test.ts',
  'src/simulation/mistake-search.test.ts',
  'src/sweeps/queue.test.ts',
  'src/transactions/definitions/postgresql.test.ts',
  'src/trials/answer/planted-mistakes.test.ts',
  'tools/interpret-logs-limits.test.ts',
  'tools/large-inputs.test.ts',
  'tools/range-ends.test.ts',
  'tools/run-simulation.test.ts',
  'tools/solve-problem-types.test.ts',
  'tools/test-implementation.test.ts',
];

export default defineConfig({
  test: {
    projects: [
      {
        extends: true,
        test: {
          name: 'usual',
          include: ['src/**/*.test.ts', 'tools/**/*.test.ts', 'evals/**/*.test.ts', 'bench/**/*.test.ts'],
          exclude: LONG,
        },
      },
      { extends: true, test: { name: 'long', include: LONG } },
    ],
    reporters: ['default', './src/scripts/count-reporter.ts'],
    globalSetup: ['./src/scripts/testdata/run-folder.ts'],
    testTimeout: 60_000,
    hookTimeout: 60_000,
    // Half of the time would go into loading the same modules again; no test changes what they hold.
    isolate: false,
    maxWorkers: '100%',
    // What did not change since the last run is not transformed again: half of the work of running one file.
    experimental: { fsModuleCache: true },
  },
});
