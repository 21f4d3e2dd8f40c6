import { describe, expect, test } from 'vitest';
import type { Topic } from './configuration.ts';
import { decisiveSettings } from './decisive-settings.ts';
import { classOf } from './setting-classes.ts';
import { PRODUCTS_BY_LIST, readList } from './testdata/setting-lists.ts';

describe.each(Object.entries(PRODUCTS_BY_LIST))('the recorded settings of %s', (list, products) => {
  const listed = readList(list);

  test.each(products)('each has a class for %s', (id) => {
    const settings = Object.fromEntries(listed.map(({ name }) => [name, 'other']));
    expect(
      decisiveSettings(id, settings, [])
        .map(({ name }) => name)
        .join(' '),
    ).toBe('');
  });

  // Sentinel prints no default of a decisive setting.
  test.skipIf(list === 'redis-sentinel')('defaults.json has the defaults of the decisive ones', async () => {
    const defaults: Record<string, string> = {};
    for (const { name, value, release } of listed) {
      if (value === '' || !products.some((id) => classOf(id, name)?.rules.length)) continue;
      const key = name.replace(/^(?:settings|members\.0|postgresql\.parameters)\./, '');
      defaults[key in defaults ? `${key}@${/^\d+\.\d+/.exec(release)?.[0]}` : key] = value;
    }
    await expect(`${JSON.stringify(defaults, undefined, 2)}\n`).toMatchFileSnapshot(`${list}/defaults.json`);
  });
});

test.each<[string, string, string, Topic[]]>([
  ['kafka', 'KAFKA_CONTROLLED_SHUTDOWN_ENABLE', 'false', ['planned failover']],
  ['kafka', 'controlled.shutdown.enable', 'TRUE', []],
  ['kafka', 'replica.lag.time.max.ms', '10000', ['timing']],
  ['kafka', 'replica.lag.time.max.ms', '30s', []],
  ['mongodb', 'setParameter.enableElectionHandoff', 'false', ['planned failover']],
  ['mongodb', 'force', 'true', ['planned failover']],
  ['mongodb', 'secondaryCatchUpPeriodSecs', '0', ['planned failover']],
  ['mongodb', 'settings.electionTimeoutMillis', '2000', ['timing']],
  ['redis-sentinel', 'shutdown-timeout', '0', ['planned failover']],
  ['redis-sentinel', 'shutdown-timeout', '10', []],
  ['patroni', 'postgresql.parameters.wal_sender_timeout', '60000', []],
  ['patroni', 'postgresql.parameters.wal_sender_timeout', "'1min'", []],
  ['patroni', 'postgresql.parameters.wal_sender_timeout', '60', ['timing']],
  ['cassandra', 'read_request_timeout_in_ms', '5000', []],
  ['cassandra', 'read_request_timeout', '5s', []],
  ['etcd', 'ETCD_ELECTION_TIMEOUT', '5000', ['timing']],
  ['etcd', 'snapshot-count', '5', []],
  ['tikv', 'raftstore.raft-election-timeout-ticks', '10', []],
])('in %s, %s=%s decides %j', (id, name, value, expected) => {
  const topics: Topic[] = ['availability', 'roles', 'durability', 'reads', 'timing', 'planned failover'];
  expect(topics.filter((topic) => decisiveSettings(id, { [name]: value }, [topic]).length > 0)).toEqual(expected);
});

test('a default is that of the release', () => {
  const isDecisive = (value: boolean, release?: string): boolean =>
    decisiveSettings('etcd', { 'pre-vote': value }, ['timing'], release).length > 0;
  expect([isDecisive(true), isDecisive(false), isDecisive(true, '3.4'), isDecisive(false, '3.4.16')]).toEqual([
    false,
    true,
    true,
    false,
  ]);
});
