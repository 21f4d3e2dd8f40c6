/** A request with two readings gets a verdict only if they agree. */
import { expect, test } from 'vitest';
import { toolCaller } from '../testdata/tool-caller.ts';
import type { QuorumReport } from './schema.ts';

const { resultOf } = toolCaller<QuorumReport>('analyze_quorum');

const roles = (...names: readonly string[]) => names.map((role, index) => ({ id: `n${index + 1}`, role }));
const ONE_SENTINEL = { system: 'redis-sentinel', nodes: roles('master', 'replica', 'sentinel'), survive: ['node'] };
const ONE_ETCD = { system: 'patroni', nodes: roles('leader', 'replica', 'etcd'), survive: ['node'] };
const COUNTED = { quorum: 1, sentinels: 1 };
const ARBITER = { system: 'mongodb', node_count: 4, settings: { arbiters: 1, w: 1 } };
const ZONES = { system: 'etcd', node_count: 5, down: ['a'] };
const CASSANDRA = { system: 'cassandra', settings: { rf: 3, cl: 'LOCAL_QUORUM' }, survive: ['node'] };
const AUTOPILOT = { cleanup_dead_servers: true, min_quorum: 3, dead_server_last_contact_threshold: '24h' };
const SHARED_DOMAIN = { 'server.1': 'a.zk:1:2', 'server.2': 'b.zk:1:2', 'server.3': 'c.zk:1:2:observer' };

test.each<[object, string, RegExp]>([
  [{ ...ONE_SENTINEL, settings: COUNTED, no_write_loss: true }, 'violated', /1 of 1 Sentinel/],
  [{ ...ONE_SENTINEL, settings: COUNTED, survive: [], down: ['n1', 'n3'] }, 'violated', /Too few Sentinels/],
  [{ ...ONE_SENTINEL, settings: COUNTED, survive: [], down: ['n1'] }, 'holds', /continue/],
  [{ system: 'redis-sentinel', node_count: 3, settings: COUNTED }, 'unknown', /which nodes run.*1 of 1 Sentinel/],
  [ONE_SENTINEL, 'unknown', /whether n3 is the only sentinel/],
  [{ ...ONE_SENTINEL, no_write_loss: true }, 'violated', /same if n3 is the only sentinel/],
  [ONE_ETCD, 'unknown', /whether n3 is the only etcd/],
  [{ ...ONE_ETCD, no_write_loss: true }, 'violated', /same if n3 is the only etcd/],
  [{ system: 'patroni', node_count: 2, down: ['n1'] }, 'unknown', /where the DCS/],
  [{ system: 'patroni', node_count: 2, no_write_loss: true }, 'violated', /same if it runs on these two nodes/],
  [{ ...ARBITER, failure_tolerance: 1 }, 'holds', /Assumed: 5 members/],
  [{ ...ARBITER, failure_tolerance: 2 }, 'unknown', /whether the number of nodes includes the arbiter/],
  [{ ...ZONES, zones: [{ id: 'a' }, { id: 'b' }] }, 'unknown', /which zones have more nodes/],
  [{ ...ZONES, zones: [{ id: 'a' }, { id: 'b' }, { id: 'c' }] }, 'holds', /in turn/],
  [{ ...CASSANDRA, sites: { dc1: 2, dc2: 2 } }, 'unknown', /sites=racks or settings.sites=datacenters/],
  [{ ...CASSANDRA, sites: { 'us-east-1a': 3, 'us-east-1b': 3 } }, 'holds', /racks of one data center/],
  [{ ...CASSANDRA, sites: { dc1a: 3, dc1b: 3 } }, 'holds', /each site is a data center/],
  [{ system: 'etcd postgres', node_count: 2, down: ['n1'] }, 'violated', /stop/],
  [{ system: 'k3s', node_count: 2, down: ['n1'], settings: { 'datastore-endpoint': '' } }, 'violated', /stop/],
  [
    { system: 'vault', node_count: 7, down: ['n1', 'n2', 'n3', 'n4'], settings: AUTOPILOT },
    'violated',
    /The removal of dead voters \(settings.cleanup_dead_servers/,
  ],
  [{ system: 'zookeeper', settings: SHARED_DOMAIN, down: ['c'] }, 'holds', /With c down/],
  // The observer is the third member of the list, whatever its place in `nodes`.
  [{ system: 'zookeeper', settings: SHARED_DOMAIN, down: ['n3'] }, 'holds', /With n3 down/],
  [{ system: 'zookeeper', settings: SHARED_DOMAIN, down: ['n1'] }, 'violated', /With n1 down/],
  [{ system: 'zookeeper', settings: SHARED_DOMAIN, nodes: ['c', 'a', 'b'], down: ['c'] }, 'holds', /With c down/],
  [{ system: 'zookeeper', settings: SHARED_DOMAIN, nodes: ['c', 'a', 'b'], down: ['b'] }, 'violated', /With b down/],
  [{ system: 'zookeeper', settings: SHARED_DOMAIN, nodes: ['zk', 'b', 'c'] }, 'unknown', /list each member/],
])('%j is %s, and the summary matches %s', async (input, verdict, summary) => {
  expect(await resultOf(input)).toMatchObject({ verdict, summary: expect.stringMatching(summary) });
});
