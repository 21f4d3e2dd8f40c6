import type { KnipConfig } from 'knip';
import testing from './testing/package.json' with { type: 'json' };

export default {
  // Packages of the workspace `testing` are used by files outside it, which knip does not follow.
  ignoreWorkspaces: ['testing'],
  workspaces: {
    '.': {
      entry: [
        'tools/index.ts',
        'src/app/bin/quorate.ts',
        'src/app/library/{index,histories,tla,quorum,test}.ts',
        'src/app/library/api/*.ts',
        'bench/run.ts',
        'bench/outside-specifications.ts',
        'e2e/run.ts',
        'scripts/{answer-tokens,build,codegen,count-reporter,compare-tlc-regression,compare-with-tlc,evaluate-harness,evaluate-logs}.ts',
        'scripts/{mutate,smoke,smoke-portable}.ts',
        'scripts/mutate/{runner,test-hooks}.ts',
        'e2e/released/{record,record-fields}.ts',
        'src/render/diagrams/browser/main.ts',
        'bench/time-*.ts',
        'scripts/testdata/run-folder.ts',
        '**/*.test.ts',
      ],
      project: [
        'src/**/*.ts',
        'tools/**/*.ts',
        'bench/**/*.ts',
        'e2e/**/*.ts',
        '!e2e/released/*/testdata/**',
        'scripts/**/*.ts',
      ],
      ignoreDependencies: Object.keys(testing.devDependencies),
    },
  },
  ignoreBinaries: [
    'biome',
    'envoy',
    'go',
    'ipcrm',
    'knip',
    'mkfifo',
    'nginx',
    'cc',
    'unshare',
    'oxlint',
    'publint',
    'quorate',
    'redis-server',
    'temporal',
    'tsc',
    'vitest',
  ],
  exclude: ['duplicates'],
  ignoreExportsUsedInFile: true,
} satisfies KnipConfig;
