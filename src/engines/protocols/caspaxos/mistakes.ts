/**
 * Known mistakes in CASPaxos.
 */
import type { Mistake } from '../kit/mistake.ts';
import { execute } from '../kit/register-store.ts';
import { ONE_EACH, READ, UNRULY, WRITE } from '../kit/trouble.ts';
import type { CasConfig } from './caspaxos-state.ts';

export const caspaxosMistakes: readonly Mistake<CasConfig>[] = [
  {
    name: 'reads-skip-accept',
    statement: 'A read is answered once a majority has reported, though what it found may be at one node only.',
    breaks: 'linearizability',
    source: 'Rystsov, arXiv:1802.07000, section 2.2: a read is a change as well',
    changes: () => ({ isDecided: (requests) => requests.every(({ command }) => command.kind === 'read') }),
    search: { nodes: 3, scenario: 'none', network: UNRULY, workload: { keys: 1, clients: 5 }, durationMs: 1000 },
    check: {
      nodes: 3,
      bounds: { ...ONE_EACH, timeoutsMax: 0, lateStepsMax: 2 },
      operations: [[WRITE], [READ, READ]],
      judgesHistory: true,
      steps: 14,
      isLarge: true,
    },
  },
  {
    name: 'repeats-requests',
    statement: 'Without the client table, a write that comes twice takes effect twice.',
    breaks: 'linearizability',
    source: 'Ongaro dissertation, section 6.3: linearizable semantics need to filter duplicates',
    changes: () => ({
      apply: (cell, request) => {
        cell.sessions[request.client] = null;
        execute(cell, request);
      },
    }),
    search: {
      nodes: 3,
      scenario: 'none',
      network: UNRULY,
      workload: { keys: 1, clients: 5, retry: { timeoutMs: 40, attempts: 10, initialDelayMs: 5, maxDelayMs: 20 } },
      durationMs: 1000,
    },
  },
];
