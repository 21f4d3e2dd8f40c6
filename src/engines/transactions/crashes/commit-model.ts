/** An atomic commit: a participant that voted yes holds its locks until it learns the decision. */

import { configFrom } from '../../protocols/config-from.ts';
import type {
  CommitConfig,
  CommitDurable,
  CommitMessage,
  CommitState,
} from '../../protocols/two-phase-commit/commit-types.ts';
import { twoPhaseCommit } from '../../protocols/two-phase-commit/two-phase-commit.ts';
import { twoPhaseCommitDefinition } from '../../protocols/two-phase-commit/two-phase-commit-definition.ts';
import type { TransactionModel } from './model.ts';

export function commitModel(
  participants: readonly string[],
  phases: 'two_phase' | 'three_phase',
): TransactionModel<CommitConfig, CommitState, CommitMessage, CommitDurable> {
  // Databases with XA or PREPARE TRANSACTION cannot query each other for the outcome.
  const settings = { protocol: phases, cooperative_termination: 'false' };
  const config = configFrom(twoPhaseCommitDefinition, { nodes: participants.length, settings });
  return {
    protocol: twoPhaseCommit,
    config,
    participants,
    command: 'transaction',
    retryMs: config.retryMs,
    mayReject: participants.map((_, node) => node),
    outcome: ({ states, up }) => {
      const isOpen = states.some((state, node) => up[node] === true && !isDecided(state));
      if (isOpen) return undefined;
      return states.some((state) => state.role === 'participant' && phaseOf(state) === 'committed')
        ? 'committed'
        : 'aborted';
    },
    isInDoubt: (state) => state.role === 'participant' && !isDecided(state),
    isRollback: (message) => message.kind === 'decide' && !message.isCommit,
  };
}

/** A participant that never received the transaction has nothing to decide. */
function isDecided(state: CommitState): boolean {
  const phase = phaseOf(state);
  return phase === undefined || phase === 'committed' || phase === 'aborted';
}

function phaseOf({ transactions }: CommitState): string | undefined {
  return transactions[0]?.phase;
}
