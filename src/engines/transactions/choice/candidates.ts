/**
 * The objections to each pattern, given the steps, the participants and the requirements.
 *
 * - Two-phase commit blocks (J. Gray, 1978); Paxos Commit does not while a majority of its acceptors is up (J. Gray, L.
 *   Lamport, 2006).
 * - Three-phase commit does not block, but is atomic only in a synchronous network (D. Skeen, 1981).
 * - No atomic commit protocol terminates on every side of a partition (D. Skeen, M. Stonebraker, 1983).
 * - Sagas provide no isolation (H. Garcia-Molina, K. Salem, 1987); reservations show what is set aside (P. Helland, 2007).
 */

import { lacksTransactions } from '../local-transactions.ts';
import type { PatternName } from '../pattern.ts';
import { isUntyped, rejectableLaterSteps } from '../step.ts';
import { firstParticipant, type Situation } from './situation.ts';

export interface Candidate {
  readonly pattern: PatternName;
  /** The trade-off that this pattern makes. */
  readonly givesUp: string;
  /** Round trips between participants before the client gets a response. */
  roundTrips(this: void, situation: Situation): number;
  /** A clause that says why the pattern is impossible; undefined if it is possible. */
  obstacle(this: void, situation: Situation): string | undefined;
  /** One clause per unmet requirement. */
  objections(this: void, situation: Situation): readonly string[];
}

type Objection = (situation: Situation) => string | undefined;

/** With more steps, the event flow between services becomes hard to follow. */
const CHOREOGRAPHED_STEPS_MAX = 4;

const alwaysPossible: Objection = () => undefined;

const cannotPrepare: Objection = ({ participants }) => {
  const unable = participants.filter(({ canPrepare }) => canPrepare === false);
  return unable.length === 0 ? undefined : `${namesOf(unable)} cannot prepare a transaction and commit it later`;
};

const noLocalTransaction: Objection = (situation) => {
  const first = firstParticipant(situation);
  return first !== undefined && situation.steps.length > 1 && lacksTransactions(first)
    ? `${first.name} has no transaction that makes several writes atomic`
    : undefined;
};

const externalEffect: Objection = ({ steps, requirements }) => {
  const external = steps.filter(({ hasExternalEffect }) => hasExternalEffect);
  if (external.length === 0 && !requirements.hasExternalEffects) return undefined;
  return `${namesOf(external) || 'a step'} ${external.length > 1 ? 'have' : 'has'} an external effect, which cannot be prepared or rolled back`;
};

const tooLong: Objection = ({ requirements }) =>
  requirements.isLong ? 'locks would be held for the whole transaction' : undefined;

const partitioned: Objection = ({ requirements }) =>
  requirements.hasPartitions && requirements.isNonBlocking
    ? 'during a partition one side has to wait: no atomic commit terminates on every side (Skeen, Stonebraker 1983)'
    : undefined;

const insufficientIsolation =
  (offered: 'none' | 'reservation', objection: string): Objection =>
  ({ requirements: { isolation } }) =>
    isolation === 'none' || isolation === offered ? undefined : objection;

const tooSlow =
  (roundTrips: Candidate['roundTrips']): Objection =>
  (situation) => {
    const { latencyMs, roundTripMs } = situation.requirements;
    const neededMs = roundTrips(situation) * (roundTripMs ?? 0);
    return latencyMs === undefined || neededMs <= latencyMs
      ? undefined
      : `${roundTrips(situation)} round trips take ${neededMs} ms, more than ${latencyMs} ms`;
  };

function candidate(
  pattern: PatternName,
  givesUp: string,
  roundTrips: Candidate['roundTrips'],
  obstacle: Objection,
  objections: readonly Objection[] = [],
): Candidate {
  const all = [...objections, tooSlow(roundTrips)];
  return {
    pattern,
    givesUp,
    roundTrips,
    obstacle,
    objections: (situation) => all.flatMap((objection) => objection(situation) ?? []),
  };
}

const DIRTY_READS = 'other transactions see intermediate states that may still be undone';

export const CANDIDATES: readonly Candidate[] = [
  candidate(
    'local',
    'All data has to stay in one database.',
    () => 0,
    (situation) =>
      situation.participants.length > 1
        ? `${namesOf(situation.participants)} are assumed not to share a database`
        : noLocalTransaction(situation),
  ),
  candidate(
    'outbox',
    'The other steps run later and cannot be rejected. Delivery is at least once, so each participant needs an inbox.',
    () => 0,
    noLocalTransaction,
    [
      ({ steps }) => {
        const rejectable = rejectableLaterSteps(steps);
        if (rejectable.length === 0) return undefined;
        const assumption = rejectable.every(isUntyped) ? ' (assumed: no type was given)' : '';
        return `${namesOf(rejectable)} may still be rejected after the first step has committed${assumption}`;
      },
      (situation) =>
        situation.steps.slice(1).every(({ hasExternalEffect, isMessage }) => hasExternalEffect || isMessage === true)
          ? undefined
          : insufficientIsolation('none', 'other transactions see the first step before the later ones')(situation),
    ],
  ),
  candidate(
    '2pc',
    'Locks are held for two round trips, and for as long as a crashed coordinator is down.',
    () => 2,
    cannotPrepare,
    [
      externalEffect,
      tooLong,
      ({ requirements }) =>
        requirements.isNonBlocking ? 'it blocks when the coordinator crashes after the votes' : undefined,
      partitioned,
    ],
  ),
  candidate(
    'paxos_commit',
    'It takes 2F + 1 acceptors to survive F crashes, and a majority of them must be reachable.',
    () => 2,
    cannotPrepare,
    [externalEffect, tooLong, partitioned],
  ),
  candidate(
    'tcc',
    'Every participant needs three operations, and reservations tie up resources.',
    () => 2,
    ({ participants }) => {
      const unable = participants.filter(({ canReserve }) => canReserve === false);
      return unable.length === 0 ? undefined : `${namesOf(unable)} cannot reserve`;
    },
    [
      ({ steps }) => {
        const external = steps.filter(({ hasExternalEffect }) => hasExternalEffect);
        return external.length === 0 ? undefined : `${namesOf(external)} cannot be reserved in advance`;
      },
      insufficientIsolation('reservation', 'other transactions see reservations'),
      partitioned,
    ],
  ),
  candidate(
    'saga',
    'There is no isolation: other transactions see each step before the saga is decided, and each step needs a compensation.',
    ({ steps }) => steps.length,
    alwaysPossible,
    [insufficientIsolation('none', DIRTY_READS)],
  ),
  candidate(
    'choreographed_saga',
    'No single component tracks the state of a transaction, and there is no isolation.',
    ({ steps }) => steps.length / 2,
    alwaysPossible,
    [
      insufficientIsolation('none', DIRTY_READS),
      ({ steps }) =>
        steps.length > CHOREOGRAPHED_STEPS_MAX
          ? `with ${steps.length} steps it is hard to follow which service reacts to which event`
          : undefined,
    ],
  ),
  candidate(
    '3pc',
    'One more round trip, and no atomicity when a message is late or a link fails.',
    () => 3,
    cannotPrepare,
    [
      externalEffect,
      tooLong,
      ({ requirements }) =>
        requirements.isSynchronous ? undefined : 'if a message is late, some participants commit and others abort',
      partitioned,
    ],
  ),
];

function namesOf(items: readonly { readonly name: string }[]): string {
  return items.map(({ name }) => name).join(', ');
}
