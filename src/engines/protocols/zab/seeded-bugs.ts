/** Seeded bugs for Zab. */

import { crash, FAST_RETRY_WRITERS, partition, TWO_WRITES, WRITE } from '../kit/search-presets.ts';
import type { SeededBug, SettingStrings, SimulationSearch } from '../kit/seeded-bug.ts';
import type { ZabConfig } from './zab-state.ts';

const SHORT_ZAB_TIMEOUTS: SettingStrings = {
  tick_ms: '20',
  init_limit: '6',
  sync_limit: '3',
  finalize_wait_ms: '20',
  max_notification_ms: '80',
};

/**
 * n1 misses some writes. n3 restarts, and the two start an epoch while n2, which has the writes, is partitioned. At 270
 * ms n1 crashes, possibly during synchronization, and n3 goes down. The next election compares n1's disk with n2's
 * history.
 */
const CRASH_DURING_SYNC: SimulationSearch = {
  nodes: 3,
  // Violated as soon as the server without the history is elected, before it delivers a conflicting transaction.
  violates: 'what is delivered stays',
  settings: SHORT_ZAB_TIMEOUTS,
  scenario: 'none',
  faults: [partition(120, 200, 0), crash(200, 202, 2), partition(198, 270, 1), crash(270, 272, 0), crash(270, 500, 2)],
  workload: { ...FAST_RETRY_WRITERS, thinkMs: 20 },
  diskWriteMaxMs: 20,
  durationMs: 600,
};

export const zabBugs: readonly SeededBug<ZabConfig>[] = [
  {
    name: 'retains-database-across-election',
    statement:
      'A server keeps its in-memory database across an election, and votes and synchronizes using only delivered transactions. Transactions that were only logged stay on disk and reappear after a restart.',
    violates: 'agreement',
    source: 'ZOOKEEPER-2845 (apache/zookeeper pull request 310), after the optimization of ZOOKEEPER-2678',
    overrides: () => ({ retainsDatabase: true }),
    search: {
      nodes: 3,
      settings: SHORT_ZAB_TIMEOUTS,
      scenario: 'none',
      // A partitioned leader logs a write, and the others continue without it. It rejoins with an empty DIFF, then
      // restarts from disk.
      faults: [
        partition(200, 450, 'leader'),
        ...[0, 1, 2].map((node) => crash(600 + 40 * node, 620 + 40 * node, node)),
      ],
      workload: FAST_RETRY_WRITERS,
      durationMs: 900,
    },
    check: {
      nodes: 2,
      settings: { sync_limit: '1', init_limit: '1' },
      bounds: { termMax: 3, timeoutsMax: 11, lateStepsMax: 1 },
      faults: { crashes: 1 },
      operations: TWO_WRITES,
      // Starts a new election after only the leader has logged a write.
      firstSteps: [
        'finalize timer fires on n2',
        'finalize timer fires on n1',
        `client 0 sends a request to n2: ${JSON.stringify(WRITE)}; its messages are delayed`,
        'limit timer fires on n1',
        ...Array.from({ length: 3 }, () => 'tick timer fires on n2'),
      ],
      steps: 50,
    },
  },
  {
    name: 'acknowledges-newleader-before-logging',
    statement:
      'A follower acknowledges NEWLEADER after persisting only the new epoch, and does not log the accompanying history until UPTODATE.',
    violates: 'agreement',
    source: 'ZOOKEEPER-3911 (apache/zookeeper pull request 1445); ZOOKEEPER-4646 (pull request 1993)',
    overrides: () => ({ logsAfterUpToDate: true }),
    search: CRASH_DURING_SYNC,
  },
  {
    name: 'writes-epoch-before-history',
    statement:
      'A follower persists the new current epoch before the history from NEWLEADER, so a crash in between leaves it with a winning vote and an incomplete history.',
    violates: 'what is delivered stays',
    source: 'ZOOKEEPER-4643 (apache/zookeeper pull request 2028)',
    overrides: () => ({ writesEpochFirst: true }),
    search: CRASH_DURING_SYNC,
  },
];
