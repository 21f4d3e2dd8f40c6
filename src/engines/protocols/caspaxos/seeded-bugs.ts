/** Seeded bugs for CASPaxos. */

import { execute } from '../kit/register-store.ts';
import { ONE_MESSAGE_PER_LINK, READ, UNRELIABLE_NETWORK, WRITE } from '../kit/search-presets.ts';
import type { SeededBug } from '../kit/seeded-bug.ts';
import type { CasConfig } from './caspaxos-state.ts';

export const caspaxosBugs: readonly SeededBug<CasConfig>[] = [
  {
    name: 'reads-skip-accept',
    statement: 'A read responds after phase 1, although the value that it found may be stored on only one node.',
    violates: 'linearizability',
    source: 'Rystsov, arXiv:1802.07000, section 2.2: a read is a change as well',
    overrides: () => ({ isDecided: (requests) => requests.every(({ command }) => command.kind === 'read') }),
    search: {
      nodes: 3,
      scenario: 'none',
      network: UNRELIABLE_NETWORK,
      workload: { keys: 1, clients: 5 },
      durationMs: 1000,
    },
    check: {
      nodes: 3,
      bounds: { ...ONE_MESSAGE_PER_LINK, timeoutsMax: 0, lateStepsMax: 2 },
      operations: [[WRITE], [READ, READ]],
      checksHistory: true,
      steps: 14,
      isLarge: true,
    },
  },
  {
    name: 'repeats-requests',
    statement: 'Without the client table, a retried write takes effect twice.',
    violates: 'linearizability',
    source: 'Ongaro dissertation, section 6.3: linearizable semantics need to filter duplicates',
    overrides: () => ({
      apply: (cell, request) => {
        cell.sessions[request.client] = null;
        execute(cell, request);
      },
    }),
    search: {
      nodes: 3,
      scenario: 'none',
      network: UNRELIABLE_NETWORK,
      workload: { keys: 1, clients: 5, retry: { timeoutMs: 40, attempts: 10, initialDelayMs: 5, maxDelayMs: 20 } },
      durationMs: 1000,
    },
  },
];
