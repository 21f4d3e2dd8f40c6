/** Matches a separate list of participants to the steps that do not name their participant. */

import { isKnownDatabase, lacksTransactions } from '../../../src/engines/transactions/local-transactions.ts';
import type { Participant } from '../../../src/engines/transactions/participant.ts';
import { wordsOf } from '../../../src/engines/transactions/words.ts';
import { resolveParticipant } from '../resolve-participant.ts';
import {
  suggestsBroker,
  suggestsDatabaseWrite,
  suggestsDerivedData,
  suggestsExternalEffect,
  suggestsMessage,
  suggestsOperationOf,
  suggestsStorage,
} from './name-hints.ts';

interface ListedStep {
  readonly name: string;
  /** The participant that a field of the step specifies. */
  readonly owner: string | undefined;
}

type Assignment = (string | undefined)[];

/** Returns the participant of each step, or undefined if the list does not determine it. */
export function assignParticipants(steps: readonly ListedStep[], participants: readonly Participant[]): Assignment {
  const names = participants.map(({ name }) => name);
  const distinct = participants.filter(({ name }, index) => names.indexOf(name) === index);
  const [only, ...others] = distinct;
  if (only === undefined) return [];
  if (others.length === 0)
    return steps.map(({ name }) =>
      steps.length > 1 && isKnownDatabase(only) && isOutgoing(name) ? undefined : only.name,
    );
  const matches = steps.map(({ name, owner }) => owner ?? matchByName(name, distinct)?.name);
  if (!matches.includes(undefined)) return matches;
  // A list that repeats a name has one entry per step.
  const isPerStep = distinct.length < names.length && names.length === steps.length;
  if (isPerStep && matches.every((name, index) => (name ?? names[index]) === names[index])) return names;
  const byOperation = steps.map(
    ({ name }, index) => matches[index] ?? single(distinct.filter((each) => suggestsOperationOf(name, each)))?.name,
  );
  return (
    complete(matches, distinct) ??
    complete(byOperation, distinct) ??
    complete(withDatabaseWrite(byOperation, steps, distinct), distinct) ??
    []
  );
}

/** Pairs the remaining steps and participants by position, but only if every pairing leads to the same advice. */
function complete(matches: Assignment, participants: readonly Participant[]): Assignment | undefined {
  const remaining = participants.filter(({ name }) => !matches.includes(name));
  const isOneEach = matches.filter((name) => name === undefined).length === remaining.length;
  if (!isOneEach || new Set(remaining.map(capabilitiesOf)).size > 1) return undefined;
  return matches.map((name) => name ?? remaining.shift()?.name);
}

function capabilitiesOf(participant: Participant): string {
  const { system = '', canPrepare } = participant;
  if (isKnownDatabase(participant)) return 'database';
  const hints = [suggestsBroker, suggestsDerivedData, suggestsExternalEffect].map((suggests) => suggests(system));
  return [canPrepare === true, lacksTransactions(participant), ...hints].join();
}

/** A verb such as "save" fits any store, so with a second store the position must agree with the verb. */
function withDatabaseWrite(
  matches: Assignment,
  steps: readonly ListedStep[],
  participants: readonly Participant[],
): Assignment {
  const remaining = participants.filter(({ name }) => !matches.includes(name));
  const database = single(remaining.filter(isKnownDatabase));
  const write = single(steps.filter(({ name }, index) => matches[index] === undefined && suggestsDatabaseWrite(name)));
  if (database === undefined || write === undefined) return matches;
  const index = steps.indexOf(write);
  const isOnlyStore = remaining.every((each) => each === database || !suggestsStorage(each));
  return isOnlyStore || participants[index] === database ? matches.with(index, database.name) : matches;
}

/** The only participant that the step's name mentions. A message goes to the only broker, or else the only non-database. */
function matchByName(stepName: string, participants: readonly Participant[]): Participant | undefined {
  const isMentioned = (text: string): boolean => ` ${wordsOf(stepName)} `.includes(` ${wordsOf(text)} `);
  const named = participants.filter(({ name }) => isMentioned(name));
  const instances = participants.filter(({ name, system = name }) => isMentioned(system));
  const brokers = participants.filter(({ name, system }) => suggestsBroker(`${name} ${system}`));
  const others = participants.length === 2 ? participants.filter((each) => !isKnownDatabase(each)) : [];
  const candidates = [named, instances, ...(suggestsMessage(stepName) ? [brokers, others] : [])];
  return participants.find(({ name }) => name === stepName) ?? single(candidates.find(({ length }) => length > 0));
}

function single<Item>(items: readonly Item[] = []): Item | undefined {
  return items.length === 1 ? items[0] : undefined;
}

/** A database does not send a message, cause an external effect or call an external service. */
function isOutgoing(stepName: string): boolean {
  return (
    suggestsMessage(stepName) || suggestsExternalEffect(stepName) || lacksTransactions(resolveParticipant(stepName))
  );
}
