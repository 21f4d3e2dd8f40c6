/**
 * The objections to each pattern, given the steps, the participants and the requirements.
 *
 * - Two-phase commit blocks (J. Gray, 1978); Paxos Commit does not while a majority of its acceptors is up (J. Gray, L.
 *   Lamport, 2006).
 * - Three-phase commit does not block, but is atomic only in a synchronous network (D. Skeen, 1981).
 * - No atomic commit protocol terminates on every side of a partition (D. Skeen, M. Stonebraker, 1983).
 * - Sagas isolate nothing (H. Garcia-Molina, K. Salem, 1987); reservations show what is set aside (P. Helland, 2007).
 */
import type { PatternName } from '../pattern.ts';
import type { Situation } from './situation.ts';

export interface Candidate {
  readonly pattern: PatternName;
  /** The price of this pattern. */
  readonly givesUp: string;
  /** Round trips between participants before the client gets its answer. */
  roundTrips(this: void, situation: Situation): number;
  /** Why it is impossible, as a clause. */
  obstacle(this: void, situation: Situation): string | undefined;
  /** Requirements that it does not meet, each as a clause. */
  objections(this: void, situation: Situation): readonly string[];
}

type Objection = (situation: Situation) => string | undefined;

/** With more services it is hard to follow which one reacts to what. */
const CHOREOGRAPHED_STEPS_MAX = 4;

const possible: Objection = () => undefined;

const notPreparing: Objection = ({ participants }) => {
  const unable = participants.filter(({ canPrepare }) => canPrepare === false);
  return unable.length === 0 ? undefined : `${namesOf(unable)} cannot prepare a transaction and commit it later`;
};

const outside: Objection = ({ steps, requirements }) => {
  const seen = steps.filter(({ isOutside }) => isOutside);
  if (seen.length === 0 && !requirements.hasOutsideEffects) return undefined;
  return `${namesOf(seen) || 'a step'} has an external effect, which cannot be prepared or rolled back`;
};

const tooLong: Objection = ({ requirements }) =>
  requirements.isLong ? 'locks would be held for the whole transaction' : undefined;

const partitioned: Objection = ({ requirements }) =>
  requirements.hasPartitions && requirements.isNonBlocking
    ? 'during a partition one side has to wait: no atomic commit terminates on every side (Skeen, Stonebraker 1983)'
    : undefined;

const unisolated =
  (offered: 'none' | 'reservation', what: string): Objection =>
  ({ requirements: { isolation } }) =>
    isolation === 'none' || isolation === offered ? undefined : what;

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

const SEEN_HALFWAY = 'others see intermediate states that may still be undone';

export const CANDIDATES: readonly Candidate[] = [
  candidate(
    'local',
    'All data has to stay in one database.',
    () => 0,
    ({ participants }) => (participants.length > 1 ? `${namesOf(participants)} do not share a database` : undefined),
  ),
  candidate(
    'outbox',
    'The other steps follow later and cannot refuse; messages arrive at least once, so each participant needs an inbox.',
    () => 0,
    possible,
    [
      ({ steps }) => {
        const refusing = steps.slice(1).filter(({ kind }) => kind !== 'retriable');
        return refusing.length === 0
          ? undefined
          : `${namesOf(refusing)} may still refuse after the first step has committed`;
      },
      (situation) =>
        situation.steps.slice(1).every(({ isOutside }) => isOutside)
          ? undefined
          : unisolated('none', SEEN_HALFWAY)(situation),
    ],
  ),
  candidate(
    '2pc',
    'Locks are held for two round trips, and for as long as a crashed coordinator is down.',
    () => 2,
    notPreparing,
    [
      outside,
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
    notPreparing,
    [outside, tooLong, partitioned],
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
        const seen = steps.filter(({ isOutside }) => isOutside);
        return seen.length === 0 ? undefined : `${namesOf(seen)} cannot be reserved in advance`;
      },
      unisolated('reservation', 'others see reservations'),
      partitioned,
    ],
  ),
  candidate(
    'saga',
    'There is no isolation: others see each step before the saga is decided, and each step needs a compensation.',
    ({ steps }) => steps.length,
    possible,
    [unisolated('none', SEEN_HALFWAY)],
  ),
  candidate(
    'choreographed_saga',
    'No single place knows the state of a transaction, and there is no isolation.',
    ({ steps }) => steps.length / 2,
    possible,
    [
      unisolated('none', SEEN_HALFWAY),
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
    notPreparing,
    [
      outside,
      tooLong,
      ({ requirements }) =>
        requirements.isSynchronous ? undefined : 'if a message is late, some participants commit and others abort',
      partitioned,
    ],
  ),
];

function namesOf(named: readonly { readonly name: string }[]): string {
  return named.map(({ name }) => name).join(', ');
}
