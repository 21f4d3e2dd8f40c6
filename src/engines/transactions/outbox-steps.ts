/** With an outbox the first step decides, and messages to the others are repeated until they are done. */
import type { Step } from './step.ts';

export function outboxSteps(steps: readonly Step[]): readonly Step[] {
  return steps.map((step, index) => ({ ...step, kind: index === 0 ? 'pivot' : 'retriable' }));
}
