import type { KnipConfig } from 'knip';
import testing from './testing/package.json' with { type: 'json' };

export default {
  // Packages of the workspace `testing` are used by files outside it, which knip does not follow.
  ignoreWorkspaces: ['testing'],
  workspaces: {
    '.': {
      entry: [
        'tools/index.ts',
        'src/bin/quorate.ts',
        'bench/run.ts',
        'src/scripts/{answer-tokens,build,count-reporter,e2e,generate,judge-logs,judge-specifications,judge-trials}.ts',
        'src/scripts/{mutate,smoke}.ts',
        'src/scripts/mutate/{runner,test-hooks}.ts',
        'src/released/record.ts',
        'src/diagrams/browser/main.ts',
        'bench/time-*.ts',
        'src/scripts/testdata/run-folder.ts',
        '**/*.test.ts',
      ],
      project: ['src/**/*.ts', 'tools/**/*.ts', 'bench/**/*.ts'],
      ignoreDependencies: Object.keys(testing.devDependencies),
    },
  },
  ignoreBinaries: [
    'biome',
    'envoy',
    'knip',
    'mkfifo',
    'nginx',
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
