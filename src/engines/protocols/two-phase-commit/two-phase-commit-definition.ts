/**
 * Atomic commit as others run it: sizes, settings, known mistakes.
 */
import { fail } from '../../../kernel/failure.ts';
import type { ClosedForm } from '../definition.ts';
import { defineProtocol, numbered } from '../kit/define-protocol.ts';
import { valuesOf } from '../settings.ts';
import {
  type CommitConfig,
  type CommitDurable,
  type CommitMessage,
  type CommitState,
  coordinatorOf,
  SETTINGS,
} from './commit-types.ts';
import { twoPhaseCommitMistakes } from './mistakes.ts';
import { twoPhaseCommit } from './two-phase-commit.ts';

export const twoPhaseCommitDefinition = defineProtocol<CommitConfig, CommitState, CommitMessage, CommitDurable>({
  name: 'two-phase-commit',
  title: 'Two-phase commit',
  description:
    'A transaction at several participants commits at all or at none: 2PC (Gray 1978), 3PC (Skeen 1981), non-blocking commit (Babaoglu, Toueg 1993).',
  card: 'two-phase-commit',
  nodes: { min: 1, max: 25, standard: 3 },
  firstBounds: { timeouts: 2 },
  smallCluster: {
    nodes: 2,
    bounds: { timeoutsMax: 2 },
    crashes: 1,
    // The second is refused by a participant.
    operations: [
      [
        { kind: 'transaction', value: 0 },
        { kind: 'transaction', value: 1 },
      ],
    ],
  },
  settings: Object.values(SETTINGS),
  variants: twoPhaseCommitMistakes,
  protocol: twoPhaseCommit,
  configure: ({ nodes, settings }) => ({
    participants: nodes,
    ...valuesOf(SETTINGS, settings),
    logsDecision: true,
    forwardsFirst: true,
    silenceIsYes: false,
    coordinatorRecovers: true,
  }),
  check: ({ kind, presumes }) => {
    if (kind !== 'two_phase' && presumes === 'abort')
      fail('input/conflict', {
        message: 'presumed abort belongs to two phases: here the participants may commit without the coordinator',
        path: 'settings.presumed',
        received: `presumed abort with ${kind}`,
        expected: 'presumed nothing',
        nextStep: 'Leave presumed out, or give {"settings":{"protocol":"two_phase","presumed":"abort"}}.',
      });
  },
  nodeNames: ({ participants }) => [...numbered(participants), 'coordinator'],
  clients: { contacts: (config) => [coordinatorOf(config)], choice: 'leader' },
  workload: {
    // The value says who votes no: participant 1 and up, 0 nobody.
    command: (draw, _sequence, { readFraction }, { participants, noVoteFraction }) => {
      const isRefused = draw.nextFloat() < readFraction * noVoteFraction;
      const value = 1 + draw.nextInt(participants);
      return { kind: 'transaction', value: isRefused ? value : 0 };
    },
    isWrite: () => true,
  },
  history: () => 'none',
  messagesPerOperation,
});

/**
 * Of a commit: prepare, vote, decide and ack to or from each of n; three phases ask once more; the broadcast passes on
 * n(n - 1).
 */
function messagesPerOperation({ participants: n, kind, acks }: CommitConfig): ClosedForm {
  const linear = (kind === 'three_phase' ? 5 : 3) + (acks ? 1 : 0);
  const passedOn = kind === 'non_blocking' ? n * (n - 1) : 0;
  return { count: linear * n + passedOn, formula: `${linear}n${passedOn === 0 ? '' : ' + n(n - 1)'}` };
}
