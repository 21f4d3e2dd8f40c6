/**
 * Known mistakes in ABD.
 */
import type { Mistake } from '../kit/mistake.ts';
import { ONE_EACH, READ, UNRULY, WRITE } from '../kit/trouble.ts';
import type { AbdConfig } from './abd-register-state.ts';

export const abdRegisterMistakes: readonly Mistake<AbdConfig>[] = [
  {
    name: 'quorum-no-read-repair',
    statement:
      'A reader answers without storing what it found at a majority, so a later read may find the value before it.',
    breaks: 'linearizability',
    source: 'Attiya, Bar-Noy, Dolev 1995; Kleppmann, Designing Data-Intensive Applications, Fig. 9-6',
    changes: () => ({ writesBack: false }),
    search: {
      nodes: 3,
      network: UNRULY,
      workload: { keys: 1 },
      durationMs: 1000,
    },
    check: {
      nodes: 3,
      settings: { gateways: '2' },
      bounds: { ...ONE_EACH, timeoutsMax: 0, lateStepsMax: 2 },
      operations: [[WRITE], [READ, READ]],
      judgesHistory: true,
      steps: 20,
      isLarge: true,
    },
  },
  {
    name: 'quorums-do-not-meet',
    statement:
      'A phase ends after half of the servers, rounded down (at least one), so two quorums need not have a server in common.',
    breaks: 'stored by a quorum',
    source: 'Attiya, Bar-Noy, Dolev 1995: n > 2f is necessary',
    changes: ({ servers }) => ({ quorum: Math.max(1, Math.floor(servers / 2)) }),
    search: {
      nodes: 2,
      scenario: 'none',
      durationMs: 300,
    },
  },
];
