import { expect, test } from 'vitest';
import type { Rendered } from '../../src/kernel/render-answer.ts';
import { readPage } from '../../src/render/diagrams/testdata/read-picture.ts';
import { toolCaller } from '../testdata/tool-caller.ts';
import type { SimulationReport } from './schema.ts';

const { resultOf } = toolCaller<Rendered<SimulationReport>>('run_simulation', { form: 'whole' });

const fault = (kind: string, node: string, seconds: number, more = {}) => ({
  kind,
  nodes: [node],
  at_ms: 2000,
  until_ms: 2000 + 1000 * seconds,
  ...more,
});
const simulate = (system: string, settings: object, ...faults: object[]) =>
  resultOf({ system, nodes: 3, runs: 1, settings, faults });
const PATRONI = { ttl: 30, loop_wait: 2, retry_timeout: 5, dcs: 'external' };
const SYNCHRONOUS = { ...PATRONI, synchronous_mode: true };
const SENTINEL = { 'down-after-milliseconds': 5000 };
const DCS_LOST = fault('partition', 'leader', 15, { from: ['store'] });

test.each([
  ['patroni', PATRONI, DCS_LOST, /for 9\.\d s.*demotes itself after about 6 s.*Enable failsafe_mode/],
  ['patroni', { ...PATRONI, ttl: 60, retry_timeout: 25 }, DCS_LOST, /keeps accepting writes with the same leader/],
  ['patroni', { ...PATRONI, failsafe_mode: 'on' }, { ...DCS_LOST, until_ms: 50_000 }, /with the same leader/],
  ['patroni', { ...SYNCHRONOUS, failsafe_mode: true }, fault('partition', 'leader', 40), /last renewal.*ttl \(30 s\)/],
  [
    'patroni',
    { ...PATRONI, synchronous_mode: 'quorum' },
    DCS_LOST,
    /may or may not stop writes.*retry_timeout demotes the primary/,
  ],
  ['patroni', PATRONI, fault('crash', 'store', 20), /model of Patroni.*demotes itself.*failsafe_mode/],
  ['patroni', SYNCHRONOUS, fault('partition', 'n3', 40), /keeps accepting writes/],
  [
    'patroni',
    { ...SYNCHRONOUS, wal_sender_timeout: '10s' },
    fault('partition', 'n2', 40),
    /for 11 s.*synchronous standby/,
  ],
  ['redis-sentinel', SENTINEL, fault('crash', 'leader', 2), /loses all data.*use appendonly=yes/],
  ['redis-sentinel', { ...SENTINEL, appendonly: 'yes' }, fault('crash', 'leader', 2), /loses no acknowledged write/],
  ['redis-sentinel', SENTINEL, fault('partition', 'leader', 12), /loses about 20 s.*min-replicas-to-write/],
  [
    'redis-sentinel',
    { ...SENTINEL, 'min-replicas-to-write': 1, 'min-replicas-max-lag': '3s' },
    fault('partition', 'leader', 12),
    /loses about [23](\.\d)? s/,
  ],
  ['redis-sentinel', { ...SENTINEL, quorum: 3 }, fault('pause', 'leader', 20), /for 20 s.*too few/],
  ['redis-sentinel', { ...SENTINEL, quorum: 3, sentinels: 5 }, fault('pause', 'leader', 20), /for [5-7](\.\d)? s/],
  ['kafka', { acks: 1 }, fault('crash', 'leader', 20), /loses acknowledged writes.*use acks=all/],
  ['kafka', {}, fault('crash', 'leader', 1), /for (7|8|9|10)\b.*broker\.session\.timeout\.ms \(9 s\)/],
  ['etcd', { version: '3.4.15' }, fault('partition', 'follower', 8), /deposes the leader.*pre-vote=true/],
  ['etcd', {}, fault('pause', 'leader', 0.7), /the fault ends after 0\.7 s, before any failover/],
  ['kafka', {}, fault('pause', 'follower', 0.01), /keeps accepting writes \(no outage/],
  ['zookeeper', {}, fault('crash', 'leader', 20), /for 0\.\d+ s.*fails silently.*\(10 s\)/],
])('the summary for %s with %j and %j gives the outcome and the remedy', async (system, settings, each, text) => {
  const { summary } = await simulate(system, settings, each);
  expect(summary).toMatch(text);
});

test.each([
  ['consul', {}, [fault('crash', 'leader', 30)]],
  ['etcd', {}, [fault('partition', 'leader', 8, { direction: 'outbound' })]],
  ['etcd', {}, [fault('pause', 'n1', 8), fault('pause', 'n2', 8)]],
  ['kafka', {}, [fault('partition', 'leader', 20, { from: ['controller'] })]],
  ['etcd', { timers: 'paper' }, [fault('crash', 'leader', 8)]],
  ['kafka', { 'process.roles': 'broker,controller' }, [fault('crash', 'leader', 20)]],
])('%s with %j and %j is not calibrated, and gets no time', async (system, settings, faults) => {
  const { summary, outages, calibrated_on: release } = await simulate(system, settings, ...faults);
  expect([release, outages?.some((outage) => 'length_s' in outage)]).toEqual([undefined, false]);
  expect(summary).not.toMatch(/\d s\b|took|%/);
});

test('a loss is followed by its own cause, and the outage’s cause has its own sentence', async () => {
  const { summary } = await simulate('kafka', { acks: 1 }, fault('crash', 'leader', 20));
  expect(summary).toMatch(
    /loses acknowledged writes in 1 of 1 run\. The cause of the loss is that the leader acknowledges.*outage is that the controller waits/,
  );
});

test.each([{ synchronous_mode: 'quorum' }, { synchronous_mode: true, promote: 'most_advanced' }])(
  'Patroni with %j claims nothing about availability in a partition',
  async (settings) => {
    const { verdict, metrics, outages } = await simulate('patroni', { ...PATRONI, ...settings }, DCS_LOST);
    expect([verdict, outages]).toEqual(['unknown', undefined]);
    expect([metrics.availability, metrics.lost_writes?.count]).toEqual([undefined, 0]);
  },
);

test('each fault has its own outage, the worst comes first, and the page draws them', async () => {
  const faults = [fault('pause', 'leader', 0.5), fault('crash', 'leader', 7, { at_ms: 5000 })];
  const report = await resultOf({ system: 'etcd', nodes: 3, runs: 3, faults, include: ['page_html'] });
  expect(report).toMatchObject({
    calibrated_on: 'etcd 3.4',
    outages: [
      { trigger: 'crash', node: 'n1', start_s: expect.closeTo(5, 1), leader_lost: true, lost_writes: 0 },
      { trigger: 'pause', length_s: expect.closeTo(0.5, 1), leader_after: 'n1', leader_lost: false, share_of_runs: 1 },
    ],
  });
  expect(readPage(report.page_html ?? '').outages.map(({ label }) => label)).toEqual([
    expect.stringContaining('n1 crashes'),
    expect.stringContaining('n1 pauses'),
  ]);
});

test('after a cut link, the failover time starts when the leader steps down', async () => {
  const { metrics } = await simulate('etcd', { 'pre-vote': false }, fault('partition', 'leader', 15, { from: ['n2'] }));
  expect(metrics.failover_ms?.max).toBeLessThan(10_000);
});

test.each([{}, { synchronous_mode_strict: true, synchronous_node_count: 2, failsafe_mode: true }])(
  'synchronous Patroni with %j loses no write under random faults, and recovers',
  async (settings) => {
    expect((await resultOf({ system: 'patroni', runs: 8, settings: { ...SYNCHRONOUS, ...settings } })).verdict).toBe(
      'holds',
    );
  },
);

test('a Patroni failover takes from ttl - loop_wait to ttl', async () => {
  const settings = { ttl: 60, loop_wait: 40, retry_timeout: 10, synchronous_mode: true };
  const { outages = [] } = await resultOf({ system: 'patroni', settings, scenario: 'leader-lost', runs: 8 });
  expect(outages[0]?.min_length_s).toBeLessThan(26);
  expect(outages[0]?.max_length_s).toBeGreaterThan(54);
});

test.each([
  [50, /^There is no verdict\. When the leader is killed, etcd with 3 nodes stops writes for 1/],
  [600, /^The simulation stopped early.*raise time_limit_ms/],
])('with a clock that advances %i ms per reading, the time limit does not hide the outage', async (stepMs, text) => {
  let nowMs = 0;
  const slow = toolCaller<Rendered<SimulationReport>>('run_simulation', { nowMs: () => (nowMs += stepMs) });
  const report = await slow.resultOf({ system: 'etcd', nodes: 3, scenario: 'leader-lost', time_limit_ms: 1500 });
  expect(report).toMatchObject({ verdict: 'unknown', summary: expect.stringMatching(text) });
});

test('a calibrated product states how the simulation differs from it', async () => {
  const { assumptions } = await simulate('mongodb', {}, fault('crash', 'follower', 1));
  expect(assumptions).toContainEqual(expect.stringMatching(/^The simulation differs from MongoDB: the primary serves/));
});
