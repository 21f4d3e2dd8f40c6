/** Compares failover times with those of the real products. README.md describes the measurements. */
import { expect, test } from 'vitest';
import { toolCaller } from '../testdata/tool-caller.ts';
import type { TimeoutReport } from './schema.ts';

const { resultOf } = toolCaller<TimeoutReport>('tune_timeouts');

const LOOPBACK = { rtt_ms: 0.1, fsync_p99_ms: 0.1 };
const relativeError = (actual: number, expected: number): number => Math.abs(actual / expected - 1);

test.each([
  ['etcd', 3, 1000, 1171],
  ['hashicorp-raft', 3, 1000, 2066],
  ['hashicorp-raft', 5, 1000, 1840],
  ['zookeeper syncLimit', 3, 10_000, 10_183],
  ['mongodb', 3, 10_000, 10_336],
  ['redis-sentinel', 3, 5000, 6303],
  ['redis-cluster', 6, 5000, 7887],
  ['redis-cluster', 6, 15_000, 20_396],
  ['patroni', 2, 30_000, 24_779],
  ['mysql-group-replication', 3, 0, 7020],
  ['mysql-group-replication', 3, 5000, 21_908],
  ['mysql-group-replication', 3, 20_000, 36_030],
  ['kafka-kraft', 3, 2000, 2059],
])(
  '%s with %i nodes and a timeout of %i ms has a median near the measured %i ms',
  async (system, nodes, ms, measuredMs) => {
    const { failover_ms: failover } = await resultOf({ ...LOOPBACK, system, nodes, setting_ms: ms });
    expect(relativeError(failover.p50, measuredMs)).toBeLessThan(0.13);
  },
);

test.each([
  ['consul', 3, 3005],
  ['hashicorp-raft', 3, 3071],
  ['hashicorp-raft', 5, 2915],
])('%s with %i nodes and no pre-vote has a median near the measured %i ms', async (system, nodes, measuredMs) => {
  const { summary, assumptions } = await resultOf({ ...LOOPBACK, system, nodes, setting_ms: 1000 });
  const [, median = ''] = /pre-vote, the median is ([\d,]+) ms/.exec([summary, ...assumptions].join(' ')) ?? [];
  expect(relativeError(Number(median.replace(',', '')), measuredMs)).toBeLessThan(0.13);
});

test('five servers of hashicorp/raft match the tail measured in virtual time, which has no scheduling delays', async () => {
  const report = await resultOf({ ...LOOPBACK, system: 'hashicorp-raft', nodes: 5 });
  expect(relativeError(report.failover_ms.p99, 2580)).toBeLessThan(0.05);
  expect(report.split_vote_rate).toBeLessThan(0.003);
});

test('votes split more often among five servers of hashicorp/raft than among three, unlike in standard Raft', async () => {
  const growth = async (system: string): Promise<number> => {
    const rateOf = async (nodes: number): Promise<number> =>
      (await resultOf({ system, nodes, rtt_ms: 10, setting_ms: 1000 })).split_vote_rate ?? Number.NaN;
    return (await rateOf(5)) / (await rateOf(3));
  };
  expect(await growth('hashicorp-raft')).toBeGreaterThan(1.5);
  expect(await growth('etcd')).toBeLessThan(1);
});

test('a failover that is not simulated gets a range instead of a 99th percentile', async () => {
  const { summary } = await resultOf({ system: 'patroni' });
  expect(summary).toContain('about 25,000 ms (20,000 to 30,000 ms), if no step is delayed or retried');
});

test('a stall that demotes a Patroni primary is blamed on retry_timeout, not on ttl', async () => {
  const call = { system: 'patroni', rtt_ms: 1, pause_ms: 20_000 };
  const summaryOf = async (retry_timeout: number): Promise<string> =>
    (await resultOf({ ...call, settings: { ttl: 300, loop_wait: 5, retry_timeout } })).summary;
  expect(await summaryOf(3)).toMatch(/^retry_timeout=3 is too short.*keep the timeout.*retry_timeout=21\b/);
  expect(await summaryOf(21)).not.toContain('too short');
});

test('a silent MongoDB primary stops writes for the measured 14 s, although the election takes 4 s', async () => {
  const { summary } = await resultOf({ system: 'mongodb', settings: { electionTimeoutMillis: 4000 } });
  expect(summary).toContain('majority writes stop for about 14,000 ms');
});
