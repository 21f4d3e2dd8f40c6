/** Calls with the largest sizes that the schemas admit. Sizes that multiply a cost are combined in one call. */
import { SYSTEM_NODES_MAX } from '../src/kernel/limits.ts';
import {
  counterSpecification,
  inThreeSites,
  kafkaTopics,
  list,
  registerHistory,
  requestLog,
  setScript,
} from './tool-size-cases.ts';

type Input = Readonly<Record<string, unknown>>;

const NODES = SYSTEM_NODES_MAX;
const names = (count: number, prefix = 'n'): string[] => list(count, (index) => `${prefix}${index + 1}`);
const sitesOf = (count: number, each: number): Input => Object.fromEntries(names(count, 'dc').map((id) => [id, each]));
const samples = list(10_000, (index) => 1 + ((37 * index) % 1000) / 10);
const each = (keys: readonly string[], input: (key: string) => Input, suffix = ''): Record<string, Input> =>
  Object.fromEntries(keys.map((key) => [key + suffix, input(key)]));

const QUORUM_PRODUCTS =
  'etcd zookeeper kafka mongodb cassandra cockroachdb elasticsearch redis-cluster redis-sentinel ceph-osd minio galera patroni rabbitmq'.split(
    ' ',
  );

const quorum: Record<string, Input> = {
  'equal nodes, every list': { node_count: NODES, node_availability: 0.99, list_limit: 10_000, include: ['page_html'] },
  'weighted nodes in their own zones': {
    nodes: list(NODES, (i) => ({ id: `n${i}`, votes: 1 + ((7 * i) % 1000), availability: 0.99, zone: `z${i}` })),
    zones: list(NODES, (i) => ({ id: `z${i}`, availability: 0.999 })),
    survive: ['zone'],
  },
  'optimal strategy': {
    nodes: list(NODES, (i) => ({ id: `n${i}`, capacity: 100 + 13 * i, latency_ms: 1 + 3 * i })),
    optimize: 'latency',
    resilient_to: 20,
  },
  search: { nodes: list(NODES, (i) => ({ id: `n${i}`, capacity: 100 + 13 * i })), search: true },
  grid: { node_count: 961, construction: 'grid', shape: [31, 31], node_availability: 0.99 },
  expression: { reads: list(6000, (i) => `n${i % 997}*n${(7 * i + 1) % 991}`).join('+'), node_availability: 0.99 },
  'membership change': { membership_change: { from: names(500), to: names(500, 'm') } },
  'Byzantine nodes': { node_count: NODES, fault_model: 'hybrid', byzantine_failures: 100, down: names(300) },
  ...each(QUORUM_PRODUCTS, (system) => ({ system, sites: inThreeSites(999), survive: ['zone'] }), ' in three sites'),
  ...each(QUORUM_PRODUCTS, (system) => ({ system, sites: sitesOf(2, 500), survive: ['zone'] }), ' in two sites'),
  ...each(QUORUM_PRODUCTS, (system) => ({ system, sites: sitesOf(200, 5), survive: ['zone'] }), ' in 200 sites'),
  ...each(QUORUM_PRODUCTS, (system) => ({ system, sites: sitesOf(NODES, 1) }), ' in 1,000 sites'),
  ...each(QUORUM_PRODUCTS, (system) => ({ system, sites: sitesOf(100, 5), survive: ['host'] }), ' on 500 hosts'),
  'the loss of 1,000 sites': { system: 'cassandra', sites: sitesOf(NODES, 1), survive: ['zone'] },
  'the loss of 1,000 hosts': { system: 'kafka', sites: sitesOf(2, 500), survive: ['host'] },
};

const PROTOCOL_NODES: Input = { raft: 50, paxos: 25, zab: 25, pbft: 25, dynamo: 25, gossip: 25, 'primary-backup': 9 };
const PRODUCT_NODES: Input = { etcd: 50, mongodb: 7, patroni: 9, 'redis-sentinel': 9, cassandra: 25 };
const longRuns = {
  runs: 10_000,
  duration_ms: 86_400_000,
  workload: { clients: 200, keys: 1000, operations_max: 1_000_000, attempts: 100 },
};

const simulation: Record<string, Input> = {
  ...each(Object.keys(PROTOCOL_NODES), (protocol) => ({ protocol, nodes: PROTOCOL_NODES[protocol], ...longRuns })),
  ...each(Object.keys(PRODUCT_NODES), (system) => ({ system, nodes: PRODUCT_NODES[system], ...longRuns })),
  'a page': { protocol: 'raft', nodes: 50, ...longRuns, include: ['page_html', 'space_time_svg'] },
  'open loop': {
    protocol: 'raft',
    nodes: 50,
    ...longRuns,
    workload: { rate_per_second: 100_000, operations_max: 1_000_000 },
  },
  faults: {
    protocol: 'raft',
    nodes: 50,
    faults: list(200, (i) => ({
      kind: 'partition',
      at_ms: 45 * i,
      until_ms: 45 * i + 900,
      nodes: names(1 + (i % 49)),
    })),
  },
};

const RINGS =
  'consistent_hash rendezvous bounded_loads multi_probe anchor_hash modulo jump cassandra redis maglev ring_hash nginx_hash_consistent'.split(
    ' ',
  );
const addresses = list(10_000, (i) => `10.0.${Math.floor(i / 250)}.${i % 250}:80`);
const keys = names(100_000, 'user:');
const shrunk = { nodes: addresses, keys, change: { remove: addresses.slice(5000) } };

const partitions: Record<string, Input> = {
  ...each(RINGS, (algorithm) => ({ algorithm, ...shrunk })),
  ...each(
    ['consistent_hash', 'rendezvous', 'cassandra'],
    (algorithm) => ({ algorithm, ...shrunk, replicas: 100 }),
    ', replicas',
  ),
  'virtual nodes': { ...shrunk, virtual_nodes: 10_000 },
  'virtual nodes of 1,000 nodes': { nodes: 1000, virtual_nodes: 10_000, change: { nodes: 999 } },
  probes: { algorithm: 'multi_probe', ...shrunk, probes: 1000 },
  'Maglev table': { algorithm: 'maglev', ...shrunk, table_size: 5_000_011 },
  'ring size': { algorithm: 'ring_hash', ...shrunk, ring_size: 8_388_608 },
  capacity: { algorithm: 'anchor_hash', ...shrunk, capacity: 1_000_000 },
  partitions: {
    algorithm: 'kafka',
    partitions: 500_000,
    keys,
    change: { partitions: 1_000_000 },
    include: ['page_html'],
  },
  'popular keys': { nodes: 10_000, key_distribution: { zipf_exponent: 1, keys: 1e15 } },
  ranges: { scheme: 'range', partitions: 100_000, keys },
  tenants: { scheme: 'composite', partitions: 50_000, keys: list(100_000, (i) => `t${i % 50_000}:${i}`) },
  'tenants in a million partitions': { scheme: 'composite', partitions: 1_000_000, keys },
};

const script = (replicas: number, update: (index: number) => string): string[] =>
  setScript(1000, replicas).map((step, index) => step.replace(/add.*/, update(index)));

const conflicts: Record<string, Input> = {
  'concurrent versions': { versions: list(3000, (i) => ({ value: [`x${i}`], clock: { [`N${i}`]: 1 }, timestamp: i })) },
  'wide clocks': {
    versions: list(3000, (i) => ({
      value: `x${i}`,
      clock: Object.fromEntries(names(60).map((node, k) => [node, Math.floor((i + k) / 60) + 1])),
    })),
  },
  'a set on 3 replicas': { data_type: 'or_set', operations: setScript(1000, 3) },
  'a set on 300 replicas': { data_type: 'or_set', operations: setScript(1000, 300) },
  'a counter on 300 replicas': { data_type: 'pn_counter', operations: script(300, () => 'increment(1)') },
  'a register on 300 replicas': { data_type: 'mv_register', operations: script(300, (i) => `set(x${i})`) },
  text: { data_type: 'fugue', operations: script(3, () => 'insert(0, "a")') },
  'long text': { data_type: 'fugue', operations: script(3, () => `insert(0, "${'a'.repeat(13)}")`) },
  messages: {
    operations: list(5000, (i) => (i % 2 === 0 ? `P${i % 200} sends m${i}` : `P${i % 200} receives m${i - 1}`)),
  },
};

const steps = (more: Input): Input[] =>
  list(25, (i) => ({ name: `s${i}`, participant: `p${i}`, compensation: `undo${i}`, ...more }));
const PROBLEM_TYPES = ['consensus', 'replication', 'partitioning', 'transaction', 'conflict'];
const slowRetries = { idempotent: true, attempt_timeout_ms: 1000, clients: 500, utilization: 0.95 };

/** The calls by tool and name. */
export const LARGEST_CALLS: Readonly<Record<string, Readonly<Record<string, Input>>>> = {
  analyze_quorum: quorum,
  analyze_consistency: {
    trials: {
      replicas: 50,
      read_quorum: 25,
      write_quorum: 25,
      latency: { write_ms: samples, response_ms: samples, trials: 1_000_000 },
      include: ['page_html'],
    },
    'default trials': { replicas: 50, read_quorum: 25, write_quorum: 25, latency: { preset: 'yammer' } },
    guarantees: { replicas: 50, read_quorum: 26, write_quorum: 26, required: ['linearizable'] },
  },
  audit_cluster: { partitions: { text: kafkaTopics(11_000), failure_tolerance: 1000 } },
  check_history: {
    operations: { history: registerHistory(45_000), include: ['page_html', 'timeline_svg'] },
    'sequential consistency': { history: registerHistory(45_000), consistency: 'sequential' },
    'a stale read': {
      history: `${registerHistory(45_000)}\n{"process":0,"f":"read","output":1,"start_ns":1e9,"end_ns":2e9}`,
    },
  },
  check_model: {
    states: {
      protocol: 'raft',
      nodes: 12,
      bounds: { max_term: 20, messages_per_link: 20, timeouts: 100, max_depth: 10_000 },
      faults: { crashes: 10, losses: 10, partitions: 10 },
      max_states: 100_000_000,
    },
    walks: { protocol: 'raft', nodes: 12, walks: 1_000_000 },
    sweep: { protocol: 'raft', sweep: list(32, (i) => ({ nodes: 12, bounds: { timeouts: i + 1 } })) },
  },
  check_specification: {
    states: { specification: counterSpecification(1_000_000_000), properties: list(100, (i) => `[]<>(x = ${i})`) },
    definitions: {
      specification: counterSpecification(5).replace(
        'Init',
        `${list(100_000, (i) => `A${i} == x = ${i}\n`).join('')}Init`,
      ),
    },
  },
  generate_retry_config: {
    attempts: { ...slowRetries, max_attempts: 4_294_967_295, layers: list(10, () => 100), include: ['page_html'] },
    'no waits': {
      ...slowRetries,
      max_attempts: 1000,
      initial_delay_ms: 1,
      max_delay_ms: 1,
      layers: list(10, () => 100),
    },
    'a long outage': { ...slowRetries, outage_ms: 86_400_000, deadline_ms: 1_814_400_000, max_delay_ms: 50 },
  },
  interpret_logs: { text: { logs: list(100, (i) => ({ node: `n${i}`, text: requestLog(350) })) } },
  plan_partitions: partitions,
  plan_recovery: each(['etcd', 'elasticsearch', 'kafka', 'mongodb', 'redis-cluster'], (system) => ({
    system,
    scenario: 'quorum-lost',
    topology: { nodes: names(101), affected: names(51) },
  })),
  plan_transaction: {
    saga: { steps: steps({}) },
    'parallel steps': { steps: steps({ after: [] }) },
    'two-phase commit': { participants: names(25), pattern: '2pc' },
    tcc: { steps: names(25), pattern: 'tcc', targets: ['temporal', 'step-functions'] },
  },
  prepare_handoff: {
    conversation: {
      to: '03-database-design',
      reason: 'It is about a schema.',
      conversation: list(100, (i) => ({ role: 'user', content: `Which key fits table ${i}? `.repeat(800) })),
    },
  },
  resolve_conflict: conflicts,
  review_solution: {
    claims: {
      problem: { problem_type: 'consensus', nodes: NODES },
      solution: { protocol: 'Raft', claims: list(200, (failures) => ({ kind: 'survives_failures', failures })) },
    },
  },
  run_simulation: simulation,
  solve_problem: {
    ...each(PROBLEM_TYPES, (problem_type) => ({ problem_type, nodes: NODES, failure_tolerance: 333 })),
    ...each(
      QUORUM_PRODUCTS,
      (system) => ({ problem_type: 'replication', system, sites: inThreeSites(999) }),
      ' in three sites',
    ),
    ...each(
      QUORUM_PRODUCTS,
      (system) => ({ problem_type: 'replication', system, sites: sitesOf(200, 5) }),
      ' in 200 sites',
    ),
    '1,000 sites': { problem_type: 'replication', system: 'cassandra', sites: sitesOf(NODES, 1) },
  },
  tune_timeouts: {
    samples: { system: 'etcd', nodes: 101, rtt_samples_ms: samples, include: ['page_html'] },
    'a narrow range': { nodes: 101, rtt_ms: 20, election_timeout_min_ms: 150, election_timeout_max_ms: 155 },
    'a timeout per node': { system: 'etcd', nodes: 101, rtt_ms: 20, node_timeouts_ms: list(101, (i) => 1000 + i) },
  },
};
