import { expect, test } from 'vitest';
import { toolCaller } from '../testdata/tool-caller.ts';
import type { ConsistencyReport } from './schema.ts';

const { resultOf: analyze } = toolCaller<ConsistencyReport>('analyze_consistency');

const CAUSAL = { readPreference: 'secondary', readConcern: 'majority', causalConsistency: true };

test.each([
  [{ system: 'zookeeper' }, /end with the session/],
  [{ system: 'mongodb', settings: CAUSAL }, /end with the session/],
  [
    { replication: 'consensus', reads: 'any', sticky_sessions: true, latency: { trials: 1000 } },
    /end with the session: .*token/,
  ],
  [{ system: 'mysql', settings: { group_replication_consistency: 'BEFORE' } }, /every reading session/],
  [{ replication: 'consensus', reads: 'lease' }, /only while clock drift/],
  [{ system: 'consul', settings: { consistency: 'consistent' } }, /DNS queries use the stale mode/],
  [{ system: 'cassandra', settings: { write: 'ALL', read: 'LOCAL_QUORUM' } }, /in one data center/],
])('the summary of %j states where the guarantee ends', async (input, boundary) => {
  const report = await analyze({ ...input, required: ['monotonic-reads'], response_format: 'brief' });
  expect(report).toMatchObject({ verdict: 'holds', summary: expect.stringMatching(boundary) });
});

test.each([['postgres', { num_sync: 2, synchronous_commit: 'remote_apply' }, /only on synchronous standbys/]])(
  'replica reads in %s with %j state which writes they see',
  async (system, settings, boundary) => {
    const report = await analyze({ system, settings, reads: 'any', required: ['read-your-writes'] });
    expect(report).toMatchObject({ verdict: 'holds', summary: expect.stringMatching(boundary) });
  },
);

test('a guarantee that needs no session gets no session boundary', async () => {
  const { summary } = await analyze({ replication: 'consensus', sticky_sessions: true });
  expect(summary).not.toContain('end with the session');
});

test('a majority read on a MongoDB secondary can miss a write that every member has applied', async () => {
  const settings = { w: 3, readPreference: 'secondary', readConcern: 'majority' };
  const { guarantees_without_faults: guarantees, summary } = await analyze({ system: 'mongodb', settings });
  expect(guarantees).not.toContain('read-your-writes');
  expect(summary).toContain('commit point');
});

// The lag far exceeds the network delays, so only the replicas in the write quorum have the write.
test.each([
  ['mongodb', { w: 'majority', readPreference: 'secondaryPreferred' }, 1 / 2, false],
  ['mongodb', { w: 1, readPreference: 'secondary' }, 0, false],
  ['mongodb', { w: 'majority', readPreference: 'nearest' }, 2 / 3, true],
  ['redis', { ReadFrom: 'REPLICA_PREFERRED' }, 0, false],
  ['redis', { readMode: 'MASTER_SLAVE' }, 1 / 3, true],
  ['postgres', { target_session_attrs: 'prefer-standby' }, 0, false],
  ['etcd', { consistency: 's' }, 2 / 3, true],
])('the staleness of %s with %j counts only replicas that serve reads', async (system, settings, share, hasLeader) => {
  const { staleness, summary } = await analyze({ system, settings, latency: { lag_ms: [500, 5000], trials: 5000 } });
  expect(staleness?.p_consistent_at_0).toBeCloseTo(share, 1);
  expect(staleness?.k[0]?.probability).toBeCloseTo(share, 4);
  expect(summary.includes('the leader serves 1 in 3')).toBe(hasLeader);
});
