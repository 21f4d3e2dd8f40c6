/**
 * A saga can be undone up to its pivot and completed from there on: compensatable steps, then at most one pivot, then
 * retriable ones (C. Richardson, Microservices Patterns, 2018, section 4.3).
 */
import type { Step } from '../step.ts';
import type { Rule } from './rule.ts';

/** The point of no return: the pivot, or else the first step that cannot be undone. */
function pivotBefore(steps: readonly Step[], index: number): Step | undefined {
  const before = steps.slice(0, index);
  return before.find(({ kind }) => kind === 'pivot') ?? before.find(({ kind }) => kind === 'retriable');
}

export const SAGA_RULES: readonly Rule[] = [
  {
    rule: 'compensatable-after-pivot',
    severity: 'error',
    check: ({ kind }, steps, index) => {
      const pivot = pivotBefore(steps, index);
      if (kind !== 'compensatable' || pivot === undefined) return undefined;
      return {
        why: `If this step fails, ${pivot.name} (${pivot.kind}) is done and cannot be undone: the saga can neither continue nor compensate.`,
        fix: `Move it before ${pivot.name}, or make it retriable, so that it eventually succeeds.`,
      };
    },
  },
  {
    rule: 'several-pivots',
    severity: 'error',
    check: ({ name, kind }, steps, index) => {
      const pivot = pivotBefore(steps, index);
      if (kind !== 'pivot' || pivot?.kind !== 'pivot') return undefined;
      return {
        why: `${pivot.name} has already decided the saga. If ${name} is then rejected, the saga stays incomplete.`,
        fix: `Keep one pivot: make ${name} retriable, or give ${pivot.name} a compensation.`,
      };
    },
  },
  {
    rule: 'retriable-before-pivot',
    severity: 'error',
    check: ({ kind, hasExternalEffect }, steps, index) => {
      const pivot = steps.find((step, at) => at > index && step.kind === 'pivot');
      // Steps with external effects have their own rule.
      if (kind !== 'retriable' || hasExternalEffect || pivot === undefined) return undefined;
      return {
        why: `The step has no compensation, and ${pivot.name} may still be rejected after it.`,
        fix: `Move it after ${pivot.name}.`,
      };
    },
  },
  {
    rule: 'missing-compensation',
    severity: 'error',
    isViolated: ({ kind, compensation }) => kind === 'compensatable' && compensation === undefined,
    why: 'If a later step fails, this step is not undone.',
    fix: 'Add a compensation (a no-op if the step only reads). A step that cannot be undone must follow every step that can be rejected, as the pivot or a retriable step.',
  },
  {
    rule: 'compensation-not-idempotent',
    severity: 'error',
    check: ({ kind, compensation }) =>
      kind !== 'compensatable' || compensation?.isIdempotent !== false
        ? undefined
        : {
            why: `${compensation.name} is retried until it is acknowledged, and takes effect every time.`,
            fix: 'Record the state of the step in the same local transaction, and undo it only if it is done.',
          },
  },
  {
    rule: 'action-after-compensation',
    severity: 'error',
    isViolated: ({ kind, hasFence }) => kind === 'compensatable' && hasFence === false,
    why: 'An action that timed out can commit after its compensation, and then stays in effect.',
    fix: 'Add a fence: the compensation records the saga ID even if it finds nothing to undo, and the action checks that record in its own transaction.',
  },
  {
    rule: 'compensation-order',
    severity: 'error',
    check: ({ undoneAt = 0 }, steps, index) => {
      const earlier = steps.slice(0, index).find((step) => step.undoneAt !== undefined && step.undoneAt < undoneAt);
      return earlier === undefined
        ? undefined
        : {
            why: `The step depends on ${earlier.name}, which would be undone first.`,
            fix: 'Compensate in the reverse order of the steps.',
          };
    },
  },
  {
    rule: 'effect-before-pivot',
    severity: 'error',
    check: ({ hasExternalEffect }, steps, index) => {
      const rejectable = steps.findLast(({ kind }, at) => at > index && kind !== 'retriable');
      return !hasExternalEffect || rejectable === undefined
        ? undefined
        : {
            why: `The step has an irreversible external effect, and ${rejectable.name} may still be rejected after it.`,
            fix: rejectable.isKindGiven
              ? 'Move it to the end, as a retriable step.'
              : `Move it to the end, as a retriable step, unless ${rejectable.name} only records the effect: then make ${rejectable.name} retriable.`,
          };
    },
  },
  {
    rule: 'compensation-never-runs',
    severity: 'advice',
    check: ({ kind, compensation }) =>
      kind === 'compensatable' || compensation === undefined
        ? undefined
        : {
            why: `A ${kind} step is never undone.`,
            fix: `Remove ${compensation.name}, or make the step compensatable and move it before the pivot.`,
          },
  },
];
