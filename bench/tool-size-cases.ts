/** One or more calls of each tool, as functions of the size that users vary most. */

export interface SizeCase {
  readonly tool: string;
  /** The unit of `usual`, such as nodes or lines. */
  readonly unit: string;
  readonly usual: number;
  readonly input: (size: number) => Readonly<Record<string, unknown>>;
}

export function list<Item>(length: number, item: (index: number) => Item): Item[] {
  return Array.from({ length }, (_, index) => item(index));
}

export const inThreeSites = (nodes: number): Record<string, number> => ({ a: nodes / 3, b: nodes / 3, c: nodes / 3 });

export function kafkaTopics(partitions: number): string {
  const lines = list(partitions, (index) => {
    const topic = `t${Math.floor(index / 10)}`;
    const replicas = list(3, (offset) => ((index + offset) % 30) + 1);
    const header = `Topic: ${topic} PartitionCount: 10 ReplicationFactor: 3 Configs: min.insync.replicas=2\n`;
    const row = `Topic: ${topic} Partition: ${index % 10} Leader: ${replicas[0]} Replicas: ${replicas.join()} Isr: ${replicas.join()}`;
    return index % 10 === 0 ? header + row : row;
  });
  return lines.join('\n');
}

/** Linearizable, with about three operations open at a time. */
export function registerHistory(operations: number): string {
  const lines = list(operations, (index) => {
    const value = Math.floor(index / 2) % 5;
    const operation = index % 2 === 0 ? { f: 'write', input: value } : { f: 'read', output: value };
    return JSON.stringify({ process: index % 5, ...operation, start_ns: 100 * index, end_ns: 100 * index + 290 });
  });
  return lines.join('\n');
}

/** A tenth of the requests fail, in one period. */
export function requestLog(lines: number): string {
  const records = list(lines, (index) => {
    const hasFailed = Math.floor((10 * index) / lines) === 6;
    const time = new Date(Date.UTC(2026, 0, 1) + 100 * index).toISOString();
    const outcome = hasFailed ? { level: 'error', status: 500 } : { level: 'info', status: 200 };
    return JSON.stringify({ time, pod: `api-${index % 20}`, msg: 'request', ...outcome });
  });
  return records.join('\n');
}

export function counterSpecification(states: number): string {
  const definitions = `Init == x = 0\nNext == x' = (x + 1) % ${states}\nSpec == Init /\\ [][Next]_x /\\ WF_x(Next)`;
  return `---- MODULE M ----\nEXTENDS Naturals\nVARIABLE x\n${definitions}\n====`;
}

export function setScript(steps: number, replicas: number): string[] {
  return list(steps, (index) =>
    index % 4 === 3 && index > replicas
      ? `R${index % replicas} merges R${(index + 1) % replicas}`
      : `R${index % replicas}: add(x${index})`,
  );
}

function leaderFailure(system: string, settings: object = {}): SizeCase {
  return {
    tool: 'run_simulation',
    unit: `runs of ${system}`,
    usual: 20,
    input: (runs) => ({ system, settings, nodes: 3, scenario: 'leader-down', runs }),
  };
}

const sizeCase = (tool: string, usual: number, unit: string, input: SizeCase['input']): SizeCase => ({
  tool,
  usual,
  unit,
  input,
});

export const SIZE_CASES: readonly SizeCase[] = [
  sizeCase('analyze_quorum', 9, 'nodes', (nodes) => ({ node_count: nodes, node_availability: 0.99 })),
  sizeCase('analyze_quorum', 6, 'Redis Cluster nodes', (nodes) => ({
    system: 'redis-cluster',
    sites: inThreeSites(nodes),
    survive: ['zone'],
  })),
  sizeCase('analyze_consistency', 5, 'replicas', (replicas) => ({
    replicas,
    read_quorum: 1,
    write_quorum: 1,
    latency: { preset: 'wan' },
  })),
  sizeCase('audit_cluster', 1000, 'Kafka partitions', (partitions) => ({ text: kafkaTopics(partitions) })),
  sizeCase('check_history', 400, 'operations', (operations) => ({ history: registerHistory(operations) })),
  sizeCase('check_model', 10_000, 'Raft states', (states) => ({ protocol: 'raft', nodes: 3, max_states: states })),
  sizeCase('check_specification', 10_000, 'states', (states) => ({
    specification: counterSpecification(states),
    properties: ['[]<>(x = 0)'],
  })),
  sizeCase('generate_retry_config', 50, 'clients', (clients) => ({
    idempotent: true,
    clients,
    attempt_timeout_ms: 1000,
  })),
  sizeCase('interpret_logs', 2000, 'lines', (lines) => ({ logs: [{ text: requestLog(lines) }] })),
  sizeCase('plan_partitions', 10, 'nodes', (nodes) => ({
    nodes,
    virtual_nodes: 256,
    replicas: 3,
    change: { nodes: nodes - 1 },
  })),
  sizeCase('plan_recovery', 5, 'nodes', (nodes) => ({
    system: 'elasticsearch',
    scenario: 'quorum-lost',
    topology: { nodes: list(nodes, (index) => `n${index}`), affected: list(0.6 * nodes, (index) => `n${index}`) },
  })),
  sizeCase('plan_transaction', 2, 'steps', (steps) => ({
    steps: list(steps, (index) => ({ name: `s${index}`, participant: `p${index}`, compensation: `undo${index}` })),
  })),
  sizeCase('prepare_handoff', 10, 'messages', (messages) => ({
    to: '03-database-design',
    reason: 'It is about a schema.',
    conversation: list(messages, (index) => ({
      role: index % 2 === 0 ? 'user' : 'assistant',
      content: `Which key fits table ${index}? `.repeat(80),
    })),
  })),
  sizeCase('resolve_conflict', 200, 'concurrent versions', (versions) => ({
    versions: list(versions, (index) => ({ value: [`x${index}`], clock: { [`N${index}`]: 1 }, timestamp: index })),
  })),
  sizeCase('resolve_conflict', 3, 'replicas of a set', (replicas) => ({
    data_type: 'or_set',
    operations: setScript(200, replicas),
  })),
  sizeCase('review_solution', 5, 'nodes', (nodes) => ({
    problem: { problem_type: 'consensus', nodes },
    solution: { protocol: 'Raft', claims: [{ kind: 'loses_nothing' }, { kind: 'survives_failures', failures: 2 }] },
  })),
  leaderFailure('etcd'),
  leaderFailure('kafka', { acks: 'all', 'replication.factor': 3, 'min.insync.replicas': 2 }),
  leaderFailure('mongodb'),
  leaderFailure('patroni'),
  leaderFailure('redis-sentinel'),
  leaderFailure('zookeeper'),
  sizeCase('solve_problem', 5, 'nodes', (nodes) => ({ problem_type: 'consensus', nodes, failure_tolerance: 2 })),
  sizeCase('solve_problem', 3, 'Kafka brokers', (nodes) => ({
    problem_type: 'replication',
    system: 'kafka',
    consistency_requirement: 'strong',
    sites: inThreeSites(nodes),
  })),
  sizeCase('tune_timeouts', 5, 'etcd nodes', (nodes) => ({ system: 'etcd', nodes, rtt_ms: 30, rtt_p99_ms: 80 })),
];
