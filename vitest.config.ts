import { defineConfig } from 'vitest/config';
import { BaseSequencer, type TestSpecification } from 'vitest/node';
import { IS_FULL_SIZE } from './scripts/testdata/test-size.ts';

/**
 * Test files that run long searches or hundreds of processes, and rarely fail. `npm test` skips them and `npm run
 * test:long` runs them. CI runs both.
 */
const LONG = [
  'e2e/released/{fields,released,stored-data,test-files}.test.ts',
  'scripts/build/bundle-program.test.ts',
  'scripts/build/crlf-checkout.test.ts',
  'scripts/docs.test.ts',
  'scripts/example-commands.test.ts',
  'scripts/mutate/test-mutants.test.ts',
  'src/app/bin/quorate.test.ts',
  'src/app/bin/sweep.test.ts',
  'src/runtime/services/host/{clock/clock,sources/sources}.test.ts',
  'src/app/cli/commands/eval.test.ts',
  'src/app/cli/commands/maelstrom.test.ts',
  'src/app/cli/commands/test-roles.test.ts',
  'src/app/cli/commands/simulate.test.ts',
  'src/app/cli/commands/test-{scenario,simulated}.test.ts',
  'src/app/cli/commands/test.test.ts',
  'src/app/evals/answer-keys.test.ts',
  'src/app/evals/arms/agent-arm.test.ts',
  'src/app/evals/baselines/baselines.test.ts',
  'src/app/evals/cases/read-cases.test.ts',
  'src/app/evals/families/node-program/node-program.test.ts',
  'src/app/evals/settings/check-settings.test.ts',
  'src/app/mcp/built-package.test.ts',
  'src/app/mcp/contract.test.ts',
  'src/app/mcp/http/contract.test.ts',
  'src/app/mcp/http/http-limits.test.ts',
  'src/app/mcp/stdio.test.ts',
  'src/engines/consistency/staleness/staleness.test.ts',
  'tools/test-implementation/modes/nodes/roles.test.ts',
  'tools/test-implementation/modes/crashes/crashes.test.ts',
  'src/engines/elections/simulate-elections.test.ts',
  'src/engines/harness/client-probe.test.ts',
  'src/engines/histories/linearizability/search.test.ts',
  'src/engines/histories/object-consistency/check-object-consistency.test.ts',
  'src/engines/histories/readers/time-order.test.ts',
  'src/engines/histories/transactions/check-transactions.test.ts',
  'src/engines/logs/mutations.test.ts',
  'src/engines/model-checker/cluster/simulated-paths.test.ts',
  'src/engines/model-checker/explore/*.test.ts',
  'src/engines/model-checker/models/single-copy-register.test.ts',
  'src/engines/model-checker/models/{kafka-isr,paxos}.test.ts',
  'src/engines/model-checker/seeded-bug-checks.test.ts',
  'src/engines/partitioning/published-results.test.ts',
  'src/engines/quorum/search/search.test.ts',
  'src/engines/quorum/strategies/{simplex-highs,uniform-strategy}.test.ts',
  'src/engines/recovery/checks.test.ts',
  'src/engines/retry/targets/clients.test.ts',
  'src/engines/simulator/calibration/*.test.ts',
  'src/engines/simulator/counterexample.test.ts',
  'src/engines/simulator/seeded-bug-search.test.ts',
  'src/engines/tla/check/parallel/{parallel-search,real-threads}.test.ts',
  'src/engines/tla/differential/temporal.test.ts',
  'src/engines/transactions/definitions/postgresql.test.ts',
  'src/engines/transactions/definitions/{bpmn,step-functions,temporal}.test.ts',
  'src/runtime/processes/disks/power-loss.test.ts',
  'src/runtime/processes/open-simulator.test.ts',
  'src/runtime/services/proxy/real-stores.test.ts',
  'src/runtime/services/stores/{contract,broker-contract,migration,postgres/server,sqlite/server,mongodb/server,rabbitmq/server}.test.ts',
  'src/runtime/threads/worker-pool.test.ts',
  'src/runtime/sandboxes/go/{go,prepare}.test.ts',
  'src/runtime/sandboxes/javascript/fidelity.test.ts',
  'src/runtime/sandboxes/python/python.test.ts',
  'src/runtime/sweeps/queue.test.ts',
  'tools/audit-cluster/damaged-input.test.ts',
  'tools/boundary-values.test.ts',
  'tools/check-model/{replay,tool-verdict}.test.ts',
  'tools/check-specification/simulation.test.ts',
  'tools/check-specification/workers.test.ts',
  'tools/design/starting-specification/starting-design.test.ts',
  'tools/interpret-logs/{bundles,tool-limits}.test.ts',
  'tools/large-inputs.test.ts',
  'tools/run-simulation/product-gaps.test.ts',
  'tools/run-simulation/tool-verdict.test.ts',
  'tools/run-simulation/tool.test.ts',
  'tools/solve-problem/tool-types.test.ts',
  'tools/test-implementation/modes/servers/server-test.test.ts',
  'src/runtime/services/host/isolation/*-policy.test.ts',
  'tools/test-service/*.test.ts',
  'tools/test-service/scan/scan.test.ts',
  'tools/solve-problem/tool.test.ts',
  'tools/test-implementation/handler.test.ts',
  'tools/test-implementation/real-scenario/roles.test.ts',
  'tools/test-implementation/seeded-bugs.test.ts',
  'tools/test-implementation/modes/simulated/reference-raft.test.ts',
  'bench/protocols/scenarios.test.ts',
  'tools/test-implementation/modes/simulated/{fault-model,search,workloads}.test.ts',
  'tools/test-{implementation,service}/tool.test.ts',
];

/** Long files that test development tools, benchmark fixtures or detection rates. They run only with `FULL_TESTS=1`. */
const FULL_SIZE_ONLY = [
  'bench/protocols/scenarios.test.ts',
  'scripts/build/crlf-checkout.test.ts',
  'scripts/mutate/test-mutants.test.ts',
  'src/app/evals/baselines/baselines.test.ts',
  'src/engines/simulator/calibration/*.test.ts',
  'tools/test-implementation/seeded-bugs.test.ts',
];

/**
 * The slowest files start first, so that none of them runs alone at the end; a fresh clone has no recorded durations.
 * Those that mostly wait lead, because CI still runs the fast tests at that point.
 */
const SLOWEST = [
  'scripts/example-commands.test.ts',
  'scripts/docs.test.ts',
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

/** Only detects a hang: on a busy machine, a test can take thirty times its CPU time. */
const TIMEOUT_MS = 600_000;

/** Projects do not extend the root configuration, because an inherited `maxWorkers` would override `--maxWorkers`. */
const PROJECT = {
  // The projects of tests are temporary, and would only fill the user's cache.
  env: { QUORATE_MIGRATION_CACHE: 'off' },
  testTimeout: TIMEOUT_MS,
  hookTimeout: TIMEOUT_MS,
  expect: { poll: { timeout: TIMEOUT_MS / 4 } },
  // Isolation would spend half of the time reloading modules, and no test mutates module state.
  isolate: false,
  // Vite turns every use of an import into a getter call, which slows the engines, so it transforms only the test files
  // and Node.js loads the rest. `vi.doMock` and `vi.resetModules` affect only the modules that are listed as inline.
  setupFiles: ['./scripts/testdata/native-modules.mjs'],
  server: { deps: { external: [/(?<!\.test)\.ts$/, /\/native-modules\.mjs$/], inline: [/\/state-set\.ts$/] } },
};

export default defineConfig({
  test: {
    projects: [
      {
        test: {
          ...PROJECT,
          name: 'fast',
          include: ['src/**/*.test.ts', 'tools/**/*.test.ts', 'e2e/**/*.test.ts', 'scripts/**/*.test.ts'],
          exclude: [...LONG, '**/node_modules/**'],
        },
      },
      { test: { ...PROJECT, name: 'long', include: LONG, exclude: IS_FULL_SIZE ? [] : FULL_SIZE_ONLY } },
    ],
    reporters: ['default', './scripts/count-reporter.ts'],
    sequence: { sequencer: SlowestFirst },
    globalSetup: ['./scripts/testdata/run-folder.ts'],
    maxWorkers: '100%',
  },
});
