import { expect, test } from 'vitest';
import type { Rendered } from '../../src/kernel/render-answer.ts';
import { toolCaller } from '../testdata/tool-caller.ts';
import type { ConsistencyReport } from './schema.ts';

const { resultOf } = toolCaller<ConsistencyReport>('analyze_consistency');

const analyze = (system: string, input: object): Promise<Rendered<ConsistencyReport>> =>
  resultOf({ system, ...input, required: ['read-your-writes'], response_format: 'brief' });

const OUTCOME = /Only if that is true|The rest assumes|Any outcome|(?<!the) guarantees |does not guarantee/;
const QUORUMS = { read_quorum: 2, write_quorum: 2 };

test.each<[string, object, RegExp]>([
  ['Riak', QUORUMS, /Look up whether this kind of read queries R replicas/],
  ['Neon', { replication: 'asynchronous', reads: 'any' }, /Look up which node serves a read/],
  ['Dragonboat', { replication: 'consensus', reads: 'leader' }, /deposed leader/],
  [
    'mysql',
    { reads: 'any', settings: { causal_reads: 'local' } },
    /^settings.causal_reads is not modeled.* Look up which node/,
  ],
  ['postgres', { reads: 'any', settings: { sticky_seconds: 5 } }, /^settings.sticky_seconds is not modeled/],
  ['postgres', { reads: 'any', settings: { pin_seconds: 5 } }, /^settings.pin_seconds is not modeled/],
  ['cassandra', { settings: { cl: 'QUORUM', view: true } }, /indexes and views can lag/],
  ['clickhouse', { settings: { engine: 'Distributed' } }, /^(?!.*insert_quorum).*value of settings.engine/],
])('%s with %j gets the deciding fact, and no outcome in any field', async (system, input, fact) => {
  const report = await analyze(system, input);
  expect(report).toMatchObject({ verdict: 'unknown', summary: expect.stringMatching(fact), violates: [] });
  expect(report.summary).not.toMatch(OUTCOME);
  expect(report).not.toHaveProperty('pacelc');
});

test.each<[string, object, RegExp]>([
  ['postgres with pgpool', { reads: 'any' }, /differently from plain PostgreSQL. Look up which node/],
  ['postgres', { reads: 'any', sticky_sessions: true }, /Pinning it to a replica does not/],
  ['etcd', { reads: 'any' }, /causes no stale read\. Local reads .* can be stale/],
  ['kubernetes', {}, /caches of Kubernetes/],
  ['cassandra', { settings: { cl: 'LOCAL_QUORUM', datacenters: 2 } }, /first data center, every read reaches/],
  ['cassandra', { settings: { cl: 'LOCAL_ONE', datacenters: 2 } }, /Even within the first data center/],
])('%s with %j gets no outcome, in the summary or in a field', async (system, input, fact) => {
  const report = await analyze(system, input);
  expect(report).toMatchObject({
    verdict: 'unknown',
    summary: expect.stringMatching(fact),
    violates: [],
  });
  expect(report.summary).not.toMatch(OUTCOME);
});

test('the next step for an unmodeled setting lists the modeled ones', async () => {
  const { next_steps: steps } = await analyze('mongodb', { settings: { causal_session: true } });
  expect(steps.join(' ')).toMatch(/The modeled settings are: .*causalConsistency/);
});

test('a timeout or a retry option does not prevent a verdict', async () => {
  expect((await analyze('mongodb', { settings: { w: 1, wtimeout: 500, retryWrites: true } })).verdict).toBe('violated');
});

test('a setting that selects the given read path is not called ineffective', async () => {
  const { summary } = await analyze('nats', { reads: 'leader', settings: { allow_direct: false } });
  expect(summary).not.toContain('no effect');
});

test.each<[string, object, RegExp]>([
  ['nats', {}, /Core NATS is not modeled/],
  ['core NATS', {}, /No guarantee was confirmed/],
  ['NATS JetStream', {}, /With num_replicas=1, the requirement holds.* NATS on 3 replicas/],
  ['postgres', { settings: { synchronous_standby_names: 'FIRST 2 (a,b,c)' } }, /on at least 2 of them, and promote/],
  ['postgres', { settings: { synchronous_standby_names: 'ANY 1 (a,b,c)' } }, /on at least 3 of them, and promote/],
])('%s with %j states the fact that the model omits', async (system, input, fact) => {
  expect((await analyze(system, input)).summary).toMatch(fact);
});
