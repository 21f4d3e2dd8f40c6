/**
 * The fault kinds, one record each. Every driver has a `FaultTable` that implements or declines each kind, so a new kind
 * does not compile until all drivers have decided.
 *
 * The keys are the names that results and replays store.
 */

import { formatList } from '../../../kernel/format.ts';
import { invariant, itemAt } from '../../../kernel/invariant.ts';
import { describePartition } from './describe-partition.ts';
import type { Aim, Target, Targeting, TargetName } from './target.ts';
import { allThenLeader, bridgeLinks, everyLink, leaderProcess, minorityLinks, oneWayLinks, shuffle } from './target.ts';

interface Fault {
  /** The accepted names. Messages use the first. */
  readonly names: readonly [string, ...string[]];
  readonly affects: 'network' | 'process' | 'disk' | 'clock';
  /** The planned duration in real time. */
  readonly durationMs: number;
  /** The smallest cluster in which the fault can have an effect. */
  readonly nodesMin: number;
  readonly aim: Aim;
  /** The targets that a test file may choose; all of them if absent. */
  readonly targets?: readonly TargetName[];
  /** The target cannot serve the other nodes during the fault, so one of them may take over. */
  readonly causesFailover?: true;
  /** The nodes that stay running and connected are undisturbed. Under the other kinds, even a correct Raft may stall. */
  readonly isClean?: true;
  /** One clause that names the affected nodes. */
  readonly describe: (target: Target, names: readonly string[]) => string;
}

const PARTITION = { affects: 'network', durationMs: 3_500, nodesMin: 2, describe: describePartition } as const;
const ON_MESSAGES = { affects: 'network', durationMs: 2_500, nodesMin: 2, aim: everyLink } as const;
const ON_PROCESSES = { affects: 'process', durationMs: 1_000, nodesMin: 1, causesFailover: true } as const;
const ON_CLOCKS = { affects: 'clock', durationMs: 0, nodesMin: 1, aim: leaderProcess } as const;
/** Damage is limited to a minority. */
const DAMAGE = { affects: 'disk', durationMs: 1_000, nodesMin: 3, aim: leaderProcess, causesFailover: true } as const;

const RECORDS = {
  cut: {
    ...PARTITION,
    names: ['partition', 'cut'],
    aim: minorityLinks,
    targets: ['leader', 'follower', 'minority'],
    causesFailover: true,
    isClean: true,
  },
  'one-way': { ...PARTITION, names: ['one-way'], aim: oneWayLinks, targets: ['leader', 'follower'] },
  bridge: { ...PARTITION, names: ['bridge'], nodesMin: 3, aim: bridgeLinks, targets: ['leader', 'follower'] },
  succession: {
    ...PARTITION,
    names: ['leader-churn', 'succession'],
    durationMs: 14_000,
    aim: everyLink,
    targets: ['leader'],
    causesFailover: true,
    describe: () => "leader churn, in which each new leader lacked its predecessor's latest entries",
  },
  loss: { ...ON_MESSAGES, names: ['loss', 'drop'], describe: () => 'messages lost on all links' },
  delay: { ...ON_MESSAGES, names: ['delay'], describe: () => 'messages delayed on all links' },
  duplicate: { ...ON_MESSAGES, names: ['duplicate'], describe: () => 'messages duplicated on all links' },
  pause: {
    ...ON_PROCESSES,
    names: ['pause'],
    durationMs: 1_750,
    aim: leaderProcess,
    isClean: true,
    describe: processes('paused'),
  },
  kill: {
    ...ON_PROCESSES,
    names: ['kill', 'crash'],
    aim: allThenLeader,
    isClean: true,
    describe: processes('killed and restarted'),
  },
  /** A graceful shutdown and a restart. */
  stop: {
    ...ON_PROCESSES,
    names: ['stop'],
    aim: leaderProcess,
    isClean: true,
    describe: processes('stopped and restarted'),
  },
  /** A node that has not run yet joins the cluster, and stays. */
  start: {
    names: ['start'],
    affects: 'process',
    durationMs: 1_000,
    nodesMin: 2,
    aim: leaderProcess,
    describe: processes('started'),
  },
  /** A graceful shutdown, and a restart on another command with the same disk. */
  upgrade: { ...ON_PROCESSES, names: ['upgrade'], aim: leaderProcess, isClean: true, describe: processes('upgraded') },
  'power-loss': {
    ...ON_PROCESSES,
    names: ['power-loss'],
    affects: 'disk',
    aim: allThenLeader,
    describe: processes('lost power and restarted'),
  },
  'clock-jump': { ...ON_CLOCKS, names: ['clock-jump'], describe: processes('moved its clock ahead') },
  'clock-skew': {
    ...ON_CLOCKS,
    names: ['clock-skew'],
    durationMs: 2_500,
    describe: processes('had its wall clock offset'),
  },
  'clock-drift': { ...ON_CLOCKS, names: ['clock-drift'], describe: processes('had a drifting clock') },
  'disk-error': { ...DAMAGE, nodesMin: 1, names: ['disk-error'], describe: processes('got EIO from a sync') },
  'disk-full': { ...DAMAGE, nodesMin: 1, names: ['disk-full'], describe: processes('got ENOSPC from a write') },
  truncate: { ...DAMAGE, names: ['truncate'], describe: processes('restarted with a truncated file') },
  corrupt: { ...DAMAGE, names: ['corrupt'], describe: processes('restarted with a corrupted file') },
  wipe: { ...DAMAGE, names: ['wipe'], describe: processes('restarted with an empty data folder') },
  /** A store or an HTTP API answers with a transient error. */
  error: { ...ON_MESSAGES, names: ['error'], describe: () => 'requests answered with an error' },
  'error-after-effect': {
    ...ON_MESSAGES,
    names: ['error-after-effect'],
    describe: () => 'requests executed and then answered with an error',
  },
  outage: { ...ON_MESSAGES, names: ['outage'], describe: () => 'a store temporarily unavailable' },
  evict: { ...DAMAGE, nodesMin: 1, names: ['evict'], describe: () => 'keys evicted from a cache' },
  lag: { ...ON_MESSAGES, names: ['lag'], describe: () => 'a read replica behind its primary' },
  failover: { ...ON_MESSAGES, names: ['failover'], describe: () => 'connections left on a read-only old primary' },
  /** A fault that a test file defines. */
  command: {
    names: ['command'],
    affects: 'process',
    durationMs: 2_000,
    nodesMin: 1,
    aim: leaderProcess,
    describe: (target, names) => `the fault ${target.command} on ${processNames(target, names)}`,
  },
} as const satisfies Readonly<Record<string, Fault>>;

export type FaultKind = keyof typeof RECORDS;
export const FAULTS: Readonly<Record<FaultKind, Fault>> = RECORDS;
export const FAULT_KINDS = Object.keys(FAULTS) as FaultKind[];

export type FaultName = (typeof RECORDS)[Exclude<FaultKind, 'command'>]['names'][number];

/** The names by which a caller can request a fault. A command fault has the name that its test file gives it. */
export const FAULT_NAMES = FAULT_KINDS.flatMap((kind) => (kind === 'command' ? [] : FAULTS[kind].names)) as FaultName[];

export function resolveFaultName(name: FaultName): FaultKind {
  const kind = FAULT_KINDS.find((each) => FAULTS[each].names.includes(name));
  invariant(kind !== undefined, 'every fault name belongs to a kind');
  return kind;
}

/** Skipping a kind also skips the kind that consists of it. */
export function withoutSkipped<Kind extends FaultKind>(
  kinds: readonly Kind[],
  names: readonly FaultName[] = [],
): Kind[] {
  const skipped = names.map(resolveFaultName);
  const parts: Partial<Record<FaultKind, FaultKind>> = { 'power-loss': 'kill', succession: 'cut' };
  return kinds.filter((kind) => !skipped.some((each) => each === kind || each === parts[kind]));
}

export function preferredFaultName(kind: FaultKind): string {
  return FAULTS[kind].names[0];
}

/** `fault partition`, `faults partition and pause`. */
export function faultNames(kinds: readonly FaultKind[]): string {
  return `${kinds.length === 1 ? 'fault' : 'faults'} ${formatList(kinds.map(preferredFaultName))}`;
}

/** Whether the cluster is large enough for the fault to have an effect. */
export function canInject(kind: FaultKind, nodes: number): boolean {
  return nodes >= FAULTS[kind].nodesMin;
}

export function isNetworkFault(kind: FaultKind): boolean {
  return FAULTS[kind].affects === 'network';
}

export function chooseTarget(kind: FaultKind, targeting: Targeting): Target {
  const { nodes, at, rng } = targeting;
  const others = Array.from({ length: nodes }, (_, node) => node).filter((node) => node !== at);
  return { targetNode: at, ...FAULTS[kind].aim(targeting, shuffle(others, rng)) };
}

export function describeFault(kind: FaultKind, target: Target, names: readonly string[]): string {
  return target.description ?? FAULTS[kind].describe(target, names);
}

function processes(predicate: string): Fault['describe'] {
  return (target, names) => `${processNames(target, names)} ${predicate}`;
}

function processNames({ processes: nodes }: Target, names: readonly string[]): string {
  return nodes.map((node) => itemAt(names, node)).join(', ');
}
