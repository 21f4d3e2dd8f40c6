/**
 * With an outbox the first step is the pivot, and messages to the other participants are retried until they succeed.
 */
import type { Step } from './step.ts';

export function outboxSteps(steps: readonly Step[]): readonly Step[] {
  return steps.map((step, index) => ({ ...step, kind: index === 0 ? 'pivot' : 'retriable' }));
}
