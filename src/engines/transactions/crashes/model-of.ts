/**
 * Maps each pattern to the protocol that simulates it.
 *
 * - Paxos Commit with F = 0 is two-phase commit (J. Gray, L. Lamport, 2006), so a crashed coordinator models the loss
 * of a majority of acceptors.
 * - An outbox with its relay is an orchestrator whose log is the outbox: after the first step it only moves forward.
 * - In a choreographed saga, the outboxes of all services together form that log.
 */
import { outboxSteps } from '../outbox-steps.ts';
import type { PatternName } from '../pattern.ts';
import type { Step } from '../step.ts';
import { commitModel } from './commit-model.ts';
import type { AnyModel } from './model.ts';
import { sagaModel } from './saga-model.ts';
import { tccModel } from './tcc-model.ts';

/** Undefined if the transaction is not distributed. */
export function modelOf(
  pattern: PatternName,
  steps: readonly Step[],
  participants: readonly string[],
): AnyModel | undefined {
  switch (pattern) {
    case 'local':
      return undefined;
    case '2pc':
    case 'paxos_commit':
      return commitModel(participants, 'two_phase');
    case '3pc':
      return commitModel(participants, 'three_phase');
    case 'tcc':
      return tccModel(steps);
    case 'outbox':
      return steps.length < 2 ? undefined : sagaModel(outboxSteps(steps));
    case 'saga':
    case 'choreographed_saga':
      return steps.length < 2 ? undefined : sagaModel(steps);
  }
}
