/** Seeded bugs for ABD. */

import { ONE_MESSAGE_PER_LINK, READ, UNRELIABLE_NETWORK, WRITE } from '../kit/search-presets.ts';
import type { SeededBug } from '../kit/seeded-bug.ts';
import type { AbdConfig } from './abd-register-state.ts';

export const abdRegisterBugs: readonly SeededBug<AbdConfig>[] = [
  {
    name: 'quorum-no-read-repair',
    statement:
      'A read responds without writing its value back to a majority, so a later read may return an older value.',
    violates: 'linearizability',
    source: 'Attiya, Bar-Noy, Dolev 1995; Kleppmann, Designing Data-Intensive Applications, Fig. 9-6',
    overrides: () => ({ writesBack: false }),
    search: {
      nodes: 3,
      network: UNRELIABLE_NETWORK,
      workload: { keys: 1 },
      durationMs: 1000,
    },
    check: {
      nodes: 3,
      settings: { gateways: '2' },
      bounds: { ...ONE_MESSAGE_PER_LINK, timeoutsMax: 0, lateStepsMax: 2 },
      operations: [[WRITE], [READ, READ]],
      checksHistory: true,
      steps: 20,
      isLarge: true,
    },
  },
  {
    name: 'quorums-do-not-meet',
    statement:
      'A phase completes after replies from half of the servers, rounded down (at least one), so two quorums may not intersect.',
    violates: 'stored by a quorum',
    source: 'Attiya, Bar-Noy, Dolev 1995: n > 2f is necessary',
    overrides: ({ servers }) => ({ quorum: Math.max(1, Math.floor(servers / 2)) }),
    search: {
      nodes: 2,
      scenario: 'none',
      durationMs: 300,
    },
  },
];
