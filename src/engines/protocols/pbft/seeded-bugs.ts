/** Seeded bugs for PBFT. */

import { ONE_MESSAGE_PER_LINK, TWO_WRITES } from '../kit/search-presets.ts';
import type { SeededBug, SettingStrings } from '../kit/seeded-bug.ts';
import type { PbftConfig } from './pbft-state.ts';

const SHORT_PBFT_TIMEOUTS: SettingStrings = { request_timeout_ms: '15', retransmit_ms: '50' };

export const pbftBugs: readonly SeededBug<PbftConfig>[] = [
  {
    name: 'pbft-too-few-replicas',
    statement: 'There are f + 1 Byzantine replicas, but the quorums are sized for f.',
    violates: 'agreement',
    source: 'Castro, Liskov 1999, §3: 3f + 1 replicas are the minimum',
    overrides: ({ byzantine, faults }) => ({ byzantine: Math.max(byzantine, faults + 1) }),
    search: {
      nodes: 4,
      correctSettings: { byzantine_nodes: '1' },
      scenario: 'none',
      durationMs: 200,
    },
    check: {
      nodes: 4,
      correctSettings: { byzantine_nodes: '1' },
      bounds: { ...ONE_MESSAGE_PER_LINK, termMax: 0, timeoutsMax: 0, lateStepsMax: 1 },
      operations: TWO_WRITES,
      violates: 'one prepared request',
      steps: 16,
    },
  },
  {
    name: 'view-change-forgets-prepared',
    statement: 'View changes omit prepared requests, so the next view reuses their sequence numbers.',
    violates: 'agreement',
    source: 'Castro, Liskov 1999, §4.4: the set P',
    overrides: () => ({ reportsPrepared: false }),
    search: {
      nodes: 4,
      settings: SHORT_PBFT_TIMEOUTS,
      scenario: 'none',
      network: { lossProbability: 0.1 },
      workload: { clients: 2 },
      durationMs: 100,
    },
  },
  {
    name: 'commit-quorum-f-plus-1',
    statement:
      'A request commits after only f + 1 commit messages, so with one Byzantine replica a view change may miss it.',
    violates: 'agreement',
    source: 'Castro, Liskov 1999, §4.2: committed-local needs 2f + 1 commits',
    overrides: ({ byzantine, faults }) => ({ byzantine: Math.max(byzantine, 1), commitQuorum: faults + 1 }),
    search: {
      nodes: 4,
      settings: SHORT_PBFT_TIMEOUTS,
      correctSettings: { byzantine_nodes: '1' },
      network: { lossProbability: 0.1 },
      workload: { clients: 2 },
      durationMs: 250,
    },
  },
];
