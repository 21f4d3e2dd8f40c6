/**
 * Known mistakes in Zab.
 */
import type { Mistake, SeededSearch, Texts } from '../kit/mistake.ts';
import { crash, cut, IMPATIENT_WRITERS, TWO_WRITES, WRITE } from '../kit/trouble.ts';
import type { ZabConfig } from './zab-state.ts';

const HASTY_ZAB: Texts = {
  tick_ms: '20',
  init_limit: '6',
  sync_limit: '3',
  finalize_wait_ms: '20',
  max_notification_ms: '80',
};

/**
 * n1 misses some writes; n3 restarts, and the two begin an epoch while n2, which has the writes, is away. At 270 ms n1
 * crashes, perhaps while it is brought up to date, and n3 is gone: what n1 has on its disk stands against what n2 has.
 */
const CRASHED_WHILE_BROUGHT_UP: SeededSearch = {
  nodes: 3,
  // Seen at the election of the server that lacks the history, before it delivers anything else in its place.
  breaks: 'what is delivered stays',
  settings: HASTY_ZAB,
  scenario: 'none',
  faults: [cut(120, 200, 0), crash(200, 202, 2), cut(198, 270, 1), crash(270, 272, 0), crash(270, 500, 2)],
  workload: { ...IMPATIENT_WRITERS, thinkMs: 20 },
  diskWriteMaxMs: 20,
  durationMs: 600,
};

export const zabMistakes: readonly Mistake<ZabConfig>[] = [
  {
    name: 'retains-database-across-election',
    statement:
      'A server keeps its memory across an election and votes and synchronises by what it has delivered; what it has only logged stays on its disk, and is there again after a restart.',
    breaks: 'agreement',
    source: 'ZOOKEEPER-2845 (apache/zookeeper pull request 310), after the optimisation of ZOOKEEPER-2678',
    changes: () => ({ retainsDatabase: true }),
    search: {
      nodes: 3,
      settings: HASTY_ZAB,
      scenario: 'none',
      // A leader logs alone, the others go on without it; back with an empty DIFF, it restarts from what is on its disk.
      faults: [cut(200, 450, 'leader'), ...[0, 1, 2].map((node) => crash(600 + 40 * node, 620 + 40 * node, node))],
      workload: IMPATIENT_WRITERS,
      durationMs: 900,
    },
    check: {
      nodes: 2,
      settings: { sync_limit: '1', init_limit: '1' },
      bounds: { termMax: 3, timeoutsMax: 11, lateStepsMax: 1 },
      faults: { crashes: 1 },
      operations: TWO_WRITES,
      // A leader has logged a write alone when both look for a leader again.
      firstSteps: [
        'the timer finalize of n2 fires',
        'the timer finalize of n1 fires',
        `client 0 asks n2: ${JSON.stringify(WRITE)}; what it sends is late`,
        'the timer limit of n1 fires',
        ...Array.from({ length: 3 }, () => 'the timer tick of n2 fires'),
      ],
      steps: 50,
    },
  },
  {
    name: 'acknowledges-newleader-before-logging',
    statement:
      'A follower acknowledges NEWLEADER with the new epoch on disk, and logs the history that came with it only at UPTODATE.',
    breaks: 'agreement',
    source: 'ZOOKEEPER-3911 (apache/zookeeper pull request 1445); ZOOKEEPER-4646 (pull request 1993)',
    changes: () => ({ logsAfterUpToDate: true }),
    search: CRASHED_WHILE_BROUGHT_UP,
  },
  {
    name: 'writes-epoch-before-history',
    statement:
      'A follower writes the new current epoch before the history that came with NEWLEADER: a crash in between leaves it with the better vote and the shorter history.',
    breaks: 'what is delivered stays',
    source: 'ZOOKEEPER-4643 (apache/zookeeper pull request 2028)',
    changes: () => ({ writesEpochFirst: true }),
    search: CRASHED_WHILE_BROUGHT_UP,
  },
];
