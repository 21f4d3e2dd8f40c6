import { describe, expect, test } from 'vitest';
import { runTranscript } from '../testdata/transcript.ts';
import {
  ALL,
  type Cluster,
  clusterOf,
  configOf,
  crashAndDrop,
  definition,
  elect,
  expireLeader,
  phases,
  replaceLeader,
} from './testdata/zab-test-cluster.ts';
import { zab } from './zab.ts';
import { zabDefinition } from './zab-definition.ts';
import type { ZabMessage, ZabState } from './zab-state.ts';

describe('leader election', () => {
  test('elects the highest ID if histories are equal', () => {
    const cluster = clusterOf();
    elect(cluster, ALL);
    expect(phases(cluster)).toEqual(['following broadcast 1', 'following broadcast 1', 'leading broadcast 1']);
  });

  test('prefers the highest last zxid to the highest ID', () => {
    const cluster = clusterOf();
    elect(cluster, ALL);
    cluster.crash(2);
    replaceLeader(cluster, [0, 1]);
    // n1 logs n2's proposal. n3 recovers without it, and n2 crashes.
    cluster.write(1, 7);
    cluster.settle();
    cluster.crash(1);
    cluster.restart(2);
    cluster.fire(0, 'limit');
    elect(cluster, [0, 2]);
    expect(phases(cluster)[0]).toBe('leading broadcast 3');
    expect(cluster.states[2]).toMatchObject({ role: 'following', delivered: 1, database: { store: [7] } });
  });

  test('prefers the highest current epoch to the highest zxid', () => {
    const cluster = clusterOf();
    elect(cluster, ALL);
    cluster.partition([2], [0, 1]);
    // Only n3 logs the write in epoch 1. The others go through epoch 2 without a transaction.
    cluster.write(2, 7);
    replaceLeader(cluster, [0, 1]);
    expireLeader(cluster, 2);
    cluster.crash(1);
    cluster.heal();
    cluster.fire(0, 'limit');
    elect(cluster, [0, 2]);
    expect(phases(cluster)[0]).toBe('leading broadcast 3');
    expect(cluster.states[2]?.history.log).toEqual([]);
  });

  test('waits for a better vote before it decides', () => {
    const cluster = clusterOf();
    crashAndDrop(cluster, 2);
    cluster.settle();
    expect(cluster.states[0]?.election).toMatchObject({ isFinal: true, vote: { leader: 1 } });
    cluster.restart(2);
    cluster.settle();
    cluster.fire(0, 'finalize');
    expect(cluster.states[0]?.leader).toBe(2);
  });

  test('lets a server join the leader that a quorum follows, regardless of its ID', () => {
    const cluster = clusterOf();
    crashAndDrop(cluster, 2);
    elect(cluster, [0, 1]);
    cluster.restart(2);
    elect(cluster, [2]);
    expect(phases(cluster)).toEqual(['following broadcast 1', 'leading broadcast 1', 'following broadcast 1']);
  });

  test('resends votes with backoff, so that lost votes are harmless', () => {
    const cluster = clusterOf();
    for (const from of ALL) for (const to of ALL) while (cluster.drop(from, to));
    for (const node of ALL) cluster.fire(node, 'election');
    elect(cluster, ALL);
    expect(phases(cluster)[2]).toBe('leading broadcast 1');
  });

  test('is started by the followers when their leader starts looking', () => {
    const cluster = clusterOf();
    elect(cluster, ALL);
    cluster.partition([2], [0, 1]);
    expireLeader(cluster, 2);
    cluster.heal();
    cluster.fire(2, 'election');
    elect(cluster, ALL);
    expect(phases(cluster)[2]).toBe('leading broadcast 2');
  });
});

describe('discovery', () => {
  test('proposes an epoch above all that a quorum has accepted', () => {
    const cluster = clusterOf();
    elect(cluster, ALL);
    for (const epoch of [2, 3]) {
      cluster.partition([2], [0, 1]);
      expireLeader(cluster, 2);
      cluster.heal();
      cluster.fire(2, 'election');
      elect(cluster, ALL);
      expect(cluster.states.map(({ acceptedEpoch }) => acceptedEpoch)).toEqual([epoch, epoch, epoch]);
    }
  });

  test('proposes an epoch above that of a follower, if the leader has accepted only earlier ones', () => {
    const cluster = clusterOf();
    cluster.settle();
    cluster.fire(2, 'finalize');
    const message = { kind: 'follower_info', acceptedEpoch: 5 } as const;
    const { state } = zab.step(cluster.states[2] as ZabState, { kind: 'message', from: 1, message });
    expect(state).toMatchObject({ role: 'leading', acceptedEpoch: 6 });
  });

  test('counts a server toward only one leader per epoch, even after a restart', () => {
    const cluster = clusterOf();
    cluster.settle();
    for (const node of ALL) cluster.fire(node, 'finalize');
    cluster.deliver(0, 2, cluster.inFlight.filter(({ from, to }) => from === 0 && to === 2).length - 1);
    cluster.fire(0, 'tick');
    cluster.deliver(0, 2);
    cluster.deliver(2, 0);
    expect(cluster.states[0]).toMatchObject({ acceptedEpoch: 1, acceptedFrom: 2 });
    cluster.crash(0);
    cluster.restart(0);
    // The server has no record of which leader proposed epoch 1.
    cluster.settle();
    const acks = cluster.sent.flatMap((message) => (message.kind === 'ack_epoch' ? [message.ack.isCounted] : []));
    expect(acks[0]).toBe(true);
    expect(acks.slice(1)).toContain(false);
  });

  test('makes a leader step down if a follower has a more recent history', () => {
    const cluster = clusterOf();
    cluster.settle();
    for (const node of ALL) cluster.fire(node, 'finalize');
    cluster.inFlight.length = 0;
    for (const node of [0, 1]) cluster.fire(node, 'tick');
    cluster.deliver(0, 2);
    const ack = { currentEpoch: 1, last: { epoch: 1, counter: 1 }, isCounted: true };
    const leader = cluster.states[2] as ZabState;
    const { state } = zab.step(leader, { kind: 'message', from: 1, message: { kind: 'ack_epoch', epoch: 1, ack } });
    expect(state.role).toBe('looking');
  });

  test('makes an established leader step down for a server with a later epoch, which could otherwise never join', () => {
    const cluster = clusterOf();
    elect(cluster, ALL);
    const leader = cluster.states[2] as ZabState;
    const { state } = zab.step(leader, {
      kind: 'message',
      from: 1,
      message: { kind: 'follower_info', acceptedEpoch: 2 },
    });
    expect(state.role).toBe('looking');
  });
});

describe('synchronization', () => {
  const syncModes = (cluster: Cluster) =>
    cluster.sent.flatMap((message) => (message.kind === 'new_leader' ? [message.sync.mode] : []));

  test('sends a DIFF of the transactions that the follower lacks', () => {
    const cluster = clusterOf();
    elect(cluster, ALL);
    cluster.crash(0);
    for (const value of [1, 2, 3]) {
      cluster.write(2, value);
      cluster.settle();
    }
    cluster.restart(0);
    elect(cluster, [0]);
    expect(syncModes(cluster).at(-1)).toBe('diff');
    expect(cluster.states[0]).toMatchObject({ phase: 'broadcast', delivered: 3, database: { store: [3] } });
  });

  test('sends a TRUNC if the follower has logged a transaction that no other server has', () => {
    const cluster = clusterOf();
    elect(cluster, ALL);
    cluster.write(2, 1);
    cluster.settle();
    cluster.partition([2], [0, 1]);
    cluster.write(2, 2);
    replaceLeader(cluster, [0, 1]);
    expireLeader(cluster, 2);
    cluster.heal();
    cluster.fire(2, 'election');
    elect(cluster, [2]);
    expect(syncModes(cluster).at(-1)).toBe('trunc');
    expect(cluster.states[2]).toMatchObject({ phase: 'broadcast', currentEpoch: 2, delivered: 1 });
    expect(cluster.states[2]?.history.log).toHaveLength(1);
  });

  test('sends a SNAP if the leader has compacted transactions that the follower lacks', () => {
    const cluster = clusterOf({ settings: { committed_log_txns: '2' } });
    elect(cluster, ALL);
    cluster.crash(0);
    for (let value = 1; value <= 10; value++) {
      cluster.write(2, value);
      cluster.settle();
    }
    expect(cluster.states[2]?.history.snapshot.index).toBeGreaterThan(0);
    cluster.restart(0);
    elect(cluster, [0]);
    expect(syncModes(cluster).at(-1)).toBe('snap');
    expect(cluster.states[0]).toMatchObject({ phase: 'broadcast', delivered: 10, database: { store: [10] } });
  });

  test('persists the epoch and the history before acknowledging NEWLEADER', () => {
    const cluster = clusterOf();
    elect(cluster, ALL);
    cluster.crash(0);
    cluster.write(2, 1);
    cluster.settle();
    cluster.restart(0);
    while (cluster.states[0]?.isSynced !== true) expect(cluster.settle(1)).toBe(1);
    cluster.crash(0);
    cluster.restart(0);
    expect(cluster.states[0]).toMatchObject({ currentEpoch: 1, history: { log: [{ epoch: 1, counter: 1 }] } });
  });

  test('ignores a NEWLEADER computed for a different last zxid', () => {
    const cluster = clusterOf();
    elect(cluster, ALL);
    cluster.write(2, 1);
    cluster.settle();
    const state = { ...(cluster.states[0] as ZabState), phase: 'synchronization' as const, isSynced: false };
    const late: ZabMessage = {
      kind: 'new_leader',
      epoch: 1,
      after: { epoch: 0, counter: 0 },
      sync: { mode: 'diff', txns: [] },
    };
    expect(zab.step(state, { kind: 'message', from: 2, message: late }).state).toBe(state);
  });

  test('commits the proposals of the previous leader once a quorum has synchronized them', () => {
    const cluster = clusterOf();
    elect(cluster, ALL);
    cluster.write(2, 1);
    cluster.deliver(2, 1);
    cluster.crash(2);
    cluster.inFlight.length = 0;
    expect(cluster.answered).toEqual([]);
    replaceLeader(cluster, [0, 1]);
    expect(cluster.states.slice(0, 2).map(({ delivered }) => delivered)).toEqual([1, 1]);
  });
});

describe('broadcast', () => {
  test('takes 3(n - 1) messages per write, and the same per read through the log', () => {
    for (const nodes of [1, 3, 5]) {
      const cluster = clusterOf({ nodes });
      elect(
        cluster,
        Array.from({ length: nodes }, (_, node) => node),
      );
      cluster.request(nodes - 1, 0, 1, { kind: 'write', key: 1, value: 7 });
      expect(cluster.settle()).toBe(3 * (nodes - 1));
      cluster.request(nodes - 1, 0, 2, { kind: 'read', key: 1 });
      expect(cluster.settle()).toBe(3 * (nodes - 1));
      expect(cluster.answered.map(({ response }) => response)).toEqual([{ status: 'ok' }, { status: 'ok', value: 7 }]);
    }
  });

  test('commits once a quorum has logged the proposal, and delivers on followers at COMMIT', () => {
    const cluster = clusterOf();
    elect(cluster, ALL);
    cluster.write(2, 7);
    cluster.deliver(2, 1);
    expect(cluster.answered).toHaveLength(0);
    cluster.deliver(1, 2);
    expect(cluster.answered).toHaveLength(1);
    expect(cluster.states.map(({ delivered }) => delivered)).toEqual([0, 0, 1]);
    cluster.settle();
    expect(cluster.states.map(({ delivered }) => delivered)).toEqual([1, 1, 1]);
  });

  test('executes a retried request once and responds from the client table', () => {
    const cluster = clusterOf();
    elect(cluster, ALL);
    for (let times = 0; times < 2; times++) cluster.request(2, 0, 1, { kind: 'write', key: 0, value: 1 });
    cluster.settle();
    cluster.request(2, 0, 1, { kind: 'write', key: 0, value: 1 });
    expect(cluster.settle()).toBe(0);
    expect(cluster.answered).toHaveLength(2);
    expect(cluster.states[2]?.history.log).toHaveLength(1);
  });

  test('ignores out-of-order proposals, and resends lost ones with pings', () => {
    const cluster = clusterOf();
    elect(cluster, ALL);
    for (const value of [1, 2]) cluster.write(2, value);
    while (cluster.drop(2, 0));
    cluster.write(2, 3);
    cluster.settle();
    expect(cluster.states[0]?.history.log).toHaveLength(0);
    for (let halfTick = 0; halfTick < 3; halfTick++) {
      cluster.fire(2, 'tick');
      cluster.settle();
    }
    expect(cluster.states[0]).toMatchObject({ delivered: 3, database: { store: [3] } });
  });

  test('commits proposals that a joining follower received in its DIFF', () => {
    const cluster = clusterOf();
    elect(cluster, ALL);
    for (const node of [0, 1]) cluster.crash(node);
    cluster.write(2, 7);
    cluster.settle();
    expect(cluster.answered).toEqual([]);
    // n1 has recovered, and its DIFF included the proposal.
    const { state, outputs } = zab.step(cluster.states[2] as ZabState, {
      kind: 'message',
      from: 0,
      message: { kind: 'ack_new_leader', epoch: 1, counter: 1 },
    });
    expect(state.delivered).toBe(1);
    expect(outputs).toContainEqual({ kind: 'respond', client: 1, number: 1, response: { status: 'ok' } });
  });

  test('makes a leader without a quorum step down after the sync limit', () => {
    const cluster = clusterOf();
    elect(cluster, ALL);
    for (const node of [0, 1]) cluster.crash(node);
    for (let halfTick = 0; halfTick < 10; halfTick++) cluster.fire(2, 'tick');
    expect(cluster.states[2]?.role).toBe('leading');
    cluster.fire(2, 'tick');
    expect(cluster.states[2]?.role).toBe('looking');
  });

  test('redirects a read at a follower to the leader unless reads are local', () => {
    for (const [reads, response] of [
      ['log', { status: 'redirect', to: 2 }],
      ['local', { status: 'ok', value: null }],
    ] as const) {
      const cluster = clusterOf({ settings: { reads } });
      elect(cluster, ALL);
      const step = zab.step(cluster.states[0] as ZabState, {
        kind: 'request',
        request: { client: 0, number: 1, command: { kind: 'read', key: 0 } },
        clockMs: 0,
      });
      expect(step.outputs).toMatchObject([{ kind: 'respond', response }]);
    }
  });

  test('serves a sync read once the proposals of the leader have been delivered', () => {
    const cluster = clusterOf({ settings: { reads: 'sync' } });
    elect(cluster, ALL);
    cluster.write(2, 7);
    cluster.deliver(2, 1);
    cluster.deliver(1, 2);
    // n1 has seen neither the proposal nor its COMMIT.
    cluster.request(0, 9, 1, { kind: 'read', key: 0 });
    cluster.deliver(0, 2);
    expect(cluster.answered).toHaveLength(1);
    cluster.settle();
    expect(cluster.answered.at(-1)).toMatchObject({ node: 0, response: { status: 'ok', value: 7 } });
  });

  test('allows a stale sync read at a deposed leader', () => {
    const cluster = clusterOf({ settings: { reads: 'sync' } });
    elect(cluster, ALL);
    cluster.partition([2], [0, 1]);
    replaceLeader(cluster, [0, 1]);
    cluster.write(1, 7);
    cluster.settle();
    cluster.request(2, 9, 1, { kind: 'read', key: 0 });
    expect(cluster.answered.map(({ response }) => response)).toEqual([{ status: 'ok' }, { status: 'ok', value: null }]);
  });

  test('allows a stale local read at a follower that has not received COMMIT', () => {
    const cluster = clusterOf({ settings: { reads: 'local' } });
    elect(cluster, ALL);
    cluster.write(2, 7);
    cluster.deliver(2, 1);
    cluster.deliver(1, 2);
    cluster.request(0, 9, 1, { kind: 'read', key: 0 });
    expect(cluster.answered.map(({ response }) => response)).toEqual([{ status: 'ok' }, { status: 'ok', value: null }]);
    expect(zabDefinition.history(configOf({ settings: { reads: 'local' } }))).toBe('none');
  });
});

/** n3 leads epoch 1, is partitioned with a proposal that only it has logged, and rejoins n2, which leads epoch 2. */
const deposedLeaderScript = (afterwards: string): string => `settle
fire n1 finalize
fire n2 finalize
fire n3 finalize
settle
partition n3 | n1 n2
request n3 0 1 write 0 1
fire n1 limit
fire n2 limit
settle
fire n1 finalize
fire n2 finalize
settle
request n2 1 1 write 0 2
settle
fire n3 tick
fire n3 tick
fire n3 tick
heal
fire n3 election
settle
${afterwards}state
`;

test('a deposed leader and its uncommitted proposal, step by step', async () => {
  const config = configOf({ settings: { sync_limit: '1' } });
  await expect(
    `# Zab 1.0: elections by (epoch, zxid, id), NEWEPOCH, NEWLEADER, then broadcast; the deposed leader rejoins with a snapshot,\n# because its (1,1) and the (2,1) of the others are from different epochs.\n${runTranscript({ definition, config, script: deposedLeaderScript('') })}`,
  ).toMatchFileSnapshot('testdata/deposed-leader.txt');
});

test('a deposed leader with a retained database, step by step', async () => {
  const config = configOf({ variant: 'retains-database-across-election', settings: { sync_limit: '1' } });
  const script = deposedLeaderScript('crash n3\nrestart n3\nsettle\n');
  await expect(
    `# ZOOKEEPER-2845: n3 has not delivered its (1,1), leaves it out of its votes, and receives a DIFF; after a restart (1,1) reappears\n# before the (2,1) that the others have, and is delivered.\n${runTranscript({ definition, config, script })}`,
  ).toMatchFileSnapshot('testdata/retained-database.txt');
});
