/**
 * The whole question: steps, participants and requirements, and what had to be inferred because the caller left it out.
 */

import type { Situation } from '../../../src/engines/transactions/choice/situation.ts';
import type { Participant } from '../../../src/engines/transactions/participant.ts';
import { findPattern, PATTERNS, type PatternName } from '../../../src/engines/transactions/pattern.ts';
import type { Step } from '../../../src/engines/transactions/step.ts';
import { fail } from '../../../src/kernel/failure.ts';
import type { TransactionRequest } from '../schema.ts';
import { participantsOf, readParticipants } from './read-participants.ts';
import { readRequirements } from './read-requirements.ts';
import { readSteps } from './read-steps.ts';

export interface Asked {
  readonly situation: Situation;
  readonly wanted: PatternName | undefined;
  /** What was inferred, as sentences. */
  readonly concluded: readonly string[];
  readonly unread: readonly string[];
  /** The names of listed participants that no step uses. */
  readonly idleParticipants: readonly string[];
}

export function readAsked(request: TransactionRequest): Asked {
  const listed = readParticipants(request.participants);
  const wishes = readRequirements(request.requirements);
  const names = listed.participants.map(({ name }) => name);
  const asked = request.pattern === undefined ? undefined : patternNamed(request.pattern);
  // The steps of a saga need names; in an atomic commit the participants are enough.
  const isSaga = asked === 'saga' || asked === 'choreographed_saga';
  const { steps, unread } = readSteps(request.steps.length > 0 || isSaga ? request.steps : names, names);
  if (steps.length === 0) return failEmpty();
  const participants = participantsOf(steps, listed.participants);
  const isTcc = asked === undefined && steps.some(({ confirmation }) => confirmation !== undefined);
  const isAtomic = asked === undefined && !isTcc && !wishes.isIsolationGiven && wantsCommit(steps, participants);
  const requirements = isAtomic ? { ...wishes.requirements, isolation: 'strict' as const } : wishes.requirements;
  return {
    situation: { steps, participants, requirements },
    wanted: isTcc ? 'tcc' : asked,
    concluded: [
      ...(isTcc ? ['The steps have a confirm operation, so this is taken to be try-confirm-cancel.'] : []),
      ...(isAtomic
        ? ['Isolation is assumed to be required, because all participants can prepare and no step has a compensation.']
        : []),
    ],
    unread: [...listed.unread, ...wishes.unread, ...unread],
    idleParticipants: names.filter((name) => participants.every((each) => each.name !== name)),
  };
}

/** No step has a compensation, and none needs one. */
function wantsCommit(steps: readonly Step[], participants: readonly Participant[]): boolean {
  const isPlain = steps.every(({ compensation, isKindGiven }) => compensation === undefined && !isKindGiven);
  return isPlain && participants.every(({ canPrepare }) => canPrepare === true);
}

function patternNamed(text: string): PatternName {
  const known = PATTERNS.map(({ name }) => name);
  return (
    findPattern(text)?.name ??
    fail('input/invalid', {
      message: 'unknown pattern',
      path: 'pattern',
      received: JSON.stringify(text),
      expected: `one of ${known.join(', ')}`,
      nextStep: 'Use one of these, or leave out pattern to have one chosen.',
    })
  );
}

function failEmpty(): never {
  return fail('input/missing', {
    message: 'a transaction needs at least one step',
    path: 'steps',
    received: '[]',
    expected: 'step names, or objects with a name',
    nextStep: 'Give e.g. {"steps":[{"name":"reserve","compensation":"release"},{"name":"charge","type":"pivot"}]}.',
  });
}
