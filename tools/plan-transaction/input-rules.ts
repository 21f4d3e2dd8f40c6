/** Adjusts requests whose steps suit an outbox, and omits values that are not modeled. */

import { firstParticipant } from '../../src/engines/transactions/choice/situation.ts';
import { DEFINITION_TARGETS } from '../../src/engines/transactions/definitions/catalog.ts';
import { isKnownDatabase } from '../../src/engines/transactions/local-transactions.ts';
import { findPattern, isDualWrite, PATTERNS } from '../../src/engines/transactions/pattern.ts';
import { isUntyped } from '../../src/engines/transactions/step.ts';
import { wordsOf } from '../../src/engines/transactions/words.ts';
import { isMisspelling } from '../../src/kernel/closest-name.ts';
import { attempt } from '../../src/kernel/failure.ts';
import { formatList } from '../../src/kernel/format.ts';
import type { InputRule } from '../../src/kernel/input-rules.ts';
import { mayBeReceive } from './assumed-fields.ts';
import { declareParticipants, linkParticipants } from './link-participants.ts';
import { parseRequest } from './parsing/parse-request.ts';
import { type Adjusted, hasDescriptiveType, type Item, nameOf } from './request-items.ts';
import type { TransactionRequest } from './schema.ts';
import { separateDelivery } from './separate-delivery.ts';

export const TRANSACTION_INPUT_RULES: readonly InputRule<TransactionRequest>[] = [
  noteUnitlessDurations,
  linkParticipants,
  declareParticipants,
  separateDelivery,
  omitTransactionBoundaries,
  omitUnsupportedTargets,
  omitUnknownPattern,
  omitDescriptiveTypes,
  deferLeadingMessage,
  mergeLocalSteps,
];

/** A number below this, in a field without a unit, can be seconds as well as milliseconds. */
const UNITLESS_MS_MIN = 1000;

function noteUnitlessDurations({ steps, requirements }: TransactionRequest): Adjusted {
  const unitless = (fields: unknown, name: string): string[] =>
    Object.entries(typeof fields === 'object' && fields !== null ? fields : {})
      .filter(([key, value]) => wordsOf(key) === name && Number(value) > 0 && Number(value) < UNITLESS_MS_MIN)
      .map(([key, value]) => `${key}=${value}`);
  const given = [
    ...new Set([...steps.flatMap((step) => unitless(step, 'timeout')), ...unitless(requirements, 'duration')]),
  ];
  if (given.length === 0) return undefined;
  const subject = `${formatList(given)} ${given.length === 1 ? 'is' : 'are'}`;
  return { change: {}, conditions: [`Assumed: ${subject} in milliseconds. For seconds, add the unit, as in "30s".`] };
}

/** The situation, and the given steps with explicit participants, if the steps may be rearranged for an outbox. */
function outboxCandidate(request: TransactionRequest) {
  const parsed = attempt(() => parseRequest(request));
  if (!parsed.ok || (parsed.value.requestedPattern ?? 'outbox') !== 'outbox') return undefined;
  const { situation, isIsolationAssumed } = parsed.value;
  const { steps } = situation;
  if (steps.length !== request.steps.length || steps.some(({ dependsOn }) => dependsOn.length > 0)) return undefined;
  const items = steps.map(({ participant }, index) => {
    const step = request.steps[index] as Item;
    return { ...(typeof step === 'string' ? { name: step } : step), participant };
  });
  return { situation, items, isIsolationAssumed };
}

/** An outbox row commits with a database write, so the write must precede the message. */
function deferLeadingMessage(request: TransactionRequest): Adjusted {
  const candidate = outboxCandidate(request);
  // An atomic commit makes the order irrelevant.
  if (candidate === undefined || candidate.isIsolationAssumed) return undefined;
  const { situation, items } = candidate;
  const [message, write, ...others] = situation.steps;
  const database = situation.participants.find(({ name }) => name === write?.participant);
  if (message === undefined || write === undefined || database === undefined || others.length > 0) return undefined;
  const isDeferrable = isUntyped(message) && message.kind === 'retriable' && !message.hasExternalEffect;
  if (!isDeferrable || !isKnownDatabase(database) || database.name === message.participant) return undefined;
  return {
    change: { steps: items.toReversed() },
    conditions: [
      `This answer reverses the steps: if ${message.name} writes to ${message.participant}, run it only after ${write.name} has committed in ${database.name}, because a rollback does not undo it.`,
      mayBeReceive(message)
        ? `If ${message.name} receives a message instead, keep the order, and set delivery: true on it.`
        : undefined,
    ],
  };
}

/** Leading writes to one database need one local transaction, not a compensation each. */
function mergeLocalSteps(request: TransactionRequest): Adjusted {
  const candidate = outboxCandidate(request);
  if (candidate === undefined) return undefined;
  const { situation, items } = candidate;
  const { steps } = situation;
  const database = firstParticipant(situation);
  const count = steps.findIndex(({ participant }) => participant !== database?.name);
  if (database === undefined || !isKnownDatabase(database) || count < 2) return undefined;
  const local = steps.slice(0, count);
  const hasSagaSteps = steps.slice(count).some((step) => step.kind !== 'retriable' && !isUntyped(step));
  if (!local.every(isUntyped) || hasSagaSteps) return undefined;
  const name = formatList(local.map((step) => step.name));
  const share = local.some(({ assumed }) => assumed?.participant) ? 'are assumed to share one instance of' : 'share';
  return {
    change: { steps: [{ ...items[0], name }, ...items.slice(count)] },
    conditions: [
      `The steps ${name} ${share} ${database.name}, so they are planned as one local transaction, with the settings of the first.`,
    ],
  };
}

const BOUNDARY = /^(?:begin|start|commit)(?: the)?(?: db| database)? (?:transaction|tx)$/;

/** A begin or a commit belongs to the writes that it encloses, and is not a step that another system could reject. */
function omitTransactionBoundaries({ steps, participants }: TransactionRequest): Adjusted {
  // With one participant per step, removing a step would shift the assignment by position.
  if (participants.length === steps.length || steps.some((step) => typeof step !== 'string')) return undefined;
  const boundaries = steps.map(nameOf).filter((name) => BOUNDARY.test(wordsOf(name)));
  if (boundaries.length === 0 || steps.length - boundaries.length < 2) return undefined;
  return {
    change: { steps: steps.filter((step) => !boundaries.includes(nameOf(step))) },
    conditions: [
      `The plan has no separate step for ${formatList(boundaries)}. A database transaction does not cover calls to other systems.`,
    ],
  };
}

function omitUnsupportedTargets({ targets }: TransactionRequest): Adjusted {
  const known = DEFINITION_TARGETS.map(({ name }) => name);
  const unsupported = targets.filter((name) => /[a-z]/i.test(name) && !isMisspelling(name, known));
  if (unsupported.length === 0) return undefined;
  return {
    change: { targets: targets.filter((name) => !unsupported.includes(name)) },
    conditions: [`There is no generator for ${formatList(unsupported, 'or')}.`],
  };
}

function omitUnknownPattern({ pattern }: TransactionRequest): Adjusted {
  if (pattern === undefined || !/[a-z]/i.test(pattern) || findPattern(pattern) !== undefined || isDualWrite(pattern))
    return undefined;
  if (
    isMisspelling(
      pattern,
      PATTERNS.map(({ name }) => name),
    )
  )
    return undefined;
  return {
    change: { pattern: undefined },
    conditions: [`The pattern ${pattern} is not modeled and was not checked. This answer describes another one.`],
  };
}

function omitDescriptiveTypes({ steps }: TransactionRequest): Adjusted {
  const names = steps.filter(hasDescriptiveType).map(nameOf);
  if (names.length === 0) return undefined;
  const withoutType = (step: Item): Item =>
    Object.fromEntries(Object.entries(step).filter(([name]) => name !== 'type'));
  return {
    change: { steps: steps.map((step) => (hasDescriptiveType(step) ? withoutType(step) : step)) },
    ignored: [
      {
        what: `The type of ${formatList(names)} had no effect`,
        harmlessBecause: 'it is not compensatable, pivot or retriable',
      },
    ],
  };
}
