/** Well-formed output that covers only a part of a cluster must not confirm that a loss is safe. */
import { describe, expect, test } from 'vitest';
import { toolCaller } from '../testdata/tool-caller.ts';
import type { AuditReport } from './schema.ts';

const { resultOf, failureOf } = toolCaller<AuditReport>('audit_cluster');

async function expectAnswer(text: string, verdict: string, phrase: string, more: object = {}): Promise<void> {
  const report = await resultOf({ text, survive: ['node'], ...more });
  expect(report).toMatchObject({ verdict, summary: expect.stringContaining(phrase) });
  if (verdict !== 'unknown') return;
  expect(report.restart).toBeUndefined();
  expect(report.losses.map(({ outcome }) => outcome)).not.toContain('safe');
}

describe('Kafka', () => {
  const topics = (...names: readonly string[]): string =>
    names
      .map(
        (name) => `Topic: ${name} PartitionCount: 1 ReplicationFactor: 3 Configs: min.insync.replicas=2
  Topic: ${name} Partition: 0 Leader: 1 Replicas: 1,2,3 Isr: 1,2,3`,
      )
      .join('\n');
  const BOTH = topics('__consumer_offsets', 'a');
  const kcat = (partition: string): string =>
    ` 1 topics:\n  topic "a" with 1 partitions:\n    partition 0, ${partition}`;

  test.each([
    [topics('a'), 'unknown', 'lacks __consumer_offsets'],
    [topics('a'), 'unknown', 'covers only topic a'],
    [`a\n${topics('a')}`, 'unknown', 'lacks __consumer_offsets'],
    [`$ kafka-topics --list --topic a\na\n${topics('a')}`, 'unknown', 'lacks __consumer_offsets'],
    [topics('__consumer_offsets'), 'unknown', 'filtered by topic'],
    [`$ kafka-topics --describe --topic 'a|__.*'\n${BOTH}`, 'unknown', 'filtered by topic'],
    [`$ kafka-topics --describe | head -4\n${BOTH}`, 'unknown', 'shortened or filtered at text:1'],
    [`${BOTH}\n...`, 'unknown', 'shortened or filtered at text:5'],
    [`$ kafka-topics --list\n__consumer_offsets\na\nb\n${BOTH}`, 'unknown', 'also has b'],
    [BOTH, 'holds', 'any one node stops nothing in the 2 listed topics'],
    [`$ kafka-topics --list\na\n${topics('a')}`, 'holds', 'any one node is safe'],
    [`$ kubectl get pods | grep kafka\n${BOTH}`, 'holds', '(for the 3 listed nodes and the 2 listed partitions):'],
    ['NodeId\tLag\tStatus\n1\t0\tLeader\n2\t0\tFollower\n3\t0\tFollower', 'unknown', 'shows no partitions'],
    [kcat('leader 1, replicas: 1,2, isrs: 1,2'), 'unknown', 'kcat does not show min.insync.replicas'],
    [kcat('leader -1, replicas: 1,2, isrs: 2, Broker: Leader not available'), 'violated', '(for a-0, broker 2)'],
  ])('case %#', (text, verdict, phrase) => expectAnswer(text, verdict, phrase));

  test('an outage in filtered output is still reported, and a broker can be named by its alias', () =>
    expectAnswer(topics('a'), 'violated', 'stops writes to partition a-0', { down: ['broker-1', 'broker-2'] }));
});

describe('Elasticsearch', () => {
  const SHARDS =
    'logs 0 p STARTED 5 1kb 10.0.0.1 a\nlogs 0 r STARTED 5 1kb 10.0.0.2 b\nlogs 0 r STARTED 5 1kb 10.0.0.3 c';
  const health = (color: string, shards: number): string => `1700000000 10:00:00 c ${color} 3 3 ${shards} 1 0 0 0`;

  test.each([
    [SHARDS, 'holds', 'stops nothing in index logs'],
    [`${SHARDS}\n${health('green', 3)}`, 'holds', 'any one node stops nothing in the shards'],
    [`${SHARDS}\n${health('green', 6)}`, 'unknown', 'counts 6 active shards, but 3'],
    [`${SHARDS}\n${health('red', 3)}`, 'unknown', 'is red, but every listed primary'],
    [`GET _cat/shards/logs\n${SHARDS}`, 'unknown', 'names an index'],
    [health('yellow', 2), 'unknown', 'does not show which nodes hold the data'],
  ])('case %#', (text, verdict, phrase) => expectAnswer(text, verdict, phrase));
});

describe('Redis Cluster', () => {
  const shard = (slots: string, n: number): string => `M: m${n} 10.0.0.${n}:6379
   slots:[${slots}] (1 slots) master
S: s${n} 10.0.1.${n}:6379
   slots: (0 slots) slave
   replicates m${n}`;
  const CHECK = ['0-99],[200-299', '100-199', '300-16383'].map(shard).join('\n');

  test.each([
    [`${CHECK}\n[OK] All 16384 slots covered.`, 'holds', '6 nodes'],
    [CHECK, 'unknown', 'ends before the slot coverage'],
    [`${shard('0-99', 1)}\n[ERR] Not all 16384 slots are covered by nodes.`, 'violated', 'without a reachable master'],
  ])('--cluster check, case %#', (text, verdict, phrase) => expectAnswer(text, verdict, phrase));

  test('nodes.conf does not show availability', () =>
    expectAnswer('a 10.0.0.1:1@2 myself,master - 0 0 1 connected 0-16383\nvars currentEpoch 1', 'unknown', 'saved', {
      survive: undefined,
    }));
});

test.each([
  [[75, 75, 75, 75], 'holds', 'replication factor 3 (from Owns)'],
  [[75, 75, 75], 'unknown', 'Owns adds up to 225%'],
])('nodetool status with the ownership %j', (shares, verdict, phrase) => {
  const rows = shares.map(
    (share, n) => `UN 10.0.0.${n} 1 GiB 16 ${share}.0% 0000000${n}-0000-4000-8000-000000000000 r`,
  );
  return expectAnswer(['-- Address Load Tokens Owns (effective) Host ID Rack', ...rows].join('\n'), verdict, phrase);
});

test.each([
  ['Lag MB', 'up'],
  ['Tags', 'unknown'],
])('a Patroni standby with the column %s and a redacted host is %s', async (column, state) => {
  const text = `| Member | Host | Role | State | ${column} |\n| a | *** | Leader | running | |\n| b | *** | Replica | streaming | 0 |\n+---+`;
  expect((await resultOf({ text })).nodes[1]).toEqual({ name: 'b', role: 'replica', state });
});

test('two etcd leaders are a possible split brain, not a lost quorum', () => {
  const rows = [4, 4, 8, 8].map(
    (term, n) => `e${n}:2379, ${String(n + 1).repeat(16)}, 3.3.9, 9 MB, ${n % 2 === 0}, ${term}, 90`,
  );
  return expectAnswer(rows.join('\n'), 'unknown', 'split brain');
});

describe('a truncated member list proves no outage', () => {
  const member = (id: number, state: string): string => `{ _id: ${id}, name: "m${id}:1", stateStr: "${state}" },\n`;
  const etcd = (id: number): string =>
    `| ${id}abcdef012345678 | started | e${id} | http://e${id}:1 | http://e${id}:2 | false |\n`;

  test.each([
    ['MongoDB', `{ set: "a", members: [\n${member(0, 'DOWN')}${member(1, 'PRIMARY')}{ _id: 2, na`],
    ['etcd', `${etcd(1)}${etcd(2)}| 3`],
    ['Elasticsearch', 'a 0 p STARTED 1 1kb 10.0.0.1 x\na 0 r STARTED 1 1kb 10.0.0.2 y\na 1 p STARTED 1 1kb 10.0.0.1 x'],
    ['Redis Cluster', `${'a'.repeat(40)} 10.0.0.1:6379 myself,master - 0 0 1 connected 0-16383\n...`],
  ])('%s', (_, text) => expectAnswer(text, 'unknown', 'Cannot confirm availability now'));

  test('a failed Redis master is still an outage, but does not show that the majority is lost', async () => {
    const text = `${'a'.repeat(40)} 10.0.0.1:6379 master,fail - 0 0 1 disconnected 0-99\n...`;
    const { verdict, summary } = await resultOf({ text });
    expect([verdict, summary.includes('TAKEOVER')]).toEqual(['violated', false]);
  });
});

test.each([
  [2, { down: ['n1'] }, 'unknown'],
  [3, { down: ['n1'] }, 'holds'],
  [3, { down: ['n1', 'n2'] }, 'unknown'],
  [3, { failure_tolerance: 2 }, 'unknown'],
])('without _cat/nodes, %i Elasticsearch nodes and %j give %s', async (length, request, verdict) => {
  const copies = Array.from({ length }, (_, at) => `a 0 ${at === 0 ? 'p' : 'r'} STARTED 1 1kb 10.0.0.${at} n${at + 1}`);
  expect(await resultOf({ text: copies.join('\n'), ...request })).toMatchObject({
    verdict,
    summary: expect.stringContaining('Add _cat/nodes'),
  });
});

test.each([
  ['NAME READY STATUS\nshop-mongo-0 1/1 Running', /^Add the output of rs.status\(\) and rs.conf\(\) to .*-o wide/],
  ['NAME READY STATUS\nweb-0 1/1 Running', /^Add the output of the listed command/],
  ['{\n  "set" : "a",\n  "myState" : 2,', /^Pass the complete, unedited output of rs.status/],
])('the error for %j names the output to add', async (text, nextStep) => {
  expect((await failureOf({ text })).nextStep).toMatch(nextStep);
});

test('an etcd member that reports no leader does not complete a quorum', async () => {
  const text = `Failed to get the status of endpoint http://a:2379 (context deadline exceeded)
http://b:2379, 1abcdef012345678, 3.5.0, 1 MB, true, false, 3, 9, 9,
http://c:2379, 2abcdef012345678, 3.5.0, 1 MB, false, false, 3, 9, 9, etcdserver: no leader`;
  expect((await resultOf({ text })).verdict).toBe('unknown');
});
