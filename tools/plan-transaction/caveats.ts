/** The conditions under which the result of a pattern applies to real participants and frameworks. */

import { decidedSituation, firstParticipant, type Situation } from '../../src/engines/transactions/choice/situation.ts';
import { isFenced } from '../../src/engines/transactions/crashes/tcc-model.ts';
import {
  isKnownDatabase,
  lacksRollback,
  lacksTransactions,
  transactionLimitOf,
} from '../../src/engines/transactions/local-transactions.ts';
import { isAtomicCommit, isSaga, type PatternName } from '../../src/engines/transactions/pattern.ts';
import { type Fact, fact } from '../../src/kernel/fact.ts';
import { formatList } from '../../src/kernel/format.ts';
import { resolveParticipant } from './resolve-participant.ts';

const PATTERN_CAVEATS: Partial<Record<PatternName, string | readonly string[]>> = {
  '2pc':
    'The runs assume drivers that support two-phase commit, a coordinator with a durable log and recovery, and no participant that decides by itself (a heuristic outcome).',
  outbox: [
    'Delivery is at least once, so receivers must deduplicate. Parallel relays can reorder messages.',
    'IDs are assigned before commit, so a polling relay that tracks only the last ID skips rows that commit late: mark each row as sent.',
  ],
  saga: [
    'In this plan steps must be idempotent, compensations run in reverse order, and a failed one is retried while later ones wait.',
    'Frameworks differ: they may stop or skip a failed compensation, compensate in parallel, or also compensate the failed step.',
  ],
  choreographed_saga:
    'This plan assumes that each service publishes through an outbox, deduplicates events, and retries a failed compensation.',
  tcc: 'This plan retries each confirm and cancel until it succeeds, and never cancels after a failed confirm. A framework may limit the retries.',
  paxos_commit:
    'The runs use a single coordinator: in the runs that blocked, Paxos Commit blocks only if a majority of its acceptors is down.',
};

export function caveatsOf(pattern: PatternName, situation: Situation): string[] {
  const first = firstParticipant(situation);
  if (situation.steps.length < 2)
    return [(first && transactionLimitOf(first)) ?? [], providerCaveats(situation)].flat();
  const hasPivotWrite = pattern === 'outbox' && !startsWithSend(situation);
  return [
    ...(isSaga(pattern) || pattern === 'tcc' ? timeoutCaveats(pattern, situation) : []),
    ...(isAtomicCommit(pattern) ? prepareCaveats(decidedSituation(pattern, situation)) : []),
    pattern === 'saga' &&
      first !== undefined &&
      lacksTransactions(first) &&
      `Record the saga in your own database before calling ${first.name}, and make that call idempotent: otherwise a crash after it leaves an effect without a record.`,
    hasPivotWrite &&
      unverifiedDatabase(situation) !== undefined &&
      'A call to an external API cannot commit with an outbox row. In that case, first record the intent in your own database, then call the API with an idempotency key.',
    pattern === 'local' &&
      unverifiedDatabase(situation) === undefined &&
      'A step that calls another system is not rolled back, and needs its own participant.',
    (pattern === 'local' || hasPivotWrite) && first !== undefined && transactionLimitOf(first),
    ...providerCaveats(situation),
    hasPivotWrite &&
      'Commit an outbox row with the first step, and let a relay perform the other steps after that commit.',
    ...[PATTERN_CAVEATS[pattern]].flat(),
    pattern === '2pc' &&
      'While participants commit one after another, or one of them is down, readers that take no locks see some of the changes without the others.',
  ].filter((sentence) => typeof sentence === 'string');
}

/** True if the first step sends something, so that it cannot be the transaction that writes the outbox row. */
export function startsWithSend({ steps: [first] }: Situation): boolean {
  return first?.kind === 'retriable' && (first.isMessage === true || first.hasExternalEffect);
}

const STRIPE_KEYS = fact(
  'https://docs.stripe.com/api/idempotent_requests',
  'Stripe deduplicates a retry only if it has the same Idempotency-Key, and may forget a key after 24 hours.',
);

export function providerFacts({ participants }: Situation): Fact[] {
  return participants.some(({ system = '' }) => /\bstripe\b/.test(system)) ? [STRIPE_KEYS] : [];
}

export function providerCaveats(situation: Situation): string[] {
  return providerFacts(situation).map(({ text }) => text);
}

/** The name of the first participant, unless it is known to be a database with transactions. */
export function unverifiedDatabase(situation: Situation): string | undefined {
  const first = firstParticipant(situation);
  return first === undefined || situation.steps.length < 2 || isKnownDatabase(first) ? undefined : first.name;
}

/** Options that remain if the participants rule out the requested pattern. */
export function impossiblePatternCaveats(pattern: PatternName, situation: Situation): string[] {
  const { participants } = decidedSituation(pattern, situation);
  const [first, ...others] = participants;
  const limit = first && transactionLimitOf(first);
  // A product that cannot prepare for an external coordinator may still have transactions across its own shards.
  if (
    isAtomicCommit(pattern) &&
    limit &&
    others.length > 0 &&
    others.every((each) => transactionLimitOf(each) === limit)
  )
    return [
      'This concerns an external coordinator. Within one deployment, the product’s own mechanism may be enough.',
      limit,
    ];
  const unable = participants.filter(({ canPrepare }) => isAtomicCommit(pattern) && canPrepare === false);
  const productSupport = unable.map(({ name, system = name }) => resolveParticipant(system).canPrepare);
  const disabled = unable.filter((_, index) => productSupport[index] === true).map(({ name }) => name);
  return [
    ...oneDatabaseCaveats(participants),
    disabled.length > 0 &&
      `The product behind ${formatList(disabled)} supports XA, if the driver and the deployment enable it.`,
    unable.length === 1 &&
      others.length > 0 &&
      productSupport[0] !== false &&
      'Some transaction managers accept one transactional resource without XA (last-resource commit), but a crash during its commit can leave a mixed outcome.',
  ].filter((sentence) => sentence !== false);
}

/** Participants with the same database product may be one instance. */
function oneDatabaseCaveats([first, ...others]: Situation['participants']): string[] {
  if (first === undefined || !isKnownDatabase(first)) return [];
  if (others.length === 0 || others.some(({ system }) => system !== first.system)) return [];
  const advice = 'If the participants are one database, use one connection and a local transaction instead.';
  return [advice, transactionLimitOf(first) ?? []].flat();
}

/** A request that timed out may still take effect. The runs handle that case, but real participants often do not. */
function timeoutCaveats(pattern: PatternName, { steps, participants }: Situation): (string | false)[] {
  const isTcc = pattern === 'tcc';
  const [action, undo] = isTcc ? ['try', 'cancel'] : ['action', 'compensation'];
  const undoable = steps.filter(
    ({ kind, compensation }) => compensation !== undefined && (isTcc || kind === 'compensatable'),
  );
  const nonTransactional = participants
    .filter(lacksRollback)
    .map(({ name }) => name)
    .filter((name) => undoable.some(({ participant }) => participant === name));
  const pivot = isTcc ? undefined : steps.find(({ kind }) => kind === 'pivot');
  return [
    undoable.some((step) => step.hasFence === undefined && (!isTcc || isFenced(step))) &&
      `The runs assume a fence, without which a timed-out ${action} can commit after its ${undo} and stay in effect. The ${undo} must record the transaction ID even if it finds nothing to undo, and the ${action} must check that record in its own transaction.`,
    nonTransactional.length > 0 &&
      `A fence table in another database does not cover writes to ${formatList(nonTransactional)}: a failed ${action} can leave them in place, so its ${undo} must check there even if the fence has no record.`,
    pivot !== undefined &&
      undoable.length > 0 &&
      `If ${pivot.name} times out, it may have succeeded: retry or query it, and compensate only after a rejection.`,
  ];
}

function prepareCaveats({ participants }: Situation): (string | false)[] {
  const disputed = participants.filter(({ isPrepareDisputed }) => isPrepareDisputed === true).map(({ name }) => name);
  return [
    disputed.length > 0 &&
      `This relies on xa=true for ${formatList(disputed)}, whose product is not known to support XA: its own transactions are not enough.`,
    ...oneDatabaseCaveats(participants),
  ];
}
