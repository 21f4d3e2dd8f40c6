/** Builds the test plan from the arguments of `test_implementation`, and rejects conflicting arguments. */

import { isDamage } from '../../src/engines/harness/drivers/servers/disk-faults.ts';
import { minimalPlan, type ServerPlan } from '../../src/engines/harness/drivers/servers/server-plan.ts';
import { isRealFault } from '../../src/engines/harness/drivers/simulated/fault-kinds.ts';
import {
  canInject,
  durationToFit,
  type FaultKind,
  type Link,
  type PlannedFault,
  resolveFaultName,
} from '../../src/engines/harness/faults/schedule.ts';
import type { Expectations, TestPlan } from '../../src/engines/harness/test-plan.ts';
import { NODE_WORKLOADS, SERVER_WORKLOADS, WORKLOADS } from '../../src/engines/harness/workloads/catalog.ts';
import { fail } from '../../src/kernel/failure.ts';
import { GUARANTEES } from './check-recorded-history.ts';
import { SECONDS_MAX, type TestRequest } from './schema.ts';
import { checkPlaceholders } from './servers/check-placeholders.ts';
import type { LoadedRequest } from './servers/load-test-file.ts';

/** `spentMs` is the time since the call began. */
export function planOf(request: LoadedRequest, spentMs: number): TestPlan {
  const { nodes, first_node: first, replay, seconds } = request;
  const isProgram = request.program !== undefined;
  const faults = request.faults?.map(resolveFaultName).filter((kind) => kind !== 'clock-jump');
  const requested = replay === undefined ? (faults ?? []).filter((kind) => canInject(kind, nodes)) : [];
  // A test of servers lasts as long as its faults need in any case.
  const durationMinMs = Math.min(durationToFit(isProgram ? requested : [], true), SECONDS_MAX * 1_000);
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
        ? (faults ?? defaultFaults(request))
        : replay.faults.map((fault) => replayedFault(fault, nodes)),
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
/** Measured from the start of the command or call, so that a default run takes less than ten seconds in total. */
const ENDS_WITHIN_MS = 8_000;
const CLIENTS_DEFAULT = 20;
const CLIENT_PROGRAMS_DEFAULT = 9;
/**
 * Traffic between servers is opaque, so a replica that serves local reads can only be caught returning a stale value.
 * Without added latency, replication on one machine would be too fast for that.
 */
const SERVER_LATENCY_MS = 10;

export function meanLatencyMs({ latency_ms: latencyMs, program }: TestRequest): number {
  return latencyMs ?? (program === undefined ? SERVER_LATENCY_MS : 0);
}

function expectationsOf(request: LoadedRequest): Expectations {
  const { program, file, servers, faults, replay } = request;
  const hasMajorityWaiver = WORKLOADS[request.workload].needsMajority && request.majority_for === 'none';
  const isSinglePrimary = program !== undefined && hasMajorityWaiver;
  // The faults of a recipe are defaults, and those of the user's own file are a request.
  const hasFileFaults = file !== undefined && servers?.schedule !== undefined;
  return {
    everyFault: faults !== undefined || replay !== undefined || hasFileFaults,
    // A replay may repeat default faults, which need not affect nodes that exchange no messages.
    traffic: request.expect_traffic ?? (replay === undefined || program === undefined),
    failover: request.expect_failover ?? !isSinglePrimary,
  };
}

/** Leader churn is best at exposing quorum bugs, but it needs to see the messages to identify the leader. */
function defaultFaults({ program, workload, servers }: LoadedRequest): readonly FaultKind[] {
  if (servers?.schedule !== undefined) return servers.schedule.flat().map(({ kind }) => kind);
  const hasLeaders = program !== undefined && WORKLOADS[workload].needsMajority;
  return hasLeaders ? ['succession', 'pause', 'cut'] : ['cut', 'pause'];
}

/** Faults on single messages. Servers exchange byte streams, so these do not apply to them. */
const MESSAGE_FAULTS: ReadonlySet<string> = new Set(['loss', 'delay', 'duplicate']);

function commandOf(request: LoadedRequest): TestPlan['command'] {
  const { program, server, client, file, store, workload, consistency } = request;
  const faults = request.replay?.faults.map(({ kind }) => kind) ?? request.faults ?? defaultFaults(request);
  if (consistency !== undefined && GUARANTEES[workload] === undefined) {
    return fail('input/conflict', {
      message: `${workload} has no consistency model`,
      path: 'consistency',
      received: consistency,
      expected: `one of the workloads ${Object.keys(GUARANTEES).join(', ')}`,
      nextStep: 'Remove this argument.',
    });
  }
  const targets = [program, server, file, store].filter((each) => each !== undefined);
  if (targets.length !== 1 || (server === undefined) !== (client === undefined)) {
    const given = Object.entries({ program, server, client, file, store }).filter(([, value]) => value !== undefined);
    return fail('input/conflict', {
      message: 'exactly one of program, server with client, file or store is required',
      path: 'program',
      received: given.map(([name]) => name).join(' and ') || 'none of them',
      nextStep:
        'For example: {"program":["./node"]}, or test_implementation {"server":["./kv","{port}","{peers}"],"client":["./client","{address}"]}',
    });
  }
  if (program !== undefined) return program;
  if (!Object.hasOwn(SERVER_WORKLOADS, workload)) {
    return fail('input/conflict', {
      message: `the workload ${workload} needs Maelstrom nodes`,
      path: 'workload',
      received: workload,
      expected: `for servers: ${Object.keys(SERVER_WORKLOADS).join(', ')}`,
      nextStep: 'Choose one of these workloads.',
    });
  }
  if (faults.some((kind) => MESSAGE_FAULTS.has(kind))) {
    return fail('input/conflict', {
      message: 'servers support no faults on individual messages',
      path: 'faults',
      received: faults.join(', '),
      expected: 'partition, one-way, bridge, leader-churn, pause, kill, power-loss, truncate, corrupt or wipe',
      nextStep: 'Remove this argument.',
    });
  }
  return serverPlanOf(request);
}

/** Rejects the workloads and faults that Maelstrom nodes do not support. */
export function rejectServerArguments({ workload, faults = [], replay }: TestRequest): void {
  const replayed = replay?.faults.map(({ kind }) => kind).filter((kind) => !isRealFault(kind)) ?? [];
  const [fault] = [...faults.filter(isDamage), ...replayed];
  const isNodeWorkload = Object.hasOwn(NODE_WORKLOADS, workload);
  if (isNodeWorkload && fault === undefined) return;
  fail('input/conflict', {
    message: `${isNodeWorkload ? `the fault ${fault}` : `the workload ${workload}`} applies only to servers`,
    path: isNodeWorkload ? (replayed.length > 0 ? 'replay' : 'faults') : 'workload',
    received: isNodeWorkload ? `${fault}` : workload,
    ...(!isNodeWorkload && { expected: `for nodes: ${Object.keys(NODE_WORKLOADS).join(', ')}` }),
    nextStep: 'Change this argument, or give a test file or server and client instead of program.',
  });
}

function serverPlanOf(request: LoadedRequest): ServerPlan {
  const { servers, server = [], client = [], network = 'auto', timeouts = {}, faults, replay } = request;
  const plan = servers ?? minimalPlan(server, client);
  if (servers === undefined) checkPlaceholders(plan, 'a command');
  const lost = replay?.faults.find(
    ({ kind, command = '' }) => kind === 'command' && !Object.hasOwn(plan.commandFaults, command),
  );
  if (lost !== undefined) {
    return fail('input/conflict', {
      message: 'a replayed fault is not defined in the test file',
      path: 'replay',
      received: JSON.stringify(lost.command ?? ''),
      nextStep: 'Use the test file of the saved test, or run without replay.',
    });
  }
  const toMs = (seconds: number | undefined): number | undefined => seconds && seconds * 1_000;
  return {
    ...plan,
    network,
    schedule: faults === undefined ? plan.schedule : undefined,
    timeouts: {
      readyMs: toMs(timeouts.ready) ?? plan.timeouts.readyMs,
      failoverMs: toMs(timeouts.failover) ?? plan.timeouts.failoverMs,
      recoveryMs: toMs(timeouts.recovery) ?? plan.timeouts.recoveryMs,
      requestMs: toMs(timeouts.request),
    },
  };
}

type ReplayedFault = NonNullable<TestRequest['replay']>['faults'][number];

function replayedFault({ kind, links, processes, ...fault }: ReplayedFault, nodes: number): PlannedFault {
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
  const target = { targetNode: fault.aimed_at, processes, links: links.map(([from = 0, to = 0]): Link => [from, to]) };
  return {
    kind,
    afterMs: fault.after_ms,
    forMs: fault.for_ms,
    target: { ...target, isFollower: fault.follower, command: fault.command },
  };
}
