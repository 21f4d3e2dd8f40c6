/**
 * A saga can be undone up to its pivot and completed from there on: compensatable steps, then at most one pivot, then
 * retriable ones (C. Richardson, Microservices Patterns, 2018, section 4.3).
 */
import type { Step } from '../step.ts';
import type { Rule } from './rule.ts';

/** The point of no return: the pivot, or else the first step that cannot be undone. */
function turnBefore(steps: readonly Step[], index: number): Step | undefined {
  const before = steps.slice(0, index);
  return before.find(({ kind }) => kind === 'pivot') ?? before.find(({ kind }) => kind === 'retriable');
}

export const SAGA_RULES: readonly Rule[] = [
  {
    rule: 'compensatable-after-pivot',
    severity: 'error',
    judge: ({ kind }, steps, index) => {
      const turn = turnBefore(steps, index);
      if (kind !== 'compensatable' || turn === undefined) return undefined;
      return {
        why: `If it fails, ${turn.name} (${turn.kind}) is done and cannot be undone: the saga can neither continue nor compensate.`,
        fix: `Move it before ${turn.name}, or make it retriable, so that it eventually succeeds.`,
      };
    },
  },
  {
    rule: 'several-pivots',
    severity: 'error',
    judge: ({ name, kind }, steps, index) => {
      const turn = turnBefore(steps, index);
      if (kind !== 'pivot' || turn?.kind !== 'pivot') return undefined;
      return {
        why: `${turn.name} has already decided the saga; if ${name} then refuses, it stays half done.`,
        fix: `Keep one pivot: make ${name} retriable, or give ${turn.name} a compensation.`,
      };
    },
  },
  {
    rule: 'retriable-before-pivot',
    severity: 'error',
    judge: ({ kind, isOutside }, steps, index) => {
      const pivot = steps.find((step, at) => at > index && step.kind === 'pivot');
      // Steps with external effects have their own rule.
      if (kind !== 'retriable' || isOutside || pivot === undefined) return undefined;
      return {
        why: `It has no compensation, and ${pivot.name} may still refuse after it.`,
        fix: `Move it after ${pivot.name}.`,
      };
    },
  },
  {
    rule: 'missing-compensation',
    severity: 'error',
    isBroken: ({ kind, compensation }) => kind === 'compensatable' && compensation === undefined,
    why: 'If a later step fails, this one is not undone.',
    fix: 'Add a compensation, or make it the pivot or a retriable step after the pivot.',
  },
  {
    rule: 'compensation-not-idempotent',
    severity: 'error',
    judge: ({ kind, compensation }) =>
      kind !== 'compensatable' || compensation?.isIdempotent !== false
        ? undefined
        : {
            why: `${compensation.name} is repeated until it is confirmed, and takes effect every time.`,
            fix: 'Record the state of the step in the same local transaction, and undo it only if it is done.',
          },
  },
  {
    rule: 'compensation-order',
    severity: 'error',
    judge: ({ undoneAt = 0 }, steps, index) => {
      const earlier = steps.slice(0, index).find((step) => step.undoneAt !== undefined && step.undoneAt < undoneAt);
      return earlier === undefined
        ? undefined
        : {
            why: `It builds on ${earlier.name}, which would be undone first.`,
            fix: 'Compensate in the reverse order of the steps.',
          };
    },
  },
  {
    rule: 'effect-before-pivot',
    severity: 'error',
    judge: ({ isOutside }, steps, index) => {
      const refusing = steps.findLast(({ kind }, at) => at > index && kind !== 'retriable');
      return !isOutside || refusing === undefined
        ? undefined
        : {
            why: `It has an external effect that cannot be undone, and ${refusing.name} may still refuse after it.`,
            fix: 'Move it to the end, as a retriable step.',
          };
    },
  },
  {
    rule: 'compensation-never-runs',
    severity: 'advice',
    judge: ({ kind, compensation }) =>
      kind === 'compensatable' || compensation === undefined
        ? undefined
        : {
            why: `A ${kind} step is never undone.`,
            fix: `Remove ${compensation.name}, or make the step compensatable and move it before the pivot.`,
          },
  },
];
