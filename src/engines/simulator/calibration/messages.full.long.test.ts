/**
 * Compares the messages per committed operation in failure-free runs with the formulas from the literature and with the
 * counts that the protocols declare. An idle run is subtracted as a baseline, which removes heartbeats and the initial
 * election. Retransmission timers are set longer than the run, because some are free-running and would fire during an
 * operation.
 */

import { expect, test } from 'vitest';
import { stepBudget } from '../../../kernel/budget.ts';
import { PROTOCOLS } from '../../protocols/catalog.ts';
import type { AnyDefinition } from '../../protocols/definition.ts';
import { isrLogDefinition } from '../../protocols/isr-log/isr-log-definition.ts';
import type { WorkloadRequest } from '../../protocols/kit/conditions.ts';
import { readSettings } from '../../protocols/settings.ts';
import { constantDelay } from '../latency/delay-model.ts';
import { DEFAULT_NETWORK, DEFAULT_WORKLOAD } from '../request.ts';
import type { RunOptions } from '../run/options.ts';
import { run } from '../run/run.ts';

const DEFINITIONS: readonly AnyDefinition[] = [...new Set([...PROTOCOLS, isrLogDefinition])];

const OPERATIONS = 20;
/** Sequential operations: 20 operations with 50 to 150 ms of think time finish within 5 s. */
const ONE_CLIENT: WorkloadRequest = { ...DEFAULT_WORKLOAD, clients: 1, thinkMs: 100, keys: 1, readFraction: 0 };

interface Case {
  readonly protocol: string;
  readonly nodes: number;
  readonly settings?: Readonly<Record<string, string>>;
}

function optionsOf({ protocol, nodes, settings = {} }: Case, workload: WorkloadRequest): RunOptions {
  const definition = DEFINITIONS.find(({ name }) => name === protocol) as AnyDefinition;
  const delay = constantDelay(1);
  return {
    definition,
    config: definition.configure({ nodes, settings: readSettings(protocol, definition.settings, settings) }),
    replicaCount: nodes,
    seed: 1,
    durationMs: 5000,
    settleMs: 0,
    network: { ...DEFAULT_NETWORK, delay },
    disk: { writeMinMs: 0, writeMaxMs: 0 },
    clients: { ...workload, count: workload.clients, delay },
    faults: [],
    stopAtViolation: true,
    traceEventsMax: 0,
    budget: stepBudget(1e7),
  };
}

/** The messages sent in addition to those of an idle run. Asserts that every operation succeeded. */
function messagesAdded(testCase: Case, workload: WorkloadRequest): number {
  const sent = (load: WorkloadRequest, operations: number): number => {
    const result = run(optionsOf(testCase, load));
    expect(result.operations.filter(({ outcome }) => outcome === 'ok')).toHaveLength(operations);
    return result.messages.sent;
  };
  return sent(workload, workload.script?.length ?? OPERATIONS) - sent({ ...ONE_CLIENT, operationsMax: 0 }, 0);
}

const perOperation = (testCase: Case, readFraction = 0): number =>
  messagesAdded(testCase, { ...ONE_CLIENT, readFraction, operationsMax: OPERATIONS }) / OPERATIONS;

const declared = (testCase: Case): number | undefined => {
  const { definition, config } = optionsOf(testCase, ONE_CLIENT);
  return definition.messagesPerOperation?.(config).count;
};

const NEVER = '60000';

test.each<[protocol: string, settings: Record<string, string>, sizes: number[], formula: (n: number) => number]>([
  // Ongaro, Ousterhout 2014, section 5.3: AppendEntries to each follower and its reply; the commit index is piggybacked
  // on the next one.
  ['raft', {}, [3, 5, 7], (n) => 2 * (n - 1)],
  // Lamport, Paxos Made Simple 2001, section 3: phase 2 alone under a stable leader.
  ['multi-paxos', {}, [3, 5, 7], (n) => 2 * (n - 1)],
  // Liskov, Cowling 2012, section 4.1: Prepare to each backup and its PrepareOk; the commit-number is piggybacked on
  // the next one.
  ['viewstamped-replication', {}, [3, 5, 7], (n) => 2 * (n - 1)],
  // Junqueira, Reed, Serafini 2011, section IV: proposal, acknowledgment and commit for each follower.
  ['zab', {}, [3, 5, 7], (n) => 3 * (n - 1)],
  // Castro, Liskov 1999, section 4.2: n - 1 pre-prepares, (n - 1)² prepares, n (n - 1) commits. Replies to clients are
  // not counted.
  ['pbft', { checkpoint_interval: '0' }, [4, 7, 10], (n) => 2 * n * (n - 1)],
  // Alsberg, Day 1976: the update to each backup and its acknowledgment, regardless of how many acknowledgments are
  // required.
  ['primary-backup', { mode: 'synchronous', retry_ms: NEVER }, [2, 3, 5], (n) => 2 * (n - 1)],
  ['primary-backup', { mode: 'semi_synchronous', retry_ms: NEVER }, [2, 3, 5], (n) => 2 * (n - 1)],
  // Van Renesse, Schneider 2004, section 3: updates go down the chain, and acknowledgments come back up.
  ['chain-replication', { retry_ms: NEVER }, [2, 3, 5], (n) => 2 * (n - 1)],
  // Kafka: the response to a long-polling fetch, and the next fetch, which acts as the acknowledgment. No fetch times
  // out during the run.
  ['isr-log', { retry_ms: NEVER, lag_ms: '120000' }, [2, 3, 5], (n) => 2 * (n - 1)],
  // Attiya, Bar-Noy, Dolev 1995; multi-writer version by Lynch, Shvartsman 1997: two phases, each with a request to
  // every replica and a reply.
  ['abd-register', { retry_ms: NEVER }, [3, 5], (n) => 4 * n],
  // Gray 1978: prepare, vote, decision, acknowledgment.
  ['two-phase-commit', { retry_ms: NEVER }, [2, 3, 5], (n) => 4 * n],
  ['two-phase-commit', { retry_ms: NEVER, acks: 'false' }, [2, 3, 5], (n) => 3 * n],
  // Skeen 1981: one extra round for pre-commit and its acknowledgment.
  ['two-phase-commit', { retry_ms: NEVER, protocol: 'three_phase' }, [2, 3, 5], (n) => 6 * n],
  // Babaoglu, Toueg 1993: each participant forwards the decision to the others before delivering it.
  ['two-phase-commit', { retry_ms: NEVER, protocol: 'non_blocking' }, [2, 3, 5], (n) => 4 * n + n * (n - 1)],
  // Garcia-Molina, Salem 1987: a command to each service and its reply. Releasing semantic locks (Richardson,
  // Microservices Patterns, section 4.3) doubles the count.
  ['saga', { retry_ms: NEVER }, [2, 3, 5], (n) => 2 * n],
  ['saga', { retry_ms: NEVER, isolation: 'semantic_lock' }, [2, 3, 5], (n) => 4 * n],
  // Pardon, Pautasso 2014: try and confirm, each with a reply.
  ['try-confirm-cancel', { retry_ms: NEVER }, [2, 3, 5], (n) => 4 * n],
])('%s %j matches the formula for messages per write', (protocol, settings, sizes, formula) => {
  for (const nodes of sizes) {
    const testCase = { protocol, nodes, settings };
    expect([perOperation(testCase), declared(testCase)], `${nodes} nodes`).toEqual([formula(nodes), formula(nodes)]);
  }
});

test.each<[protocol: string, nodes: number, expected: number]>([
  // Reads go through the log, like writes.
  ['raft', 5, 8],
  ['multi-paxos', 5, 8],
  ['viewstamped-replication', 5, 8],
  ['zab', 5, 12],
  ['pbft', 4, 24],
  // The second phase of ABD writes back what was read.
  ['abd-register', 5, 20],
  // Local reads: by the primary under its lease, the chain's tail, and the partition leader.
  ['primary-backup', 3, 0],
  ['chain-replication', 3, 0],
  ['isr-log', 3, 0],
])('a read of %s with %s nodes takes %s messages', (protocol, nodes, expected) => {
  const settings: Record<string, string> = protocol === 'pbft' ? { checkpoint_interval: '0' } : {};
  expect(perOperation({ protocol, nodes, settings }, 1)).toBe(expected);
});

test('asynchronous primary-backup batches writes, so it needs less than one append and ack per write', () => {
  const testCase = {
    protocol: 'primary-backup',
    nodes: 3,
    settings: { mode: 'asynchronous', ship_interval_ms: '1000' },
  };
  const added = messagesAdded(testCase, { ...ONE_CLIENT, operationsMax: OPERATIONS });
  // Twenty writes within three seconds need at most four batches of four messages.
  expect(added).toBeGreaterThan(0);
  expect(added).toBeLessThanOrEqual(4 * 4);
});

/**
 * DeCandia et al. 2007, section 4.5; the coordinator's own replica needs no messages. Read repair and anti-entropy are
 * disabled.
 */
test('Dynamo sends 2N messages if the coordinator is not a replica of the key, and 2(N - 1) if it is', () => {
  const settings = { n_replicas: '3', read_repair: 'none', anti_entropy_interval_ms: '0', retry_ms: NEVER };
  const testCase = { protocol: 'dynamo', nodes: 5, settings };
  const messagesVia = (contacts: readonly number[]): number =>
    messagesAdded(testCase, {
      ...ONE_CLIENT,
      script: contacts.map((contact, index) => ({
        atMs: 100 * (index + 1),
        client: 0,
        contact,
        command: { kind: 'write', key: 0, value: index + 1 },
      })),
    });
  const counts = [0, 1, 2, 3, 4].map((contact) => messagesVia([contact]));
  expect(counts.toSorted((a, b) => a - b)).toEqual([4, 4, 4, 6, 6]);
  // One write per coordinator gives the mean over coordinators, which the definition declares.
  expect(messagesVia([0, 1, 2, 3, 4]) / 5).toBeCloseTo(declared(testCase) ?? Number.NaN, 12);
});

/** The protocols covered above, some with custom settings. */
const MEASURED = new Set([
  'abd-register',
  'chain-replication',
  'dynamo',
  'isr-log',
  'multi-paxos',
  'pbft',
  'primary-backup',
  'raft',
  'saga',
  'try-confirm-cancel',
  'two-phase-commit',
  'viewstamped-replication',
  'zab',
]);

test.each(
  DEFINITIONS.filter((testCase) => testCase.messagesPerOperation !== undefined && !MEASURED.has(testCase.name)),
)('$name sends the declared number of messages per write', ({ name }) => {
  for (const nodes of [3, 5, 7]) {
    const testCase = { protocol: name, nodes };
    expect(perOperation(testCase), `${nodes} nodes`).toBe(declared(testCase));
  }
});
