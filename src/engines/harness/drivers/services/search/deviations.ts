/** The deviations of a service test, and the enumeration of schedules by their number (iterative context bounding). */
import type { Fate } from '../../../../../kernel/testbed.ts';
import type { FaultTable } from '../../../faults/fault-table.ts';
import { NEEDS_SIMULATED_DISK } from '../../../faults/fault-table.ts';
import {
  type Deviation,
  type DeviationKind,
  type Exchange,
  exchangesOf,
  isFault,
  isMatch,
  labelOf,
  type Message,
  type ServiceRun,
  type ServiceSchedule,
} from '../schedule.ts';
import type { Action } from '../service-plan.ts';

/** The limit of a name in a scenario. */
const LABEL_LENGTH_MAX = 200;

interface DeviationRule {
  /** Absent if the point stays held. */
  readonly fate?: Fate;
  readonly appliesTo: (message: Message) => boolean;
}

/** In the order of the search: those that are cheap and expose most bugs come first. */
export const DEVIATIONS: Readonly<Record<DeviationKind, DeviationRule>> = {
  switch: { appliesTo: ({ role }) => role !== 'response' },
  'lose-response': { fate: 'lose-response', appliesTo: ({ role }) => role !== 'request' },
  pause: { appliesTo: ({ role }) => role === 'round-trip' },
  error: { fate: 'error', appliesTo: ({ canFail }) => canFail },
  'lose-request': { fate: 'lose-request', appliesTo: ({ role }) => role === 'round-trip' },
  kill: { fate: 'deliver', appliesTo: ({ role }) => role !== 'request' },
};
const DEVIATION_KINDS = Object.keys(DEVIATIONS) as DeviationKind[];

const NO_PEERS = { unsupported: 'replicas talk only to their stores, and loss cuts those connections' };
const NO_DISK = { unsupported: 'the stores keep their data' };
const FIXED_PROCESSES = { unsupported: 'a process is only killed and restarted' };

export const SERVICE_FAULTS: FaultTable<{ readonly deviations: readonly DeviationKind[] }> = {
  loss: { deviations: ['lose-response', 'lose-request'] },
  error: { deviations: ['error'] },
  'error-after-effect': { unsupported: 'the search does not schedule it' },
  outage: { unsupported: 'the search does not schedule it' },
  evict: { unsupported: 'the search does not schedule it' },
  pause: { deviations: ['pause'] },
  kill: { deviations: ['kill'] },
  delay: { unsupported: 'every search already delays each round trip' },
  duplicate: { unsupported: 'duplicates come from retries after a loss, and from times in an action' },
  'clock-jump': { unsupported: 'the clock jumps with the fault pause, and whenever all actors are idle' },
  'clock-skew': { unsupported: 'the processes of a service share one clock' },
  'clock-drift': { unsupported: 'the processes of a service share one clock' },
  'disk-error': NEEDS_SIMULATED_DISK,
  'disk-full': NEEDS_SIMULATED_DISK,
  cut: NO_PEERS,
  'one-way': NO_PEERS,
  bridge: NO_PEERS,
  succession: NO_PEERS,
  'power-loss': NO_DISK,
  truncate: NO_DISK,
  corrupt: NO_DISK,
  wipe: NO_DISK,
  stop: FIXED_PROCESSES,
  start: FIXED_PROCESSES,
  upgrade: FIXED_PROCESSES,
  command: FIXED_PROCESSES,
};

/** The permutations of the actions, without those that only swap interchangeable ones. */
export function serialOrders(actions: readonly Action[]): string[][] {
  if (actions.length === 0) return [[]];
  return actions
    .filter((action) => actions.find(({ identity }) => identity === action.identity) === action)
    .flatMap((first) => serialOrders(actions.filter((each) => each !== first)).map((rest) => [first.actor, ...rest]));
}

/** The schedules that add one deviation after the last one of a parent. A schedule has at most one fault. */
export function* extensions(
  parents: readonly ServiceRun[],
  kinds: readonly DeviationKind[],
  actions: readonly Action[],
): Generator<ServiceSchedule> {
  const groups = DEVIATION_KINDS.filter((kind) => kinds.includes(kind)).flatMap((kind, kindIndex) =>
    parents.map(({ schedule, events }, parentIndex) => {
      const hasKill = [{ kind }, ...schedule.deviations].some((each) => each.kind === 'kill');
      // Most bugs show in several orders, so the next kind begins after two parents. Kills are slow, and come last.
      return { kind, schedule, events, hasKill, rank: 2 * kindIndex + parentIndex };
    }),
  );
  groups.sort((a, b) => Number(a.hasKill) - Number(b.hasKill) || a.rank - b.rank);
  for (const { kind, schedule, events } of groups) {
    if (kind !== 'switch' && schedule.deviations.some(isFault)) continue;
    const exchanges = exchangesOf(events);
    for (const exchange of exchangesOf(events.slice(events.findLastIndex((event) => event.kind === 'deviation') + 1))) {
      for (const deviation of deviationsAt(exchange, exchanges.slice(0, exchanges.indexOf(exchange)), kind, actions))
        yield { ...schedule, deviations: [...schedule.deviations, deviation] };
    }
  }
}

function deviationsAt(
  exchange: Exchange,
  earlier: readonly Exchange[],
  kind: DeviationKind,
  actions: readonly Action[],
): Deviation[] {
  const { actor, role, rivals, reply, fault, isSignificant } = exchange;
  if (!isSignificant || fault !== undefined || !DEVIATIONS[kind].appliesTo(exchange)) return [];
  if (role === 'round-trip' && reply === undefined && (kind === 'kill' || kind === 'lose-response')) return [];
  if (isRedundant(kind, exchange, earlier.at(-1))) return [];
  const point = { actor, at: labelOf(exchange).slice(0, LABEL_LENGTH_MAX) };
  const deviation = { kind, ...point, occurrence: 1 + earlier.filter((each) => isMatch(point, each)).length };
  if (kind !== 'switch') return [deviation];
  const hasRun = (name: string): boolean => earlier.some((each) => each.actor === name);
  // Another serial order covers a switch before the action has begun.
  if (role === 'request' && !hasRun(actor)) return [];
  const classOf = (name: string): string =>
    hasRun(name) ? name : (actions.find((each) => each.actor === name)?.identity ?? name);
  return rivals
    .filter((rival) => rivals.find((each) => classOf(each) === classOf(rival)) === rival)
    .map((rival) => ({ ...deviation, first: [rival] }));
}

/**
 * If closing the connection undoes a statement, then losing its request equals losing its response, and a kill after it
 * equals a kill after the preceding round trip.
 */
function isRedundant(kind: DeviationKind, exchange: Exchange, previous: Exchange | undefined): boolean {
  if (!exchange.isTransient || exchange.wasBlocked) return false;
  const isConsecutive = previous?.actor === exchange.actor && previous.atMs === exchange.atMs;
  return (
    kind === 'lose-request' ||
    (kind === 'kill' && isConsecutive && previous.reply !== undefined && !previous.wasBlocked)
  );
}
