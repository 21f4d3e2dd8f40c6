/** Summary notes about step fields that were assumed and affect the result. Each note names the overriding field. */
import { isSaga, type PatternName } from '../../src/engines/transactions/pattern.ts';
import { isUntyped, type Step } from '../../src/engines/transactions/step.ts';
import { formatList } from '../../src/kernel/format.ts';
import { suggestsSending } from './parsing/name-hints.ts';
import type { ParsedRequest } from './parsing/parse-request.ts';

/** `isRejectionOpen`: the summary already gives the result for both types of the steps that may be rejected. */
export function assumedFieldNotes(
  pattern: PatternName,
  { situation }: ParsedRequest,
  isRejectionOpen: boolean,
): string[] {
  const { steps, requirements } = situation;
  const note = (affected: readonly Step[], field: string, describe: (names: string) => string): string[] =>
    affected.length === 0
      ? []
      : [`Assumed: ${describe(formatList(affected.map(({ name }) => `"${name}"`)))} (override: step field ${field}).`];
  const assigned = pattern === 'local' ? [] : steps.filter(({ assumed }) => assumed?.participant === true);
  const usesKinds = pattern === 'outbox' || isSaga(pattern);
  // A rejection of the first step leaves nothing to undo, so its type matters only if it is retriable in a saga.
  const untyped = steps.filter(
    (step, index) => usesKinds && isUntyped(step) && (index > 0 || (isSaga(pattern) && step.kind === 'retriable')),
  );
  const isIsolationWaived = pattern === 'outbox' && requirements.isolation !== 'none';
  const usesEffects = isIsolationWaived || requirements.isExactlyOnce || (pattern !== 'outbox' && !isRejectionOpen);
  return [
    ...note(assigned, 'participant', () =>
      formatList(assigned.map((step) => `"${step.name}" runs on ${step.participant}`)),
    ),
    ...note(
      untyped.filter(({ kind }) => kind === 'retriable'),
      'type',
      (names) => `${names} cannot be rejected`,
    ),
    ...note(
      untyped.filter(({ kind }) => kind !== 'retriable' && !isRejectionOpen),
      'type',
      (names) => `${names} can be rejected`,
    ),
    ...note(
      steps.filter(({ assumed }) => usesEffects && assumed?.externalEffect === true),
      'external_effect',
      (names) => `the effect of ${names} is external and irreversible`,
    ),
    ...note(
      steps.slice(1).filter(({ assumed }) => isIsolationWaived && assumed?.message === true),
      'is_message',
      (names) => `the only effect of ${names} is a message`,
    ),
    ...note(
      steps.slice(0, 1).filter((step) => usesKinds && mayBeReceive(step)),
      'delivery',
      (names) => `${names} sends a message, and does not receive one`,
    ),
  ];
}

/** A step counts as a message because it runs on a broker, but consumers run there too. */
export function mayBeReceive({ name, assumed }: Step): boolean {
  return assumed?.message === true && !suggestsSending(name);
}
