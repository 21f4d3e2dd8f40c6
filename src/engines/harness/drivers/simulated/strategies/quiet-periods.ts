/**
 * Schedules in which bursts of requests follow quiet periods of seconds to hours. Expiry, refill and eviction compare
 * clock readings, so the timing that the profile measures does not reveal their time scales.
 */
import { STEP_MS_MAX } from '../../../scenario.ts';
import type { World } from '../world.ts';
import type { Tools } from './moves.ts';
import type { Steps } from './nemesis.ts';

/** Fixed positions leave the random choices of all other schedules unchanged. They never coincide with a long run. */
const FIRST_INDEX = 13;
const PERIOD = 20;
const ROUNDS = 3;
const RELEASED_TYPES_MAX = 4;
const QUIET_MS_MIN = 2_000;
const QUIET_MS_MAX = 6 * STEP_MS_MAX;
/** A correct design may assume that no network keeps a message for minutes. */
const HOLDING_QUIET_MS_MAX = 20_000;
/** Periodic timers make idle time expensive, so a wait also ends after a number of events. */
const EVENTS_MAX = { gap: 30, quiet: 800, rareQuiet: 20_000 };

export function hasQuietPeriods(index: number): boolean {
  return index % PERIOD === FIRST_INDEX;
}

/** Each round has sparse requests, a quiet period, and bursts with faults between them. */
export function* quietPeriods(tools: Tools): Steps {
  const { world, dice, nemesis, requests } = tools;
  const eventsMax = dice.chance(0.04) ? EVENTS_MAX.rareQuiet : EVENTS_MAX.quiet;
  yield* nemesis.changeLeader(dice.shuffle(nemesis.all));
  for (let round = 0; round < ROUNDS && (round === 0 || world.cluster.events < eventsMax); round++) {
    if (dice.chance(0.35)) yield { do: 'hold', copy: true, optional: true };
    yield* sparseRequests(tools);
    const quietMsMax = world.cluster.network.hasRules ? HOLDING_QUIET_MS_MAX : QUIET_MS_MAX;
    yield* idle(world, dice.logUniform(QUIET_MS_MIN, quietMsMax), eventsMax);
    // A write would hide a value that expired.
    yield* requests.readAll(requests.target());
    yield* burst(tools);
    // Duplicates, a clock step and a restart can each restore what the burst has used up.
    yield* world.cluster.network.hasRules ? burstsAfterDuplicates(tools) : burstAfterNodeFault(tools);
  }
}

function* sparseRequests({ world, dice, requests }: Tools): Steps {
  const gapMs = dice.logUniform(200, 3_000);
  for (let left = dice.between(2, 16); left > 0; left--) {
    yield* requests.write();
    yield* idle(world, gapMs, EVENTS_MAX.gap);
  }
}

function* idle({ cluster }: World, ms: number, eventsMax: number): Steps {
  const lastEvent = cluster.events + eventsMax;
  const until = (): boolean => cluster.events >= lastEvent;
  for (let leftMs = ms; leftMs > 0 && !until(); leftMs -= STEP_MS_MAX)
    yield { do: 'advance', ms: Math.min(leftMs, STEP_MS_MAX), until };
}

function* burst({ world, dice, requests }: Tools): Steps {
  const { operations } = world.clients.log;
  const { isRegister } = world.plan.workload;
  // A long run reaches the size thresholds of a register, and shrinks to fewer steps.
  const count = dice.between(4, dice.chance(0.1) && !isRegister ? 150 : 16);
  // Many indeterminate writes would make the history too hard to check.
  const until = (): boolean => operations.at(-1)?.outcome === 'open';
  const ms = isRegister && Math.ceil(world.timing.responseUs / 1_000);
  for (const step of requests.write(requests.target(), { count, ms }))
    yield step.do === 'write' ? { ...step, until } : step;
}

/** Releases one type at a time, because the duplicates of one type may cancel the effect of another's. */
function* burstsAfterDuplicates(tools: Tools): Steps {
  const types = new Set(tools.world.cluster.network.heldPackets.map(({ type }) => type));
  for (const type of tools.dice.shuffle([...types]).slice(0, RELEASED_TYPES_MAX)) {
    yield { do: 'release', type, optional: true };
    yield* burst(tools);
  }
  yield { do: 'release', optional: true };
}

function* burstAfterNodeFault(tools: Tools): Steps {
  const { dice, nemesis, requests } = tools;
  if (dice.chance(0.6)) for (const node of nemesis.all) yield* nemesis.skewClock(node);
  else {
    yield* nemesis.restart([nemesis.target()]);
    yield* requests.retry('read', nemesis.all);
  }
  yield* burst(tools);
}
