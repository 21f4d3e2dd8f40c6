/** Parses the participant list, and derives participants that appear only in steps. */

import type { Participant } from '../../../src/engines/transactions/participant.ts';
import type { Step } from '../../../src/engines/transactions/step.ts';
import { defined } from '../../../src/kernel/defined.ts';
import { fail } from '../../../src/kernel/failure.ts';
import { resolveParticipant } from '../resolve-participant.ts';
import { TECHNOLOGY } from './field-aliases.ts';
import { LooseFields, type LooseValue } from './loose-fields.ts';

export type ParticipantInput = string | Readonly<Record<string, LooseValue>>;

/** Without steps, a repeated name is another instance of the product; with steps, it is the owner of another step. */
export function readParticipants(
  inputs: readonly ParticipantInput[],
  areDistinct: boolean,
): {
  readonly participants: readonly Participant[];
  readonly unread: readonly string[];
} {
  const unread: string[] = [];
  const participants = inputs.flatMap((each, index) => {
    if (typeof each === 'string') return resolveParticipant(each);
    const fields = new LooseFields(each, `participants[${index}]`);
    // The coordinator has no step, so it is not a participant.
    if (fields.value(['role']) === 'coordinator') return [];
    const participant = readParticipant(fields, index);
    unread.push(...fields.unread());
    return participant;
  });
  return { participants: areDistinct ? numberDuplicates(participants) : participants, unread };
}

function numberDuplicates(participants: readonly Participant[]): Participant[] {
  return participants.map((participant) => {
    const namesakes = participants.filter(({ name }) => name === participant.name);
    const name = `${participant.name} ${namesakes.indexOf(participant) + 1}`;
    return namesakes.length === 1 ? participant : { ...participant, name };
  });
}

/** The participants that the steps name, or the listed participants if no step names one. */
export function participantsOf(steps: readonly Step[], listed: readonly Participant[]): readonly Participant[] {
  if (listed.length > 0 && steps.every(({ name, participant }) => name === participant)) return listed;
  const names = [...new Set(steps.map(({ participant }) => participant))];
  return names.map((name) => listed.find((each) => each.name === name) ?? resolveParticipant(name));
}

function readParticipant(fields: LooseFields, index: number): Participant {
  const system = fields.string(TECHNOLOGY);
  const name = fields.string(['name', 'id', 'service', 'participant']) ?? system ?? failMissingName(index);
  fields.value(['description']);
  return resolveParticipant(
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

function failMissingName(index: number): never {
  return fail('input/missing', {
    message: 'a participant has no name',
    path: `participants[${index}].name`,
    expected: 'a name, e.g. "orders"',
    nextStep: 'Use e.g. {"name":"orders","system":"postgresql"}.',
  });
}
