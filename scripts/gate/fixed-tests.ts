/** The long tests that every CI run includes, whatever has changed. */

export interface Selection {
  readonly file: string;
  /** Each text selects the tests whose full name contains it. Default: the whole file. */
  readonly names?: readonly string[];
}

/** The four core tools, each with its engine. */
const CORE =
  /^(?:tools\/(?:analyze-quorum|run-simulation|generate-retry-config|interpret-logs)|src\/engines\/(?:quorum|simulator|retry|logs))\//;

/** The released calls and formats, the recorded answers, and the comparisons with measured outages. */
const RECORDED = /^(?:e2e\/(?:released|answers)|bench\/outages)\//;

/** Selects the fixed set from all long test files. */
export function fixedTests(files: readonly string[]): Selection[] {
  const whole = files.filter((file) => RECORDED.test(file) || CORE.test(file));
  return [...[...whole, ...REFERENCE_FAMILIES].map((file) => ({ file })), ...FEATURES];
}

/** These compare each shortcut of service tests with the reference mode, on a third of the seeds. */
const REFERENCE_FAMILIES = [
  'src/engines/services/execution/reference.long.test.ts',
  'src/engines/services/scan/shortcuts.long.test.ts',
];

const service = (name: string, ...names: string[]): Selection => ({
  file: `tools/test-service/${name}.long.test.ts`,
  names,
});

/**
 * One bug with its fix for each feature that the fast tests cannot reach. The released files already have those of
 * recordings, saved findings, upgrades and migration locks.
 */
const FEATURES: readonly Selection[] = [
  service('scan/consequences', 'cancel has a finding', 'cache has a finding'),
  service('review/review', 'a finding is verified'),
  service('since/since', 'fails only for the findings that the change has added'),
  service('guards/guards', 'a level in BEGIN a scan holds', 'sqlite: a commit before the response a scan holds'),
  service('guards/known-bugs', 'a mail that the base repeats'),
  service('search', 'mysql a lost update', 'mysql row locks', 'a failure replays'),
  service('warm-testbeds', 'a warm call starts no process'),
  service('replica-lag', 'a stale response holds'),
  service('failover', 'a client of postgres'),
  service('stop', 'an exit during a request', 'a graceful shutdown'),
  service('several-services', 'between two services'),
  service('stubs', "a check of an event's removed field"),
  service('isolation', 'a refusal on the error path'),
  service('long-search', 'changed code starts over'),
  service('redirect', 'a MySQL client reaches'),
  { file: 'tools/test-service/scan/variants.long.test.ts' },
  { file: 'tools/test-service/scan/process-cache.long.test.ts' },
  { file: 'src/runtime/services/stores/quoting.long.test.ts' },
  { file: 'tools/test-implementation/modes/simulated/module-workload.long.test.ts' },
  service('trial/trial', 'the draft gets the command'),
  service('upgrade/migrations', 'a column can be dropped'),
  {
    file: 'tools/test-implementation/modes/crashes/crashes.long.test.ts',
    names: ['an atomic replacement', 'names the cause'],
  },
  { file: 'tools/test-implementation/modes/nodes/roles.long.test.ts', names: ['cannot read the old disk'] },
  { file: 'tools/test-implementation/modes/servers/server-test.long.test.ts' },
  { file: 'tools/test-implementation/modes/servers/outages.long.test.ts' },
  { file: 'src/runtime/sweeps/ways-to-run.long.test.ts', names: ["'a scan' violated"] },
  { file: 'tools/whole-configurations.long.test.ts' },
  { file: 'scripts/answer-text.long.test.ts' },
  { file: 'tools/contract.long.test.ts' },
  { file: 'tools/fixed-point.long.test.ts' },
  { file: 'tools/repaired-arguments.long.test.ts' },
  { file: 'tools/verdict-agreement.long.test.ts' },
];
