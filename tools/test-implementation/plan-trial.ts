/**
 * Turns the arguments of `test_implementation` into the plan of a run, and refuses those that contradict each other.
 */

import {
  canStrike,
  durationToFit,
  type FaultKind,
  type Link,
  type PlannedFault,
} from '../../src/engines/harness/faults.ts';
import { KNOWN_STORES } from '../../src/engines/harness/known-stores.ts';
import { commandsOf } from '../../src/engines/harness/server-group.ts';
import type { Expectations, TrialPlan } from '../../src/engines/harness/test-plan.ts';
import { WORKLOADS } from '../../src/engines/harness/workloads/catalogue.ts';
import { fail } from '../../src/kernel/failure.ts';
import { PROMISES } from './judge-recorded.ts';
import { SECONDS_MAX, type TrialRequest } from './schema.ts';

/** `spentMs` have passed since the call began. */
export function planOf(request: TrialRequest, spentMs: number): TrialPlan {
  const { nodes, first_node: first, replay, seconds } = request;
  const isProgram = request.program !== undefined;
  const requested = replay === undefined ? (request.faults ?? []).filter((kind) => canStrike(kind, nodes)) : [];
  const durationMinMs = Math.min(durationToFit(requested, true), SECONDS_MAX * 1_000);
  const addedMs = Math.max(0, durationMinMs - DURATION_DEFAULT_MS);
  return {
    command: commandOf(request),
    workload: request.workload,
    nodes: Array.from({ length: nodes }, (_, index) => `n${index + first}`),
    clients: request.clients ?? (isProgram ? CLIENTS_DEFAULT : CLIENT_PROGRAMS_DEFAULT),
    ratePerSecond: request.rate,
    durationMs: seconds === undefined ? DURATION_DEFAULT_MS + addedMs : seconds * 1_000,
    durationMinMs,
    endsWithinMs: seconds === undefined ? ENDS_WITHIN_MS * request.clock_speed + addedMs - spentMs : undefined,
    expects: expectationsOf(request),
    faults:
      replay === undefined
        ? (request.faults ?? usualFaults(request))
        : replay.faults.map((fault) => repeatedFault(fault, nodes)),
    latency: {
      meanMs: meanLatencyMs(request),
      distribution: request.latency_distribution,
    },
    majorityFor: request.majority_for,
    topology: request.topology,
    seed: replay?.seed ?? request.seed,
    keys: request.keys,
    operationsPerTransactionMax: request.transaction_length_max,
    writesPerKeyMax: request.writes_per_key_max,
  };
}

const DURATION_DEFAULT_MS = 7_000;
/** Since the command or the call began. Together with what comes after, the usual run takes less than ten seconds. */
const ENDS_WITHIN_MS = 8_000;
const CLIENTS_DEFAULT = 20;
const CLIENT_PROGRAMS_DEFAULT = 9;
/**
 * Nobody sees what servers tell each other, so a member that answers by itself has to be caught with an old value. On one
 * machine it would hear of the new one too soon.
 */
const LATENCY_OF_SERVERS_MS = 10;

export function meanLatencyMs({ latency_ms: latencyMs, program }: TrialRequest): number {
  return latencyMs ?? (program === undefined ? LATENCY_OF_SERVERS_MS : 0);
}

function expectationsOf(request: TrialRequest): Expectations {
  const { program, store, faults, replay } = request;
  const hasMajorityWaiver = WORKLOADS[request.workload].needsMajority && request.majority_for === 'none';
  const isSinglePrimary = program === undefined ? store === 'redis' : hasMajorityWaiver;
  return {
    everyFault: faults !== undefined || replay !== undefined,
    // A replay may repeat default faults, which need not hit nodes that exchange no messages.
    traffic: request.expect_traffic ?? (replay === undefined || program === undefined),
    failover: request.expect_failover ?? !isSinglePrimary,
  };
}

/** A majority is best fooled by leaders that take over from each other, which can only be seen in messages. */
function usualFaults({ program, workload }: TrialRequest): readonly FaultKind[] {
  const hasLeaders = program !== undefined && WORKLOADS[workload].needsMajority;
  return hasLeaders ? ['succession', 'pause', 'cut'] : ['cut', 'pause'];
}

/** Faults on single messages. Servers exchange byte streams, so these do not apply to them. */
const MESSAGE_FAULTS: ReadonlySet<string> = new Set(['loss', 'delay', 'duplicate']);

function commandOf(request: TrialRequest): TrialPlan['command'] {
  const { program, server, client, store, workload, consistency } = request;
  const faults = request.replay?.faults.map(({ kind }) => kind) ?? request.faults ?? [];
  if (consistency !== undefined && PROMISES[workload] === undefined) {
    return fail('input/conflict', {
      message: `${workload} promises no consistency model`,
      path: 'consistency',
      received: consistency,
      expected: `one of the workloads ${Object.keys(PROMISES).join(', ')}`,
      nextStep: 'Leave it out.',
    });
  }
  const given = [program, server, store].filter((each) => each !== undefined);
  if (given.length !== 1 || (server === undefined) !== (client === undefined)) {
    return fail('input/conflict', {
      message: 'it takes a program, or a server with its client, or a store',
      path: 'program',
      received: JSON.stringify({ program, server, client, store }),
      expected: 'one of them',
      nextStep:
        'For example: {"program":["./node"]}, or {"server":["./kv","{port}","{peers}"],"client":["./client","{address}"]}',
    });
  }
  if (program !== undefined) return program;
  if (workload !== 'lin-kv' || faults.some((kind) => MESSAGE_FAULTS.has(kind))) {
    return fail('input/conflict', {
      message: 'servers are tested with the workload lin-kv, and their links can only be cut',
      path: workload === 'lin-kv' ? 'faults' : 'workload',
      received: workload === 'lin-kv' ? faults.join(', ') : workload,
      expected: 'lin-kv, with the faults cut, one-way, bridge, succession, pause or kill',
      nextStep: 'Leave it out.',
    });
  }
  return store === undefined ? commandsOf(server ?? [], client ?? []) : KNOWN_STORES[store];
}

type RepeatedFault = NonNullable<TrialRequest['replay']>['faults'][number];

function repeatedFault({ kind, links, processes, ...fault }: RepeatedFault, nodes: number): PlannedFault {
  const needed = [...links.flat(), ...processes].reduce((most, node) => Math.max(most, node), fault.aimed_at) + 1;
  if (needed > nodes) {
    return fail('input/conflict', {
      message: 'the replayed faults name more nodes than the cluster has',
      path: 'nodes',
      received: `${nodes}`,
      expected: `at least ${needed}`,
      nextStep: 'Use the number of nodes of the saved test, or run without replay.',
    });
  }
  const target = { aimedAt: fault.aimed_at, processes, links: links.map(([from = 0, to = 0]): Link => [from, to]) };
  return { kind, afterMs: fault.after_ms, forMs: fault.for_ms, target };
}
