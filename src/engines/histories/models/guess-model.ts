/**
 * Finds out what a history is of, by its operations: the first model that knows them all.
 */

import { attempt, fail } from '../../../kernel/failure.ts';
import type { Operation } from '../history.ts';
import { isOfMessages } from '../messages/read-messages.ts';
import { isList } from '../values.ts';
import { balancesIn } from './bank.ts';
import { type ModelSpec, modelOf } from './catalogue.ts';

/**
 * Those that need no further words, in the order in which they are tried: what a simpler one explains needs no other.
 */
const CANDIDATES = [
  'register',
  'cas-register',
  'kv',
  'counter',
  'set',
  'fifo-queue',
  'stack',
  'mutex',
  'bank',
  'multi-register',
  'list-append',
] as const satisfies readonly ModelSpec['name'][];

export type GuessedModel = (typeof CANDIDATES)[number] | 'unordered-queue' | 'log';

/** As many operations show it; the check itself looks at all. */
const LOOKED_AT_MAX = 20_000;

export function guessModel(operations: readonly Operation[]): GuessedModel {
  const sample = operations.slice(0, LOOKED_AT_MAX);
  if (readsOnlyBalances(sample)) return 'bank';
  if (isOfMessages(sample)) return 'log';
  if (sample.some(({ f }) => f === 'drain')) return 'unordered-queue';
  return firstThatKnows(sample) ?? failOnWords(sample);
}

function firstThatKnows(operations: readonly Operation[]): GuessedModel | undefined {
  return CANDIDATES.find((name) => {
    const model = modelOf({ name });
    return attempt(() => operations.map((operation) => model.interpret(asAsked(operation)))).ok;
  });
}

/** What a transaction that failed asked for tells the kind as well. */
function asAsked(operation: Operation): Operation {
  return operation.f === 'txn' && operation.outcome === 'failed' ? { ...operation, outcome: 'open' } : operation;
}

/** Nobody writes, and each read returns several numbers by name: the accounts of a bank. */
function readsOnlyBalances(operations: readonly Operation[]): boolean {
  const answered = operations.filter(({ outcome }) => outcome === 'ok');
  return (
    answered.length > 0 &&
    operations.every(({ f }) => f === 'read') &&
    answered.every(({ output }) => {
      const balances = isList(output) ? [] : Object.values(balancesIn(output) ?? {});
      return balances.length > 1 && balances.every((balance) => typeof balance === 'number');
    })
  );
}

function failOnWords(operations: readonly Operation[]): never {
  const counts = new Map<string, number>();
  for (const { f } of operations) counts.set(f, (counts.get(f) ?? 0) + 1);
  const words = [...counts].sort(([, one], [, other]) => one - other).map(([word]) => word);
  const odd = words.find((word) => firstThatKnows(operations.filter(({ f }) => f !== word)) !== undefined);
  // Or else the rarest is most likely the one that does not belong there.
  const word = odd ?? words[0] ?? '';
  const line = operations.find(({ f }) => f === word)?.invokedLine ?? 1;
  return fail('input/missing', {
    message: `no model is given, and none supports all operations of the history; see ${word} in line ${line}`,
    path: 'model',
    received: `operations ${[...counts.keys()].slice(0, 10).join(', ')}`,
    expected: `one of ${CANDIDATES.join(', ')}, or a table of your own`,
    nextStep: `set model, or say which operation it is: map ["write=${word}"]${odd === undefined ? '' : '; if it only reads, the others can be checked without its lines'}`,
  });
}

/** The balances that were read before any transfer was asked for. */
export function guessBalances(operations: readonly Operation[]): Readonly<Record<string, number>> | undefined {
  const transfer = operations.find(({ f, outcome }) => f === 'transfer' && outcome !== 'failed');
  const read = operations.find(({ f, outcome }) => f !== 'transfer' && outcome === 'ok');
  if (read === undefined || read.completed > (transfer?.invoked ?? Infinity)) return undefined;
  const output = balancesIn(read.output);
  if (output === undefined) return undefined;
  const balances = Object.entries(output).flatMap(([account, balance]) =>
    typeof balance === 'number' ? [[account, balance] as const] : [],
  );
  return Object.fromEntries(balances);
}
