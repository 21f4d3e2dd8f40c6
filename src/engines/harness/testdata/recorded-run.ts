/** Builds the records of runs without running anything, for tests of the verdict. */
import type { FaultKind } from '../faults/kinds.ts';
import type { TestRun } from '../test-plan.ts';
import { WORKLOADS } from '../workloads/catalog.ts';
import type { WorkloadName } from '../workloads/catalog.ts';
import { chooseTarget } from '../faults/kinds.ts';
import { isNetworkFault } from '../faults/kinds.ts';
import { createPrng } from '../../../kernel/prng.ts';
import type { ClientOperation } from '../operation-log.ts';
import { minimalPlan } from '../drivers/servers/server-plan.ts';
import type { InjectedFault, TestRecord } from '../test-record.ts';
import type { Expectations, TestPlan } from '../test-plan.ts';

export const SERVERS = minimalPlan('./server {port}', './client {address}');

/** By default, successful writes at node 0, one per millisecond, each taking 1 ms. */
export function operations(count: number, fromMs: number, fields: Partial<ClientOperation> = {}): ClientOperation[] {
  return Array.from({ length: count }, (_, index) => ({
    process: 'c1',
    node: 0,
    f: 'write',
    key: 1,
    input: index,
    outcome: 'ok',
    startMs: fromMs + index,
    endMs: fromMs + index + 1,
    ...fields,
  }));
}

export function failures(count: number, fromMs: number, error = 'timeout'): ClientOperation[] {
  return operations(count, fromMs, { outcome: 'failed', error });
}

/** A fault that targets node 0 from 1 s to 4 s. */
export function fault(kind: FaultKind, fields: Partial<InjectedFault> = {}, nodes = 3): InjectedFault {
  return {
    kind,
    afterMs: 1_000,
    forMs: 3_000,
    fromMs: 1_000,
    toMs: 4_000,
    target: chooseTarget(kind, { nodes, at: 0, before: 0, rng: createPrng(1) }),
    messagesAffected: isNetworkFault(kind) ? 1 : 0,
    acknowledgedBefore: 0,
    acknowledgedAfter: 0,
    ...fields,
  };
}

export interface TestRunFields extends Partial<TestRecord>, Partial<Expectations> {
  readonly command?: TestPlan['command'];
  readonly workload?: WorkloadName;
  readonly nodes?: number;
  /** The planned kinds; by default those that ran. */
  readonly kinds?: readonly FaultKind[];
}

/** By default three Maelstrom nodes, default faults, and 20 writes each before, during and after the time of `fault`. */
export function recordedRun(fields: TestRunFields = {}): TestRun {
  const { command = ['node'], workload = 'lin-kv', nodes = 3, kinds, ...rest } = fields;
  const { everyFault = false, traffic = true, failover = true, ...record } = rest;
  return {
    plan: {
      command,
      workload: WORKLOADS[workload],
      nodes: Array.from({ length: nodes }, (_, node) => `n${node}`),
      clients: nodes,
      ratePerSecond: 100,
      durationMs: 5_000,
      faults: kinds ?? (record.faults ?? []).map(({ kind }) => kind),
      expects: { everyFault, traffic, failover },
      latency: { meanMs: 0, distribution: 'constant' },
      majorityFor: 'all',
      seed: 1,
    },
    record: {
      operations: [...operations(20, 0), ...operations(20, 2_000), ...operations(20, 5_000)],
      faults: [],
      nodeErrors: [],
      invalidResponses: [],
      log: [],
      finalReads: [],
      messages: 1,
      peerTraffic: 1,
      startMs: 0,
      ...record,
    },
  };
}
