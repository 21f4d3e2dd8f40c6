/**
 * Builds a simulation request for a design: the protocol, its settings, the number of nodes and the faults.
 *
 * The unit of time is the protocol's failure detection time, so every run is long enough to detect a fault, fail over
 * and recover, on a LAN as well as a WAN.
 */

import type { Fault } from '../../../src/engines/protocols/kit/fault.ts';
import {
  DEFAULT_NETWORK,
  DEFAULT_REQUEST,
  DEFAULT_WORKLOAD,
  type SimulationRequest,
} from '../../../src/engines/simulator/request.ts';
import type { Milliseconds } from '../../../src/kernel/units.ts';

export interface ClusterConfig {
  /** Name in the protocol catalog. */
  readonly protocol: string;
  readonly nodes: number;
  readonly settings: Readonly<Record<string, string>>;
  /** The maximum time to detect a failure. */
  readonly noticeMs: Milliseconds;
  readonly oneWayMs: Milliseconds;
  /** Enough clients to cover every side of a partition, in case clients stick to one node. */
  readonly clients?: number;
}

/** The fault to inject in the middle of the run. */
export type FaultScenario =
  | { readonly kind: 'nodes_down'; readonly count: number }
  /** Isolates `count` nodes from the rest. Clients can reach both sides. */
  | { readonly kind: 'partition'; readonly count: number }
  | { readonly kind: 'clock_skew' | 'reordering' | 'slow_leader' | 'crash_during_recovery' | 'leader_down' };

export const RUNS = 3;
const FAULTS_BEGIN = 2;
const FAULTS_END = 8;
const DURATION = 10;
const SETTLING = 8;

export function requestFor(
  { noticeMs, oneWayMs, clients = DEFAULT_WORKLOAD.clients, ...cluster }: ClusterConfig,
  scenario: FaultScenario,
): SimulationRequest {
  return {
    ...DEFAULT_REQUEST,
    ...cluster,
    runs: RUNS,
    durationMs: noticeMs * DURATION,
    settleMs: noticeMs * SETTLING,
    scenario: 'none',
    faults: faultsOf(scenario, cluster.nodes, noticeMs),
    network: { ...DEFAULT_NETWORK, oneWayMs, spreadMs: oneWayMs / 5, clientOneWayMs: Math.min(1, oneWayMs) },
    workload: {
      ...DEFAULT_WORKLOAD,
      clients,
      thinkMs: noticeMs / 3,
      retry: { ...DEFAULT_WORKLOAD.retry, timeoutMs: noticeMs },
    },
  };
}

/** The start and end of the fault window. */
export function faultWindow({ durationMs }: SimulationRequest): {
  readonly atMs: Milliseconds;
  readonly untilMs: Milliseconds;
} {
  const unitMs = durationMs / DURATION;
  return { atMs: unitMs * FAULTS_BEGIN, untilMs: unitMs * FAULTS_END };
}

function faultsOf(scenario: FaultScenario, nodes: number, noticeMs: Milliseconds): Fault[] {
  const span = { atMs: noticeMs * FAULTS_BEGIN, untilMs: noticeMs * FAULTS_END };
  const crash = { kind: 'crash', losesDisk: false, tornWrite: false } as const;
  switch (scenario.kind) {
    case 'nodes_down':
      return scenario.count === 0 ? [] : [{ ...crash, ...span, nodes: lastNodes(scenario.count, nodes) }];
    case 'leader_down':
      return [{ ...crash, ...span, nodes: ['leader'] }];
    case 'partition':
      return [{ kind: 'partition', ...span, nodes: lastNodes(scenario.count, nodes), direction: 'both' }];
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
      return [{ kind: 'slow', ...span, nodes: ['leader'], delayMs: noticeMs / 2 }];
    case 'crash_during_recovery': {
      // The node restarts, begins to catch up, and crashes again.
      const restartMs = noticeMs * (FAULTS_BEGIN + 3);
      return [
        { ...crash, atMs: span.atMs, untilMs: restartMs, nodes: [0] },
        { ...crash, atMs: restartMs + noticeMs / 20, untilMs: span.untilMs, nodes: [0] },
      ];
    }
  }
}

/**
 * Picks from the end because some protocols start with the first node as leader, and losing the leader is a separate
 * scenario.
 */
export function lastNodes(count: number, nodes: number): number[] {
  return Array.from({ length: count }, (_, index) => nodes - count + index);
}
