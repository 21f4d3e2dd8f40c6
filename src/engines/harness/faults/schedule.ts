/**
 * The nemesis's fault schedule: kind, time and target nodes.
 *
 * Randomly placed faults rarely expose bugs. Faults therefore target the leader, or else the node that last
 * acknowledged a write, and a partition lasts longer than an election.
 */
import { DAMAGE_KINDS } from '../../../kernel/disks.ts';
import type { Prng } from '../../../kernel/prng.ts';
import type { NetworkFault } from '../network.ts';
import { type ChurnEnvironment, LeaderChurn } from './leader-churn.ts';

export const FAULT_KINDS = [
  'cut',
  'one-way',
  'bridge',
  'succession',
  'loss',
  'delay',
  'duplicate',
  'pause',
  'kill',
] as const;
/** Faults that apply only to real servers. `command` is a fault that a test file defines. */
export const SERVER_FAULT_KINDS = ['command', 'power-loss', ...DAMAGE_KINDS] as const;
export type NodeFaultKind = (typeof FAULT_KINDS)[number];
export type FaultKind = NodeFaultKind | (typeof SERVER_FAULT_KINDS)[number];

/** The preferred input names of two fault kinds. Results and replays keep the original names. */
export const FAULT_ALIASES = { partition: 'cut', 'leader-churn': 'succession' } as const;
export type FaultName = NodeFaultKind | keyof typeof FAULT_ALIASES;

/** All accepted input names, with the aliases first. */
export const FAULT_NAMES = [...Object.keys(FAULT_ALIASES), ...FAULT_KINDS] as readonly FaultName[];

export function resolveFaultName<Name extends string>(name: Name): NodeFaultKind | Exclude<Name, FaultName> {
  const aliases: Partial<Record<string, NodeFaultKind>> = FAULT_ALIASES;
  return aliases[name] ?? (name as Exclude<Name, FaultName>);
}

/** The name that messages use for a fault kind. */
export function preferredFaultName(kind: FaultKind): string {
  return FAULT_NAMES.find((name) => resolveFaultName(name) === kind) ?? kind;
}

/** A directed link between two node indexes. */
export type Link = readonly [from: number, to: number];

export interface PlannedFault {
  readonly kind: FaultKind;
  /** The start time, relative to the first successful request. */
  readonly afterMs: number;
  readonly forMs: number;
  /** Set in a replay; otherwise chosen when the fault is injected. */
  readonly target?: Target;
}

export interface Target {
  /** The leader at injection time. A replay retargets the fault to its own current leader. */
  readonly targetNode: number;
  /** The links that a network fault affects. */
  readonly links: readonly Link[];
  /** The nodes that a process fault pauses or kills. */
  readonly processes: readonly number[];
  /** The fault spares the leader on purpose, so `targetNode` is a follower. */
  readonly isFollower?: boolean | undefined;
  /** The name of a command fault. */
  readonly command?: string | undefined;
}

export const DURATION_MS: Readonly<Record<FaultKind, number>> = {
  cut: 3_500,
  'one-way': 3_500,
  bridge: 3_500,
  succession: 14_000,
  loss: 2_500,
  delay: 2_500,
  duplicate: 2_500,
  pause: 1_750,
  kill: 1_000,
  command: 2_000,
  'power-loss': 1_000,
  truncate: 1_000,
  corrupt: 1_000,
  wipe: 1_000,
};
/** Minimum duration of the first fault, even in a very short run. */
const DURATION_MIN_MS = 1_750;
export const QUIET_BEFORE_MS = 500;
/** Long enough for a formerly isolated leader to notice the healed network and expose a bug. */
export const QUIET_AFTER_MS = 800;

/** Minimum duration of leader churn when it must leave time for other requested kinds. */
const LEADER_CHURN_MIN_MS = DURATION_MS.succession / 2;

export const NODES_MIN: Readonly<Record<FaultKind, number>> = {
  cut: 2,
  'one-way': 2,
  bridge: 3,
  succession: 2,
  loss: 2,
  delay: 2,
  duplicate: 2,
  pause: 1,
  kill: 1,
  command: 1,
  'power-loss': 1,
  truncate: 3,
  corrupt: 3,
  wipe: 3,
};

/** Whether the cluster is large enough for the fault to have an effect. */
export function canInject(kind: FaultKind, nodes: number): boolean {
  return nodes >= NODES_MIN[kind];
}

export function isNetworkFault(kind: FaultKind): boolean {
  return kind !== 'pause' && kind !== 'kill' && !SERVER_FAULT_KINDS.some((each) => each === kind);
}

/**
 * Schedules the kinds in rotation, with a quiet period between faults, until the time is used up. With
 * `isEveryKindNeeded`, leader churn is shortened to leave time for the kinds after it.
 */
export function planFaults(
  kinds: readonly FaultKind[],
  durationMs: number,
  isEveryKindNeeded: boolean,
): PlannedFault[] {
  const faults: PlannedFault[] = [];
  const needed = isEveryKindNeeded ? firstRotation(kinds) : [];
  let atMs = QUIET_BEFORE_MS;
  for (let index = 0; kinds.length > 0; index++) {
    const kind = kinds[index % kinds.length] ?? 'cut';
    const leftMs = durationMs - QUIET_AFTER_MS - atMs;
    if (leftMs < DURATION_MS[kind] / 2 && faults.length > 0) return faults;
    const unreservedMs = Math.max(LEADER_CHURN_MIN_MS, leftMs - totalDurationMs(needed.slice(index + 1), true));
    const forMs = Math.min(DURATION_MS[kind], unreservedMs, Math.max(DURATION_MIN_MS, leftMs));
    faults.push({ kind, afterMs: atMs, forMs });
    atMs += forMs + QUIET_AFTER_MS;
  }
  return faults;
}

/** A duration in which `planFaults` schedules every kind. */
export function durationToFit(kinds: readonly FaultKind[], isEveryKindNeeded: boolean): number {
  return QUIET_BEFORE_MS + totalDurationMs(firstRotation(kinds), isEveryKindNeeded);
}

/** Includes the quiet period after the last fault. */
export function durationOf(faults: readonly PlannedFault[]): number {
  return Math.max(0, ...faults.map(({ afterMs, forMs }) => afterMs + forMs + QUIET_AFTER_MS));
}

/** The shortest prefix that contains every kind. */
function firstRotation(kinds: readonly FaultKind[]): readonly FaultKind[] {
  return kinds.slice(0, Math.max(-1, ...kinds.map((kind) => kinds.indexOf(kind))) + 1);
}

function totalDurationMs(kinds: readonly FaultKind[], isShortened: boolean): number {
  const lengthOf = (kind: FaultKind): number =>
    kind === 'succession' && isShortened ? LEADER_CHURN_MIN_MS : DURATION_MS[kind];
  return kinds.reduce((sum, kind) => sum + lengthOf(kind) + QUIET_AFTER_MS, 0);
}

/** The fallback when none of the default faults took effect. */
export function fallbackPause(afterMs: number): PlannedFault {
  return { kind: 'pause', afterMs, forMs: DURATION_MS.pause };
}

export interface Targeting {
  readonly nodes: number;
  /** The leader. */
  readonly at: number;
  /** The number of earlier faults of any kind. */
  readonly before: number;
  readonly rng: Prng;
}

export function chooseTarget(kind: FaultKind, targeting: Targeting): Target {
  const others = shuffle(
    Array.from({ length: targeting.nodes }, (_, node) => node).filter((node) => node !== targeting.at),
    targeting.rng,
  );
  const isCrash = kind === 'kill' || kind === 'power-loss';
  if (!isCrash && !isNetworkFault(kind)) return { targetNode: targeting.at, links: [], processes: [targeting.at] };
  // Alternates between killing all nodes and killing only the target.
  const killed = targeting.before % 2 === 0 ? [targeting.at, ...others] : [targeting.at];
  if (isCrash) return { targetNode: targeting.at, links: [], processes: killed };
  return {
    targetNode: targeting.at,
    links: allLinks(targeting.nodes).filter(linkFilter(kind, targeting, others)),
    processes: [],
  };
}

function linkFilter(
  kind: FaultKind,
  { nodes, at, before }: Targeting,
  others: readonly number[],
): (link: Link) => boolean {
  const isAlternate = before % 2 === 1;
  if (kind === 'cut') {
    // Alternates between the largest minority, which exposes a wrong quorum size, and the target alone.
    const size = isAlternate ? 1 : Math.max(1, Math.floor((nodes - 1) / 2));
    const side = new Set([at, ...others.slice(0, size - 1)]);
    return ([from, to]) => side.has(from) !== side.has(to);
  }
  if (kind === 'one-way') return ([from, to]) => (isAlternate ? from : to) === at;
  if (kind === 'bridge') {
    // The leader is in one of the halves. As the bridge node, it would lose no follower.
    const [bridge, ...rest] = others;
    const side = new Set([at, ...rest.slice(0, Math.floor((rest.length - 1) / 2))]);
    return ([from, to]) => from !== bridge && to !== bridge && side.has(from) !== side.has(to);
  }
  return () => true;
}

export function allLinks(nodes: number): Link[] {
  const numbers = Array.from({ length: nodes }, (_, node) => node);
  return numbers.flatMap((from) => numbers.flatMap((to): Link[] => (from === to ? [] : [[from, to]])));
}

function shuffle(numbers: readonly number[], rng: Prng): number[] {
  const result = [...numbers];
  for (let last = result.length - 1; last > 0; last--) {
    const other = rng.nextInt(last + 1);
    [result[last], result[other]] = [result[other] ?? 0, result[last] ?? 0];
  }
  return result;
}

/** Retargets a replayed fault to the current leader by swapping it with the original target. */
export function retarget({ targetNode, links, processes, ...labels }: Target, at: number): Target {
  const swapped = (node: number): number => (node === targetNode ? at : node === at ? targetNode : node);
  return {
    ...labels,
    targetNode: at,
    links: links.map(([from, to]) => [swapped(from), swapped(to)]),
    processes: processes.map(swapped),
  };
}

const LOSS_PROBABILITY = 0.3;
const DUPLICATE_PROBABILITY = 0.3;
const DELAY_MS = 200;

export interface Injection {
  readonly networkFault: NetworkFault;
  /** For a fault with several phases: advances it and returns the delay until the next call. */
  readonly change?: () => number;
}

/** Builds the network fault for a kind; undefined for process faults. */
export function createInjection(
  kind: FaultKind,
  { links }: Target,
  rng: Prng,
  environment: ChurnEnvironment,
): Injection | undefined {
  if (!isNetworkFault(kind)) return undefined;
  if (kind === 'succession') {
    const nodes = [...new Set(links.flat())];
    const churn = new LeaderChurn(shuffle(nodes, rng), environment);
    return { networkFault: churn.networkFault, change: () => churn.change() };
  }
  const isPartial = kind === 'loss' || kind === 'delay' || kind === 'duplicate';
  const affectedLinks = new Set(links.map(([from, to]) => `${from} ${to}`));
  return {
    networkFault: {
      affects: (from, to) => affectedLinks.has(`${from} ${to}`),
      lossProbability: isPartial ? (kind === 'loss' ? LOSS_PROBABILITY : 0) : 1,
      duplicateProbability: kind === 'duplicate' ? DUPLICATE_PROBABILITY : 0,
      delayMs: kind === 'delay' ? DELAY_MS : 0,
      affected: 0,
    },
  };
}
