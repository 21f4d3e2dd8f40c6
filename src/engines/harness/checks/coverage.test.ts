import { describe, expect, test } from 'vitest';
import { needsMoreTime as nodesNeedMoreTime } from '../drivers/nodes/requirements.ts';
import { needsMoreTime as serversNeedMoreTime } from '../drivers/servers/requirements.ts';
import { failures, fault, operations, recordedRun, SERVERS, type TestRunFields } from '../testdata/recorded-run.ts';
import { hasEnoughOperations, responsesNeeded } from './coverage.ts';
import { possibleSuccessors, successesDuring } from './fault-effects.ts';

test.each([
  [0, 10],
  [100, 10],
  [101, 11],
  [783, 79],
  [1_000, 100],
  [50_000, 100],
])('%i requests need %i responses', (requests, responses) => {
  expect(responsesNeeded(requests)).toBe(responses);
});

test('an operation counts for an interval only if it succeeded within it', () => {
  const all = [...operations(5, 9), ...failures(1, 11)];
  expect(successesDuring({ fromMs: 10, toMs: 13 }, all).map(({ startMs }) => startMs)).toEqual([10, 11, 12]);
});

test.each<[string, TestRunFields, boolean]>([
  ['ten writes', { operations: operations(10, 0) }, true],
  ['nine writes', { operations: operations(9, 0) }, false],
  ['only reads', { operations: operations(50, 0, { f: 'read' }) }, false],
  ['nine responses since a fault', { faults: [fault('pause')], operations: operations(50, 959) }, false],
  ['ten responses since a fault', { faults: [fault('pause')], operations: operations(50, 960) }, true],
  [
    'no response since a fault that had no effect',
    { faults: [fault('cut', { messagesAffected: 0 })], operations: operations(50, 0) },
    true,
  ],
])('whether the clients may stop after %s', (_, fields, mayStop) => {
  expect(hasEnoughOperations(recordedRun(fields))).toBe(mayStop);
});

test('a successor is a node that the fault separates from its target', () => {
  // The leader of five nodes keeps one follower.
  expect(possibleSuccessors(fault('cut', {}, 5), 5)).toHaveLength(3);
  for (const kind of ['cut', 'succession', 'pause'] as const)
    expect(possibleSuccessors(fault(kind), 3)).toEqual([1, 2]);
  for (const kind of ['one-way', 'bridge', 'loss', 'kill'] as const)
    expect(possibleSuccessors(fault(kind), 3)).toEqual([]);
});

describe('a fault that has reached its planned duration', () => {
  const missed = fault('cut', { messagesAffected: 0 });
  const silent = operations(20, 0);
  const earlier = { fromMs: 0, toMs: 100 };
  const servers = { command: SERVERS, faults: [fault('cut')] };

  test.each<[string, TestRunFields]>([
    ['it was requested and has affected no traffic', { faults: [missed], everyFault: true }],
    ['it has affected no traffic between servers', { faults: [missed], command: SERVERS }],
    ['only another kind has affected traffic', { faults: [fault('loss', earlier), missed], everyFault: true }],
    ['the nodes communicate although no traffic is expected', { faults: [missed], everyFault: true, traffic: false }],
    ['no request succeeded', { faults: [fault('cut')], operations: silent }],
    [
      'requests succeeded only during an earlier pause',
      { faults: [fault('pause', earlier), fault('cut')], operations: silent },
    ],
    [
      'requests succeeded only during an earlier fault that had no effect',
      { faults: [{ ...missed, ...earlier }, fault('cut')], operations: silent },
    ],
    ['a healthy majority of nodes has served nothing', { faults: [fault('cut', earlier), fault('pause')] }],
    ['only the isolated server acknowledges', servers],
    ['one of two servers is isolated', { ...servers, nodes: 2, faults: [fault('cut', {}, 2)] }],
    [
      'the other side of the partition only reads',
      { ...servers, operations: operations(5, 2_000, { node: 1, f: 'read' }) },
    ],
    ['another server has only just taken over', { ...servers, operations: operations(5, 3_500, { node: 1 }) }],
  ])('continues if %s', (_, fields) => {
    const testRun = recordedRun(fields);
    const needsMoreTime = fields.command === SERVERS ? serversNeedMoreTime : nodesNeedMoreTime;
    expect(needsMoreTime(testRun.record.faults.at(-1) ?? missed, testRun)).toBe(true);
  });

  test.each<[string, TestRunFields]>([
    ['it is a default that has affected no traffic', { faults: [missed] }],
    [
      'an earlier fault of the same kind affected traffic',
      { faults: [fault('cut', earlier), missed], everyFault: true },
    ],
    ['no traffic is expected', { faults: [missed], everyFault: true, traffic: false, peerTraffic: 0 }],
    ['the majority served a request', { faults: [fault('pause')], operations: operations(1, 2_000, { node: 1 }) }],
    [
      'requests succeeded during an earlier network fault',
      { faults: [fault('cut', earlier), fault('bridge')], operations: silent },
    ],
    ['no failover is expected', { ...servers, failover: false }],
    ['all nodes are down', { faults: [fault('kill')], operations: silent }],
    ['no majority is left', { faults: [fault('cut', {}, 2)], nodes: 2, operations: silent }],
    ['it leaves the leader connected', { ...servers, faults: [fault('bridge')] }],
    ['another server took over', { ...servers, operations: operations(1, 3_499, { node: 1 }) }],
  ])('ends if %s', (_, fields) => {
    const testRun = recordedRun(fields);
    const needsMoreTime = fields.command === SERVERS ? serversNeedMoreTime : nodesNeedMoreTime;
    expect(needsMoreTime(testRun.record.faults.at(-1) ?? missed, testRun)).toBe(false);
  });
});
