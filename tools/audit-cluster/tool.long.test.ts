import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { toolCaller } from '../testdata/tool-caller.ts';
import type { AuditReport } from './schema.ts';

const { resultOf, failureOf, outcomeOf } = toolCaller<AuditReport>('audit_cluster');

const sample = (...names: readonly string[]): string =>
  names.map((name) => readFileSync(new URL(`../../examples/status/${name}`, import.meta.url), 'utf8')).join('\n');

const KAFKA = `$ kafka-topics --list\n${sample('kafka/topic-list.txt', 'kafka/topics.txt')}`;
const REDIS = sample('redis/cluster-nodes.txt');
const ETCD = sample('etcd/member-list.txt', 'etcd/endpoint-status.txt');
const MONGODB = sample('mongodb/status.txt', 'mongodb/conf.txt');
const ELASTICSEARCH = sample('elasticsearch/shards.txt', 'elasticsearch/nodes.txt');

/** The outcome of each loss of one kind, by name. */
async function lossesOf(input: object, kind = 'node'): Promise<Record<string, string>> {
  const { losses } = await resultOf(input);
  return Object.fromEntries(losses.filter((loss) => loss.kind === kind).map(({ name, outcome }) => [name, outcome]));
}

const outcomeIfDown = async (text: string, down: readonly string[], settings?: object): Promise<string | undefined> =>
  (await resultOf({ text, down, settings })).if_down?.outcome;

describe('Kafka', () => {
  const topic = (configs: string, ...partitions: readonly string[]): string =>
    [
      '$ kafka-topics --list\nt',
      `Topic:t\tPartitionCount:${partitions.length}\tReplicationFactor:3\tConfigs:${configs}`,
      ...partitions.map((fields, number) => `\tTopic: t\tPartition: ${number}\t${fields}`),
    ].join('\n');

  test('finds the rack that holds two replicas of a partition', async () => {
    const input = { text: `${KAFKA}\n${sample('kafka/racks.csv')}`, survive: ['zone', 'node'] };
    expect(await lossesOf(input, 'zone')).toEqual({ a: 'stops_writes', b: 'safe', c: 'safe' });
    expect((await resultOf(input)).checks).toMatchObject({
      survives_zone_loss: 'violated',
      survives_node_loss: 'holds',
    });
  });

  test.each<[string, string, object, string[]]>([
    ['min.insync.replicas=2', 'Isr: 1,2', {}, ['stops_writes', 'stops_writes', 'safe']],
    ['', 'Isr: 1,2', {}, ['safe', 'safe', 'safe']],
    ['', 'Isr: 1,2', { min_insync_replicas: 2, acks: -1 }, ['stops_writes', 'stops_writes', 'safe']],
    ['min.insync.replicas=2', 'Isr: 1,2', { acks: 1 }, ['stops_reads', 'stops_reads', 'safe']],
    ['min.insync.replicas=2', 'Isr: 1,2', { acks: 1, version: '3.6' }, ['may_lose_writes', 'safe', 'safe']],
    ['', 'Isr: 1\tElr: N/A\tLastKnownElr: N/A', {}, ['loses_data', 'safe', 'safe']],
    ['min.insync.replicas=5', 'Isr: 1,2,3', {}, ['stops_writes', 'stops_writes', 'stops_writes']],
  ])('with "%s", %s and %j', async (configs, isr, settings, expected) => {
    const text = topic(configs, `Leader: 1\tReplicas: 1,2,3\t${isr}`);
    expect(Object.values(await lossesOf({ text, settings }))).toEqual(expected);
  });

  test('the summary says that older brokers reject writes if min.insync.replicas exceeds the factor', async () => {
    const text = topic('min.insync.replicas=2', 'Leader: 1\tReplicas: 1\tIsr: 1');
    expect((await resultOf({ text })).summary).toContain('brokers before Kafka 3.7 reject');
    expect((await resultOf({ text, settings: { acks: 1 } })).summary).not.toContain('before Kafka 3.7');
  });

  test.each(['none', '-1'])('a partition with leader %s is offline, although it lists an ISR', async (leader) => {
    const { verdict, now } = await resultOf({ text: topic('', `Leader: ${leader}\tReplicas: 1,2,3\tIsr: 1`) });
    expect([verdict, now.unreadable]).toEqual(['violated', 1]);
  });

  test('counts controllers and reads racks from the brokers', async () => {
    const text = [
      topic('', 'Leader: 1\tReplicas: 1,2,3\tIsr: 1,2,3'),
      ...[1, 2, 3].map(
        (id) => `k${id}:9092 (id: ${id} rack: ${id < 3 ? 'a' : 'b'}) -> (\n\tProduce(0): 0 to 9 [usable: 9],\n)`,
      ),
      'NodeId\tLogEndOffset\tLag\tLastFetchTimestamp\tLastCaughtUpTimestamp\tStatus',
      ...[1, 2, 3].map((id) => `${id}\t90\t0\t1766000000000\t1766000000000\t${id === 1 ? 'Leader' : 'Follower'}`),
    ].join('\n');
    expect(await lossesOf({ text }, 'zone')).toEqual({ a: 'stops_reads', b: 'safe' });
    expect(await resultOf({ text })).toMatchObject({ unread: [], restart: { batch_count: 3 } });
  });

  test('never calls a broker safe that the output does not mention, nor a zone while a broker has none', async () => {
    const zones = { 1: 'a', 2: 'b', 3: 'c', 4: 'd', 5: 'b', 6: 'c' };
    const extra = { text: KAFKA, zones: { ...zones, 7: 'd' }, survive: ['zone'] };
    expect([(await lossesOf(extra))['7'], (await lossesOf(extra, 'zone')).d]).toEqual(['unknown', 'unknown']);
    const verdicts = [zones, extra.zones, { ...zones, 4: undefined }, {}].map(
      async (each) => (await resultOf({ ...extra, zones: JSON.parse(JSON.stringify(each)) })).verdict,
    );
    expect(await Promise.all(verdicts)).toEqual(['holds', 'unknown', 'unknown', 'unknown']);
  });
});

describe('Redis Cluster', () => {
  test('two masters on one host break the quorum, and masters restart last, one at a time', async () => {
    expect(await lossesOf({ text: REDIS }, 'host')).toEqual({
      '10.0.0.1': 'stops_reads',
      '10.0.0.2': 'may_lose_writes',
      '10.0.0.3': 'safe',
    });
    expect((await resultOf({ text: REDIS })).restart?.batches.map(({ length }) => length)).toEqual([3, 1, 1, 1]);
  });

  test('masters without slots do not vote', async () => {
    const empty = [1, 2].map((id) => `${String(id).repeat(40)} 10.0.0.9:700${id}@1700${id} master - 0 0 0 connected\n`);
    expect(await outcomeIfDown(REDIS + empty.join(''), ['10.0.0.1'])).toBe('stops_reads');
  });

  test('a failed master that still owns slots is an outage', async () => {
    const { verdict, at_risk: atRisk } = await resultOf({ text: REDIS.replace(' master -', ' master,fail -') });
    expect([verdict, atRisk[0]]).toEqual(['violated', { group: 'slots 5461-10922', risk: 'unreadable' }]);
  });

  test.each([
    ['yes', 3],
    ['no', 1],
  ])('with cluster-require-full-coverage %s, a failed master stops %i shards', async (coverage, stopped) => {
    const settings = { 'cluster-require-full-coverage': coverage };
    const { now, summary } = await resultOf({ text: REDIS.replace(' master -', ' master,fail -'), settings });
    expect([now.unreadable, now.unwritable]).toEqual([stopped, stopped]);
    expect(summary.includes('CLUSTERDOWN')).toBe(coverage === 'yes');
  });

  test('no_write_loss rejects the loss of a master', async () => {
    const input = { text: REDIS, survive: ['node'] };
    expect([(await resultOf(input)).verdict, (await resultOf({ ...input, no_write_loss: true })).verdict]).toEqual([
      'holds',
      'violated',
    ]);
  });
});

describe('etcd', () => {
  const ids = ['a', 'b', 'c'].map((digit) => digit.repeat(16));
  const members = ids.map((id, at) => `${id}, started, e${at}, http://h${at}:2380, http://h${at}:2379`).join('\n');
  const statuses = (columns: (at: number) => string, count = 3): string =>
    ids
      .slice(0, count)
      .map((id, at) => `http://h${at}:2379, ${id}, ${columns(at)}`)
      .join('\n');

  test('joins members, pods and Kubernetes nodes', async () => {
    const text = ETCD + sample('etcd/pods.txt', 'etcd/nodes.txt');
    expect(await lossesOf({ text }, 'zone')).toEqual({ 'eu-1a': 'stops_reads', 'eu-1b': 'safe' });
    const custom = `${ETCD}NAME   NODE\netcd-0 w1\netcd-1 w1\netcd-2 w2\n`;
    expect(await lossesOf({ text: custom }, 'host')).toEqual({ w1: 'stops_reads', w2: 'safe' });
    expect(await outcomeIfDown(text, ['worker-2'])).toBe('safe');
    expect(await outcomeIfDown(text.replace('1/1', '0/1'), ['worker-2'])).toBe('unknown');
  });

  test.each<[string, string, string[]]>([
    ['3.3 columns', statuses((at) => `3.3.25, 20 kB, ${at === 0}, 4, 90`), ['safe', 'safe', 'safe']],
    [
      '3.6 columns',
      statuses((at) => `3.6.4, 3.6.0, 20 kB, 16 kB, 20%, 2.1 GB, ${at === 0}, false, 4, 90, 90, , , false`),
      ['safe', 'safe', 'safe'],
    ],
    [
      'a lagging member',
      statuses((at) => `3.5.1, 2 MB, ${at === 0}, false, 4, ${at === 2 ? '9, 9' : '90000, 90000'}, `),
      ['stops_reads', 'stops_reads', 'safe'],
    ],
    [
      'a member without status',
      statuses((at) => `3.3.25, 20 kB, ${at === 0}, 4, 90`, 2),
      ['unknown', 'unknown', 'unknown'],
    ],
    [
      'a failed endpoint',
      `Failed to get the status of endpoint http://h2:2379 (context deadline exceeded)\n${statuses((at) => `3.3.25, 20 kB, ${at === 0}, 4, 90`, 2)}`,
      ['stops_reads', 'stops_reads'],
    ],
  ])('%s', async (_, status, expected) => {
    expect(Object.values(await lossesOf({ text: `${members}\n${status}` }))).toEqual(expected);
  });

  test('a learner has no vote, and NOSPACE stops writes', async () => {
    expect(await outcomeIfDown(ETCD.replace('2379, false', '2379, true'), ['etcd-2'])).toBe('stops_reads');
    const text = `${members}\n${statuses((at) => `3.5.1, 2 GB, ${at === 0}, false, 4, 9, 9, memberID:1 alarm:NOSPACE`)}`;
    expect((await resultOf({ text })).now).toMatchObject({ unreadable: 0, unwritable: 1 });
    const wrapped = ETCD.replace(/(90412.*\n)/, `$1${'|  '.repeat(10)}alarm:NOSPACE |\n`);
    expect(await resultOf({ text: wrapped })).toMatchObject({ now: { unwritable: 1 }, unread: [] });
  });

  test('JSON keeps 64-bit ids, so that it joins with the hexadecimal member list', async () => {
    const items = ids.map(
      (id, at) =>
        `{"Endpoint":"h${at}:2379","Status":{"header":{"member_id":${BigInt(`0x${id}`)}},"leader":${BigInt(`0x${ids[1]}`)},"raftIndex":9,"raftTerm":2}}`,
    );
    const { nodes } = await resultOf({ text: `${members}\n[${items.join(',')}]` });
    expect(nodes.map(({ role, state }) => `${role} ${state}`)).toEqual(['voter up', 'leader up', 'voter up']);
  });

  test('one endpoint does not show the cluster', async () => {
    expect((await resultOf({ text: statuses(() => '3.3.25, 20 kB, true, 4, 90', 1) })).verdict).toBe('unknown');
  });
});

describe('Patroni', () => {
  const list = (...roles: readonly string[]): string =>
    ['Cluster\tMember\tHost\tRole\tState\tTL\tReceive LSN\tLag\tReplay LSN\tLag\tTags']
      .concat(
        roles.map(
          (role, at) =>
            `c\tp${at}\th${at}\t${role.replace('!', '')}\t${at === 0 ? 'running' : 'streaming'}\t2\t0/1\t0\t0/1\t9\t${role.endsWith('!') ? 'nofailover: true' : ''}`,
        ),
      )
      .join('\n');

  test.each<[string[], string[], object, string]>([
    [['Leader', 'Replica'], ['p0'], {}, 'may_lose_writes'],
    [['Leader', 'Replica!'], ['p0'], {}, 'stops_reads'],
    [['Leader', 'Replica'], ['p0'], { synchronous_mode: true }, 'stops_reads'],
    [['Standby Leader', 'Replica'], ['p0'], { synchronous_mode: true }, 'safe'],
    [['Standby Leader', 'Sync Standby'], ['p1'], { synchronous_mode_strict: true }, 'safe'],
    [['Standby Leader', 'Replica!'], ['p0'], {}, 'stops_reads'],
    [['Leader', 'Sync Standby', 'Replica'], ['p0'], {}, 'safe'],
    [['Leader', 'Sync Standby', 'Replica'], ['p0', 'p1'], {}, 'stops_reads'],
    [['Leader', 'Sync Standby'], ['p1'], {}, 'safe'],
    [['Leader', 'Sync Standby'], ['p1'], { synchronous_mode_strict: true }, 'stops_writes'],
    [['Leader', 'Quorum Standby', 'Quorum Standby'], ['p0', 'p1'], {}, 'stops_reads'],
    [['Leader', 'Sync Standby'], ['p1'], { synchronous_mode: false }, 'unknown'],
  ])('%j without %j, with %j: %s', async (roles, down, settings, expected) => {
    expect(await outcomeIfDown(list(...roles), down, settings)).toBe(expected);
  });

  test('a standby cluster has no primary and no synchronous standby', async () => {
    const { summary } = await resultOf({
      text: list('Standby Leader', 'Replica'),
      settings: { synchronous_mode: true },
    });
    expect(summary).toMatch(/does not restrict automatic failover/);
    expect(summary).not.toMatch(/none is promoted|primary/);
  });

  test('maximum_lag_on_failover in the configuration decides whether a lagging replica counts', async () => {
    const text = sample('patroni/list.txt');
    expect(await outcomeIfDown(text, ['pg1'])).toBe('loses_data');
    expect(await outcomeIfDown(`${text}maximum_lag_on_failover: 1073741824`, ['pg1'])).toBe('may_lose_writes');
    const conflict = await failureOf({ text: `${text}synchronous_mode: on\nsynchronous_mode: false` });
    expect(conflict.code).toBe('input/conflict');
  });
});

describe('MongoDB', () => {
  test.each<[object, string[]]>([
    [{ w: 'majority' }, ['stops_writes', 'stops_writes', 'safe']],
    [{}, ['may_lose_writes', 'safe', 'safe']],
  ])('primary, secondary and arbiter with %j', async (settings, expected) => {
    expect(Object.values(await lossesOf({ text: MONGODB, settings }))).toEqual(expected);
  });

  test('a secondary with priority 0, or far behind, does not take over', async () => {
    const unelectable = MONGODB.replace(/(db2:27017.*priority:) 1/, '$1 0');
    const lagging = MONGODB.replace(/(SECONDARY[^Z]*T)19/, (_, start) => `${start}18`);
    expect(await outcomeIfDown(unelectable, ['db1:27017'])).toBe('stops_reads');
    expect(await outcomeIfDown(lagging, ['db1:27017'])).toBe('loses_data');
  });

  test('reads the legacy shell', async () => {
    const legacy = MONGODB.replaceAll(/(\w+): /g, '"$1" : ')
      .replaceAll("'", '"')
      .replaceAll(/Timestamp\(.*?\)/g, 'Timestamp(1, 1)');
    expect(await lossesOf({ text: `shop:PRIMARY> rs.status()\n${legacy}` })).toEqual(await lossesOf({ text: MONGODB }));
  });
});

test('Elasticsearch: a shard with an unassigned replica depends on one node, and two nodes hold the master quorum', async () => {
  expect(await lossesOf({ text: ELASTICSEARCH })).toEqual({ 'es-1': 'safe', 'es-2': 'safe', 'es-3': 'loses_data' });
  const moving = ELASTICSEARCH.replace('UNASSIGNED', 'RELOCATING 1 2mb 10.0.2.1 es-1 -> 10.0.2.2 x7Yq es-2');
  expect([await outcomeIfDown(moving, ['es-3']), await outcomeIfDown(moving, ['es-2', 'es-3'])]).toEqual([
    'safe',
    'stops_writes',
  ]);
});

describe('bad input', () => {
  test.each<[string, string, string]>([
    ['Kafka', KAFKA.slice(KAFKA.indexOf('Topic: payments')).replace('Isr: 1,4,2', 'Isr: 1,4'), ''],
    ['Redis Cluster', REDIS.replace(' slave ', ' slave,fail '), ''],
    [
      'etcd',
      sample('etcd/endpoint-status.txt').replace(/(.*)90412 +\| 90412/s, (_, start) => `${start}12 | 12`),
      sample('etcd/member-list.txt'),
    ],
    ['Patroni', sample('patroni/list.txt'), ''],
    ['MongoDB', sample('mongodb/status.txt').replace('SECONDARY', 'RECOVERING'), ''],
  ])('%s: no truncation turns an unsafe loss into a safe one', async (_, text, before) => {
    const whole = await lossesOf({ text: before + text });
    const unsafe = Object.keys(whole).filter((name) => !['safe', 'may_lose_writes'].includes(whole[name] ?? ''));
    expect(unsafe).not.toEqual([]);
    for (let length = 1; length < text.length; length += 7) {
      const outcome = await outcomeOf({ text: before + text.slice(0, length), survive: ['node'] });
      if (!outcome.ok) expect(outcome.failure.code).toBe('input/unparsable');
      const { losses = [], verdict } = (outcome.ok ? outcome.value : {}) as Partial<AuditReport>;
      const calledSafe = losses.filter(
        ({ name, outcome: each }) => unsafe.includes(name) && ['safe', 'may_lose_writes'].includes(each),
      );
      expect([length, calledSafe, verdict === 'holds']).toEqual([length, [], false]);
    }
  });

  test('mixed text is audited, and the rest is listed', async () => {
    const { nodes, unread } = await resultOf({
      text: `Our cluster:\n\n${ETCD}\nand\n${sample('patroni/list.txt')}`.replaceAll('\n', '\r\n'),
    });
    expect([nodes[0]?.name, nodes[3]?.name, unread]).toEqual(['etcd/etcd-0', 'patroni/pg1', ['text:1', 'text:15']]);
  });

  test('two captures that disagree make every loss unknown', async () => {
    const losses = await lossesOf({ text: KAFKA.replace('Isr: 1,2,3', 'Isr: 1,2') + KAFKA });
    expect(new Set(Object.values(losses))).toEqual(new Set(['unknown']));
  });

  test.each<[object, string]>([
    [{}, 'input/missing'],
    [{ text: sample('etcd/pods.txt') }, 'input/unparsable'],
    [{ text: KAFKA, down: [9] }, 'input/invalid'],
    [{ text: KAFKA, settings: { 'min.insync.replica': 2 } }, 'input/invalid'],
    [{ text: sample('kafka/topics.txt', 'kafka/racks.csv'), zones: { 1: 'b' } }, 'input/conflict'],
  ])('case %# fails', async (input, code) => {
    expect((await failureOf(input)).code).toBe(code);
  });
});

test.each([KAFKA, REDIS, ETCD, MONGODB, ELASTICSEARCH, sample('patroni/list.txt'), sample('etcd/pods.txt')])(
  'interpret_logs points to audit_cluster for sample %#',
  async (text) => {
    expect((await toolCaller('interpret_logs').failureOf({ logs: [{ text }] })).nextStep).toContain('audit_cluster');
  },
);

test('etcd members without a name have not started, and count toward the quorum', async () => {
  const text = ['a', 'b', '', '']
    .map((name, at) => `845887864a948ab${at}: name=${name} peerURLs=http://10.0.0.${at}:2380 clientURLs=`)
    .join('\n');
  const { verdict, summary } = await resultOf({ text });
  expect(verdict).toBe('violated');
  expect(summary).toContain('2 unstarted members');
  expect((await resultOf({ text: text.replaceAll('name= ', 'name=c ') })).summary).not.toContain('no risk');
});

test('survival is not confirmed with a setting that is not modeled', async () => {
  const input = { text: ETCD, survive: ['node'] };
  expect((await resultOf(input)).verdict).toBe('holds');
  expect((await resultOf({ ...input, settings: { 'force-new-cluster': true } })).verdict).toBe('unknown');
});

test('reads Redis node ids that were replaced with labels', async () => {
  const text = [
    'A 10.0.0.1:6379@16379 master,fail - 5 4 2 disconnected 0-16383',
    'A-replica 10.0.0.2:6379@16379 myself,slave A 0 9 2 connected',
    'B 10.0.0.3:6379@16379 master - 0 9 0 connected',
  ].join('\n');
  const { verdict, summary } = await resultOf({ text });
  expect(verdict).toBe('violated');
  expect(summary).toContain('masters without slots do not vote');
});

test('a restart plan for Redis includes the switchover, and is withheld without persistence', async () => {
  expect((await resultOf({ text: REDIS })).restart?.before_leader).toContain('CLUSTER FAILOVER');
  const { restart, summary } = await resultOf({ text: REDIS, settings: { save: '', appendonly: 'no' } });
  expect(restart).toBeUndefined();
  expect(summary).toContain('a restart can lose data');
  expect(summary).not.toContain('not used');
});
