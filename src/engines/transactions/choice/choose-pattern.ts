/**
 * Chooses the first pattern that meets every requirement, in order of cost for the required isolation. If none does, it
 * chooses the one that misses the fewest, and says what it misses.
 */
import type { PatternName } from '../pattern.ts';
import { CANDIDATES, type Candidate } from './candidates.ts';
import { decidedSituation, type Situation } from './situation.ts';

export interface Choice {
  readonly chosen: JudgedPattern;
  readonly others: readonly JudgedPattern[];
  /** Whether some pattern meets all requirements. */
  readonly isFeasible: boolean;
}

export interface JudgedPattern {
  readonly pattern: PatternName;
  readonly givesUp: string;
  readonly roundTrips: number;
  /** Objections; one that makes the pattern impossible comes first. */
  readonly objections: readonly string[];
  readonly isPossible: boolean;
}

/** Isolation costs waiting, so the order prefers patterns with no more of it than required. */
const PREFERENCE = {
  none: ['local', 'outbox', 'saga', 'choreographed_saga', 'tcc', '2pc', 'paxos_commit', '3pc'],
  reservation: ['local', 'tcc', '2pc', 'paxos_commit', '3pc', 'saga', 'choreographed_saga', 'outbox'],
  strict: ['local', '2pc', 'paxos_commit', '3pc', 'tcc', 'saga', 'choreographed_saga', 'outbox'],
} as const satisfies Record<Situation['requirements']['isolation'], readonly PatternName[]>;

/** `wanted` is chosen despite any objections. */
export function choosePattern(situation: Situation, wanted?: PatternName): Choice {
  const { isolation, isChoreographed } = situation.requirements;
  const order: readonly PatternName[] = PREFERENCE[isolation];
  const rank = (pattern: PatternName): number =>
    isChoreographed && pattern === 'choreographed_saga' ? order.indexOf('saga') - 0.5 : order.indexOf(pattern);
  const judged = CANDIDATES.map((each) => judge(each, situation)).sort((a, b) => rank(a.pattern) - rank(b.pattern));
  const possible = judged.filter(({ isPossible }) => isPossible);
  const fewest = Math.min(...possible.map(({ objections }) => objections.length));
  const best = possible.find(({ objections }) => objections.length === fewest) as JudgedPattern;
  const chosen = judged.find(({ pattern }) => pattern === wanted) ?? best;
  return { chosen, others: judged.filter((each) => each !== chosen), isFeasible: fewest === 0 };
}

function judge({ pattern, givesUp, ...of }: Candidate, whole: Situation): JudgedPattern {
  const situation = decidedSituation(pattern, whole);
  const { steps } = situation;
  const obstacle = of.obstacle(situation);
  return {
    pattern,
    givesUp,
    roundTrips: of.roundTrips(situation),
    objections: [
      ...(obstacle === undefined ? [] : [obstacle]),
      ...of.objections(situation),
      ...(steps.length === 1 && whole.steps.length > 1 ? [`${steps[0]?.name} would be the only participant`] : []),
    ],
    isPossible: obstacle === undefined,
  };
}
