/**
 * Atomic commitment: a distributed transaction commits at all of its participants or at none.
 *
 * Two-phase commit: J. Gray, "Notes on Data Base Operating Systems", 1978; P. Bernstein, V. Hadzilacos, N. Goodman,
 * "Concurrency Control and Recovery in Database Systems", 1987, chapter 7; presumed abort: C. Mohan, B. Lindsay, PODC
 * 1983. The coordinator collects votes. If all are yes, it forces a commit record, which is the commit point, and sends
 * the decision. Between its yes vote and the decision, a participant is uncertain and holds its locks. It blocks if all
 * voted yes and the coordinator stays down.
 *
 * Three-phase commit (D. Skeen, "Nonblocking Commit Protocols", SIGMOD 1981) adds a pre-commit phase, so that no
 * participant is uncertain while another has committed. The non-blocking protocol (O. Babaoglu, S. Toueg, "Non-Blocking
 * Atomic Commitment", 1993) keeps two phases and sends the decision by uniform reliable broadcast. Both can terminate
 * without the coordinator, but are correct only with bounded message delays: under a partition they can commit on one
 * side and abort on the other.
 *
 * Node order: the participants, then the coordinator. See `coordinator.ts` and `participant.ts`.
 */
import { unchanged } from '../kit/steps.ts';
import type { Protocol } from '../protocol.ts';
import { commitProperties } from './commit-properties.ts';
import {
  type CommitConfig,
  type CommitDurable,
  type CommitMessage,
  type CommitState,
  type CoordinatorTransaction,
  coordinatorOf,
  nameOf,
} from './commit-types.ts';
import { startCoordinator, stepCoordinator } from './coordinator.ts';
import { describeTransaction, startParticipant, stepParticipant } from './participant.ts';

export const twoPhaseCommit: Protocol<CommitConfig, CommitState, CommitMessage, CommitDurable> = {
  timers: ['retry', 'ask'],
  initial: (config, self, durable, incarnation) =>
    self === coordinatorOf(config)
      ? startCoordinator(config, self, durable, incarnation)
      : startParticipant(config, self, durable),
  step: (state, input) => {
    if (state.role === 'participant') return stepParticipant(state, input);
    return state.isGone ? unchanged(state) : stepCoordinator(state, input);
  },
  properties: commitProperties,
  describe: { role: roleOf, leads, state: describeState, message: describeMessage },
};

/** The coordinator counts as the leader, because every transaction starts there. */
function leads(state: CommitState): boolean {
  return state.role === 'coordinator' && !state.isGone;
}

/** A participant's role is the phase of its first uncertain transaction, or else of its latest one. */
function roleOf(state: CommitState): string {
  if (state.role === 'coordinator') return state.isGone ? 'gone' : 'coordinator';
  const phases = state.transactions.map(({ phase }) => phase);
  return phases.find((phase) => phase === 'prepared' || phase === 'pre_committed') ?? phases.at(-1) ?? 'idle';
}

function describeState(state: CommitState): string {
  const transactions: readonly string[] =
    state.role === 'coordinator'
      ? state.transactions.map(describeDecision)
      : state.transactions.map(describeTransaction);
  return transactions.length === 0 ? 'no transactions' : transactions.join('; ');
}

function describeDecision({ id, phase, answered, isEnded }: CoordinatorTransaction): string {
  if (phase === 'committing' || phase === 'aborting' || phase === 'asking') return `${nameOf(id)} ${phase}`;
  if (isEnded) return `${nameOf(id)} ${phase}, ended`;
  const label = phase === 'collecting' ? 'votes' : 'acks';
  const from = answered.flatMap((hasReplied, node) => (hasReplied ? [`n${node + 1}`] : []));
  return `${nameOf(id)} ${phase}, ${label} from ${from.length === 0 ? 'no node' : from.join(' ')}`;
}

function describeMessage(message: CommitMessage): string {
  const name = nameOf(message.id);
  switch (message.kind) {
    case 'vote':
      return `vote ${message.isYes ? 'yes' : 'no'} ${name}`;
    case 'decide':
      return `${message.isCommit ? 'commit' : 'abort'} ${name}`;
    case 'report':
      return `${name} is ${message.report.phase}${message.report.isRecovering ? ', recovering' : ''}`;
    case 'prepare':
    case 'pre_commit':
    case 'pre_ack':
    case 'ack':
    case 'inquire':
    case 'logged':
      return `${message.kind.replace('_', '-')} ${name}`;
  }
}
