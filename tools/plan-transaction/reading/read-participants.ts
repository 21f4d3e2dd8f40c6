/** Reads participants in the forms that callers use, and those that only the steps name. */

import { type Participant, participantOf } from '../../../src/engines/transactions/participant.ts';
import type { Step } from '../../../src/engines/transactions/step.ts';
import { defined } from '../../../src/kernel/defined.ts';
import { fail } from '../../../src/kernel/failure.ts';
import { LooseFields, type LooseValue } from './loose-fields.ts';
import { TECHNOLOGY } from './member-names.ts';

export type GivenParticipant = string | Readonly<Record<string, LooseValue>>;

export function readParticipants(given: readonly GivenParticipant[]): {
  readonly participants: readonly Participant[];
  readonly unread: readonly string[];
} {
  const unread: string[] = [];
  const participants = given.flatMap((each, index) => {
    if (typeof each === 'string') return participantOf(each);
    const fields = new LooseFields(each, `participants[${index}]`);
    // The coordinator decides, but does none of the work.
    if (fields.value(['role']) === 'coordinator') return [];
    const read = readParticipant(fields, index);
    unread.push(...fields.unread());
    return read;
  });
  return { participants, unread };
}

/** The participants that the steps name; if none does, those that are listed. */
export function participantsOf(steps: readonly Step[], known: readonly Participant[]): readonly Participant[] {
  if (known.length > 0 && steps.every(({ name, participant }) => name === participant)) return known;
  const names = [...new Set(steps.map(({ participant }) => participant))];
  return names.map((name) => known.find((each) => each.name === name) ?? participantOf(name));
}

function readParticipant(fields: LooseFields, index: number): Participant {
  const system = fields.text(TECHNOLOGY);
  const name = fields.text(['name', 'id', 'service', 'participant']) ?? system ?? failNameless(index);
  fields.value(['description']);
  return participantOf(
    name,
    defined({
      system,
      canPrepare: fields.flag([
        'can prepare',
        'prepare',
        'supports prepare',
        'xa',
        'supports xa',
        'xa support',
        'two phase commit',
        'supports 2pc',
        '2pc',
        'supports two phase commit',
      ]),
      canReserve: fields.flag(['can reserve', 'reserve', 'supports reservation', 'tcc', 'supports tcc']),
    }),
  );
}

function failNameless(index: number): never {
  return fail('input/missing', {
    message: 'a participant has no name',
    path: `participants[${index}].name`,
    expected: 'a name, e.g. "orders"',
    nextStep: 'Give e.g. {"name":"orders","system":"postgresql"}.',
  });
}
