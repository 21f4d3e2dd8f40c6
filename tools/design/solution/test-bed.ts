/**
 * How to run a design in the simulator: the protocol, its settings, the number of nodes, and the faults.
 *
 * The unit of time is how long the protocol takes to notice a failure. So every trial is long enough to notice one, to
 * continue and to recover, on a local network as well as across oceans.
 */

import type { Fault } from '../../../src/engines/protocols/kit/fault.ts';
import {
  type SimulationRequest,
  STANDARD_NETWORK,
  STANDARD_REQUEST,
  STANDARD_WORKLOAD,
} from '../../../src/engines/simulator/request.ts';
import type { Milliseconds } from '../../../src/kernel/units.ts';

export interface TestBed {
  /** Name in the catalogue of protocols. */
  readonly protocol: string;
  readonly nodes: number;
  readonly settings: Readonly<Record<string, string>>;
  /** The longest time until a failure is noticed. */
  readonly noticeMs: Milliseconds;
  readonly oneWayMs: Milliseconds;
  /** Enough for every side of a partition, in case clients stay with one node. */
  readonly clients?: number;
}

/** The faults, in the middle of the run. */
export type Trial =
  | { readonly kind: 'nodes_down'; readonly count: number }
  /** This many nodes are cut off from all others; clients reach both sides. */
  | { readonly kind: 'partition'; readonly count: number }
  | { readonly kind: 'clock_skew' | 'reordering' | 'slow_leader' | 'crash_during_recovery' | 'leader_down' };

export const RUNS = 3;
const FAULTS_BEGIN = 2;
const FAULTS_END = 8;
const DURATION = 10;
const SETTLING = 8;

export function requestFor(
  { noticeMs, oneWayMs, clients = STANDARD_WORKLOAD.clients, ...bed }: TestBed,
  trial: Trial,
): SimulationRequest {
  return {
    ...STANDARD_REQUEST,
    ...bed,
    runs: RUNS,
    durationMs: noticeMs * DURATION,
    settleMs: noticeMs * SETTLING,
    scenario: 'none',
    faults: faultsOf(trial, bed.nodes, noticeMs),
    network: { ...STANDARD_NETWORK, oneWayMs, spreadMs: oneWayMs / 5, clientOneWayMs: Math.min(1, oneWayMs) },
    workload: {
      ...STANDARD_WORKLOAD,
      clients,
      thinkMs: noticeMs / 3,
      retry: { ...STANDARD_WORKLOAD.retry, timeoutMs: noticeMs },
    },
  };
}

/** When the faults of a request's trial begin and end. */
export function faultWindow({ durationMs }: SimulationRequest): {
  readonly atMs: Milliseconds;
  readonly untilMs: Milliseconds;
} {
  const unitMs = durationMs / DURATION;
  return { atMs: unitMs * FAULTS_BEGIN, untilMs: unitMs * FAULTS_END };
}

function faultsOf(trial: Trial, nodes: number, noticeMs: Milliseconds): Fault[] {
  const span = { atMs: noticeMs * FAULTS_BEGIN, untilMs: noticeMs * FAULTS_END };
  const crash = { kind: 'crash', losesDisk: false, tornWrite: false } as const;
  switch (trial.kind) {
    case 'nodes_down':
      return trial.count === 0 ? [] : [{ ...crash, ...span, nodes: lastNodes(trial.count, nodes) }];
    case 'leader_down':
      return [{ ...crash, ...span, nodes: ['leader'] }];
    case 'partition':
      return [{ kind: 'partition', ...span, nodes: lastNodes(trial.count, nodes), direction: 'both' }];
    case 'clock_skew':
      return [{ kind: 'clock', ...span, nodes: ['leader'], rate: 0.5, jumpMs: 0 }];
    case 'reordering':
      return [
        {
          kind: 'link',
          ...span,
          lossProbability: 0,
          duplicationProbability: 0.33,
          reorderingProbability: 0.5,
          delayMs: noticeMs,
        },
      ];
    case 'slow_leader':
      return [{ kind: 'slow', ...span, nodes: ['leader'], delayMs: slownessMs(noticeMs) }];
    case 'crash_during_recovery': {
      // It restarts, begins to catch up, and crashes again.
      const backMs = noticeMs * (FAULTS_BEGIN + 3);
      return [
        { ...crash, atMs: span.atMs, untilMs: backMs, nodes: [0] },
        { ...crash, atMs: backMs + noticeMs / 20, untilMs: span.untilMs, nodes: [0] },
      ];
    }
  }
}

/** The delay that a slow node adds to each message. */
export function slownessMs(noticeMs: Milliseconds): Milliseconds {
  return noticeMs / 2;
}

/** In some protocols the first node leads at the start; losing it is a separate trial. */
export function lastNodes(count: number, nodes: number): number[] {
  return Array.from({ length: count }, (_, index) => nodes - count + index);
}
