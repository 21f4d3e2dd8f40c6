/**
 * The protocol that represents each pattern in the runs.
 *
 * - Paxos Commit with no fault tolerated is two-phase commit (J. Gray, L. Lamport, 2006), so a crashed coordinator
 *   stands for a lost majority of acceptors.
 * - An outbox with its relay is an orchestrator whose log is the outbox: after the first step it only goes forward.
 * - In a choreographed saga the outboxes of all services together are that log.
 */
import { outboxSteps } from '../outbox-steps.ts';
import type { PatternName } from '../pattern.ts';
import type { Step } from '../step.ts';
import { commitSubject } from './commit-subject.ts';
import { sagaSubject } from './saga-subject.ts';
import type { AnySubject } from './subject.ts';
import { tccSubject } from './tcc-subject.ts';

/** Undefined if nothing is distributed. */
export function subjectOf(
  pattern: PatternName,
  steps: readonly Step[],
  participants: readonly string[],
): AnySubject | undefined {
  switch (pattern) {
    case 'local':
      return undefined;
    case '2pc':
    case 'paxos_commit':
      return commitSubject(participants, 'two_phase');
    case '3pc':
      return commitSubject(participants, 'three_phase');
    case 'tcc':
      return tccSubject(steps);
    case 'outbox':
      return steps.length < 2 ? undefined : sagaSubject(outboxSteps(steps));
    case 'saga':
    case 'choreographed_saga':
      return steps.length < 2 ? undefined : sagaSubject(steps);
  }
}
