/** The input rule for a message consumer, whose receive and acknowledge steps are outside the transaction. */

import { isKnownDatabase } from '../../src/engines/transactions/local-transactions.ts';
import { findPattern, isAtomicCommit } from '../../src/engines/transactions/pattern.ts';
import { wordsOf } from '../../src/engines/transactions/words.ts';
import { formatList } from '../../src/kernel/format.ts';
import { arg, text } from '../../src/kernel/text.ts';
import { suggestsBroker, suggestsMessage, suggestsSending } from './parsing/name-hints.ts';
import { type Adjusted, hasDescriptiveType, type Item, nameOf } from './request-items.ts';
import { resolveParticipant } from './resolve-participant.ts';
import type { TransactionRequest } from './schema.ts';

type Participants = TransactionRequest['participants'];

const MESSAGE = /\b(?:messages?|events?|msg)\b/;
const RECEIVES = /^(?:\w+ )?(?:consume|receive|poll|dequeue)\b/;
/** These verbs mean a receive only in a step that runs on a broker. */
const READS = /^(?:\w+ )?(?:read|fetch|pull|listen|handle|process)\b/;
const INBOUND_WEBHOOK = /^(?:receive|handle|process|verify|on)\b.*\bwebhook\b|\bwebhook received$/;
const ACKNOWLEDGES = /^(?:\w+ )?(?:ack|acknowledge)\b/;
/** SQS and Service Bus acknowledge a message by deleting or completing it. */
const DELETES_MESSAGE = /\b(?:delete|complete)\b.*\b(?:message|msg)s?\b/;
const WRITES_OUTPUT = /\b(?:produce|output|topic)\b/;
const COMMITS_OFFSET = /\bcommit\b.*\boffsets?\b|\boffsets? commit\b/;

export function separateDelivery({ steps, participants, pattern }: TransactionRequest): Adjusted {
  const delivery = deliverySteps(steps, participants);
  const work = steps.filter((step) => !delivery.includes(step));
  const isAtomicCommitRequested = isAtomicCommit(findPattern(pattern ?? '')?.name ?? 'local');
  if (delivery.length === 0 || work.length === 0 || isAtomicCommitRequested) return undefined;
  const isXaPossible = participants.length > 1 && participants.every(canPrepare) && participants.some(isBroker);
  const early = steps
    .slice(
      0,
      steps.findLastIndex((step) => work.includes(step)),
    )
    .find((step) => delivery.includes(step) && isAcknowledgement(wordsOf(nameOf(step))));
  const conditions = [
    `This answer omits ${formatList(delivery.map(nameOf))} as message delivery (override with the step field delivery).`,
    early !== undefined &&
      `In this order, a crash after ${nameOf(early)} loses the remaining work, unless it is already recorded.`,
    ...acknowledgementAdvice(delivery, work, participants),

    work.length > 1 &&
      'A skipped redelivery does not finish steps in other systems, so that transaction must also record them (an outbox or saga log).',
  ];
  return {
    change: { steps: work, participants: workParticipants(steps, work, participants) },
    conditions: conditions.filter((sentence) => sentence !== false),
    nextSteps: isXaPossible
      ? [text`With XA, the receive can join the transaction instead: check that with ${arg('pattern', '2pc')}.`]
      : [],
  };
}

/** A verb such as "receive" or "acknowledge" also names business steps, so it counts only with a message or a broker. */
function deliverySteps(steps: readonly Item[], participants: readonly Item[]): Item[] {
  const names = steps.map((step) => wordsOf(nameOf(step)));
  const [first = '', ...later] = names;
  const hasBroker = [...steps, ...participants].some(isBroker);
  const startsOnBroker = suggestsBroker(wordsIn(steps[0] ?? '', participants));
  const hasAcknowledgement = later.some((name) => COMMITS_OFFSET.test(name) || (hasBroker && ACKNOWLEDGES.test(name)));
  const isBrokerFirst = participants.slice(0, 1).some(isBroker);
  const hasReceive =
    INBOUND_WEBHOOK.test(first) ||
    first === 'consume' ||
    (startsOnBroker && (READS.test(first) || (hasAcknowledgement && !suggestsSending(first)))) ||
    (RECEIVES.test(first) && (startsOnBroker || isBrokerFirst || hasAcknowledgement || MESSAGE.test(first))) ||
    (hasBroker && /\bconsume records?$/.test(first));
  return steps.filter((step, index) => {
    if (typeof step !== 'string') {
      if (typeof step.delivery === 'boolean') return step.delivery;
      if ('compensation' in step || ('type' in step && !hasDescriptiveType(step))) return false;
    }
    const name = names[index] ?? '';
    if (index === 0) return hasReceive || (ACKNOWLEDGES.test(name) && MESSAGE.test(name));
    if (COMMITS_OFFSET.test(name)) return true;
    if (index < steps.length - 1)
      return hasReceive && ACKNOWLEDGES.test(name) && (MESSAGE.test(name) || name === 'ack');
    if (DELETES_MESSAGE.test(name)) return hasReceive;
    return ACKNOWLEDGES.test(name) && (hasReceive || hasBroker || MESSAGE.test(name));
  });
}

/**  Only Kafka can commit input offsets with the output. */
function acknowledgementAdvice(delivery: readonly Item[], work: readonly Item[], participants: Participants): string[] {
  const afterWork =
    'a message only after the work is durable, which makes delivery at least once: record message IDs in an inbox table, or make the writes idempotent.';
  const usesKafka = (item: Item): boolean => /\bkafka\b/.test(wordsIn(item, participants));
  const isKafkaOnly = participants.length > 0 && participants.every(usesKafka);
  if (!isKafkaOnly && !(delivery.some(usesKafka) && work.every(usesKafka))) return [`Acknowledge ${afterWork}`];
  const owners = [...delivery, ...work].flatMap((step) => ownerOf(step) ?? []);
  const clusters = [...new Set(owners.length > 1 ? owners : participants.filter(usesKafka).map(nameOf))];
  return clusters.length > 1
    ? [
        `A Kafka transaction cannot span clusters: it can include the input offsets (sendOffsetsToTransaction) only if ${formatList(clusters)} are one cluster.`,
        `Across clusters, a crash can duplicate the output. Acknowledge ${afterWork}`,
      ]
    : [
        'If the steps write only to the Kafka cluster that they read from, commit the offsets in the same Kafka transaction (sendOffsetsToTransaction), which cannot span clusters.',
        `Otherwise acknowledge ${afterWork}`,
      ];
}

/** Drops the source of the messages, which would otherwise be matched to a remaining step. */
function workParticipants(steps: readonly Item[], work: readonly Item[], participants: Participants): Participants {
  const isNamedIn = (items: readonly Item[], participant: Item): boolean =>
    items.some((step) => {
      const owner = ownerOf(step);
      const name = nameOf(participant);
      return owner === undefined ? ` ${wordsIn(step)} `.includes(` ${wordsOf(name)} `) : owner === name;
    });
  const delivery = steps.filter((step) => !work.includes(step));
  const inWorkPosition = participants.filter((_, index) => work.includes(steps[index] as Item));
  const sources = participants.filter((_, index) => !work.includes(steps[index] as Item));
  // Position identifies the source only if no other participant could be the source.
  const isPositional =
    participants.length === steps.length &&
    !sources.some((each) => isNamedIn(work, each) || isKnownDatabase(resolveParticipant(wordsIn(each)))) &&
    !inWorkPosition.some((each) => isBroker(each) || isNamedIn(delivery, each));
  if (isPositional) return inWorkPosition;
  const unlinked = work.filter((step) => participants.every((each) => !isNamedIn([step], each)));
  const sends = unlinked.map(nameOf).some((name) => suggestsMessage(name) || WRITES_OUTPUT.test(wordsOf(name)));
  const brokers = participants.filter(isBroker);
  const otherBrokers = brokers.filter((each) => !isNamedIn(delivery, each));
  const outputs = sends ? (otherBrokers.length > 0 ? otherBrokers : brokers) : [];
  const remaining = participants.filter(
    (each) => isNamedIn(work, each) || (isBroker(each) ? outputs.includes(each) : !isNamedIn(delivery, each)),
  );
  // With more participants than steps, the list does not determine the participant of any step.
  return new Set(remaining.map(nameOf)).size > work.length && work.every((step) => ownerOf(step) === undefined)
    ? remaining.filter((each) => isNamedIn(work, each))
    : remaining;
}

function ownerOf(step: Item): string | undefined {
  return typeof step !== 'string' && typeof step.participant === 'string' ? step.participant : undefined;
}

/** The words of all text fields. For a step, they include those of its entry in `participants`. */
function wordsIn(item: Item, participants: readonly Item[] = []): string {
  if (typeof item === 'string') return wordsOf(item);
  const owners = participants.filter((each) => nameOf(each) === item.participant).map((each) => wordsIn(each));
  return wordsOf([...Object.values(item).filter((value) => typeof value === 'string'), ...owners].join(' '));
}

function isAcknowledgement(name: string): boolean {
  return ACKNOWLEDGES.test(name) || COMMITS_OFFSET.test(name);
}

function isBroker(item: Item): boolean {
  return suggestsBroker(wordsIn(item));
}

function canPrepare(participant: Participants[number]): boolean {
  if (typeof participant === 'string') return resolveParticipant(participant).canPrepare === true;
  const { xa, system = nameOf(participant) } = participant;
  return (xa ?? resolveParticipant(String(system)).canPrepare) === true;
}
