/**
 * An argument without effect is named in the summary. Each case is a call and the arguments added to it. The oracle is
 * the call without them: it must not have the note and, for `IGNORED`, must compute the same result.
 */
import { describe, expect, test } from 'vitest';
import { runQuorate } from '../src/app/cli/commands/testdata/run-quorate.ts';
import type { ToolResult } from '../src/runtime/registry/define-tool.ts';
import { createMemoryRunStore } from '../src/runtime/store/memory-run-store.ts';
import { toolCaller } from './testdata/tool-caller.ts';

type Case = readonly [base: object, added: object, note: string];

function history(...operations: readonly object[]): { readonly history: string } {
  const lines = operations.map((fields, index) => ({
    process: 0,
    start_ns: 10 * index,
    end_ns: 10 * index + 5,
    ...fields,
  }));
  return { history: lines.map((line) => JSON.stringify(line)).join('\n') };
}

const register = history({ f: 'write', input: 1 }, { f: 'read', output: 1 });
const set = history({ f: 'add', input: 1 }, { f: 'read', output: [1] });
const transactions = { history: 'w(x,1)|r(x,1)' };

const [a, b, c] = ['a', 'b', 'c'].map((id) => ({ id }));
const nodes = [a, b, c];
const first = (fields: object): object => ({ nodes: [{ ...a, ...fields }, b, c] });
const each = (fields: object): object => ({ nodes: nodes.map((node) => ({ ...node, ...fields })) });
const change = { membership_change: { from: ['a', 'b', 'c'], to: ['b', 'c', 'd'] } };

const problem = { problem_type: 'consensus', nodes: 3 };
const raft = (claim: object, others: object = {}): object => ({
  solution: { protocol: 'Raft', claims: [claim], ...others },
});
const review = { problem, ...raft({ kind: 'linearizable' }) };

const keys = ['a:1', 'a:2', 'b:1', 'c:1', 'd:1'];
const ranges = { scheme: 'range', keys, partitions: 2 };
const topic = { system: 'kafka', requests_per_second: 1000, limit_per_second: 100 };

const events = { operations: ['P1 sends m1', 'P2 receives m1'] };
const script = { operations: ['A: add(x)', 'B merges A'] };
const versions = (fields: object = {}): object => ({
  versions: [
    { value: 'x', clock: { A: 1 }, ...fields },
    { value: 'y', clock: { B: 1 } },
  ],
});

const saga = (reserve: object = {}, charge: object = {}): object => ({
  pattern: 'saga',
  steps: [
    { name: 'reserve', participant: 'stock', compensation: 'release', ...reserve },
    { name: 'charge', participant: 'bank', type: 'pivot', ...charge },
  ],
});

const question = { kind: 'question', text: 'Which key?' };
const handoff = { to: '03-database-design', reason: 'It is about a schema.', conversation: [question] };
const retry = { clients: 2, utilization: 0.05 };

const IGNORED: Readonly<Record<string, readonly Case[]>> = {
  check_history: [
    [set, { initial: 5 }, 'initial had no effect: the set model'],
    [register, { observe_failed_cas: true }, 'observe_failed_cas had no effect'],
    [register, { assume: ['sequential_keys'] }, 'assume[0] had no effect: key orders'],
    [transactions, { assume: ['prior_values'] }, 'assume[0] had no effect: the history has no real-time order'],
    [set, { assume: ['empty_store'] }, 'assume[0] had no effect: the set model'],
    [{ ...register, assume: ['prior_values'] }, { assume: ['prior_values', 'empty_store'] }, 'assume[1] had no effect'],
    [transactions, { include: ['order'] }, 'include[0] had no effect: an order'],
    [{ ...register, consistency: 'causal' }, { include: ['outcomes'] }, 'include[0] had no effect: outcomes'],
    [{ ...register, map: ['read=read'] }, { map: ['read=read', 'write=store'] }, 'map[1] had no effect'],
    [
      { ...register, model: 'register' },
      { table: { initial: 's', rows: [{ from: 's', f: 'go', to: 's' }] } },
      'table had no effect',
    ],
  ],
  analyze_quorum: [
    [{ ...change, system: 'etcd' }, { sites: { paris: 4 } }, 'sites had no effect'],
    [{ construction: 'majority', node_count: 3 }, { shape: [2] }, 'shape had no effect'],
    [{ construction: 'tree', node_count: 7 }, { shape: [2] }, 'shape had no effect'],
    [{ nodes }, first({ latency_ms: 5 }), 'nodes[0].latency_ms had no effect'],
    [
      first({ read_capacity: 2, write_capacity: 3 }),
      first({ read_capacity: 2, write_capacity: 3, capacity: 9 }),
      'nodes[0].capacity had no',
    ],
    [each({ availability: 0.9 }), { node_availability: 0.5 }, 'node_availability had no effect'],
    [{ system: 'kafka', nodes }, first({ votes: 0 }), 'nodes[0].votes had no effect'],
    [{ sites: { paris: 3 } }, { zones: [{ id: 'pariss' }] }, 'zones[0] had no effect'],
    [{ system: 'zookeeper' }, { settings: { sync: true } }, 'settings.sync had no effect'],
    [
      { system: 'redpanda', replication_factor: 3 },
      { settings: { 'min.insync.replicas': 2 } },
      'settings.min.insync.replicas had no',
    ],
  ],
  analyze_consistency: [
    [{ replication: 'consensus' }, { versions: 'quorum' }, 'versions had no effect'],
    [{ replication: 'consensus' }, { latency: { preset: 'wan' } }, 'latency had no effect'],
    [{ replication: 'consensus' }, { settings: { w: 1 } }, 'settings had no effect: no system'],
    [{ system: 'etcd', settings: { consistency: 's' } }, { reads: 'confirmed' }, 'reads had no effect'],
    [{ system: 'etcd' }, { settings: { datastore: 'etcd' } }, 'settings.datastore had no effect'],
  ],
  review_solution: [
    [review, raft({ kind: 'linearizable', failures: 9 }), 'solution.claims[0].failures had no effect'],
    [review, raft({ kind: 'linearizable' }, { diagram: 'graph' }), 'solution.diagram had no effect'],
    [
      review,
      raft({ kind: 'linearizable' }, { implementations: ['MyRaft'] }),
      '1 of 1 in solution.implementations could not',
    ],
    [review, { problem: { ...problem, settings: { w: 1 } } }, 'problem.settings had no effect'],
    [review, { problem: { ...problem, down: ['n1'] } }, 'problem.down had no effect'],
    [
      { ...review, problem: { ...problem, sites: { a: 3 } } },
      { problem: { ...problem, sites: { a: 3 }, client_sites: ['a'] } },
      'problem.client_sites had no effect',
    ],
  ],
  solve_problem: [
    [{ problem_type: 'consensus', nodes: 1 }, { settings: { w: 1 } }, 'settings had no effect: no system'],
  ],
  tune_timeouts: [
    [{ system: 'zookeeper', rtt_samples_ms: [1, 2, 3] }, { rtt_p99_ms: 90 }, 'rtt_p99_ms had no effect'],
    [{ system: 'zookeeper', rtt_ms: 1 }, { clock_drift_ppm: 900 }, 'clock_drift_ppm had no effect'],
  ],
  resolve_conflict: [
    [
      events,
      { data_type: 'or_set', strategy: 'lww', clock_skew_ms: 5 },
      'data_type, strategy and clock_skew_ms had no effect',
    ],
    [script, { clock_skew_ms: 5 }, 'clock_skew_ms had no effect'],
    [{ ...script, strategy: 'g_set' }, { data_type: 'or_set' }, 'data_type had no effect: strategy takes precedence'],
    [versions(), { clock_skew_ms: 5 }, 'clock_skew_ms had no effect'],
    [versions(), versions({ timestamp: 1000 }), 'versions[0].timestamp had no effect'],
    [versions(), { data_type: 'text' }, 'data_type had no effect'],
  ],
  plan_partitions: [
    [
      { nodes },
      { table_size: 7, probes: 3, hash: 'crc32' },
      'table_size, hash and probes had no effect: the model of consistent_hash has no',
    ],
    [{ nodes }, { partitions: 12 }, 'partitions had no effect'],
    [{ nodes }, { servers: ['x'] }, 'servers had no effect: nodes takes precedence'],
    [{ nodes, virtual_nodes: 4 }, { vnodes: 9 }, 'vnodes had no effect: virtual_nodes takes precedence'],
    [{ nodes, replication_factor: 2 }, { replicas: 3 }, 'replicas had no effect: replication_factor takes precedence'],
    [{ nodes, keys }, { key: 'z' }, 'key had no effect: keys takes precedence'],
    [{ nodes }, first({ name: 'x' }), 'nodes[0].name had no effect'],
    [{ nodes }, each({ zone: 'east' }), 'nodes[2].zone had no effect'],
    [{ nodes, weights: [1, 1, 1] }, first({ weight: 3 }), 'nodes[0].weight had no effect'],
    [{ nodes }, { data_gb: 10 }, 'data_gb had no effect'],
    [{ nodes }, { bandwidth_mb_per_second: 10 }, 'bandwidth_mb_per_second had no effect'],
    [{ nodes, keys }, { requests_per_second: 10 }, 'requests_per_second had no effect'],
    [{ nodes, keys }, { limit_per_second: 10 }, 'limit_per_second had no effect'],
    [{ nodes }, { consumer_limit_per_second: 10 }, 'consumer_limit_per_second had no effect'],
    [{ nodes }, { key_encoding: 'hex' }, 'key_encoding had no effect'],
    [{ nodes, change: { nodes: 4 } }, { change: { nodes: 4, remove: ['a'] } }, 'change.remove had no effect'],
    [
      { algorithm: 'redis', keys },
      { replicas: 2, change: { add: ['d'] }, charts: true },
      'replicas, change and charts had no effect',
    ],
    [{ algorithm: 'ring_hash', nodes, virtual_nodes: 4 }, { ring_size: 64 }, 'ring_size had no effect'],
    [ranges, { algorithm: 'jump', replicas: 3 }, 'algorithm and replicas had no effect: scheme range'],
    [ranges, { system: 'kafka' }, 'system had no effect'],
    [{ ...ranges, scheme: 'composite' }, { nodes }, 'nodes had no effect'],
    [
      { scheme: 'range', system: 'dynamodb', data_gb: 500 },
      { partitions: 3 },
      'partitions had no effect: without keys',
    ],
    [topic, { replicas: 3 }, 'replicas had no effect: the partition count of a topic'],
  ],
  plan_transaction: [
    [saga(), { participants: ['stock', 'bnak'] }, 'no effect for bnak: no step names that participant'],
    [saga(), saga({}, { max_attempts: 2 }), 'max_attempts of charge'],
    [saga(), saga({ confirm: 'book' }), 'confirm of reserve'],
    [saga(), { requirements: { rtt_ms: 5 } }, 'rtt_ms had no effect'],
  ],
  prepare_handoff: [
    [handoff, { conversation: [{ ...question, run: 'abc' }] }, 'conversation[0].run had no effect'],
    [handoff, { agents: ['storage'] }, 'agents had no effect'],
  ],
};

/** The result echoes these arguments, or uses them only in part. */
const PARTLY_IGNORED: Readonly<Record<string, readonly Case[]>> = {
  analyze_quorum: [
    [{ nodes, reads: 'a*b + c' }, { reads: 'a*b' }, 'nodes[2] had no effect: the node is in no read or write quorum'],
    [{ node_count: 6 }, { system: 'cassandra' }, 'replication_factor=3. Assumed: a token range'],
  ],
  analyze_consistency: [[{ system: 'etcd' }, { replication: 'asynchronous' }, 'replication had no effect']],
  solve_problem: [
    [
      { problem_type: 'consensus', nodes: 1 },
      { consistency_requirement: 'eventual' },
      'consistency_requirement had no effect',
    ],
  ],
  generate_retry_config: [
    [
      { ...retry, max_attempts: 1 },
      { initial_delay_ms: 9, retry_budget: 0.5 },
      'initial_delay_ms and retry_budget had no effect',
    ],
    [{ ...retry, max_attempts: 2 }, { multiplier: 3 }, 'multiplier had no effect'],
    [{ ...retry, jitter_mode: 'full' }, { jitter: 0.5 }, 'jitter had no effect'],
    [{ ...retry, jitter_mode: 'decorrelated' }, { multiplier: 3 }, 'multiplier had no effect'],
    [{ ...retry, idempotent: true }, { operation: 'POST /pay' }, 'operation had no effect'],
    [
      { ...retry, targets: ['tenacity'] },
      { hedge_after_ms: 20 },
      'hedge_after_ms had no effect on the configuration for tenacity',
    ],
  ],
  tune_timeouts: [
    [{ system: 'zookeeper', rtt_ms: 1 }, { node_timeouts_ms: [9000, 9000] }, 'node_timeouts_ms lists 2 members'],
    [{ system: 'patroni', rtt_ms: 1 }, { election_timeout_min_ms: 12_000 }, 'The timeout of 12000 ms became'],
  ],
  plan_partitions: [
    [{ nodes, change: { nodes: 4 } }, { change: { nodes: 4, partitions: 9 } }, 'change.partitions had no effect'],
    [{ algorithm: 'modulo', nodes }, { weights: [1, 2, 3] }, 'modulo ignores node weights'],
    [
      { algorithm: 'redis', keys },
      { keys: Array.from({ length: 20_000 }, (_, index) => `k${index}`) },
      'of 20000 keys were looked up',
    ],
  ],
  plan_transaction: [
    [saga(), saga({ undo: 'cancel it' }), 'Not checked: steps[0].undo'],
    [saga(), saga({ compensation: { name: 'release', timeout: '5s' } }), 'Not checked: steps[0].compensation.timeout'],
    [saga(), { pattern: '2pc' }, 'compensation of reserve'],
    [saga(), { requirements: { latency_ms: 50 } }, 'latency_ms was not checked'],
    [
      { pattern: '2pc', participants: ['postgres', 'mysql'] },
      { participants: ['postgres', 'ledger'] },
      'only if ledger can prepare',
    ],
  ],
};

async function resultsOf(tool: string, [base, added, note]: Case): Promise<readonly [ToolResult, ToolResult]> {
  const { resultOf } = toolCaller(tool);
  const without = await resultOf(base);
  const withAdded = await resultOf({ ...base, ...added });
  // A full summary names the argument, and leaves the reason to the assumptions.
  expect(withAdded.summary).toContain(note.replace(/(had no effect): .*/, '$1'));
  expect([withAdded.summary, withAdded.assumptions].flat().join(' ')).toContain(note);
  expect(without.summary).not.toContain(note);
  return [without, withAdded];
}

/** Run ids derive from the call. The note on ignored input can move a sentence from the summary to the assumptions. */
function computed(result: ToolResult): string {
  const { summary: _, reproduce: __, assumptions: ___, ...fields } = result;
  return JSON.stringify(fields).replaceAll(/[0-9a-f]{32}|quorate call [^"]*/g, '');
}

describe.each(Object.entries(IGNORED))('%s', (tool, cases) => {
  test.each(cases.map((each) => [each[2], each] as const))('%s', async (_, each) => {
    const [without, withAdded] = await resultsOf(tool, each);
    expect(computed(withAdded)).toBe(computed(without));
    expect(without.summary).not.toContain('no effect');
  });
});

describe.each(Object.entries(PARTLY_IGNORED))('%s', (tool, cases) => {
  test.each(cases.map((each) => [each[2], each] as const))('%s', async (_, each) => {
    await resultsOf(tool, each);
  });
});

test('read_run names paging arguments without a part, and a page that is shorter than its limit', async () => {
  const runs = createMemoryRunStore();
  const { id } = await runs.save({ tool: 'tool', reproduce: '', parts: { lines: Array(100).fill('x'.repeat(1000)) } });
  const summaryOf = async (input: object) =>
    (await toolCaller('read_run', { runs }).resultOf({ run_id: id, ...input })).summary;
  expect(await summaryOf({ limit: 2, cursor: '1' })).toContain('cursor and limit had no effect');
  expect(await summaryOf({ part: 'lines', limit: 50 })).toContain('fewer items than limit');
  expect(await summaryOf({ part: 'lines', limit: 2 })).toBe('2 of 100 items of lines. The run was created by tool.');
});

test('analyze_quorum accepts a number for nodes', async () => {
  const { out } = await runQuorate(['call', 'analyze_quorum', 'nodes=5', '--json']);
  expect(JSON.parse(out)).toMatchObject({ node_count: 5, quorum_size: 3, failure_tolerance: 2 });
  expect(await toolCaller('analyze_quorum').failureOf({ nodes: 1e9 })).toMatchObject({ path: 'nodes' });
});
