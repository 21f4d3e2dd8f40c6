/**
 * Known mistakes in PBFT.
 */
import type { Mistake, Texts } from '../kit/mistake.ts';
import { ONE_EACH, TWO_WRITES } from '../kit/trouble.ts';
import type { PbftConfig } from './pbft-state.ts';

const HASTY_PBFT: Texts = { request_timeout_ms: '15', retransmit_ms: '50' };

export const pbftMistakes: readonly Mistake<PbftConfig>[] = [
  {
    name: 'pbft-too-few-replicas',
    statement: 'f + 1 replicas lie where the quorums are made for f.',
    breaks: 'agreement',
    source: 'Castro, Liskov 1999, §3: 3f + 1 replicas are the fewest',
    changes: ({ byzantine, faults }) => ({ byzantine: Math.max(byzantine, faults + 1) }),
    search: {
      nodes: 4,
      right: { byzantine_nodes: '1' },
      scenario: 'none',
      durationMs: 200,
    },
    check: {
      nodes: 4,
      right: { byzantine_nodes: '1' },
      bounds: { ...ONE_EACH, termMax: 0, timeoutsMax: 0, lateStepsMax: 1 },
      operations: TWO_WRITES,
      breaks: 'one prepared request',
      steps: 16,
    },
  },
  {
    name: 'view-change-forgets-prepared',
    statement: 'View changes do not report what was prepared, so the next view reuses its sequence numbers.',
    breaks: 'agreement',
    source: 'Castro, Liskov 1999, §4.4: the set P',
    changes: () => ({ reportsPrepared: false }),
    search: {
      nodes: 4,
      settings: HASTY_PBFT,
      scenario: 'none',
      network: { lossProbability: 0.1 },
      workload: { clients: 2 },
      durationMs: 100,
    },
  },
  {
    name: 'commit-quorum-f-plus-1',
    statement: 'f + 1 commits commit, with one liar: a view change may then hear of it from nobody.',
    breaks: 'agreement',
    source: 'Castro, Liskov 1999, §4.2: committed-local needs 2f + 1 commits',
    changes: ({ byzantine, faults }) => ({ byzantine: Math.max(byzantine, 1), commitQuorum: faults + 1 }),
    search: {
      nodes: 4,
      settings: HASTY_PBFT,
      right: { byzantine_nodes: '1' },
      network: { lossProbability: 0.1 },
      workload: { clients: 2 },
      durationMs: 250,
    },
  },
];
