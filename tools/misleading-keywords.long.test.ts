/** Inputs in which a keyword means something else than it does alone. */
import { expect, test } from 'vitest';
import { toolCaller } from './testdata/tool-caller.ts';

interface Report {
  readonly summary: string;
  readonly verdict?: string;
  readonly claims: readonly { readonly verdict: string }[];
}

const resultOf = (tool: string, input: object): Promise<Report> => toolCaller<Report>(tool).resultOf(input);

const LINEARIZABLE = { kind: 'linearizable' };
const SURVIVES_TWO = { kind: 'survives_failures', failures: 2 };

test.each<[string, object, string, object?]>([
  ['gossip without consensus', LINEARIZABLE, 'violated'],
  ['gossip, with Raft for membership', LINEARIZABLE, 'unknown'],
  ['semi-synchronous replication', LINEARIZABLE, 'unknown'],
  ['Raft with follower reads', LINEARIZABLE, 'unknown'],
  ['Raft with follower reads via ReadIndex', LINEARIZABLE, 'holds'],
  ['leaderless EPaxos', LINEARIZABLE, 'holds'],
  ['non-Byzantine Paxos', { kind: 'tolerates_byzantine' }, 'violated'],
  ['Raft', SURVIVES_TWO, 'violated', { quorum_size: 4 }],
  ['Raft', SURVIVES_TWO, 'holds', { zookeeper: { nodes: 3 }, nodes: 5 }],
  ['Raft', SURVIVES_TWO, 'holds', { nodes: '3-5' }],
])('review_solution: for "%s", the claim %j is %s', async (protocol, claim, verdict, configuration) => {
  const problem = { problem_type: 'replication', nodes: 5 };
  const { claims } = await resultOf('review_solution', {
    problem,
    solution: { protocol, claims: [claim], configuration },
  });
  expect(claims[0]?.verdict).toBe(verdict);
});

test.each<[string, object, string]>([
  ['mysql', { read_only: 'OFF', read_from: 'replica' }, 'any'],
  ['postgresql', { hot_standby: 'on', target_session_attrs: 'read-write' }, 'leader'],
  ['redis', { readFromMaster: false }, 'any'],
  ['redis', { readFromMaster: true }, 'leader'],
  ['mysql', { read_from: 'writer' }, 'leader'],
])('analyze_consistency: %s with %j reads from %s', async (system, settings, reads) => {
  expect((await resultOf('analyze_consistency', { system, settings })).summary).toContain(`means reads=${reads}.`);
});

test('analyze_consistency: the version in the settings selects the default write concern', async () => {
  const verdictOf = async (version: string) => {
    const settings = { version, readConcern: 'majority', causalConsistency: true };
    return (await resultOf('analyze_consistency', { system: 'mongodb', settings, required: ['read-your-writes'] }))
      .verdict;
  };
  expect([await verdictOf('4.4'), await verdictOf('7.0')]).toEqual(['violated', 'holds']);
});

test('replicas in several data centers are refused with both readings', async () => {
  const input = { system: 'cassandra', replicas: 6, settings: { datacenters: 2 } };
  expect((await toolCaller('analyze_consistency').failureOf(input)).nextStep).toMatch(/dc1:3,dc2:3.*dc1:6,dc2:6/);
});

test.each([
  [{ system: 'patroni', setting_ms: 100 }, { election_timeout_min_ms: 100 }],
  [{ system: 'cockroachdb', setting_ms: 5 }, { setting_ms: 5000 }],
])(
  'tune_timeouts: %j is read in the unit of the setting, and the other reading is a next call',
  async (input, other) => {
    expect((await toolCaller('tune_timeouts').resultOf(input)).next_calls).toContainEqual(
      expect.objectContaining({ arguments: expect.objectContaining(other) }),
    );
  },
);

test.each([
  ['KafkaJS 2.0', /^With kafka_murmur2/],
  ['KafkaJS 2.1.0', /^With kafka_murmur2/],
  ['KafkaJS 1.16', /^With kafkajs_legacy/],
  ['librdkafka 2.3', /^With librdkafka_consistent/],
  ['librdkafka fnv1a', /not modeled/],
  ['librdkafka round robin', /not modeled/],
])('plan_partitions: the partitioner of %s matches %s', async (system, summary) => {
  expect((await resultOf('plan_partitions', { system, partitions: 12, keys: ['a'] })).summary).toMatch(summary);
});
